package kraftaudit.audit.verdict.diagnosis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import kraftaudit.audit.WrittenCapture;
import kraftaudit.audit.cli.ExitCode;
import kraftaudit.audit.cli.Ran;
import kraftaudit.reader.capture.Decompressed;
import kraftaudit.written.Samples;
import kraftaudit.written.Slow;
import kraftaudit.written.WrittenLog;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** {@code audit} on captures with the text logs that real Kafka wrote. Their {@code truth.txt} says what was done to it. */
class LoggedTroubleTest {
    private static final Path LOGS = Samples.all().resolveSibling("audit/src/test/logs");
    private static final Path FULL_DISK = LOGS.resolve("disk-full/node1");

    @TempDir
    private Path folder;

    /** The directory of the node whose disk was full, with another text log. */
    private Ran auditWith(Path log, UnaryOperator<String> change) throws IOException {
        try (InputStream in = Decompressed.of(Files.newInputStream(log))) {
            Files.writeString(folder.resolve("server.log"), change.apply(new String(in.readAllBytes(), StandardCharsets.UTF_8)));
        }
        return Ran.run("audit", FULL_DISK.resolve("data").toString(), folder.toString());
    }

    @ParameterizedTest
    @CsvSource({"disk-full, no space left on device, server.log.xz:492", "new-broker-other-id, has the cluster id, node2/",
        "authorizer-no-super-user, the authorizer refuses requests, super.users", "offsets-rf-3, replication factor, node1/"})
    void theFirstDiagnosisNamesTheCause(String capture, String cause, String more) {
        Ran ran = Ran.run("audit", LOGS.resolve(capture).toString());
        String headline = ran.flat().substring(0, ran.flat().indexOf("H10"));
        assertTrue(headline.startsWith("DOWN") && headline.contains(cause) && ran.flat().contains(more), ran.out());
        assertEquals(1, ran.code());
    }

    @Test
    void textLogsAreExaminedOnlyIfTheyAreThere() {
        assertTrue(Ran.run("audit", "--details", FULL_DISK.toString()).flat().contains("text logs of 1 node"));
        Ran without = Ran.run("audit", FULL_DISK.resolve("data").toString());
        assertTrue(without.flat().contains("Not examined text logs") && !without.out().contains("H10"), without.out());
        assertEquals(0, without.code());
    }

    @Test
    void aFailureBeforeTheEndOfTheMetadataLogIsOver() throws IOException {
        Ran ran = auditWith(FULL_DISK.resolve("logs/server.log.xz"),
            text -> text.replace("[2026-12-25", "[2026-12-20").replace("startTimeMs", "time"));
        assertTrue(ran.flat().contains("no space left on device") && !ran.out().contains("DOWN"), ran.out());
        assertEquals(0, ran.code());
    }

    @Test
    void theLogOfAnotherClusterIsNotUsed() throws IOException {
        Ran ran = auditWith(FULL_DISK.resolve("logs/server.log.xz"),
            text -> text.replace("kRaftAuditSampleClust0", "AnotherClusterId000000"));
        assertFalse(ran.out().contains("H10"), ran.out());
        assertTrue(ran.flat().contains("Not examined text logs"), ran.out());
    }

    @Test
    void aNodeThatRanOutOfMemoryIsAtRisk() throws IOException {
        Ran ran = auditWith(LOGS.resolve("out-of-memory/node1/logs/server.log.xz"),
            text -> text.replace("[2026-12-26", "[2026-12-27").replace("startTimeMs", "time")
                .replace("kRaftAuditSampleClust3", WrittenCapture.ID));
        assertTrue(ran.flat().matches("AT RISK Node 1 reported a problem at [-0-9 :]+: OutOfMemoryError: Java heap space.*"),
            ran.out());
    }

    @Test
    void aFencedBrokerAndItsStatedCauseAreOneDiagnosis() throws IOException {
        WrittenCapture.node(WrittenLog.of("static 1 2 3; lead 2 + kraft 1 + voters 1 2 3; begin + mv 21 + end; broker 1 epoch 6; "
            + "unfence 1 epoch 6; noop 9; fence 1 epoch 6; noop 700"), 2, 2).write(folder.resolve("node2"));
        Ran ran = Ran.run("audit", folder.toString(), FULL_DISK.resolve("logs").toString());
        assertTrue(ran.flat().startsWith("DOWN Node 1 halted") && ran.flat().contains("[H10 H09 H14]"), ran.out());
    }

    @Test
    void textLogsAloneAreShownButAreNoAudit() {
        Ran ran = Ran.run("audit", LOGS.resolve("out-of-memory").toString());
        assertTrue(ran.flat().startsWith("Node 1 reported a problem at 2026-12-25 21:08:04Z: OutOfMemoryError: Java heap "
            + "space, in "
            + "Processor. Node 1 logged this 3 times"), ran.out());
        assertTrue(ran.flat().contains("The process kept running"), ran.out());
        assertTrue(ran.flat().contains("Only text logs were found"), ran.out());
        assertEquals(ExitCode.INPUT, ran.code());
        Ran json = Ran.run("audit", "--format", "json", LOGS.resolve("out-of-memory").toString());
        assertTrue(json.out().isEmpty() && json.err().contains("`kraft-audit logs`"), json.err());
        assertEquals(ExitCode.INPUT, json.code());
    }

    private static String reproduced(String name) {
        return LOGS.resolve("reproduced/" + name + ".tar.xz").toString();
    }

    @Test
    void howOftenAnErrorWasLoggedStandsBelowTheHeadline() {
        String text = Ran.run("audit", "--details", reproduced("wrong-password")).flat();
        assertTrue(text.contains("[H10] Why Node 1 logged this 5 times"), text);
        text = Ran.run("audit", "--details", reproduced("unreadable-snapshot")).flat();
        assertTrue(text.contains("each time with the same error"), text);
    }

    @Slow
    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "voters-changed | ACT NOW | a change of controller.quorum.voters is not finished | H14 N02",
        "voters-dropped | DOWN | controller.quorum.voters is not set | H14 N02 H10",
        "untrusted-certificates | DOWN | a TLS certificate is not trusted | H10 E13",
        "zookeeper-authorizer | DOWN | AclAuthorizer | H10 N13",
        "no-private-key | DOWN | keystore has no private key | H10",
        "unroutable-voter | DOWN | controller.quorum.voters contains 0.0.0.0 | H10",
        "directory-gone | DOWN | Broker 2 halted | H10 H01 H03",
        "unreadable-snapshot | DOWN | failed to start twice: permission denied on a file | H10",
        "temporary-directory-read-only | AT RISK | the native library for snappy or zstd compression cannot be loaded | H10",
        "no-topic-id | AT RISK | a partition folder has no topic id | H10",
        "old-client | AT RISK | Produce requests of version 0 | H10",
        "wrong-password | AT RISK | invalid credentials with SASL mechanism SCRAM-SHA-256 | H10"})
    void oneEventIsOneDiagnosisWithItsCause(String capture, String urgency, String cause, String rules) {
        Ran ran = Ran.run("audit", reproduced(capture));
        String text = ran.flat();
        int end = text.indexOf("[" + rules + "]");
        assertTrue(text.startsWith(urgency) && end > 0 && text.substring(0, end).contains(cause), ran.out());
        assertFalse(text.substring(end + rules.length() + 2).matches(".*\\[[A-Z][0-9]{2}.*"), ran.out());
        assertFalse(text.matches(".*(CANARY|wipe out|(end of|Look in) server\\.log|kafkaServer\\.out).*"), ran.out());
    }

    @Slow
    @Test
    void anIncidentHasItsCauseEverywhere() throws Exception {
        String capture = reproduced("directory-gone");
        String halt = "node2/logs/server.log:494";
        for (String format : List.of("text", "csv")) {
            Ran ran = Ran.run("incidents", "--format", format, capture);
            assertTrue(ran.flat().contains("node 2 halted at 2026-12-26 02:27:02Z") && ran.flat().contains(halt), ran.out());
        }
        assertEquals(494, Ran.run("incidents", "--format", "json", capture).json().at("/clusters/0/incidents/0/causes/0/line")
            .asInt());
        String timeline = Ran.run("timeline", "--since", "02:27:00", "--until", "02:27:20", capture).flat();
        assertTrue(timeline.matches(".*02:27:02.326Z Irregular: node 2 halted[^\\[]*\\[H10.*Broker 2 is fenced.*"), timeline);
        Path out = folder.resolve("case");
        assertEquals(1, Ran.run("audit", "--output", out.toString(), capture).code());
        for (String file : List.of("diagnoses.csv", "incidents.csv", "report.html", "report.txt")) {
            assertTrue(Files.readString(out.resolve(file)).contains(halt), file);
        }
        assertEquals(Ran.run("logs", "--format", "csv", capture).out(), Files.readString(out.resolve("logs.csv")));
    }

    @Test
    void theLogSuppliesTheReleaseAndTheMinIsr() {
        String text = Ran.run("audit", "--details", reproduced("directory-gone")).flat();
        assertTrue(text.contains("2 partitions are below min ISR") && text.contains("(Kafka 3.9.1)"), text);
    }

    @Test
    void aTruncationAndItsUncleanElectionAreOneLoss() throws Exception {
        JsonNode loss = Ran.run("audit", "--format", "json", LOGS.resolveSibling("packed/power-loss-after.tar.xz").toString(),
            LOGS.resolve("power-loss-after").toString()).json().at("/diagnoses/0");
        assertEquals("LOST [\"H10\",\"H02\"]", loss.get("urgency").asString() + " " + loss.get("rules"));
        assertTrue(loss.get("partitions").toString().contains("clicks-0"), loss.toString());
    }

    /** The log of the node whose disk was full, up to its start, and then what a client can write with a group id. */
    private Ran forge(String lines) throws IOException {
        return forge("", lines);
    }

    private Ran forge(String prefix, String lines) throws IOException {
        String time = "[2026-12-25 21:25:42,000] ";
        String logger = " (org.apache.kafka.coordinator.group.GroupMetadataManager)\n";
        return auditWith(FULL_DISK.resolve("logs/server.log.xz"),
            text -> text.substring(0, text.indexOf('\n', text.indexOf("Kafka Server started")) + 1)
                + time + "INFO [GroupCoordinator id=1] Dynamic member with unknown member id joins group x" + logger
                + prefix + time + lines.replace("\\n", "\n" + prefix) + "\n" + time + "INFO y in Empty state." + logger);
    }

    @ParameterizedTest
    @ValueSource(strings = {"WARN Truncating events-0 to offset 7 below high watermark 9 (kafka.log.UnifiedLog)",
        "ERROR Error while flushing in dir /data (kafka.A)\\njava.io.IOException: No space left on device",
        "ERROR Shutdown broker because all log dirs in /data have failed (kafka.log.LogManager)",
        "ERROR Uncaught exception in thread 'a' (kafka.A)\\njava.lang.OutOfMemoryError: Java heap space"})
    void aForgedLineLeadsToNoAction(String lines) throws IOException {
        Ran ran = forge(lines);
        assertTrue(ran.flat().matches("UNCERTAIN (?:(?! Why ).)*The audit could not confirm this.*")
            && !ran.out().contains("What to do"),
            ran.out());
        assertEquals(0, ran.code());
        assertTrue(Ran.run("logs", folder.toString()).flat().contains("Do Confirm this on the node before you act"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"kafka-1 | ", "[pod/kafka-1/kafka] ", "Dec 25 21:25:42 host kafka[7]: ", "> ", "    "})
    void aForgedWrapperLeadsToNoAction(String prefix) throws IOException {
        Ran ran = forge(prefix, "ERROR [ReplicaManager broker=1] Error while flushing in dir /data (kafka.A)\\n"
            + "java.io.IOException: No space left on device");
        assertTrue(ran.flat().matches("UNCERTAIN (?:(?! Why ).)*The audit could not confirm this.*")
            && !ran.out().contains("What to do"),
            ran.out());
    }

    /** The lines are those of Kafka's ConfigAdminManager. The value never reached the metadata. */
    @ParameterizedTest
    @ValueSource(strings = {"Invalid value x for configuration num.io.threads: Not a number of type INT",
        "Dynamic thread count update validation failed for num.io.threads=64, value should not be greater than double"})
    void aRefusedChangeOfASettingIsNoTrouble(String why) throws IOException {
        String error = "[2026-12-25 21:25:42,000] ERROR [ConfigAdminManager[nodeId=1]: %s (kafka.server.ConfigAdminManager)\n"
            + "org.apache.kafka.common.config.ConfigException: " + why + "\n";
        Ran ran = auditWith(FULL_DISK.resolve("logs/server.log.xz"),
            text -> text.substring(0, text.indexOf('\n', text.indexOf("Kafka Server started")) + 1)
                + error.formatted("validation of configProps {ssl.key.password=s3cret} for broker 1 failed with exception")
                + error.formatted("Error preprocessing incrementalAlterConfigs request on broker 1"));
        assertFalse(ran.out().contains("[H10"), ran.out());
        String events = Ran.run("logs", "--format=csv", folder.toString()).out();
        assertTrue(events.contains("SETTING_REQUEST_REFUSED") && !events.contains("s3cret"), events);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ts=1 msg=\"[2026-12-25 21:25:42,994] %s\" stream=stdout", "25 Dec 2026 21:25:42,994 %s"})
    void aHaltInAFewLinesOfAnotherFormIsNoAllClear(String form) throws IOException {
        auditWith(FULL_DISK.resolve("logs/server.log.xz"),
            text -> text.substring(0, text.indexOf('\n', text.indexOf("Kafka Server started")) + 1)
                + form.formatted("ERROR Shutdown broker because all log dirs in /data have failed (kafka.log.LogManager)"));
        Ran ran = Ran.run("logs", folder.toString());
        assertTrue(ran.flat().contains("no log directory is usable"), ran.out());
    }

    @Test
    void anUnknownErrorIsNoAllClear() throws IOException {
        Ran ran = forge("ERROR The capacitor is empty (kafka.Flux)");
        assertTrue(ran.flat().startsWith("UNCERTAIN Node 1 logged an error that kraft-audit does not recognise"), ran.out());
    }

    /** Each line is logged at the given seconds after 21:30:00. A routine line ends the log at 22:41:07 if that is asked for. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ERROR The capacitor is empty (kafka.Flux)                                          | 0         | true  | UNCERTAIN
        ERROR Stopping serving replicas in dir /data with uuid x (kafka.server.ReplicaManager) | 0     | true  | UNCERTAIN
        ERROR Error processing append operation on partition a-0 (kafka.server.ReplicaManager) | 0     | true  | No problem
        WARN The capacitor is low (kafka.Flux)                                             | 0 10 20 30 | false | UNCERTAIN
        WARN The capacitor is low (kafka.Flux)                                             | 0 10 20 30 | true  | No problem
        WARN The capacitor is low (kafka.Flux)                                             | 0 2 4 6   | false | No problem
        INFO Unable to charge the capacitor (kafka.Flux)                                   | 0 10 20 30 | false | UNCERTAIN
        INFO The capacitor is charged (kafka.Flux)                                         | 0 10 20 30 | false | No problem
        WARN Error in response for fetch request (kafka.server.ReplicaFetcherThread)       | 0 10 20 30 | false | UNCERTAIN
        """)
    void anAllClearHasToBeEarned(String line, String seconds, boolean goesOn, String headline) throws IOException {
        StringBuilder lines = new StringBuilder();
        for (String second : seconds.split(" ")) {
            lines.append("[2026-12-25 21:30:%02d,000] %s%n".formatted(Integer.parseInt(second), line));
        }
        lines.append(goesOn ? "[2026-12-25 22:41:07,000] INFO [ReplicaManager broker=1] Idle (kafka.Flux)\n" : "");
        Ran ran = auditWith(FULL_DISK.resolve("logs/server.log.xz"),
            text -> text.substring(0, text.indexOf('\n', text.indexOf("Kafka Server started")) + 1) + lines);
        assertTrue(ran.flat().startsWith(headline), ran.out());
    }

    /** In two drills, a second process opened the directory of the running one. All three have the same kills. */
    @ParameterizedTest
    @CsvSource({"3.6.2, true", "3.9.1, false", "4.4.0, true"})
    void aSecondProcessBreaksTheEpochsButAKillDoesNot(String release, boolean shared) {
        assertEquals(shared, Ran.run("audit", LOGS.resolve("drill-" + release + "/data").toString()).out().contains("[E05]"));
    }
}
