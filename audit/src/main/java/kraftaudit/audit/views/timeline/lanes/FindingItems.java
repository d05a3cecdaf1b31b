package kraftaudit.audit.views.timeline.lanes;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import kraftaudit.audit.facts.Locator;
import kraftaudit.audit.facts.Where;
import kraftaudit.audit.rules.ClusterReport;
import kraftaudit.audit.rules.Finding;
import kraftaudit.audit.rules.RuleId;
import kraftaudit.audit.views.timeline.Fact;
import kraftaudit.audit.views.timeline.Item;
import kraftaudit.audit.views.timeline.Kind;
import kraftaudit.reader.batch.Damage;
import kraftaudit.reader.batch.Region;
import kraftaudit.reader.batch.Run;
import kraftaudit.reader.batch.Scan;
import kraftaudit.reader.batch.Zeros;
import kraftaudit.reader.event.Place;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.Status;
import kraftaudit.replay.copy.CheckpointFacts;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.quorum.changes.QuorumChange;

/** Turns findings into items. */
public final class FindingItems {
    private FindingItems() {
    }

    /** The findings of a cluster, one item each, in the order of the report. */
    public static List<Item> of(ClusterReport report) {
        List<Item> items = new ArrayList<>();
        report.findings().forEach(finding -> items.add(of(report.cluster(), finding)));
        return items;
    }

    private static Item of(CaptureHistory cluster, Finding finding) {
        Where where = finding.where();
        long offset = where.offset().orElse(
            where.place().map(place -> offset(cluster, where.copy(), place)).orElse(OptionalLong.empty()).orElse(-1));
        String message = finding.message();
        Locator locator = Locator.of(where);
        long time = where.timestamp().orElse(-1);
        // A damaged file can name the highest offset, which has no next one.
        long from = Math.max(-1, Math.min(offset, Long.MAX_VALUE - 1));
        return new Item(Kind.ofSeverity(finding.severity().word()), from, from < 0 ? -1 : from + 1, time,
            time, finding.is(RuleId.V10) ? Optional.of(Status.LOST) : Optional.empty(),
            finding.ruleId() + " " + message, locator).with(new Fact.Found(finding.ruleId(), message));
    }

    /** No copy holds a truncated change, so its finding has no place. The list of changes has its offset. */
    static Item atLostChange(Item finding, List<QuorumChange> changes) {
        if (!finding.locator().isEmpty() || finding.status().isEmpty()) {
            return finding;
        }
        return changes.stream().filter(QuorumChange::isLost)
            .filter(change -> change.timestamp().equals(OptionalLong.of(finding.timestampFrom())))
            .flatMapToLong(change -> change.offset().stream())
            .mapToObj(offset -> new Item(finding.kind(), offset, offset + 1, finding.timestampFrom(), finding.timestampTo(),
                finding.status(), finding.label(), finding.locator()).with(finding.fact())).findFirst().orElse(finding);
    }

    /**
     * The log offset at a place in a segment or checkpoint. For damage without a readable offset, it is the offset expected
     * there.
     */
    private static OptionalLong offset(CaptureHistory cluster, String name, Place place) {
        Optional<CopyHistory> copy = cluster.copy(name);
        if (copy.isEmpty()) {
            return OptionalLong.empty();
        }
        for (CheckpointFacts checkpoint : copy.get().checkpoints()) {
            if (checkpoint.file().name().equals(place.file())) {
                return OptionalLong.of(checkpoint.id().endOffset());
            }
        }
        for (Scan segment : copy.get().scan().segments()) {
            if (segment.file().name().equals(place.file())) {
                return OptionalLong.of(offset(segment, place.position()));
            }
        }
        return OptionalLong.empty();
    }

    private static long offset(Scan segment, long position) {
        long next = 0;
        for (Region region : segment.regions()) {
            if (region.position() > position) {
                break;
            }
            switch (region) {
                case Run run -> next = position < run.position() + run.length() ? run.baseOffset() : run.endOffset();
                case Damage damage -> next = damage.baseOffset().orElse(next);
                case Zeros _ -> { }
            }
        }
        return Math.max(0, next);
    }
}
