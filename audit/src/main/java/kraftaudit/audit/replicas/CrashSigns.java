package kraftaudit.audit.replicas;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import kraftaudit.reader.identity.CopyNotes;
import kraftaudit.reader.node.Disk;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.VoterSpan;
import kraftaudit.replay.cluster.Broker;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.crash.Liveness;
import kraftaudit.replay.state.ClusterState;
import kraftaudit.replay.state.Entity;
import kraftaudit.replay.state.Kind;

/**
 * Works out which nodes are down. When all nodes die at once nobody is fenced, so the metadata still shows them running, and only
 * their files can tell.
 */
final class CrashSigns {
    /** An active controller writes twice a second, and the others fetch that at once. */
    private static final long SAME_MOMENT_MS = 2_500;
    /** A broker that sends no heartbeat is fenced within its session timeout: 9 s by default, 18 s with Strimzi. */
    private static final long SESSION_MS = 30_000;
    /** Only voters sync the metadata log. Linux writes a broker's back after 30 seconds, every 5 seconds. */
    private static final long UNSYNCED_MS = 35_000;

    private final CaptureHistory cluster;
    private final Predicate<BrokerCopy> lostWrites;
    private final List<BrokerCopy> nodes;
    private final List<Integer> voters;
    private final long endTime;
    private final Map<Integer, Entity> registrations = new HashMap<>();
    private final Map<Integer, Boolean> signs = new HashMap<>();
    private final Map<Integer, Liveness> all = new TreeMap<>();

    /**
     * @param startedAfter whether the text log of a node shows a start after a time
     * @param allStopped   whether even the brokers that were not copied count as stopped
     */
    CrashSigns(CaptureHistory cluster, Optional<ClusterState> state, Predicate<BrokerCopy> lostWrites, List<BrokerCopy> nodes,
        BiPredicate<Integer, Long> startedAfter, boolean allStopped) {
        this.cluster = cluster;
        this.lostWrites = lostWrites;
        this.nodes = nodes;
        voters = cluster.main().flatMap(main -> main.spans().stream().reduce((first, last) -> last)).flatMap(VoterSpan::voters)
            .map(set -> List.copyOf(set.ids())).orElse(List.of());
        endTime = nodes.stream().mapToLong(node -> node.node().lastTime()).max().orElse(-1);
        state.ifPresent(end -> end.entities(Kind.BROKER).forEach(broker -> registrations.put(broker.nodeId(), broker)));
        nodes.forEach(node -> all.put(node.id(), ofCopy(node)));
        boolean crashAtEnd = !isNamedAsRunning() && nodes.stream().anyMatch(node -> node.phase() == Broker.Phase.ONLINE
            && endsWithLog(node) && all.get(node.id()).mayHaveLostWrites());
        for (BrokerCopy node : nodes) {
            if (crashAtEnd && all.get(node.id()) == Liveness.UNKNOWN && endsWithLog(node)) {
                all.put(node.id(), Liveness.ENDS_WITH_CRASH);
            }
        }
        boolean quorumIsDown = 2 * voters.stream().filter(id -> liveness(id).mayBeDown()).count() > voters.size();
        for (BrokerCopy node : nodes) {
            boolean waits = !all.get(node.id()).mayBeDown() && (quorumIsDown || hasNoQuorum(node));
            boolean endsWithCrash = crashAtEnd && endsWithLog(node);
            if (waits && (endsWithCrash || startedAfter.test(node.id(), endTime) || hasLostWrites(node))) {
                all.put(node.id(), Liveness.WAITING);
            }
        }
        boolean othersCrashed = !all.containsValue(Liveness.RUNNING) && (crashAtEnd || haveAllControllersStopped());
        registrations.forEach((id, broker) -> all.computeIfAbsent(id, key -> switch (Broker.of(state.get(), broker).phase()) {
            case SHUT_DOWN -> Liveness.STOPPED_CLEANLY;
            case FENCED -> Liveness.STOPPED;
            default -> ofUncopied(id, allStopped, othersCrashed);
        }));
    }

    Liveness liveness(int node) {
        return all.getOrDefault(node, cluster.options().stoppedNodes().contains(node) ? Liveness.STOPPED : Liveness.UNKNOWN);
    }

    /**
     * The nodes of a crash that has left no sign. Empty if a node was seen running, or the copies were made one after the other
     * while the log grew. One copy that ends early does not show that: its disk can be from a snapshot.
     */
    List<Integer> perhapsCrashed() {
        List<BrokerCopy> unsure = nodes.stream().filter(node -> !all.get(node.id()).mayBeDown()).toList();
        List<BrokerCopy> last = unsure.stream().filter(node -> all.get(node.id()) == Liveness.UNKNOWN && endsWithLog(node))
            .toList();
        long earlyVoters = unsure.stream().filter(node -> votes(node) && !last.contains(node)).count();
        boolean endTogether = last.size() > 1 && earlyVoters <= last.stream().filter(this::votes).count() / 2;
        boolean live = isNamedAsRunning() || unsure.stream().anyMatch(CrashSigns::wasSeenRunning) || !endTogether;
        return live || unsure.stream().filter(node -> node.node().hasFolders()).count() < 2 ? List.of()
            : unsure.stream().map(BrokerCopy::id).toList();
    }

    private static boolean wasSeenRunning(BrokerCopy node) {
        return node.node().disks().stream().flatMap(disk -> disk.notes().stream())
            .anyMatch(notes -> notes.kafka() == CopyNotes.Kafka.RUNNING);
    }

    /** With the quorum gone, nobody would have fenced a broker that died with it. */
    private boolean haveAllControllersStopped() {
        return !isNamedAsRunning() && nodes.stream().anyMatch(node -> node.node().hasFolders()
            && node.phase() == Broker.Phase.ONLINE && all.get(node.id()).mayHaveLostWrites())
            && nodes.stream().filter(this::votes).allMatch(node -> all.get(node.id()).mayBeDown())
            && nodes.stream().anyMatch(this::votes);
    }

    private Liveness ofUncopied(int id, boolean allStopped, boolean othersCrashed) {
        if (allStopped || cluster.options().stoppedNodes().contains(id)) {
            return Liveness.STOPPED;
        }
        return othersCrashed ? Liveness.ENDS_WITH_CRASH : Liveness.UNKNOWN;
    }

    /** Somebody who names the nodes that were stopped means that the others were not. */
    private boolean isNamedAsRunning() {
        return !cluster.options().stoppedNodes().isEmpty();
    }

    private boolean votes(BrokerCopy node) {
        return !registrations.containsKey(node.id()) || voters.contains(node.id());
    }

    private long unsynced(BrokerCopy node) {
        return votes(node) ? 0 : UNSYNCED_MS;
    }

    private boolean endsWithLog(BrokerCopy node) {
        return endTime - node.node().lastTime() <= SAME_MOMENT_MS + unsynced(node);
    }

    /** Whether the metadata log had been standing still for long when {@code collect} ran on the node. */
    private boolean hasNoQuorum(BrokerCopy node) {
        return node.node().disks().stream().flatMap(disk -> disk.notes().stream())
            .anyMatch(notes -> notes.from().toEpochMilli() - endTime > SESSION_MS);
    }

    /** Kafka counts a shutdown as clean only if every log directory says so. */
    private static boolean stoppedCleanly(BrokerCopy node) {
        return node.node().disks().stream().filter(disk -> disk.servedBroker() || !disk.hasMetadataLog())
            .filter(disk -> !node.node().isOutsideLogDirs(disk)).allMatch(Disk::stoppedInOrder);
    }

    private Liveness ofCopy(BrokerCopy node) {
        List<CopyNotes.Kafka> seen = node.node().disks().stream().flatMap(disk -> disk.notes().stream())
            .map(CopyNotes::kafka).toList();
        boolean marked = node.node().disks().stream().anyMatch(Disk::stoppedInOrder);
        boolean said = cluster.options().wasStopped(node.id()) || seen.contains(CopyNotes.Kafka.STOPPED)
            || BrokerCopy.history(node.node(), cluster).filter(BrokerCopy::isBlocked).isPresent();
        boolean fenced = node.phase() == Broker.Phase.FENCED || node.phase() == Broker.Phase.SHUT_DOWN;
        if (wasSeenRunning(node)) {
            return Liveness.RUNNING;
        }
        if (ranOn(node, marked || said)) {
            return fenced || said && !marked || othersCrashed(node) ? Liveness.OLDER_DISK : Liveness.RUNNING;
        }
        if (marked) {
            return stoppedCleanly(node) ? Liveness.STOPPED_CLEANLY : Liveness.STOPPED;
        }
        if (said || fenced || node.blank() || node.isUnformatted() && node.phase() != Broker.Phase.UNREGISTERED) {
            return Liveness.STOPPED;
        }
        boolean outlived = node.metadataEnd() > 0 && endTime - node.node().lastTime() > SESSION_MS + unsynced(node);
        if (outlived && node.phase() == Broker.Phase.ONLINE && isSameLeaderSince(node)) {
            return othersCrashed(node) ? Liveness.OLDER_DISK : Liveness.RUNNING;
        }
        if (node.metadataEnd() > 0 && !endsWithLog(node) && othersCrashed(node) && !isNamedAsRunning()) {
            // The others would have fenced it, had it died long before them. It may have taken messages until the end.
            return Liveness.OLDER_DISK;
        }
        return !isNamedAsRunning() && hasLostWrites(node) ? Liveness.LOST_TAIL : Liveness.UNKNOWN;
    }

    /** Two nodes that end at the same moment were not copied one after the other while they ran. */
    private boolean othersCrashed(BrokerCopy node) {
        List<BrokerCopy> last = nodes.stream().filter(other -> other != node && endsWithLog(other)).toList();
        return last.size() > 1 && last.stream().anyMatch(other -> other.phase() == Broker.Phase.ONLINE && hasLostWrites(other));
    }

    private boolean ranOn(BrokerCopy node, boolean stopped) {
        Entity registration = registrations.get(node.id());
        return registration != null && BrokerCopy.history(node.node(), cluster).map(CopyHistory::held)
            .filter(log -> !log.isEmpty() && BrokerCopy.ranOn(node.node(), log, registration, stopped)).isPresent();
    }

    /** A new leader of the quorum gives every broker a new session. */
    private boolean isSameLeaderSince(BrokerCopy node) {
        return BrokerCopy.history(node.node(), cluster).map(copy -> copy.held().lastEpoch())
            .equals(cluster.main().map(main -> main.held().lastEpoch()));
    }

    private boolean hasLostWrites(BrokerCopy node) {
        return signs.computeIfAbsent(node.id(), id -> lostWrites.test(node));
    }
}
