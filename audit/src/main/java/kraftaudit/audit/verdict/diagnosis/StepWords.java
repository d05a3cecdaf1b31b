package kraftaudit.audit.verdict.diagnosis;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import kraftaudit.audit.PlanStep;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.Action.Type;
import kraftaudit.audit.remedy.Purpose;
import kraftaudit.audit.remedy.Script;
import kraftaudit.audit.remedy.Task;
import kraftaudit.audit.remedy.repair.ChoiceWords;
import kraftaudit.reader.settings.Release;

/** Turns the ordered actions of a cluster into numbered steps that name their nodes. */
public final class StepWords {
    private static final String VERIFIED = "verified.txt";

    private final Nodes nodes;
    private final List<Action> plan;
    private final int firstNumber;
    private final boolean recovering;
    private final Optional<Release> upgrade;
    private final Optional<Pods> pods;
    private final String folder;
    private final boolean isWritten;
    private final Set<String> lossAccepted;
    private final List<Integer> onlyFenced;

    /**
     * What the commands of a plan depend on.
     *
     * @param upgrade the release that the audit asked about
     * @param folder  what they call the folder of the script
     * @param isWritten whether that folder is written together with the plan
     * @param starting the nodes that are starting already
     * @param onlyFenced the brokers that count as down, although their processes may be paused or cut off
     * @param lossAccepted the partitions in which the operator has chosen the other way
     */
    record Commands(Optional<Release> upgrade, Optional<Pods> pods, String folder, boolean isWritten, List<Integer> starting,
        List<Integer> perhapsStarting, List<Integer> onlyFenced, Set<String> lossAccepted) {
        static final Commands USUAL = new Commands(Optional.empty(), Optional.empty(), Script.FOLDER, false, List.of(),
            List.of(), List.of(), Set.of());
    }

    StepWords(Nodes nodes, List<Action> plan, int firstNumber, Commands commands) {
        this.nodes = nodes;
        this.plan = plan;
        this.firstNumber = firstNumber;
        upgrade = commands.upgrade();
        folder = commands.folder();
        isWritten = commands.isWritten();
        lossAccepted = commands.lossAccepted();
        onlyFenced = commands.onlyFenced();
        // Only pods that the plan stops need the script. A recovery has its own way of stopping and starting nodes.
        pods = commands.pods().filter(any -> plan.stream().anyMatch(action -> !podsToStop(action).isEmpty()));
        recovering = plan.stream().anyMatch(action -> action.type() == Type.PLACE_RECOVERED_LOG);
    }

    /** @param prefix says which cluster it is about, if there are several */
    PlanStep step(int index, String clusterId, String prefix) {
        Action action = plan.get(index);
        int number = firstNumber + index;
        List<String> commands = new ArrayList<>(action.commands());
        if (action.type() == Type.WRITE_SCRIPT && isWritten) {
            commands.clear();
        } else if (action.type() == Type.WRITE_SCRIPT && !recovering) {
            commands.addAll(writingScript(action).commands());
        }
        pods.ifPresent(known -> commands.addAll(onKubernetes(known, action)));
        if (!action.tasks().isEmpty()) {
            commands.add(scriptCall(action, number) + redirection(action));
        }
        if (action.type() == Type.VERIFY) {
            String verdict = Script.verdictOf(number);
            commands.add((recovering ? Script.ofRecovery(verdict) : Script.ofRepair(folder, verdict)) + " < " + VERIFIED);
        }
        return new PlanStep(number, action.type().name(), clusterId, action.nodes(), (prefix + text(action)).strip(), commands);
    }

    /** The receipts are gathered in one file. On Kubernetes, the script passes that file to the pods itself. */
    private String redirection(Action action) {
        if (action.type() == Type.RELEASE_CONTROLLERS) {
            return pods.isPresent() ? "" : " < " + VERIFIED;
        }
        boolean givesReceipts = action.type() == Type.VERIFY
            || action.tasks().stream().anyMatch(task -> task.done().filter(Task.Done::hasReceipt).isPresent());
        return givesReceipts && plan.stream().anyMatch(other -> other.type() == Type.VERIFY) ? " >> " + VERIFIED : "";
    }

    private static boolean keepsStopped(Action action) {
        return action.type() == Type.KEEP_DOWN || action.type().holdsBack();
    }

    /** A hold leaves the nodes as they are, so it only keeps Kubernetes from restarting those that are down. */
    private List<Integer> podsToStop(Action action) {
        if (!keepsStopped(action) || action.purpose() == Purpose.Simple.REFERRAL) {
            return List.of();
        }
        List<Integer> named = action.nodes().isEmpty() ? nodes.all() : action.nodes();
        if (action.type() != Type.HOLD) {
            return named;
        }
        List<Integer> stopped = plan.stream().filter(other -> other.type() == Type.STOP).flatMap(other -> other.nodes().stream())
            .toList();
        return named.stream().filter(id -> nodes.liveness(id).mayBeDown() || nodes.shutDown().contains(id))
            .filter(id -> !stopped.contains(id)).toList();
    }

    private String keptDown(Action hold) {
        return pods.isEmpty() || podsToStop(hold).isEmpty() ? ""
            : " The command keeps Kubernetes from running Kafka on " + nodes.name(podsToStop(hold)) + ".";
    }

    /** Kubernetes starts a pod again by itself, so keeping it stopped and starting it take commands. */
    private List<String> onKubernetes(Pods known, Action action) {
        if (!podsToStop(action).isEmpty()) {
            String stop = known.command("stop", podsToStop(action));
            boolean first = plan.stream().filter(other -> !podsToStop(other).isEmpty()).findFirst().orElseThrow() == action;
            return first ? List.of(Action.PROGRAM + " collect --kubernetes > " + Script.PODS, stop) : List.of(stop);
        }
        // The script starts all pods that it has stopped, so it is no use while one is held back or has to wait.
        boolean all = plan.stream().noneMatch(other -> other.type().holdsBack() || other.type() == Type.START_LAST);
        return action.type() == Type.START && all && !action.isOfRoute() ? List.of(known.command("start", List.of())) : List.of();
    }

    /** Only an audit for the same release has the steps of an upgrade, and so the same numbers. */
    private Action writingScript(Action action) {
        if (upgrade.isPresent()) {
            return action.tool("audit", "--upgrade-to " + upgrade.get() + " --output " + folder);
        }
        String choice = lossAccepted.isEmpty() ? "" : ChoiceWords.option(lossAccepted) + " ";
        return action.tool("plan", choice + "--output " + folder);
    }

    /** The plan of a recovery has its variables set once, at the beginning. */
    private String scriptCall(Action action, int number) {
        if (recovering) {
            return Script.ofRecovery(Integer.toString(number));
        }
        if (pods.isPresent() && action.tasks().stream().anyMatch(task -> !task.files().isEmpty())) {
            return (folder.equals(Script.FOLDER) ? "" : "FIX=" + folder + " ")
                + pods.get().command("run " + number, action.nodes());
        }
        boolean movesAside = action.type() == Type.RELEASE_CONTROLLERS
            || action.tasks().stream().anyMatch(task -> task.done().isPresent());
        return (movesAside ? "OLD=/path/outside/log-dirs " : "") + Script.ofRepair(folder, Integer.toString(number));
    }

    private String text(Action action) {
        if (action.isOfRoute()) {
            return action.text();
        }
        String who = action.nodes().isEmpty() ? "" : nodes.name(action.nodes());
        return switch (action.type()) {
            case KEEP_DOWN -> "Keep " + who + " stopped" + untilStart(action) + ". " + action.text();
            case SHUT_DOWN -> "Stop " + who + ". " + action.text();
            case WRITE_SCRIPT -> action.text().isEmpty() ? aboutScript(who) : on(who, action);
            case START -> "Start " + who + ifDown(action.nodes()) + (action.nodes().size() > 1 ? ", in any order. " : ". ")
                + action.text();
            case RESTART -> action.text().isEmpty()
                ? "Restart " + who + (action.nodes().size() > 1 ? ", one at a time." : ".") : on(who, action);
            case START_LAST -> "Only then start " + who + ifDown(action.nodes()) + ". " + action.text();
            case SAVE, REPAIR_FILES -> on(who + whileStopped(action), action) + restartAfter(action);
            case REPAIR_METADATA -> on(who + (action.nodes().size() > 1 ? ", in any order" : ""), action);
            case VERIFY -> (who.isEmpty() ? "Verify the repair. Join the verified.txt files of all nodes into one. This command"
                : "On " + who + ": Verify the repair. Run the first command on each node, and join the verified.txt files of "
                + "all nodes into one. The second command") + " then says whether the repair is complete.";
            case HOLD -> on(who, action) + keptDown(action);
            case STOP, CHECK, CHANGE_SETTING, RECOVER_QUORUM, PLACE_RECOVERED_LOG, WAIT, ADMINISTER,
                RESTART_WITH_SETTING, FOLLOW_UP, RELEASE_CONTROLLERS, REPAIR_IN_TURN, REFETCH_METADATA -> on(who, action);
        };
    }

    private String aboutScript(String who) {
        return (isWritten ? "The repair script has been written." : "Generate the repair script.")
            + (who.isEmpty() || pods.isPresent() ? "" : " Copy its folder `" + folder + "` to " + who + ".")
            + " The script backs up everything that it replaces or removes. Set the environment variable OLD to the folder for "
            + "these backups. To preview a step, run the script with --dry-run.";
    }

    private static String on(String who, Action action) {
        String text = action.text();
        if (action.separate()) {
            text = "Separately, " + Character.toLowerCase(text.charAt(0)) + text.substring(1);
        }
        return who.isEmpty() ? text : "On " + who + ": " + text;
    }

    private String untilStart(Action keepDown) {
        return IntStream.range(0, plan.size())
            .filter(i -> plan.get(i).type() == Type.START || plan.get(i).type() == Type.START_LAST)
            .filter(i -> !Collections.disjoint(plan.get(i).nodes(), keepDown.nodes()))
            .mapToObj(i -> " until step " + (firstNumber + i)).findFirst().orElse("");
    }

    private String ifDown(List<Integer> ids) {
        List<Integer> stopped = plan.stream().filter(other -> other.type() == Type.SHUT_DOWN)
            .flatMap(other -> other.nodes().stream()).toList();
        boolean isUntouched = plan.stream().filter(other -> other.type().compareTo(Type.START) < 0 && other.type() != Type.CHECK)
            .allMatch(other -> Collections.disjoint(other.nodes(), ids));
        if (ids.size() == 1 && onlyFenced.containsAll(ids) && isUntouched) {
            return " if it is down, or bring it back if it is paused or cut off";
        }
        if (ids.stream().allMatch(id -> nodes.liveness(id).isKnownDown() || stopped.contains(id))) {
            return "";
        }
        return ids.size() == 1 ? " if it is down" : " if they are down";
    }

    /** For brokers that have to be stopped just for this step, because no other step stops, holds or starts them. */
    private String restartAfter(Action action) {
        boolean areRunningBrokers = action.nodes().stream()
            .allMatch(id -> nodes.brokers().contains(id) && !nodes.liveness(id).mayBeDown());
        boolean hasOtherStep = plan.stream().anyMatch(other -> other.type().holdsBack()
            || other.type().precondition() == Action.Precondition.MAY_START && other.nodes().containsAll(action.nodes()));
        if (recovering || hasOtherStep || !areRunningBrokers || action.tasks().isEmpty() || whileStopped(action).isEmpty()) {
            return "";
        }
        return " Partitions that depend on the broker are unavailable until you start it again.";
    }

    private String whileStopped(Action action) {
        boolean kept = plan.stream().filter(other -> keepsStopped(other) || other.type() == Type.SHUT_DOWN && !recovering)
            .anyMatch(other -> other.nodes().containsAll(action.nodes()));
        if (kept || action.nodes().stream().allMatch(id -> nodes.liveness(id).isKnownDown())) {
            return "";
        }
        return action.nodes().size() == 1 ? ", while it is stopped" : ", each while it is stopped";
    }
}
