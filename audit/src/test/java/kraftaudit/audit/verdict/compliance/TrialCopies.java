package kraftaudit.audit.verdict.compliance;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.junit.jupiter.api.extension.AnnotatedElementContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDirFactory;

/** A capture whose copies and files a test can leave out or destroy. The original files are never changed. */
public final class TrialCopies {
    private static final String LOG = "__cluster_metadata-0";
    /** The indexes of a running node are mostly 10 MB of zeros. They are left out. */
    private static final long LARGE_INDEX = 1 << 20;

    private final Path source;
    private final Path work;
    private final List<Path> files;

    public TrialCopies(Path source, Path work) throws IOException {
        this.source = source;
        this.work = work;
        files = filesIn(source).stream()
            .filter(file -> !file.toString().endsWith("index") || file.toFile().length() < LARGE_INDEX).toList();
    }

    /** Hard links only work within one file system. */
    public static final class BesideCaptures implements TempDirFactory {
        @Override
        public Path createTempDirectory(AnnotatedElementContext element, ExtensionContext test) throws IOException {
            return Files.createTempDirectory(Files.createDirectories(Path.of("target")), "parts");
        }
    }

    private static List<Path> filesIn(Path folder) throws IOException {
        try (Stream<Path> all = Files.walk(folder)) {
            return all.filter(Files::isRegularFile).sorted().toList();
        }
    }

    /** A capture can hold several sets of copies, which are also checked one by one. */
    public static List<Path> setsIn(Path capture) throws IOException {
        try (Stream<Path> folders = Files.walk(capture, 3)) {
            return Stream.concat(Stream.of(capture), folders.filter(folder -> folder.getFileName().toString().matches("node\\d+"))
                .map(Path::getParent)).distinct().sorted().toList();
        }
    }

    /** The log directories that have a metadata log. */
    List<Path> directories() {
        return files.stream().map(Path::getParent).filter(folder -> folder.endsWith(LOG)).map(Path::getParent).distinct()
            .toList();
    }

    public List<Path> textLogs() {
        return files.stream().filter(TrialCopies::isTextLog).toList();
    }

    /** Also the copies of those lines under other names, such as kafkaServer.out. */
    List<Path> allTextLogs() {
        return files.stream().filter(file -> isTextLog(file) || file.getParent().endsWith("logs")).toList();
    }

    /** The folders that hold a log directory, such as those of its node, its month and its capture. */
    Stream<Path> foldersAbove(Path directory) {
        return Stream.iterate(directory.getParent(), folder -> folder.startsWith(source) && !folder.equals(source),
            Path::getParent);
    }

    public static void delete(Path folder) throws IOException {
        for (Path file : filesIn(folder)) {
            Files.delete(file);
        }
    }

    private static boolean isTextLog(Path file) {
        return file.getFileName().toString().matches("(server|controller)\\.log.*");
    }

    /** A new folder with everything else. */
    public Path without(List<Path> leftOut) throws IOException {
        return without(leftOut, false);
    }

    /** The same with hard links, which is faster. Its files must not be changed. */
    public Path linkedWithout(List<Path> leftOut) throws IOException {
        return without(leftOut, true);
    }

    private Path without(List<Path> leftOut, boolean links) throws IOException {
        Path folder = Files.createDirectory(Files.createTempDirectory(work, "trial").resolve("copies"));
        for (Path file : files.stream().filter(one -> leftOut.stream().noneMatch(one::startsWith)).toList()) {
            Path target = folder.resolve(source.relativize(file).toString());
            Files.createDirectories(target.getParent());
            if (links) {
                Files.createLink(target, file);
            } else {
                Files.copy(file, target, StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
        return folder;
    }

    /** The segments, checkpoints, identity files and text logs that are not empty. */
    static List<Path> evidenceIn(Path folder) throws IOException {
        return filesIn(folder).stream().filter(file -> file.toFile().length() > 0 && (file.endsWith("meta.properties")
            || isTextLog(file)
            || file.getParent().endsWith(LOG) && file.toString().matches(".*(\\.log|checkpoint|quorum-state)"))).toList();
    }

    /** Replaces a file by zeros, by random bytes or by nothing, and says which. */
    static String destroy(Path file, Random random) throws IOException {
        String how = List.of("zeroed", "overwritten", "emptied").get(random.nextInt(3));
        byte[] bytes = new byte[how.equals("emptied") ? 0 : (int) Files.size(file)];
        if (how.equals("overwritten")) {
            random.nextBytes(bytes);
        }
        Files.write(file, bytes);
        return how;
    }

    static Path archive(Path folder) throws IOException {
        Path archive = folder.resolveSibling("copies.tar");
        try (TarArchiveOutputStream tar = new TarArchiveOutputStream(Files.newOutputStream(archive))) {
            tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
            for (Path file : filesIn(folder)) {
                tar.putArchiveEntry(tar.createArchiveEntry(file, folder.relativize(file).toString()));
                Files.copy(file, tar);
                tar.closeArchiveEntry();
            }
        }
        return archive;
    }
}
