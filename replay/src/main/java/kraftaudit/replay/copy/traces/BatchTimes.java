package kraftaudit.replay.copy.traces;

import java.io.IOException;
import java.util.List;
import java.util.OptionalLong;
import kraftaudit.reader.batch.Batches;
import kraftaudit.reader.batch.Region;
import kraftaudit.reader.batch.Run;
import kraftaudit.reader.batch.Scan;
import kraftaudit.replay.copy.CopyHistory;

/** Reads when single records were written. Offsets that are asked for in their order take one pass. */
public final class BatchTimes {
    /** Beyond this many offsets, seeking is faster than walking on. */
    private static final int NEAR = 2000;

    private final List<CopyHistory> copies;
    private Batches batches;
    /** The run in which {@link #batches} stands on a batch; null if there is none. */
    private Run open;

    public BatchTimes(List<CopyHistory> copies) {
        this.copies = copies;
    }

    /** In milliseconds since 1970; empty if no copy holds the record, or none can be read again. */
    OptionalLong at(long offset, int epoch) {
        for (CopyHistory copy : copies) {
            for (Scan segment : copy.scan().segments()) {
                for (Region region : segment.regions()) {
                    if (region instanceof Run run && run.epoch() == epoch && run.baseOffset() <= offset
                        && offset < run.endOffset()) {
                        return read(segment, run, offset);
                    }
                }
            }
        }
        return OptionalLong.empty();
    }

    private OptionalLong read(Scan segment, Run run, long offset) {
        try {
            if (run != open || offset < batches.baseOffset() || offset > batches.baseOffset() + NEAR) {
                batches = Batches.open(segment, offset, run.endOffset());
                open = batches.nextBatch() ? run : null;
            }
            while (open != null && batches.endOffset() <= offset) {
                open = batches.nextBatch() ? run : null;
            }
        } catch (IOException gone) {
            open = null;
        }
        return open == null ? OptionalLong.empty() : OptionalLong.of(batches.maxTimestamp());
    }
}
