package kraftaudit.replay.plan.crash;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import kraftaudit.replay.plan.crash.Restart.Stage;
import kraftaudit.written.Slow;
import org.apache.kafka.common.DirectoryId;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.metadata.PartitionChangeRecord;
import org.apache.kafka.common.metadata.PartitionRecord;
import org.apache.kafka.controller.PartitionChangeBuilder;
import org.apache.kafka.metadata.LeaderRecoveryState;
import org.apache.kafka.metadata.PartitionRegistration;
import org.apache.kafka.metadata.Replicas;
import org.apache.kafka.server.common.MetadataVersion;
import org.junit.jupiter.api.Test;

/** Random states and orders of events, against the class with which Kafka's controller changes a partition. */
class RestartOracleTest {
    private static final int STATES = 10_000;
    private static final int NONE = Leadership.NONE;

    /** A partition in Kafka's own classes. The events call them as {@code ReplicationControlManager} does. */
    private record Real(PartitionRegistration partition, Map<Integer, Stage> stages, Set<Integer> clean, Leadership.Rules rules) {
        Real advance(int broker) {
            Stage stage = stages.get(broker);
            boolean inSync = Replicas.contains(partition.isr, broker);
            boolean crashed = stage == Stage.FENCED && rules.elr() && !clean.contains(broker);
            PartitionRegistration next = partition;
            if (stage == Stage.REGISTERED) {
                next = partition.hasLeader() ? partition : change(NONE, broker, false);
            } else if (inSync || crashed && Replicas.contains(partition.elr, broker)) {
                next = change(broker, NONE, crashed);
            }
            Map<Integer, Stage> after = new TreeMap<>(stages);
            after.put(broker, Stage.values()[stage.ordinal() + 1]);
            return new Real(next, after, clean, rules);
        }

        PartitionRegistration change(int leaving, int coming, boolean crashed) {
            IntPredicate acceptable = id -> id != leaving
                && (id == coming || stages.get(id) == Stage.UNNOTICED || stages.get(id) == Stage.SERVING);
            PartitionChangeBuilder builder = new PartitionChangeBuilder(partition, Uuid.ONE_UUID, 0, acceptable,
                MetadataVersion.IBP_4_1_IV1, rules.minIsr(), rules.elr()).setDefaultDirProvider(id -> DirectoryId.UNASSIGNED)
                .setTargetIsr(Replicas.toList(Replicas.copyWithout(partition.isr, leaving)));
            if (rules.unclean()) {
                builder.setElection(PartitionChangeBuilder.Election.UNCLEAN);
            }
            if (crashed) {
                builder.setUncleanShutdownReplicas(List.of(leaving));
            }
            return builder.build().map(record -> partition.merge((PartitionChangeRecord) record.message())).orElse(partition);
        }

        boolean hasLeader() {
            return stages.get(partition.leader) == Stage.SERVING;
        }

        List<Integer> moving() {
            return hasLeader() ? List.of() : stages.keySet().stream().filter(id -> stages.get(id) != Stage.SERVING).toList();
        }

        Restart ours() {
            return new Restart(new Leadership(Replicas.toList(partition.replicas), Set.copyOf(Replicas.toList(partition.isr)),
                Set.copyOf(Replicas.toList(partition.elr)), partition.lastKnownElr.length == 1 ? partition.lastKnownElr[0] : NONE,
                partition.leader, rules), stages, clean);
        }

        void collect(Set<Integer> leaders) {
            if (moving().isEmpty()) {
                leaders.add(hasLeader() ? partition.leader : NONE);
            }
            moving().forEach(id -> advance(id).collect(leaders));
        }
    }

    /** Some followers fall behind, some brokers die, and the controller notices some of that. */
    private static Real state(Random random, int mostReplicas) {
        List<Integer> replicas = new ArrayList<>(List.of(1, 2, 3, 4, 5).subList(0, 1 + random.nextInt(mostReplicas)));
        Collections.shuffle(replicas, random);
        Leadership.Rules rules = new Leadership.Rules(random.nextBoolean(), 1 + random.nextInt(replicas.size()),
            random.nextInt(4) == 0);
        Map<Integer, Stage> stages = new TreeMap<>();
        replicas.forEach(id -> stages.put(id, Stage.SERVING));
        Set<Integer> clean = replicas.stream().filter(id -> random.nextBoolean()).collect(Collectors.toSet());
        Real real = new Real(new PartitionRegistration(new PartitionRecord().setReplicas(replicas).setIsr(replicas)
            .setLeader(replicas.get(random.nextInt(replicas.size())))), stages, clean, rules);
        for (int id : replicas) {
            if (id != real.partition.leader && random.nextInt(4) == 0) {
                real = new Real(real.change(id, NONE, false), stages, clean, rules);
            }
        }
        replicas.stream().filter(id -> random.nextInt(6) > 0).forEach(id -> stages.put(id, Stage.UNNOTICED));
        List<Integer> noticed = new ArrayList<>(replicas);
        Collections.shuffle(noticed, random);
        for (int id : noticed) {
            real = real.stages.get(id) == Stage.UNNOTICED && random.nextBoolean() ? real.advance(id) : real;
        }
        return real;
    }

    @Test
    void everyEventChangesThePartitionAsKafkaDoes() {
        int unclean = 0;
        for (int seed = 0; seed < STATES; seed++) {
            Random random = new Random(seed * 7919L);
            Real real = state(random, 5);
            while (!real.moving().isEmpty()) {
                int broker = real.moving().get(random.nextInt(real.moving().size()));
                Restart expected = real.advance(broker).ours();
                assertEquals(expected, real.ours().advance(broker), "seed " + seed);
                real = real.advance(broker);
            }
            unclean += real.partition.leaderRecoveryState == LeaderRecoveryState.RECOVERING ? 1 : 0;
        }
        assertTrue(unclean > STATES / 20, "too few unclean elections: " + unclean);
    }

    @Slow
    @Test
    void thePossibleLeadersAreThoseOfAllOrders() {
        int several = 0;
        for (int seed = 0; seed < STATES / 10; seed++) {
            Real real = state(new Random(seed * 7919L), 3);
            Set<Integer> leaders = new TreeSet<>();
            real.collect(leaders);
            assertEquals(leaders, real.ours().possibleLeaders(Set.of()), "seed " + seed);
            several += leaders.size() > 1 ? 1 : 0;
        }
        assertTrue(several > STATES / 100, "too few states in which the order decides: " + several);
    }
}
