package kraftaudit.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.period.Period;
import kraftaudit.audit.facts.words.IncidentWords;
import kraftaudit.audit.print.Page;
import kraftaudit.audit.print.Style;
import kraftaudit.audit.verdict.answers.PartitionLeaders;
import kraftaudit.audit.views.changes.ClusterChanges;
import kraftaudit.audit.views.changes.Outage;
import kraftaudit.audit.views.changes.Wanted;
import kraftaudit.audit.views.incidents.ChosenIncidents;
import kraftaudit.audit.views.incidents.IncidentsText;
import kraftaudit.audit.views.timeline.Kind;
import kraftaudit.audit.views.timeline.LanesOfHealth;
import kraftaudit.audit.views.timeline.Timeline;
import kraftaudit.replay.cluster.Coverage;
import kraftaudit.replay.health.Cause;
import kraftaudit.replay.health.Episode;
import kraftaudit.replay.state.Origin;
import org.apache.kafka.common.Uuid;

/** After every batch, no trouble is invented, trouble is missed only where the coverage says so, and all commands agree. */
record HealthJudge(Trial trial, Canary canary, Map<String, Long> figures) {
    void judge() throws IOException {
        Analysis analysis = trial.analysis().orThrow();
        List<Episode> episodes = analysis.incidents().stream().flatMap(incident -> incident.episodes().stream()).toList();
        List<Outage> outages = new ArrayList<>();
        new ClusterChanges(trial.capture(), analysis.cluster(), Wanted.ALL, Period.ofOffsets(0, Long.MAX_VALUE))
                .outages(outages::add);
        Timeline timeline = LanesOfHealth.of(analysis);
        Set<String> missedEarly = new TreeSet<>();
        for (int batch : trial.held()) {
            long last = trial.endOffset(batch) - 1;
            Map<String, String> told = new TreeMap<>();
            episodes.stream().filter(one -> one.isOutage() && isOpen(one.from(), one.ended().map(Cause::at),
                one.wasEndedBy(Cause.Type.GAP), last))
                .forEach(one -> assertEquals(null, told.put(Trial.key(one.partition().orElseThrow()), one.type().name()),
                "told twice at " + last));
            Map<String, String> truth = Naive.trouble(trial.image(batch), canary);
            told.forEach((key, how) -> assertEquals(truth.get(key), how, key + " after " + last));
            truth.keySet().stream().filter(key -> !told.containsKey(key)).forEach(key -> missed(key, batch, missedEarly));
            figures.merge("troubles equal", (long) told.size(), Long::sum);
            assertEquals(told.size(), outages.stream()
                .filter(one -> one.problem() == Outage.Problem.NO_LEADER || one.problem() == Outage.Problem.BELOW_MIN_ISR)
                .filter(one -> isOpen(one.from(), one.to(), one.cut(), last)).count(),
                "outages after " + last);
            assertEquals(Collections.frequency(told.values(), "OFFLINE"), drawn(timeline, Kind.LEADERLESS, last),
                "timeline after " + last);
            assertEquals(Collections.frequency(told.values(), "BELOW_MIN_ISR"), drawn(timeline, Kind.UNDER_MIN_ISR, last),
                "timeline after " + last);
            elections(episodes, batch, missedEarly);
        }
        assertTrue(missedEarly.size() <= analysis.coverage().holes().stream().filter(hole ->
            hole.reason() == Coverage.Reason.EARLY_HEALTH).mapToLong(Coverage.Hole::count).sum(), () -> "too few doubts for "
            + missedEarly);
        assertTrue(PartitionLeaders.of(analysis).isMissing() || outages.stream().noneMatch(one ->
            one.problem() == Outage.Problem.NO_LEADER && one.to().isPresent()));
        IncidentsText.write(new Page(Style.PLAIN), ChosenIncidents.of(analysis), "", true);
        analysis.unplanned().forEach(incident -> assertTrue(IncidentWords.headline(incident, analysis).endsWith(".")));
    }

    private static boolean isOpen(Origin from, Optional<Origin> until, boolean cut, long offset) {
        return from.offset() + (from.checkpoint() ? 1 : 0) <= offset && until.map(end -> end.offset() + (cut || end.checkpoint()
            ? 1 : 0) > offset).orElse(true);
    }

    private static int drawn(Timeline timeline, Kind kind, long offset) {
        return timeline.lanes().stream().flatMap(lane -> lane.items().stream())
            .filter(item -> item.kind() == kind && item.offsetFrom() <= offset && offset < item.offsetTo())
            .mapToInt(item -> Integer.parseInt(item.label().split(" ")[0])).sum();
    }

    private void missed(String partition, int batch, Set<String> early) {
        long last = trial.endOffset(batch) - 1;
        Set<Coverage.Reason> reasons = trial.analysis().coverage().within(trial.endOffset(batch - 1), last + 1).holes().stream()
            .filter(hole -> canary != Canary.COVERAGE_OVERSTATED).map(Coverage.Hole::reason).collect(Collectors.toSet());
        Uuid topic = Uuid.fromString(partition.substring(partition.indexOf(' ') + 1, partition.lastIndexOf('-')));
        boolean deleted = trial.image(trial.history().batches.size() - 1).topics().getTopic(topic) == null;
        if (!reasons.contains(Coverage.Reason.NO_CHECKPOINT) && !(deleted && reasons.contains(Coverage.Reason.DELETED_TOPICS))) {
            assertTrue(reasons.contains(Coverage.Reason.EARLY_HEALTH), () -> "the trouble of " + partition + " after " + last
                + " is missed in silence");
            early.add(partition);
        }
        figures.merge("troubles unknown", 1L, Long::sum);
    }

    private void elections(List<Episode> episodes, int batch, Set<String> early) {
        Set<String> truth = Naive.uncleanlyElected(trial.image(batch - 1), trial.image(batch));
        episodes.stream().filter(one -> (one.type() == Episode.Type.UNCLEAN_ELECTION
            || one.type() == Episode.Type.LAST_LEADER_RETURNED)
            && one.from().offset() >= trial.endOffset(batch - 1) && one.from().offset() < trial.endOffset(batch)).forEach(one -> {
                assertTrue(truth.remove(Trial.key(one.partition().orElseThrow())), "the election at " + one.from().offset()
                    + " was clean");
                figures.merge("unclean elections equal", 1L, Long::sum);
            });
        truth.forEach(key -> missed(key, batch, early));
    }
}
