package kraftaudit.audit.facts.nodes;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.history.Histories;
import kraftaudit.audit.facts.history.QuorumSigns;
import kraftaudit.reader.identity.QuorumState;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.account.nodes.NodeEnd;
import kraftaudit.replay.account.nodes.NodeEnds;
import kraftaudit.replay.account.nodes.Term;
import kraftaudit.replay.cluster.Broker;
import kraftaudit.replay.cluster.TextLogs;
import kraftaudit.replay.copy.MissingRecords;
import kraftaudit.replay.health.Health;

/**
 * How all nodes of a cluster are when the files end.
 *
 * @param nodes by ascending id
 * @param term  the last leader's; empty if its election is not in the log
 */
public record ClusterEnd(List<NodeEnd> nodes, Optional<Term> term, boolean mayHaveLeader) {

    /** An analysis keeps one conclusion of each type. */
    private record Leaderless(ClusterEnd end) {
    }

    /** Worked out once for each analysis. */
    public static ClusterEnd of(Analysis analysis) {
        return analysis.derived(ClusterEnd.class, any -> examine(analysis, false));
    }

    /** For a quorum that other evidence shows to have no leader. */
    static ClusterEnd withoutLeader(Analysis analysis) {
        return of(analysis).mayHaveLeader
            ? analysis.derived(Leaderless.class, whole -> new Leaderless(examine(whole, true))).end() : of(analysis);
    }

    private static ClusterEnd examine(Analysis analysis, boolean isKnownLeaderless) {
        Nodes nodes = Nodes.of(analysis);
        Histories histories = Histories.of(analysis);
        int lastEpoch = analysis.last().epoch();
        Optional<Term> term = analysis.absences().terms().stream().filter(one -> one.epoch() == lastEpoch).findFirst();
        // Without a segment, nothing shows that the leader in quorum-state went on after the last checkpoint.
        boolean hasSegments = analysis.cluster().copies().stream().anyMatch(copy -> !copy.scan().segments().isEmpty());
        Map<Integer, QuorumState> states = hasSegments ? QuorumSigns.states(analysis) : Map.of();
        Optional<Integer> leader = term.map(Term::leader).or(() -> states.values().stream()
            .filter(state -> state.leaderEpoch() == lastEpoch).flatMap(state -> state.leaderId().stream().boxed()).findFirst());
        Map<Integer, Broker.Phase> phases = new HashMap<>();
        Map<Integer, Long> since = new HashMap<>();
        for (Health.BrokerPhase phase : analysis.health().brokers()) {
            phases.put(phase.broker(), phase.phase());
            since.put(phase.broker(), phase.from().checkpoint() ? -1 : phase.from().timestamp());
        }
        TextLogs current = new TextLogs(analysis.textLogs().nodes().stream()
            .filter(log -> !analysis.absences().isRenewed(log.nodeId().orElse(-1))).toList(), analysis.textLogs().files());
        Function<Boolean, ClusterEnd> given = lacksLeader -> {
            NodeEnds ends = new NodeEnds(nodes.quorum(), leader, analysis.last().offset() < 0 ? -1 : analysis.last().timestamp(),
                current, lacksLeader, QuorumSigns.withOtherDisk(analysis), otherSide(analysis.cluster()),
                QuorumSigns.beyondOwnLog(analysis), cutShort(analysis.cluster()), analysis.absences().terms());
            return new ClusterEnd(nodes.all().stream().map(id -> ends.of(histories.node(id), histories.chronicle(),
                analysis.replicas().states().signs(id), phases.getOrDefault(id, Broker.Phase.UNREGISTERED),
                since.getOrDefault(id, -1L))).toList(), term, !lacksLeader);
        };
        ClusterEnd led = given.apply(false);
        boolean hasTooFew = !led.voters().isEmpty() && led.spareVoters() < 0;
        QuorumEnd end = QuorumEnd.of(analysis);
        boolean isLeaderless = isKnownLeaderless || hasTooFew || end.isLeaderless() || end == QuorumEnd.IDLE_LEADERS;
        return isLeaderless ? given.apply(true) : led;
    }

    private static Set<Integer> cutShort(CaptureHistory history) {
        return history.series().current().stream()
            .filter(copy -> copy.scan().segments().isEmpty() || MissingRecords.of(copy, history.copies()).atEnd())
            .flatMap(copy -> copy.id().nodeId().stream().boxed()).collect(Collectors.toSet());
    }

    private static Set<Integer> otherSide(CaptureHistory history) {
        List<String> onMain = history.main().map(Branch::copies).orElse(List.of());
        return history.series().current().stream().filter(copy -> history.conflict() && !onMain.contains(copy.id().name()))
            .flatMap(copy -> copy.id().nodeId().stream().boxed()).collect(Collectors.toSet());
    }

    /** The ids of the nodes in one state. */
    public List<Integer> in(NodeEnd.State state) {
        return nodes.stream().filter(node -> node.state() == state).map(NodeEnd::id).toList();
    }

    public List<NodeEnd> voters() {
        return nodes.stream().filter(node -> node.vote() != NodeEnd.Vote.NONE).toList();
    }

    /** How many more voters the quorum can lose, if all that the files do not show are at work. Negative if it has too few. */
    public int spareVoters() {
        return (int) voters().stream().filter(voter -> !voter.isLostVote()).count() - (voters().size() / 2 + 1);
    }
}
