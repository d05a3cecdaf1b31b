package kraftaudit.replay.lineage;

import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a text log shows about another leader. See {@link WrittenLineage} for the notation. */
class LoggedSplitsTest {
    @TempDir
    Path folder;

    /** In the copied log, controller 2 is elected for epoch 2 at second 110, and writes until second 160. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        3: 116 leads 2, 117 commit 1 2          | SPLIT NONE 116.. nodes=3
        3: 160 leads 2, 161 commit 1 2          | SPLIT
        3: 161 leads 2, 162 commit 1 2          | breaks=0
        3: 115 leads 2, 117 commit 1 2          | breaks=0
        2: 116 leads 2, 117 commit 1 2          | breaks=0
        3: 116 follows 2, 117 commit 1 2        | breaks=0
        3: 116 leads 2 forged, 117 commit 1 2   | breaks=0
        3: 116 leads 2, 117 commit 1 3          | breaks=0
        3: 116 leads 2, 117 gap, 118 commit 1 2 | breaks=0
        """)
    void anEpochHasOneLeader(String lines, String expected) throws Exception {
        WrittenLineage.assertFacts(expected, WrittenLineage.of(folder, "D; wait 100; lead 2; noop 50", "123", lines));
    }

    /** The copied log stands still from second 9 to 110, and then goes on with a recovery, an election or the same leader. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        epoch 9; noop; lead 1         | 50 list 1 123, 51 commit 3 1 | INTERLUDE cause=WIPE nodes=123
        epoch 9; noop; lead 1         | 50 list 1 123, 51 commit 4 1 | INTERLUDE cause=RESTORE_OR_WIPE
        epoch 9; noop; lead 1         | 50 list 1 2, 51 commit 3 1   | SPLIT nodes=2
        epoch 9; noop; lead 1         | 51 commit 3 1, 60 list 1 123 | SPLIT
        lead 1                        | 50 list 1 123, 51 commit 3 1 | INTERLUDE
        noop                          | 50 list 1 123, 51 commit 3 1 | SPLIT
        """)
    void aRecoveryReversesAWipe(String then, String lines, String expected) throws Exception {
        String log = "D; wait 100; " + then + "; noop 9";
        String led = "2: 5 list 1 2, 50 leads 1, " + lines;
        WrittenLineage.assertFacts(expected, WrittenLineage.of(folder.resolve("back"), log, "123",
            led + ", 113 start, 114 follows 1, 115 follows 2, 116 follows 10"));
        WrittenLineage.assertFacts("SPLIT 50..", WrittenLineage.of(folder.resolve("away"), log, "123", led));
    }

    /** Only the voters 1, 2 and 3 elect the next leader, at offset 10. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        S | 4: 20 list 1 345, 20 resigns 15 1  | breaks=0
        S | 4: 5 lists 1 345, 20 commit 15 1   | breaks=0
        S | 4: 20 list 1 2345, 20 resigns 15 1 | RESTORE
        S | 3: 20 list 1 345, 20 resigns 15 1  | RESTORE
        D | 4: 20 list 1 345, 20 resigns 15 1  | RESTORE
        """)
    void whatOtherStaticVotersCommittedShowsNoRestore(String start, String lines, String expected) throws Exception {
        WrittenLineage.assertFacts(expected, WrittenLineage.of(folder, start + "; wait 100; lead 2; noop 5", "123", lines));
    }
}
