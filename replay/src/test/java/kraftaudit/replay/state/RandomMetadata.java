package kraftaudit.replay.state;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import kraftaudit.written.Batches;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.metadata.AbortTransactionRecord;
import org.apache.kafka.common.metadata.AccessControlEntryRecord;
import org.apache.kafka.common.metadata.BeginTransactionRecord;
import org.apache.kafka.common.metadata.BrokerRegistrationChangeRecord;
import org.apache.kafka.common.metadata.ClearElrRecord;
import org.apache.kafka.common.metadata.ClientQuotaRecord;
import org.apache.kafka.common.metadata.ConfigRecord;
import org.apache.kafka.common.metadata.DelegationTokenRecord;
import org.apache.kafka.common.metadata.EndTransactionRecord;
import org.apache.kafka.common.metadata.FeatureLevelRecord;
import org.apache.kafka.common.metadata.PartitionChangeRecord;
import org.apache.kafka.common.metadata.PartitionRecord;
import org.apache.kafka.common.metadata.ProducerIdsRecord;
import org.apache.kafka.common.metadata.RegisterBrokerRecord;
import org.apache.kafka.common.metadata.RegisterControllerRecord;
import org.apache.kafka.common.metadata.RemoveAccessControlEntryRecord;
import org.apache.kafka.common.metadata.RemoveDelegationTokenRecord;
import org.apache.kafka.common.metadata.RemoveTopicRecord;
import org.apache.kafka.common.metadata.RemoveUserScramCredentialRecord;
import org.apache.kafka.common.metadata.TopicRecord;
import org.apache.kafka.common.metadata.UnregisterBrokerRecord;
import org.apache.kafka.common.metadata.UnregisterControllerRecord;
import org.apache.kafka.common.metadata.UserScramCredentialRecord;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.server.common.ApiMessageAndVersion;

/** Writes records that a controller could write: everything that they refer to exists. The same seed gives the same batches. */
final class RandomMetadata {
    private static final List<String> TOPICS = List.of("orders", "payments", "orders-3", "a.b_c", "__consumer_offsets");
    private static final List<String> SETTINGS =
        List.of("retention.ms", "cleanup.policy", "min.insync.replicas", "ssl.keystore.password");
    private static final List<String> USERS = List.of("alice", "bob", "CN=x, O=\"y\"");

    private final Random random;
    private final Map<String, Uuid> topics = new TreeMap<>();
    private final Map<Uuid, Integer> partitions = new TreeMap<>();
    private final Map<Integer, Long> brokers = new TreeMap<>();
    private final List<Uuid> acls = new ArrayList<>();
    private long offset;

    RandomMetadata(long seed) {
        this.random = new Random(seed);
    }

    /** Batches of one operation each, some within transactions. */
    byte[] batches(int operations) {
        List<byte[]> batches = new ArrayList<>();
        batches.add(batch(record(new FeatureLevelRecord().setName("metadata.version").setFeatureLevel((short) 33), 0),
            record(new FeatureLevelRecord().setName("eligible.leader.replicas.version").setFeatureLevel((short) 1), 0)));
        for (int i = 0; i < operations; i++) {
            if (random.nextInt(50) == 0) {
                batches.add(batch(record(new BeginTransactionRecord().setName("some"), 0)));
                batches.add(batch(operation()));
                batches.add(batch(operation()));
                batches.add(batch(record(new EndTransactionRecord(), 0)));
            } else if (random.nextInt(50) == 0) {
                batches.add(batch(record(new BeginTransactionRecord(), 0), setting(),
                    record(new AbortTransactionRecord().setReason("failover"), 0)));
            }
            batches.add(batch(operation()));
        }
        return Batches.join(batches.toArray(new byte[0][]));
    }

    long endOffset() {
        return offset;
    }

    private byte[] batch(ApiMessageAndVersion... records) {
        byte[] batch = Batches.data(offset, 1, 1_700_000_000_000L + offset, records);
        offset += records.length;
        return batch;
    }

    private static ApiMessageAndVersion record(ApiMessage message, int version) {
        return new ApiMessageAndVersion(message, (short) version);
    }

    private ApiMessageAndVersion[] operation() {
        return switch (random.nextInt(20)) {
            case 0, 1 -> topic();
            case 2, 3, 4, 5, 6 -> partitionChange();
            case 7 -> broker();
            case 8, 9 -> brokerChange();
            case 10, 11 -> new ApiMessageAndVersion[] {setting()};
            case 12 -> new ApiMessageAndVersion[] {acl()};
            case 13 -> new ApiMessageAndVersion[] {quota()};
            case 14, 15 -> new ApiMessageAndVersion[] {credential()};
            case 16 -> new ApiMessageAndVersion[] {token()};
            case 17 -> new ApiMessageAndVersion[] {controller()};
            case 18 -> new ApiMessageAndVersion[] {random.nextBoolean()
                ? record(new ProducerIdsRecord().setBrokerId(1).setNextProducerId(random.nextInt(1 << 20)), 0)
                : record(new FeatureLevelRecord().setName("group.version").setFeatureLevel((short) random.nextInt(2)), 0)};
            default -> new ApiMessageAndVersion[] {
                record(new ClearElrRecord().setTopicName(topics.isEmpty() || random.nextBoolean() ? ""
                : topics.keySet().iterator().next()), 0)};
        };
    }

    private <T> T one(List<T> of) {
        return of.get(random.nextInt(of.size()));
    }

    private Uuid id() {
        return new Uuid(random.nextLong() | 1L << 40, random.nextLong());
    }

    private List<Integer> ids() {
        if (random.nextInt(8) == 0) {
            // Lists that are too long to be packed, or whose ids are too large.
            return random.ints(random.nextInt(10), 1, 2 << random.nextInt(30)).distinct().boxed().toList();
        }
        return IntStream.range(0, random.nextInt(4)).map(i -> 1 + random.nextInt(5)).distinct().boxed().toList();
    }

    private ApiMessageAndVersion[] topic() {
        String name = one(TOPICS);
        Uuid known = topics.remove(name);
        if (known != null) {
            partitions.remove(known);
            return new ApiMessageAndVersion[] {record(new RemoveTopicRecord().setTopicId(known), 0)};
        }
        Uuid topic = id();
        topics.put(name, topic);
        int count = 1 + random.nextInt(5);
        partitions.put(topic, count);
        ApiMessageAndVersion[] records = new ApiMessageAndVersion[count + 1];
        records[0] = record(new TopicRecord().setName(name).setTopicId(topic), 0);
        for (int i = 0; i < count; i++) {
            records[i + 1] = record(new PartitionRecord().setPartitionId(i).setTopicId(topic).setReplicas(List.of(1, 2))
                .setIsr(ids())
                .setLeader(random.nextInt(3) - 1).setLeaderEpoch(0).setPartitionEpoch(0).setDirectories(List.of(id(), id()))
                .setLeaderRecoveryState((byte) random.nextInt(2)), 2);
        }
        return records;
    }

    private ApiMessageAndVersion[] partitionChange() {
        if (partitions.isEmpty()) {
            return topic();
        }
        Uuid topic = one(new ArrayList<>(partitions.keySet()));
        PartitionChangeRecord change = new PartitionChangeRecord().setTopicId(topic)
            .setPartitionId(random.nextInt(partitions.get(topic)));
        if (random.nextBoolean()) {
            change.setIsr(ids());
        }
        if (random.nextBoolean()) {
            change.setLeader(random.nextInt(4) - 1);
        }
        if (random.nextInt(4) == 0) {
            change.setReplicas(List.of(2, 3)).setDirectories(List.of(id(), id()));
        }
        if (random.nextInt(4) == 0) {
            change.setAddingReplicas(ids()).setRemovingReplicas(ids());
        }
        if (random.nextInt(3) == 0) {
            change.setEligibleLeaderReplicas(ids()).setLastKnownElr(ids());
        }
        return new ApiMessageAndVersion[] {record(change.setLeaderRecoveryState((byte) (random.nextInt(3) - 1)), 2)};
    }

    private ApiMessageAndVersion[] broker() {
        int id = 1 + random.nextInt(5);
        if (brokers.containsKey(id) && random.nextBoolean()) {
            return new ApiMessageAndVersion[] {
                record(new UnregisterBrokerRecord().setBrokerId(id).setBrokerEpoch(brokers.remove(id)), 0)};
        }
        brokers.put(id, offset);
        RegisterBrokerRecord.BrokerEndpointCollection endpoints = new RegisterBrokerRecord.BrokerEndpointCollection();
        endpoints.add(new RegisterBrokerRecord.BrokerEndpoint().setName("PLAINTEXT").setHost("b" + id).setPort(9092));
        endpoints.add(new RegisterBrokerRecord.BrokerEndpoint().setName("INTERNAL").setHost("b" + id).setPort(9093));
        return new ApiMessageAndVersion[] {
            record(new RegisterBrokerRecord().setBrokerId(id).setBrokerEpoch(offset).setIncarnationId(id())
            .setEndPoints(endpoints).setRack(random.nextBoolean() ? "a" : null).setFenced(true).setLogDirs(List.of(id(), id())),
            3)};
    }

    private ApiMessageAndVersion[] brokerChange() {
        if (brokers.isEmpty()) {
            return broker();
        }
        int id = one(new ArrayList<>(brokers.keySet()));
        BrokerRegistrationChangeRecord change = new BrokerRegistrationChangeRecord().setBrokerId(id)
            .setBrokerEpoch(brokers.get(id))
            .setFenced((byte) (random.nextInt(3) - 1)).setInControlledShutdown((byte) random.nextInt(2));
        return new ApiMessageAndVersion[] {record(random.nextInt(3) == 0 ? change.setLogDirs(List.of(id())) : change, 2)};
    }

    private ApiMessageAndVersion setting() {
        boolean ofTopic = random.nextBoolean() && !topics.isEmpty();
        return record(new ConfigRecord().setResourceType((byte) (ofTopic ? 2 : 4))
            .setResourceName(ofTopic ? one(new ArrayList<>(topics.keySet())) : one(List.of("", "1", "2"))).setName(one(SETTINGS))
            .setValue(random.nextInt(3) == 0 ? null : one(List.of("", "1", "2", "compact"))), 0);
    }

    private ApiMessageAndVersion acl() {
        if (!acls.isEmpty() && random.nextBoolean()) {
            return record(new RemoveAccessControlEntryRecord().setId(acls.remove(random.nextInt(acls.size()))), 0);
        }
        acls.add(id());
        return record(new AccessControlEntryRecord().setId(acls.get(acls.size() - 1)).setResourceType((byte) 2)
            .setResourceName(one(TOPICS))
            .setPatternType((byte) (3 + random.nextInt(2))).setPrincipal("User:" + one(USERS)).setHost("*")
            .setOperation((byte) (2 + random.nextInt(10)))
            .setPermissionType((byte) (2 + random.nextInt(2))), 0);
    }

    private ApiMessageAndVersion quota() {
        return record(new ClientQuotaRecord().setEntity(List.of(new ClientQuotaRecord.EntityData().setEntityType("user")
            .setEntityName(random.nextBoolean() ? null : one(USERS)))).setKey("producer_byte_rate")
            .setValue(random.nextInt(5) / 2.0)
            .setRemove(random.nextInt(3) == 0), 0);
    }

    private ApiMessageAndVersion credential() {
        String user = one(USERS);
        byte mechanism = (byte) (1 + random.nextInt(2));
        return random.nextInt(3) == 0 ? record(new RemoveUserScramCredentialRecord().setName(user).setMechanism(mechanism), 0)
            : record(new UserScramCredentialRecord().setName(user).setMechanism(mechanism)
            .setSalt(new byte[] {(byte) random.nextInt(3)})
                .setStoredKey(new byte[] {1}).setServerKey(new byte[] {2}).setIterations(4096), 0);
    }

    private ApiMessageAndVersion token() {
        String id = "token" + random.nextInt(3);
        return random.nextInt(3) == 0 ? record(new RemoveDelegationTokenRecord().setTokenId(id), 0)
            : record(new DelegationTokenRecord().setTokenId(id).setOwner("User:" + one(USERS)).setRequester("User:alice")
                .setRenewers(List.of("User:bob", "User:alice")).setIssueTimestamp(1).setMaxTimestamp(9)
                .setExpirationTimestamp(random.nextInt(9)), 0);
    }

    private ApiMessageAndVersion controller() {
        int id = 1 + random.nextInt(3);
        return random.nextInt(3) == 0 ? record(new UnregisterControllerRecord().setControllerId(id), 0)
            : record(new RegisterControllerRecord().setControllerId(id).setIncarnationId(id()), 0);
    }
}
