package kraftaudit.gui.explore;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.Pipe;
import kraftaudit.audit.answers.ComplianceRequest;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.facts.CaptureLoader;
import kraftaudit.audit.facts.period.Period;
import kraftaudit.audit.facts.words.ChangeSentences;
import kraftaudit.audit.rules.AuditReport;
import kraftaudit.audit.rules.ClusterReport;
import kraftaudit.audit.rules.catalogue.Rules;
import kraftaudit.audit.verdict.diagnosis.Triage;
import kraftaudit.audit.views.changes.ChangeWords;
import kraftaudit.audit.views.changes.ClusterChanges;
import kraftaudit.audit.views.changes.Wanted;
import kraftaudit.written.Captures;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The compact index gives the same lines as {@code changes}, which reads the log for each question. */
class ChangeIndexTest {
    @ParameterizedTest
    @ValueSource(strings = {"night-of-trouble", "lost-fencing", "changes-on-both-sides"})
    void everyScopeHasTheLinesOfTheCommand(String name) throws Exception {
        CaptureInput capture = CaptureLoader.load(List.of(Captures.folder(name)), Pipe.Settings.defaults());
        AuditReport report = Rules.check(capture);
        ClusterReport cluster = report.clusters().get(0);
        ChangeIndex index = ChangeIndex.read(capture, cluster.cluster(), () -> false);
        List<String> single = new ArrayList<>();
        new ClusterChanges(capture, cluster.cluster(), Wanted.ALL, Period.ofOffsets(0, Long.MAX_VALUE))
            .each(logged -> single.add(logged.change().at().offset() + " " + ChangeSentences.of(logged.change())));
        assertEquals(single.stream().sorted().toList(), index.of(Scope.ALL).stream().flatMap(entry -> entry.parts().stream())
            .map(part -> part.offset() + " " + part.words()).sorted().toList());

        List<Scope> scopes = new ArrayList<>(new Explorer(capture, report, cluster, new Triage(List.of(), List.of(), List.of(),
                List.of(), Optional.empty(), List.of(), Map.of(), Map.of(), Optional.empty(), List.of()),
            ComplianceRequest.DEFAULT).directory().find(""));
        assertTrue(scopes.size() > 1, scopes.toString());
        scopes.add(Scope.ALL);
        for (Scope scope : scopes) {
            List<String> expected = new ArrayList<>();
            new ClusterChanges(capture, cluster.cluster(), scope.wanted(), Period.ofOffsets(0, Long.MAX_VALUE))
                .groups(group -> expected.add(group.first().status() + " " + ChangeWords.of(group)));
            assertEquals(expected, index.of(scope).stream().map(entry -> entry.status() + " " + entry.words()).toList(),
                scope.words());
        }
    }

    @Test
    void aPartitionHasItsOwnChangesAndNoneOfItsNeighbours() throws Exception {
        CaptureInput capture = CaptureLoader.load(List.of(Captures.folder("night-of-trouble")), Pipe.Settings.defaults());
        ChangeIndex index = ChangeIndex.read(capture, capture.clusters().get(0), () -> false);
        Map<String, List<ChangeEntry.Part>> byPartition = changedPartitions(index, Scope.ALL)
            .collect(Collectors.groupingBy(part -> part.words().split(":? ")[1]));
        assertTrue(byPartition.size() > 1, byPartition.toString());
        byPartition.forEach((name, parts) -> assertEquals(parts, changedPartitions(index, Scope.partition(name)).toList(), name));
    }

    /** Without the creation and deletion of topics, which always list all partitions. */
    private static Stream<ChangeEntry.Part> changedPartitions(ChangeIndex index, Scope scope) {
        return index.of(scope).stream().filter(entry -> !entry.words().startsWith("topic "))
            .flatMap(entry -> entry.parts().stream()).filter(part -> part.words().startsWith("partition "));
    }
}
