package kraftaudit.replay.state;

import static kraftaudit.replay.state.Brokers.FALSE;
import static kraftaudit.replay.state.Brokers.TRUE;
import static kraftaudit.replay.state.Codes.code;

import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import kraftaudit.reader.record.DecodedRecord;

/**
 * The table of what each record type does to the state. Keys are those of {@code Schemas}, where control records are negative.
 */
final class RecordTypes {
    /** The leader of the quorum, which checkpoints do not hold. */
    static final String QUORUM_LEADER = "quorumLeader";
    /** The name of the one entity that stands for the whole cluster. */
    static final String CLUSTER = "cluster";
    /** The key of ConfigRecord. */
    private static final int CONFIG = 4;

    /** What a record does to its entity. */
    enum Effect {
        /** Sets every attribute; those that the record does not have are removed. */
        SETS,
        /** Sets some attributes. */
        PATCHES,
        REMOVES,
        /** Creates or changes a partition, see {@link PartitionEdit}. */
        PARTITION,
        /** Clears the eligible leaders of all partitions of one topic, or of all topics if the name is empty. */
        CLEARS_ELR,
        /** Changes nothing. */
        NONE
    }

    /** Finds the entity that a record is about. */
    interface Subject {
        Target of(DecodedRecord in);
    }

    /** One record type. */
    record RecordType(int key, Effect effect, Subject subject, BiConsumer<DecodedRecord, Patch> attributes) {
        Edit edit(DecodedRecord in) {
            Patch patch = new Patch(effect != Effect.PATCHES);
            attributes.accept(in, patch);
            return new Edit(subject.of(in), effect, patch);
        }
    }

    private static final List<RecordType> ROWS = List.of(
        sets(0, byNumber(Kind.BROKER, "brokerId"), RecordTypes::broker),
        removes(1, byNumber(Kind.BROKER, "brokerId")),
        sets(2, in -> new Target(Kind.TOPIC, in.uuid(field(in, "topicId")), text(in, "name"), null), allBut("name")),
        row(Partitions.CREATE, Effect.PARTITION, RecordTypes::cluster),
        row(Partitions.CHANGE, Effect.PARTITION, RecordTypes::cluster),
        patches(7, byNumber(Kind.BROKER, "id"), (in, patch) -> patch.set("fenced", TRUE)),
        patches(8, byNumber(Kind.BROKER, "id"), (in, patch) -> patch.set("fenced", FALSE)),
        removes(9, in -> Target.byId(Kind.TOPIC, in.uuid(field(in, "topicId")))),
        sets(10, byName(Kind.TOKEN, "tokenId"), allBut("tokenId")),
        patches(11, byName(Kind.USER, "name"), RecordTypes::credential),
        patches(12, byName(Kind.FEATURE, "name"), (in, patch) -> patch.set("level", level(in, "featureLevel"))),
        patches(14, RecordTypes::quotaEntity, (in, patch) -> patch.set(text(in, "key"),
            in.bool(field(in, "remove")) ? Value.NONE : amount(in.fraction(field(in, "value"))))),
        patches(15, RecordTypes::cluster, (in, patch) ->
        patch.set("nextProducerId", Shapes.value(in, field(in, "nextProducerId")))),
        removes(16, byName(Kind.FEATURE, "name")),
        patches(17, byNumber(Kind.BROKER, "brokerId"), RecordTypes::brokerChange),
        sets(18, RecordTypes::acl, (in, patch) -> patch.set(text(in, "principal"), new Value.Text(Codes.permission(in) + " "
            + Codes.operation(in) + " from " + text(in, "host")))),
        removes(19, in -> Target.byId(Kind.ACL, in.uuid(field(in, "id")))),
        patches(21, RecordTypes::cluster, (in, patch) -> patch.set("zkMigrationState", Codes.zkMigration(in))),
        patches(22, byName(Kind.USER, "name"), (in, patch) -> patch.set(Codes.mechanism(in), Value.NONE)),
        removes(26, byName(Kind.TOKEN, "tokenId")),
        sets(27, byNumber(Kind.CONTROLLER, "controllerId"), allBut("controllerId", "zkMigrationReady")),
        row(28, Effect.CLEARS_ELR, byName(Kind.TOPIC, "topicName")),
        removes(29, byNumber(Kind.CONTROLLER, "controllerId")),
        patches(-3, RecordTypes::cluster, (in, patch) ->
        patch.set(QUORUM_LEADER, new Value.Ids((int) in.number(field(in, "leaderId"))))),
        patches(-6, in -> Target.named(Kind.FEATURE, "kraft.version"),
        (in, patch) -> patch.set("level", level(in, "kRaftVersion"))),
        patches(-7, RecordTypes::cluster, (in, patch) -> patch.set("voters", voters(in, field(in, "voters")))),
        // NoOp, begin and end of transactions, which StateFold already knows, and header and footer of checkpoints.
        none(20), none(23), none(24), none(25), none(-4), none(-5));

    /** Control records have the lowest keys. */
    private static final int LOWEST_KEY = -16;

    /** By key, the lowest first. */
    private final RecordType[] byKey;
    private final int clusterIdKey;

    /**
     * @param clusterIdKey the key of the profile's ClusterIdRecord, which takes precedence over Kafka's own use of that key
     * @param partitions   whether records of partitions count
     */
    RecordTypes(int clusterIdKey, boolean partitions, KeyNumbers keys) {
        this.clusterIdKey = clusterIdKey;
        int highest = ROWS.stream().mapToInt(RecordType::key).max().orElseThrow();
        byKey = new RecordType[Math.max(clusterIdKey, highest) + 1 - LOWEST_KEY];
        ROWS.forEach(row -> byKey[row.key() - LOWEST_KEY] = row);
        byKey[CONFIG - LOWEST_KEY] = patches(CONFIG, RecordTypes::resource,
            (in, patch) -> patch.set(keys.nameOf(in, field(in, "name")), Shapes.value(in, field(in, "value"))));
        for (int key : partitions ? new int[0] : new int[] {Partitions.CREATE, Partitions.CHANGE}) {
            byKey[key - LOWEST_KEY] = none(key);
        }
        byKey[clusterIdKey - LOWEST_KEY] = patches(clusterIdKey, RecordTypes::cluster,
            (in, patch) -> patch.set("clusterId", Shapes.value(in, field(in, "clusterId"))));
    }

    boolean isOfProfile(int key) {
        return key == clusterIdKey;
    }

    /** The row of a key, or null. */
    RecordType of(int key) {
        int index = key - LOWEST_KEY;
        return index >= 0 && index < byKey.length ? byKey[index] : null;
    }

    // ---- how rows are written ----

    private static RecordType sets(int key, Subject subject, BiConsumer<DecodedRecord, Patch> attributes) {
        return new RecordType(key, Effect.SETS, subject, attributes);
    }

    private static RecordType patches(int key, Subject subject, BiConsumer<DecodedRecord, Patch> attributes) {
        return new RecordType(key, Effect.PATCHES, subject, attributes);
    }

    private static RecordType removes(int key, Subject subject) {
        return row(key, Effect.REMOVES, subject);
    }

    private static RecordType none(int key) {
        return row(key, Effect.NONE, RecordTypes::cluster);
    }

    private static RecordType row(int key, Effect effect, Subject subject) {
        return new RecordType(key, effect, subject, (in, patch) -> {
        });
    }

    private static int field(DecodedRecord in, String name) {
        return in.field(DecodedRecord.ROOT, name);
    }

    private static String text(DecodedRecord in, String name) {
        return in.text(field(in, name));
    }

    private static Subject byNumber(Kind kind, String field) {
        return in -> Target.of(kind, (int) in.number(field(in, field)));
    }

    private static Subject byName(Kind kind, String field) {
        return in -> Target.named(kind, text(in, field));
    }

    /** Every field of the record but these is an attribute. */
    private static BiConsumer<DecodedRecord, Patch> allBut(String... names) {
        Set<String> left = Set.of(names);
        return (in, patch) -> {
            for (int field = in.first(DecodedRecord.ROOT); field < in.end(DecodedRecord.ROOT); field = in.end(field)) {
                if (!left.contains(in.name(field)) && !in.name(field).startsWith("_")) {
                    patch.set(in.name(field), Shapes.value(in, field));
                }
            }
        };
    }

    // ---- the entities of rows ----

    private static Target cluster(DecodedRecord in) {
        return Target.CLUSTER;
    }

    private static Target resource(DecodedRecord in) {
        return Target.of(Kind.CONFIG, new ConfigResource(code(in, "resourceType"), text(in, "resourceName")));
    }

    /** The parts have no order: a migration writes them in another one than a checkpoint. */
    private static Target quotaEntity(DecodedRecord in) {
        Set<String> names = new TreeSet<>();
        Map<String, Optional<String>> byType = new HashMap<>();
        int parts = field(in, "entity");
        for (int part = in.first(parts); part < in.end(parts); part = in.end(part)) {
            int called = in.field(part, "entityName");
            String type = in.text(in.field(part, "entityType"));
            byType.put(type, in.isGiven(called) ? Optional.of(in.text(called)) : Optional.empty());
            names.add(type + " " + byType.get(type).orElse(Target.Quota.DEFAULT));
        }
        return new Target(Kind.QUOTA, byType, String.join(", ", names), new Target.Quota(byType));
    }

    /** ACLs are found by id, since the record that removes one has no other field. */
    private static Target acl(DecodedRecord in) {
        AclBinding acl = new AclBinding(code(in, "resourceType"), text(in, "resourceName"), code(in, "patternType"),
            text(in, "principal"), text(in, "host"), code(in, "operation"), code(in, "permissionType"));
        return new Target(Kind.ACL, in.uuid(field(in, "id")),
            Codes.resource(acl.resourceType()) + " " + acl.resourceName() + Codes.pattern(acl.patternType()), acl);
    }

    // ---- the attributes of rows ----

    /** As Kafka's tools print it, but without an exponent. */
    private static Value amount(double value) {
        return new Value.Text(Math.abs(value) >= 1e7 && Math.abs(value) < 1e20 && value == Math.rint(value)
            ? BigDecimal.valueOf(value).setScale(1).toPlainString() : Double.toString(value));
    }

    private static Value level(DecodedRecord in, String name) {
        long level = in.number(field(in, name.equals("featureLevel") && !in.isGiven(field(in, name)) ? "maxFeatureLevel" : name));
        return level == 0 ? Value.NONE : new Value.Number(level);
    }

    private static void broker(DecodedRecord in, Patch patch) {
        allBut("brokerId", "fenced", "inControlledShutdown", "isMigratingZkBroker").accept(in, patch);
        patch.set("fenced", in.bool(field(in, "fenced")) ? TRUE : FALSE);
        patch.set("inControlledShutdown", in.bool(field(in, "inControlledShutdown")) ? TRUE : Value.NONE);
        patch.set("isMigratingZkBroker", in.bool(field(in, "isMigratingZkBroker")) ? TRUE : Value.NONE);
    }

    private static void brokerChange(DecodedRecord in, Patch patch) {
        long fenced = in.number(field(in, "fenced"));
        if (fenced != 0) {
            patch.set("fenced", fenced > 0 ? TRUE : FALSE);
        }
        if (in.number(field(in, "inControlledShutdown")) > 0) {
            patch.set("inControlledShutdown", TRUE);
        }
        if (in.count(field(in, "logDirs")) > 0) {
            patch.set("logDirs", Shapes.value(in, field(in, "logDirs")));
        }
        if (in.isGiven(field(in, "cordonedLogDirs"))) {
            patch.set("cordonedLogDirs", Shapes.value(in, field(in, "cordonedLogDirs")));
        }
    }

    private static void credential(DecodedRecord in, Patch patch) {
        patch.set(Codes.mechanism(in), new Value.Secret("iterations=" + text(in, "iterations"),
            Shapes.digest(in.secret(field(in, "salt")), in.secret(field(in, "storedKey")), in.secret(field(in, "serverKey")))));
    }

    private static Value voters(DecodedRecord in, int voters) {
        IntStream.Builder ids = IntStream.builder();
        for (int voter = in.first(voters); voter < in.end(voters); voter = in.end(voter)) {
            ids.add((int) in.number(in.field(voter, "voterId")));
        }
        return new Value.Ids(ids.build().sorted().toArray());
    }
}
