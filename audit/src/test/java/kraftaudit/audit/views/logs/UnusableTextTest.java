package kraftaudit.audit.views.logs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPOutputStream;
import kraftaudit.audit.PackedCaptures;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** In these captures, only the text logs show that a voter change was lost, or that the controllers were restored. */
@Slow
class UnusableTextTest {
    private static final String LAYOUTS = "logs/production/confluent-operator-layout";
    private static final LoggedCapture OWN = LoggedCapture.of(LAYOUTS, "kafkas-own");
    private static final LoggedCapture QUIET = LoggedCapture.of("logs/production/root-level-warn", "input");

    @ParameterizedTest
    @ValueSource(strings = {"default", "json"})
    void theLayoutsOfConfluentForKubernetesGiveTheAnswersOfKafkasOwn(String layout) throws IOException {
        LoggedCapture other = LoggedCapture.of(LAYOUTS, layout);

        assertTrue(other.run("check").startsWith("FAIL A voter change was lost"));
        assertEquals(withoutPlaces(OWN.changes().toString()), withoutPlaces(other.changes().toString()));
        assertEquals(withoutPlaces(OWN.run("logs")), withoutPlaces(other.run("logs")));
    }

    private static String withoutPlaces(String answer) {
        return answer.replaceAll("pod\\.log:[0-9]+| \\(from its start lines\\)|Read [0-9,]+ lines", "");
    }

    @Test
    void aLayoutThatIsNotUnderstoodPreventsAPass(@TempDir Path folder) throws IOException {
        String verdict = OWN.with(folder.resolve("copies"), text -> text.replaceAll("\\] (INFO|WARN) ", "] <6> ")).run("check");

        assertTrue(verdict.startsWith("INCOMPLETE A lost change may not show, because the layout of node1/pod.log"), verdict);
        assertTrue(verdict.contains("Replace node1/pod.log with a log that has the time, the level"), verdict);
    }

    @Test
    void aFewUnreadLinesOfTheRaftClientAreEnough(@TempDir Path folder) throws IOException {
        LoggedCapture mixed = OWN.with(folder.resolve("copies"),
            text -> text.replaceAll("\\] INFO (?=\\[RaftManager id=1\\] (Latest set|Truncated))", "] <6> "));

        assertTrue(mixed.run("check").startsWith("INCOMPLETE"));
        assertTrue(mixed.run("logs").contains("Part of node1/pod.log is in no known layout"));
    }

    @Test
    void aLogThatBeginsInTheMiddleOfALineIsRead(@TempDir Path folder) throws IOException {
        LoggedCapture tail = OWN.with(folder.resolve("copies"), text -> text.substring(text.indexOf("NFO [RaftManager ")));

        assertEquals(OWN.run("check").replaceAll("log:[0-9]+", ""), tail.run("check").replaceAll("log:[0-9]+", ""));
    }

    @Test
    void recoverPromisesNothingBesideACutFile(@TempDir Path folder) throws IOException {
        Path all = LoggedCapture.of("histories/restore-undoes-topic", "").with(folder.resolve("all"), text -> text).folder();
        Path restored = Files.createDirectory(folder.resolve("restored"));
        for (String host : List.of("host1", "host2")) {
            Files.move(all.resolve(host), restored.resolve(host));
        }
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(packed)) {
            Files.copy(restored.resolve("host1/logs/server.log"), out);
        }
        Files.delete(restored.resolve("host1/logs/server.log"));
        Files.deleteIfExists(restored.resolve("host2/logs/server.log"));
        Files.write(restored.resolve("host1/logs/server.log.gz"), Arrays.copyOf(packed.toByteArray(), 3000));

        String answer = new LoggedCapture(restored).run("recover", "--voters", "1,2,3", "-o", folder + "/recovered");

        assertTrue(answer.contains("MAY BE LOST: any metadata that a restore undid"), answer);
        assertTrue(answer.contains("Copy host1/logs/server.log.gz again"), answer);
        assertFalse(Files.exists(folder.resolve("recovered")));
    }

    /** Controller 1 was killed, and controller 2 was stopped in order. */
    @Test
    void aQuietLoggerIsNamedAndAnOrderlyStopIsNoKill() {
        String logs = QUIET.run("logs");

        assertTrue(logs.startsWith("Node 1 was killed or lost power."), logs);
        assertTrue(logs.contains("2027-01-03 17:19:15Z shut down"), logs);
        assertTrue(logs.contains("KAFKA_LOG4J_LOGGERS=org.apache.kafka=INFO"), logs);
        assertTrue(QUIET.run("audit", "--running").contains("(set the logger org.apache.kafka to INFO)"));
        assertTrue(QUIET.run("voters", "--changes").contains("The INFO lines of the logger org.apache.kafka are missing"));
    }

    @Test
    void theLoggerOfTheRaftClientCanBeQuietByItself(@TempDir Path folder) throws IOException {
        LoggedCapture quiet = OWN.with(folder.resolve("copies"),
            text -> text.replaceAll("(?m)^.*\\] INFO .*\\(org\\.apache\\.kafka\\.raft\\..*\n", ""));

        assertTrue(quiet.run("logs").contains("The INFO lines of the logger org.apache.kafka.raft are missing"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"(?m)^.*\\(org\\.apache\\.kafka\\.raft\\..*\n", "(?m)^.*\\] INFO .*\n"})
    void aQuietLoggerPreventsAPassOfADynamicQuorum(String dropped, @TempDir Path folder) throws IOException {
        String verdict = OWN.with(folder.resolve("copies"), text -> text.replaceAll(dropped, "")).run("check");

        assertTrue(verdict.matches("INCOMPLETE A lost voter change may .*needs the INFO lines of the logger org.apache.kafka.*"),
            verdict);
        assertTrue(verdict.contains("to INFO for future checks"), verdict);
    }

    /** The lines of the other loggers span the second election, in which a change was lost. */
    @Test
    void aQuietLogCoversNoLaterElection(@TempDir Path folder) throws IOException {
        LoggedCapture quiet = new LoggedCapture(PackedCaptures.ofScreens("two-new-cluster-ids").resolve("running"))
            .with(folder.resolve("copies"), text -> text.replaceAll("(?m)^.*\\(org\\.apache\\.kafka\\.raft\\..*\n", ""));
        String verdict = quiet.run("check", "--since", "2027-01-04T18:50:22Z", "--until", "2027-01-04T18:51:10Z");

        assertTrue(verdict.contains("INCOMPLETE No voter change was left unfinished A lost voter change may not show"), verdict);
    }

    @Test
    void aStaticQuorumPassesWithAQuietLogger(@TempDir Path folder) throws IOException {
        LoggedCapture quiet = LoggedCapture.of("logs/reproduced/old-client", "")
            .with(folder.resolve("copies"), text -> text.replaceAll("(?m)^.*\\(org\\.apache\\.kafka\\.raft\\..*\n", ""));

        assertTrue(quiet.run("logs").contains("The INFO lines of the logger org.apache.kafka.raft are missing"));
        assertTrue(quiet.run("check").startsWith("PASS"));
    }

    @Test
    void messagesInAnotherFormPreventAPass(@TempDir Path folder) throws IOException {
        Pattern message = Pattern.compile("(?m)(?<=\\] (INFO|WARN) ).*(?= \\([\\w.$]+\\)$)");
        String verdict = OWN.with(folder.resolve("copies"), text -> message.matcher(text)
            .replaceAll(found -> Matcher.quoteReplacement(found.group().toLowerCase(Locale.ROOT)))).run("check");

        assertTrue(verdict.startsWith("INCOMPLETE A lost change may not show"), verdict);
    }
}
