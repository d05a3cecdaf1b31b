package kraftaudit.audit.diagnosis;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import kraftaudit.audit.PlanStep;
import kraftaudit.audit.advice.Action;
import kraftaudit.audit.advice.Action.Type;
import kraftaudit.audit.advice.Script;
import kraftaudit.audit.nodes.Nodes;
import kraftaudit.audit.upgrades.Release;

/** Turns the ordered actions of a cluster into numbered steps that name their nodes. */
final class StepWords {
    private static final String VERIFIED = "verified.txt";

    private final Nodes nodes;
    private final List<Action> plan;
    private final int firstNumber;
    private final boolean recovering;
    private final Optional<Release> upgrade;
    private final Optional<Pods> pods;

    StepWords(Nodes nodes, List<Action> plan, int firstNumber, Optional<Release> upgrade, Optional<Pods> pods) {
        this.nodes = nodes;
        this.plan = plan;
        this.firstNumber = firstNumber;
        this.upgrade = upgrade;
        // Only pods that the plan stops need the script. A recovery has its own way of stopping and starting nodes.
        this.pods = pods.filter(any -> plan.stream().anyMatch(StepWords::keepsStopped));
        recovering = plan.stream().anyMatch(action -> action.type() == Type.PLACE_RECOVERED_LOG);
    }

    /** @param prefix says which cluster it is about, if there are several */
    PlanStep step(int index, String clusterId, String prefix) {
        Action action = plan.get(index);
        int number = firstNumber + index;
        List<String> commands = new ArrayList<>(action.commands());
        if (action.type() == Type.WRITE_SCRIPT && !recovering) {
            commands.addAll(writingScript(action).commands());
        }
        pods.ifPresent(known -> commands.addAll(onKubernetes(known, action)));
        if (action.type() == Type.VERIFY) {
            commands.add(scriptCall(action, number) + " >> " + VERIFIED);
            String verdict = Script.verdictOf(number);
            commands.add((recovering ? Script.ofRecovery(verdict) : Script.ofRepair(verdict)) + " < " + VERIFIED);
        } else if (!action.tasks().isEmpty()) {
            commands.add(scriptCall(action, number));
        }
        return new PlanStep(number, action.type().name(), clusterId, action.nodes(), (prefix + text(action)).strip(), commands);
    }

    private static boolean keepsStopped(Action action) {
        return action.type() == Type.KEEP_DOWN || action.type().holdsBack();
    }

    /** Kubernetes starts a pod again by itself, so keeping it stopped and starting it take commands. */
    private List<String> onKubernetes(Pods known, Action action) {
        if (keepsStopped(action)) {
            String stop = known.command("stop", action.nodes().isEmpty() ? nodes.all() : action.nodes());
            boolean first = plan.stream().filter(StepWords::keepsStopped).findFirst().orElseThrow() == action;
            return first ? List.of(Action.PROGRAM + " collect --kubernetes > " + Script.PODS, stop) : List.of(stop);
        }
        // The script starts all pods that it has stopped, so it is no use while one is held back or has to wait.
        boolean all = plan.stream().noneMatch(other -> other.type().holdsBack() || other.type() == Type.START_LAST);
        return action.type() == Type.START && all ? List.of(known.command("start", List.of())) : List.of();
    }

    /** Only an audit for the same release has the steps of an upgrade, and so the same numbers. */
    private Action writingScript(Action action) {
        if (upgrade.isPresent()) {
            return action.tool("audit", "--upgrade-to " + upgrade.get() + " --output " + Script.FOLDER);
        }
        return action.tool("plan", "--output " + Script.FOLDER);
    }

    /** The plan of a recovery has its variables set once, at the beginning. */
    private String scriptCall(Action action, int number) {
        if (recovering) {
            return Script.ofRecovery(Integer.toString(number));
        }
        if (pods.isPresent() && action.tasks().stream().anyMatch(task -> !task.files().isEmpty())) {
            return pods.get().command("run " + number, action.nodes());
        }
        boolean movesAside = action.tasks().stream().anyMatch(task -> task.done().isPresent());
        return (movesAside ? "OLD=/path/outside/log-dirs " : "") + Script.ofRepair(Integer.toString(number));
    }

    private String text(Action action) {
        String who = action.nodes().isEmpty() ? "" : nodes.name(action.nodes());
        return switch (action.type()) {
            case KEEP_DOWN -> "Keep " + who + " stopped" + untilStart(action) + ". " + action.text();
            case SHUT_DOWN -> "Stop " + who + ". " + action.text();
            case WRITE_SCRIPT -> !action.text().isEmpty() ? on(who, action)
                : "Generate the repair script" + (who.isEmpty() || pods.isPresent() ? ""
                    : ", and copy the resulting folder `" + Script.FOLDER + "` to " + who)
                + ". The script backs up everything that it replaces or removes. Set the environment variable OLD to the "
                + "folder for these backups. To preview a step, run the script with --dry-run.";
            case START -> "Start " + who + ifDown(action.nodes()) + (action.nodes().size() > 1 ? ", in any order. " : ". ")
                + action.text();
            case START_LAST -> "Only then start " + who + ifDown(action.nodes()) + ". " + action.text();
            case SAVE, REPAIR_FILES, BLOCK_CONTROLLERS, REPAIR_METADATA -> on(who + whileStopped(action), action);
            case STOP, HOLD, CHECK, CHANGE_SETTING, RECOVER_QUORUM, PLACE_RECOVERED_LOG, WAIT, RESTART, ADMINISTER,
                RESTART_WITH_SETTING, FOLLOW_UP, VERIFY, REFETCH_METADATA -> on(who, action);
        };
    }

    private static String on(String who, Action action) {
        return who.isEmpty() ? action.text() : "On " + who + ": " + action.text();
    }

    private String untilStart(Action keepDown) {
        return IntStream.range(0, plan.size())
            .filter(i -> plan.get(i).type() == Type.START || plan.get(i).type() == Type.START_LAST)
            .filter(i -> !Collections.disjoint(plan.get(i).nodes(), keepDown.nodes()))
            .mapToObj(i -> " until step " + (firstNumber + i)).findFirst().orElse("");
    }

    private String ifDown(List<Integer> ids) {
        if (ids.stream().allMatch(id -> nodes.liveness(id).isKnownDown())) {
            return "";
        }
        return ids.size() == 1 ? " if it is down" : " if they are down";
    }

    private String whileStopped(Action action) {
        boolean kept = plan.stream().filter(other -> other.type() == Type.KEEP_DOWN || other.type().holdsBack())
            .anyMatch(other -> other.nodes().containsAll(action.nodes()));
        if (kept || action.nodes().stream().allMatch(id -> nodes.liveness(id).isKnownDown())) {
            return "";
        }
        return action.nodes().size() == 1 ? ", while it is stopped" : ", each while it is stopped";
    }
}
