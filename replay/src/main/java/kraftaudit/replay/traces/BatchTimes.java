package kraftaudit.replay.traces;

import java.io.IOException;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import kraftaudit.reader.batch.Batches;
import kraftaudit.reader.batch.Region;
import kraftaudit.reader.batch.Run;
import kraftaudit.reader.batch.Scan;
import kraftaudit.replay.copy.CopyHistory;

/** Reads when single records were written. Each file is opened once. */
public final class BatchTimes {
    private final List<CopyHistory> copies;
    private final Map<Scan, Batches> open = new IdentityHashMap<>();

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
            if (!open.containsKey(segment)) {
                open.put(segment, Batches.open(segment, offset, offset + 1));
            }
            Batches batches = open.get(segment);
            batches.seek(List.of(run), offset, offset + 1);
            return batches.nextBatch() ? OptionalLong.of(batches.maxTimestamp()) : OptionalLong.empty();
        } catch (IOException gone) {
            return OptionalLong.empty();
        }
    }
}
