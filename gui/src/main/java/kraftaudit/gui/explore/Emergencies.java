package kraftaudit.gui.explore;

import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.facts.Locator;
import kraftaudit.audit.facts.nodes.ClusterEnd;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.audit.rules.ClusterReport;
import kraftaudit.audit.verdict.diagnosis.Diagnosis;
import kraftaudit.audit.views.timeline.Item;
import kraftaudit.audit.views.timeline.Kind;
import kraftaudit.replay.account.nodes.NodeEnd;
import kraftaudit.replay.plan.crash.Liveness;
import kraftaudit.replay.state.Origin;

/** Marks on their nodes for the grave diagnoses that no record shows, such as a power loss. They stand at the end of the log. */
final class Emergencies {
    private static final Set<NodeEnd.State> DOWN = EnumSet.of(NodeEnd.State.DOWN, NodeEnd.State.HALTED,
        NodeEnd.State.FAILED_START);

    private Emergencies() {
    }

    record Mark(int node, Item item, Diagnosis diagnosis) {
    }

    /** At most one for each node, of its most urgent diagnosis. */
    static List<Mark> of(ClusterReport report, List<Diagnosis> diagnoses) {
        Origin last = report.analysis().last();
        Map<Integer, Mark> marks = new TreeMap<>();
        for (Diagnosis diagnosis : diagnoses) {
            boolean grave = diagnosis.urgency() == Urgency.ACT_NOW || diagnosis.urgency() == Urgency.DOWN;
            boolean inLog = diagnosis.incident().isPresent()
                || diagnosis.findings().stream().limit(1).anyMatch(finding -> finding.where().offset().isPresent());
            if (grave && !inLog && last.offset() >= 0) {
                for (int node : diagnosis.nodes()) {
                    // An outage of the cluster can be about nodes that run.
                    if (diagnosis.urgency() == Urgency.ACT_NOW || isDown(report, node)) {
                        marks.putIfAbsent(node, new Mark(node, new Item(Kind.DAMAGE, last.offset(), last.offset() + 1,
                            last.timestamp(), last.timestamp(), Optional.empty(), words(report, node, diagnosis),
                            Locator.offset("", -1)), diagnosis));
                    }
                }
            }
        }
        return List.copyOf(marks.values());
    }

    private static boolean isDown(ClusterReport report, int node) {
        return ClusterEnd.of(report.analysis()).nodes().stream().anyMatch(end -> end.id() == node && DOWN.contains(end.state()));
    }

    private static String words(ClusterReport report, int node, Diagnosis diagnosis) {
        Liveness liveness = Nodes.of(report.analysis()).liveness(node);
        boolean endangersMessages = diagnosis.urgency() == Urgency.ACT_NOW && !diagnosis.partitions().isEmpty();
        if (!endangersMessages || !liveness.mayHaveLostWrites() || liveness == Liveness.OLDER_DISK) {
            return diagnosis.urgency().label();
        }
        return liveness.isKnownDown() ? "no clean shutdown" : "signs of a crash";
    }
}
