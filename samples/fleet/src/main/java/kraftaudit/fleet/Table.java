package kraftaudit.fleet;

import org.apache.spark.sql.types.DataTypes;
import org.apache.spark.sql.types.StructType;

/** The tables and their columns. Every table begins with the day, the capture and the cluster. */
enum Table {
    /**
     * One row for each cluster: what people want to know first. A capture that could not be audited has a problem and no
     * cluster.
     */
    ANSWERS(common().add("headline", DataTypes.StringType).add("worst", DataTypes.StringType).add("copies", DataTypes.IntegerType)
        .add("committed_voters", DataTypes.StringType).add("last_change", DataTypes.StringType)
        .add("recover_from", DataTypes.StringType).add("kip_1262", DataTypes.StringType).add("undecided", DataTypes.StringType)
        .add("problem", DataTypes.StringType).add("committed_voters_reason", DataTypes.StringType)),
    /** One row for each finding, root cause first. */
    FINDINGS(common().add("severity", DataTypes.StringType).add("rule_id", DataTypes.StringType).add("what", DataTypes.StringType)
        .add("place", DataTypes.StringType)),
    /** One row for each set of voters, from the record on that wrote it. */
    VOTERS(common().add("offset", DataTypes.LongType).add("voters", DataTypes.StringType).add("since", DataTypes.StringType)
        .add("status", DataTypes.StringType)),
    /** One row for each attribute that changed: what `kraft-audit changes --format csv` prints. */
    CHANGES(common().add("timestamp", DataTypes.LongType).add("offset", DataTypes.LongType).add("status", DataTypes.StringType)
        .add("kind", DataTypes.StringType).add("name", DataTypes.StringType).add("action", DataTypes.StringType)
        .add("attribute", DataTypes.StringType).add("before", DataTypes.StringType).add("after", DataTypes.StringType)),
    /** One row for each diagnosis. The most urgent one of a capture has rank 1. */
    DIAGNOSES(common().add("rank", DataTypes.IntegerType).add("urgency", DataTypes.StringType)
        .add("summary", DataTypes.StringType).add("cause", DataTypes.StringType).add("rules", DataTypes.StringType)
        .add("nodes", DataTypes.StringType).add("partitions", DataTypes.StringType).add("evidence", DataTypes.StringType)),
    /** One row for each step of the plan. */
    PLAN(common().add("step", DataTypes.IntegerType).add("action", DataTypes.StringType).add("nodes", DataTypes.StringType)
        .add("text", DataTypes.StringType).add("commands", DataTypes.StringType));

    static final String DAY = "day";

    private final StructType schema;

    Table(StructType schema) {
        // These tell a capture from its namesake in another source, and from an earlier state of itself.
        this.schema = schema.add("location", DataTypes.StringType).add("stored_at", DataTypes.LongType)
            .add("stored_bytes", DataTypes.LongType);
    }

    StructType schema() {
        return schema;
    }

    private static StructType common() {
        return new StructType().add("day", DataTypes.StringType, false).add("capture", DataTypes.StringType, false)
            .add("cluster_id", DataTypes.StringType);
    }
}
