package kraftaudit.audit;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.reader.identity.ServerSettings;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.cluster.NodeLog;
import kraftaudit.replay.cluster.TextLogs;
import kraftaudit.replay.copy.CopyHistory;

/** Decides which text logs of a capture belong to which of its clusters. */
final class ClusterLogs {
    private ClusterLogs() {
    }

    /**
     * The logs that name the cluster's id. Kafka only prints it at a start, so logs without one count too if the capture has no
     * other cluster.
     */
    static TextLogs of(TextLogs logs, List<CaptureHistory> all, CaptureHistory cluster) {
        List<NodeLog> nodes = logs.nodes().stream().filter(log -> owner(log, all).filter(one -> one == cluster).isPresent())
            .toList();
        // A file that no cluster uses is kept with each, so that it is named as not examined.
        Set<String> ofOthers = logs.nodes().stream().filter(log -> owner(log, all).isPresent())
            .flatMap(log -> log.files().stream()).collect(Collectors.toCollection(HashSet::new));
        nodes.forEach(log -> log.files().forEach(ofOthers::remove));
        return new TextLogs(nodes, logs.files().stream().filter(file -> !ofOthers.contains(file.name())).toList());
    }

    /**
     * The settings with which the brokers last ran. Only a process that the metadata log knows counts, and not one whose dump
     * includes a dynamic min.insync.replicas, which would be taken for the value of earlier times.
     *
     * @param logs       those of one cluster
     * @param registered the incarnation ids in the metadata log
     */
    static Map<Integer, ServerSettings> settings(TextLogs logs, Set<String> registered) {
        Map<Integer, ServerSettings> byId = new HashMap<>();
        for (NodeLog log : logs.nodes()) {
            if (log.nodeId().isPresent() && log.events().stream().noneMatch(event -> event.is("DYNAMIC_MIN_ISR"))) {
                log.processes().stream().filter(process -> process.incarnations().stream().anyMatch(registered::contains))
                    .flatMap(process -> process.settings().stream()).forEach(last -> byId.put(log.nodeId().getAsInt(), last));
            }
        }
        return byId;
    }

    /** One of its nodes can have been formatted with another id. */
    private static boolean isKnownIn(CaptureHistory cluster, String id) {
        return cluster.clusterIds().contains(id) || Stream.concat(cluster.copies().stream().map(CopyHistory::id),
            cluster.others().stream().map(CaptureHistory.OtherDirectory::id))
            .anyMatch(copy -> copy.clusterId().equals(Optional.of(id)));
    }

    /** Of several histories with one cluster id, the one with the node's copy. */
    private static Optional<CaptureHistory> owner(NodeLog log, List<CaptureHistory> all) {
        List<CaptureHistory> possible = all.stream()
            .filter(cluster -> log.clusterId().map(id -> isKnownIn(cluster, id)).orElse(all.size() == 1)).toList();
        return possible.stream().filter(cluster -> cluster.copies().stream()
            .anyMatch(copy -> copy.id().nodeId().equals(log.nodeId()))).findFirst().or(() -> possible.stream().findFirst());
    }
}
