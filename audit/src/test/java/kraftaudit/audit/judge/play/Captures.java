package kraftaudit.audit.judge.play;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import kraftaudit.audit.cli.InProcess;
import kraftaudit.audit.judge.Truth.Logs;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;

/**
 * Copies a node with the default {@code collect}. Its other two archives are made from that one, by putting in the whole text
 * logs as {@code collect --logs} does, and by leaving them out. So the three differ in nothing else.
 */
record Captures(Path history) {
    void add(Path node) throws IOException {
        ByteArrayOutputStream archive = new ByteArrayOutputStream();
        StringWriter said = new StringWriter();
        if (InProcess.writeTo(archive, new PrintWriter(said), "collect", node.resolve("data").toString(),
            node.resolve("server.properties").toString()) != 0) {
            throw new Spoiled("collect failed: " + said.toString().strip());
        }
        Files.write(archiveOf(node, Logs.SHORT), archive.toByteArray());
        try (Stream<Path> logs = Files.list(node.resolve("logs"))) {
            replaceLogs(archive.toByteArray(), node, logs.sorted().toList(), archiveOf(node, Logs.WHOLE));
        }
        replaceLogs(archive.toByteArray(), node, List.of(), archiveOf(node, Logs.NONE));
    }

    private Path archiveOf(Path node, Logs logs) throws IOException {
        return Files.createDirectories(logs.in(history)).resolve(node.getFileName() + ".tar");
    }

    private static void replaceLogs(byte[] archive, Path node, List<Path> logs, Path target) throws IOException {
        try (TarArchiveInputStream in = new TarArchiveInputStream(new ByteArrayInputStream(archive));
            TarArchiveOutputStream out = new TarArchiveOutputStream(Files.newOutputStream(target))) {
            out.setLongFileMode(TarArchiveOutputStream.LONGFILE_GNU);
            for (TarArchiveEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
                if (!entry.getName().contains(node.getFileName() + "/logs/")) {
                    put(out, entry.getName(), entry.getModTime().getTime(), in.readAllBytes());
                }
            }
            for (Path log : logs) {
                put(out, log.toString(), Files.getLastModifiedTime(log).toMillis(), Files.readAllBytes(log));
            }
        }
    }

    private static void put(TarArchiveOutputStream out, String name, long modifiedMs, byte[] content) throws IOException {
        TarArchiveEntry entry = new TarArchiveEntry(name);
        entry.setModTime(modifiedMs - modifiedMs % 1000);
        entry.setSize(content.length);
        out.putArchiveEntry(entry);
        out.write(content);
        out.closeArchiveEntry();
    }
}
