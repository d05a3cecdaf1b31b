package kraftaudit.replay.plan.crash;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import kraftaudit.replay.state.PartitionState;
import kraftaudit.replay.state.Value;

/**
 * Who leads a partition and who may, with the changes that Kafka's controller makes to that. It follows
 * {@code PartitionChangeBuilder} and {@code ReplicationControlManager}.
 *
 * @param lastKnown the last known leader, which a partition with ELR remembers while it has none; otherwise {@link #NONE}
 */
public record Leadership(List<Integer> replicas, Set<Integer> isr, Set<Integer> eligible, int lastKnown, int leader,
                         Rules rules) {
    public static final int NONE = -1;

    public Leadership {
        replicas = List.copyOf(replicas);
        isr = Set.copyOf(isr);
        eligible = Set.copyOf(eligible);
    }

    /**
     * What the controller applies to this partition.
     *
     * @param elr     whether eligible leader replicas are enabled
     * @param unclean whether the controller may elect a replica that is out of sync by itself
     */
    public record Rules(boolean elr, int minIsr, boolean unclean) {
    }

    public static Leadership of(PartitionState state, Rules rules) {
        Value.Ids last = state.lastKnownEligible();
        return new Leadership(ids(state.replicas()), Set.copyOf(ids(state.isr())), Set.copyOf(ids(state.eligible())),
            last.count() == 1 ? last.get(0) : NONE, Math.max(NONE, state.leader()), rules);
    }

    /** Whether no broker is left that Kafka would elect without an unclean election, whichever of them run. */
    public boolean isStuck() {
        return leader == NONE && isr.isEmpty() && eligible.isEmpty() && !replicas.contains(lastKnown);
    }

    Leadership withoutUncleanElection() {
        return new Leadership(replicas, isr, eligible, lastKnown, leader, new Rules(rules.elr(), rules.minIsr(), false));
    }

    private static List<Integer> ids(Value.Ids ids) {
        List<Integer> list = new ArrayList<>(ids.count());
        for (int i = 0; i < ids.count(); i++) {
            list.add(ids.get(i));
        }
        return list;
    }

    /** @param active the brokers that the controller takes for running */
    public Leadership fenced(int broker, IntPredicate active) {
        return isr.contains(broker) ? changed(broker, false, id -> id != broker && active.test(id)) : this;
    }

    /** A broker that did not shut down cleanly may have lost messages, so it is no longer eligible. */
    public Leadership registered(int broker, boolean clean, IntPredicate active) {
        if (clean || !rules.elr()) {
            return fenced(broker, active);
        }
        boolean listed = isr.contains(broker) || eligible.contains(broker);
        return listed ? changed(broker, true, id -> id != broker && active.test(id)) : this;
    }

    public Leadership unfenced(int broker, IntPredicate active) {
        return leader == NONE ? changed(NONE, false, id -> id == broker || active.test(id)) : this;
    }

    private Leadership changed(int leaving, boolean crashed, IntPredicate acceptable) {
        Set<Integer> inSync = new HashSet<>(isr);
        inSync.remove(leaving);
        Set<Integer> standby = new HashSet<>();
        if (rules.elr() && inSync.size() < rules.minIsr()) {
            standby.addAll(eligible);
            standby.addAll(isr);
            standby.removeIf(id -> inSync.contains(id) || crashed && id == leaving);
        }
        Set<Integer> clean = inSync.isEmpty() ? standby : inSync;
        OptionalInt elected = Stream.concat(Stream.of(leader), replicas.stream()).mapToInt(id -> id)
            .filter(id -> clean.contains(id) && acceptable.test(id)).findFirst();
        if (elected.isPresent()) {
            int next = elected.getAsInt();
            boolean promoted = standby.remove(next);
            return new Leadership(replicas, promoted ? Set.of(next) : inSync, standby, NONE, next, rules);
        }
        OptionalInt unclean = uncleanLeader(clean.isEmpty(), acceptable);
        if (unclean.isPresent()) {
            return new Leadership(replicas, Set.of(unclean.getAsInt()), Set.of(), NONE, unclean.getAsInt(), rules);
        }
        // Without ELR the last member stays in the ISR, so that it is elected when it returns.
        return new Leadership(replicas, inSync.isEmpty() && !rules.elr() ? isr : inSync, standby,
            rules.elr() && lastKnown == NONE ? leader : lastKnown, NONE, rules);
    }

    private OptionalInt uncleanLeader(boolean nobodyEligible, IntPredicate acceptable) {
        if (rules.elr() && nobodyEligible && lastKnown != NONE && acceptable.test(lastKnown)) {
            return OptionalInt.of(lastKnown);
        }
        return replicas.stream().mapToInt(id -> id).filter(id -> rules.unclean() && acceptable.test(id)).findFirst();
    }
}
