package kraftaudit.reader.capture;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import kraftaudit.reader.stored.StoredFiles;
import kraftaudit.reader.text.ByteOrderMarks;

/** What happens to a binary file that is copied as text. Neither kind can be undone with certainty. */
public enum TransitDamage {
    LINE_ENDS("a terminal or a transfer in text mode changed its line ends to CRLF; copy it again in binary mode, without -t "
        + "for ssh, docker or kubectl"),
    ENCODING("it was saved as text with a byte order mark, like the UTF-16 that > writes in PowerShell; copy it again with scp "
        + "or kubectl cp, or redirect in cmd.exe");

    private static final int EXAMINED = 1 << 20;
    private static final int BLOCK = 4096;
    /** The offset and the length, with which a batch begins. */
    private static final int FRAME = Long.BYTES + Integer.BYTES;
    private static final Set<FileKind> OF_BATCHES = Set.of(FileKind.SEGMENT, FileKind.CHECKPOINT, FileKind.ZERO_CHECKPOINT,
        FileKind.BOOTSTRAP_CHECKPOINT);

    private final String description;

    TransitDamage(String description) {
        this.description = description;
    }

    /** The cause, and how to copy the file again. */
    public String description() {
        return "damaged in transit: " + description;
    }

    /** The damage that a binary file shows signs of. A short sound file can show them too, so this only explains a fault. */
    public static Optional<TransitDamage> signs(Path file) {
        try (InputStream in = StoredFiles.open(file)) {
            byte[] block = in.readNBytes(BLOCK);
            if (ByteOrderMarks.of(block).isPresent()) {
                return Optional.of(ENCODING);
            }
            boolean lineEnd = false;
            byte before = 0;
            for (int seen = 0; block.length > 0 && seen < EXAMINED; seen += BLOCK) {
                for (byte next : block) {
                    if (next == '\n' && before != '\r') {
                        return Optional.empty();
                    }
                    lineEnd |= next == '\n';
                    before = next;
                }
                block = in.readNBytes(BLOCK);
            }
            return lineEnd ? Optional.of(LINE_ENDS) : Optional.empty();
        } catch (IOException reportedWhenItIsRead) {
            return Optional.empty();
        }
    }

    /** Marks segments and checkpoints with such damage as unreadable: their faults say nothing about the node's disk. */
    public static Capture setAside(Capture capture) {
        return new Capture(capture.directories().stream().map(directory -> new LogDirectory(directory.label(),
            directory.files().stream().map(TransitDamage::setAside).toList())).toList(), capture.others());
    }

    private static CapturedFile setAside(CapturedFile file) {
        return !OF_BATCHES.contains(file.kind()) ? file : signs(file.path()).filter(damage -> !lengthsAddUp(file))
            .map(damage -> file.as(FileKind.UNREADABLE, damage.description())).orElse(file);
    }

    /** Whether the lengths of the batches lead to the end of the file. Then no byte was inserted. */
    private static boolean lengthsAddUp(CapturedFile file) {
        try (InputStream in = new BufferedInputStream(StoredFiles.open(file.path()))) {
            for (byte[] frame = in.readNBytes(FRAME); frame.length > 0; frame = in.readNBytes(FRAME)) {
                int length = frame.length < FRAME ? 0 : ByteBuffer.wrap(frame).getInt(Long.BYTES);
                if (length <= 0) {
                    return false;
                }
                in.skipNBytes(length);
            }
            return true;
        } catch (IOException unreadable) {
            return false;
        }
    }
}
