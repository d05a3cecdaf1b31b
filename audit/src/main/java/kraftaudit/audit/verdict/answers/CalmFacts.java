package kraftaudit.audit.verdict.answers;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.nodes.ClusterEnd;
import kraftaudit.audit.facts.nodes.Lag;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.audit.facts.voters.FateWords;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.rules.ClusterReport;
import kraftaudit.audit.rules.Family;
import kraftaudit.audit.rules.nodefacts.NodeFacts;
import kraftaudit.audit.verdict.diagnosis.FindingWords;
import kraftaudit.audit.verdict.diagnosis.Triage;
import kraftaudit.replay.account.nodes.NodeEnd;
import kraftaudit.replay.cluster.Broker;
import kraftaudit.replay.quorum.changes.Effect;
import kraftaudit.replay.quorum.changes.QuorumChange;
import kraftaudit.replay.quorum.changes.QuorumChanges;
import kraftaudit.replay.quorum.timing.Stalls;
import kraftaudit.replay.quorum.timing.TookEffect;
import kraftaudit.replay.quorum.watermark.Stall;
import kraftaudit.replay.state.ClusterState;

/** The rows that an operator would check when no diagnosis asks for action. They do not grow with the cluster. */
final class CalmFacts {

    private static final int MOST = 3;
    private static final int MOST_NODES = 6;

    private CalmFacts() {
    }

    /** The latest first. Updates of a voter's supported versions are routine. */
    static Optional<NodeAnswer> voterChanges(Analysis analysis) {
        List<QuorumChange> changes = new ArrayList<>(QuorumChanges.of(analysis.quorum()).all());
        changes.removeIf(change -> change.kind() == Effect.Kind.NEW_VERSIONS);
        Collections.reverse(changes);
        return row("Voter changes", changes, change -> dated(change, analysis), MOST,
            rest -> rest + " earlier, see `kraft-audit voters --changes`");
    }

    /** New voters have the time by which they had taken effect, as in the table of {@code voters}. */
    private static String dated(QuorumChange change, Analysis analysis) {
        OptionalLong effective = change.before().equals(change.after()) ? OptionalLong.empty()
            : QuorumChanges.effectOf(change, analysis.quorum()).map(TookEffect::until).orElse(OptionalLong.empty());
        String preposition = effective.isPresent() ? " by " : " at ";
        String time = (effective.isPresent() ? effective : change.timestamp()).stream().filter(Times::isTime)
            .mapToObj(at -> preposition + Times.second(at, analysis.last().timestamp())).findFirst().orElse("");
        if (change.isCommitted()) {
            return FateWords.summary(change) + time;
        }
        boolean hasStalled = Stalls.of(analysis.quorum()).of(change.offset(), change.epoch()).filter(Stall::isOngoing)
            .isPresent();
        return FateWords.summary(change) + time
            + " (" + (hasStalled ? "stalled" : change.outcome().name().toLowerCase(Locale.ROOT)) + ")";
    }

    static Optional<NodeAnswer> behind(Analysis analysis) {
        List<Lag> lags = Lag.of(analysis);
        Nodes nodes = Nodes.of(analysis);
        return row("Behind when copied", lags.stream().map(lag -> nodes.name(List.of(lag.node())) + " by " + lag.amount())
                .toList(), item -> item, MOST_NODES, rest -> rest + " more by at most " + lags.get(MOST_NODES).amount()
                + ", see `kraft-audit describe`");
    }

    /** @param all whether to list every setting, for {@code --details} */
    static Optional<NodeAnswer> settings(Analysis analysis, boolean all) {
        return row("Settings differ", NodeFacts.unequalSettings(analysis), item -> item, all ? Integer.MAX_VALUE
                : MOST, CalmFacts::inDetails);
    }

    /** Kafka never moves replicas to a new broker by itself. */
    static Optional<NodeAnswer> withoutReplicas(Analysis analysis) {
        List<Integer> online = ClusterEnd.of(analysis).nodes().stream().filter(node -> node.broker() == Broker.Phase.ONLINE)
            .map(NodeEnd::id).toList();
        Set<Integer> assigned = new HashSet<>();
        analysis.end().filter(end -> !end.isPartial()).stream().flatMap(ClusterState::unsortedPartitions)
            .takeWhile(any -> !assigned.containsAll(online))
            .forEach(partition -> partition.partitionState().replicas().stream().forEach(assigned::add));
        List<Integer> idle = online.stream().filter(id -> !assigned.contains(id)).toList();
        return assigned.isEmpty() || idle.isEmpty() ? Optional.empty() : Optional.of(new NodeAnswer("No replicas",
            Nodes.of(analysis).brief(idle) + Names.verb(idle.size(), "is", "are") + " online, but only other brokers have "
                + "partitions", ""));
    }

    /** What the settings rule out, such as transactions on a single broker. Many healthy clusters have such notes. */
    static Optional<NodeAnswer> notes(ClusterReport report, Triage triage) {
        return row("Notes", report.findings().stream().filter(finding -> finding.rule().family() == Family.N)
                .filter(triage.notes()::contains).map(FindingWords::what).distinct().toList(), item -> item, MOST,
                CalmFacts::inDetails);
    }

    private static String inDetails(int rest) {
        return rest + " more with --details";
    }

    private static <T> Optional<NodeAnswer> row(String name, List<T> items, Function<T, String> words, int most,
            IntFunction<String> rest) {
        String shown = items.stream().limit(most).map(words).collect(Collectors.joining("; "));
        String more = items.size() > most ? "; " + rest.apply(items.size() - most) : "";
        return items.isEmpty() ? Optional.empty() : Optional.of(new NodeAnswer(name, shown + more, ""));
    }
}
