package kraftaudit.replay.account.nodes;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import kraftaudit.replay.account.nodes.NodeSigns.Sign;
import kraftaudit.replay.cluster.Broker;
import kraftaudit.replay.copy.order.CopyOrder;
import kraftaudit.replay.plan.crash.ClusterAtEnd;
import kraftaudit.replay.plan.crash.Liveness;

/**
 * Decides which nodes are down at the end. When all nodes die at once nobody is fenced, so the metadata still shows them running,
 * and only their files can tell.
 */
public final class NodeStates {
    /** An active controller writes twice a second, and the others fetch that at once. */
    static final long SAME_MOMENT_MS = 2_500;
    /** With a margin, because a broker that outlasts this without being fenced counts as running. */
    private static final long SESSION_MS = Absences.FENCED_WITHIN_MS + 5_000;

    private final List<NodeSigns> nodes;
    private final List<Integer> voters;
    private final Map<Integer, Broker.Phase> brokers;
    private final Set<Integer> named;
    private final boolean saidRunning;
    private final long endTime;
    private final Map<Integer, Boolean> lostWrites = new HashMap<>();
    private final Map<Integer, Liveness> all = new TreeMap<>();

    /**
     * @param nodes      the newest copy of each node
     * @param brokers    the phases of all registered brokers
     * @param named      the nodes that the user named as stopped
     * @param allStopped whether even the brokers that were not copied count as stopped
     * @param saidRunning whether the user says that the cluster was running
     */
    public NodeStates(List<NodeSigns> nodes, List<Integer> voters, Map<Integer, Broker.Phase> brokers, Collection<Integer> named,
                      boolean allStopped, boolean saidRunning) {
        this.saidRunning = saidRunning;
        this.nodes = List.copyOf(nodes);
        this.voters = List.copyOf(voters);
        this.brokers = Map.copyOf(brokers);
        this.named = Set.copyOf(named);
        endTime = nodes.stream().mapToLong(NodeSigns::lastRecord).max().orElse(-1);
        nodes.forEach(node -> all.put(node.id(), ofCopy(node)));
        boolean crashAtEnd = !isNamedAsRunning() && nodes.stream()
            .anyMatch(node -> node.isOnline() && endsWithLog(node) && all.get(node.id()).mayHaveLostWrites());
        for (NodeSigns node : nodes) {
            if (crashAtEnd && all.get(node.id()) == Liveness.UNKNOWN && endsWithLog(node)) {
                all.put(node.id(), Liveness.ENDS_WITH_CRASH);
            }
        }
        boolean quorumIsDown = voters.stream().anyMatch(id -> liveness(id).mayBeDown())
            && 2 * voters.stream().filter(this::wasAwayAtEnd).count() > voters.size();
        for (NodeSigns node : nodes) {
            boolean waits = !all.get(node.id()).mayBeDown() && (quorumIsDown || hasNoQuorum(node));
            boolean endsWithCrash = crashAtEnd && endsWithLog(node);
            if (waits && !node.has(Sign.SAME_PROCESS) && (endsWithCrash || node.lastStart() > endTime || hasLostWrites(node))) {
                all.put(node.id(), Liveness.WAITING);
            }
        }
        boolean othersCrashed = !all.containsValue(Liveness.RUNNING) && (crashAtEnd || haveAllControllersStopped());
        brokers.forEach((id, phase) -> all.computeIfAbsent(id, key -> switch (phase) {
            case SHUT_DOWN -> Liveness.STOPPED_CLEANLY;
            case FENCED -> Liveness.STOPPED;
            default -> ofUncopied(id, allStopped, othersCrashed);
        }));
    }

    public Liveness liveness(int node) {
        return all.getOrDefault(node, named.contains(node) ? Liveness.STOPPED : Liveness.UNKNOWN);
    }

    /** What the model of a restart takes a node for. */
    public ClusterAtEnd.Process process(int node) {
        boolean unseen = liveness(node) == Liveness.STOPPED_CLEANLY && signs(node).isEmpty();
        return unseen ? ClusterAtEnd.Process.STOPPED_UNSEEN : liveness(node).process();
    }

    /** Whether a node has gone on after the end of its broker, and nothing shows that it is down. */
    public boolean runsWithoutBroker(int node) {
        return !liveness(node).mayBeDown() && signs(node).filter(copy -> copy.has(Sign.OUTLIVED_ITS_BROKER)).isPresent();
    }

    /** Empty if they are unknown. */
    public List<Integer> voters() {
        return voters;
    }

    /** What the files of a node show; empty if it was not copied. */
    public Optional<NodeSigns> signs(int node) {
        return nodes.stream().filter(signs -> signs.id() == node).findFirst();
    }

    /**
     * The nodes of a crash that has left no sign. Empty if a node was seen running, or the copies were made one after the other
     * while the log grew. One copy that ends early does not show that: its disk can be from a snapshot.
     */
    public List<Integer> perhapsCrashed() {
        List<NodeSigns> unsure = nodes.stream().filter(node -> !all.get(node.id()).mayBeDown()).toList();
        List<NodeSigns> last = unsure.stream().filter(node -> all.get(node.id()) == Liveness.UNKNOWN && endsWithLog(node))
            .toList();
        long earlyVoters = unsure.stream().filter(node -> votes(node) && !last.contains(node)).count();
        boolean endTogether = last.size() > 1 && earlyVoters <= last.stream().filter(this::votes).count() / 2;
        boolean vouchedFor = isNamedAsRunning() && !shouldHaveGoneOn();
        boolean live = vouchedFor || unsure.stream().anyMatch(node -> node.has(Sign.SEEN_RUNNING)) || !endTogether;
        return live || unsure.stream().filter(node -> node.has(Sign.HAS_PARTITIONS)).count() < 2 ? List.of()
            : unsure.stream().map(NodeSigns::id).toList();
    }

    /**
     * The brokers that only count as running because nothing shows otherwise. Without a quorum, nobody fences a broker that has
     * crashed, and one that has come back looks as if it had never been away. Empty if {@code collect} or the user saw the
     * quorum at work.
     */
    public List<Integer> unconfirmed() {
        long working = voters.stream().filter(this::wasSeenAtWork).count();
        return 2 * working > voters.size() ? List.of() : brokers.keySet().stream().filter(id -> !liveness(id).mayBeDown())
            .filter(id -> signs(id).filter(node -> node.has(Sign.SAME_PROCESS)).isEmpty()).sorted().toList();
    }

    private boolean wasSeenAtWork(int id) {
        boolean seen = saidRunning && !wasAwayAtEnd(id) || signs(id).filter(node -> node.has(Sign.SEEN_RUNNING)).isPresent();
        return seen && signs(id).filter(this::hasNoQuorum).isEmpty();
    }

    /** A node that has started since the metadata log ended can be back, but nothing shows that it has found a quorum. */
    private boolean wasAwayAtEnd(int id) {
        return liveness(id).mayBeDown() || signs(id).filter(node -> node.lastStart() > endTime).isPresent();
    }

    /** With the quorum gone, nobody would have fenced a broker that died with it. */
    private boolean haveAllControllersStopped() {
        boolean brokerCrashed = nodes.stream()
            .anyMatch(node -> node.has(Sign.HAS_PARTITIONS) && node.isOnline() && all.get(node.id()).mayHaveLostWrites());
        List<NodeSigns> controllers = nodes.stream().filter(this::votes).toList();
        return !isNamedAsRunning() && brokerCrashed && !controllers.isEmpty()
            && controllers.stream().allMatch(node -> all.get(node.id()).mayBeDown());
    }

    private Liveness ofUncopied(int id, boolean allStopped, boolean othersCrashed) {
        if (allStopped || named.contains(id)) {
            return Liveness.STOPPED;
        }
        return othersCrashed ? Liveness.ENDS_WITH_CRASH : Liveness.UNKNOWN;
    }

    /** Somebody who names the nodes that were stopped means that the others were not. A mistyped id means nothing. */
    private boolean isNamedAsRunning() {
        return saidRunning || !named.isEmpty() && named.stream().allMatch(this::exists);
    }

    /** Whether the metadata or a copy knows a node. */
    public boolean exists(int id) {
        return brokers.containsKey(id) || voters.contains(id) || signs(id).isPresent();
    }

    /** Whether the metadata log ends with a node that was named as stopped, although the others would still be a quorum. */
    private boolean shouldHaveGoneOn() {
        boolean majorityLeft = 2 * voters.stream().filter(id -> !named.contains(id)).count() > voters.size();
        return majorityLeft && nodes.stream().anyMatch(node -> named.contains(node.id()) && node.isOnline() && endsWithLog(node));
    }

    private boolean votes(NodeSigns node) {
        return !brokers.containsKey(node.id()) || voters.contains(node.id());
    }

    private long unsynced(NodeSigns node) {
        return votes(node) ? 0 : CopyOrder.UNSYNCED_ON_BROKER.toMillis();
    }

    private boolean endsWithLog(NodeSigns node) {
        return endTime - node.lastRecord() <= SAME_MOMENT_MS + unsynced(node);
    }

    /** Whether the metadata log had been standing still for long when {@code collect} ran on the node. */
    private boolean hasNoQuorum(NodeSigns node) {
        return node.lastNote() - endTime > SESSION_MS;
    }

    private Liveness ofCopy(NodeSigns node) {
        boolean marked = node.has(Sign.SOME_DISK_CLOSED);
        boolean said = node.has(Sign.SAID_STOPPED) || node.has(Sign.BLOCKED);
        if (node.has(Sign.SEEN_RUNNING) || node.has(Sign.KEEPS_COMPLAINING) && !said && !marked) {
            return Liveness.RUNNING;
        }
        if (node.has(Sign.OUTLIVED_ITS_BROKER) && !said) {
            return Liveness.UNKNOWN;
        }
        if (node.ranOn(marked || said)) {
            // A copy from a clean stop is usually just old, unless collect has found these files after the metadata log ended.
            boolean isPresent = said && (!marked || node.lastNote() > endTime);
            return node.isFenced() || isPresent || othersCrashed(node) ? Liveness.OLDER_DISK : Liveness.RUNNING;
        }
        if (marked) {
            return node.has(Sign.ALL_DISKS_CLOSED) ? Liveness.STOPPED_CLEANLY : Liveness.STOPPED;
        }
        boolean emptied = node.has(Sign.NEW_DISKS) || node.has(Sign.UNFORMATTED) && node.phase() != Broker.Phase.UNREGISTERED;
        if (said || node.isFenced() || emptied) {
            return Liveness.STOPPED;
        }
        boolean hasLog = node.has(Sign.HAS_METADATA_LOG);
        boolean outlived = hasLog && endTime - node.lastRecord() > SESSION_MS + unsynced(node);
        if (outlived && node.isOnline() && node.has(Sign.IN_LAST_EPOCH)) {
            return othersCrashed(node) ? Liveness.OLDER_DISK : Liveness.RUNNING;
        }
        if (hasLog && !endsWithLog(node) && othersCrashed(node) && !isNamedAsRunning()) {
            // The others would have fenced it, had it died long before them. It may have taken messages until the end.
            return Liveness.OLDER_DISK;
        }
        return !isNamedAsRunning() && hasLostWrites(node) ? Liveness.LOST_TAIL : Liveness.UNKNOWN;
    }

    /** Two nodes that end at the same moment were not copied one after the other while they ran. */
    private boolean othersCrashed(NodeSigns node) {
        List<NodeSigns> last = nodes.stream().filter(other -> other != node && endsWithLog(other)).toList();
        return last.size() > 1 && last.stream().anyMatch(other -> other.isOnline() && hasLostWrites(other));
    }

    private boolean hasLostWrites(NodeSigns node) {
        return lostWrites.computeIfAbsent(node.id(), id -> node.lostWrites().getAsBoolean());
    }
}
