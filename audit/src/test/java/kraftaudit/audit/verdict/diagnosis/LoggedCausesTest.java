package kraftaudit.audit.verdict.diagnosis;

import static kraftaudit.audit.verdict.diagnosis.Audits.assertHas;
import static kraftaudit.audit.verdict.diagnosis.Audits.audit;
import static kraftaudit.audit.verdict.diagnosis.Audits.first;
import static kraftaudit.audit.verdict.diagnosis.Audits.typedDiagnoses;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import kraftaudit.audit.cli.Ran;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Causes that need the text logs or the settings. The inputs are those of {@link CausesTest}. */
class LoggedCausesTest {
    @TempDir
    private static Path unpacked;
    @TempDir
    private Path folder;

    private static String input(String name) throws IOException {
        return Audits.input(unpacked, name);
    }

    private static List<String> steps(JsonNode audit) {
        return audit.get("plan").valueStream().map(step -> step.get("action").asString() + " " + step.get("nodes")).toList();
    }

    private static List<String> ends(String name) throws Exception {
        return Ran.run("logs", "--format", "csv", input(name)).csv().stream().filter(row -> row.get("kind").equals("PROCESS_END"))
            .map(row -> row.get("timestamp").substring(11, 19) + " " + row.get("summary").split("[ :]")[0]).toList();
    }

    @Test
    void electionsInARowMeanThatThereIsNoMajority() throws Exception {
        assertHas(Ran.run("logs", input("no-majority-in-text")).flat(), "Node 1 has no quorum leader",
            "no majority. Node 1 logged this 12 times");
    }

    @Test
    void aLeaderAtTheEndSettlesTheElections() throws Exception {
        Files.writeString(folder.resolve("server.log"), Files.readString(Path.of(input("no-majority-in-text"), "server.log"))
            + "[2026-03-02 10:00:23,000] INFO [RaftManager id=1] Completed transition to FollowerState(fetchTimeoutMs=2000, "
            + "epoch=34, leader=2) from CandidateState(localId=1, epoch=33) (org.apache.kafka.raft.QuorumState)\n");
        assertHas(Ran.run("logs", folder.toString()).flat(), "No fatal error");
    }

    @Test
    void aRefusedSettingIsNotInForce() throws Exception {
        JsonNode audit = audit(input("dynamic-setting-refused"));
        assertEquals(List.of("AT_RISK SETTING [2]"), typedDiagnoses(audit));
        assertHas(first(audit, "summary") + first(audit, "cause"), "could not be applied", "num.io.threads");
    }

    @Test
    void aChangeOfTheLeaderCutsWhatOnlyItHad() throws Exception {
        JsonNode audit = audit(input("acks1-lost-in-leader-move"));
        assertEquals(List.of("UNCERTAIN NOT_SHOWN [2]"), typedDiagnoses(audit));
        assertHas(first(audit, "summary"), "clicks-0", "18:58:56", "acks=1");
        assertHas(first(audit, "cause"), "clicks-0 at offset 40 to match a new leader, shortening the log by 50 offsets");
    }

    @Test
    void theRecordThatRemovedACredentialLeads() throws Exception {
        JsonNode audit = audit(input("interbroker-user-removed"));
        assertEquals(List.of("DOWN CREDENTIAL []"), typedDiagnoses(audit));
        assertHas(audit.at("/diagnoses/0/cause").asString(), "removed at 2026-12-26 18:37:46Z (metadata offset 95)");
        assertEquals(1, audit.get("plan").size());
    }

    @Test
    void nobodyLogsInWithScramWithoutACredential() throws Exception {
        Audits.input(folder, "controller-seems-to-change");
        Path settings = folder.resolve("controller-seems-to-change/node1/server.properties");
        Files.writeString(settings, Files.readString(settings).replaceAll("(?m)^((?:advertised\\.)?listeners=)",
            "$1CLIENTS://127.0.0.1:9099,").replace("protocol.map=", "protocol.map=CLIENTS:SASL_PLAINTEXT,")
            + "\nsasl.enabled.mechanisms=SCRAM-SHA-512\n");
        JsonNode audit = audit(folder.toString());
        assertEquals(List.of("AT_RISK CREDENTIAL []"), typedDiagnoses(audit));
        assertHas(first(audit, "summary"), "Nobody can log in on the listener CLIENTS");
    }

    @Test
    void theControllersSettingLeadsAndIsFollowedByItsRestart() throws Exception {
        JsonNode audit = audit(input("voters-dropped"));
        assertEquals(List.of("DOWN SETTING [1]"), typedDiagnoses(audit));
        assertHas(first(audit, "summary"), "controller.quorum.voters");
        assertEquals(List.of("CHECK [1]", "CHANGE_SETTING [1]", "RESTART [1]", "START [2]", "WAIT [1]"), steps(audit));
    }

    @Test
    void failuresFromBeforeTheClusterAreOver() throws Exception {
        JsonNode audit = audit(input("stale-failures-down"));
        assertEquals(Set.of("OVER"), Set.copyOf(audit.get("diagnoses").findValuesAsString("urgency")));
        assertEquals(List.of(), steps(audit));
    }

    @Test
    void anEarlierSetupIsNoSplit() throws Exception {
        JsonNode audit = audit(input("leftover-directory"));
        assertEquals(List.of("AT_RISK NOT_SHOWN []"), typedDiagnoses(audit));
        assertHas(first(audit, "summary"), "kafka-old is left over from an earlier setup");
    }

    @Test
    void aHaltThatAStartingProcessOutlivesEndsTheOneBesideIt() throws Exception {
        assertEquals(List.of("10:05:00 failed", "10:05:08 halted"), ends("second-process-same-directory"));
    }

    @Test
    void aFileThatSpansTwoClustersDoesNotReopenAProcess() throws Exception {
        assertEquals(List.of("10:20:00 stopped", "10:40:00 stopped"), ends("side-file-reopens-process"));
    }

    @Test
    void theLongestPauseIsNamed() throws Exception {
        String text = Ran.run("logs", input("gc-pause-understated")).flat();
        assertHas(text, "up to 30000 ms. Node 1 logged messages like this 4 times");
        assertFalse(text.contains("up to 1200 ms"), text);
    }

    @Test
    void aDiskErrorOutranksTheGeneralCausesOfTheFatalLine() throws Exception {
        Files.writeString(folder.resolve("server.log"), """
            [2026-03-02 10:00:00,000] INFO Registered kafka:type=kafka.Log4jController MBean \
            (kafka.utils.Log4jControllerRegistration$)
            [2026-03-02 10:00:00,400] ERROR Error while reading meta.properties file /data/meta.properties \
            (org.apache.kafka.metadata.properties.MetaPropertiesEnsemble)
            java.io.IOException: Input/output error
            [2026-03-02 10:00:00,500] ERROR Exiting Kafka due to fatal exception (kafka.Kafka$)
            java.lang.RuntimeException: No readable meta.properties files found.
            """);
        String text = Ran.run("logs", folder.toString()).flat();
        assertHas(text, "the disk reported an I/O error", "server.log:2");
        assertFalse(text.contains("never formatted"), text);
    }
}
