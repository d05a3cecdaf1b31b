package kraftaudit.replay.health;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.function.IntFunction;
import kraftaudit.replay.cluster.Decision;
import kraftaudit.replay.cluster.Observer;
import kraftaudit.replay.state.Action;
import kraftaudit.replay.state.Change;
import kraftaudit.replay.state.ClusterState;
import kraftaudit.replay.state.ConfigResource;
import kraftaudit.replay.state.Kind;
import kraftaudit.replay.state.Origin;
import kraftaudit.replay.state.PartitionChange;
import kraftaudit.replay.state.PartitionState;
import kraftaudit.replay.state.Value;

/** Follows a walk and finds the {@link Health} of brokers and partitions. */
public final class HealthObserver implements Observer {
    private final List<Episode> episodes = new ArrayList<>();
    private final List<Health.Count> counts = new ArrayList<>();
    private final BrokerHealth brokers = new BrokerHealth(episodes::add);
    private final MinIsr minIsr;
    private final EarlyHealth early;
    private final PartitionHealth partitions;
    private final Dependencies dependencies;
    private boolean hasPartitions;

    /**
     * @param uncappedUntil for each broker that ran a release before 3.7, the offset up to which it did
     * @param suspicions    the faults that the text logs show, and that may be over before Kafka notices them
     */
    public HealthObserver(IntFunction<OptionalInt> minIsrOfFile, Map<Integer, Long> uncappedUntil,
            List<Dependencies.Suspicion> suspicions) {
        dependencies = new Dependencies(suspicions);
        minIsr = new MinIsr(minIsrOfFile, uncappedUntil);
        early = new EarlyHealth(minIsr);
        partitions = new PartitionHealth(episodes::add, brokers, minIsr, early);
    }

    @Override
    public void decided(Decision decision, ClusterState state) {
        brokers.decided(decision, state);
        List<Change> settings = settings(decision, state);
        List<PartitionChange> changes = decision.partitions();
        hasPartitions |= !changes.isEmpty();
        changes.forEach(change -> changed(state, change));
        dependencies.decided(decision, state, brokers);
        for (Change setting : settings) {
            Cause cause = new Cause(Cause.Type.MIN_ISR_CHANGED, -1, setting.at());
            ConfigResource resource = setting.entity().resource().orElseThrow();
            // Incomplete settings can belong to any topic whose name is unknown.
            if (resource.isTopic() && !setting.entity().isIncomplete()) {
                state.topic(resource.name()).map(state::partitions).orElse(List.of())
                    .forEach(partition -> partitions.look(state, partition, cause));
            } else if (minIsr.mayBeUncapped()) {
                state.entities(Kind.PARTITION).forEach(partition -> partitions.look(state, partition, cause));
            } else {
                partitions.lookAgain(state, cause);
            }
        }
        count(changes.isEmpty() ? decision.first() : changes.getFirst().at());
    }

    private void changed(ClusterState state, PartitionChange change) {
        PartitionState before = change.before();
        if (before.exists() && (before.isrCount() < 0 || before.leader() == PartitionState.NOT_KNOWN
            || before.replicaCount() < 0)) {
            early.changed(state, change, brokers.events());
        }
        if (change.mayHideUncleanElection() && !early.isFailover(change, brokers.events())) {
            early.doubt(change.partition(), change.at());
        }
        partitions.changed(state, change);
    }

    /** Takes note of changes of min ISR, and returns them. */
    private List<Change> settings(Decision decision, ClusterState state) {
        List<Change> settings = new ArrayList<>();
        for (Change change : decision.changes()) {
            if (change.entity().kind() == Kind.TOPIC && change.action() == Action.DELETED) {
                early.deleted(change);
            } else if (change.entity().kind() == Kind.CONFIG && change.has(MinIsr.NAME)) {
                ConfigResource resource = change.entity().resource().orElseThrow();
                settings.add(change);
                minIsr.changed(change.at());
                if (resource.isTopic()) {
                    state.topic(resource.name()).ifPresent(minIsr::forget);
                } else {
                    minIsr.forget();
                }
                if (change.of(MinIsr.NAME).before() == Value.UNKNOWN) {
                    early.minIsrSet(resource, change.at());
                }
            }
        }
        return settings;
    }

    @Override
    public void restored(Origin at, ClusterState state, List<Change> acrossGap) {
        hasPartitions |= state.count(Kind.TOPIC) > 0;
        minIsr.forget();
        early.restored(at, state);
        brokers.restored(at, state);
        partitions.restored(state, new Cause(Cause.Type.BEFORE_LOG, -1, at));
        count(at);
    }

    @Override
    public void missing(Origin last) {
        Cause gap = new Cause(Cause.Type.GAP, -1, last);
        partitions.missing(gap);
        brokers.end(gap);
        minIsr.forget();
        early.close();
        count(new Origin(last.offset() + 1, last.epoch(), last.timestamp(), last.checkpoint()));
    }

    private void count(Origin at) {
        Health.Count now = partitions.count(at);
        Health.Count before = counts.isEmpty() ? new Health.Count(at, 0, 0) : counts.getLast();
        if (now.offline() != before.offline() || now.belowMinIsr() != before.belowMinIsr()) {
            counts.add(now);
        }
    }

    /** Call it once, with the state at the end of the walk. */
    public Health finish(ClusterState end) {
        partitions.end(end);
        dependencies.reach(Long.MAX_VALUE, end);
        brokers.end(null);
        episodes.sort(Incidents.BY_START);
        return new Health(episodes, brokers.phases(), counts, hasPartitions, minIsr.wasAssumed(), early.close(), dependencies);
    }
}
