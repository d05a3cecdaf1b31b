package kraftaudit.reader.event;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import kraftaudit.reader.identity.DirectoryId;

/** A record worth keeping: any control record, or a data record of an audited type. */
public sealed interface Event {
    /** Where the record is. */
    RecordAt at();

    /** A control record, which the Raft client writes. */
    sealed interface Control extends Event {
    }

    /** A fact about the whole cluster. */
    sealed interface OfCluster extends Event {
    }

    /** The beginning or the end of a metadata transaction. */
    sealed interface OfTransaction extends Event {
    }

    /** Written for a broker. */
    sealed interface OfBroker extends Event {
    }

    /** Written for a controller. */
    sealed interface OfController extends Event {
    }

    /** A record that cannot be used as it is. */
    sealed interface Unusable extends Event {
    }

    // ---- control records ----

    /**
     * @param version        version of the value; version 0 has only node ids
     * @param voters         in the order of the record
     * @param grantingVoters in the order of the record
     */
    record LeaderChange(RecordAt at, int version, int leaderId, List<VoterKey> voters, List<VoterKey> grantingVoters)
        implements Control {
    }

    record KRaftVersion(RecordAt at, int level) implements Control {
    }

    /** @param voters in the order of the record, including duplicates */
    record Voters(RecordAt at, List<Voter> voters) implements Control {
    }

    /** @param lastContainedLogTimestamp milliseconds since 1970, -1 for none */
    record SnapshotHeader(RecordAt at, int version, long lastContainedLogTimestamp) implements Control {
    }

    record SnapshotFooter(RecordAt at, int version) implements Control {
    }

    /**
     * A control record that KRaft does not write: type 0, 1, or above 6.
     *
     * @param length length of its value in bytes
     */
    record UnknownControl(RecordAt at, int type, int length) implements Control {
    }

    // ---- data records ----

    record FeatureLevel(RecordAt at, String name, int level) implements OfCluster {
    }

    /** A record with the profile's key that the profile's schema can decode. */
    record ClusterId(RecordAt at, String clusterId) implements OfCluster {
    }

    record BeginTransaction(RecordAt at, Optional<String> name) implements OfTransaction {
    }

    record EndTransaction(RecordAt at) implements OfTransaction {
    }

    record AbortTransaction(RecordAt at, Optional<String> reason) implements OfTransaction {
    }

    /** @param directories empty before metadata.version 3.7-IV2 */
    record RegisterBroker(RecordAt at, int version, int brokerId, long brokerEpoch, DirectoryId incarnationId,
                          List<Endpoint> endpoints, Map<String, VersionRange> features, boolean fenced,
                          boolean migratingZkBroker, List<DirectoryId> directories) implements OfBroker {
        public RegisterBroker {
            endpoints = List.copyOf(endpoints);
            features = Map.copyOf(features);
            directories = List.copyOf(directories);
        }
    }

    record UnregisterBroker(RecordAt at, int brokerId, long brokerEpoch) implements OfBroker {
    }

    /**
     * @param fenced             -1 unfenced, 0 no change, 1 fenced
     * @param controlledShutdown 0 no change, 1 in controlled shutdown
     * @param directoriesChanged whether the record has log directories or cordoned log directories
     */
    record BrokerRegistrationChange(RecordAt at, int version, int brokerId, long brokerEpoch, int fenced,
                                    int controlledShutdown, boolean directoriesChanged) implements OfBroker {
    }

    record FenceBroker(RecordAt at, int brokerId, long brokerEpoch) implements OfBroker {
    }

    record UnfenceBroker(RecordAt at, int brokerId, long brokerEpoch) implements OfBroker {
    }

    record RegisterController(RecordAt at, int controllerId, DirectoryId incarnationId, List<Endpoint> endpoints,
                              Map<String, VersionRange> features) implements OfController {
        public RegisterController {
            endpoints = List.copyOf(endpoints);
            features = Map.copyOf(features);
        }
    }

    record UnregisterController(RecordAt at, int controllerId) implements OfController {
    }

    record ProducerIds(RecordAt at, int brokerId, long brokerEpoch, long nextProducerId) implements OfBroker {
    }

    // ---- records that cannot be used as they are ----

    /**
     * A data record with a sound frame whose key or version is unknown. Its bytes stay in the file. The first 100 records
     * of each key and version are kept, and all are counted in {@code Scan.recordCounts}.
     *
     * @param length length in bytes after frame version, key and version
     */
    record UnknownRecord(RecordAt at, int apiKey, int version, int length) implements Unusable {
    }

    /**
     * A record in a sound batch that cannot be decoded, like {@code Damage.Reason.UNDECODABLE} for a batch.
     *
     * @param apiKey   empty if it could not be read; {@code -1 - type} for a control record (type 5 is -6)
     * @param expected what the field at fault should be
     * @param found    what is there
     */
    record Undecodable(RecordAt at, OptionalInt apiKey, OptionalInt version, String expected, String found) implements Unusable {
    }

    /**
     * A data record that could also be of another type: it fits the profile's ClusterIdRecord but has another key, or it has
     * the profile's key and fits UnregisterControllerRecord.
     */
    record Lookalike(RecordAt at, int apiKey, Optional<String> clusterId, OptionalInt controllerId) implements Unusable {
    }

    /**
     * The first record of its type and version in this file, or since metadata.version last changed in it. Not reported
     * for types and versions without a schema.
     */
    record FirstOfType(RecordAt at, int apiKey, int version) implements Unusable {
    }
}
