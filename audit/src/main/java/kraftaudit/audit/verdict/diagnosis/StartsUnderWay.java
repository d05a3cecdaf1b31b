package kraftaudit.audit.verdict.diagnosis;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.audit.remedy.Action;
import kraftaudit.replay.account.nodes.NodeSigns;
import kraftaudit.replay.cluster.Broker;

/** Nobody has to start a node that is starting already. To the gate it is the same start, so this comes after the gate. */
final class StartsUnderWay {
    private StartsUnderWay() {
    }

    /** A node that an earlier step stops or changes has to be started anew. */
    static List<Action> awaited(List<Action> plan, List<Integer> starting) {
        Set<Integer> untouched = new HashSet<>(starting);
        List<Action> steps = new ArrayList<>();
        for (Action action : plan) {
            if (action.type() != Action.Type.START || action.isOfRoute()) {
                untouched.removeAll(action.nodes());
                steps.add(action);
                continue;
            }
            Map<Boolean, List<Integer>> underWay = action.nodes().stream()
                .collect(Collectors.partitioningBy(untouched::contains));
            if (!underWay.get(false).isEmpty()) {
                steps.add(action.on(underWay.get(false)));
            }
            List<Integer> awaited = underWay.get(true).stream().filter(node -> !isRepairedLater(plan, node)).toList();
            if (!awaited.isEmpty()) {
                steps.add(Action.of(Action.Type.WAIT, awaited, "Wait for the start to finish, and do not force an "
                    + "unclean election meanwhile. A restart would lose the progress, so start Kafka only if the process has "
                    + "ended."));
            }
        }
        return steps;
    }

    /** The start of such a node cannot finish as it is, and the step that repairs it is followed by another start. */
    private static boolean isRepairedLater(List<Action> plan, int node) {
        return plan.stream().filter(action -> action.nodes().contains(node))
            .dropWhile(action -> action.type() != Action.Type.CHANGE_SETTING && action.type() != Action.Type.REPAIR_FILES)
            .anyMatch(Action::starts);
    }

    /** The brokers that count as down because they were fenced, and whose text logs show no end of the process. */
    static List<Integer> onlyFenced(Analysis analysis) {
        return Nodes.of(analysis).brokers().stream().filter(id -> analysis.replicas().liveness(id).isKnownDown())
            .filter(id -> analysis.replicas().states().signs(id).filter(signs -> signs.phase() == Broker.Phase.FENCED
                && !signs.has(NodeSigns.Sign.SAID_STOPPED) && !signs.has(NodeSigns.Sign.SOME_DISK_CLOSED)).isPresent())
            .filter(id -> analysis.textLogs().lastProcesses(id).anyMatch(process -> process.ending().isEmpty())).toList();
    }

    /** No other step starts such a broker, because it may be running. But a changed setting needs a new process. */
    static Optional<Action> afterEdits(List<Action> wanted, List<Integer> onlyFenced) {
        List<Integer> edited = wanted.stream()
            .filter(action -> action.type() == Action.Type.CHANGE_SETTING && !action.isOfRoute())
            .flatMap(action -> action.nodes().stream()).filter(onlyFenced::contains).toList();
        return edited.isEmpty() ? Optional.empty() : Optional.of(Action.start(edited));
    }

    /** A process that is stuck in its start keeps its old settings, and a second start beside it would change nothing. */
    static List<Action> replaced(List<Action> plan, List<Integer> perhapsRunning, Nodes nodes) {
        List<Integer> edited = plan.stream().filter(action -> action.type() == Action.Type.CHANGE_SETTING)
            .flatMap(action -> action.nodes().stream()).filter(perhapsRunning::contains).toList();
        List<Action> steps = new ArrayList<>();
        for (Action action : plan) {
            List<Integer> stuck = action.nodes().stream().filter(edited::contains).toList();
            boolean isPlain = action.type() != Action.Type.START || action.isOfRoute() || stuck.isEmpty();
            steps.add(isPlain ? action : action.saying(("If Kafka is still running on " + nodes.name(stuck)
                + ", stop it first, so that the changed settings apply. " + action.text()).strip()));
        }
        return steps;
    }
}
