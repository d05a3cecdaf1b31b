package kraftaudit.audit.compliance;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import kraftaudit.audit.lineage.Views;
import kraftaudit.audit.logs.WrittenServerLog;
import kraftaudit.replay.WrittenCopies;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A PASS names the times in which all machines may have gone back to snapshots. The written logs begin at 22:13:20. */
class BlackoutsTest {
    private static final String BEGINNING = "static 1 2 3; lead 1; mv 21; controller 2; noop 7; ";
    private static final Pattern TIME = Pattern.compile("\\d\\d:\\d\\d:\\d\\d");

    @TempDir
    Path folder;

    private static String timesInNotes(Path copies, String options) throws Exception {
        JsonNode check = new Views(List.of(copies)).json(("check " + options).strip());
        assertEquals("PASS", check.path("verdict").asText());
        return check.findValues("notes").stream().flatMap(JsonNode::valueStream).map(JsonNode::asText)
            .filter(note -> note.contains("snapshots")).flatMap(note -> TIME.matcher(note).results()).map(MatchResult::group)
            .collect(Collectors.joining(" "));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        wait 600; lead 2; controller 2 process 2; noop 40  | ''               | 22:13:29 22:23:30
        wait 600; lead 2; controller 2 process 2; noop 40  | --since 22:23:35 | ''
        wait 600; lead 2; controller 2 process 2; noop 40  | --until 22:13:27 | ''
        wait 600; lead 2; noop 4; wait 60; lead 3; noop 3  | ''               | 22:13:29 22:23:30 22:23:34 22:24:35
        wait 600; lead 2; noop 40                          | ''               | ''
        lead 2; controller 2 process 2; noop 40            | ''               | ''
        """)
    void aSilenceIsNamedUnlessItsNextLeaderKeptRunning(String log, String options, String times) throws Exception {
        assertEquals(times, timesInNotes(WrittenCopies.write(folder, BEGINNING + log, "123"), options));
    }

    /** Broker 11 has a line before the silence, and another one after it. */
    @ParameterizedTest
    @CsvSource({"follows, ''", "halts, 22:13:29 22:23:30", "idles, 22:13:29 22:23:30"})
    void aRunningNodeOnlyCoversASilenceIfItWentOnWithTheNextLeader(String then, String times) throws Exception {
        WrittenCopies.write(folder, BEGINNING + "wait 600; lead 2; controller 2 process 2; noop 60", "123");
        WrittenServerLog log = new WrittenServerLog(11).follows("22:13:25", 1, 1);
        switch (then) {
            case "follows" -> log.follows("22:23:31", 2, 2);
            case "halts" -> log.follows("22:23:31", 2, 2).line("22:23:32", "ERROR", "Encountered fatal fault: Unexpected error "
                + "in raft IO thread", "org.apache.kafka.server.fault.ProcessTerminatingFaultHandler");
            default -> log.routine("22:24:20");
        }
        log.write(folder.resolve("node11"));

        assertEquals(times, timesInNotes(folder, ""));
    }
}
