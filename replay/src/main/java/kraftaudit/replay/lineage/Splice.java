package kraftaudit.replay.lineage;

import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.reader.batch.Batches;
import kraftaudit.reader.batch.Scan;
import kraftaudit.reader.event.RecordAt;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.EpochRange;
import kraftaudit.replay.copy.EpochSpan;

/**
 * A copy that has one log up to an offset, and an unrelated one from there on. Raft compares only offsets and epochs, so a node
 * follows any leader with its cluster id as soon as those happen to fit.
 *
 * @param offset   of the first record that is known to be of the other log
 * @param ownUntil when the record before that was written; -1 if that is unknown
 */
public record Splice(CopyHistory copy, long offset, long ownUntil) {

    /** Two unrelated logs do not share all three values by chance. */
    private record Mark(long offset, int epoch, long time) {
        Mark(RecordAt at) {
            this(at.offset(), at.epoch(), at.timestamp());
        }
    }

    /**
     * The copies of one log that went on with another. A record that both have is of the newer log, unless it was written before
     * that one began.
     */
    static List<Splice> all(CaptureHistory own, CaptureHistory other) {
        LogPlaces followed = new LogPlaces(other);
        long ownStart = new LogPlaces(own).start();
        Set<Mark> theirs = other.copies().stream().flatMap(Splice::marks).collect(Collectors.toSet());
        Predicate<Mark> isTheirs = shared -> ownStart < followed.start() ? shared.time() >= followed.start()
            : shared.time() < ownStart;
        return own.copies().stream().flatMap(copy -> marks(copy).filter(theirs::contains)
            .min(Comparator.comparingLong(Mark::offset)).filter(isTheirs).map(shared -> before(shared, copy, followed)).stream())
            .toList();
    }

    /** Only some records have marks, so the first shared one is found by bisection. A truncation can leave a gap before it. */
    private static Splice before(Mark shared, CopyHistory copy, LogPlaces followed) {
        long own = copy.held().startOffset();
        long first = shared.offset();
        while (first - own > 1) {
            long middle = own + (first - own) / 2;
            long time = timeOf(middle, copy);
            if (time >= 0 && time == followed.timeOf(middle)) {
                first = middle;
            } else {
                own = middle;
            }
        }
        return at(first, copy);
    }

    private static Splice at(long offset, CopyHistory copy) {
        long ownEnd = copy.held().gaps().stream().filter(gap -> gap.endOffset() == offset).mapToLong(EpochRange::baseOffset)
            .findFirst().orElse(offset);
        return new Splice(copy, offset, timeOf(ownEnd - 1, copy));
    }

    /** The clock of its branch could read this offset from another copy. */
    private static long timeOf(long offset, CopyHistory copy) {
        try {
            for (Scan segment : copy.scan().segments()) {
                if (segment.runs().stream().anyMatch(run -> run.baseOffset() <= offset && offset < run.endOffset())) {
                    Batches batches = Batches.open(segment, offset, offset + 1);
                    return batches.nextBatch() ? batches.maxTimestamp() : -1;
                }
            }
            return -1;
        } catch (IOException unreadable) {
            return -1;
        }
    }

    private static Stream<Mark> marks(CopyHistory copy) {
        return copy.scan().segments().stream().flatMap(segment -> Stream.concat(
            segment.events().stream().map(event -> new Mark(event.at())),
            segment.runs().stream().flatMap(run -> Stream.of(new Mark(run.firstBatch()),
                new Mark(run.endOffset() - 1, run.epoch(), run.lastTimestamp())))));
    }

    /** Some epochs of the copy, as far as they are of its own log. */
    List<EpochSpan> ownPartOf(List<EpochSpan> epochs) {
        return epochs.stream().filter(span -> span.startOffset() < offset)
            .map(span -> span.endOffset() <= offset ? span : new EpochSpan(span.epoch(), span.startOffset(), offset,
                span.startIsHere(), span.firstBatchEnd(), span.firstIsControl(), span.leaderChange(), span.firstData(),
                span.firstTimestamp(), ownUntil < 0 ? span.lastTimestamp() : ownUntil)).toList();
    }
}
