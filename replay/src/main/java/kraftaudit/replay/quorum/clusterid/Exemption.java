package kraftaudit.replay.quorum.clusterid;

/** Why no ClusterIdRecord was needed at a time whose metadata.version the files do not show. */
public enum Exemption {
    /** Kafka cannot lower metadata.version across a change of the format, and a later level still does not have the record. */
    LATER_LEVEL,
    /** Confluent Server has levels of its own, but its nodes also register the levels of Apache Kafka that they support. */
    CONFLUENT_RELEASE,
    /** The jars of this Kafka define no such record. */
    JARS,
    /** The option --profile none. */
    OPERATOR
}
