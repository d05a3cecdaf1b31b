package kraftaudit.audit.rules.catalogue;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.trouble.LogTrouble;
import kraftaudit.audit.facts.words.LossWords;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.RootCause;
import kraftaudit.replay.account.nodes.Absences;
import kraftaudit.replay.health.Episode;
import kraftaudit.replay.health.Incident;
import kraftaudit.replay.textlog.Field;
import kraftaudit.replay.textlog.LogEvent;
import kraftaudit.replay.textlog.LogLine;

/**
 * Compares the truncations in a text log with the metadata log, which no client can forge. A replica only drops committed
 * messages after a crash or an unclean election, so a truncation without either is not taken for a loss.
 */
final class LoggedTruncations {
    private final Analysis analysis;
    /** The crashes and unclean elections of the whole log. */
    private final List<Episode> occasions;

    /**
     * Truncations of one node that share their occasion.
     *
     * @param confirmed whether the metadata log has an occasion for them
     * @param incident  empty if there is no occasion, or it lies outside the period of the audit
     */
    record Part(LogTrouble trouble, boolean confirmed, Optional<Incident> incident) {
        List<String> partitions() {
            return trouble.events().stream().flatMap(event -> event.field(Field.PARTITION).stream()).distinct().toList();
        }

        /** A sentence with the committed offsets that each partition dropped; none if the lines do not have them. */
        List<String> offsets() {
            Set<LogLine> lines = trouble.events().stream().map(LogEvent::line).collect(Collectors.toSet());
            List<String> ranges = LossWords.dropped(trouble.node().truncations().stream()
                .filter(cut -> lines.contains(cut.line())).toList());
            return ranges.isEmpty() ? List.of() : List.of("The dropped messages are " + String.join("; ", ranges) + ".");
        }

        /** That of the losses of its incident. */
        RootCause rootCause() {
            return incident.<RootCause>map(whole -> new RootCause.LossIn(whole, Urgency.LOST))
                .orElse(RootCause.own(LoggedTruncations.class, confirmed));
        }
    }

    private record Key(boolean confirmed, Optional<Incident> incident) {
    }

    LoggedTruncations(Analysis analysis) {
        this.analysis = analysis;
        occasions = analysis.health().episodes().stream().filter(episode -> episode.isFailure()
            || episode.type() == Episode.Type.UNCLEAN_ELECTION || episode.type() == Episode.Type.LAST_LEADER_RETURNED).toList();
    }

    List<Part> parts(LogTrouble truncated) {
        Map<Key, List<LogEvent>> byOccasion = new LinkedHashMap<>();
        for (LogEvent event : truncated.events()) {
            Optional<Episode> occasion = occasion(event);
            byOccasion.computeIfAbsent(new Key(occasion.isPresent(), occasion.flatMap(this::incident)), key -> new ArrayList<>())
                .add(event);
        }
        return byOccasion.entrySet().stream().map(same -> new Part(new LogTrouble(truncated.kind(), truncated.node(), List.of(),
            same.getValue()), same.getKey().confirmed(), same.getKey().incident())).toList();
    }

    /** A crash or an election at about that time, or else an earlier unclean election of that partition. */
    private Optional<Episode> occasion(LogEvent event) {
        if (event.first().utc().isEmpty()) {
            return Optional.empty();
        }
        long time = event.first().millis();
        List<Episode> ofPartition = occasions.stream().filter(episode -> episode.from().timestamp() <= time + Absences.SLACK_MS
            && episode.partition().map(partition -> partition.name()).equals(event.field(Field.PARTITION))).toList();
        return latest(ofPartition.stream().filter(episode -> isNear(episode, time)).toList())
            .or(() -> latest(occasions.stream().filter(episode -> episode.isFailure() && isNear(episode, time)).toList()))
            .or(() -> latest(ofPartition));
    }

    private static Optional<Episode> latest(List<Episode> episodes) {
        return episodes.stream().reduce((earlier, later) -> later);
    }

    private static boolean isNear(Episode episode, long time) {
        return Math.abs(episode.from().timestamp() - time) <= Absences.SLACK_MS
            || episode.ended().filter(end -> Math.abs(end.time() - time) <= Absences.SLACK_MS).isPresent();
    }

    private Optional<Incident> incident(Episode episode) {
        return analysis.unplanned().stream().filter(incident -> incident.episodes().contains(episode)).findFirst();
    }

    /** Brokers that have been down since before a truncation can still have what it dropped. */
    List<Action> actions(Part part) {
        long time = part.trouble().events().get(0).first().millis();
        List<Integer> down = analysis.health().episodes().stream()
            .filter(episode -> episode.isFailure() && episode.lasts() && episode.from().timestamp() <= time)
            .map(Episode::node).filter(node -> node != part.trouble().node().nodeId().orElse(-1)).toList();
        return down.isEmpty() ? List.of() : List.of(Action.of(Action.Type.SAVE, down, "Copy the log directories before the next "
            + "start, because they may still contain messages that the other replicas dropped."));
    }
}
