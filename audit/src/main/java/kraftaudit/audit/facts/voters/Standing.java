package kraftaudit.audit.facts.voters;

import kraftaudit.replay.Status;
import kraftaudit.replay.quorum.watermark.Certainty;
import kraftaudit.replay.quorum.watermark.ChangeVerdict;
import kraftaudit.replay.quorum.watermark.Rivalry;
import kraftaudit.replay.quorum.watermark.VoterAnswer;

/** The one word that people see for a row of voters or for a change of them. The glossary explains each. */
public enum Standing {
    COMMITTED("committed"),
    UNDECIDED("undecided"),
    CHANGING("changing"),
    STALLED("stalled"),
    LOST("LOST"),
    UNDONE("undone"),
    ABORTED("aborted"),
    SPLIT("SPLIT"),
    FAILS("FAILS"),
    AS_FORMATTED("as formatted"),
    BY_THE_SETTINGS("by the settings"),
    AS_STATED("stated by the operator"),
    NOT_EXAMINED("not examined");

    private final String word;

    Standing(String word) {
        this.word = word;
    }

    public static Standing of(Certainty certainty) {
        return switch (certainty) {
            case PROVEN, COMMITTED -> COMMITTED;
            case CHANGING -> CHANGING;
            case UNDECIDED, UNKNOWN -> UNDECIDED;
            case STALLED -> STALLED;
            case SPLIT -> SPLIT;
            case AS_FORMATTED -> AS_FORMATTED;
            case BY_THE_SETTINGS -> BY_THE_SETTINGS;
            case AS_STATED -> AS_STATED;
            case NOT_EXAMINED -> NOT_EXAMINED;
        };
    }

    /** The word in a table, which also has rows for records that were lost or undone. */
    public static Standing of(VoterAnswer answer) {
        if (answer.rivalry() == Rivalry.EARLIER_LOG) {
            return UNDONE;
        }
        boolean isLost = answer.below() == Status.LOST || answer.verdict().state() == ChangeVerdict.State.LOST;
        return isLost && answer.rivalry() != Rivalry.SPLIT ? LOST : of(answer.certainty());
    }

    public static Standing of(ChangeVerdict verdict) {
        return switch (verdict.state()) {
            case COMMITTED -> COMMITTED;
            case STALLED -> STALLED;
            case OPEN -> UNDECIDED;
            case LOST -> LOST;
        };
    }

    public String word() {
        return word;
    }
}
