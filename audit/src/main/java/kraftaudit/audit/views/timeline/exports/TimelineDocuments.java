package kraftaudit.audit.views.timeline.exports;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import kraftaudit.audit.facts.Locator;
import kraftaudit.audit.print.Product;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.views.timeline.Fact;
import kraftaudit.audit.views.timeline.Group;
import kraftaudit.audit.views.timeline.Item;
import kraftaudit.audit.views.timeline.Lane;
import kraftaudit.audit.views.timeline.Subject;
import kraftaudit.audit.views.timeline.Timeline;
import kraftaudit.replay.Status;
import kraftaudit.replay.proof.ProofKind;

/** {@code timeline} as JSON. */
public final class TimelineDocuments {
    private TimelineDocuments() {
    }

    /** Output of {@code timeline}. */
    public record TimelineDocument(int schemaVersion, Product tool, List<ClusterTimeline> clusters) {
    }

    /**
     * @param offsetFrom inclusive
     * @param offsetTo   exclusive
     */
    public record ClusterTimeline(String clusterId, long offsetFrom, long offsetTo, Optional<String> timeFrom,
        Optional<String> timeTo, List<CurvePoint> provenHighWatermark, List<LaneDocument> lanes) {
    }

    /** While the log ended at {@code logEnd}, the high watermark was, or was certain to become, at least this. */
    public record CurvePoint(long logEnd, long highWatermark, ProofKind proof) {
    }

    /** @param copy empty for a lane about the cluster */
    public record LaneDocument(Group group, String row, String lane, String copy, List<ItemDocument> items) {
    }

    /**
     * @param offsetFrom inclusive; null for a finding without a place in the log
     * @param offsetTo   exclusive
     * @param locator    for {@code dump} and {@code gui}
     */
    public record ItemDocument(String kind, OptionalLong offsetFrom,
                               OptionalLong offsetTo, Optional<String> timestampFrom, Optional<String> timestampTo,
                               Optional<Status> status, String label, Optional<String> locator, String copy,
                               Optional<String> file, OptionalLong position) {
    }

    /** The document of several clusters. */
    public static TimelineDocument of(List<Timeline> timelines) {
        return new TimelineDocument(Product.SCHEMA_VERSION, Product.THIS,
            timelines.stream().map(TimelineDocuments::cluster).toList());
    }

    private static ClusterTimeline cluster(Timeline timeline) {
        return new ClusterTimeline(timeline.clusterId(), timeline.offsetFrom(), timeline.offsetTo(),
            time(timeline, timeline.timeFrom()), time(timeline, timeline.timeTo()),
            points(timeline),
            timeline.lanes().stream().map(TimelineDocuments::lane).toList());
    }

    private static Optional<String> time(Timeline timeline, long time) {
        return timeline.hasTimes() ? Times.iso(time) : Optional.empty();
    }

    /** The proofs that reach further than all earlier ones. */
    private static List<CurvePoint> points(Timeline timeline) {
        List<CurvePoint> rising = new ArrayList<>();
        Comparator<Item> earliestFirst = Comparator.comparingLong(Item::offsetTo).thenComparingLong(proof -> -proof.offsetFrom());
        for (Item item : timeline.items(Subject.Type.PROOFS).sorted(earliestFirst).toList()) {
            if (item.fact() instanceof Fact.Proven proof
                && (rising.isEmpty() || item.offsetFrom() > rising.get(rising.size() - 1).highWatermark())) {
                rising.add(new CurvePoint(item.offsetTo(), item.offsetFrom(), proof.by()));
            }
        }
        return rising;
    }

    private static LaneDocument lane(Lane lane) {
        return new LaneDocument(lane.group(), lane.row(), lane.name(), lane.copy(),
            lane.items().stream().map(TimelineDocuments::item).toList());
    }

    /** One item. */
    public static ItemDocument item(Item item) {
        Locator locator = item.locator();
        boolean file = !locator.file().isEmpty();
        return new ItemDocument(item.kind().name(), offset(item, item.offsetFrom()), offset(item, item.offsetTo()),
            Times.iso(item.timestampFrom()), Times.iso(item.timestampTo()), item.status(), item.label(),
            locator.isEmpty() ? Optional.empty()
            : Optional.of(locator.text()),
            locator.copy(), file ? Optional.of(locator.file()) : Optional.empty(), file ? OptionalLong.of(locator.position())
            : OptionalLong.empty());
    }

    private static OptionalLong offset(Item item, long offset) {
        return item.isPlaced() ? OptionalLong.of(offset) : OptionalLong.empty();
    }
}
