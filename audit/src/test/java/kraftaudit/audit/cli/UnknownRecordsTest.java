package kraftaudit.audit.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import kraftaudit.audit.WrittenCapture;
import kraftaudit.written.WrittenLog;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A later release of Kafka writes keys and versions that are unknown here. They are not examined, and they are no damage. */
class UnknownRecordsTest {
    private static final String START = "lead 1 + kraft 1 + voters 1; begin + mv 33 + end; controller 1; ";
    private static final String TOPIC_ID = "0102030405060708090a0b0c0d0e0f10";

    @TempDir
    Path folder;

    private String written(String statements) {
        WrittenLog.of(START + statements + "; noop 3").node(WrittenCapture.ID, 1, 1).checkpoint(0, 0, WrittenCapture.zero(1))
            .write(folder.resolve("node1"));
        return folder.toString();
    }

    /** The later cases refer to a topic and a broker that only an unknown record can have created. */
    @ParameterizedTest
    @ValueSource(strings = {"hex 010503 00000000 " + TOPIC_ID + " 00",
        "hex 010209 0274 " + TOPIC_ID + " 00; hex 010900 " + TOPIC_ID + " 00",
        "hex 010009 0000000b 00; unfence 11 epoch 7"})
    void aLaterVersionStopsNoNode(String statements) {
        String capture = written(statements);
        Ran audit = Ran.run("audit", capture);
        assertEquals(0, audit.code(), audit.out());
        assertFalse(audit.flat().contains("recover"), audit.out());
        assertTrue(audit.flat().contains("Not examined 1 record"), audit.out());
        assertTrue(Ran.run("state", capture).flat().contains("_RECORD (1 record). Their meaning is not fully known"));
    }

    @Test
    void aKnownVersionThatDoesNotDecodeIsStillDamage() {
        assertTrue(Ran.run("audit", written("hex 010502 0000")).flat().contains("Kafka cannot replay the record at offset 7"));
    }

    @Test
    void aLaterVersionOfALevelLeavesTheCheckUndecided() {
        String said = Ran.run("check", written("hex 010c01 00")).flat();
        assertTrue(said.contains("INCOMPLETE The cluster id is recorded"), said);
    }

    @Test
    void theGuessedKeyNamesOnlyWhatFits() throws Exception {
        String capture = written("hex 011e00 0274 03 00; hex 011e01 00; cid 30 " + WrittenCapture.ID);
        String text = Ran.run("dump", "--from", "7", "--to", "8", capture).flat();
        assertTrue(text.contains("unknown type 30 v0") && text.contains("unknown type 30 v1"), text);
        String json = Ran.run("dump", "--format", "json", "--from", "7", "--to", "9", capture).out();
        assertEquals(2, json.lines().filter(line -> line.contains("\"type\":\"UNKNOWN(30)\"")).count(), json);
        assertEquals(1, json.lines().filter(line -> line.contains("CLUSTER_ID_RECORD")).count(), json);
        assertTrue(Ran.run("dump", "--profile", "kip-1262", capture).flat().contains("undecodable CLUSTER_ID_RECORD"));
    }
}
