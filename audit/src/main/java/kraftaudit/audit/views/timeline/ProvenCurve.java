package kraftaudit.audit.views.timeline;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import kraftaudit.reader.batch.Sorted;
import kraftaudit.replay.Branch;
import kraftaudit.replay.Proof;

/**
 * The proven high watermark as the log grew: by the time the log ended at {@code logEnd}, the high watermark is proven to
 * have reached at least {@code highWatermark}, or to be certain to reach it. This is a lower bound; the real one may have
 * been higher.
 *
 * @param points by log end; the high watermark rises with it
 */
public record ProvenCurve(List<Point> points) {
    public ProvenCurve {
        points = List.copyOf(points);
    }

    /** From this log end on (inclusive), the high watermark is at least this. */
    public record Point(long logEnd, long highWatermark, Proof proof) {
    }

    static ProvenCurve of(Optional<Branch> branch) {
        List<Point> all = new ArrayList<>();
        branch.ifPresent(b -> b.proofs().forEach(p -> all.add(new Point(shownAt(p, b.held().endOffset()), p.endOffset(), p))));
        all.sort(Comparator.comparingLong(Point::logEnd)
            .thenComparing(Comparator.comparingLong(Point::highWatermark).reversed()));
        List<Point> rising = new ArrayList<>();
        for (Point point : all) {
            if (rising.isEmpty() || point.highWatermark() > rising.get(rising.size() - 1).highWatermark()) {
                rising.add(point);
            }
        }
        return new ProvenCurve(rising);
    }

    /** The log end at which a proof first shows: after the record that gives it, or the end offset of the file that gives it. */
    static long shownAt(Proof proof, long logEnd) {
        boolean record = switch (proof.kind()) {
            case EPOCH_DATA, LATER_CHANGE, BROKER_EVENT -> true;
            case CHECKPOINT, LOG_START, MAJORITY, WHOLE_QUORUM, OPERATOR -> false;
        };
        long shown = record ? Math.min(proof.shownAt() + 1, Math.max(logEnd, proof.shownAt())) : proof.shownAt();
        return Math.max(shown, proof.endOffset());
    }

    /** The first point that covers a record, and so the first place where it is known to be committed. */
    public Optional<Point> covering(long offset) {
        int first = Sorted.first(points.size(), i -> points.get(i).highWatermark() > offset);
        return first == points.size() ? Optional.empty() : Optional.of(points.get(first));
    }
}
