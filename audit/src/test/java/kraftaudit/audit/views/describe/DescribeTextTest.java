package kraftaudit.audit.views.describe;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import kraftaudit.audit.WrittenCapture;
import kraftaudit.audit.rules.ClusterReport;
import kraftaudit.replay.quorum.ServerLog;
import kraftaudit.written.Checkpoints;
import kraftaudit.written.DataValues;
import kraftaudit.written.NodeDirectory;
import kraftaudit.written.WrittenLog;
import kraftaudit.written.WrittenVoter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DescribeTextTest {
    @Test
    void aTextLogNamesTheLeaderWhoseElectionHasExpired(@TempDir Path folder) throws Exception {
        WrittenLog log = WrittenLog.of("at 100 epoch 3; noop 3; static 1 2 3; lead 1; noop");
        ServerLog lines = new ServerLog(2);
        lines.leads(WrittenLog.START, 3);
        for (boolean hasTextLog : List.of(true, false)) {
            NodeDirectory node = log.node(WrittenCapture.ID, 2, 1).checkpoint(100, 3,
                Checkpoints.dynamic(3, WrittenLog.START, WrittenLog.START, WrittenVoter.upTo(3), DataValues.metadataVersion(21)));
            ClusterReport report = WrittenCapture.of(Map.of("node2", hasTextLog ? lines.addTo(node) : node)).audit(folder)
                .clusters()
                .get(0);
            String text = DescribeText.at(report, 102);
            assertEquals(hasTextLog ? List.of("Follower", "Leader", "Follower") : List.of("-", "-", "-"),
                text.lines().filter(line -> line.matches("[123] .*")).map(line -> line.split(" +")[2]).toList(), text);
        }
    }
}
