package kraftaudit.replay.textlog;

import java.util.List;

/** The typed values that are taken from log lines. */
public enum Field {
    /** The node that wrote the line. */
    SELF,
    /** Another node. */
    NODE,
    OFFSET,
    HIGH_WATERMARK,
    EPOCH,
    /** A number that has no name of its own. */
    NUMBER,
    /** A duration in milliseconds. Folded repeats keep the longest. */
    MILLIS,
    PID,
    CLUSTER,
    /** The cluster id that was expected instead. */
    EXPECTED,
    INCARNATION,
    RELEASE,
    TOPIC,
    PARTITION,
    /** A constant of Kafka, such as an error code, a signal or an operation, or the name of a setting. */
    NAME,
    /** The type of a request. */
    REQUEST,
    ADDRESS,
    PATH,
    PRINCIPAL,
    RESOURCE,
    /** Kafka's own description of a fault, cleaned like an exception message. */
    TEXT;

    /** Those that hold a name or an id which the operator or Kafka chose. Reports show them. */
    public static final List<Field> NAMES = List.of(CLUSTER, EXPECTED, TOPIC, PARTITION, ADDRESS, PATH, PRINCIPAL, RESOURCE);
}
