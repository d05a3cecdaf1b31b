package kraftaudit.audit.facts;

import java.util.Locale;

/** How serious a finding is, worst first. */
public enum Severity {
    /** Safety: something that the quorum guarantees is not true, or data is lost. */
    VIOLATION,
    /** Format or bookkeeping: Kafka would not have written it like this, or could fail on it. */
    IRREGULAR,
    /** Worth knowing. */
    NOTE;

    /** Whether this is at least as serious as the other one. */
    public boolean atLeast(Severity other) {
        return compareTo(other) <= 0;
    }

    /** The word in lower case, as options take it. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
