package kraftaudit.audit.remedy;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.util.HexFormat;
import java.util.List;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.stored.StoredFiles;

/**
 * A file that a step needs beside the script. It can hold records of the metadata log, and so credentials.
 *
 * @param checksum CRC-32C of the content in hexadecimal digits; empty if the step does not check it
 * @param copied   the parts of captured files with which it begins
 * @param added    the bytes that follow them
 */
public record Attachment(String name, String checksum, List<Slice> copied, ByteBuffer added) {
    public Attachment {
        copied = List.copyOf(copied);
        added = added.asReadOnlyBuffer();
    }

    /** The bytes {@code [from, to)} of a file. */
    public record Slice(CapturedFile file, long from, long to) {
        public long length() {
            return to - from;
        }
    }

    /** Its name contains its checksum, so that no step can take the file of another plan for its own. */
    public static Attachment of(String prefix, List<Slice> copied, ByteBuffer added) {
        try (CheckedOutputStream out = new CheckedOutputStream(OutputStream.nullOutputStream(), new CRC32C())) {
            new Attachment(prefix, "", copied, added).writeTo(out);
            String checksum = HexFormat.of().toHexDigits((int) out.getChecksum().getValue());
            return new Attachment(prefix + "-" + checksum + ".records", checksum, copied, added);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    /** Plans compare their tasks often, and the added bytes can be many. */
    @Override
    public int hashCode() {
        return name.hashCode();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Attachment that && name.equals(that.name) && checksum.equals(that.checksum)
            && copied.equals(that.copied) && added.equals(that.added);
    }

    public long copiedLength() {
        return copied.stream().mapToLong(Slice::length).sum();
    }

    public void writeTo(OutputStream out) throws IOException {
        byte[] block = new byte[1 << 16];
        for (Slice slice : copied) {
            try (InputStream file = StoredFiles.open(slice.file().path())) {
                long at = file.skip(slice.from());
                while (at < slice.to()) {
                    int count = at < slice.from() ? -1 : file.read(block, 0, (int) Math.min(block.length, slice.to() - at));
                    if (count <= 0) {
                        throw new IOException(slice.file().name() + " became shorter while it was read");
                    }
                    out.write(block, 0, count);
                    at += count;
                }
            }
        }
        Channels.newChannel(out).write(added.duplicate());
    }
}
