package kraftaudit.reader.archive;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.apache.commons.compress.compressors.gzip.GzipCompressorInputStream;

/**
 * The content of a gzip file with one or more members. {@link java.util.zip.GZIPInputStream} ignores whatever follows the
 * last member. Here it is an error, except for zeros that fill up a block, and for lines of text, such as a message of kubectl.
 */
final class GzipMembers extends InputStream {
    private static final int MAGIC = 0x1f8b;

    private final InputStream file;
    private InputStream member;

    /** @param file must support marks */
    GzipMembers(InputStream file) throws IOException {
        this.file = file;
        this.member = new GzipCompressorInputStream(file);
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] buffer, int from, int length) throws IOException {
        int read = member.read(buffer, from, length);
        while (read < 0 && next()) {
            read = member.read(buffer, from, length);
        }
        return read;
    }

    /** Continues with the next member, if there is one. */
    private boolean next() throws IOException {
        file.mark(2);
        int first = file.read();
        if ((first << 8 | file.read()) == MAGIC) {
            file.reset();
            member = new GzipCompressorInputStream(file);
            return true;
        }
        file.reset();
        byte[] rest = file.readNBytes(Packing.HEAD);
        if (rest.length < Packing.HEAD && new String(rest, StandardCharsets.ISO_8859_1).matches("\0*+[^\0]*\n")) {
            return false;
        }
        for (; rest.length > 0; rest = file.readNBytes(Packing.HEAD)) {
            if (!Arrays.equals(rest, new byte[rest.length])) {
                throw new IOException("unexpected bytes after the end of the gzip data");
            }
        }
        return false;
    }

    @Override
    public void close() throws IOException {
        member.close();
        file.close();
    }
}
