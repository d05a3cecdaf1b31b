package kraftaudit.reader.batch;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Sums that tell whether two copies hold the same batches, without reading them again. The offsets are divided into windows
 * of {@code 2^shift}. The sum of a window adds up a 64-bit mix of base offset, epoch, length and checksum of every sound
 * batch that begins in it. Followers append the leader's batches unchanged. So if both copies hold all offsets of a window,
 * its sums are equal exactly when its batches are equal (apart from a chance of about 1 in 2^64).
 *
 * <p>This would fail if a window counted as covered although a damaged batch in it is missing from the sum. The extents
 * therefore say which offsets the sound batches cover without a gap.
 */
public final class Fingerprints {
    /** If there are more windows than this, neighbours are merged in pairs. */
    static final int WINDOWS_KEPT = 1024;
    private static final int FIRST_SHIFT = 6;

    private final int shift;
    private final List<Window> windows;
    private final List<Extent> extents;
    /** Collected in the same pass. They say nothing about equality. */
    private final Marks marks;

    private Fingerprints(int shift, List<Window> windows, List<Extent> extents, Marks marks) {
        this.marks = marks;
        this.shift = shift;
        this.windows = List.copyOf(windows);
        this.extents = List.copyOf(extents);
    }

    /** Offsets {@code [offset, endOffset)}, and the sum over the batches that begin there. */
    public record Window(long offset, long endOffset, long sum) {
    }

    /** Offsets {@code [offset, endOffset)} without a gap. A batch begins at {@code offset}. */
    public record Extent(long offset, long endOffset) {
    }

    Marks marks() {
        return marks;
    }

    /** Windows in which a batch begins, in ascending order. */
    public List<Window> windows() {
        return windows;
    }

    /** The offsets that the sound batches cover, in ascending order, with gaps between the extents. */
    public List<Extent> extents() {
        return extents;
    }

    /**
     * The first window that both copies hold completely and whose batches differ. If it is empty, windows that one of the
     * copies holds only in part can still differ.
     *
     * @param one   the fingerprints of one copy's segments, in any order
     * @param other those of another copy
     */
    public static Optional<Window> firstDifference(List<Fingerprints> one, List<Fingerprints> other) {
        int shift = Math.max(one.stream().mapToInt(f -> f.shift).max().orElse(FIRST_SHIFT),
                other.stream().mapToInt(f -> f.shift).max().orElse(FIRST_SHIFT));
        Fingerprints a = joined(one, shift);
        Fingerprints b = joined(other, shift);
        int i = 0;
        int j = 0;
        while (i < a.windows.size() || j < b.windows.size()) {
            long next = Math.min(i < a.windows.size() ? a.windows.get(i).offset() : Long.MAX_VALUE,
                    j < b.windows.size() ? b.windows.get(j).offset() : Long.MAX_VALUE);
            long end = windowEnd(next >>> shift, shift);
            long sumA = i < a.windows.size() && a.windows.get(i).offset() == next ? a.windows.get(i++).sum() : 0;
            long sumB = j < b.windows.size() && b.windows.get(j).offset() == next ? b.windows.get(j++).sum() : 0;
            if (sumA != sumB && a.covers(next, end) && b.covers(next, end)) {
                return Optional.of(new Window(next, end, sumA));
            }
        }
        return Optional.empty();
    }

    private static long windowEnd(long index, int shift) {
        long end = index + 1 << shift;
        return end < 0 ? Long.MAX_VALUE : end;
    }

    private boolean covers(long offset, long endOffset) {
        int low = Sorted.first(extents.size(), i -> extents.get(i).endOffset() >= endOffset);
        return low < extents.size() && extents.get(low).offset() <= offset;
    }

    private static Fingerprints joined(List<Fingerprints> parts, int shift) {
        Sums sums = new Sums(shift);
        parts.stream().flatMap(p -> p.windows.stream()).sorted((x, y) -> Long.compare(x.offset(), y.offset()))
                .forEach(w -> sums.addSum(w.offset() >>> shift, w.sum()));
        List<Extent> merged = new ArrayList<>();
        parts.stream().flatMap(p -> p.extents.stream()).sorted((x, y) -> Long.compare(x.offset(), y.offset()))
                .forEach(e -> extend(merged, e));
        return new Fingerprints(shift, sums.windows(), merged, Marks.NONE);
    }

    /** Adds an extent that begins at or after the start of the last one, and joins the two if they touch. */
    private static void extend(List<Extent> extents, Extent next) {
        Extent last = extents.isEmpty() ? null : extents.get(extents.size() - 1);
        if (last != null && next.offset() <= last.endOffset()) {
            extents.set(extents.size() - 1, new Extent(last.offset(), Math.max(last.endOffset(), next.endOffset())));
        } else {
            extents.add(next);
        }
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Fingerprints f && shift == f.shift && windows.equals(f.windows) && extents.equals(f.extents);
    }

    @Override
    public int hashCode() {
        return 31 * windows.hashCode() + extents.hashCode();
    }

    @Override
    public String toString() {
        return windows.size() + " windows of " + (1L << shift) + " offsets over " + extents;
    }

    /** What a batch contributes to the sum of its window. */
    static long mix(long baseOffset, int epoch, int length, int crc) {
        long x = baseOffset * 0x9e3779b97f4a7c15L + epoch * 0xa0761d6478bd642fL ^ ((long) crc << 32 | length);
        return (x ^ x >>> 32) * 0xd6e8feb86659fd93L;
    }

    /** Collects the sums of one file. */
    static final class Builder {
        final Marks marks = new Marks();
        private Sums sums = new Sums(FIRST_SHIFT);
        private final List<Extent> extents = new ArrayList<>();

        /** Adds the sum over some batches that all begin in the window of {@code offset}. */
        void addSum(long offset, long sum) {
            sums.addSum(offset >>> sums.shift, sum);
            while (sums.size > WINDOWS_KEPT) {
                sums = sums.halved();
            }
        }

        /** The exclusive end of the window that contains an offset. Valid until more sums are added. */
        long windowEnd(long offset) {
            return Fingerprints.windowEnd(offset >>> sums.shift, sums.shift);
        }

        /** Records that sound batches cover {@code [offset, endOffset)}. */
        void cover(long offset, long endOffset) {
            int last = extents.size() - 1;
            if (last >= 0 && extents.get(last).endOffset() == offset) {
                extents.set(last, new Extent(extents.get(last).offset(), endOffset));
            } else {
                extents.add(new Extent(offset, endOffset));
            }
        }

        Fingerprints build() {
            List<Extent> merged = new ArrayList<>();
            extents.stream().sorted((x, y) -> Long.compare(x.offset(), y.offset())).forEach(e -> extend(merged, e));
            return new Fingerprints(sums.shift, sums.windows(), merged, marks);
        }
    }

    /** Window numbers in ascending order, and their sums. */
    private static final class Sums {
        private final int shift;
        private long[] indexes = new long[64];
        private long[] values = new long[64];
        private int size;

        Sums(int shift) {
            this.shift = shift;
        }

        void addSum(long index, long sum) {
            int at = size > 0 && indexes[size - 1] == index ? size - 1 : Arrays.binarySearch(indexes, 0, size, index);
            if (at < 0) {
                at = -at - 1;
                if (size == indexes.length) {
                    indexes = Arrays.copyOf(indexes, size * 2);
                    values = Arrays.copyOf(values, size * 2);
                }
                System.arraycopy(indexes, at, indexes, at + 1, size - at);
                System.arraycopy(values, at, values, at + 1, size - at);
                indexes[at] = index;
                values[at] = 0;
                size++;
            }
            values[at] += sum;
        }

        Sums halved() {
            Sums half = new Sums(shift + 1);
            for (int i = 0; i < size; i++) {
                half.addSum(indexes[i] >>> 1, values[i]);
            }
            return half;
        }

        List<Window> windows() {
            List<Window> windows = new ArrayList<>(size);
            for (int i = 0; i < size; i++) {
                windows.add(new Window(indexes[i] << shift, windowEnd(indexes[i], shift), values[i]));
            }
            return windows;
        }
    }
}
