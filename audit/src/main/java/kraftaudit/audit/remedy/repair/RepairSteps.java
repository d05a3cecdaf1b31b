package kraftaudit.audit.remedy.repair;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.Action.Type;
import kraftaudit.audit.remedy.Task;
import kraftaudit.replay.plan.crash.ClusterAtEnd;
import kraftaudit.replay.plan.crash.Repair;
import kraftaudit.replay.plan.crash.Step;

/**
 * The steps that carry out a repair: one command on each node, and one that releases each controller. The planner puts the check
 * of the receipts between them.
 */
public record RepairSteps(ClusterAtEnd cluster, Repair repair, Calls calls) {
    /** The option without which no repair is written for an unknown Kafka. */
    public static final String ON_REQUEST = "--untried-release";
    /** Every plan that writes to a metadata log says this. */
    public static final String TRIED = "kraft-audit is not a tool of the Kafka project; the repair was tested on Kafka "
        + "3.6, 3.9, 4.0, 4.1 and 4.4.";

    private static final String CUT = "Truncate each replica that has a gap in its offsets, so that it fetches the rest from its "
        + "leader again. The command moves the segments after the gap to OLD.";

    /** The calls of the repair program. Each has its arguments, its node and its effect for the gate. */
    public interface Calls {
        List<OnController> onControllers(Repair repair);

        /** @param rescues {@link Step.Save}s and {@link Step.Cut}s */
        List<Task> rescue(List<Step> rescues);

        /**
         * Checks that every stopped replica that the plan has judged is as it was copied, be it complete, short or absent.
         *
         * @param edits what the rest of the plan does
         */
        List<Task> replicas(Repair repair, List<Step> edits);
    }

    /** The two calls for one controller, which name the same two states of its log. */
    public record OnController(Task install, Task release) {
    }

    /**
     * @param others  the rest of the plan
     * @param untried whether an unknown Kafka may have written the log
     */
    public List<Action> of(List<Action> others, boolean untried) {
        if (repair.blocked().isEmpty()) {
            return rescue();
        }
        boolean installs = !repair.controllers().isEmpty();
        List<Action> repairs = others.stream().filter(action -> action.type() == Type.REPAIR_FILES).toList();
        List<OnController> controllers = calls.onControllers(repair);
        List<Task> saves = calls.rescue(onlySaved());
        List<Task> rescues = Stream.concat(saves.stream(), calls.rescue(ofCutFolders()).stream()).toList();
        List<Task> checks = calls.replicas(repair, repairs.stream().flatMap(action -> action.effects().stream()).toList())
            .stream().filter(task -> installs || repair.blocked().contains(node(task))).toList();
        List<Task> all = Stream.of(controllers.stream().map(OnController::install).toList(), saves, checks)
            .flatMap(List::stream).toList();
        List<Task> again = Stream.concat(except(rescues, repairs.stream()),
            except(checks, repairs.stream().filter(RepairSteps::outdatesCopy))).toList();
        List<Integer> nodes = all.stream().map(RepairSteps::node).toList();
        List<Task> releases = controllers.stream().map(own -> own.release().after(again.stream()
            .filter(task -> node(task) == node(own.install())).toList())).toList();
        List<Action> actions = new ArrayList<>();
        actions.add(Action.keepDown(cluster.down().stream().filter(id -> installs || nodes.contains(id)).toList()));
        actions.add(new Action(Type.REPAIR_METADATA, nodes, words(untried), List.of(), all));
        actions.addAll(rescue(ofCutFolders(), "Wait until the previous step is done on all its nodes. " + cut()));
        actions.add(new Action(Type.RELEASE_CONTROLLERS, repair.blocked(), "Unblock the controllers. The command needs the "
            + "joined verified.txt, and refuses unless the repair is complete on all nodes.", List.of(), releases));
        if (installs) {
            actions.add(Action.of(Type.START, cluster.down(), "The incomplete replicas will fetch their missing messages."));
        }
        return actions;
    }

    private static Stream<Task> except(List<Task> tasks, Stream<Action> onNodesOf) {
        List<Integer> nodes = onNodesOf.flatMap(action -> action.nodes().stream()).toList();
        return tasks.stream().filter(task -> !nodes.contains(node(task)));
    }

    /** Whether a node cannot be compared with its copy afterwards: it is repaired by hand, or gets another identity. */
    private static boolean outdatesCopy(Action repair) {
        return repair.tasks().isEmpty() || repair.effects().stream()
            .anyMatch(step -> step instanceof Step.Edit edit && edit.place().endsWith("/meta.properties"));
    }

    /** A recovery writes the batch into its own log, so the controllers get no step here. */
    List<Action> ofRecovery() {
        Stream<Action> check = repair.controllers().isEmpty() ? Stream.empty()
            : Stream.of(new Action(Type.VERIFY, List.of(), "", List.of(), calls.replicas(repair, List.of())));
        return Stream.concat(rescue().stream(), check).toList();
    }

    private List<Action> rescue() {
        return Stream.concat(rescue(onlySaved(), "Save" + saved()).stream(), rescue(ofCutFolders(), cut()).stream()).toList();
    }

    private List<Action> rescue(List<Step> steps, String words) {
        List<Integer> brokers = steps.stream().map(Step::node).toList();
        return brokers.isEmpty() ? List.of()
            : List.of(new Action(Type.SAVE, brokers, words, List.of(), calls.rescue(steps)),
                Action.keepDown(brokers.stream().filter(cluster.down()::contains).toList()));
    }

    /** A folder that is cut is saved by the same call, because only that one knows where its segments have gone. */
    private List<Step> ofCutFolders() {
        Set<List<Object>> cut = repair.cuts().stream().map(step -> folder((Step.Rescue) step)).collect(Collectors.toSet());
        return repair.rescues().stream().filter(step -> cut.contains(folder((Step.Rescue) step))).toList();
    }

    private List<Step> onlySaved() {
        Set<Step> later = Set.copyOf(ofCutFolders());
        return repair.saves().stream().filter(step -> !later.contains(step)).toList();
    }

    private static List<Object> folder(Step.Rescue rescue) {
        return List.of(rescue.node(), rescue.partition(), rescue.folder());
    }

    private String cut() {
        return ofCutFolders().size() == repair.cuts().size() ? CUT : CUT + " It also saves" + saved();
    }

    private static int node(Task task) {
        return task.done().orElseThrow().node();
    }

    private String saved() {
        String which = repair.choices().isEmpty() ? "that Kafka would discard on startup"
            : "that consumers can miss after this plan";
        return " the messages " + which + ". The file offsets.csv lists them. To resend them later, read them with "
            + "`kafka-dump-log.sh`.";
    }

    private String words(boolean untried) {
        String saves = onlySaved().isEmpty() ? "" : " The command also saves" + saved();
        if (repair.controllers().isEmpty()) {
            return "Clean up after the earlier repair. Records that the quorum did not keep are moved aside." + saves;
        }
        String leader = repair.choices().isEmpty() ? "the most complete replica" : "the chosen replica";
        String what = repair.batch().isEmpty() ? "Give each controller the last records of the best metadata log."
            : "Make Kafka elect " + leader + " as leader in "
                + Names.count(repair.batch().elections().size(), "partition") + ", with unclean leader election turned off.";
        String tried = " This edits Kafka's metadata log, and blocks the controllers from starting. " + TRIED;
        if (untried) {
            tried += " This log has record types or a feature level that kraft-audit does not know, so its Kafka may elect "
                + "leaders by other rules. To write the repair anyway, add " + ON_REQUEST + " to `kraft-audit plan`.";
        }
        return what + tried + saves;
    }
}
