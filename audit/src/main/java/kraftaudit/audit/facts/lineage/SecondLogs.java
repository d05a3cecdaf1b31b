package kraftaudit.audit.facts.lineage;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.reader.node.NodeCopy;
import kraftaudit.replay.account.nodes.NodeEnd;
import kraftaudit.replay.copy.EpochSpan;
import kraftaudit.replay.lineage.Break;
import kraftaudit.replay.lineage.UnrelatedLogs;

/** A node with an unrelated log is listed as a cluster of its own. This ties it to the history that is in use. */
public final class SecondLogs {
    private SecondLogs() {
    }

    /** Whether a history is only a node that has kept the log of an earlier generation, which has that copy too. */
    public static boolean repeatsEarlier(Analysis analysis) {
        return analysis.quorum().replacedBy().filter(event -> event.basis() == Break.Basis.EARLIER_COPIES).isPresent();
    }

    /**
     * The break with which a history became a second one: its controllers began it beside the cluster's log, or it
     * {@link #repeatsEarlier}. The history in use answers for all the time before that.
     */
    public static Optional<Break> departure(Analysis analysis) {
        if (repeatsEarlier(analysis)) {
            return analysis.quorum().replacedBy();
        }
        // A node that went on with the cluster's log has older records at higher offsets.
        long first = analysis.cluster().copies().stream().flatMap(copy -> copy.epochs().stream())
            .min(Comparator.comparingLong(EpochSpan::startOffset)).map(EpochSpan::firstTimestamp).orElse(-1L);
        return family(analysis).flatMap(one -> one.lineage().present().breaks().stream())
            .filter(event -> event.kind() == Break.Kind.SPLIT && event.isCertain() && event.time() <= first)
            .filter(event -> event.sources().stream().anyMatch(name -> analysis.cluster().copy(name).isPresent())).findFirst();
    }

    /** A history, and the unrelated ones with its cluster id. */
    public static Stream<Analysis> family(Analysis analysis) {
        return Stream.concat(Stream.of(analysis), analysis.neighbours().stream()
            .filter(other -> UnrelatedLogs.of(analysis.cluster(), other.cluster()).isPresent()));
    }

    /** The copies of a node that has none in this history, but in an unrelated one with its cluster id. */
    public static List<NodeCopy> copiesElsewhere(Analysis analysis, int node) {
        return !analysis.nodesWithId(node).isEmpty() ? List.of()
            : family(analysis).flatMap(one -> one.nodesWithId(node).stream()).toList();
    }

    /** Whether a node that this history takes to be away has since fetched records of an unrelated log. */
    public static boolean hasGoneOver(Analysis analysis, NodeEnd node) {
        return node.state() != NodeEnd.State.UP && node.since() > 0
            && copiesElsewhere(analysis, node.id()).stream().anyMatch(copy -> copy.lastTime() > node.since());
    }
}
