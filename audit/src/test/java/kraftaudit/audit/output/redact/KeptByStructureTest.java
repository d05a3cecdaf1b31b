package kraftaudit.audit.output.redact;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPInputStream;
import kraftaudit.reader.text.ShortLog;
import kraftaudit.written.Batches;
import kraftaudit.written.DataValues;
import kraftaudit.written.NodeFiles;
import kraftaudit.written.Slow;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the copy keeps of text logs and settings, and how it is written. The lines have the forms that Kafka 4.4 prints. */
@Slow
class KeptByStructureTest {
    private static final String SECRET = "ZqMadeUp01x";
    private static final String START = PlantedNode.line("[BrokerServer id=1] Starting broker");
    private static final String UNFINISHED = "kraft-audit redact 1 unfinished 1\n";

    @TempDir
    private Path folder;

    private Map<String, String> copyOf(Map<String, String> files) throws IOException {
        Path original = Files.createDirectories(folder.resolve("original"));
        for (Map.Entry<String, String> file : files.entrySet()) {
            Files.writeString(original.resolve(file.getKey()), file.getValue());
        }
        Run.redact(original, folder.resolve("copy"));
        Map<String, String> copy = Run.contents(folder.resolve("copy"));
        assertFalse(copy.toString().contains("ZqMadeUp"), copy.toString());
        return copy;
    }

    private String logOf(String log) throws IOException {
        return copyOf(Map.of("server.log", START + log)).get("server.log").substring(START.length());
    }

    @Test
    void aRefusedChangeKeepsOnlyHarmlessValues() throws IOException {
        String refused = "validation of configProps {code=%s, ssl.keystore.location=/a/b.p12, a.json=%s";

        assertEquals(PlantedNode.line(refused.formatted("redacted-1", "redacted-2\n (left out)\n(left out)")),
            logOf(PlantedNode.line(refused.formatted("1234", "{\n \"id\": \"admin\"\n}} failed"))));
    }

    @Test
    void aRefusedSettingKeepsItsKeyAndTheReason() throws IOException {
        String refused = PlantedNode.line("Invalid value %s for configuration num.io.threads: Not a number");

        assertEquals(refused.formatted("redacted-1"), logOf(refused.formatted("ssl.key.password=admin 1234")));
    }

    /** OpenJDK 17 prints these lines. */
    @ParameterizedTest
    @ValueSource(strings = {"Unrecognized VM option '%s'\nError: Could not create the Java Virtual Machine.\n",
        "Invalid maximum heap size: %s\nError: Could not create the Java Virtual Machine.\n",
        "Error opening zip file or JAR manifest missing : %s\nError occurred during initialization of VM\n",
        "Error occurred during initialization of VM\nCould not find agent library %s on the library path\n"})
    void theJvmStillSaysWhyItDidNotStart(String lines) throws IOException {
        assertEquals(lines.formatted("hidden-1"), logOf(lines.formatted(SECRET)));
    }

    @Test
    void aValueThatOnlyALogShowsIsAlsoRemovedFromEarlierLines() throws IOException {
        String lines = PlantedNode.line("could not use %1$s") + PlantedNode.line("configProps {ssl.key.password=%1$s");

        assertEquals(lines.formatted("redacted-1"), logOf(lines.formatted("admin-secret")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"Settings {\"password\":\"%s\"}", "Config(user: bob, password: %s)", "{'password': '%s'}",
        "password=[%s]", "listener password: %s", "user_bob=\"%s\"", "Connect to jdbc:sqlserver://db;password=%s failed",
        "x\njava.lang.RuntimeException: password: %s\n\tat a.B.c(B.java:1)"})
    void aPasswordInOneLineIsRemovedFromTheOthersAndListed(String form) throws IOException {
        String summary = copyOf(Map.of("server.log", START + PlantedNode.line(form.formatted("48291377"))
            + PlantedNode.line("Rejected 48291377"))).toString();

        assertFalse(summary.contains("48291377"), summary);
        assertTrue(summary.contains("Secrets to rotate") && summary.contains("1 value, first in server.log:"), summary);
    }

    @Test
    void aFieldOfARemovedSettingIsRemovedFromTheLogs() throws IOException {
        Map<String, String> copy = copyOf(Map.of("server.log", START + PlantedNode.line("Rejected " + SECRET + " of orders"),
            "server.properties", "node.id=1\nprocess.roles=broker\nacme.creds={\"id\":\"orders\",\"k\":\"" + SECRET + "\"}\n"));

        assertTrue(copy.get("server.log").contains("Rejected (hidden) of orders"), copy.toString());
    }

    @Test
    void aPassphraseOfTheSettingsLeavesNoneOfItsKnownWords() throws IOException {
        Map<String, String> copy = copyOf(Map.of("server.log", START + PlantedNode.line("Rejected correct horse 42 twice"),
            "server.properties", "node.id=1\nprocess.roles=broker\nssl.key.password=correct horse 42\n"));

        assertEquals(START + PlantedNode.line("Rejected redacted-1 twice"), copy.get("server.log"));
    }

    @Test
    void aPluginKeepsOnlyItsLoggerExceptionClassesAndFrames() throws IOException {
        String trace = "\tat com.acme.auth.OAuth2Handler.lambda$fetchToken$0(OAuth2Handler.java:31) ~[acme-auth-1.2.jar:?]\n";
        String log = "[2026-12-30 07:28:55,001] ERROR %1$s (com.acme.auth.Handler)\njava.io.IOException: %1$s\n" + trace
            + PlantedNode.line("Failed") + "Caused by: com.acme.AuthException: %1$s\n" + trace;

        assertEquals(log.formatted("(left out)"), logOf(log.formatted("admin logs in with 123456")));
    }

    @Test
    void theEntriesThatCollectWritesIntoAShortLogStay() throws IOException {
        String entry = "[2026-12-30 07:28:55,001] INFO %s (%s)\n";
        String log = ShortLog.HEADER + "\n" + START
            + entry.formatted("controller.quorum.fetch.timeout.ms = 9000", ShortLog.OWN_LOGGER)
            + entry.formatted("A client could have written the next entry", ShortLog.DOUBT_LOGGER);

        assertEquals(log, copyOf(Map.of("server.log", log)).get("server.log"));
    }

    @Test
    void theNamesOfRecordsFilesSettingsAndKnownMessagesStay() throws IOException {
        PlantedNode.empty().segment(0, Batches.data(0, 1, 1, DataValues.topic("invoices7", new Uuid(3, 3))))
            .write(folder.resolve("original/acmehost9"));
        String log = START + PlantedNode.line("acmehost9 has invoices7-0 with id " + new Uuid(3, 3) + " and /etc/x9y9/k.p12")
            + PlantedNode.line("Connection to node 2 (kafka-2.acme.example/10.0.0.2:9093) could not be established")
                .replace("INFO", "WARN");
        Map<String, String> copy = copyOf(Map.of("server.log", log + PlantedNode.line("client x8y8"),
            "server.properties", "node.id=1\nprocess.roles=broker\nssl.keystore.location=/etc/x9y9/k.p12\n"));

        assertEquals(log + PlantedNode.line("client hidden-1"), copy.get("server.log"));
    }

    @Test
    void anEntryThatDiffersOnlyInItsDigitsIsCheckedAgain() throws IOException {
        String lines = PlantedNode.line("[RaftManager id=1] Wrote size=0") + PlantedNode.line("[RaftManager id=1] Wrote size=%s")
            + PlantedNode.line("uses sha256 at 12") + PlantedNode.line("uses %s at 34") + PlantedNode.line("uses sha512 at 56");

        assertEquals(lines.formatted(0, "hidden-1"), logOf(lines.formatted(7, "sha731")));
    }

    @Test
    void valuesAreNumberedInTheOrderOfTheFiles() throws IOException {
        String line = PlantedNode.line("set ssl.key.password=%s");
        Map<String, String> copy = copyOf(Map.of("a.log", START.repeat(20_000) + line.formatted(1),
            "b.log", START + line.formatted(2) + line.formatted(1)));

        assertEquals(START + line.formatted("redacted-2") + line.formatted("redacted-1"), copy.get("b.log"));
    }

    @Test
    void detailsAndOtherTextBecomeMarkers() throws IOException {
        String debug = PlantedNode.line("[KafkaApi-1] %s").replace("INFO", "DEBUG");
        String trace = "java.io.IOException: failed\n\tat kafka.Kafka.main(Kafka.scala:1)\n";
        String warning = PlantedNode.line("Failed").replace("INFO", "WARN");

        assertEquals(debug.formatted("(left out)") + "\t(left out)\n".repeat(2) + warning + trace + "+ (left out)\n",
            logOf(debug.formatted(SECRET) + trace + warning + trace + "+ keytool -storepass " + SECRET + "\n"));
    }

    @Test
    void theLinesOfTwoContainersCanAlternateInsideAValue() throws IOException {
        String log = "a-1 | " + PlantedNode.line("configProps {code=%s\nb-1 | " + START + "a-1 | %s");

        assertEquals(log.formatted("redacted-1", "(left out)"), logOf(log.formatted("1234", "5678} failed")));
    }

    @Test
    void anExportWithWholeEntriesKeepsItsLineNumbers() throws IOException {
        String record = "{\"command\":\"ZqMadeUp03x\",\"line\":\"%s\"}\n";
        String start = record.formatted(START.strip());
        String refused = record.formatted(PlantedNode.line("configProps {code=" + SECRET + "\\nZqMadeUp02x} failed").strip());

        List<String> lines = copyOf(Map.of("export.log", start + refused + start)).get("export.log").lines().toList();
        assertEquals(List.of(3, START.strip()), List.of(lines.size(), lines.get(2)));
    }

    @Test
    void aDocumentThatQuotesALogIsLeftOut() throws IOException {
        Map<String, String> copy = copyOf(Map.of("server.log", START, "notes.md", START.repeat(4) + SECRET));

        assertEquals(List.of("REDACTED.txt", "server.log"), List.copyOf(copy.keySet()));
    }

    @Test
    void theSummaryListsSecretsApartFromOtherValues() throws IOException {
        String summary = copyOf(Map.of("server.log", START,
            "kafka.env", "KAFKA_NODE_ID=1\nKAFKA_PROCESS_ROLES=broker\nKAFKA_SSL_KEYSTORE_TYPE=PKCS12\n"
                + "KAFKA_HEAP_OPTS=\"-Xmx256m -XX:+UseG1GC\"\n"
                + "KAFKA_PLUGIN_HOST=kafka-1:9092\nKAFKA_PLUGIN_SESAME=" + SECRET + "\n")).get("REDACTED.txt");

        String toRotate = summary.substring(summary.indexOf("Secrets to rotate"), summary.indexOf("Left out"));
        assertTrue(toRotate.contains("a key like plugin.*") && !toRotate.contains("plugin.host"), summary);
        assertFalse(toRotate.contains("heap"), summary);
        assertFalse(summary.contains("keystore"), summary);
    }

    @Test
    void theSummaryNamesFilesWithUnreadText() throws IOException {
        String script = "+ curl -u deploy:" + SECRET + "\n" + START;
        String summary = copyOf(Map.of("a.log", script, "b.log", script, "server.log", START)).get("REDACTED.txt")
            .replaceAll("\\s+", " ");

        assertTrue(summary.contains("look for further secrets in the original of: a.log, b.log Left out"), summary);
    }

    @Test
    void theSecretsOfAnEnvFileAreListedUnderTheirVariables() throws IOException {
        String summary = copyOf(Map.of("kafka.env", "KAFKA_NODE_ID=2\nKAFKA_PROCESS_ROLES=controller\nAWS_SECRET_ACCESS_KEY="
            + SECRET + "\nKAFKA_OPTS=\"-Djavax.net.ssl.keyStorePassword=ZqMadeUp02x\"\n")).get("REDACTED.txt");

        assertEquals(List.of("  password or key: KAFKA_OPTS (1 value, first in kafka.env)",
            "  possible secret: AWS_SECRET_ACCESS_KEY (1 value, first in kafka.env)"),
            summary.lines().filter(line -> line.contains("first in")).toList());
    }

    @Test
    void aDifferenceBetweenEnvFilesStillShows() throws IOException {
        String env = "KAFKA_NODE_ID=1\nKAFKA_PROCESS_ROLES=broker\nKAFKA_SSL_KEY_PASSWORD=";
        Map<String, String> copy = copyOf(Map.of("a.env", env + SECRET, "b.env", env + SECRET, "c.env", env + "ZqMadeUp02x"));

        assertTrue(copy.get("a.env").contains("redacted-1") && copy.get("b.env").contains("redacted-1"), copy.toString());
        assertTrue(copy.get("c.env").contains("redacted-2"), copy.toString());
    }

    @Test
    void aByteOrderMarkIsStillReported() throws IOException {
        copyOf(Map.of("server.properties", "\ufeffnode.id=1\nprocess.roles=broker\n"));

        assertTrue(Run.of("audit", folder.resolve("copy")).words().contains("byte order mark"));
    }

    @Test
    void aUrlWithAUserOrAQueryIsRemovedAndNoReportShowsIt() throws IOException {
        String url = "https://svc:" + SECRET + "@idp:8443/keys?client_secret=ZqMadeUp02x";
        Path original = PlantedNode.empty().segment(0, Batches.data(0, 1, 1,
            PlantedNode.config("sasl.oauthbearer.jwks.endpoint.url", url))).write(folder.resolve("original"));

        assertTrue(copyOf(Map.of()).get(PlantedNode.SEGMENT).contains("redacted-1"));
        for (String command : List.of("dump", "changes", "state")) {
            assertFalse(Run.of(command, "--format", "json", original).out().contains("ZqMadeUp"), command);
        }
    }

    @Test
    void anArchiveHasTheTimesOfTheFiles() throws IOException {
        Path original = PlantedNode.empty().segment(0, PlantedNode.noOp(0)).write(folder.resolve("original"));
        FileTime time = FileTime.fromMillis(PlantedNode.TIME);
        Files.setLastModifiedTime(original.resolve(PlantedNode.SEGMENT), time);
        Path archive = folder.resolve("ticket.tar.gz");
        Run.redact(original, archive);

        assertTrue(Run.of("voters", archive).words().contains("redacted copy"));
        assertEquals(2, Run.of("redact", original, "--output", archive).code());
        assertEquals(2, folder.toFile().list().length);
        try (TarArchiveInputStream tar = new TarArchiveInputStream(new GZIPInputStream(Files.newInputStream(archive)))) {
            TarArchiveEntry entry = tar.getNextEntry();
            while (!entry.getName().equals("ticket/" + PlantedNode.SEGMENT)) {
                entry = tar.getNextEntry();
            }
            assertEquals(time, entry.getLastModifiedTime());
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anUnfinishedCopyIsRefused(boolean hasLogDirectory) throws IOException {
        Path original = folder.resolve("original");
        if (hasLogDirectory) {
            PlantedNode.empty().segment(0, PlantedNode.noOp(0)).write(original);
        }
        Files.writeString(Files.createDirectories(original.resolve(".kraft-audit-7-0")).resolve("REDACTED.txt"), UNFINISHED);
        copyOf(Map.of("server.log", START));
        Files.writeString(folder.resolve("copy/REDACTED.txt"), UNFINISHED);

        for (String command : hasLogDirectory ? List.of("check", "audit", "voters", "dump") : List.of("audit", "logs")) {
            Run run = Run.of(command, folder.resolve("copy"));
            assertEquals(3, run.code(), command);
            assertTrue(run.err().contains("unfinished redacted copy"), run.err());
        }
    }

    @Test
    void whatAKilledRunLeftIsNeitherReadNorKept() throws IOException {
        Path original = PlantedNode.empty().segment(0, PlantedNode.noOp(0))
            .file(".kraft-audit-7-0/server.log", NodeFiles.utf8(START)).write(folder.resolve("original"));
        Files.createDirectories(folder.resolve("used/.kraft-audit-7-0"));

        assertFalse(copyOf(Map.of()).toString().contains(".kraft-audit-7-0"));
        assertTrue(Run.of("redact", original, "--output", folder.resolve("used")).err().contains(".kraft-audit-7-0"));
    }
}
