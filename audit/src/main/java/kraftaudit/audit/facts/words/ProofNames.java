package kraftaudit.audit.facts.words;

import kraftaudit.replay.proof.Assumption;
import kraftaudit.replay.proof.ProofKind;

/** Names the evidence and the assumptions of proofs in ordinary words. */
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

    /** A clause to follow "assumes that". JSON identifies an assumption by {@link Assumption#text}, so that cannot change. */
    public static String of(Assumption assumption) {
        return switch (assumption) {
            case NOT_EDITED -> "nobody edited, restored or reformatted the log directories";
            case FSYNC -> "each voter had flushed the records that it acknowledged";
            case OVERLAP -> "the majorities before and after each voter change overlap";
            case QUORUM_STATE_KEPT -> "no quorum-state file was lost";
            case LOG_BEFORE_QUORUM_STATE -> "each running node's log was copied before its quorum-state file";
            case NO_QUEUED_CHANGE -> "the leader handled only one voter change at a time";
            case LATEST_VOTERS -> "no node overlooked a voter change in its own log";
            case ONE_LEVEL_RECORD -> "no other leader had raised metadata.version in a log of its own";
            default -> assumption.text();
        };
    }
}
