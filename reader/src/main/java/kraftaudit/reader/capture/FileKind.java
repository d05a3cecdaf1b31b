package kraftaudit.reader.capture;

/**
 * What a file in a log directory is. Decided only by its name and folder, as in Kafka's {@code LogFileUtils} and
 * {@code Snapshots}. Only a text log is recognised by its content.
 */
public enum FileKind {
    SEGMENT(true, "segment"),
    SEGMENT_DELETED(true, "segment that Kafka was about to delete"),
    CHECKPOINT(true, "checkpoint"),
    CHECKPOINT_PART(true, "checkpoint being written or downloaded: only its name is used"),
    CHECKPOINT_DELETED(true, "checkpoint that Kafka was about to delete"),
    ZERO_CHECKPOINT(true, "zero checkpoint: local bootstrap input"),
    BOOTSTRAP_CHECKPOINT(true, "bootstrap.checkpoint: local bootstrap input"),
    QUORUM_STATE(true, "quorum-state"),
    LEADER_EPOCH_CHECKPOINT(true, "leader-epoch-checkpoint"),
    PARTITION_METADATA(true, "partition.metadata"),
    META_PROPERTIES(true, "meta.properties"),
    CLEAN_SHUTDOWN(true, "clean shutdown marker of a broker"),
    COPY_NOTES(true, "notes that kraft-audit collect made while copying"),
    OFFSET_INDEX(false, "offset index: only shows how far the log went"),
    TIME_INDEX(false, "time index: only shows how far the log went"),
    TRANSACTION_INDEX(false, "transaction index: the metadata log does not use it"),
    PRODUCER_SNAPSHOT(false, "producer state, not a KRaft checkpoint"),
    BROKER_CHECKPOINT(false, "offset checkpoint of the broker role: never lists the metadata log"),
    LOCK(false, "lock file: says nothing about the time of the copy"),
    DELETED(false, "renamed for deletion"),
    TEMPORARY(false, "left over from a write or rename that did not finish"),
    TOPIC_DIRECTORY(false, "directory of a topic partition: only small files, batch headers and checksums are read"),
    SYMBOLIC_LINK(false, "symbolic link: not followed"),
    UNREADABLE(false, "not readable"),
    ALMOST(false, "the name is almost that of a metadata log file"),
    FOREIGN(false, "not a file of a KRaft log directory"),
    SERVER_SETTINGS(false, "settings of a node: only harmless keys are used"),
    PARTITION_LISTING(false, "what kraft-audit collect noted about partition folders"),
    KAFKA_JAR(false, "jar of Kafka: only its record definitions and levels are read, and nothing is run"),
    TEXT_LOG(false, "text log: only typed fields and cleaned exception messages are used");

    private final boolean used;
    private final String description;

    FileKind(boolean used, String description) {
        this.used = used;
        this.description = description;
    }

    /** Whether files of this kind are read as part of the metadata log. */
    public boolean used() {
        return used;
    }

    /** One line without a full stop: what the kind is and, if it is not used, why. */
    public String description() {
        return description;
    }
}
