package kraftaudit.reader.capture;

import java.io.BufferedInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Set;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.compressors.CompressorException;
import org.apache.commons.compress.compressors.CompressorStreamFactory;
import org.apache.commons.io.input.BoundedInputStream;

/** The content of a file that is plain, or compressed with gzip, xz, zstd, bzip2 or lz4. */
public final class Decompressed extends FilterInputStream {
    /** The ratio is only checked above this length. */
    public static final long RATIO_FROM = 1L << 30;
    /** The content may be at most this many times as long as the file. */
    public static final int LARGEST_RATIO = 200;

    private static final Set<String> FORMATS = Set.of(CompressorStreamFactory.XZ, CompressorStreamFactory.ZSTANDARD,
        CompressorStreamFactory.BZIP2, CompressorStreamFactory.LZ4_FRAMED);
    private static final int BUFFER = 1 << 16;
    /** In KiB: enough for xz -9. */
    private static final int MEMORY_LIMIT = 96 << 10;


    private final BoundedInputStream packed;
    private final long ratioFrom;
    private long unpacked;

    private Decompressed(InputStream in, BoundedInputStream packed, long ratioFrom) {
        super(in);
        this.packed = packed;
        this.ratioFrom = ratioFrom;
    }

    /** Closes the stream if it cannot be decompressed. */
    public static InputStream of(InputStream raw) throws IOException {
        return of(raw, RATIO_FROM);
    }

    static InputStream of(InputStream raw, long ratioFrom) throws IOException {
        BufferedInputStream in = new BufferedInputStream(raw);
        try {
            String format = format(in);
            boolean isGzip = format.equals(CompressorStreamFactory.GZIP);
            if (!isGzip && !FORMATS.contains(format)) {
                return in;
            }
            BoundedInputStream packed = BoundedInputStream.builder().setInputStream(in).get();
            return new Decompressed(isGzip ? new GZIPInputStream(packed, BUFFER)
                : new CompressorStreamFactory(true, MEMORY_LIMIT).createCompressorInputStream(format, packed), packed, ratioFrom);
        } catch (IOException | RuntimeException | LinkageError failure) {
            in.close();
            throw new IOException("cannot be decompressed", failure);
        }
    }

    private static String format(InputStream in) {
        try {
            return CompressorStreamFactory.detect(in);
        } catch (CompressorException notCompressed) {
            return "";
        }
    }

    /** Whether a stream that {@link #of} returned has the bytes of the file itself. */
    public static boolean isPlain(InputStream in) {
        return in instanceof BufferedInputStream;
    }

    @Override
    public int read(byte[] bytes, int from, int length) throws IOException {
        try {
            return counted(super.read(bytes, from, length));
        } catch (RuntimeException damaged) {
            // The libraries throw many kinds of these for damaged input.
            throw new IOException("cannot be decompressed", damaged);
        }
    }

    private int counted(int count) throws IOException {
        unpacked += Math.max(0, count);
        if (unpacked > ratioFrom && unpacked / LARGEST_RATIO > packed.getCount()) {
            throw new IOException("unpacks to more than " + LARGEST_RATIO + " times its own length; unpack it yourself");
        }
        return count;
    }
}
