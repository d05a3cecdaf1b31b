package kraftaudit.audit.meaning;

import java.util.Locale;

/** What must hold for a cluster to pass. */
public enum Control {
    ONE_HISTORY("The controllers agree on one history"),
    VOTERS_KNOWN("The committed voters are known"),
    CHANGES_COMPLETED("Every recorded voter change was completed"),
    CLUSTER_ID_RECORDED("The cluster id is recorded"),
    CLUSTER_ID_SAME("All nodes have the same cluster id"),
    FILES_INTACT("The metadata files are intact"),
    EXPECTED_VOTERS("The voters are the expected ones"),
    COPIES_RECENT("The copies are recent");

    private final String title;

    Control(String title) {
        this.title = title;
    }

    /** Such as {@code one-history}. */
    public String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public String title() {
        return title;
    }
}
