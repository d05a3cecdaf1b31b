package kraftaudit.audit.compliance;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.quorum.QuorumTable;
import kraftaudit.audit.quorum.QuorumWords;
import kraftaudit.audit.quorum.rows.QuorumRow;
import kraftaudit.audit.words.Names;
import kraftaudit.reader.event.Voter;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.VoterSet;

/** Which voters have a copy that reaches into the period. A majority that was not copied could have another history. */
record CopiedVoters(List<Integer> copied, List<Integer> missing) {
    /** For the voters at the end of the period, or else for their successors. Empty if both are unknown. */
    static Optional<CopiedVoters> of(QuorumTable table) {
        CaptureHistory cluster = table.cluster().cluster();
        List<QuorumRow> rows = table.coverage().examined();
        long first = rows.get(0).first().orElseThrow();
        Optional<VoterSet> atEnd = rows.get(rows.size() - 1).facts().orElseThrow().voters().span().voters();
        List<CopiedVoters> candidates = Stream.of(atEnd, cluster.main().flatMap(Branch::lastVoters)).flatMap(Optional::stream)
            .map(voters -> of(cluster, voters, first)).toList();
        return candidates.stream().filter(CopiedVoters::areMajority).findFirst().or(() -> candidates.stream().findFirst());
    }

    private static CopiedVoters of(CaptureHistory cluster, VoterSet voters, long firstHighWatermark) {
        Map<Boolean, List<Integer>> hasCopy = voters.voters().stream().collect(Collectors.partitioningBy(
            voter -> cluster.series().copiesOf(voter).stream().anyMatch(copy -> reaches(copy, firstHighWatermark)),
            Collectors.mapping(Voter::id, Collectors.toList())));
        return new CopiedVoters(hasCopy.get(true), hasCopy.get(false));
    }

    /** A voter that has just fetched a snapshot has only that checkpoint. */
    private static boolean reaches(CopyHistory copy, long highWatermark) {
        return !copy.held().isEmpty() && copy.held().endOffset() >= highWatermark
            || copy.checkpoints().stream().anyMatch(one -> one.usable() && one.id().endOffset() >= highWatermark);
    }

    boolean areMajority() {
        return copied.size() > missing.size();
    }

    String agreement() {
        if (!missing.isEmpty()) {
            return "The logs of " + share() + " show one committed history. There is no recent log of "
                + QuorumWords.controllers(missing) + ".";
        }
        return copied.size() == 1 ? "The only voter was copied."
            : "The logs of all " + copied.size() + " voters show one committed history.";
    }

    String shortage() {
        return "The copies have a recent log of " + share() + ", which is not a majority. There is no recent log of "
            + QuorumWords.controllers(missing) + ".";
    }

    private String share() {
        return copied.size() + " of " + Names.count(copied.size() + missing.size(), "voter");
    }
}
