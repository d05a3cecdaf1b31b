package kraftaudit.audit.remedy;

import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import kraftaudit.audit.PlanStep;
import kraftaudit.replay.plan.crash.Step;
import kraftaudit.replay.plan.members.Move;

/**
 * Something that a finding needs done. The planner merges actions by type and purpose, orders them by type, and drops those
 * whose precondition fails.
 *
 * @param nodes    where it is done; empty if it is about the cluster
 * @param text     whole sentences. The planner puts the nodes in front of them
 * @param commands single lines to type; see {@link #tool}
 * @param tasks    what the script does for it
 * @param separate whether it is a precaution that has nothing to do with the headline
 */
public record Action(Type type, Purpose purpose, List<Integer> nodes, String text, List<String> commands, List<Task> tasks,
    boolean separate) {
    /** Stands for the audited PATHs in a command. */
    public static final String COPIES = "COPIES";
    /** The name of this program in a command. */
    public static final String PROGRAM = "kraft-audit";
    /** The command that gathers the files of a node. */
    public static final String COLLECT = PROGRAM + " collect LOG_DIRECTORY... server.properties > NODE.tar";
    /** Ends the text of a step that stops a voter which the majority needs. */
    public static final String OUTAGE = " The quorum has no leader meanwhile.";

    public static final Action HOLD_ALL = of(Type.HOLD,
        "Do not start any node that is down, and keep all the files that you copied.");

    public static final Action COMPARE_SIDES = of(Type.CHECK, "See what each side has committed.").tool("compare", "");

    /** The step before the start of voters that have forgotten what they acknowledged. */
    public static final Action WAIT_FOR_LEADER = of(Type.WAIT, "Wait until the quorum has a leader.");
    /** A missing copy does not show that a disk is lost, so the recovery is left to the page of the rule. */
    public static final Action IF_DISKS_ARE_LOST = of(Type.CHECK, "Do not format a controller: a new quorum would have no "
        + "record of any topic. If a majority of the metadata logs no longer exist, this page says what to do.")
        .run(PROGRAM + " explain R08");
    /** The way out for a node that is held for its faulty metadata log. */
    public static final Action REFETCH = of(Type.REFETCH_METADATA, "Once the other voters have a leader, move "
        + "__cluster_metadata-0 out of the log directory. Then repeat the audit, which says how to bring the node back.");

    public Action {
        nodes = nodes.stream().filter(node -> node >= 0).distinct().sorted().toList();
        commands = List.copyOf(commands);
        tasks = List.copyOf(tasks);
    }

    public Action(Type type, List<Integer> nodes, String text, List<String> commands, List<Task> tasks) {
        this(type, type.isOneStep() ? Purpose.Simple.PLAIN : Purpose.Simple.OWN, nodes, text, commands, tasks, false);
    }

    /** What has to be true before an action makes sense. */
    public enum Precondition {
        NONE,
        /** No finding holds its node back, and a quorum can form. */
        MAY_START,
        /** The quorum has a leader, or gets one by the earlier steps. */
        QUORUM_LEADER
    }

    /** The kinds of action, in the order of a plan. */
    public enum Type {
        /** Stop running nodes. The plan does not start them again. */
        STOP(Precondition.NONE),
        /** Leave nodes as they are. The plan does not start them. */
        HOLD(Precondition.NONE),
        /** Leave nodes stopped until they are repaired. The plan then starts them. */
        KEEP_DOWN(Precondition.NONE),
        /** Find something out before anything is changed. */
        CHECK(Precondition.NONE),
        /** The planner adds this before the first action with tasks, unless there is one. */
        WRITE_SCRIPT(Precondition.NONE),
        /** Stop running nodes, which the plan starts again. */
        SHUT_DOWN(Precondition.NONE),
        /** Block stopped controllers and change their metadata logs, and save on the brokers what Kafka would discard. */
        REPAIR_METADATA(Precondition.NONE),
        SAVE(Precondition.NONE),
        REPAIR_FILES(Precondition.NONE),
        CHANGE_SETTING(Precondition.NONE),
        /** Give the new voters the log that {@code recover} wrote. */
        PLACE_RECOVERED_LOG(Precondition.NONE),
        /** The planner adds this if the repair has to be on several disks before a start. Actions can give it more checks. */
        VERIFY(Precondition.NONE),
        /** Let blocked controllers start again, once everything is verified. */
        RELEASE_CONTROLLERS(Precondition.NONE),
        /** Stop, repair and start running nodes, one at a time, before others join them. */
        REPAIR_IN_TURN(Precondition.MAY_START),
        /** Turn to {@code recover}, whose plan takes over from there. */
        RECOVER_QUORUM(Precondition.NONE),
        START(Precondition.MAY_START),
        /** Wait for something that the nodes that were started have to do first. */
        WAIT(Precondition.QUORUM_LEADER),
        /** Start nodes only after the others. */
        START_LAST(Precondition.MAY_START),
        RESTART(Precondition.MAY_START),
        /** Let a node that is held for its faulty metadata log fetch a new one. A recovery takes the place of this. */
        REFETCH_METADATA(Precondition.NONE),
        /** Change the cluster with Kafka's tools. */
        ADMINISTER(Precondition.QUORUM_LEADER),
        /** Give running nodes a setting that depends on the earlier steps. */
        RESTART_WITH_SETTING(Precondition.QUORUM_LEADER),
        /** It can wait until the rest is done. */
        FOLLOW_UP(Precondition.NONE);

        private final Precondition precondition;

        Type(Precondition precondition) {
            this.precondition = precondition;
        }

        public Precondition precondition() {
            return precondition;
        }

        /** Whether a plan has at most one step of this type. */
        boolean isOneStep() {
            return this == KEEP_DOWN || this == START || this == START_LAST || this == PLACE_RECOVERED_LOG;
        }

        /** Whether the commands of such an action begin with lines for server.properties. */
        public boolean hasSettings() {
            return this == CHANGE_SETTING || this == RESTART_WITH_SETTING;
        }

        /** Whether such an action only stops, holds or examines nodes, and so may stay in a plan that has become a hold. */
        public boolean isHarmless() {
            return compareTo(CHECK) <= 0;
        }

        /** The type of a step, which has it as text for programs. */
        public static Type of(PlanStep step) {
            return valueOf(step.action());
        }

        /** Whether the plan must not start the nodes of such an action. */
        public boolean holdsBack() {
            return this == STOP || this == HOLD;
        }
    }

    public static Action of(Type type, List<Integer> nodes, String text) {
        return new Action(type, nodes, text, List.of(), List.of());
    }

    /** An action whose nodes the caller fills in with {@link #on}, or that is about the cluster. */
    public static Action of(Type type, String text) {
        return of(type, List.of(), text);
    }

    /** Asks for the files of some nodes. Everything that needs them asks in these words, so a plan has one such step. */
    public static Action collect(List<Integer> nodes) {
        return of(Type.CHECK, nodes, "Copy the whole log directories, by hand or with this command, and add them to a new audit.")
            .run(COLLECT);
    }

    public static Action keepDown(List<Integer> nodes) {
        return of(Type.KEEP_DOWN, nodes, "");
    }

    public static Action start(List<Integer> nodes) {
        return of(Type.START, nodes, "");
    }

    public static Action restart(List<Integer> nodes) {
        return of(Type.RESTART, nodes, "").about(Purpose.Simple.PLAIN);
    }

    /** Turns to {@code recover}. */
    public static Action recover(Purpose.Recovery recovery, String text) {
        return of(Type.RECOVER_QUORUM, text).about(recovery).tool("recover", "--voters " + recovery.ids() + " --plan");
    }

    public Action about(Purpose other) {
        return new Action(type, other, nodes, text, commands, tasks, separate);
    }

    public Action saying(String other) {
        return new Action(type, purpose, nodes, other, commands, tasks, separate);
    }

    public Action separately() {
        return new Action(type, purpose, nodes, text, commands, tasks, true);
    }

    /** Whether it shuts down nodes, and only such as are among these. */
    public boolean isStopOf(List<Integer> others) {
        return type == Type.SHUT_DOWN && !nodes.isEmpty() && others.containsAll(nodes);
    }

    /** Whether it neither runs a task nor starts a node. */
    public boolean isOnlyWords() {
        return tasks.isEmpty() && type.precondition() != Precondition.MAY_START;
    }

    public Action on(List<Integer> others) {
        return new Action(type, purpose, others, text, commands, tasks, separate);
    }

    /** With a command of Kafka or the system. Text from the capture must be quoted. */
    public Action run(String command) {
        return new Action(type, purpose, nodes, text, Stream.concat(commands.stream(), Stream.of(command)).toList(), tasks,
            separate);
    }

    public Action run(KafkaCommand command) {
        return run(List.of(command));
    }

    /** With commands, and with a sentence that names their variables. */
    public Action run(List<KafkaCommand> more) {
        return new Action(type, purpose, nodes, text + KafkaCommand.legend(more),
            Stream.concat(commands.stream(), more.stream().map(KafkaCommand::line)).toList(), tasks, separate);
    }

    /** Whether it is one of the ordered steps that change the quorum's members. */
    public boolean isOfRoute() {
        return purpose instanceof Purpose.Membership;
    }

    /** What it does to the quorum, if it is such a step. */
    public Optional<Move> move() {
        return purpose instanceof Purpose.Membership step ? step.move() : Optional.empty();
    }

    /** With a command of this program on the audited PATHs, such as {@code tool("recover", "--voters 1 --plan")}. */
    public Action tool(String name, String options) {
        return run((PROGRAM + " " + name + " " + COPIES + " " + options).strip());
    }

    /** With the command that plans the way to these voters. */
    public Action planningVoters(List<Integer> voters) {
        return tool("plan", "--voters " + new Purpose.Recovery(voters).ids());
    }

    public Action with(Task task) {
        return new Action(type, purpose, nodes, text, commands, Stream.concat(tasks.stream(), Stream.of(task)).toList(),
            separate);
    }

    /** Whether it starts or restarts its nodes. */
    public boolean starts() {
        return type.precondition() == Precondition.MAY_START || type == Type.RESTART_WITH_SETTING
            || purpose == Purpose.Simple.MIGRATION || purpose == Purpose.Simple.NEW_REGISTRATION;
    }

    /** Whether its words let the operator leave it out, so that no other step can rely on it. */
    public boolean mayBeSkipped() {
        return purpose == Purpose.Simple.MISSED_VOTERS;
    }

    /** What it does to the cluster, for the gate. */
    public List<Step> effects() {
        Stream<Step> starts = starts() ? nodes.stream().map(Step.Start::new) : Stream.empty();
        return Stream.concat(tasks.stream().flatMap(task -> task.effects().stream()), starts).toList();
    }

    /** With the names that Kafka's tools have in Confluent's distributions. The script finds either by itself. */
    public Action forConfluent() {
        UnaryOperator<String> renamed = words -> words.replaceAll("(?<![\\w/.-])(kafka-[a-z-]+)\\.sh\\b", "$1");
        return new Action(type, purpose, nodes, renamed.apply(text), commands.stream().map(renamed).toList(), tasks, separate);
    }

    /** This action and another of its type, as one with the words of this one. */
    public Action and(Action other) {
        return new Action(type, purpose, union(nodes, other.nodes), text, union(commands, other.commands),
            union(tasks, other.tasks), separate && other.separate);
    }

    private static <T> List<T> union(List<T> first, List<T> second) {
        return Stream.concat(first.stream(), second.stream()).distinct().toList();
    }
}
