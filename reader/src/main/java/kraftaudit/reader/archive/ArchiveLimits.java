package kraftaudit.reader.archive;

import kraftaudit.reader.capture.Decompressed;

/**
 * How much one archive may unpack to, together with the archives inside it.
 *
 * @param entries   most files and folders
 * @param bytes     most bytes of all files together
 * @param ratio     all files together may be at most this many times as long as the archive
 * @param ratioFrom the ratio is checked only above this number of bytes
 * @param depth     most archives inside each other, the outer one included
 */
public record ArchiveLimits(int entries, long bytes, int ratio, long ratioFrom, int depth) {
    private static final int DEPTH = 8;

    /** Room for the copies of a large cluster: 200,000 entries, 64 GiB, and above 1 GiB a ratio of 200. */
    public static final ArchiveLimits DEFAULT =
        new ArchiveLimits(200_000, 64L << 30, Decompressed.LARGEST_RATIO, Decompressed.RATIO_FROM);

    public ArchiveLimits {
        if (entries < 1 || bytes < 1 || ratio < 1 || ratioFrom < 0 || depth < 1) {
            throw new IllegalArgumentException("limits too low: " + entries + ", " + bytes + ", " + ratio + ", " + ratioFrom
                + ", " + depth);
        }
    }

    /** Limits with the default depth. */
    public ArchiveLimits(int entries, long bytes, int ratio, long ratioFrom) {
        this(entries, bytes, ratio, ratioFrom, DEPTH);
    }

    /** Bytes that an archive of this length may unpack to. */
    long allowed(long archiveLength) {
        long byRatio = archiveLength > Long.MAX_VALUE / ratio ? Long.MAX_VALUE : archiveLength * ratio;
        return Math.min(bytes, Math.max(ratioFrom, byRatio));
    }
}
