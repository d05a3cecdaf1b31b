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
    private final Ranges parts = new Ranges();
    private final Ranges ended = new Ranges();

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
            (transaction.outcome() == Transaction.Outcome.ENDED ? ended : parts).all.add(new EpochRange(begin, end + 1, -1));
        }
    }

    /** Whether the data record at an offset does not count. */
    boolean has(long offset) {
        return parts.begin(offset) <= offset;
    }

    /** How far records are visible at a high watermark: within a transaction, only up to its beginning. */
    long visibleEnd(long highWatermark) {
        return Math.min(highWatermark, ended.begin(highWatermark));
    }

    private static final class Ranges {
        private final List<EpochRange> all = new ArrayList<>();
        /** The last answer, and the offsets that it holds for. Nearly every question is about a record just after the last. */
        private long begin;
        private long from;
        private long to;

        /** The base offset of the first range that ends after an offset. */
        long begin(long offset) {
            if (offset < from || offset >= to) {
                int index = Sorted.first(all.size(), i -> all.get(i).endOffset() > offset);
                from = offset;
                to = index < all.size() ? all.get(index).endOffset() : Long.MAX_VALUE;
                begin = index < all.size() ? all.get(index).baseOffset() : Long.MAX_VALUE;
            }
            return begin;
        }
    }
}
