package kraftaudit.gui.explore;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.facts.history.ClientImpact;
import kraftaudit.audit.facts.history.ClientOutage;
import kraftaudit.audit.facts.replicas.MessageLoss;
import kraftaudit.audit.facts.words.ClientWords;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.verdict.diagnosis.Diagnosis;
import kraftaudit.audit.views.timeline.Timeline;
import kraftaudit.replay.account.nodes.Absence;
import kraftaudit.replay.account.nodes.Notice;
import kraftaudit.replay.health.Episode;
import kraftaudit.replay.health.Incident;
import kraftaudit.replay.state.Origin;

/**
 * The history of one scope.
 *
 * @param episodes what the metadata log recorded
 * @param felt     what clients felt before Kafka had noticed a fault
 * @param changes  empty until the changes have been read
 */
public record Excerpt(Explorer explorer, Scope scope, Timeline timeline, List<Episode> episodes, ClientImpact felt,
                      Optional<List<ChangeEntry>> changes, List<LogEntry> logs) {
    public List<ChangeEntry> changes(Span span) {
        List<ChangeEntry> all = changes.orElse(List.of());
        return span.isAll() ? all : all.stream().filter(change -> span.overlaps(change.at(), change.at())).toList();
    }

    public List<LogEntry> logs(Span span) {
        return logs.stream().filter(entry -> entry.isIn(span)).toList();
    }

    /**
     * The partitions of a story that had trouble in a span. Those that a diagnosis names because of their folders have no place
     * in the log, so no span leaves them out. The order is that of the diagnoses.
     */
    public List<PartitionEntry> partitions(Story story, Span span) {
        Map<String, List<Episode>> byName = new LinkedHashMap<>();
        for (Episode episode : episodes) {
            if (episode.partition().isPresent() && isOf(story, episode) && span.overlaps(episode.from(), until(episode))) {
                byName.computeIfAbsent(episode.partition().get().name(), name -> new ArrayList<>(2)).add(episode);
            }
        }
        Map<String, PartitionEntry> entries = new LinkedHashMap<>();
        List<Diagnosis> telling = story.isNone() ? explorer.diagnoses() : story.diagnosis().stream().toList();
        for (Diagnosis diagnosis : telling) {
            for (String name : diagnosis.partitions()) {
                List<Episode> its = byName.getOrDefault(name, List.of());
                if (!entries.containsKey(name) && tells(diagnosis, name, its)) {
                    entries.put(name, entry(name, Optional.of(diagnosis.urgency()), its));
                }
            }
        }
        // A diagnosis that names partitions has its count in common with the command line, so nothing is added to them.
        if (story.diagnosis().isEmpty() || story.diagnosis().get().partitions().isEmpty() && story.incident().isPresent()) {
            byName.forEach((name, its) -> entries.computeIfAbsent(name, any -> entry(name, Optional.empty(), its)));
        }
        return List.copyOf(entries.values());
    }

    private Origin until(Episode episode) {
        return episode.until(explorer.analysis().last());
    }

    private boolean isOf(Story story, Episode episode) {
        if (story.offset().isPresent()) {
            long offset = story.offset().getAsLong();
            return episode.isOutage() && episode.from().offset() <= offset
                && (episode.lasts() || until(episode).offset() > offset);
        }
        if (story.incident().isPresent() || story.isNone()) {
            return story.isNone() || isOf(story.incident().get(), episode);
        }
        // Such a diagnosis is about the state at the end.
        return episode.lasts() || episode.type() == Episode.Type.UNCLEAN_ELECTION;
    }

    private boolean isOf(Incident incident, Episode episode) {
        return explorer.incidentOf(episode).filter(its -> its == incident).isPresent();
    }

    private boolean tells(Diagnosis diagnosis, String partition, List<Episode> inView) {
        if (diagnosis.incident().isPresent() && explorer.hasEpisode(diagnosis.incident().get(), partition)) {
            return inView.stream().anyMatch(episode -> isOf(diagnosis.incident().get(), episode));
        }
        return scope.includes(partition, broker -> explorer.folders(partition).stream()
            .flatMap(outlook -> outlook.replicas().stream()).anyMatch(replica -> replica.broker() == broker));
    }

    private PartitionEntry entry(String name, Optional<Urgency> urgency, List<Episode> its) {
        boolean routine = !its.isEmpty()
            && its.stream().allMatch(episode -> explorer.incidentOf(episode).filter(Incident::planned).isPresent());
        List<MessageLoss> losses = Episode.only(Episode.Type.UNCLEAN_ELECTION, its).stream()
            .map(explorer.analysis().replicas()::loss).toList();
        return new PartitionEntry(name, urgency, routine, its, explorer.folders(name), losses, explorer.analysis().last());
    }

    /**
     * What one incident did to this scope.
     *
     * @param words such as {@code 60 partitions offline for up to 11 min}
     */
    public record Impact(Incident incident, Origin from, String words) {
    }

    /** The incidents that reached this scope, worst first, and then the routine. */
    public List<Impact> impacts() {
        Map<Incident, List<Episode>> byIncident = new IdentityHashMap<>();
        episodes.forEach(episode -> explorer.incidentOf(episode)
            .ifPresent(incident -> byIncident.computeIfAbsent(incident, any -> new ArrayList<>()).add(episode)));
        return explorer.analysis().incidents().stream()
            .flatMap(incident -> impact(incident, byIncident.getOrDefault(incident, List.of())).stream()).toList();
    }

    private Optional<Impact> impact(Incident incident, List<Episode> recorded) {
        ClientImpact its = incident.planned() ? new ClientImpact(List.of()) : felt.during(incident.absences());
        String words = Stream.concat(ClientWords.clause(its, explorer.analysis().last()).stream(),
            recorded.isEmpty() ? Stream.empty() : Stream.of(words(recorded))).collect(Collectors.joining("; "));
        return Stream.concat(its.episodes().stream(), recorded.stream()).map(Episode::from)
            .min(Comparator.comparingLong(Origin::offset)).map(from -> new Impact(incident, from, words));
    }

    /** The outages of this scope that are part of no incident, because Kafka never recorded their fault. */
    public List<ClientOutage> unrecorded() {
        Set<Notice> recorded = explorer.analysis().unplanned().stream().flatMap(incident -> incident.absences().stream())
            .map(Absence::notice).collect(Collectors.toSet());
        return felt.outages().stream().filter(outage -> !recorded.contains(outage.absence().notice())).toList();
    }

    /** The diagnoses that are not over and name no partition, so that they leave open whether they affect this scope. */
    public List<Diagnosis> unsettled() {
        return explorer.diagnoses().stream()
            .filter(diagnosis -> diagnosis.urgency() != Urgency.OVER && diagnosis.partitions().isEmpty()).toList();
    }

    /** The incidents that reached this scope, worst first, without the routine. */
    public List<Incident> incidents() {
        return scope.isAll() ? explorer.analysis().unplanned()
            : impacts().stream().map(Impact::incident).filter(incident -> !incident.planned()).toList();
    }

    private String words(List<Episode> some) {
        return PartitionEntry.types(some).stream().map(type -> words(type, Episode.only(type, some)))
            .collect(Collectors.joining("; "));
    }

    private String words(Episode.Type type, List<Episode> alike) {
        long longest = alike.stream().mapToLong(episode -> episode.milliseconds(explorer.analysis().last())).max().orElse(0);
        String length = (alike.size() == 1 ? " for " : " for up to ") + Times.lasted(longest);
        if (alike.stream().anyMatch(Episode::lasts)) {
            length += " so far, and ongoing when the log ends";
        }
        String partitions = Names.count(alike.stream().map(Episode::partition).distinct().count(), "partition");
        return switch (type) {
            case UNCLEAN_ELECTION -> partitions + " had an unclean leader election";
            case LAST_LEADER_RETURNED -> partitions + " re-elected the last leader after a crash";
            case REASSIGNMENT -> partitions + " being reassigned" + length;
            case BROKER_DOWN, DIRECTORY_FAILED -> PartitionEntry.words(type) + length;
            default -> partitions + " " + PartitionEntry.words(type) + length;
        };
    }

    /** The diagnoses that name a partition of this scope, or its broker. */
    public List<Diagnosis> diagnoses() {
        return explorer.diagnoses().stream().filter(diagnosis -> scope.broker().isPresent()
            ? diagnosis.nodes().contains(scope.broker().getAsInt())
            : diagnosis.partitions().stream().anyMatch(partition -> scope.includes(partition, any -> false))).toList();
    }
}
