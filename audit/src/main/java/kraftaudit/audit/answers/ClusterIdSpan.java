package kraftaudit.audit.answers;

/** High watermarks at which the check of KIP-1262's ClusterIdRecord has one result. Both bounds are inclusive. */
public record ClusterIdSpan(long first, long last, Result result) {
    /** The result of the check. */
    public enum Result {
        /** The cluster id is recorded, and nothing contradicts it. */
        PASS,
        /** The record is missing, came too early, or differs from another cluster id. */
        FAIL,
        /** The metadata.version has no such record. */
        NOT_APPLICABLE,
        /** The copies do not show the metadata.version or the record. */
        UNDECIDED
    }
}
