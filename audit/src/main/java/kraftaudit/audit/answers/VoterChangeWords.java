package kraftaudit.audit.answers;

import java.util.Optional;
import kraftaudit.audit.words.Names;
import kraftaudit.replay.CaptureHistory;

/** Who wrote a change of the voters, and what became of it. */
final class VoterChangeWords {
    private VoterChangeWords() {
    }

    /** Sentences on what the change does, who wrote it, and when. */
    static String written(Transition change) {
        return "The change " + effect(change) + ". "
            + (change.leader().isPresent() ? "Controller " + change.leader().getAsInt() : "A leader") + " wrote it"
            + When.text(" at ", change.appended().timestamp()) + " (metadata offset " + change.offset() + ").";
    }

    private static String effect(Transition change) {
        if (change.change() instanceof Transition.Voters voters && !voters.fixed().isEmpty()) {
            return "turns the static quorum into a dynamic one";
        }
        return LastChange.what(change, "updates the details (address or kraft.version range) of ",
            ids -> Names.nodes("controller", ids));
    }

    static String lost(CaptureHistory history, Transition change) {
        Optional<Leader> next = history.main().flatMap(main -> Leader.after(history, main, change.appended().epoch()));
        return subject(change) + " was lost: " + next.map(leader -> "it never reached the new leader, controller " + leader.id())
            .orElse("the quorum continued without it") + ".";
    }

    static String subject(Transition change) {
        if (!change.onlyAdded().isEmpty()) {
            return "The change that added " + Names.nodes("controller", change.onlyAdded())
                + (change.onlyAdded().size() == 1 ? " as a voter" : " as voters");
        }
        return change.onlyRemoved().isEmpty() ? "A change of the voters"
            : "The change that removed " + Names.nodes("controller", change.onlyRemoved()) + " from the voters";
    }
}
