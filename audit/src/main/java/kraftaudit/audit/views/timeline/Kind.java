package kraftaudit.audit.views.timeline;

import java.util.Locale;

/** The kinds of items. */
public enum Kind {
    // ---- findings ----
    VIOLATION("violation"),
    IRREGULAR("irregular"),
    NOTE("note"),

    // ---- quorum ----
    /** A leader epoch on one branch, with its leader if the log names it. */
    EPOCH("epoch"),
    /** Offsets that are final and committed. */
    PROVEN("committed"),
    /** Offsets that a copy holds but that are not known to be committed. Their status says whether they are final. */
    UNPROVEN("not known to be committed"),
    /** A proof: from the high watermark that it proves to the log end at which it first shows. */
    PROOF("proof"),

    // ---- voters ----
    /** A whole set of voters. */
    VOTERS("voters"),
    /** The voters are not known here. */
    UNKNOWN("unknown"),
    /** A voter of a set whose record is proven committed. */
    COMMITTED("committed voter"),
    /** A voter that was added by a record that nothing proves committed. */
    PENDING("appended, not known to be committed"),
    /** A voter that was removed by a record that nothing proves committed. */
    PENDING_REMOVAL("removal appended, not known to be committed"),
    /** A voter that only a lost record names. */
    LOST("lost"),
    /** A voter whose removal was lost. */
    LOST_REMOVAL("removal lost"),
    /** A voter from the configuration, at kraft.version 0. */
    STATIC("static voter"),
    /** The node has a copy of the log but is not a voter. */
    OBSERVER("observer"),

    // ---- copies ----
    /** Offsets that a copy holds undamaged. */
    LOG("log"),
    /** Offsets of a copy that are not on the main branch. */
    DEAD_BRANCH("other branch"),
    /** Offsets that a copy should hold but does not. */
    GAP("gap"),
    SEGMENT("segment"),
    CHECKPOINT("checkpoint"),
    /** A zero checkpoint or bootstrap.checkpoint: input for the first start. */
    BOOTSTRAP("bootstrap checkpoint"),
    DAMAGE("damage"),

    // ---- levels and records ----
    /** A feature level in force. */
    LEVEL("level"),
    CLUSTER_ID("cluster id"),
    TRANSACTION("transaction"),
    /** A record that changes none of the lanes above. */
    RECORD("record"),

    // ---- items with a figure ----
    LEADER("leader"),
    CONTROLLER_STATE("state of a controller"),
    VOTER_CHANGE("voter change"),
    INCIDENT("incident"),
    /** A time in which a node did not work, be it on purpose. */
    FAULT("fault of a node"),
    /** Commits were late or absent. */
    COMMITS_HELD_UP("commits held up"),
    VOTERS_TO_SPARE("voters to spare"),
    /** Partitions took no writes with acks=all. */
    NO_WRITES("no writes"),
    /** The leader and the ISR of a partition, in the window only. */
    PARTITION_STATE("state of a partition"),
    /** A restore, a wipe or a split. */
    BREAK("break"),
    CHECK_PASSED("cluster id"),
    CHECK_FAILED("failed"),
    CHECK_NOT_APPLICABLE("not applicable"),
    CHECK_UNDECIDED("unknown"),

    // ---- the cluster, in the window only ----

    ONLINE("online"),
    FENCED("fenced"),
    STARTING_OR_STOPPING("starting or stopping"),
    /** Partitions without a leader. The height is their share of the greatest number. */
    LEADERLESS("without a leader"),
    UNDER_MIN_ISR("below min.insync.replicas"),
    /** Partitions got a leader that was not in sync. */
    UNCLEAN_LEADER("unclean leader"),
    /** A topic, a setting or an ACL. */
    CREATED("created"),
    CHANGED("changed"),
    DELETED("deleted"),
    /** Nobody wrote a record. */
    SILENCE("no records"),
    /** A text log shows that a process started, stopped, or met an error. */
    STARTED("process started"), STOPPED("process stopped"), LOGGED_ERROR("error in the text log");

    private final String words;

    Kind(String words) {
        this.words = words;
    }

    /** The kind in lower-case words. */
    public String words() {
        return words;
    }

    /** Whether it is a finding. */
    public boolean isFinding() {
        return this == VIOLATION || this == IRREGULAR || this == NOTE;
    }

    /** Whether it is drawn as a mark, because it belongs to one offset rather than a range. */
    public boolean isMark() {
        return isFinding() || this == CHECKPOINT || this == BOOTSTRAP || this == RECORD || this == VOTER_CHANGE
            || this == UNCLEAN_LEADER || this == CREATED || this == CHANGED || this == DELETED
            || this == STARTED || this == STOPPED || this == LOGGED_ERROR;
    }

    /** The kind for a finding of this severity. */
    public static Kind ofSeverity(String word) {
        return valueOf(word.toUpperCase(Locale.ROOT));
    }

    /** Whether it is damage, or a failed cluster id check. */
    public boolean isFailure() {
        return this == DAMAGE || this == CHECK_FAILED;
    }
}
