package kraftaudit.audit.verdict.compliance;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import kraftaudit.audit.facts.lineage.Views;
import kraftaudit.written.Captures;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Static voters 1, 2 and 3 became 1, 2 and 4, and leader 2 wrote a tail alone. Controllers 2 and 3 could have committed it while
 * 1 and 4 elected the next leader, so the verdict needs evidence that 3 had left, and that 2 has dropped the tail.
 */
class StaticTailTest {
    @ParameterizedTest
    @CsvSource({"nothing, PASS", "host3/2027-01/node3/logs, INCOMPLETE", "host3, INCOMPLETE", "host2/2027-01/node2/logs, PASS"})
    void theTailWasNeverCommittedIfTheRetiredVoterWasStopped(String leftOut, String verdict, @TempDir Path folder)
        throws Exception {
        Captures.unpack(Path.of("src/test/verdicts/static-swap-stays-incomplete.tar.xz"), folder);
        Utils.delete(folder.resolve("evidence").resolve(leftOut).toFile());
        assertEquals(verdict, new Views(List.of(folder.resolve("evidence"))).verdict());
    }
}
