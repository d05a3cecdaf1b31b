package kraftaudit.production;

import static kraftaudit.production.Agenda.DAY;
import static kraftaudit.production.SharedLog.MIB;
import static kraftaudit.production.SharedLog.VERSION;
import static kraftaudit.production.SharedLog.record;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.IntFunction;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.metadata.AccessControlEntryRecord;
import org.apache.kafka.common.metadata.ClientQuotaRecord;
import org.apache.kafka.common.metadata.ConfigRecord;
import org.apache.kafka.common.metadata.PartitionRecord;
import org.apache.kafka.common.metadata.RemoveTopicRecord;
import org.apache.kafka.common.metadata.TopicRecord;
import org.apache.kafka.common.metadata.UserScramCredentialRecord;
import org.apache.kafka.server.common.ApiMessageAndVersion;

/** What people ask of a cluster: topics, settings, ACLs, users and quotas. */
public record Administration(Agenda agenda, SharedLog log, Replication replication) {
    public static final byte TOPIC = 2;
    public static final byte BROKER = 4;

    /** Each partition needs a replica on an active broker. A topic with fewer than three replicas gets a min ISR of 1. */
    public void createTopic(String name, int partitions, IntFunction<List<Integer>> placement) {
        Uuid id = agenda.uuid();
        List<ApiMessageAndVersion> records = new ArrayList<>();
        records.add(record(new TopicRecord().setName(name).setTopicId(id), 0));
        records.add(config(TOPIC, name, "retention.ms", (1 + agenda.random.nextInt(14)) * DAY));
        for (int index = 0; index < partitions; index++) {
            List<Integer> replicas = placement.apply(index);
            if (index == 0 && replicas.size() < 3) {
                records.add(config(TOPIC, name, "min.insync.replicas", 1));
            }
            records.add(partition(id, index, replicas));
        }
        log.append(records);
    }

    public ApiMessageAndVersion partition(Uuid topic, int index, List<Integer> replicas) {
        List<Integer> isr = replicas.stream().filter(replication::active).toList();
        replicas.forEach(broker -> replication.hosted(broker).add(new Replication.Partition(topic, index)));
        return record(new PartitionRecord().setTopicId(topic).setPartitionId(index).setReplicas(replicas).setIsr(isr)
            .setLeader(isr.get(0)).setLeaderEpoch(0).setPartitionEpoch(0)
            .setDirectories(replicas.stream().map(replication.directories::get).toList()), VERSION.partitionRecordVersion());
    }

    public void deleteTopic(String name) {
        log.append(record(new RemoveTopicRecord().setTopicId(log.image().topics().getTopic(name).id()), 0));
    }

    /** @param value null removes the setting */
    public static ApiMessageAndVersion config(byte type, String resource, String name, Object value) {
        return record(new ConfigRecord().setResourceType(type).setResourceName(resource).setName(name)
            .setValue(Objects.toString(value, null)), 0);
    }

    /** Allows one of some users to read or to write a topic. */
    public ApiMessageAndVersion acl(String topic, int users) {
        return record(new AccessControlEntryRecord().setId(agenda.uuid()).setResourceType(TOPIC).setResourceName(topic)
            .setPatternType((byte) 3)
            .setPrincipal("User:service-" + agenda.random.nextInt(users)).setHost("*")
            .setOperation((byte) (3 + agenda.random.nextInt(2))).setPermissionType((byte) 3), 0);
    }

    public ApiMessageAndVersion password(int user) {
        return record(new UserScramCredentialRecord().setName("service-" + user).setMechanism((byte) 2).setIterations(4096)
            .setSalt(agenda.bytes(25)).setStoredKey(agenda.bytes(64)).setServerKey(agenda.bytes(64)), 0);
    }

    public ApiMessageAndVersion quota(int user) {
        ClientQuotaRecord.EntityData entity = new ClientQuotaRecord.EntityData().setEntityType("user").setEntityName("service-"
            + user);
        return record(new ClientQuotaRecord().setEntity(List.of(entity)).setKey("producer_byte_rate")
            .setValue((1 + agenda.random.nextInt(50)) * MIB), 0);
    }
}
