package kraftaudit.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import kraftaudit.audit.Pipe;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.facts.CaptureLoader;
import kraftaudit.audit.facts.Severity;
import kraftaudit.audit.facts.period.Period;
import kraftaudit.audit.rules.AuditReport;
import kraftaudit.audit.rules.catalogue.Rules;
import kraftaudit.audit.verdict.answers.Answers;
import kraftaudit.audit.views.changes.ClusterChanges;
import kraftaudit.audit.views.changes.StateAt;
import kraftaudit.audit.views.changes.Wanted;
import kraftaudit.production.Production;
import kraftaudit.replay.state.Action;
import kraftaudit.replay.state.Change;
import kraftaudit.replay.state.ClusterState;
import kraftaudit.replay.state.Entity;
import kraftaudit.replay.state.Kind;
import kraftaudit.replay.state.PartitionState;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Holds {@code audit}, {@code state} and {@code changes} against the truth that {@link Production} wrote beside a week. */
final class WeekJudge {
    private WeekJudge() {
    }

    /** From all copies, and from one controller. */
    static void judge(Path week) throws Exception {
        JsonNode truth = new ObjectMapper().readTree(Path.of(week + ".truth.json").toFile());
        for (Path path : List.of(week, week.resolve("controller-2"))) {
            CaptureInput capture = CaptureLoader.load(List.of(path), Pipe.Settings.defaults());
            audit(capture, truth.get("incident"));
            states(capture, truth.get("incident"));
            deletions(capture, truth.get("routine"));
        }
    }

    private static void audit(CaptureInput capture, JsonNode notes) {
        AuditReport report = Rules.check(capture);
        Analysis analysis = capture.analyses().get(0);
        JsonNode worst = notes.get(2);
        assertEquals(Optional.of(Severity.NOTE), report.worst());
        assertTrue(Answers.of(report).headline().startsWith("Brokers 104 and 108 stopped sending heartbeats, and "
            + worst.get("offline") + " partitions were offline for at least 11 min, starting at 2026-12-19 02:13:00Z"),
            Answers.of(report).headline());
        assertEquals(1, analysis.unplanned().stream().filter(one -> !PlantedWeek.isLagDuringRestart(one)).count());
        assertEquals(worst.get("ledButBelowMinIsr").asInt(), analysis.unplanned().get(0).belowMinIsr().partitions());
        assertEquals(notes.get(0).get("endOffset").asLong() - 1, analysis.unplanned().get(0).before().get(0).at().offset());
        assertEquals(analysis.cluster().copies().stream().mapToInt(copy -> copy.checkpoints().size()).sum(),
            analysis.checkpoints().size());
    }

    private static void states(CaptureInput capture, JsonNode notes) throws IOException {
        try (StateAt states = new StateAt(capture, capture.clusters().get(0))) {
            for (JsonNode note : notes) {
                ClusterState state = states.at(note.get("endOffset").asLong()).orElseThrow();
                assertEquals(note.get("partitions").asInt(), state.count(Kind.PARTITION));
                assertEquals(note.get("offlineNames").valueStream().map(JsonNode::asString).toList(),
                    state.entities(Kind.PARTITION)
                    .filter(partition -> partition.partitionState().leader() == PartitionState.NO_LEADER).map(Entity::name)
                    .sorted().toList());
            }
        }
    }

    private static void deletions(CaptureInput capture, JsonNode notes) throws IOException {
        Map<Long, String> truth = new TreeMap<>();
        notes.valueStream().filter(note -> note.get("what").asString().endsWith(" is deleted")).forEach(note ->
            truth.put(note.get("endOffset").asLong() - 1, note.get("what").asString().split(" ")[1]));
        Map<Long, String> told = new TreeMap<>();
        new ClusterChanges(capture, capture.clusters().get(0), Wanted.ALL, Period.ofOffsets(0, Long.MAX_VALUE)).each(logged -> {
            Change change = logged.change();
            if (change.entity().kind() == Kind.TOPIC && change.action() == Action.DELETED) {
                told.put(change.at().offset(), change.entity().isNamed() ? change.entity().name()
                    : truth.get(change.at().offset()));
            }
        });
        assertEquals(truth, told);
    }
}
