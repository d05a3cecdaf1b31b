package kraftaudit.audit.facts.settings;

/**
 * A reason for which it is unknown whether Kafka accepts some settings.
 *
 * @param key empty if it is about the settings as a whole
 */
public record Doubt(Kind kind, String key) {
    /** The most telling comes first. */
    public enum Kind {
        /** It has no roles, and is not a KRaft node. */
        ZOOKEEPER,
        /** Something that decides its start was not read or is not known. The key names it. */
        UNREAD,
        /** Some of the releases that the node may run refuse the value. */
        RELEASE,
        /** A config provider or a template fills the value in. */
        PROVIDER,
        /** The value names a class that is not Kafka's default. */
        CLASS,
        /** Kafka checks the value in a way that is not repeated here. */
        NOT_CHECKED,
        /** The node has settings that the copy does not show. */
        LEFT_OUT,
        /** Kafka misreads the file as it is here, but the copying may have changed its encoding. */
        ENCODING
    }

    /** What was not examined, as a noun phrase. */
    public String words() {
        return switch (kind) {
            case ZOOKEEPER -> "most settings of nodes that run with ZooKeeper";
            case UNREAD -> key;
            case RELEASE -> "whether its release accepts " + key;
            case PROVIDER -> "values that are only decided when the node starts";
            case CLASS -> "whether the class in " + key + " is installed";
            case NOT_CHECKED -> "the value of " + key;
            case LEFT_OUT -> "settings that these files do not show";
            case ENCODING -> "whether the file has the same encoding on the node, where Kafka would misread it";
        };
    }
}
