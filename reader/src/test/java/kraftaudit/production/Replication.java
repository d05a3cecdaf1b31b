package kraftaudit.production;

import static kraftaudit.production.SharedLog.VERSION;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.controller.PartitionChangeBuilder;
import org.apache.kafka.metadata.BrokerRegistration;
import org.apache.kafka.metadata.LeaderRecoveryState;
import org.apache.kafka.metadata.PartitionRegistration;
import org.apache.kafka.metadata.Replicas;
import org.apache.kafka.server.common.ApiMessageAndVersion;

/** Changes partitions. The controller's own PartitionChangeBuilder decides on leaders, ISR and ELR. */
public final class Replication {
    private static final String MIN_ISR = "min.insync.replicas";

    /** The first log directory of each node. */
    final Map<Integer, Uuid> directories = new HashMap<>();
    private final Map<Integer, List<Partition>> hosted = new HashMap<>();
    private final SharedLog log;
    private final boolean elr;

    /** A partition that exists or has existed. */
    public record Partition(Uuid topic, int index) {
    }

    public Replication(SharedLog log, boolean elr) {
        this.log = log;
        this.elr = elr;
    }

    public boolean hasElr() {
        return elr;
    }

    /** Every partition that a broker was ever assigned. */
    public List<Partition> hosted(int broker) {
        return hosted.computeIfAbsent(broker, id -> new ArrayList<>());
    }

    /** Null if its topic was deleted. */
    public PartitionRegistration state(Partition partition) {
        return log.image().topics().getPartition(partition.topic(), partition.index());
    }

    public boolean active(int id) {
        BrokerRegistration broker = log.image().cluster().broker(id);
        return broker != null && !broker.fenced() && !broker.inControlledShutdown();
    }

    private int minIsr(Partition partition) {
        String own = setting(ConfigResource.Type.TOPIC, log.image().topics().getTopic(partition.topic()).name());
        String value = own != null ? own : setting(ConfigResource.Type.BROKER, "");
        return Math.min(value == null ? 1 : Integer.parseInt(value), state(partition).replicas.length);
    }

    private String setting(ConfigResource.Type type, String name) {
        return log.image().configs().configMapForResource(new ConfigResource(type, name)).get(MIN_ISR);
    }

    List<ApiMessageAndVersion> change(List<Partition> partitions, Predicate<PartitionRegistration> wanted, IntPredicate mayLead,
        BiConsumer<PartitionRegistration, PartitionChangeBuilder> edit) {
        List<ApiMessageAndVersion> records = new ArrayList<>();
        for (Partition partition : partitions) {
            PartitionRegistration state = state(partition);
            if (state != null && wanted.test(state)) {
                PartitionChangeBuilder builder = new PartitionChangeBuilder(state, partition.topic(), partition.index(), mayLead,
                    VERSION, minIsr(partition), elr).setDefaultDirProvider(directories::get);
                edit.accept(state, builder);
                builder.build().ifPresent(records::add);
            }
        }
        return records;
    }

    List<ApiMessageAndVersion> leaveIsr(int id, List<Partition> partitions) {
        return change(partitions, p -> Replicas.contains(p.isr, id), b -> b != id && active(b),
            (p, builder) -> builder.setTargetIsr(Replicas.toList(Replicas.copyWithout(p.isr, id))));
    }

    /** The leaders drop a follower that lags. */
    public void fallBehind(int id, List<Partition> partitions) {
        log.append(leaveIsr(id, partitions.stream().filter(p -> state(p) != null && state(p).hasLeader() && state(p).leader != id)
            .toList()));
    }

    public void joinIsr(int id, List<Partition> partitions) {
        log.append(change(partitions, p -> p.hasLeader() && p.leaderRecoveryState == LeaderRecoveryState.RECOVERING, this::active,
            (p, builder) -> builder.setTargetLeaderRecoveryState(LeaderRecoveryState.RECOVERED)));
        log.append(change(partitions, p -> active(id) && p.hasLeader() && Replicas.contains(p.replicas, id)
            && !Replicas.contains(p.isr, id), this::active,
            (p, builder) -> builder.setTargetIsr(Replicas.toList(Replicas.copyWith(p.isr, id)))));
    }

    public void electPreferred(int id, List<Partition> partitions) {
        log.append(change(partitions, p -> p.preferredReplica() == id, this::active,
            (p, builder) -> builder.setElection(PartitionChangeBuilder.Election.PREFERRED)));
    }

    public void electUncleanly(List<Partition> partitions) {
        log.append(change(partitions, p -> !p.hasLeader(), this::active, (p, builder) ->
            builder.setElection(PartitionChangeBuilder.Election.UNCLEAN)));
    }

    /** Begins to move a replica. The move ends when the new one joins the ISR. */
    public void reassign(Partition partition, int from, int to) {
        if (!hosted(to).contains(partition)) {
            hosted(to).add(partition);
        }
        log.append(change(List.of(partition), p -> p.addingReplicas.length == 0 && Replicas.contains(p.replicas, from)
            && !Replicas.contains(p.replicas, to), this::active,
            (p, builder) -> builder.setTargetReplicas(Replicas.toList(Replicas.copyWith(p.replicas, to)))
            .setTargetAdding(List.of(to)).setTargetRemoving(List.of(from))));
    }

    public void cancel(List<Partition> partitions) {
        log.append(change(partitions, p -> p.addingReplicas.length > 0 && Replicas.copyWithout(p.isr, p.addingReplicas)
            .length > 0, this::active,
            (p, builder) -> builder.setTargetReplicas(Replicas.toList(Replicas.copyWithout(p.replicas, p.addingReplicas)))
                .setTargetIsr(Replicas.toList(Replicas.copyWithout(p.isr, p.addingReplicas))).setTargetAdding(List.of())
                .setTargetRemoving(List.of())));
    }
}
