package kraftaudit.audit.verdict.diagnosis;

import java.util.Collections;
import java.util.Optional;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.remedy.Action;
import kraftaudit.reader.identity.ServerSettings;
import kraftaudit.reader.node.NodeCopy;
import kraftaudit.reader.settings.Launch;

/** Keeps a plan from starting an earlier cluster whose directories still lie beside the settings of its successor. */
final class LeftoverCluster {
    private LeftoverCluster() {
    }

    static Optional<Action> hold(Analysis cluster) {
        return cluster.neighbours().stream().filter(other -> hasReplaced(other, cluster)).findFirst()
            .map(successor -> Action.of(Action.Type.HOLD, cluster.nodes().stream().map(NodeCopy::id).toList(), "Do not start "
                + "Kafka on these directories. They were last used before cluster "
                + Names.clusterId(String.join(";", successor.cluster().clusterIds())) + " began, and "
                + cluster.nodes().get(0).settingsFile().orElseThrow().file().name() + " can only describe one of the two."));
    }

    private static boolean hasReplaced(Analysis later, Analysis earlier) {
        boolean beganAfter = later.coverage().from().filter(from -> from.timestamp() > earlier.last().timestamp()).isPresent();
        boolean isOtherCluster = Collections.disjoint(later.cluster().clusterIds(), earlier.cluster().clusterIds());
        return beganAfter && isOtherCluster && !earlier.nodes().isEmpty() && earlier.nodes().stream()
            .allMatch(node -> !isNamedBySettings(node) && later.nodes().stream().anyMatch(other -> shareSettings(node, other)));
    }

    private static boolean shareSettings(NodeCopy one, NodeCopy other) {
        return one.settingsFile().isPresent() && one.settingsFile().equals(other.settingsFile());
    }

    private static boolean isNamedBySettings(NodeCopy node) {
        return node.settings().flatMap(ServerSettings::launch).flatMap(Launch::clusterId)
            .filter(id -> node.disks().get(0).clusterId().equals(Optional.of(id))).isPresent();
    }
}
