package kraftaudit.reader.capture;

import java.io.BufferedInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Set;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.compressors.CompressorException;
import org.apache.commons.compress.compressors.CompressorStreamFactory;

/** The content of a file that is plain, or compressed with gzip, xz, zstd, bzip2 or lz4. */
public final class Decompressed extends FilterInputStream {
    private static final Set<String> FORMATS = Set.of(CompressorStreamFactory.XZ, CompressorStreamFactory.ZSTANDARD,
        CompressorStreamFactory.BZIP2, CompressorStreamFactory.LZ4_FRAMED);
    private static final int BUFFER = 1 << 16;
    /** In KiB: enough for xz -9. */
    private static final int MEMORY_LIMIT = 96 << 10;

    private Decompressed(InputStream in) {
        super(in);
    }

    /** Closes the stream if it cannot be decompressed. */
    public static InputStream of(InputStream raw) throws IOException {
        BufferedInputStream in = new BufferedInputStream(raw);
        try {
            String format = format(in);
            if (format.equals(CompressorStreamFactory.GZIP)) {
                return new GZIPInputStream(in, BUFFER);
            }
            return FORMATS.contains(format)
                ? new Decompressed(new CompressorStreamFactory(true, MEMORY_LIMIT).createCompressorInputStream(format, in)) : in;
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
            return super.read(bytes, from, length);
        } catch (RuntimeException damaged) {
            // The libraries throw many kinds of these for damaged input.
            throw new IOException("cannot be decompressed", damaged);
        }
    }
}
