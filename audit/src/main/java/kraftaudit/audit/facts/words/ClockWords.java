package kraftaudit.audit.facts.words;

import java.util.Map;
import java.util.Optional;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.history.CommonClock;
import kraftaudit.audit.print.Times;

/** Says where the nodes' clocks disagree, so that a time in an account can be off. */
public final class ClockWords {
    private ClockWords() {
    }

    /** A sentence or two; empty if the clocks agreed at about that time. */
    public static Optional<String> at(Analysis analysis, long time) {
        CommonClock clock = CommonClock.at(analysis, time);
        return clock.behind().entrySet().stream().max(Map.Entry.comparingByValue())
            .map(slow -> "The clock of node " + slow.getKey() + " was " + Times.lasted(slow.getValue()) + " behind the others, "
                + "so its " + Times.second(time, time) + " was their " + Times.second(time + slow.getValue(), time) + ". Here, "
                + "and in the timeline of `incidents --details`, the incident is dated by their clock. Other times, also in "
                + "tables and charts, are on the clock of the node that recorded them.")
            .or(() -> Optional.of(clock.skew().widest()).filter(widest -> widest > 0)
                    .map(widest -> "The nodes' clocks differed by "
                + "about " + Times.lasted(widest) + ". Each time is on the clock of the node that recorded it."));
    }
}
