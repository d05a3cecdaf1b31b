package kraftaudit.replay.state;

/**
 * A record that Kafka cannot apply to the state before it. A node that has to replay it fails.
 *
 * @param subject the id or the name of what is missing, or the type of the record
 */
public record Unreplayable(Origin at, Reason reason, String subject) {
    /** Why the record cannot be applied. */
    public enum Reason { UNKNOWN_TOPIC, UNKNOWN_PARTITION, UNKNOWN_BROKER, UNKNOWN_ACL, UNDECODABLE }

    /** What is wrong with the record, to follow "the record at offset 59". */
    public String words() {
        return switch (reason) {
            case UNKNOWN_TOPIC -> "is about the topic with id " + subject + ", which does not exist";
            case UNKNOWN_PARTITION -> "changes partition " + subject + ", which does not exist";
            case UNKNOWN_BROKER -> "changes broker " + subject + ", which is not registered";
            case UNKNOWN_ACL -> "removes the ACL with id " + subject + ", which does not exist";
            case UNDECODABLE -> "(" + subject + ") cannot be decoded";
        };
    }
}
