package kraftaudit.audit.facts;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import kraftaudit.reader.directory.DirectoryScan;
import kraftaudit.reader.identity.ServerSettings;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.cluster.TextLogs;
import kraftaudit.replay.lineage.UnrelatedLogs;
import kraftaudit.replay.quorum.evidence.Registrations;
import kraftaudit.replay.textlog.Ending;
import kraftaudit.replay.textlog.KafkaProcess;
import kraftaudit.replay.textlog.NodeLog;
import kraftaudit.replay.textlog.lives.NodeFolders;

/** Decides which text logs of a capture belong to which of its clusters. */
final class ClusterLogs {
    private ClusterLogs() {
    }

    /**
     * The logs that name the cluster's id. Kafka only prints it at a start, so a log without one belongs to the cluster
     * of the folder that it is in, or else to the only cluster.
     */
    static TextLogs of(TextLogs logs, List<CaptureHistory> all, CaptureHistory cluster, SecondMachines second) {
        NodeFolders folders = NodeFolders.of(scansOf(all));
        List<NodeLog> nodes = new ArrayList<>();
        // A file that no cluster uses is kept with each, so that it is named as not examined.
        Set<String> ofOthers = new HashSet<>();
        for (NodeLog log : logs.nodes()) {
            Optional<CaptureHistory> owner = owner(log, all, folders);
            if (owner.isPresent()) {
                ofOthers.addAll(log.files());
                if (owner.get() == cluster && !second.isOfClone(log) && !hasMovedOn(log, logs, cluster, folders)) {
                    nodes.add(second.hasBorrowedId(log) ? ofUnknownNode(log) : log);
                }
            } else if (log.clusterId().isEmpty() && endsWithFailure(log) && cluster == all.get(0)) {
                nodes.add(ofUnknownNode(log));
            }
        }
        nodes.forEach(log -> log.files().forEach(ofOthers::remove));
        return new TextLogs(nodes, logs.files().stream().filter(file -> !ofOthers.contains(file.name())).toList());
    }

    /** Whether a node has gone on at another machine since this one got a new id, so that the log is no longer the node's. */
    private static boolean hasMovedOn(NodeLog log, TextLogs logs, CaptureHistory cluster, NodeFolders folders) {
        return folders.wasRenumbered(log, logs) && cluster.main().stream()
            .flatMap(main -> Registrations.of(cluster, main).all().stream())
            .anyMatch(later -> later.logged() && later.node() == log.nodeId().orElseThrow()
                && later.at().timestamp() > log.last().utc().orElse(Long.MAX_VALUE));
    }

    static List<DirectoryScan> scansOf(List<CaptureHistory> all) {
        return all.stream().flatMap(one -> one.scans())
            .toList();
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
        return cluster.clusterIds().contains(id) || cluster.directories()
            .anyMatch(copy -> copy.clusterId().equals(Optional.of(id)));
    }

    private static boolean endsWithFailure(NodeLog log) {
        return log.current().flatMap(KafkaProcess::ending).filter(Ending::isFailure).isPresent();
    }

    /** A fatal error is reported even if its cluster is unknown, but its node id could then mean a node of any of them. */
    private static NodeLog ofUnknownNode(NodeLog log) {
        return new NodeLog(OptionalInt.empty(), log.clusterId(), log.files(), log.zoneSource(), log.offsets(), log.processes(),
                log.events(), List.of(), List.of(), List.of(), List.of(), log.coverage(), Optional.empty());
    }

    /** A process of an unknown cluster says nothing about the node in its folder, unless the log ends with its failure. */
    private static Optional<String> clusterId(NodeLog log, List<CaptureHistory> all, NodeFolders folders) {
        if (log.clusterId().filter(id -> !endsWithFailure(log) || all.stream().anyMatch(one -> isKnownIn(one, id))).isPresent()) {
            return log.clusterId();
        }
        return folders.nodeOf(log.files().get(0)).filter(node -> log.nodeId().orElse(node.id()) == node.id())
            .flatMap(NodeFolders.Node::clusterId).or(log::clusterId);
    }

    /** Of several histories with one cluster id, the one with the node's latest copy. */
    private static Optional<CaptureHistory> owner(NodeLog log, List<CaptureHistory> all, NodeFolders folders) {
        Optional<String> clusterId = clusterId(log, all, folders);
        List<CaptureHistory> possible = all.stream()
            .filter(cluster -> clusterId.map(id -> isKnownIn(cluster, id)).orElse(all.size() == 1)).toList();
        return possible.stream().filter(cluster -> cluster.copies().stream()
            .anyMatch(copy -> copy.id().nodeId().equals(log.nodeId())))
            .filter(cluster -> !UnrelatedLogs.departedFrom(cluster, possible).contains(log.nodeId().orElse(-1)))
            .findFirst().or(() -> possible.stream().findFirst());
    }
}
