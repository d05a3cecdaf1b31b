package kraftaudit.audit.verdict.compliance;

import java.util.Optional;
import kraftaudit.audit.facts.Passage;
import kraftaudit.audit.rules.Control;
import kraftaudit.replay.cluster.TextLogs;
import kraftaudit.replay.quorum.witness.RiskyMoment;

/**
 * An election or a blackout of the period, and what the verdict has for it.
 *
 * @param statement the operator's reason; empty if there is none, and if a witness makes it needless
 */
public record CheckedMoment(RiskyMoment moment, Optional<String> statement) {
    /** The control that asks for its witness. */
    public Control control() {
        return switch (moment) {
            case RiskyMoment.Blackout _ -> Control.ONE_HISTORY;
            case RiskyMoment.Election _ -> Control.CHANGES_COMPLETED;
        };
    }

    /** Whether it keeps the period from passing. */
    public boolean isOpen() {
        return moment.witness().isEmpty() && statement.isEmpty();
    }

    /** Such as {@code the election at 2027-01-08 10:42:30Z}. */
    public String name() {
        return WitnessWords.name(moment);
    }

    /** The file that would be its witness, or why there is none. */
    public Passage advice(TextLogs logs) {
        return new WitnessWords(logs).advice(moment);
    }

    /** What rules out a hidden fault, as a phrase. */
    public String basis() {
        return moment.witness().map(WitnessWords::source)
            .or(() -> statement.map(reason -> "only the operator's statement: \"" + reason + "\"")).orElse("nothing");
    }
}
