package kraftaudit.reader.archive;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.zip.ZipFile;
import kraftaudit.reader.ArchiveRefused;
import kraftaudit.reader.capture.FileNames;
import kraftaudit.reader.capture.TransitDamage;
import kraftaudit.reader.text.ByteOrderMarks;

/** A file that may be an archive, opened past any banner and compression. */
final class PackedFile implements AutoCloseable {
    /** A download or a second tool sometimes compresses again. */
    private static final int MOST_LAYERS = 3;
    private static final Pattern PROGRAM_OR_DOCUMENT = Pattern.compile("(?is).*\\.(jar|war|docx|xlsx|pptx|od[tsp])");
    private static final Pattern COMPRESSED_TEXT = Pattern.compile("(?is).*\\.(log|out|txt)([._-][0-9._-]*)?\\.[a-z0-9]+");

    private final Path file;
    private BufferedInputStream in;
    private boolean wrapped;
    private byte[] head = {};

    private PackedFile(Path file) throws IOException {
        this.file = file;
        this.in = new BufferedInputStream(Files.newInputStream(file), Packing.HEAD);
    }

    /** Whether a file has the name or the content of an archive, sound or not. */
    static boolean isArchive(Path file, String name) {
        if (FileNames.isArchive(name)) {
            return true;
        }
        if (FileNames.jarVersion(name).isPresent()) {
            return false;
        }
        try (PackedFile packed = new PackedFile(file)) {
            try {
                return packed.open().isPresent() || Packing.isRecoded(packed.head);
            } catch (IOException | RuntimeException damaged) {
                return packed.wrapped && !COMPRESSED_TEXT.matcher(name).matches();
            }
        } catch (IOException unreadable) {
            return false;
        }
    }

    /** Whether this is a zip only in form, as the hundred jars of a Kafka installation are. Its names show that. */
    static boolean isProgramOrDocument(Path file, String name) {
        if (!PROGRAM_OR_DOCUMENT.matcher(name).matches()) {
            return false;
        }
        try (ZipFile zip = new ZipFile(file.toFile())) {
            return zip.stream().map(entry -> entry.getName().substring(entry.getName().lastIndexOf('/') + 1))
                .noneMatch(own -> !own.endsWith(".class") && (FileNames.isRead(own) || FileNames.isArchive(own)));
        } catch (IOException | RuntimeException damaged) {
            return false;
        }
    }

    static void unpack(Path file, UnpackedFolder target) throws ArchiveRefused {
        try (PackedFile packed = new PackedFile(file)) {
            countAhead(file, target.budget().limits());
            packed.unpack(packed.format(), target);
            target.finish();
        } catch (IOException failure) {
            throw new ArchiveRefused(TransitDamage.signs(file).map(TransitDamage::description)
                .orElse(ArchiveRefused.reason(failure)));
        } catch (RuntimeException hostile) {
            // The libraries throw many kinds of these for bytes that are not an archive.
            throw new ArchiveRefused("damaged: " + hostile.getClass().getSimpleName());
        }
    }

    private static void countAhead(Path file, ArchiveLimits limits) throws ArchiveRefused, IOException {
        try (PackedFile packed = new PackedFile(file)) {
            if (packed.format() == Packing.TAR) {
                TarEntries.countAhead(packed.in, limits);
            }
        }
    }

    private void unpack(Packing packing, UnpackedFolder target) throws ArchiveRefused, IOException {
        switch (packing) {
            case TAR -> TarEntries.unpack(in, target, TransitDamage.signs(file).isPresent());
            case ZIP -> ZipEntries.unpack(wrapped ? target.spool(in) : file, target);
            case SEVEN_Z -> SevenZipEntries.unpack(wrapped ? target.spool(in) : file, target);
            default -> throw new ArchiveRefused(packing.isCompression()
                ? "compressed more than " + MOST_LAYERS + " times; unpack it first" : "a RAR archive; unpack it first");
        }
    }

    private Packing format() throws ArchiveRefused, IOException {
        try {
            return open().orElseThrow(this::noArchive);
        } catch (IOException failure) {
            throw new IOException("cannot be unpacked: " + ArchiveRefused.reason(failure), failure);
        }
    }

    private Optional<Packing> open() throws IOException {
        for (int layers = 0; true; layers++) {
            head = Packing.peek(in);
            Optional<Packing.Start> start = Packing.find(head);
            if (start.isEmpty()) {
                return Optional.empty();
            }
            Packing packing = start.get().packing();
            in.skipNBytes(start.get().position());
            wrapped |= start.get().position() > 0 || packing.isCompression();
            if (!packing.isCompression() || layers == MOST_LAYERS) {
                return Optional.of(packing);
            }
            in = packing.decompress(in);
        }
    }

    private ArchiveRefused noArchive() {
        if (head.length == 0) {
            return new ArchiveRefused("an empty file: the command that wrote it may have failed; copy it again");
        }
        if (head.length < Packing.HEAD && Arrays.equals(head, new byte[head.length])) {
            return new ArchiveRefused(UnpackedFolder.EMPTY);
        }
        return new ArchiveRefused(ByteOrderMarks.of(head).isPresent() ? TransitDamage.ENCODING.description()
            : wrapped ? "a compressed file, but not an archive; unpack it first" : "not a zip, 7z or tar");
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
