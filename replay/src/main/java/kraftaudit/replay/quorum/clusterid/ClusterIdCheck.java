package kraftaudit.replay.quorum.clusterid;

/** What the log holds of KIP-1262's ClusterIdRecord in a stretch. */
public enum ClusterIdCheck {
    /** The metadata.version does not support the record, and there is none. */
    NOT_REQUIRED,
    /** It is recorded, and equals the cluster.id of every meta.properties. */
    MATCHES,
    /** It is recorded, but no meta.properties has a cluster.id to compare it with. */
    RECORDED,
    /** The metadata.version requires it, and there is none. */
    MISSING,
    /** It differs from a meta.properties or from an earlier record. */
    DIFFERS,
    /** It was written at a metadata.version that does not support it. */
    PREMATURE,
    /** The copies do not show the metadata.version, the record, or the cluster.id of a node that may be a voter. */
    UNKNOWN;

    public boolean fails() {
        return result() == Result.FAIL;
    }

    public Result result() {
        return switch (this) {
            case MISSING, DIFFERS, PREMATURE -> Result.FAIL;
            case MATCHES -> Result.PASS;
            case NOT_REQUIRED -> Result.NOT_APPLICABLE;
            case UNKNOWN, RECORDED -> Result.UNDECIDED;
        };
    }

    /** What the check comes to in a row, with the rules that are broken there. */
    public enum Result { PASS, FAIL, UNDECIDED, NOT_APPLICABLE }
}
