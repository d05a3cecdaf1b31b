package kraftaudit.audit.judge.play;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import kraftaudit.audit.cli.InProcess;
import kraftaudit.audit.judge.Truth;
import kraftaudit.audit.judge.Truth.Logs;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;

/**
 * Copies a node with the default {@code collect}. Its other two archives are made from that one, by putting in the whole text
 * logs as {@code collect --logs} does, and by leaving them out. So the three differ in nothing else.
 *
 * <p>{@code Captures FOLDER...} makes the short logs of these histories again from their whole ones. That is needed when
 * {@code collect} has learnt to keep other lines.
 */
public record Captures(Path history) {
    /** @param path relative to the folder of its node */
    private record Entry(Path path, FileTime modified, byte[] content) {
        boolean isLog() {
            return path.startsWith("logs");
        }
    }

    public static void main(String[] folders) throws IOException {
        for (String folder : folders) {
            for (Path history : Truth.historiesIn(Path.of(folder))) {
                try (Stream<Path> archives = Files.list(Logs.WHOLE.in(history))) {
                    for (Path archive : archives.toList()) {
                        new Captures(history).shorten(Files.readAllBytes(archive));
                    }
                }
            }
        }
    }

    void add(Path node) throws IOException {
        byte[] archive = collect(node, node.resolve("server.properties"));
        List<Entry> logs = new ArrayList<>();
        try (Stream<Path> files = Files.list(node.resolve("logs"))) {
            for (Path log : files.sorted().toList()) {
                logs.add(new Entry(node.relativize(log), Files.getLastModifiedTime(log), Files.readAllBytes(log)));
            }
        }
        Files.write(archiveOf(node, Logs.SHORT), archive);
        write(archive, logs, Logs.WHOLE);
        write(archive, List.of(), Logs.NONE);
    }

    private void shorten(byte[] whole) throws IOException {
        Path work = Files.createTempDirectory("kafka");
        Path node = work.resolve(nodeOf(whole).getFileName());
        for (Entry entry : entriesOf(whole)) {
            Path file = node.resolve(entry.path());
            Files.createDirectories(file.getParent());
            Files.setLastModifiedTime(Files.write(file, entry.content()), entry.modified());
        }
        // An archive has the settings and the notes of collect in the log directory, where a node has neither.
        Path settings = Files.move(node.resolve("data/server.properties"), node.resolve("server.properties"));
        Files.delete(node.resolve("data/kraft-audit-collect.txt"));
        Files.deleteIfExists(node.resolve("data/kraft-audit-partitions.txt"));
        List<Entry> logs = entriesOf(collect(node, settings)).stream().filter(Entry::isLog).toList();
        if (logs.isEmpty()) {
            throw new IllegalStateException("collect found no text log in " + node);
        }
        write(whole, logs, Logs.SHORT);
        Player.delete(work);
    }

    private static byte[] collect(Path node, Path settings) {
        ByteArrayOutputStream archive = new ByteArrayOutputStream();
        StringWriter said = new StringWriter();
        if (InProcess.writeTo(archive, new PrintWriter(said), "collect", node.resolve("data").toString(), settings.toString())
            != 0) {
            throw new Spoiled("collect failed: " + said.toString().strip());
        }
        return archive.toByteArray();
    }

    private Path archiveOf(Path node, Logs logs) throws IOException {
        return Files.createDirectories(logs.in(history)).resolve(node.getFileName() + ".tar");
    }

    /** Where the node was. An archive begins with a file of its log directory. */
    private static Path nodeOf(byte[] archive) throws IOException {
        try (TarArchiveInputStream in = new TarArchiveInputStream(new ByteArrayInputStream(archive))) {
            return Path.of(in.getNextEntry().getName().replaceFirst("(.*node\\d+)/data/.*", "$1"));
        }
    }

    private static List<Entry> entriesOf(byte[] archive) throws IOException {
        Path node = nodeOf(archive);
        List<Entry> entries = new ArrayList<>();
        try (TarArchiveInputStream in = new TarArchiveInputStream(new ByteArrayInputStream(archive))) {
            for (TarArchiveEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
                entries.add(new Entry(node.relativize(Path.of(entry.getName())), entry.getLastModifiedTime(), in.readAllBytes()));
            }
        }
        return entries;
    }

    /** Writes the archive with other text logs. */
    private void write(byte[] archive, List<Entry> logs, Logs kind) throws IOException {
        Path node = nodeOf(archive);
        try (TarArchiveOutputStream out = new TarArchiveOutputStream(Files.newOutputStream(archiveOf(node, kind)))) {
            out.setLongFileMode(TarArchiveOutputStream.LONGFILE_GNU);
            for (Entry entry : Stream.concat(entriesOf(archive).stream().filter(one -> !one.isLog()), logs.stream()).toList()) {
                TarArchiveEntry header = new TarArchiveEntry(node.resolve(entry.path()).toString());
                header.setModTime(entry.modified());
                header.setSize(entry.content().length);
                out.putArchiveEntry(header);
                out.write(entry.content());
                out.closeArchiveEntry();
            }
        }
    }
}
