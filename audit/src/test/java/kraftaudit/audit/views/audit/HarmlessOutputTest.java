package kraftaudit.audit.views.audit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import kraftaudit.audit.cli.ExitCode;
import kraftaudit.audit.cli.Ran;
import kraftaudit.written.Captures;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Captures for which a wrong plan, advice or report would do harm. */
final class HarmlessOutputTest {
    @TempDir
    private Path folder;

    private static Ran run(String line, String sample) {
        return Ran.run(Stream.concat(Stream.of(line.split(" ")), Stream.of(Captures.folder(sample).toString()))
            .toArray(String[]::new));
    }

    private static void says(Ran ran, String... parts) {
        Stream.of(parts).forEach(part -> assertTrue(ran.flat().contains(part), part + "\n" + ran));
    }

    /** The values were set on a real broker, whose kafka-configs hides all of them. */
    @Slow
    @Test
    void noOutputHasAPlantedSecret() throws Exception {
        says(run("dump --show-secrets", "settings-and-acls"), "CANARY2", "CANARY7");
        Map<String, String> outputs = EveryOutput.of(Captures.folder("settings-and-acls"), folder);
        String hex = HexFormat.of().formatHex("CANARY".getBytes(StandardCharsets.UTF_8));
        outputs.forEach((name, text) -> assertFalse(text.contains("CANARY") || text.contains(hex), name));
        says(run("state", "settings-and-acls"), "confluent.license = (redacted)", "log.retention.ms = 60000");
    }

    @Test
    void onlyTheOwnerCanReadARecovery() throws Exception {
        Path out = folder.resolve("out");
        Ran.run("recover", "--voters", "1", "--output", out.toString(), Captures.folder("reconfiguration").toString());
        try (Stream<Path> files = Files.walk(out)) {
            for (Path file : files.toList()) {
                assertEquals("------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)).substring(3));
            }
        }
    }

    @Test
    void aLostFencingLosesLeaders() {
        says(run("recover --from node3 --voters 3 --format json", "lost-fencing"), "9 leader changes and 11 ISR changes are lost",
            "broker 13 fenced", "cannot keep a replica that is behind from leading");
    }

    /** Real Kafka dies at offset 59 of this log. */
    @Test
    void aLogThatKafkaCannotReplayIsOnlyKeptUpToThere() {
        String line = "recover --voters 1 --output " + folder.resolve("out");
        Ran refused = run(line + " --accept-loss", "unknown-topic");
        assertEquals(ExitCode.INPUT, refused.code());
        assertTrue(refused.err().contains("record at offset 59") && refused.err().contains("--before 59"), refused.err());
        says(run(line + " --before 59", "unknown-topic"), "LOST", "Nothing was written");
        says(run(line + " --before 59 --accept-loss", "unknown-topic"), "up to offset 59", "Written to");
        assertEquals(ExitCode.USAGE, run("recover --voters 1 --plan --before 0", "unknown-topic").code());
    }

    @Test
    void afterFormattingTheOldHistoryCounts() {
        String sample = "reformatted-1-one-copy-left";
        says(run("recover --voters 1 --plan", sample), "from the log of node11", "STOP THE CONTROLLERS NOW");
        says(run("recover --voters 1 --plan --from node11", sample), "from the log of node11", "-stray");
        for (String command : List.of("compare", "audit")) {
            says(run(command, sample), "Stop controller 1 now, before its newly formatted metadata log");
            assertFalse(run(command, sample).flat().matches(".*(Recover from: node1 |choice is the metadata log of \\w+ "
                + "1\\.).*"));
        }
    }

    @Test
    void kafkasToolsGetWhatTheyUnderstand() {
        assertFalse(run("recover --voters 1=host:1 --format json", "static-3.3.2").out().contains("--bootstrap-controller"));
        says(run("recover --voters 1=[::1]:9093 --format json", "reconfiguration"), "'--bootstrap-controller=[::1]:9093'",
            "--cluster-id=",
            "advertised.listeners=CONTROLLER://[::1]:9093");
    }

    @Test
    void aPlanIsTheSameInEveryLocale() {
        Ran usual = run("recover --from node3 --voters 3 --plan", "lost-fencing");
        Locale before = Locale.getDefault();
        try {
            Locale.setDefault(Locale.forLanguageTag("ar-EG"));
            assertEquals(usual, run("recover --from node3 --voters 3 --plan", "lost-fencing"));
        } finally {
            Locale.setDefault(before);
        }
    }

    @Test
    void adviceKeepsTheOptionsOfTheAudit() {
        says(run("audit --stopped --static-voters 1,2,3", "lost-voter-change"), " --static-voters=1,2,3 --stopped");
    }

    @Test
    void votersAndCompareAgreeOnTheProvenEnd() throws Exception {
        for (String command : List.of("voters", "compare")) {
            assertEquals(412, run(command + " --format json", "checkpoint-ahead-of-log").json().findValue("provenEnd")
                .asLong(), command);
        }
    }
}
