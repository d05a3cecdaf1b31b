package kraftaudit.audit.watermarks;

import kraftaudit.replay.ProofKind;

/** Names the evidence behind each kind of proof, for sentences that end in "proven by ...". */
public final class ProofNames {
    private ProofNames() {
    }

    /** The evidence in ordinary words, followed by the code that {@code explain} and the CSV files use. */
    public static String of(ProofKind kind) {
        String evidence = switch (kind) {
            case CHECKPOINT -> "a checkpoint";
            case LOG_START -> "the log start offset";
            case EPOCH_DATA -> "a leader's later write";
            case LATER_CHANGE -> "a later voter change";
            case BROKER_EVENT -> "a node's later action";
            case MAJORITY -> "the logs of a majority of the voters";
            case WHOLE_QUORUM -> "the logs of all stopped voters";
            case OPERATOR -> "the high watermark that you supplied";
        };
        return evidence + " [" + kind + "]";
    }
}
