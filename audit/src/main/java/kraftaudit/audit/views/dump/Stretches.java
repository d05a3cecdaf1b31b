package kraftaudit.audit.views.dump;

import java.io.IOException;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import kraftaudit.reader.batch.Batches;
import kraftaudit.reader.batch.Damage;
import kraftaudit.reader.batch.Region;
import kraftaudit.reader.batch.Zeros;

/** Cuts a segment or checkpoint into stretches that can be rendered separately. Together they cover the whole file. */
final class Stretches {
    private final Batches batches;
    private long stopAt = Long.MAX_VALUE;
    private boolean stopped;
    private OptionalInt epoch = OptionalInt.empty();
    private boolean afterDamage;

    /** @param batches of a whole file, before the first one */
    Stretches(Batches batches) {
        this.batches = batches;
    }

    /** Neighbouring bytes of the same sort. */
    sealed interface Stretch permits SoundBatches, Unsound {
    }

    /**
     * Sound batches.
     *
     * @param position       position of the first one
     * @param end            position after the last one
     * @param baseOffset     base offset of the first one
     * @param expectedOffset offset expected after what was read before; empty if unknown
     * @param epochBefore    epoch of the previous sound batch; empty if there is none
     * @param resumes        whether there is damage directly before
     */
    record SoundBatches(int position, int end, long baseOffset, OptionalLong expectedOffset, OptionalInt epochBefore,
                        boolean resumes) implements Stretch {
    }

    /**
     * Bytes that are not sound batches.
     *
     * @param region         {@link Damage} or {@link Zeros}
     * @param expectedOffset offset expected after what was read before; empty if unknown
     */
    record Unsound(Region region, OptionalLong expectedOffset) implements Stretch {
    }

    /** Ends before the first sound batch whose base offset is at or above this one. */
    void stopAt(long offset) {
        stopAt = offset;
    }

    /** Begins with the batch that contains an offset; see {@link Batches#skipToOffset}. */
    void skipToOffset(long offset) {
        epoch = batches.skipToOffset(offset);
    }

    /** Begins with the batch that contains a byte of the file. */
    void skipToPosition(long position) {
        epoch = batches.skipToPosition(position);
    }

    /**
     * The next stretch; empty at the end of the file.
     *
     * @param most a stretch of sound batches ends with the batch that reaches this number of bytes
     * @throws IOException if the file became shorter while it was read
     */
    Optional<Stretch> next(int most) throws IOException {
        int from = batches.position();
        int end = from;
        long baseOffset = -1;
        OptionalLong expected = batches.nextOffset();
        OptionalInt epochBefore = epoch;
        while (!stopped && end - from < most && batches.nextBatch()) {
            stopped = batches.baseOffset() >= stopAt;
            if (!stopped) {
                baseOffset = end == from ? batches.baseOffset() : baseOffset;
                end = batches.position();
            }
        }
        if (end > from) {
            epoch = OptionalInt.of(batches.epoch());
            boolean resumes = afterDamage;
            afterDamage = false;
            return Optional.of(new SoundBatches(from, end, baseOffset, expected, epochBefore, resumes));
        }
        Optional<Region> region = stopped ? Optional.empty() : batches.nextRegion();
        afterDamage = true;
        return region.map(unsound -> new Unsound(unsound, expected));
    }
}
