package kraftaudit.audit.facts.settings;

/**
 * One reason for which Kafka does not start with some settings.
 *
 * @param key  the setting to correct
 * @param what a clause. It shows a value only if that is a plain word or an address
 */
public record Refusal(Kind kind, String key, String what) {
    /** How Kafka comes to refuse. */
    public enum Kind {
        /** A setting that it needs is not there. The node can still get it with {@code --override}. */
        MISSING,
        /** KafkaConfig refuses the value, alone or together with another. */
        WRONG,
        /** KafkaConfig accepts the value, and the part of the node that uses it fails to start. */
        UNUSABLE,
        /** The start script of its image ends before Kafka begins. The key is a variable. */
        SCRIPT
    }
}
