package kraftaudit.audit.output.casefile;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import kraftaudit.audit.PackedCaptures;
import kraftaudit.audit.cli.Ran;
import kraftaudit.audit.print.Shell;
import kraftaudit.reader.archive.ArchiveLimits;
import kraftaudit.reader.archive.Archives;
import kraftaudit.written.Captures;
import kraftaudit.written.Samples;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A case folder and its evidence, after each kind of change. */
@Slow
class VerifyCommandTest {
    private static final String SEGMENT = "00000000000000000000.log";
    private static final String PARTITION = "node11/data/ledger-0/";

    @TempDir
    Path folder;
    private Path copies;
    private Path caseFolder;

    @BeforeEach
    void audit() throws IOException {
        copies = folder.resolve("copies");
        caseFolder = folder.resolve("case");
        PackedCaptures.copy(Captures.folder("unclean-2-elected"), copies);
        Ran.run("audit", "--output", caseFolder.toString(), copies.toString());
    }

    /** The differences; the exit code must agree with them. */
    private static List<String> verify(Object... args) throws Exception {
        Ran ran = Ran.run(Stream.concat(Stream.of("verify", "--format", "csv"), Stream.of(args).map(Object::toString))
            .toArray(String[]::new));
        List<String> differences = ran.csv().stream().map(row -> row.get("change") + " " + row.get("name")).toList();
        assertEquals(differences.isEmpty() ? 0 : 1, ran.code(), ran::toString);
        return differences;
    }

    private static void flipLastByte(Path file) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        bytes[bytes.length - 1] ^= 1;
        Files.write(file, bytes);
    }

    private static String sha256(Path file) throws Exception {
        return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(file)));
    }

    @Test
    void eachChangeOfTheFolderIsNamed() throws Exception {
        assertEquals(List.of(), verify(caseFolder, copies));
        flipLastByte(caseFolder.resolve("quorum.csv"));
        Files.delete(caseFolder.resolve("voters.csv"));
        Files.writeString(Files.createDirectory(caseFolder.resolve("more")).resolve("notes.txt"), "");
        assertEquals(List.of("CHANGED quorum.csv", "REMOVED voters.csv", "ADDED more/notes.txt"), verify(caseFolder));
        Files.writeString(caseFolder.resolve("manifest.json"), "{");
        assertEquals(List.of("CHANGED manifest.json"), verify(caseFolder));
        Files.delete(caseFolder.resolve("manifest.json"));
        assertEquals(List.of("REMOVED manifest.json"), verify(caseFolder, copies));
    }

    @Test
    void onlyTheNotedHashShowsAFolderThatWasRewrittenAsAWhole() throws Exception {
        Path manifest = caseFolder.resolve("manifest.json");
        Path checksums = caseFolder.resolve("manifest.sha256");
        String noted = sha256(manifest);
        assertEquals(List.of(), verify(caseFolder, "--manifest-sha256", noted.toUpperCase()));
        Files.writeString(manifest, " ", StandardOpenOption.APPEND);
        assertEquals(List.of("CHANGED manifest.json"), verify(caseFolder));
        Files.writeString(checksums, Files.readString(checksums).replace(noted, sha256(manifest)));
        assertEquals(List.of(), verify(caseFolder));
        assertEquals(List.of("CHANGED manifest.json"), verify(caseFolder, "--manifest-sha256", noted));
        assertEquals(2, Ran.run("verify", "--manifest-sha256", "abc", caseFolder.toString()).code());
    }

    @Test
    void eachChangeOfTheEvidenceIsNamed() throws Exception {
        flipLastByte(copies.resolve("node1/data/__cluster_metadata-0/" + SEGMENT));
        flipLastByte(copies.resolve(PARTITION + SEGMENT));
        flipLastByte(copies.resolve(PARTITION + "leader-epoch-checkpoint"));
        Files.writeString(copies.resolve(PARTITION + "00000000000000009999.log"), "");
        Files.delete(copies.resolve("node13/data/meta.properties"));
        assertEquals(List.of("CHANGED node1/data/__cluster_metadata-0/" + SEGMENT, "CHANGED " + PARTITION + SEGMENT,
            "ADDED " + PARTITION + "00000000000000009999.log", "CHANGED " + PARTITION + "leader-epoch-checkpoint",
            "REMOVED node13/data/meta.properties"), verify(caseFolder, copies));
        assertTrue(verify(caseFolder, Captures.folder("reconfiguration")).size() > 10);
    }

    @Test
    void theEvidenceMayBeMovedOrPacked() throws Exception {
        Path moved = Files.move(copies, Files.createDirectory(folder.resolve("shelf")).resolve("box 1"));
        assertEquals(List.of(), verify(caseFolder, moved));
        assertEquals(List.of(), verify(caseFolder, moved.getParent()));
        Path zip = folder.resolve("copies.zip");
        try (OutputStream file = Files.newOutputStream(zip); ZipOutputStream out = new ZipOutputStream(file);
            Stream<Path> paths = Files.walk(moved)) {
            for (Path path : paths.filter(Files::isRegularFile).toList()) {
                out.putNextEntry(new ZipEntry(folder.relativize(path).toString().replace('\\', '/')));
                Files.copy(path, out);
            }
        }
        assertEquals(List.of(), verify(caseFolder, zip));

        Path ofArchive = folder.resolve("case of archive");
        Ran.run("audit", "--output", ofArchive.toString(), zip.toString());
        assertEquals(List.of(), verify(ofArchive, moved));
        assertEquals(sha256(zip) + "  copies.zip\n", Files.readString(ofArchive.resolve("evidence.sha256")));
        Files.writeString(zip, "no longer an archive");
        assertEquals("CHANGED copies.zip", verify(ofArchive, zip).get(0));
    }

    @Test
    void archivesOfNodesMayBeUnpackedWhereTheyLie() throws Exception {
        Path packed = folder.resolve("packed");
        Samples.copy(copies, packed);
        assertEquals(0, Shell.run("sh", packed, Map.of(), "for n in */; do tar -czf ${n%/}.tgz $n && rm -r $n; done").code());
        Path ofArchives = folder.resolve("case of archives");
        Ran.run("audit", "--output", ofArchives.toString(), packed.toString());
        assertEquals(List.of(), verify(ofArchives, copies));
    }

    @Test
    void theListOfEvidenceIsOneForSha256sum() throws Exception {
        List<String> lines = Files.readAllLines(caseFolder.resolve("evidence.sha256"));
        for (String line : lines) {
            String name = line.substring(line.indexOf("  ") + 2);
            assertEquals(sha256(copies.resolve(name)) + "  " + name, line);
        }
        assertTrue(lines.stream().anyMatch(line -> line.endsWith(PARTITION + "leader-epoch-checkpoint")));
        assertTrue(Files.readString(caseFolder.resolve("evidence.csv"))
            .contains(PARTITION + SEGMENT + ",PARTITION_FILE,BATCH_HEADERS,"));
    }

    @Test
    void aFolderOfTheFirstReleaseOpens() throws Exception {
        try (Archives archives = new Archives(ArchiveLimits.DEFAULT)) {
            Path stored = archives.unpack(Path.of("src/test/resources/released/case-1.tar.gz")).path();
            assertEquals(List.of(), verify(stored));
            flipLastByte(stored.resolve("report.txt"));
            assertEquals(List.of("CHANGED report.txt"), verify(stored));
        }
    }

    @Test
    void whatIsNoCaseFolderIsAnError() {
        assertEquals(3, Ran.run("verify", copies.toString()).code());
        assertEquals(3, Ran.run("verify", caseFolder.toString(), folder.resolve("gone").toString()).code());
    }
}
