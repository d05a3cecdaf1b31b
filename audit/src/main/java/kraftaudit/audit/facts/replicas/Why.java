package kraftaudit.audit.facts.replicas;

/** Why a replica has its {@link Fate}. */
public enum Why {
    IN_USE(Fate.KEPT),
    MATCHES_LEADER(Fate.KEPT),
    MOVING(Fate.KEPT),
    /** It will lead, and lacks committed offsets that another replica has. */
    LEADS_SHORT(Fate.KEPT),
    DIVERGED(Fate.TRUNCATED),
    DAMAGED_END(Fate.UNKNOWN),
    ALREADY_STRAY(Fate.STRAY),
    NO_TOPIC_ID(Fate.STRAY),
    TOPIC_DELETED(Fate.STRAY),
    UNKNOWN_TOPIC(Fate.STRAY),
    UNKNOWN_PARTITION(Fate.STRAY),
    NOT_ASSIGNED(Fate.STRAY),
    MARKED_DELETED(Fate.DELETED),
    EXPIRES(Fate.DELETED),
    FOLLOWS_WITHOUT_FOLDER(Fate.FETCHED),
    LEADS_WITHOUT_FOLDER(Fate.EMPTY),
    WRONG_NAME(Fate.UNUSED),
    TWICE(Fate.FATAL),
    BAD_NAME(Fate.FATAL),
    MALFORMED_FILE(Fate.FATAL),
    /** It lacks committed offsets, and leads if it starts before the others. */
    ORDER_DECIDES(Fate.UNKNOWN),
    NOT_COPIED(Fate.UNKNOWN),
    UNREAD(Fate.UNKNOWN),
    /** The node was running, or has run since it was copied. */
    CHANGING(Fate.UNKNOWN),
    NO_METADATA(Fate.UNKNOWN),
    NOT_COMPARED(Fate.UNKNOWN),
    /** Kafka does not look into its directory, and has another folder for the partition. */
    NOT_IN_LOG_DIRS(Fate.UNUSED),
    /** The metadata already names the directory to which the partition was being moved. */
    REPLACED_BY_FUTURE(Fate.DELETED);

    private final Fate fate;

    Why(Fate fate) {
        this.fate = fate;
    }

    public Fate fate() {
        return fate;
    }
}
