package kraftaudit.audit.watermarks;

/** Where a time lies of which the copies hold no record. */
public enum Outside {
    BEFORE("before the oldest copied record"),
    GAP("in a part of the log that no copy holds"),
    UNDONE("in a part of the log that a restore undid, and that no copy holds"),
    AFTER("after the newest copied record");

    private final String where;

    Outside(String where) {
        this.where = where;
    }

    /** A clause. */
    public String why() {
        return "that time is " + where;
    }
}
