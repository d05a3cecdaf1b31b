package kraftaudit.audit.verdict.table;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import kraftaudit.audit.PackedCaptures;
import kraftaudit.audit.cli.Ran;
import kraftaudit.written.Checkpoints;
import kraftaudit.written.DataValues;
import kraftaudit.written.Samples;
import kraftaudit.written.WrittenLog;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The check of KIP-1262 under keys and levels that no built-in profile has. */
class ClusterIdNumbersTest {
    private static final String ID = "kRaftAuditSampleClust2";
    private static final String OTHER_NUMBERS = "cluster-id-other-numbers";
    private static final String LOG = "node1/__cluster_metadata-0/";

    @TempDir
    Path folder;

    /** The rules with a finding that is more than a note. */
    private static List<String> broken(Object... args) throws Exception {
        return Ran.run(Stream.concat(Stream.of("audit", "--format", "csv"), Stream.of(args).map(Object::toString))
                .toArray(String[]::new)).csv().stream()
            .filter(row -> row.get("outcome").equals("broken") && !row.get("severity").equals("NOTE"))
            .map(row -> row.get("rule_id")).distinct().toList();
    }

    private Path copy(String sample) throws IOException {
        PackedCaptures.copy(Samples.folder(sample), folder.resolve(sample));
        return folder.resolve(sample);
    }

    private Path written(String statements) throws IOException {
        Path log = Files.createDirectories(folder.resolve(LOG));
        Files.write(log.resolve("00000000000000000000.log"),
            WrittenLog.of("lead 1 + kraft 1 + voters 1; " + statements + "; noop 2").bytes());
        Files.writeString(log.resolveSibling("meta.properties"), "version=1\nnode.id=1\ncluster.id=" + ID + "\n");
        return folder;
    }

    @ParameterizedTest
    @ValueSource(strings = {"cluster-id-at-format", "cluster-id-at-upgrade", OTHER_NUMBERS})
    void whatKafkaWroteIsSoundUnderEitherProfile(String sample) throws Exception {
        assertEquals(List.of(), broken(Samples.folder(sample)));
        assertEquals(List.of(), broken("--profile", "kip-1262-draft", Samples.folder(sample)));
    }

    @Test
    void theNumbersAreNamedAndCanBeGiven() throws Exception {
        String screen = Ran.run("audit", Samples.folder(OTHER_NUMBERS).toString()).flat();
        assertTrue(screen.contains("record type 29, feature level 31"), screen);
        String text = Ran.run("audit", "--details", Samples.folder(OTHER_NUMBERS).toString()).flat();
        assertTrue(text.contains("type 29 (expected 30) and feature level 31")
            && text.contains("--profile key=29,level=31"), text);
        assertEquals(List.of(), broken("--profile", "key=29,level=31", Samples.folder(OTHER_NUMBERS)));
        assertTrue(broken("--profile", "key=29,level=30", Samples.folder(OTHER_NUMBERS)).contains("M10"));
        assertTrue(broken("--profile", "key=29,level=32", Samples.folder(OTHER_NUMBERS)).contains("M13"));
        assertFalse(broken("--profile", "key=30,level=34", Samples.folder(OTHER_NUMBERS)).contains("C02"));
    }

    @Test
    void aMismatchIsStillFound() throws Exception {
        Path identity = copy(OTHER_NUMBERS).resolve("node1/meta.properties");
        Files.writeString(identity, Files.readString(identity).replace(ID, "kRaftAuditSampleClust3"));
        assertEquals(List.of("M14"), broken(folder));
    }

    @Test
    void aCheckpointWithoutTheRecordIsStillFound() throws Exception {
        Files.write(copy(OTHER_NUMBERS).resolve(LOG + Checkpoints.name(100, 2)),
            Checkpoints.fixed(2, WrittenLog.START, WrittenLog.START, DataValues.metadataVersion(31)));
        assertTrue(broken(folder).contains("M17"));
    }

    @Test
    void aCheckpointAloneShowsTheNumbers() throws Exception {
        Path checkpoint = Samples.folder(OTHER_NUMBERS).resolve(LOG + Checkpoints.name(100, 2));
        assertEquals(29, Ran.run("audit", "--format", "json", checkpoint.toString()).json().at("/profile/apiKey").asInt());
        assertFalse(broken(checkpoint).contains("C02"));
    }

    @Test
    void aNodeThatWasOnlyFormattedShowsTheRecordOfItsBootstrapFile() throws Exception {
        for (String file : List.of("meta.properties", "bootstrap.checkpoint")) {
            Files.copy(Samples.folder("cluster-id-at-format").resolve("node1").resolve(file), folder.resolve(file));
        }
        String text = Ran.run("audit", "--details", folder.toString()).flat() + Ran.run("audit", folder.toString()).flat();
        assertTrue(text.contains("cluster id " + ID + ", metadata.version 34 (4.5-IV0), in bootstrap.checkpoint"), text);
        assertTrue(Ran.run("voters", folder.toString()).flat().contains("Cluster id check: passes as formatted"));
    }

    @ParameterizedTest
    @CsvSource({"begin + mv 30 + end; mv 32 + cid 30 ID, 30, 32", "begin + mv 34 + end; mv 36 + cid 30 ID, 30, 36",
        "begin + mv 34 + end; cid 31 ID + mv 35, 31, 35", "begin + mv 33 + cid 57 ID + end, 57, 33",
        "begin + mv 35 + cid 30 ID + end, 30, 34"})
    void noSoundLogIsAccused(String statements, int key, int level) throws Exception {
        Path capture = written(statements.replace("ID", ID));
        assertEquals(List.of(), broken(capture).stream().filter(rule -> rule.startsWith("M")).toList());
        Ran ran = Ran.run("audit", "--format", "json", capture.toString());
        assertEquals(List.of(key, level), List.of(ran.json().at("/profile/apiKey").asInt(),
            ran.json().at("/profile/firstLevel").asInt()));
    }

    @Test
    void theNumbersOfOneClusterAreNotHeldAgainstAnother() throws Exception {
        assertEquals(List.of(), broken(Samples.folder(OTHER_NUMBERS), Samples.folder("reconfiguration")));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void theNodeWhoseIdDiffersFromMostIsNamed(int node) throws IOException {
        Path capture = copy("lost-voter-change");
        Path identity = capture.resolve("node" + node + "/meta.properties");
        Files.writeString(identity,
            Files.readString(identity).replaceFirst("cluster.id=.*", "cluster.id=AAAAAAAAAAAAAAAAAAAAAg"));
        String said = Ran.run("audit", capture.toString()).flat();
        assertTrue(said.matches(".*Controller " + node + " cannot join: (it|node" + node + ") has the cluster id A{21}g.*"),
                said);
    }
}
