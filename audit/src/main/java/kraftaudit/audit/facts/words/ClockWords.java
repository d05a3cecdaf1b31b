package kraftaudit.audit.facts.words;

import java.util.Optional;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.print.Times;
import kraftaudit.replay.quorum.timing.CommitTimes;
import kraftaudit.replay.quorum.timing.Skew;

/** Says where the nodes' clocks disagree, so that a time in an account can be off. */
public final class ClockWords {
    private ClockWords() {
    }

    /** A sentence; empty if the clocks agreed at about that time. */
    public static Optional<String> at(Analysis analysis, long time) {
        return Optional.of(skewAt(analysis, time).widest()).filter(widest -> widest > 0).map(widest -> "The nodes' clocks "
            + "differed by about " + Times.lasted(widest) + ". Each time is on the clock of the node that recorded it.");
    }

    public static Skew skewAt(Analysis analysis, long time) {
        return analysis.cluster().main().map(main -> CommitTimes.of(analysis.quorum(), main).skewAt(time)).orElse(Skew.NONE);
    }
}
