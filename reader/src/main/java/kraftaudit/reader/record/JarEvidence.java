package kraftaudit.reader.record;

/**
 * What the jars of one release show about a capture.
 *
 * @param number the level or the record key that the outcome is about; otherwise 0
 */
public record JarEvidence(KafkaBuild build, Outcome outcome, int number) {
    public enum Outcome {
        /** They show whether the release has a ClusterIdRecord, with which key, and from which level on. */
        DECIDES,
        /** The user gave the numbers. */
        OVERRULED,
        /** They have a trace of KIP-1262, but do not show its numbers. */
        UNCLEAR,
        /** Another release could also have written the log, and differs about a level in it. */
        DISPUTED,
        LACKS_LEVEL,
        LACKS_RECORD,
        /** A controller has registered with a level that they do not know. */
        OLDER_THAN_CONTROLLER,
        /** They require the record at a level of the log, but every controller has registered with an older release. */
        NEWER_THAN_CONTROLLERS,
        /** The log has the levels of Confluent Server, and they do not. */
        OTHER_DISTRIBUTION
    }

    public boolean decides() {
        return outcome == Outcome.DECIDES;
    }

    /** Whether this release can have written the log, so that its definitions and names apply. */
    public boolean fits() {
        return switch (outcome) {
            case DECIDES, OVERRULED, UNCLEAR, DISPUTED -> true;
            case LACKS_LEVEL, LACKS_RECORD, OLDER_THAN_CONTROLLER, NEWER_THAN_CONTROLLERS, OTHER_DISTRIBUTION -> false;
        };
    }
}
