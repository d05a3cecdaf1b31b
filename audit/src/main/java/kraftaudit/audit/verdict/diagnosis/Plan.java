package kraftaudit.audit.verdict.diagnosis;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kraftaudit.audit.PlanStep;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.Attachment;
import kraftaudit.audit.remedy.Purpose;
import kraftaudit.audit.remedy.Script;
import kraftaudit.audit.remedy.SideRow;
import kraftaudit.audit.remedy.Task;
import kraftaudit.replay.plan.crash.ClusterAtEnd;
import kraftaudit.replay.plan.members.Quorum;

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
        return of(nodes, cluster, Optional.empty(), wanted, clusterId, prefix, firstNumber, StepWords.Commands.USUAL);
    }

    static Plan of(Nodes nodes, ClusterAtEnd cluster, Optional<Quorum> quorum, List<Action> wanted, String clusterId,
        String prefix, int firstNumber, StepWords.Commands commands) {
        List<Action> checked = StartsUnderWay.awaited(CheckedPlan.of(nodes, cluster, quorum, wanted), commands.starting());
        List<Integer> perhapsRunning = Stream.of(commands.starting(), commands.perhapsStarting(), commands.onlyFenced())
            .flatMap(List::stream).toList();
        List<Action> actions = Repeats.folded(StartsUnderWay.replaced(checked, perhapsRunning, nodes));
        StepWords words = new StepWords(nodes, actions, firstNumber, commands);
        return new Plan(actions, IntStream.range(0, actions.size()).mapToObj(i -> words.step(i, clusterId, prefix)).toList());
    }

    /** The nodes that no step may start. */
    public static Set<Integer> heldBack(Nodes nodes, List<Action> actions) {
        return actions.stream().filter(action -> action.type().holdsBack())
            .flatMap(action -> (action.nodes().isEmpty() ? nodes.all() : action.nodes()).stream())
            .collect(Collectors.toUnmodifiableSet());
    }

    /** The recovery in which the plan ends. Empty without one, and if the operator has to choose. */
    Optional<Purpose.ChosenRecovery> recovery() {
        List<Purpose> asked = actions.stream().filter(action -> action.type() == Action.Type.RECOVER_QUORUM).map(Action::purpose)
            .toList();
        if (asked.size() == 1 && asked.get(0) instanceof Purpose.Recovery usual && !usual.voters().isEmpty()) {
            return Optional.of(new Purpose.ChosenRecovery(usual.ids(), Optional.empty()));
        }
        return asked.size() == 1 && asked.get(0) instanceof Purpose.ChosenRecovery chosen ? Optional.of(chosen)
            : Optional.empty();
    }

    /** The sides between which it asks the operator to choose. */
    List<SideRow> sides() {
        return actions.stream().flatMap(action -> action.purpose() instanceof Purpose.Choice(List<SideRow> sides)
            ? sides.stream() : Stream.empty()).toList();
    }

    /** What the script does, by the number of the step. */
    public Map<String, List<Task>> tasks() {
        Map<String, List<Task>> tasks = new LinkedHashMap<>();
        for (int i = 0; i < actions.size(); i++) {
            Action action = actions.get(i);
            String number = Integer.toString(steps.get(i).number());
            if (action.type() == Action.Type.RELEASE_CONTROLLERS) {
                // This part is done on no node in particular, so it must not count as one that is meant for this machine.
                Task receipts = new Task(List.of(verdict() + " >/dev/null", "exit 3"));
                tasks.put(number, Stream.concat(Stream.of(receipts), action.tasks().stream()).toList());
            } else if (!action.tasks().isEmpty()) {
                tasks.put(number, action.tasks());
            }
            if (action.type() == Action.Type.VERIFY) {
                tasks.put(Script.verdictOf(steps.get(i).number()), List.of(new Task(List.of(verdict()))));
            }
        }
        return tasks;
    }

    /** The line that asks for a receipt of everything that is done before the verification, or by it. */
    private String verdict() {
        return Task.call("all_verified", actions.stream().filter(action -> action.type().compareTo(Action.Type.VERIFY) <= 0)
            .flatMap(action -> action.tasks().stream()).flatMap(task -> task.done().stream()).map(Task.Done::name).distinct()
            .toArray());
    }

    /** What the script needs beside it. */
    public List<Attachment> files() {
        Map<String, Attachment> byName = new LinkedHashMap<>();
        actions.stream().flatMap(action -> action.tasks().stream()).flatMap(task -> task.files().stream())
            .forEach(file -> byName.putIfAbsent(file.name(), file));
        return List.copyOf(byName.values());
    }
}
