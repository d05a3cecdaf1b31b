package kraftaudit.simulation.restart;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import kraftaudit.replay.account.nodes.NodeSigns;
import kraftaudit.replay.account.nodes.NodeSigns.Sign;
import kraftaudit.replay.account.nodes.NodeStates;
import kraftaudit.replay.cluster.Broker.Phase;

/** What the files of each node show about its process. The product decides from that who is down. */
final class Signs {
    private static final long CRASH = 10_000_000;
    /** A quorum that outlives the disaster has written on for so long when the nodes are copied. */
    private static final long COPIED = CRASH + 5_000;
    private static final long LONG_BEFORE = CRASH - 600_000;

    private final History history;
    private final Cluster cluster;
    private final long end;

    private Signs(History history) {
        this.history = history;
        cluster = history.cluster;
        end = cluster.isMajority(cluster.running) ? COPIED : CRASH;
    }

    /** @param allStopped as a recovery assumes */
    static NodeStates of(History history, boolean allStopped) {
        Signs signs = new Signs(history);
        Cluster cluster = history.cluster;
        Map<Integer, Phase> phases = cluster.brokers.stream().collect(Collectors.toMap(id -> id, signs::phase));
        List<Integer> named = cluster.nodes().stream()
            .filter(id -> history.namesStopped && !cluster.running.contains(id) && !history.waiting.contains(id)).toList();
        return new NodeStates(cluster.nodes().stream().filter(id -> !history.unseen.contains(id))
            .map(id -> signs.of(id, named.contains(id) || allStopped)).toList(), cluster.voters, phases, named, allStopped,
            false);
    }

    private Phase phase(int node) {
        if (!cluster.brokers.contains(node)) {
            return Phase.UNREGISTERED;
        } else if (cluster.unfenced.contains(node)) {
            return Phase.ONLINE;
        }
        return history.shutDown.contains(node) ? Phase.SHUT_DOWN : Phase.FENCED;
    }

    private NodeSigns of(int node, boolean named) {
        boolean hasProcess = cluster.running.contains(node) || history.waiting.contains(node);
        boolean noted = !history.withoutNotes.contains(node);
        Map<Sign, Boolean> signs = new EnumMap<>(Sign.class);
        signs.put(Sign.HAS_METADATA_LOG, !history.newDisks.contains(node));
        signs.put(Sign.IN_LAST_EPOCH, !history.newDisks.contains(node));
        signs.put(Sign.NEW_DISKS, history.newDisks.contains(node) && cluster.brokers.contains(node));
        signs.put(Sign.HAS_PARTITIONS, cluster.brokers.contains(node) && !history.newDisks.contains(node));
        signs.put(Sign.SEEN_RUNNING, noted && hasProcess);
        signs.put(Sign.SAME_PROCESS, history.namesStopped && cluster.running.contains(node));
        signs.put(Sign.SAID_STOPPED, noted && !hasProcess || named);
        signs.put(Sign.SOME_DISK_CLOSED, cluster.stoppedCleanly.contains(node) || history.staleMarkers.contains(node));
        signs.put(Sign.ALL_DISKS_CLOSED, cluster.stoppedCleanly.contains(node));
        signs.values().removeIf(present -> !present);
        long lastStart = history.waiting.contains(node) && history.namesStopped ? COPIED : -1;
        return new NodeSigns(node, phase(node), signs.keySet(), lastRecord(node), noted ? collected() : -1, lastStart,
            () -> hasLostWrites(node));
    }

    private long collected() {
        return cluster.isMajority(cluster.running) ? end : end + 60_000;
    }

    private long lastRecord(int node) {
        if (history.newDisks.contains(node)) {
            return -1;
        } else if (cluster.running.contains(node)) {
            return end;
        }
        boolean early = history.restored.contains(node) || history.downBefore.contains(node);
        return early ? LONG_BEFORE : CRASH;
    }

    private boolean hasLostWrites(int node) {
        return cluster.topics.stream().map(topic -> topic.disks.get(node)).filter(Objects::nonNull)
            .anyMatch(disk -> disk.exists && (disk.end < disk.checkpoint || !disk.behindHole.isEmpty()
                || disk.synced == 0 && disk.log.size() < disk.end - disk.start));
    }
}
