package kraftaudit.replay.lineage;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.copy.traces.ForcedVoters;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Voters records that a tool appended to the last epoch, and the ordinary changes that look like them. */
class ForcedVotersTest {
    private static final String FORCED = "D; wait 60; voters 1 2; voters 2";

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        D; wait 60; voters 1 2; voters 2; lead 2; noop 3               | 10-12
        D; wait 60; voters 1 2; voters 2                               | 10-12
        D; wait 60; voters 2; lead 2; noop 3                           | 10-11
        D; wait 60; voters 1 2; voters 2; lead 2 epoch 1; noop 3       | 10-12
        D; voters 1 2; wait 60; voters 2; lead 2; noop 3               | 11-12
        D; voters 1 2; voters 2; wait 60; lead 2; noop 3               | ''
        D; wait 60; voters 2 3; lead 2; noop 3                         | ''
        D; wait 60; voters 1 2; voters 2; noop; lead 2                 | ''
        D; wait 60; lead 1; voters 1 2; voters 2; lead 2               | ''
        lead 1 + kraft 1 + voters 1 2; mv 21; wait 60; voters 2; lead 2 | ''
        """)
    void allThreeSignsAreNeeded(String log, String offsets) throws Exception {
        CaptureHistory history = WrittenLineage.histories(folder, log, "2").get(0);
        assertEquals(offsets, ForcedVoters.in(history.copies()).stream()
            .map(forced -> forced.first().offset() + "-" + forced.endOffset()).collect(Collectors.joining(" ")));
    }

    @Test
    void anotherCopyCanShowTheSilenceBeforeThem() throws Exception {
        CaptureHistory history = WrittenLineage.histories(folder, FORCED + "; lead 2; noop 3", "1 0-10; 2 10-16").get(0);
        assertEquals(List.of(10L), ForcedVoters.in(history.copies()).stream().map(forced -> forced.first().offset()).toList());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        2: 1 follows 1, 2 commit 3 1, 71 start, 72 leads 1  | breaks=0
        2: 1 follows 1, 9 commit 20 1, 71 start, 72 leads 1 | RESTORE reached=20
        """)
    void winningTheLastEpochAgainIsNoRestoreUnlessCommittedRecordsAreGone(String lines, String facts) throws Exception {
        WrittenLineage.assertFacts(facts, WrittenLineage.of(folder, FORCED + "; lead 2 epoch 1; noop 5", "2", lines));
    }
}
