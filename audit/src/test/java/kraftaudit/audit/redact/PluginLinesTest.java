package kraftaudit.audit.redact;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** In an entry that is not Kafka's own, a value stays only if its key is known to be harmless. */
@Slow
class PluginLinesTest {
    private static final String SECRET = "ZqMadeUp01x";
    private static final String TOPIC_ID = "VG5lEsC52nx4_pX68Ms5pQ";
    private static final String START = PlantedNode.line("[BrokerServer id=1] Starting broker");
    private static final List<String> FORMS = List.of("{handle=%s, region=eu-west-1}", "{region=eu-west-1, handle=%s}",
        "licence=%s", "licence: %s", "licence:%s", "licence = %s", "{\"licence\":\"%s\"}", "{\"x\": 1, \"licence\": \"%s\"}",
        "Settings(licence=%s)", "Settings{licence='%s', region='eu'}", "ACME_LICENCE=%s", "dsn=%s id=7", "licence => %s",
        "Map(acme.licence -> %s)", "{user_bob=%s}", "user_svc-1: %s", "log.dirs=/x licence=%s", "\n\tlicence: %s\n");

    @TempDir
    private Path folder;

    private static String ofPlugin(String message) {
        return PlantedNode.line(message).replace("kafka.server.BrokerServer", "com.acme.Reporter");
    }

    private Map<String, String> copyOf(String log) throws IOException {
        Path run = Files.createTempDirectory(folder, "run");
        Files.writeString(Files.createDirectory(run.resolve("original")).resolve("server.log"), START + log);
        Run.redact(run.resolve("original"), run.resolve("copy"));
        return Run.contents(run.resolve("copy"));
    }

    @ParameterizedTest
    @ValueSource(strings = {SECRET, "horse", "correct horse", "7654321"})
    void noValueStaysWhateverItsKeyIsCalled(String secret) throws IOException {
        for (String form : FORMS) {
            String copy = copyOf(ofPlugin("Starting with " + form.formatted(secret))).toString();
            assertFalse(copy.contains(secret), copy);
        }
    }

    @Test
    void anUnusualValueIsListedAndRemovedFromOtherLines() throws IOException {
        for (String form : FORMS) {
            String copy = copyOf(PlantedNode.line("Rejected " + SECRET) + ofPlugin("Using " + form.formatted(SECRET))).toString();
            assertTrue(!copy.contains(SECRET) && copy.contains("possible secret: "), copy);
        }
    }

    @Test
    void theSameHoldsForExceptionsAndWithoutALogger() throws IOException {
        String failed = ofPlugin("Failed");
        for (String log : List.of(failed + failed + "java.io.IOException: licence=horse\n",
                PlantedNode.line("Failed") + "com.acme.LoginException: licence: horse\n",
                "[2026-09-21 14:13:20,000] INFO Using licence=horse\n", ofPlugin("[Acme id=1] Using licence=horse"))) {
            assertFalse(copyOf(log).toString().contains("horse"), log);
        }
    }

    @Test
    void addressesTimesExceptionsAndHarmlessSettingsStay() throws IOException {
        String log = ofPlugin("User:bob reached db.example:5432 and jdbc:mysql://db:3306/x at 2026-09-21T14:13:20Z")
            + ofPlugin("Using log.dirs=/x") + ofPlugin("Failed: Connection refused")
            + "java.io.IOException: it is closed\n\tat a.B.c(B.java:1)\nCaused by: com.acme.Failure: no luck\n"
            + "[2026-09-21T14:13:20.000+0000][gc] GC(3) Pause Young (Normal) 24M->5M(256M) 3.120ms\n";

        assertEquals(START + log, copyOf(log).get("server.log"));
    }

    @Test
    void theWordsOfAPluginStayInTheEntriesOfKafka() throws IOException {
        String ofKafka = PlantedNode.line("Now FollowerState(epoch=3, leader=1) on kafka-1.example.com for " + TOPIC_ID);
        Map<String, String> copy = copyOf(ofPlugin("state=FollowerState") + ofPlugin("host: kafka-1.example.com") + ofKafka
            + ofPlugin("topicId=" + TOPIC_ID));

        assertEquals(START + ofPlugin("state=(left out)") + ofPlugin("host: (left out)") + ofKafka
            + ofPlugin("topicId=(left out)"), copy.get("server.log"));
        assertTrue(copy.get("REDACTED.txt").contains("No secret was found"));
    }
}
