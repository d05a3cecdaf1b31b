package kraftaudit.audit.facts.history;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.replicas.Replica;
import kraftaudit.audit.facts.replicas.Why;
import kraftaudit.reader.node.NodeCopy;
import kraftaudit.replay.lineage.Break;
import kraftaudit.replay.state.Origin;

/**
 * What a broker's partition folders show about an earlier metadata log.
 *
 * @param held    its replicas with messages and a topic id
 * @param unknown those of topics that the metadata log has never heard of
 * @param birth   the first record of the cluster, if the copies have it and the cluster did not come from ZooKeeper
 */
public record WipedMetadata(List<Replica> held, List<Replica> unknown, Optional<Origin> birth) {
    public static WipedMetadata of(Analysis analysis, List<Replica> ofBroker) {
        List<Replica> held = ofBroker.stream().filter(WipedMetadata::hasMessages).toList();
        List<Replica> unknown = held.stream().filter(one -> analysis.end().filter(end -> !end.isPartial()).isPresent()
            && (one.why() == Why.UNKNOWN_TOPIC || one.why() == Why.ALREADY_STRAY)
            && !analysis.replicas().hasHeardOf(one.folder().orElseThrow().topicId().orElseThrow())).toList();
        return new WipedMetadata(held, unknown,
            analysis.coverage().from().filter(from -> from.offset() == 0 && analysis.migration().isEmpty()));
    }

    public static boolean hasMessages(Replica replica) {
        return replica.log().hasRecords() && replica.folder().orElseThrow().topicId().isPresent()
            && replica.why() != Why.MARKED_DELETED;
    }

    /** The brokers for which it {@link #isShown}. */
    public static List<Integer> brokersShowing(Analysis analysis) {
        if (analysis.nodes().stream().noneMatch(NodeCopy::hasFolders)) {
            return List.of();
        }
        Map<Integer, List<Replica>> byBroker = analysis.replicas().outlooks().stream()
            .flatMap(outlook -> outlook.replicas().stream()).collect(Collectors.groupingBy(Replica::broker));
        return byBroker.keySet().stream().filter(broker -> of(analysis, byBroker.get(broker)).isShown()).sorted().toList();
    }

    public boolean areMostUnknown() {
        return unknown.size() * 2 > held.size();
    }

    /** Whether the log that had those topics began like this one, so that it was restored instead of wiped. */
    public static boolean wasRestored(Analysis analysis, int broker) {
        List<String> own = analysis.cluster().series().of(broker).stream().map(copy -> copy.id().name()).toList();
        return analysis.lineage().breaks().stream().reduce((earlier, later) -> later)
            .map(last -> last.kind() == Break.Kind.RESTORE)
            .orElseGet(() -> analysis.cluster().branches().stream()
                .anyMatch(branch -> branch.forkOffset().orElse(0) > 0 && !Collections.disjoint(branch.holders(), own)));
    }

    /** Whether the controllers were formatted again, or {@link #wasRestored restored}. */
    public boolean isShown() {
        return areMostUnknown() && birth.isPresent();
    }
}
