package kraftaudit.audit.views.partitions;

import static kraftaudit.audit.verdict.diagnosis.Audits.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import kraftaudit.audit.cli.Ran;
import kraftaudit.audit.print.Shell;
import kraftaudit.audit.remedy.repair.Planned;
import kraftaudit.audit.verdict.diagnosis.Audits;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** A broker of Kafka 3.6.2 took one log directory offline, and created its replicas again in the other. */
@DisabledOnOs(OS.WINDOWS)
class OfflineDirectoryTest {

    private static final List<String> DUPLICATES = List.of("__transaction_state-0", "clicks-0", "orders-1", "orders-2");
    private static final String DAMAGED = "data/orders-1/leader-epoch-checkpoint";
    private static final String STOPPED = "--stopped=1,12";

    @TempDir
    private Path folder;
    private Path nodes;
    private Path broker;

    @BeforeEach
    void unpackWhereTheSettingsSay() throws IOException {
        nodes = Planned.unpack("replicas-created-again", folder.resolve("nodes"));
        broker = nodes.resolve("node12");
        Path settings = broker.resolve("server.properties");
        Files.writeString(settings, Files.readString(settings).replace("/kafka/node12", broker.toString()));
    }

    private JsonNode audit(String stopped) throws Exception {
        return Audits.audit(nodes.toString(), "--running", stopped);
    }

    @Test
    void aRunningBrokerIsNotRepairedBeforeItWasCopiedAgain() throws Exception {
        JsonNode audit = audit("--stopped=1");
        assertHas(audit.get("diagnoses").findValuesAsString("summary").toString(), "Broker 12 has an offline log directory",
            "orders-2 from offset 256");
        assertHas(audit.get("plan").toString(), "shut down this broker", "new copies with --stopped=12");
        assertFalse(audit.get("plan").findValuesAsString("action").contains("REPAIR_FILES"));
    }

    @Test
    void duplicatesInOnlineDirectoriesMayComeFromAMoveDuringTheCopy() throws Exception {
        Files.delete(broker.resolve(DAMAGED));
        assertFalse(audit("--stopped=1").toString().contains("two of its log directories"));
    }

    @Slow
    @Test
    void theRepairLeavesOneFolderOfEachPartitionAndSavesWhatTheLeaderLacks() throws Exception {
        assertHas(audit(STOPPED).get("diagnoses").toString(), "orders-2 offsets 256 to 271");
        String said = follow(writePlan());
        assertFalse(said.contains("STOPPED"), said);
        for (String partition : DUPLICATES) {
            assertEquals(1, Stream.of("data", "data2").filter(disk -> Files.exists(broker.resolve(disk).resolve(partition)))
                .count(), partition);
        }
        try (Stream<Path> saved = Files.walk(folder.resolve("old"))) {
            assertTrue(saved.anyMatch(file -> file.toString().matches(".*orders-2.*256\\.log")));
        }
    }

    @Slow
    @Test
    void theLockOfAnotherDirectoryShowsThatTheBrokerIsRunning() throws Exception {
        JsonNode plan = writePlan();
        try (FileChannel lock = FileChannel.open(broker.resolve("data2/.lock"), StandardOpenOption.WRITE)) {
            lock.lock();
            assertHas(follow(plan), "STOPPED: Kafka is running");
        }
        assertTrue(Files.exists(broker.resolve(DAMAGED)));
    }

    @Test
    void theStartThatCreatesTheDuplicatesIsWarnedOf() throws Exception {
        moveNewFoldersAway();
        String said = Ran.run("audit", nodes.toString(), "--running", STOPPED, "--details").flat();
        assertHas(said, "Do not start broker 12: Kafka cannot parse orders-1/leader-epoch-checkpoint");
        assertFalse(said.contains("12 refuses to start"), said);
    }

    @Test
    void aRepairOfARunningBrokerAnnouncesItsOutage() throws Exception {
        moveNewFoldersAway();
        assertHas(audit("--stopped=1").get("plan").toString(), "unavailable until you start it again");
    }

    @Test
    void oldMessagesAreLostOnlyWhereTheOnlyReplicaHasNewOnes() throws Exception {
        Path copies = Planned.unpack("only-replica-created-again", folder.resolve("single"));
        JsonNode running = Audits.audit(copies.resolve("running").toString());
        assertHas(running.get("plan").toString(), "Keep producers from writing to one-3 ");
        for (JsonNode audit : List.of(running, Audits.audit(copies.resolve("stopped").toString(), "--stopped=2"))) {
            assertEquals("LOST", Audits.first(audit, "urgency"));
            assertEquals("[\"one-1\"]", audit.at("/diagnoses/0/partitions").toString());
        }
    }

    @Test
    void writesThatAreMissingFromTheOfflineDirectoryDoNotTurnAShutdownIntoAPowerLoss() throws Exception {
        Path copies = Planned.unpack("only-replica-created-again", folder.resolve("single")).resolve("stopped");
        Files.write(copies.resolve("n2/d2/one-3/00000000000000000000.log"), new byte[0]);
        assertHas(Ran.run("audit", copies.toString(), "--stopped=2").flat(), "Broker 2 stopped since");
    }

    @Test
    void anEarlierCopyShowsTheLossAfterTheOldFolderIsGone() throws Exception {
        Path copies = Planned.unpack("only-replica-created-again", folder.resolve("single"));
        Files.move(copies.resolve("stopped/n2/d2/one-1"), folder.resolve("backup"));
        assertHas(Audits.audit(copies.toString()).get("diagnoses").toString(), "one-1 offsets 0 to 4");
    }

    private void moveNewFoldersAway() throws IOException {
        for (String partition : DUPLICATES) {
            Files.move(broker.resolve("data2").resolve(partition), folder.resolve(partition));
        }
    }

    private JsonNode writePlan() throws Exception {
        Ran.run("plan", nodes.toString(), "--running", STOPPED, "--output", folder.resolve("fix").toString());
        return audit(STOPPED).get("plan");
    }

    /** Runs the steps of the script that are meant for broker 12. */
    private String follow(JsonNode plan) throws Exception {
        StringBuilder said = new StringBuilder();
        for (JsonNode step : plan) {
            String command = step.get("commands").path(0).asString();
            if (command.contains("/fix.sh ") && step.get("nodes").valueStream().anyMatch(node -> node.asInt() == 12)) {
                Map<String, String> variables = Map.of("OLD", folder + "/old", "JAVA_HOME", System.getProperty("java.home"));
                said.append(Shell.run("sh", folder, variables, command.replaceFirst(".*/fix.sh", "sh fix/fix.sh")).printed());
            }
        }
        return said.toString();
    }
}
