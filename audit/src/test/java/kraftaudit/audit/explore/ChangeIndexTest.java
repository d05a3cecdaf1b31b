package kraftaudit.audit.explore;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import kraftaudit.audit.AuditReport;
import kraftaudit.audit.CaptureInput;
import kraftaudit.audit.Captures;
import kraftaudit.audit.ClusterReport;
import kraftaudit.audit.Pipe;
import kraftaudit.audit.Triage;
import kraftaudit.audit.changes.ChangeWords;
import kraftaudit.audit.changes.ClusterChanges;
import kraftaudit.audit.rules.Rules;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The compact index gives the same lines as {@code changes}, which reads the log for each question. */
class ChangeIndexTest {
    @ParameterizedTest
    @ValueSource(strings = {"night-of-trouble", "lost-fencing", "changes-on-both-sides"})
    void everyScopeHasTheLinesOfTheCommand(String name) throws Exception {
        CaptureInput capture = Pipe.load(List.of(Captures.folder(name)), Pipe.Settings.defaults());
        AuditReport report = Rules.check(capture);
        ClusterReport cluster = report.clusters().get(0);
        ChangeIndex index = ChangeIndex.read(capture, cluster.cluster(), () -> false);
        List<String> single = new ArrayList<>();
        new ClusterChanges(capture, cluster.cluster(), 0, Long.MAX_VALUE)
            .each(logged -> single.add(logged.change().at().offset() + " " + ChangeWords.of(logged.change())));
        assertEquals(single.stream().sorted().toList(), index.of(Scope.ALL).stream().flatMap(entry -> entry.parts().stream())
            .map(part -> part.offset() + " " + part.words()).sorted().toList());

        List<Scope> scopes = new ArrayList<>(new Explorer(capture, report, cluster, Triage.NONE).directory().find(""));
        assertTrue(scopes.size() > 1, scopes.toString());
        scopes.add(Scope.ALL);
        for (Scope scope : scopes) {
            List<String> expected = new ArrayList<>();
            new ClusterChanges(capture, cluster.cluster(), scope.wanted(), 0, Long.MAX_VALUE)
                .groups(group -> expected.add(group.first().status() + " " + ChangeWords.of(group)));
            assertEquals(expected, index.of(scope).stream().map(entry -> entry.status() + " " + entry.words()).toList(),
                scope.words());
        }
    }
}
