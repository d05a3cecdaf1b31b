package kraftaudit.audit.views.timeline;

/** A heading with lanes below it, in the order of the picture. */
public enum Group {
    FINDINGS("Findings"),
    QUORUM("Quorum"),
    VOTERS("Voters"),
    CLUSTER("Cluster"),
    COPIES("Copies"),
    LEVELS("Features"),
    RECORDS("Records");

    private final String title;

    Group(String title) {
        this.title = title;
    }

    /** The heading. */
    public String title() {
        return title;
    }
}
