package kraftaudit.audit.diagnosis;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import kraftaudit.audit.PlanStep;
import kraftaudit.audit.advice.Action;
import kraftaudit.audit.advice.Attachment;
import kraftaudit.audit.advice.Script;
import kraftaudit.audit.advice.Task;
import kraftaudit.audit.nodes.Nodes;
import kraftaudit.audit.upgrades.Release;
import kraftaudit.replay.crash.ClusterAtEnd;

/**
 * The plan for one cluster.
 *
 * @param steps the same actions with their numbers and words
 */
public record Plan(List<Action> actions, List<PlanStep> steps) {

    /**
     * @param cluster what the gate applies the plan to
     * @param wanted  what the diagnoses ask for, the most urgent first
     * @param prefix  stands before the words of each step
     */
    public static Plan of(Nodes nodes, ClusterAtEnd cluster, List<Action> wanted, String clusterId, String prefix,
        int firstNumber) {
        return of(nodes, cluster, wanted, clusterId, prefix, firstNumber, Optional.empty(), Optional.empty());
    }

    /** @param upgrade the release that the audit asked about */
    static Plan of(Nodes nodes, ClusterAtEnd cluster, List<Action> wanted, String clusterId, String prefix, int firstNumber,
        Optional<Release> upgrade, Optional<Pods> pods) {
        List<Action> actions = CheckedPlan.of(nodes, cluster, wanted);
        StepWords words = new StepWords(nodes, actions, firstNumber, upgrade, pods);
        return new Plan(actions, IntStream.range(0, actions.size()).mapToObj(i -> words.step(i, clusterId, prefix)).toList());
    }

    /** The nodes that no step may start. */
    public static Set<Integer> heldBack(Nodes nodes, List<Action> actions) {
        return actions.stream().filter(action -> action.type().holdsBack())
            .flatMap(action -> (action.nodes().isEmpty() ? nodes.all() : action.nodes()).stream())
            .collect(Collectors.toUnmodifiableSet());
    }

    /** What the script does, by the number of the step. */
    public Map<String, List<Task>> tasks() {
        Map<String, List<Task>> tasks = new LinkedHashMap<>();
        for (int i = 0; i < actions.size(); i++) {
            if (!actions.get(i).tasks().isEmpty()) {
                tasks.put(Integer.toString(steps.get(i).number()), actions.get(i).tasks());
            }
            if (actions.get(i).type() == Action.Type.VERIFY) {
                Object[] names = actions.get(i).tasks().stream().map(task -> task.done().orElseThrow().name()).toArray();
                tasks.put(Script.verdictOf(steps.get(i).number()), List.of(new Task(List.of(Task.call("all_verified", names)))));
            }
        }
        return tasks;
    }

    /** What the script needs beside it. */
    public List<Attachment> files() {
        Map<String, Attachment> byName = new LinkedHashMap<>();
        actions.stream().flatMap(action -> action.tasks().stream()).flatMap(task -> task.files().stream())
            .forEach(file -> byName.putIfAbsent(file.name(), file));
        return List.copyOf(byName.values());
    }
}
