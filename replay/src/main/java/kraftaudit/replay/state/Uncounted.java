package kraftaudit.replay.state;

import java.util.ArrayList;
import java.util.List;
import kraftaudit.reader.batch.Sorted;
import kraftaudit.reader.event.RecordAt;
import kraftaudit.replay.copy.EpochRange;
import kraftaudit.replay.copy.HeldOffsets;
import kraftaudit.replay.copy.Transaction;

/**
 * The parts of a log whose data records do not count, because their transaction was aborted or never ended. The outcome of every
 * transaction is known before the records are read again, so no record has to be held back.
 */
final class Uncounted {
    private final List<EpochRange> parts = new ArrayList<>();
    private final List<EpochRange> ended = new ArrayList<>();

    Uncounted(List<Transaction> transactions, HeldOffsets line) {
        List<EpochRange> gaps = line.gaps();
        int gap = 0;
        for (int i = 0; i < transactions.size(); i++) {
            Transaction transaction = transactions.get(i);
            long begin = transaction.begin().at().offset();
            long behind = i + 1 < transactions.size() ? transactions.get(i + 1).begin().at().offset() : Long.MAX_VALUE;
            while (gap < gaps.size() && gaps.get(gap).baseOffset() <= begin) {
                gap++;
            }
            long cut = gap < gaps.size() ? gaps.get(gap).baseOffset() : Long.MAX_VALUE;
            long end = transaction.end().map(RecordAt::offset).orElse(Math.min(behind, cut) - 1);
            (transaction.outcome() == Transaction.Outcome.ENDED ? ended : parts).add(new EpochRange(begin, end + 1, -1));
        }
    }

    /** Whether the data record at an offset does not count. */
    boolean has(long offset) {
        return !parts.isEmpty() && begin(parts, offset) <= offset;
    }

    /** The base offset of the first range that ends after an offset. */
    private static long begin(List<EpochRange> ranges, long offset) {
        if (ranges.isEmpty() || ranges.get(ranges.size() - 1).endOffset() <= offset) {
            return Long.MAX_VALUE;
        }
        return ranges.get(Sorted.first(ranges.size(), i -> ranges.get(i).endOffset() > offset)).baseOffset();
    }

    /** How far records are visible at a high watermark: within a transaction, only up to its beginning. */
    long visibleEnd(long highWatermark) {
        return Math.min(highWatermark, begin(ended, highWatermark));
    }
}
