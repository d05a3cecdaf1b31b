package kraftaudit.audit.verdict.diagnosis;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kraftaudit.audit.facts.trouble.LogTrouble;
import kraftaudit.audit.views.logs.Explanation;
import kraftaudit.replay.cluster.TextLogs;
import kraftaudit.replay.textlog.KnownMessage;
import kraftaudit.replay.textlog.LogZones;
import kraftaudit.replay.textlog.lives.LogScanner;
import kraftaudit.replay.textlog.lives.NodeFolders;
import kraftaudit.replay.textlog.lives.NodeLogs;
import kraftaudit.replay.textlog.lives.RecordedTimes;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The entry of the catalogue that says most about some lines leads, and hides the general ones. The excerpts are synthetic. */
class MostSpecificMessageTest {
    private static Path excerpt(String name) {
        return Path.of("src/test/excerpts", name + ".log");
    }

    private static TextLogs read(String name) throws IOException {
        try (InputStream in = Files.newInputStream(excerpt(name))) {
            return NodeLogs.of(List.of(LogScanner.scan("server.log", in, 1)), LogZones.NONE, new RecordedTimes(List.of()),
                NodeFolders.of(List.of()), List.of());
        }
    }

    @ParameterizedTest
    @CsvSource({"corrupt-metadata-segment, DOWN, CORRUPT_METADATA", "cancelled-start-no-meaning, DOWN, GAVE_UP_ON_CONTROLLERS",
        "prevote-timeout-unknown, BLOCKED, PRE_VOTE_FAILED", "no-voters-in-text, BLOCKED, NO_VOTERS",
        "old-cluster-leads-screen, DOWN, NO_TOPIC_ID", "map-failed-not-named, DOWN, MAP_FAILED",
        "banner-not-understood, DOWN, IMAGE_MISSES_VARIABLE", "image-script-wrapped, DOWN, IMAGE_MISSES_VARIABLE"})
    void oneTroubleLastsAndHasItsCause(String name, LogTrouble.Kind kind, String cause) throws IOException {
        TextLogs logs = read(name);

        assertEquals(List.of(List.of(kind, cause)), LogTrouble.of(logs).stream().filter(LogTrouble::lasts)
            .map(trouble -> List.of(trouble.kind(), trouble.cause().orElseThrow().kind())).toList());
        assertEquals(0, logs.files().get(0).notUnderstood());
    }

    @ParameterizedTest
    @CsvSource({"fatal-fault-went-on, FATAL_FAULT, FAULT", "corrupt-metadata-segment, CORRUPT_METADATA, CORRUPT_BATCH",
        "unrelated-paragraph, CLUSTER_ID_REJECTED, RAFT_ERROR"})
    void pastedLinesGetNoGeneralParagraph(String name, String specific, String general) throws IOException {
        List<String> found = Explanation.find(Files.readString(excerpt(name))).stream().map(KnownMessage::id).toList();

        assertEquals(List.of(true, false), List.of(found.contains(specific), found.contains(general)), found::toString);
    }
}
