package kraftaudit.replay.state;

import java.util.Map;
import kraftaudit.reader.record.DecodedRecord;

/** Words for the numbers in records, as Kafka's own tools print them. */
final class Codes {
    private static final Map<Integer, String> CONFIG_RESOURCES =
        Map.of(2, "topic", 4, "broker", 8, "broker-logger", 16, "client-metrics", 32, "group");
    private static final Map<Integer, String> RESOURCES =
        Map.of(1, "any", 2, "topic", 3, "group", 4, "cluster", 5, "transactional-id",
        6, "delegation-token", 7, "user");
    private static final Map<Integer, String> PATTERNS = Map.of(3, "", 4, " (prefixed)");
    private static final Map<Integer, String> PERMISSIONS = Map.of(2, "DENY", 3, "ALLOW");
    private static final Map<Integer, String> OPERATIONS =
        Map.ofEntries(Map.entry(2, "ALL"), Map.entry(3, "READ"), Map.entry(4, "WRITE"),
        Map.entry(5, "CREATE"), Map.entry(6, "DELETE"), Map.entry(7, "ALTER"), Map.entry(8, "DESCRIBE"),
        Map.entry(9, "CLUSTER_ACTION"),
        Map.entry(10, "DESCRIBE_CONFIGS"), Map.entry(11, "ALTER_CONFIGS"), Map.entry(12, "IDEMPOTENT_WRITE"),
        Map.entry(13, "CREATE_TOKENS"),
        Map.entry(14, "DESCRIBE_TOKENS"), Map.entry(15, "TWO_PHASE_COMMIT"));
    private static final Map<Integer, String> MECHANISMS = Map.of(1, "SCRAM-SHA-256", 2, "SCRAM-SHA-512");
    private static final Map<Integer, String> ZK_MIGRATION =
        Map.of(1, "MIGRATION", 2, "PRE_MIGRATION", 3, "POST_MIGRATION", 4, "ZK");

    private Codes() {
    }

    private static String word(Map<Integer, String> words, int code) {
        return words.containsKey(code) ? words.get(code) : "unknown (" + code + ")";
    }

    static int code(DecodedRecord in, String field) {
        return (int) in.number(in.field(DecodedRecord.ROOT, field));
    }

    static String configResource(int code) {
        return word(CONFIG_RESOURCES, code);
    }

    static String resource(int code) {
        return word(RESOURCES, code);
    }

    static String pattern(int code) {
        return PATTERNS.containsKey(code) ? PATTERNS.get(code) : " (" + word(PATTERNS, code) + " pattern)";
    }

    static String permission(DecodedRecord in) {
        return word(PERMISSIONS, code(in, "permissionType"));
    }

    static String operation(DecodedRecord in) {
        return word(OPERATIONS, code(in, "operation"));
    }

    static String mechanism(DecodedRecord in) {
        return word(MECHANISMS, code(in, "mechanism"));
    }

    /** Clusters that never used ZooKeeper have 0, which is not worth showing. */
    static Value zkMigration(DecodedRecord in) {
        int code = code(in, "zkMigrationState");
        return code == 0 ? Value.NONE : new Value.Text(word(ZK_MIGRATION, code));
    }
}
