package kraftaudit.replay.lineage;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.WrittenCopies;
import kraftaudit.replay.cluster.TextLogs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which copies and nodes are still part of the cluster. See {@link WrittenLineage} for the notation. */
class StandingsTest {

    @TempDir
    Path folder;

    /** The standing of the first copy of node 3. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        D; noop 50                               | 12; 3 0-10                       | CURRENT
        D; noop 50                               | 3 0-10 in=day1; 123 in=day2      | EARLIER
        D; voters 1 2; noop 50                   | 12; 3 0-10                       | RETIRED
        D; voters 1 2; noop 5                    | 12; 3 0-10                       | RETIRED
        D; voters 1 2; noop 5                    | 12; 3 0-11                       | RETIRED
        D; voters 1 2; noop 5                    | 12; 3 0-12                       | CURRENT
        D; voters 1 2; noop 5                    | 12; 3 0-14 notes=free:15         | RETIRED
        D; voters 1 2; noop 5                    | 12; 3 0-12 notes=held:11         | CURRENT
        D; voters 1 2; noop 50                   | 12; 3 0-20                       | RETIRED
        D; voters 1 2; noop 50                   | 123                              | CURRENT
        D; voters 1 2; noop 50                   | 1; 3 0-10                        | CURRENT
        D; voters 1 2; noop 50                   | 12; 3 0-10 notes=held:60         | CURRENT
        D; voters 1 2; noop 50                   | 12; 3 0-10 notes=held:9          | RETIRED
        D; voters 1 2; noop 50                   | 12; 3 0-10 notes=free:60         | RETIRED
        D; voters 1 2; noop; voters 1 2 3; noop  | 12; 3 0-10                       | CURRENT
        D; broker 3 epoch 10; voters 1 2; noop 50 | 12; 3 0-10                      | CURRENT
        D; broker 5 epoch 10; voters 1 2; noop 50 | 12; 3 0-10                      | RETIRED
        lead 1 + kraft 1 + voters 1 2; noop 50   | 12; 3 0-10                       | CURRENT
        S; static 1 2; lead 2; noop 50           | 12; 3 0-10                       | RETIRED
        S; static 1 2; lead 2; noop 50           | 12 5-61 cp=5:1; 3 5-10 cp=5:1    | RETIRED
        S; static 1 2; lead 2                    | 2; 3 0-10                        | CURRENT
        D; voters 1 2; noop; voters 1 2 3'; noop | 12; 3 0-10 disk=3:2              | CURRENT
        D; voters 1 2; noop; voters 1 2 3'; noop | 12; 3 0-12 disk=3:3 formatted=5  | FORMER_DISK
        D; voters 1 2; noop; voters 1 2 3'; noop | 12; 3 0-12 disk=3:3 formatted=12 | CURRENT
        D; voters 1 2; noop; voters 1 2 3'; noop | 12; 3 0-12 disk=3:3              | CURRENT
        D; voters 1 2; noop; voters 1 2 3'; noop | 12; 3 formatted=5                | CURRENT
        S; noop 50                               | 3 0-10 in=old; 3 disk=3:2 formatted=20 | FORMER_DISK
        S; noop 50                               | 3 0-10 in=old; 3 disk=3:2 formatted=9  | CURRENT
        S; noop 50                               | 3 0-10 in=old; 3 0-10 disk=3:2 formatted=20 | CURRENT
        S; noop 50                               | 3 0-10; 12 formatted=20          | CURRENT
        S; static 1 2; lead 2                    | 12; 3 0-10                       | RETIRED
        lead 1 + kraft 1 + voters 1 2; noop 50   | 12; 3 0-0                        | CURRENT
        D; voters 1 2; noop; voters 1 2 3'; noop | 12; 3 0-10                       | FORMER_DISK
        D; voters 1 2; noop; voters 1 2 3'; noop | 12; 3 13-14 disk=3:3 formatted=5 | CURRENT
        # The log ends at second 60, and a node counts as running if it was seen less than 30 seconds before.
        D; voters 1 2; noop 90                   | 12; 3 0-71                       | RETIRED
        D; voters 1 2; noop 90                   | 12; 3 0-72                       | CURRENT
        D; voters 1 2; noop 50                   | 12; 3 0-10 notes=held:35         | RETIRED
        D; voters 1 2; noop 50                   | 12; 3 0-10 notes=held:36         | CURRENT
        # Only its own settings list controller 3, and no election has left it out since.
        static 1 2; lead 1; noop 50 / static 1 2 3 | 12; 3 a 0-10 state=1:1         | CURRENT
        """)
    void aStanding(String logs, String copies, Standings.Standing expected) throws Exception {
        CaptureHistory history = WrittenLineage.of(folder, logs, copies, "").present().history();
        assertEquals(expected, Standings.of(history, history.series().of(3).get(0)));
        assertEquals(expected != Standings.Standing.CURRENT, expected.isOver());
        assertEquals(expected == Standings.Standing.RETIRED, Standings.retirements(history, TextLogs.NONE).containsKey(3));
    }

    @ParameterizedTest
    @CsvSource({"3: 5 follows 1, true", "3: 20 follows 1, true", "3: 55 follows 1, false"})
    void aControllerIsRetiredByItsRemovalUnlessItsTextLogGoesOn(String lines, boolean retired) throws Exception {
        Generation present = WrittenLineage.of(folder, "D; voters 1 2; noop 50", "12", lines).present();
        assertEquals(retired ? Map.of(3, WrittenLineage.time(10)) : Map.of(),
            Standings.retirements(present.history(), present.logs()));
    }

    /** The removal is written at second 10, the next record at second 11, and the last one at second 15. */
    @ParameterizedTest
    @CsvSource({"3: 13 follows 1, true", "3: 14 follows 1, false"})
    void onlyLinesAfterARecentRemovalShowThatAControllerStillRuns(String lines, boolean retired) throws Exception {
        Generation present = WrittenLineage.of(folder, "D; voters 1 2; noop 5", "12", lines).present();
        assertEquals(retired, Standings.retirements(present.history(), present.logs()).containsKey(3));
    }

    @Test
    void zeroIsANodeIdLikeAnyOther() throws Exception {
        Generation present = WrittenLineage.of(folder, "D; voters 0 1 2 3; voters 1 2 3; noop 50", "123; 0 0-11", "").present();
        assertEquals(Map.of(0, WrittenLineage.time(11)), Standings.retirements(present.history(), present.logs()));
    }

    /** Kafka writes directory ids since 3.7. */
    @Test
    void aDiskWithoutADirectoryIdIsCurrent() throws Exception {
        Files.writeString(WrittenLineage.write(folder, "S", "123").resolve("node3/meta.properties"),
            "version=1\nnode.id=3\ncluster.id=" + WrittenCopies.CLUSTER);
        CaptureHistory history = WrittenLineage.sort(folder).present().get(0);
        assertEquals(Standings.Standing.CURRENT, Standings.of(history, history.series().of(3).get(0)));
    }
}
