package kraftaudit.audit.verdict.compliance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import kraftaudit.audit.cli.Main;
import kraftaudit.audit.cli.Ran;
import kraftaudit.written.NodeDirectory;
import kraftaudit.written.Samples;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Archives whose repeated bytes are stored once give the answers of their folders. Our own faults are not blamed on them. */
class DailyArchivesTest {
    private static final String SEGMENT = "__cluster_metadata-0/00000000000000000000.log";
    private static final int NO_OP_BYTES = 72;
    private static final int ADDED_BATCHES = 4000;

    @TempDir
    private Path folder;

    @Test
    void aDamagedCopyIsNoRepeatOfTheIntactOne() throws Exception {
        twoDays(true);
        assertEquals("FAIL", Ran.run("check", "--format", "json", path("folders")).json().get("verdict").asString());
        assertEquals("FAIL", Ran.run("check", "--format", "json", path("archives")).json().get("verdict").asString());
    }

    @Test
    void verifyHashesTheRealBytes() throws Exception {
        twoDays(true);
        Ran.run("audit", "--output", path("case"), path("archives"));
        Ran verified = Ran.run("verify", path("case"), path("archives"));
        assertEquals(0, verified.code(), verified.out());
    }

    @Slow
    @Test
    void aFullTemporaryFolderIsAnErrorAndNoVerdict() throws Exception {
        twoDays(false);
        Process check = new ProcessBuilder("sh", "-c", "ulimit -f 200; exec \"$@\"", "sh",
            Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-XX:TieredStopAtLevel=1", "-cp",
            System.getProperty("java.class.path"), Main.class.getName(), "check", path("archives")).redirectErrorStream(true)
            .start();
        String said = new String(check.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(3, check.waitFor(), said);
        assertTrue(said.contains("TMPDIR"), said);
        assertFalse(said.contains("damaged"), said);
    }

    @Test
    void lostAndFoundIsNoCluster() throws Exception {
        Samples.copy(Samples.folder("static-3.9"), folder.resolve("production"));
        Files.createDirectory(folder.resolve("lost+found"));
        assertEquals(1, Ran.run("check", "--each", "--format", "json", path("")).json().get("clusters").size());
    }

    @Test
    void filesWithoutContentsAreNoReadableLog() {
        byte[] empty = {};
        new NodeDirectory().file("meta.properties", empty).file("bootstrap.checkpoint", empty).inLog("quorum-state", empty)
            .segment(0).write(folder.resolve("data"));
        assertEquals(3, Ran.run("check", path("data")).code());
        assertEquals(3, Ran.run("voters", path("data")).code());
    }

    private String path(String name) {
        return folder.resolve(name).toString();
    }

    private void twoDays(boolean firstIsDamaged) throws IOException {
        day("2026-12-26", firstIsDamaged);
        day("2026-12-27", false);
    }

    /** Repeats the sample's last batch until the segment is long enough to be shared. No checksum covers a batch's offset. */
    private void day(String date, boolean damaged) throws IOException {
        NodeDirectory node = NodeDirectory.read(Samples.folder("cluster-id-at-format").resolve("node1"));
        byte[] sample = node.bytes(SEGMENT);
        int last = sample.length - NO_OP_BYTES;
        ByteBuffer log = ByteBuffer.allocate(sample.length + ADDED_BATCHES * NO_OP_BYTES).put(sample);
        for (int added = 1; added <= ADDED_BATCHES; added++) {
            log.putLong(log.getLong(last) + added).put(sample, last + Long.BYTES, NO_OP_BYTES - Long.BYTES);
        }
        if (damaged) {
            log.array()[sample.length + ADDED_BATCHES / 2 * NO_OP_BYTES - 1] ^= 1;
        }
        Path data = folder.resolve("folders").resolve(date).resolve("node1");
        node.file(SEGMENT, log.array()).write(data);
        Path archive = Files.createDirectories(folder.resolve("archives").resolve(date)).resolve("node1.zip");
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(archive)); Stream<Path> files = Files.walk(data)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                zip.putNextEntry(new ZipEntry("node1/" + data.relativize(file)));
                Files.copy(file, zip);
            }
        }
    }
}
