package kraftaudit.audit.drill;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kraftaudit.audit.answers.Reconfiguration;
import kraftaudit.written.Captures;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two histories of the campaign, and that its judge notices mistakes. */
class VoterScoreTest {
    @TempDir
    private Path folder;

    private Path unpacked(String archive) throws IOException {
        Captures.unpack(Path.of(archive + ".tar.xz"), folder);
        return folder.resolve(Path.of(archive).getFileName());
    }

    /** The second is of Kafka 3.9.1, and retention has deleted the segments with its changes. */
    @Slow
    @ParameterizedTest
    @ValueSource(strings = {"../samples/voter-changes", "src/test/voters/changes-after-retention"})
    void theListIsWhatTheLiveQuorumSaid(String archive) throws Exception {
        assertEquals(List.of(), new VoterScore(unpacked(archive)).faults(what -> { }));
    }

    @Test
    void aMissingAnInventedAndAWrongRowAreCaught() throws Exception {
        Path history = unpacked("../samples/voter-changes");
        VoterScore.Listed whole = VoterScore.listed(List.of(history));
        List<Reconfiguration> rows = whole.rows();
        assertFalse(new VoterScore(history).admitsOmissions(new VoterScore.Listed(rows.subList(1, 4), whole.coverage())));
        assertFalse(new VoterScore(history).isComplete(rows.subList(1, rows.size())));
        assertFalse(new VoterScore(history).isTrue(List.of(rows.get(1), rows.get(1))));
        Path seen = history.resolve("seen.txt");
        Files.writeString(seen, Files.readString(seen).replace("LOST", "COMMITTED"));
        assertFalse(new VoterScore(history).isTrue(rows));
    }
}
