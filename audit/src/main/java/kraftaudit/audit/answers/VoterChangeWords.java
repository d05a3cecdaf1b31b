package kraftaudit.audit.answers;

import java.util.List;
import java.util.Optional;
import kraftaudit.audit.words.Names;
import kraftaudit.reader.event.Voter;
import kraftaudit.replay.CaptureHistory;

/** Who wrote a change of the voters, and what became of it. */
final class VoterChangeWords {
    private VoterChangeWords() {
    }

    /** By whom and when. */
    static String written(Transition change) {
        return (change.leader().isPresent() ? "leader " + change.leader().getAsInt() : "a leader") + " wrote it"
            + When.text(" at ", change.appended().timestamp());
    }

    static String lost(CaptureHistory history, Transition change) {
        Optional<Leader> next = history.main().flatMap(main -> Leader.after(history, main, change.appended().epoch()));
        return subject(change) + " (offset " + change.offset() + ") was lost: "
            + next.map(leader -> "controller " + leader.id() + " took over").orElse("the quorum went on") + " without it.";
    }

    /** Such as {@code Adding controller 4}. */
    private static String subject(Transition change) {
        Optional<VoterDifference> difference = change.change() instanceof Transition.Voters voters ? voters.difference()
            : Optional.empty();
        List<Integer> added = difference.stream().flatMap(known -> known.added().stream()).map(Voter::id).toList();
        List<Integer> removed = difference.stream().flatMap(known -> known.removed().stream()).map(Voter::id).toList();
        if (added.isEmpty() == removed.isEmpty()) {
            return "A change of the voters";
        }
        return added.isEmpty() ? "Removing " + Names.nodes("controller", removed) : "Adding " + Names.nodes("controller", added);
    }
}
