package kraftaudit.written;

import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.compressors.xz.XZCompressorInputStream;

/**
 * The captures in {@code audit/src/test/packed}. Unlike samples, they may hold topic data and logs that Kafka cannot replay.
 */
public final class Captures {
    private static final Path TESTS = Samples.all().resolveSibling("audit/src/test");
    private static final String PACKED = ".tar.xz";
    private static final byte[] HOLE = new byte[1 << 16];

    private Captures() {
    }

    /** The capture with this name, or else the sample. The name can go on with a folder inside the capture. */
    public static Path folder(String name) {
        String first = name.split("/")[0];
        Path archive = TESTS.resolve("packed").resolve(first + PACKED);
        if (Files.isRegularFile(archive)) {
            return unpacked(archive, first).resolveSibling(name);
        }
        return Samples.folder(name);
    }

    /** The contents of any tar.xz, unpacked once for all tests. */
    public static Path unpacked(Path archive) {
        return unpacked(archive, archive.getFileName().toString().replace(PACKED, ""));
    }

    /** The names of all captures, without the samples. */
    public static List<String> names() {
        try (Stream<Path> packed = Files.list(TESTS.resolve("packed"))) {
            return packed.map(path -> path.getFileName().toString().replace(PACKED, "")).sorted().toList();
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    /** Every packed cluster among the fixtures and the samples, as a path from the root of the repository. */
    public static Stream<String> archives() throws IOException {
        Path root = Samples.all().getParent();
        try (Stream<Path> files = Stream.concat(Files.walk(TESTS), Files.walk(Samples.all()))) {
            return files.map(file -> root.relativize(file).toString().replace('\\', '/'))
                .filter(name -> name.endsWith(PACKED) && !name.contains("resources")).sorted().toList().stream();
        }
    }

    private static synchronized Path unpacked(Path archive, String name) {
        try {
            String hash = UUID.nameUUIDFromBytes(Files.readAllBytes(archive)).toString().substring(0, 8);
            Path folder = TESTS.resolveSibling("../target/captures").normalize().resolve(hash).resolve(name);
            if (!Files.isDirectory(folder)) {
                Path unfinished = Files.createTempDirectory(Files.createDirectories(folder.getParent()), name);
                unpack(archive, unfinished);
                publish(unfinished, folder);
            }
            return folder;
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    /** The other test process may have unpacked the same capture meanwhile. */
    private static void publish(Path unfinished, Path folder) throws IOException {
        try {
            Files.move(unfinished, folder);
        } catch (IOException taken) {
            if (!Files.isDirectory(folder)) {
                throw taken;
            }
        }
    }

    /** Unpacks a tar.xz into a folder, with the times of its files. */
    public static void unpack(Path archive, Path folder) throws IOException {
        try (TarArchiveInputStream in = new TarArchiveInputStream(new XZCompressorInputStream(Files.newInputStream(archive)))) {
            for (TarArchiveEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
                Path path = folder.resolve(entry.getName()).normalize();
                if (entry.isDirectory()) {
                    Files.createDirectories(path);
                } else {
                    Files.createDirectories(path.getParent());
                    copyWithHoles(in, entry, Files.createFile(path));
                    Files.setLastModifiedTime(path, entry.getLastModifiedTime());
                }
            }
        }
    }

    /** An index of a running broker is 10 MB of zeros. Those that the archive stores as a hole are not even read. */
    private static void copyWithHoles(InputStream in, TarArchiveEntry entry, Path file) throws IOException {
        long left = entry.getSize();
        if (entry.isSparse()) {
            left = entry.getOrderedSparseHeaders().stream().filter(part -> part.getNumbytes() > 0)
                .mapToLong(part -> part.getOffset() + part.getNumbytes()).max().orElse(0);
        }
        try (RandomAccessFile out = new RandomAccessFile(file.toFile(), "rw")) {
            for (; left > 0; left -= HOLE.length) {
                byte[] block = in.readNBytes((int) Math.min(left, HOLE.length));
                if (Arrays.equals(block, 0, block.length, HOLE, 0, block.length)) {
                    out.seek(out.getFilePointer() + block.length);
                } else {
                    out.write(block);
                }
            }
            in.skipNBytes(entry.getRealSize() - out.getFilePointer());
            out.setLength(entry.getRealSize());
        }
    }
}
