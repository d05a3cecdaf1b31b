package kraftaudit.replay.quorum.witness;

import java.util.List;
import java.util.OptionalLong;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.textlog.LogLine;

/**
 * Something that a file shows, and that rules out a hidden fault at a moment.
 *
 * @param files the text log, the segment, or the folders of the copies
 * @param line  in a text log
 */
public record Witness(Kind kind, List<Integer> nodes, List<String> files, OptionalLong line) {
    public Witness {
        nodes = List.copyOf(nodes);
        files = List.copyOf(files);
    }

    public enum Kind {
        /** The old leader was the only voter, so nobody could be elected without its records. */
        ONLY_VOTER,
        /** The old leader voted for its successor in the very next epoch, so the successor had all of its records. */
        OWN_VOTE,
        /** The old leader's text log covers the end of its term, and lists the voters that it had then. */
        TEXT_LOG,
        /** A copy of the old leader was taken after its term, and before it had truncated anything. */
        TAIL,
        /** The old leader's collector saw where its log ended when its term was over, and has every record up to there. */
        COLLECTED_TERM,
        /** A node's text log shows that one process knew the log before the blackout, and went on with the log after it. */
        RUNNING_NODE,
        /** A broker kept its session through the blackout, and its own copy has the records after it. */
        BROKER_SESSION,
        /** Collectors or dated copies saw the logs of a majority of the voters throughout the blackout. */
        WATCHED_LOGS
    }

    static Witness of(Kind kind, int node, LogLine line) {
        return new Witness(kind, List.of(node), List.of(line.file()), OptionalLong.of(line.number()));
    }

    static Witness of(Kind kind, List<CopyHistory> copies) {
        return new Witness(kind, copies.stream().flatMap(copy -> copy.id().nodeId().stream().boxed()).distinct().toList(),
            copies.stream().map(copy -> copy.id().label()).toList(), OptionalLong.empty());
    }
}
