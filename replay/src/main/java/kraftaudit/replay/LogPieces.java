package kraftaudit.replay;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import kraftaudit.reader.batch.Run;
import kraftaudit.reader.batch.Scan;
import kraftaudit.reader.batch.Sorted;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.EpochRange;
import kraftaudit.replay.copy.HeldOffsets;
import kraftaudit.replay.copy.traces.StrayElection;

/** Decides which file to read for which offsets of a branch. Together, the copies can hold more than each of them. */
public final class LogPieces {
    /**
     * A part of the log in one file.
     *
     * @param run  a run of the file; it can hold more than this part if copies overlap
     * @param from first offset
     * @param to   exclusive
     */
    public record Piece(Scan scan, Run run, long from, long to) {
    }

    private LogPieces() {
    }

    /** Parts in the order of their offsets, without overlaps, and as few as possible. */
    public static List<Piece> of(CaptureHistory history, Branch branch) {
        List<Piece> held = new ArrayList<>();
        for (String name : branch.copies()) {
            history.copy(name).ifPresent(copy -> held(copy, held));
        }
        held.sort(Comparator.comparingLong(Piece::from));
        List<Piece> pieces = new ArrayList<>();
        long next = 0;
        int i = 0;
        Piece longest = null;
        while (i < held.size() || longest != null && longest.to() > next) {
            while (i < held.size() && held.get(i).from() <= next) {
                longest = longest == null || held.get(i).to() > longest.to() ? held.get(i) : longest;
                i++;
            }
            if (longest != null && longest.to() > next) {
                pieces.add(new Piece(longest.scan(), longest.run(), Math.max(next, longest.from()), longest.to()));
                next = longest.to();
            } else if (i < held.size()) {
                next = held.get(i).from();
            }
        }
        return pieces;
    }

    /** The parts of each run that belong to the copy's log. Batches that are out of place do not. */
    private static void held(CopyHistory copy, List<Piece> into) {
        long from = StrayElection.isIn(copy) ? 1 : 0;
        for (Scan segment : copy.scan().segments()) {
            for (Run run : segment.runs()) {
                if (run.endOffset() > from) {
                    held(copy.held(), segment, run, Math.max(from, run.baseOffset()), into);
                }
            }
        }
    }

    private static void held(HeldOffsets line, Scan segment, Run run, long from, List<Piece> into) {
        List<EpochRange> ranges = line.ranges();
        int first = Sorted.first(ranges.size(), i -> ranges.get(i).endOffset() > run.baseOffset());
        for (int i = first; i < ranges.size() && ranges.get(i).baseOffset() < run.endOffset(); i++) {
            if (ranges.get(i).epoch() == run.epoch()) {
                into.add(new Piece(segment, run, Math.max(from, ranges.get(i).baseOffset()),
                    Math.min(run.endOffset(), ranges.get(i).endOffset())));
            }
        }
    }
}
