package kraftaudit.audit.facts.replicas;

import java.util.List;
import java.util.Optional;
import kraftaudit.reader.identity.ServerSettings;
import kraftaudit.reader.node.NodeCopy;
import kraftaudit.replay.state.Brokers;
import kraftaudit.replay.state.ClusterState;
import kraftaudit.replay.state.Entity;
import kraftaudit.replay.state.Kind;
import kraftaudit.replay.state.Origin;
import kraftaudit.replay.state.Value;

/**
 * How far the migration from ZooKeeper has come.
 *
 * @param since   the record that began the phase
 * @param awaited the brokers that the phase waits for, as far as the capture shows them
 * @param ready   the other registered brokers
 */
public record Migration(Phase phase, Optional<Origin> since, List<Integer> awaited, List<Integer> ready) {
    private static final String STATE = "zkMigrationState";
    private static final Value PRE_MIGRATION = new Value.Text("PRE_MIGRATION");
    private static final Value MIGRATION = new Value.Text("MIGRATION");
    private static final Value POST_MIGRATION = new Value.Text("POST_MIGRATION");

    /** The phases, in their order. */
    public enum Phase {
        /** Brokers run with ZooKeeper, and the controllers were first started without the settings of a migration. */
        NOT_ENABLED,
        WAITING, DUAL_WRITE, MOVING_BROKERS, NOT_FINALISED, FINALISED
    }

    /** Empty if the cluster never had ZooKeeper. */
    public static Optional<Migration> of(ClusterState end, List<NodeCopy> nodes) {
        List<Integer> registered = end.entities(Kind.BROKER).map(Entity::nodeId).toList();
        List<Integer> outside = nodes.stream().filter(Migration::hasZooKeeper).map(NodeCopy::id)
            .filter(id -> !registered.contains(id)).toList();
        Optional<Origin> since = end.entities(Kind.CLUSTER).findFirst().flatMap(cluster -> cluster.origin(STATE));
        if (state(end).equals(POST_MIGRATION)) {
            return Optional.of(new Migration(Phase.FINALISED, since, List.of(), registered));
        } else if (isStillInZooKeeper(end)) {
            return Optional.of(new Migration(Phase.WAITING, since, outside, registered));
        } else if (!state(end).equals(MIGRATION)) {
            return outside.isEmpty() || end.isPartial() || end.count(Kind.TOPIC) > 0 ? Optional.empty()
                : Optional.of(new Migration(Phase.NOT_ENABLED, end.entities(Kind.FEATURE).findFirst()
                    .flatMap(feature -> feature.origin("level")), outside, registered));
        }
        List<Integer> awaited = inZooKeeperMode(end);
        List<Integer> moved = registered.stream().filter(id -> !awaited.contains(id)).toList();
        return Optional.of(new Migration(awaited.isEmpty() ? Phase.NOT_FINALISED : moved.isEmpty() ? Phase.DUAL_WRITE
            : Phase.MOVING_BROKERS, since, awaited, moved));
    }

    /** Without settings: only a broker with ZooKeeper writes version 0 of meta.properties, and has no metadata log. */
    public static boolean hasZooKeeper(NodeCopy node) {
        return node.settings().map(ServerSettings::isInZooKeeperMode).orElseGet(() -> node.disks().stream()
            .allMatch(disk -> !disk.hasMetadataLog() && disk.meta().filter(meta -> meta.version() == 0).isPresent()));
    }

    /** The brokers that have registered in ZooKeeper mode. */
    public static List<Integer> inZooKeeperMode(ClusterState state) {
        return state.entities(Kind.BROKER).filter(broker -> Brokers.TRUE.equals(broker.value("isMigratingZkBroker")))
            .map(Entity::nodeId).toList();
    }

    /** Whether the cluster has topics, settings, ACLs, quotas and users that this state does not show. */
    public static boolean isStillInZooKeeper(ClusterState state) {
        return state(state).equals(PRE_MIGRATION);
    }

    private static Value state(ClusterState state) {
        return state.entities(Kind.CLUSTER).findFirst().map(cluster -> cluster.value(STATE)).orElse(Value.NONE);
    }

    /** Whether the metadata log has nothing yet of what ZooKeeper holds. */
    public boolean isBeforeImport() {
        return phase.compareTo(Phase.WAITING) <= 0;
    }
}
