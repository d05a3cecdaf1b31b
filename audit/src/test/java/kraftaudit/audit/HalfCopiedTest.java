package kraftaudit.audit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import kraftaudit.audit.cli.InProcess;
import kraftaudit.written.Samples;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What goes wrong when people copy files in a hurry. None of it may pass as a clean capture. */
class HalfCopiedTest {
    private static final String SEGMENT = "__cluster_metadata-0/00000000000000000000.log";

    @TempDir
    private Path folder;

    private static String run(int code, Object... args) {
        StringWriter out = new StringWriter();
        assertEquals(code, InProcess.run(Arrays.stream(args).map(Object::toString).toArray(String[]::new),
            new PrintWriter(out), new PrintWriter(out)), out::toString);
        return out.toString().replaceAll("\\s+", " ");
    }

    private void copy(String sample, String... nodes) throws IOException {
        for (String node : nodes) {
            Path from = Samples.folder(sample).resolve(node);
            List<Path> files;
            try (Stream<Path> walk = Files.walk(from)) {
                files = walk.filter(Files::isRegularFile).toList();
            }
            for (Path file : files) {
                Path to = folder.resolve(node).resolve(from.relativize(file).toString());
                Files.createDirectories(to.getParent());
                Files.copy(file, to);
            }
        }
    }

    /** The last batch is torn, and the files beside it show that the log went on for another 60 records. */
    @Test
    void aLogThatWasCutWithinABatch() throws Exception {
        copy("reconfiguration", "node1", "node2");
        cut("node1", 5000);
        cut("node2", 5000);
        assertTrue(run(1, "audit", folder).contains("show that it continued up to at least offset 118"));
        assertTrue(run(0, "recover", folder, "--voters", "1", "--plan").contains("MAY BE LOST"));
    }

    /** Kafka's offset index of node 2 ends with offset 101. */
    @Test
    void onlyTheIndexShowsThatTheLogWentOn() throws Exception {
        copy("reconfiguration", "node2");
        cut("node2", 6268);
        delete("node2", "{*.snapshot,*.timeindex,leader-epoch-checkpoint}");
        String shown = "00000000000000000000.index shows that it continued up to at least offset 102";
        assertTrue(run(1, "audit", folder).contains(shown));
        assertTrue(run(0, "voters", folder).contains("the end of the log is missing"));
        assertTrue(run(0, "compare", folder).contains("NOT YET: the copy of node2 is cut short"));
        Files.write(folder.resolve("node2").resolve(SEGMENT.replace(".log", ".index")), new byte[800], StandardOpenOption.APPEND);
        assertTrue(run(0, "audit", folder).contains(shown), "an open index keeps truncated entries, so it is only a note");
    }

    /** Kafka's time index of node 2 ends with its last record, 59. */
    @Test
    void onlyTheTimeIndexShowsThatTheLogWentOn() throws Exception {
        copy("static-3.9", "node2");
        cut("node2", 4586 - 72);
        delete("node2", "*.snapshot");
        assertTrue(run(1, "audit", folder).contains(".timeindex shows that it continued up to at least offset 60"));
    }

    /** Everything is from the end of epoch 1, except for quorum-state. */
    @Test
    void onlyQuorumStateShowsALaterLeader() throws Exception {
        for (String node : List.of("node1", "node2", "node3")) {
            copy("reconfiguration", node);
            cut(node, 6268);
            delete(node, "{*.snapshot,*index,leader-epoch-checkpoint}");
        }
        String report = run(0, "audit", "--stopped", folder);
        assertTrue(report.startsWith("UNCERTAIN Controller 2 led epoch 2, but the files contain no record of that epoch."),
            report);
        assertTrue(report.contains("could not finish 1 check (E09)"), report);
        assertTrue(run(0, "audit", "--stopped", "--details", folder).contains("Undecided epoch 2, rule E09"));
        assertTrue(run(0, "recover", folder, "--voters", "1", "--plan").contains("MAY BE LOST"));
    }

    /** Leader 3 committed 17 records with node 2, whose copy only shows that it followed 3. */
    @Test
    void aFollowerWithoutItsEpochsMayHaveHadMore() throws Exception {
        copy("lost-voter-change", "node1", "node2", "node4");
        cut("node2", 4446);
        delete("node2", "{*.snapshot,*index,leader-epoch-checkpoint}");
        assertTrue(run(0, "audit", "--stopped", folder).contains("may have later records: controller 3 led epoch 3"));
        assertTrue(run(0, "recover", folder, "--voters", "1", "--plan").contains("MAY BE LOST"));
    }

    @Test
    void recordsBehindDamageAreNotMissing() throws Exception {
        copy("lost-voter-change", "node1", "node3");
        byte[] log = Files.readAllBytes(folder.resolve("node3").resolve(SEGMENT));
        log[4445] ^= 1;
        Files.write(folder.resolve("node3").resolve(SEGMENT), log);
        String report = run(1, "audit", folder);
        assertTrue(report.contains("may have later records: node3 has a later epoch after a break"), report);
        assertFalse(report.contains("the files contain no record of that epoch"), report);
    }

    @Test
    void twoLogsAreCutAtTheSameByte() throws Exception {
        for (String node : List.of("node1", "node2")) {
            copy("unclean-stop", node);
            cut(node, 4700);
            delete(node, "{*.snapshot,*index,leader-epoch-checkpoint}");
        }
        assertTrue(run(0, "audit", folder).matches("UNCERTAIN Part of the metadata log of .* may be missing from the files that "
            + "you copied\\. Controller 2 has a similar problem\\..* Why The log ends at offset .*"));
    }

    @Test
    void theFirstSegmentIsGoneWithItsIndexes() throws Exception {
        copy("snapshots", "node1");
        delete("node1", "00000000000000000000.*");
        assertTrue(run(0, "audit", folder).contains("The log begins at offset 167, but Kafka has not cleaned up 3 checkpoints"));
    }

    @Test
    void aLinkInPlaceOfAVoter() throws Exception {
        copy("reconfiguration", "node1", "node3");
        Files.createSymbolicLink(folder.resolve("second"), Samples.folder("reconfiguration").resolve("node2"));
        assertTrue(run(1, "audit", folder).startsWith("AT RISK Not read: second (symbolic link: not followed)."));
        copy("reconfiguration", "node2");
        String whole = run(0, "audit", folder);
        assertTrue(whole.contains("metadata logs of both voters") && !whole.contains("Not read"), "every voter is here");
    }

    private void delete(String node, String glob) throws IOException {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder.resolve(node).resolve(SEGMENT).getParent(), glob)) {
            for (Path file : files) {
                Files.delete(file);
            }
        }
    }

    private void cut(String node, int length) throws IOException {
        try (FileChannel log = FileChannel.open(folder.resolve(node).resolve(SEGMENT), StandardOpenOption.WRITE)) {
            log.truncate(length);
        }
    }

    /** The live quorum had reached 77; all three logs end between two batches, at 61. */
    @Test
    void recordsBelowANotedHighWatermarkAreInNoCopy() throws Exception {
        copy("unclean-stop", "node1", "node2", "node3");
        for (String node : List.of("node1", "node2", "node3")) {
            cut(node, 4728);
        }
        String report = run(1, "audit", "--high-watermark", "77@1", folder);
        assertTrue(report.matches("ACT NOW Committed records are missing .* records 61 to 76: in no copy here.*"), report);
        String branch = run(1, "audit", "--high-watermark", "56@3", Samples.folder("lost-voter-change").resolve("node1"));
        assertTrue(branch.matches("ACT NOW Committed records are missing .* 55: in no copy here: it was written in epoch 3.*"),
            branch);
    }

    /** Node 2 led epoch 2 from offset 76 on. */
    @Test
    void theDiskOfALeaderIsOlderThanItsEpoch() throws Exception {
        copy("reconfiguration", "node1", "node2", "node3");
        cut("node2", 6268);
        Path log = folder.resolve("node2/__cluster_metadata-0");
        delete("node2", "*{snapshot,index}");
        Files.writeString(log.resolve("leader-epoch-checkpoint"), "0\n1\n1 0\n");
        assertTrue(run(1, "audit", "--stopped", folder).contains("The log ends at offset 76, but node 2 led epoch 2"));
        assertFalse(run(0, "audit", folder).contains("led epoch"), "a running node can have been copied before it was elected");
    }

    /** Their leader-epoch-checkpoint still has epoch 3, in which node 1 lost its last records. */
    @Test
    void noCopyHasTheLastEpoch() throws Exception {
        copy("lost-voter-change", "node1", "node2", "node3", "node4");
        cut("node2", 4446);
        cut("node3", 4446);
        String report = run(1, "audit", folder);
        assertTrue(report.contains("Do NOT recover yet"), report);
        assertTrue(report.contains("later records: leader-epoch-checkpoint in node2 and node3 shows that epoch 3 began at offset "
            + "52"),
            report);
        assertFalse(report.contains("--high-watermark"), "58@1 would prove the lost records: " + report);
    }

    @Test
    void logsAlone() throws Exception {
        copy("reconfiguration", "node1");
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.filter(file -> Files.isRegularFile(file) && !file.toString().endsWith(".log")).toList()) {
                Files.delete(file);
            }
        }
        String report = run(1, "audit", folder);
        assertTrue(report.contains("not include meta.properties") && report.contains("not include quorum-state"), report);
    }

    @Test
    void anEmptyFolderAndNoMajority() throws Exception {
        copy("reconfiguration", "node1");
        String alone = run(0, "audit", folder);
        assertTrue(alone.startsWith("UNCERTAIN Broker 11 is still down"), alone);
        assertTrue(alone.contains("UNCERTAIN The audit needs files from a majority of the voters"), alone);
        Files.createDirectory(folder.resolve("node2"));
        String report = run(1, "audit", folder);
        assertTrue(report.startsWith("AT RISK Not read: node2 (empty folder"), report);
        assertTrue(report.contains("The audit needs files from a majority of the voters"), report);
        assertTrue(report.contains("node2 (empty folder: nothing was copied to it)"), report);
    }

    /** The log begins at offset 322, after the first outage. */
    @Test
    void aLogThatBeginsLateSaysNothingAboutTheTimeBefore() throws Exception {
        copy("night-of-trouble", "node2");
        Path log = folder.resolve(SEGMENT.replaceFirst("^", "node2/"));
        byte[] bytes = Files.readAllBytes(log);
        int from = 0;
        while (ByteBuffer.wrap(bytes).getLong(from) < 322) {
            from += 12 + ByteBuffer.wrap(bytes).getInt(from + 8);
        }
        int to = from;
        while (ByteBuffer.wrap(bytes).getLong(to) < 415) {
            to += 12 + ByteBuffer.wrap(bytes).getInt(to + 8);
        }
        Files.delete(log);
        Files.write(log.resolveSibling("00000000000000000322.log"), Arrays.copyOfRange(bytes, from, to));
        String report = run(1, "audit", "--details", folder);
        assertTrue(report.contains("no gap here the metadata log shows no partition without a leader")
            && report.contains("Examined 2026-12-17 09:1"),
            report);
    }

    @Test
    void compressedLogs() throws Exception {
        copy("lost-voter-change", "node1", "node2", "node3", "node4");
        for (String node : List.of("node2", "node3")) {
            Path log = folder.resolve(node).resolve(SEGMENT);
            try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(log.resolveSibling(log.getFileName() + ".gz")))) {
                Files.copy(log, out);
            }
            Files.delete(log);
        }
        String report = run(1, "audit", folder);
        assertTrue(report.startsWith("AT RISK Not read: node2/" + SEGMENT + ".gz (a compressed "), report);
        assertTrue(report.contains("may have later records: the logs of node2 and node3 were not read, and may hold more"),
            report);
    }

    /** As {@code collect} writes them, one for each node. */
    @Test
    void archivesInAFolder() throws Exception {
        copy("lost-voter-change", "node1");
        tar("node2");
        tar("node3");
        assertTrue(run(1, "audit", folder).startsWith("LOST The change that added controller 4 as a voter was lost"));
    }

    @Test
    void anArchiveThatWasCutBetweenTwoEntries() throws Exception {
        Path whole = tar("node2");
        byte[] bytes = Files.readAllBytes(whole);
        int end = bytes.length;
        while (bytes[end - 1] == 0) {
            end--;
        }
        Path cut = Files.write(folder.resolve("cut.tar"), Arrays.copyOf(bytes, (end + 511) / 512 * 512));
        assertTrue(run(3, "audit", cut).contains("the end is missing"));
    }

    @Test
    void aVoterWithoutItsMetadataFolder() throws Exception {
        copy("reconfiguration", "node1", "node3");
        Files.createDirectories(folder.resolve("node2"));
        Files.copy(Samples.folder("reconfiguration").resolve("node2/meta.properties"), folder.resolve("node2/meta.properties"));
        String report = run(1, "audit", folder);
        assertTrue(report.contains("controller 2 has no metadata log"), report);
        assertFalse(report.contains("No problem found"), report);
    }

    private Path tar(String node) throws IOException {
        Path from = Samples.folder("lost-voter-change").resolve(node);
        Path archive = folder.resolve("controller-" + node + ".tar");
        List<Path> files;
        try (Stream<Path> walk = Files.walk(from)) {
            files = walk.filter(Files::isRegularFile).sorted().toList();
        }
        try (TarArchiveOutputStream out = new TarArchiveOutputStream(Files.newOutputStream(archive))) {
            for (Path file : files) {
                out.putArchiveEntry(new TarArchiveEntry(file.toFile(), node + "/" + from.relativize(file)));
                Files.copy(file, out);
                out.closeArchiveEntry();
            }
        }
        return archive;
    }
}
