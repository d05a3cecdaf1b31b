package kraftaudit.replay.health;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalInt;
import java.util.function.IntFunction;
import kraftaudit.replay.state.ClusterState;
import kraftaudit.replay.state.ConfigResource;
import kraftaudit.replay.state.Entity;
import kraftaudit.replay.state.Origin;
import kraftaudit.replay.state.PartitionState;
import kraftaudit.replay.state.Value;

/**
 * Finds the {@code min.insync.replicas} that a leader applies: the topic's, the leader's own dynamic one, the default of all
 * brokers, the leader's {@code server.properties}, and otherwise 1. From 3.7 on, Kafka caps it at the number of
 * replicas.
 */
final class MinIsr {
    static final String NAME = "min.insync.replicas";
    static final int UNKNOWN = 0;
    private static final int NOT_SET = -1;
    private static final int NOT_READ = -2;

    private final IntFunction<OptionalInt> ofFile;
    /** By the serial of a topic: its own setting, or {@link #NOT_READ}. */
    private int[] ofTopics = {};
    private final Map<Integer, Integer> ofLeaders = new HashMap<>();
    private final Map<Integer, Long> uncappedUntil;
    private boolean assumed;
    private long changedAt = -1;

    /**
     * @param ofFile        the value in a broker's server.properties
     * @param uncappedUntil for each broker that ran a release before 3.7, the offset up to which it did
     */
    MinIsr(IntFunction<OptionalInt> ofFile, Map<Integer, Long> uncappedUntil) {
        this.ofFile = ofFile;
        this.uncappedUntil = uncappedUntil;
    }

    boolean mayBeUncapped() {
        return !uncappedUntil.isEmpty();
    }

    /** Whether the leader wants more replicas in sync than the partition has. */
    boolean exceedsReplicas(ClusterState state, Entity entity, PartitionState partition, Origin at) {
        if (!mayBeUncapped() || partition.replicaCount() <= 0
            || uncappedUntil.getOrDefault(partition.leader(), -1L) <= at.offset()) {
            return false;
        }
        // An assumed value of 1 changes no answer here.
        boolean before = assumed;
        int least = of(state, entity, partition);
        assumed = before;
        return least > partition.replicaCount();
    }

    /** Call it when the setting may have changed anywhere. */
    void forget() {
        Arrays.fill(ofTopics, NOT_READ);
        ofLeaders.clear();
    }

    void forget(Entity topic) {
        if (topic.serial() < ofTopics.length) {
            ofTopics[topic.serial()] = NOT_READ;
        }
    }

    /** The offset of the last record that changed the setting anywhere. */
    long changedAt() {
        return changedAt;
    }

    void changed(Origin at) {
        changedAt = at.offset();
    }

    boolean wasAssumed() {
        return assumed;
    }

    /** The setting, not capped; or {@link #UNKNOWN}. */
    int of(ClusterState state, Entity entity, PartitionState partition) {
        if (partition.leader() >= 0) {
            return of(state, entity, partition.leader());
        }
        int own = ofTopic(state, entity);
        if (own != NOT_SET) {
            return own;
        }
        // One of the ISR leads.
        int common = UNKNOWN;
        Value.Ids isr = partition.isr();
        for (int i = 0; i < isr.count(); i++) {
            int one = ofLeader(state, isr.get(i));
            common = i == 0 || one == common ? one : UNKNOWN;
        }
        return common;
    }

    /** The same for a known leader. */
    int of(ClusterState state, Entity entity, int leader) {
        int own = ofTopic(state, entity);
        return own != NOT_SET ? own : ofLeader(state, leader);
    }

    /** The highest setting that any replica would apply as the leader; or {@link #UNKNOWN}. */
    int highest(ClusterState state, Entity entity, PartitionState partition) {
        int own = ofTopic(state, entity);
        int highest = UNKNOWN;
        for (int i = 0; own == NOT_SET && i < partition.replicaCount(); i++) {
            int one = ofLeader(state, partition.replicas().get(i));
            highest = one == UNKNOWN || i > 0 && highest == UNKNOWN ? UNKNOWN : Math.max(highest, one);
        }
        return own == NOT_SET ? highest : own;
    }

    private int ofTopic(ClusterState state, Entity partition) {
        int serial = partition.serial();
        if (serial >= ofTopics.length) {
            int known = ofTopics.length;
            ofTopics = Arrays.copyOf(ofTopics, 2 * serial);
            Arrays.fill(ofTopics, known, ofTopics.length, NOT_READ);
        }
        if (ofTopics[serial] == NOT_READ) {
            Entity topic = partition.topic();
            ofTopics[serial] = topic.isNamed() ? number(state.setting(ConfigResource.topic(topic.name()), NAME)) : UNKNOWN;
        }
        return ofTopics[serial];
    }

    private int ofLeader(ClusterState state, int leader) {
        Integer known = ofLeaders.get(leader);
        if (known == null) {
            int found = number(state.setting(ConfigResource.broker(leader), NAME));
            found = found != NOT_SET ? found : number(state.setting(ConfigResource.ALL_BROKERS, NAME));
            known = found != NOT_SET ? found : ofFile.apply(leader).orElse(NOT_SET);
            ofLeaders.put(leader, known);
        }
        assumed |= known == NOT_SET;
        return known == NOT_SET ? 1 : known;
    }

    private static int number(Value value) {
        if (value == Value.NONE) {
            return NOT_SET;
        }
        return value instanceof Value.Text text && text.text().trim().matches("\\+?[0-9]{1,9}")
            ? Math.max(1, Integer.parseInt(text.text().trim())) : UNKNOWN;
    }
}
