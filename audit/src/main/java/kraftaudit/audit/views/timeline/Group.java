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

    /** What its heading says while its rows are folded. The rows on top of the picture are not among them. */
    public String folded() {
        return switch (this) {
            case QUORUM -> "Leaders and high watermark";
            case VOTERS -> "Other voters";
            case CLUSTER -> "Other brokers, changes";
            case FINDINGS, COPIES, LEVELS, RECORDS -> title;
        };
    }

    /** The heading. */
    public String title() {
        return title;
    }
}
