package kraftaudit.reader.archive;

import java.io.BufferedInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.compressors.CompressorStreamFactory;

/** The content of a file that is plain, or compressed with gzip, xz, zstd, bzip2 or lz4. */
public final class Decompressed extends FilterInputStream {
    private static final String GZIP = "\037\213\b";
    private static final Map<String, String> FORMATS = Map.of("\3757zXZ\0", CompressorStreamFactory.XZ, "(\265/\375",
        CompressorStreamFactory.ZSTANDARD, "BZh", CompressorStreamFactory.BZIP2, "\4\"M\030", CompressorStreamFactory.LZ4_FRAMED);
    private static final int LONGEST_SIGNATURE = 6;
    private static final int BUFFER = 1 << 16;
    /** In KiB: enough for xz -9. */
    private static final int MEMORY_LIMIT = 96 << 10;

    private Decompressed(InputStream in) {
        super(in);
    }

    public static InputStream of(Path file) throws IOException {
        return of(Files.newInputStream(file));
    }

    /** Closes the stream if it cannot be decompressed. */
    public static InputStream of(InputStream raw) throws IOException {
        BufferedInputStream in = new BufferedInputStream(raw);
        try {
            in.mark(LONGEST_SIGNATURE);
            String head = new String(in.readNBytes(LONGEST_SIGNATURE), StandardCharsets.ISO_8859_1);
            in.reset();
            if (head.startsWith(GZIP)) {
                return new GZIPInputStream(in, BUFFER);
            }
            for (Map.Entry<String, String> format : FORMATS.entrySet()) {
                if (head.startsWith(format.getKey())) {
                    CompressorStreamFactory factory = new CompressorStreamFactory(true, MEMORY_LIMIT);
                    return new Decompressed(factory.createCompressorInputStream(format.getValue(), in));
                }
            }
            return in;
        } catch (IOException | RuntimeException | LinkageError failure) {
            in.close();
            throw new IOException("cannot be decompressed", failure);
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
