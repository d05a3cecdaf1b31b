package kraftaudit.reader.event;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import kraftaudit.reader.identity.DirectoryId;
import kraftaudit.reader.record.DecodedRecord;

/**
 * Makes events from decoded records. Fields are named as in Kafka's message definitions. A tagged field that equals its
 * default is not in the record, so the defaults here are those of the definitions. If a list of voters is the same as in the
 * election before, its object is reused.
 */
final class Events {
    /** Used in place of the profile's key. */
    static final int CLUSTER_ID = -1;

    /** The types of control records that KRaft writes, without gaps. */
    static final int LEADER_CHANGE = 2;
    static final int SNAPSHOT_HEADER = 3;
    static final int SNAPSHOT_FOOTER = 4;
    static final int KRAFT_VERSION = 5;
    static final int KRAFT_VOTERS = 6;

    private static final int MOST_REGISTERED = 10_000;

    private final DecodedRecord in;
    private List<VoterKey> lastVoters = List.of();
    private List<VoterKey> lastGranting = List.of();
    /**
     * The last ones of each node; controllers have negative keys. Nodes register again and again with the same endpoints and
     * features, which take most of the time and memory of an event.
     */
    private final Map<Integer, Known<List<Endpoint>>> endpoints = new HashMap<>();
    private final Map<Integer, Known<Map<String, VersionRange>>> features = new HashMap<>();
    private final Map<Integer, Known<List<DirectoryId>>> directories = new HashMap<>();
    /** Nodes of one release have the same features. */
    private final Map<Object, Object> distinct = new HashMap<>();

    /** A value, and the bytes that it was read from. */
    private record Known<T>(byte[] bytes, T value) {
    }

    /** @param in the record to make events from, always the last one decoded */
    Events(DecodedRecord in) {
        this.in = in;
    }

    Event control(RecordAt at, int type, int version) {
        return switch (type) {
            case LEADER_CHANGE -> {
                lastVoters = voterKeys(field("voters"), lastVoters);
                lastGranting = voterKeys(field("grantingVoters"), lastGranting);
                yield new Event.LeaderChange(at, version, int32("leaderId"), lastVoters, lastGranting);
            }
            case SNAPSHOT_HEADER -> new Event.SnapshotHeader(at, version, int64("lastContainedLogTimestamp"));
            case SNAPSHOT_FOOTER -> new Event.SnapshotFooter(at, version);
            case KRAFT_VERSION -> new Event.KRaftVersion(at, int32("kRaftVersion"));
            case KRAFT_VOTERS -> new Event.Voters(at, voters(field("voters")));
            default -> throw new IllegalArgumentException("control record type " + type);
        };
    }

    Event data(RecordAt at, int apiKey, int version) {
        return switch (apiKey) {
            case CLUSTER_ID -> new Event.ClusterId(at, in.text(field("clusterId")));
            case 0 -> new Event.RegisterBroker(at, version, brokerId(), brokerEpoch(), in.uuid(field("incarnationId")),
                    registered("endPoints", brokerId(), endpoints, this::endpoints),
                    registered("features", brokerId(), features, this::features), in.bool(field("fenced")),
                    in.bool(field("isMigratingZkBroker")), registered("logDirs", brokerId(), directories, this::directories));
            case 1 -> new Event.UnregisterBroker(at, brokerId(), brokerEpoch());
            case 7 -> new Event.FenceBroker(at, int32("id"), int64("epoch"));
            case 8 -> new Event.UnfenceBroker(at, int32("id"), int64("epoch"));
            case 12 -> new Event.FeatureLevel(at, in.text(field("name")), level());
            case 15 -> new Event.ProducerIds(at, brokerId(), brokerEpoch(), int64("nextProducerId"));
            case 17 -> new Event.BrokerRegistrationChange(at, version, brokerId(), brokerEpoch(),
                    int32("fenced"), int32("inControlledShutdown"), has("logDirs") || has("cordonedLogDirs"));
            case 23 -> new Event.BeginTransaction(at, text("name"));
            case 24 -> new Event.EndTransaction(at);
            case 25 -> new Event.AbortTransaction(at, text("reason"));
            case 27 -> new Event.RegisterController(at, int32("controllerId"), in.uuid(field("incarnationId")),
                    registered("endPoints", ~int32("controllerId"), endpoints, this::endpoints),
                    registered("features", ~int32("controllerId"), features, this::features));
            case 29 -> new Event.UnregisterController(at, int32("controllerId"));
            default -> throw new IllegalArgumentException("api key " + apiKey + " is not audited");
        };
    }

    // ---- fields of the record ----

    private int field(String name) {
        return in.field(DecodedRecord.ROOT, name);
    }

    private boolean has(String name) {
        return field(name) != DecodedRecord.NONE;
    }

    private int int32(String name) {
        return int32(DecodedRecord.ROOT, name);
    }

    private long int64(String name) {
        return in.number(field(name));
    }

    private Optional<String> text(String name) {
        int field = field(name);
        return in.isText(field) ? Optional.of(in.text(field)) : Optional.empty();
    }

    /** Before 3.3 the record had a range of levels, and its upper end was the finalized level. */
    private int level() {
        return int32(has("featureLevel") ? "featureLevel" : "maxFeatureLevel");
    }

    private int brokerId() {
        return int32("brokerId");
    }

    private long brokerEpoch() {
        return int64("brokerEpoch");
    }

    // ---- structures in the record ----

    private int int32(int object, String name) {
        return (int) in.number(in.field(object, name));
    }

    /** @param last returned if the array has the same voters */
    private List<VoterKey> voterKeys(int array, List<VoterKey> last) {
        VoterKey[] keys = new VoterKey[in.count(array)];
        int i = 0;
        for (int voter = in.first(array); voter < in.end(array); voter = in.end(voter)) {
            int directoryId = in.field(voter, "voterDirectoryId");
            keys[i++] = new VoterKey(int32(voter, "voterId"), directoryId == DecodedRecord.NONE ? Optional.empty()
                : Optional.of(in.uuid(directoryId)));
        }
        List<VoterKey> list = List.of(keys);
        return list.equals(last) ? last : list;
    }

    private List<Voter> voters(int array) {
        Voter[] voters = new Voter[in.count(array)];
        int i = 0;
        for (int voter = in.first(array); voter < in.end(array); voter = in.end(voter)) {
            voters[i++] = new Voter(int32(voter, "voterId"), in.uuid(in.field(voter, "voterDirectoryId")),
                    endpoints(in.field(voter, "endpoints")), range(in.field(voter, "kRaftVersionFeature")));
        }
        return List.of(voters);
    }

    private List<Endpoint> endpoints(int array) {
        Endpoint[] endpoints = new Endpoint[in.count(array)];
        int i = 0;
        for (int endpoint = in.first(array); endpoint < in.end(array); endpoint = in.end(endpoint)) {
            endpoints[i++] = new Endpoint(in.text(in.field(endpoint, "name")), in.text(in.field(endpoint, "host")),
                int32(endpoint, "port"));
        }
        return List.of(endpoints);
    }

    private VersionRange range(int feature) {
        return new VersionRange(int32(feature, "minSupportedVersion"), int32(feature, "maxSupportedVersion"));
    }

    private Map<String, VersionRange> features(int array) {
        Map<String, VersionRange> ranges = new HashMap<>();
        for (int feature = in.first(array); feature < in.end(array); feature = in.end(feature)) {
            ranges.put(in.text(in.field(feature, "name")), range(feature));
        }
        return Map.copyOf(ranges);
    }

    /** An array of a registration. It is made only if it differs from the node's last one. */
    private <T> T registered(String name, int node, Map<Integer, Known<T>> last, IntFunction<T> make) {
        int array = field(name);
        Known<T> known = last.get(node);
        if (known != null && in.holds(array, known.bytes())) {
            return known.value();
        }
        T value = distinct(make.apply(array));
        if (known != null || last.size() < MOST_REGISTERED) {
            last.put(node, new Known<>(in.bytes(array), value));
        }
        return value;
    }

    /** The first value that equals this one. What a hostile log can make it keep is bounded. */
    @SuppressWarnings("unchecked")
    private <T> T distinct(T value) {
        Object first = distinct.size() < MOST_REGISTERED ? distinct.putIfAbsent(value, value) : distinct.get(value);
        return first == null ? value : (T) first;
    }

    private List<DirectoryId> directories(int array) {
        List<DirectoryId> ids = new ArrayList<>();
        for (int id = in.first(array); id < in.end(array); id = in.end(id)) {
            ids.add(in.uuid(id));
        }
        return List.copyOf(ids);
    }
}
