package kraftaudit.audit.answers;

import java.util.Optional;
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
        String what = LastChange.what(change);
        return "The voter change at offset " + change.offset() + (what.isEmpty() ? "" : " (" + what + ")") + " was lost: "
            + written(change) + next.map(leader -> ", and leader " + leader.id() + " took over without it.")
                .orElse(", and the quorum went on without it.");
    }
}
