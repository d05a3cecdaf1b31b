package kraftaudit.audit.facts.nodes;

import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.history.Histories;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Times;
import kraftaudit.replay.account.nodes.CauseKind;
import kraftaudit.replay.account.nodes.NodeEnd;
import kraftaudit.replay.cluster.Broker;
import kraftaudit.replay.plan.crash.Liveness;
import kraftaudit.replay.textlog.Startup;

/** The nodes at the end as a table: a row for the quorum, and one for all nodes that are in the same state. */
public final class NodeTable {
    /** A longer list of nodes does not fit into the first column. */
    private static final int LONGEST_NAME = 22;
    /** Nodes whose times are closer than this went down together. */
    private static final long TOGETHER_MS = 3_000;
    private static final DateTimeFormatter ISO = new DateTimeFormatterBuilder().appendInstant(3).toFormatter(Locale.ROOT);

    private final ClusterEnd end;
    private final Nodes nodes;
    private final Reservations reservations;
    private final boolean isLeaderless;
    private final boolean hasIdleLeaders;
    private final boolean isSeenRunning;
    private final boolean hasEarlierLog;
    private final long endTime;
    private final Membership membership;

    /** @param name such as {@code Brokers 11 and 12} */
    public record Row(String name, String words) {
    }

    /**
     * One node, for programs. Later releases can add states.
     *
     * @param since  null if it is unknown
     * @param quorum what it does as a voter; {@code NONE} if it is none
     * @param phase  that of a start that has not finished; null without one
     */
    public record NodeAtEnd(int node, String state, Optional<String> since, String causeKind, String quorum, String broker,
                            Optional<String> phase, String text) {
    }

    /** What the model of the quorum's members adds. That model is built on the nodes' states, so it is passed in. */
    public interface Membership {
        boolean isLeaderless();

        /** The node that still leads, although it cannot commit anything. */
        OptionalInt waitingLeader();

        /** Such as {@code , but controller 2 is missing}. Empty if no voter is, or all are. */
        String missing();

        /** How many failures the quorum tolerates. Only the voters count that are shown to work. */
        String strength();

        /** What a controller does in the quorum, where its own history does not show that. Otherwise empty. */
        String note(int id);

        /** Whether the node has gone on with another log, so that what this one says of it is out of date. */
        boolean hasLeft(NodeEnd node);
    }

    public NodeTable(Analysis analysis, Membership membership) {
        end = membership.isLeaderless() ? ClusterEnd.withoutLeader(analysis) : ClusterEnd.of(analysis);
        nodes = Nodes.of(analysis);
        reservations = new Reservations(analysis);
        isLeaderless = !end.mayHaveLeader();
        hasIdleLeaders = QuorumEnd.of(analysis) == QuorumEnd.IDLE_LEADERS;
        isSeenRunning = Histories.of(analysis).isAnySeenRunning();
        hasEarlierLog = analysis.lineage().behindConflict(analysis.cluster()).isPresent();
        endTime = analysis.last().timestamp();
        this.membership = membership;
    }

    public List<Row> rows() {
        Map<List<Object>, List<NodeEnd>> alike = new LinkedHashMap<>();
        end.nodes().stream().sorted(Comparator.comparing((NodeEnd node) -> node.vote() == NodeEnd.Vote.NONE)
                .thenComparing(node -> node.vote() != NodeEnd.Vote.LEADS))
            .forEach(node -> alike.computeIfAbsent(rowKey(node), any -> new ArrayList<>()).add(node));
        Optional<Row> quorum = quorum().map(words -> new Row("Quorum", isSeenRunning || isLeaderless ? words
            : words + "; the files do not show whether the cluster is running"));
        return Stream.concat(quorum.stream(), alike.values().stream().map(this::row)).toList();
    }

    public List<NodeAtEnd> entries() {
        return end.nodes().stream().map(node -> new NodeAtEnd(node.id(), node.state().name(),
            Optional.of(node.since()).filter(Times::isTime).map(time -> ISO.format(Instant.ofEpochMilli(time))),
            node.cause().name(), node.vote().name(), node.broker().name(), node.startup().map(start -> start.phase().name()),
            words(List.of(node)))).toList();
    }

    /** Nodes with equal keys share a row. All nodes that are perhaps down get the same words, whatever they did before. */
    private List<Object> rowKey(NodeEnd node) {
        if (membership.hasLeft(node)) {
            return List.of();
        }
        if (node.state() == NodeEnd.State.PERHAPS_DOWN) {
            return List.of(node.state());
        }
        return List.of(node.state(), withShutdown(node).cause(), node.vote(), node.broker(), node.startup().map(Startup::phase),
            reservations(node), membership.note(node.id()), membership.waitingLeader().equals(OptionalInt.of(node.id())));
    }

    private Row row(List<NodeEnd> alike) {
        List<Integer> ids = alike.stream().map(NodeEnd::id).sorted().toList();
        String name = nodes.name(ids);
        if (name.length() <= LONGEST_NAME) {
            return new Row(English.sentences(List.of(name)), words(alike));
        }
        return new Row(nodes.counted(ids), words(alike) + " (" + Nodes.listed(ids) + ")");
    }

    /** Of several starts, the slowest stands for all. */
    private String words(List<NodeEnd> alike) {
        if (membership.hasLeft(alike.get(0))) {
            return "now with another metadata log";
        }
        NodeEnd slowest = Collections.max(alike, Comparator.comparingLong(node -> node.startup()
            .map(start -> start.millisToGo().orElse(Long.MAX_VALUE)).orElse(0L)));
        LongSummaryStatistics times = alike.stream().mapToLong(NodeEnd::since).summaryStatistics();
        String since = since(times.getMax());
        if (times.getMin() < 0) {
            since = "";
        } else if (times.getMax() - times.getMin() > TOGETHER_MS) {
            since = ", the last" + since;
        }
        String leadsSince = end.term().map(term -> since(term.elected())).orElse("");
        if (membership.waitingLeader().equals(OptionalInt.of(slowest.id()))) {
            return "leading, but cannot commit";
        }
        return NodeWords.of(withShutdown(slowest), since, leadsSince, !isLeaderless, membership.note(slowest.id()))
            + reservations(slowest);
    }

    /** A broker that leads no partition is fenced without a record of its shutdown, which only other evidence shows. */
    private NodeEnd withShutdown(NodeEnd node) {
        boolean wasShutDown = nodes.shutDown().contains(node.id()) || nodes.liveness(node.id()) == Liveness.STOPPED_CLEANLY;
        if (!wasShutDown || node.cause().isShown() || node.broker() != Broker.Phase.FENCED) {
            return node;
        }
        return new NodeEnd(node.id(), node.state(), node.since(), CauseKind.STOPPED, node.startup(), node.vote(), node.broker());
    }

    private String reservations(NodeEnd node) {
        List<String> phrases = node.state() == NodeEnd.State.UP && !isLeaderless ? reservations.of(node.id()) : List.of();
        return phrases.stream().map(phrase -> "; " + phrase).collect(Collectors.joining());
    }

    private String since(long time) {
        return Times.isTime(time) ? " since " + Times.second(time, endTime) : "";
    }

    private static String needed(int voters) {
        return switch (voters) {
            case 1 -> "the only voter";
            case 2 -> "both voters";
            default -> voters / 2 + 1 + " of the " + voters + " voters";
        };
    }

    /** How the quorum is at the end, such as how many voters it can lose. Empty if no voter is known. */
    public Optional<String> quorum() {
        List<NodeEnd> voters = end.voters();
        if (voters.isEmpty()) {
            return Optional.empty();
        }
        if (voters.stream().anyMatch(voter -> voter.vote() == NodeEnd.Vote.OTHER_SIDE)) {
            return Optional.of(hasEarlierLog ? "divided between the earlier log and the later one" : "split");
        }
        if (membership.waitingLeader().isPresent()) {
            return Optional.of("has a leader that cannot commit; a commit needs " + needed(voters.size()) + membership.missing());
        }
        if (isLeaderless) {
            boolean perhaps = hasIdleLeaders || voters.stream().anyMatch(voter -> voter.state() == NodeEnd.State.PERHAPS_DOWN);
            return Optional.of((perhaps ? "perhaps " : "") + "without a leader; an election needs "
                + needed(voters.size())
                + membership.missing());
        }
        return Optional.of(hasEarlierLog ? "on the later of the two metadata logs" : membership.strength());
    }
}
