package kraftaudit.audit.views.voters;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import kraftaudit.audit.facts.lineage.BreakWords;
import kraftaudit.audit.print.Times;
import kraftaudit.replay.lineage.Break;

/**
 * A restore, a wipe or a split in JSON.
 *
 * @param certain false if a wrong clock, or a fault of a single node, could explain it too
 * @param offset  the first one that was written twice
 */
public record BreakEntry(String clusterId, String kind, boolean certain, Optional<String> time, OptionalLong offset,
    List<Integer> nodes, String summary, String evidence) {
    public static BreakEntry of(String clusterId, Break event) {
        return new BreakEntry(clusterId, event.cause().name(), event.isCertain(), Times.iso(event.time()),
            event.fork().stream().mapToLong(Break.Fork::offset).findFirst(), event.nodes(), BreakWords.clause(event),
            BreakWords.evidence(event));
    }
}
