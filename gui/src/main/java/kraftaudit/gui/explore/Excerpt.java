package kraftaudit.gui.explore;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.account.Accounts;
import kraftaudit.audit.facts.account.ImpactWords;
import kraftaudit.audit.facts.account.LostWords;
import kraftaudit.audit.facts.account.PostMortem;
import kraftaudit.audit.facts.account.SpanWords;
import kraftaudit.audit.facts.replicas.MessageLoss;
import kraftaudit.audit.facts.words.IncidentWords;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.verdict.diagnosis.Diagnosis;
import kraftaudit.audit.views.timeline.Timeline;
import kraftaudit.audit.views.timeline.lanes.TopicOutages;
import kraftaudit.replay.account.facts.IncidentAccount;
import kraftaudit.replay.account.facts.Loss;
import kraftaudit.replay.account.facts.PartitionSpell;
import kraftaudit.replay.account.facts.TopicImpact;
import kraftaudit.replay.account.nodes.Interval;
import kraftaudit.replay.health.Episode;
import kraftaudit.replay.health.Incident;
import kraftaudit.replay.state.Entity;
import kraftaudit.replay.state.Origin;

/**
 * The history of one scope.
 *
 * @param episodes what the metadata log recorded
 * @param changes  empty until the changes have been read
 */
public record Excerpt(Explorer explorer, Scope scope, Timeline timeline, List<Episode> episodes,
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
     * in the log, so no span leaves them out. The most urgent come first, and then those with the longest outages.
     */
    public List<PartitionEntry> partitions(Story story, Span span) {
        return scope.isAll() && story.isNone() && span.isAll() ? explorer.allPartitions(() -> findPartitions(story, span))
            : findPartitions(story, span);
    }

    private List<PartitionEntry> findPartitions(Story story, Span span) {
        Map<String, List<Episode>> byName = new LinkedHashMap<>();
        for (Episode episode : episodes) {
            if (episode.partition().isPresent() && isOf(story, episode) && span.overlaps(episode.from(), until(episode))) {
                byName.computeIfAbsent(episode.partition().get().name(), name -> new ArrayList<>(2)).add(episode);
            }
        }
        Map<String, List<PartitionSpell>> spells = spells(story, span);
        Map<String, Long> truncated = truncated(story, span);
        Map<String, PartitionEntry> entries = new LinkedHashMap<>();
        List<Diagnosis> telling = story.isNone() ? explorer.diagnoses() : story.diagnosis().stream().toList();
        for (Diagnosis diagnosis : telling) {
            for (String name : diagnosis.partitions()) {
                List<Episode> its = byName.getOrDefault(name, List.of());
                if (!entries.containsKey(name) && tells(diagnosis, name, its)) {
                    entries.put(name, entry(name, Optional.of(diagnosis.urgency()), its, spells, truncated));
                }
            }
        }
        // A diagnosis that names partitions has its count in common with the command line, so nothing is added to them.
        if (story.diagnosis().isEmpty() || story.diagnosis().get().partitions().isEmpty()
            && (story.incident().isPresent() || story.account().isPresent())) {
            Stream.concat(byName.keySet().stream(), spells.keySet().stream()).forEach(name -> entries.computeIfAbsent(name,
                _ -> entry(name, Optional.empty(), byName.getOrDefault(name, List.of()), spells, truncated)));
        }
        return worstFirst(entries.values(), story);
    }

    /**
     * A diagnosis about messages ranks its partitions by those, and a selected one that is not over keeps the order of
     * the command line. All others are ranked by their outages.
     */
    private List<PartitionEntry> worstFirst(Collection<PartitionEntry> entries, Story story) {
        record Ranked(PartitionEntry entry, int urgency, long harm) {
        }
        long filesEnd = Accounts.of(explorer.analysis()).filesEnd();
        Predicate<Urgency> keepsOrder = urgency -> urgency == Urgency.ACT_NOW || urgency == Urgency.LOST
            || urgency != Urgency.OVER && story.diagnosis().isPresent();
        return entries.stream()
            .map(entry -> new Ranked(entry, entry.rank(),
                entry.urgency().filter(keepsOrder).isPresent() ? 0 : entry.harm(filesEnd)))
            .sorted(Comparator.comparingInt(Ranked::urgency).thenComparingLong(ranked -> -ranked.harm())).map(Ranked::entry)
            .toList();
    }

    /** When each partition of this scope took no writes, apart from the routine. */
    private Map<String, List<PartitionSpell>> spells(Story story, Span span) {
        Map<String, List<PartitionSpell>> byName = new LinkedHashMap<>();
        List<PartitionSpell> all = story.account().map(IncidentAccount::partitions)
            .orElse(story.isNone() ? Accounts.of(explorer.analysis()).partitions() : List.of());
        Map<PartitionSpell, List<Entity>> ofTopic = new IdentityHashMap<>();
        scope.topic().ifPresent(topic -> TopicOutages.of(explorer.analysis()).of(topic)
            .forEach(part -> ofTopic.put(part.spell(), part.partitions())));
        for (PartitionSpell spell : all) {
            Interval time = spell.span().possible();
            boolean isOfOthers = scope.broker().stream()
                .anyMatch(broker -> spell.faults().stream().noneMatch(fault -> fault.nodes().contains(broker)));
            if (!spell.isRoutine() && !isOfOthers && span.overlapsTimes(time.first(), time.last())) {
                (scope.topic().isPresent() ? ofTopic.getOrDefault(spell, List.of()) : spell.partitions()).stream()
                    .map(Entity::name).filter(name -> scope.includes(name, _ -> true))
                    .forEach(name -> byName.computeIfAbsent(name, _ -> new ArrayList<>(2)).add(spell));
            }
        }
        return byName;
    }

    /** How many messages the replaced leaders of each partition discarded. */
    private Map<String, Long> truncated(Story story, Span span) {
        return story.account().map(IncidentAccount::losses).orElseGet(Accounts.of(explorer.analysis())::losses).stream()
            .filter(loss -> loss.costsMessages() && loss.kind() == Loss.Kind.UNREPLICATED)
            .filter(loss -> span.overlapsTimes(loss.written().earliest(), loss.time()))
            .collect(Collectors.toMap(loss -> loss.partitions().getFirst(), loss -> loss.count().orElse(0), Long::sum));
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
        if (story.incident().isEmpty() && story.account().isPresent()) {
            return explorer.incidentOf(episode).flatMap(explorer.stories()::accountOf).equals(story.account());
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

    private PartitionEntry entry(String name, Optional<Urgency> urgency, List<Episode> its,
        Map<String, List<PartitionSpell>> spells, Map<String, Long> truncated) {
        boolean routine = !its.isEmpty() && !spells.containsKey(name)
            && its.stream().allMatch(episode -> explorer.incidentOf(episode).filter(Incident::planned).isPresent());
        List<MessageLoss> losses = Episode.only(Episode.Type.UNCLEAN_ELECTION, its).stream()
            .map(explorer.analysis().replicas()::loss).toList();
        return new PartitionEntry(name, urgency, routine, its, spells.getOrDefault(name, List.of()), explorer.folders(name),
            losses, truncated.getOrDefault(name, 0L), explorer.analysis().last());
    }

    /**
     * What one incident did to this scope.
     *
     * @param words such as {@code 60 partitions offline for up to 11 min}
     * @param cause a sentence
     */
    public record Impact(Story story, long from, String words, String cause) {
        public boolean isRoutine() {
            return story.incident().filter(Incident::planned).isPresent();
        }
    }

    /** The incidents of the account that reached this scope, worst first. Then what only the records show, and the routine. */
    public List<Impact> impacts() {
        Stories stories = explorer.stories();
        TopicOutages outages = TopicOutages.of(explorer.analysis());
        List<IncidentAccount> own = stories.incidents().stream().filter(incident -> scope.isIn(incident, outages)).toList();
        Map<Incident, List<Episode>> byIncident = new IdentityHashMap<>();
        episodes.forEach(episode -> explorer.incidentOf(episode)
            .ifPresent(incident -> byIncident.computeIfAbsent(incident, _ -> new ArrayList<>()).add(episode)));
        Stream<Impact> recorded = explorer.analysis().incidents().stream().filter(byIncident::containsKey)
            .filter(incident -> stories.accountOf(incident).filter(own::contains).isEmpty())
            .map(incident -> new Impact(stories.of(incident), byIncident.get(incident).getFirst().from().timestamp(),
                words(byIncident.get(incident)),
                IncidentWords.sentence(incident.planned() ? IncidentWords.summary(incident) : IncidentWords.trigger(incident))));
        return Stream.concat(own.stream().map(this::impact), recorded).toList();
    }

    private Impact impact(IncidentAccount incident) {
        Analysis analysis = explorer.analysis();
        long filesEnd = Accounts.of(analysis).filesEnd();
        String cause = PostMortem.cause(incident, analysis).orElse("The files do not show the cause.");
        Story story = explorer.stories().of(incident);
        Optional<TopicImpact> topic = scope.impactOf(incident, TopicOutages.of(analysis)).findFirst();
        List<PartitionSpell> spells = scope.type() != Scope.Type.PARTITION ? List.of() : incident.partitions().stream()
            .filter(spell -> spell.partitions().stream().anyMatch(partition -> partition.name().equals(scope.name()))).toList();
        String lost = scope.topic().isEmpty() ? "" : LostWords.worst(incident.losses().stream()
            .filter(loss -> loss.partitions().stream().anyMatch(partition -> scope.includes(partition, _ -> false))).toList())
            .map(clause -> "; " + clause).orElse("");
        if (!spells.isEmpty()) {
            return new Impact(story, SpanWords.listed(spells.getFirst().span().from()),
                PartitionEntry.words(spells, filesEnd) + lost, cause);
        }
        String words = topic.map(its -> new ImpactWords(filesEnd).topic(its, 0)
            + (hasShorterOngoing(its, incident) ? "; ongoing when the files end" : "") + lost)
            .orElseGet(() -> PostMortem.headline(incident, analysis));
        return new Impact(story, SpanWords.listed(topic.map(TopicImpact::longest).orElse(incident.span()).from()), words, cause);
    }

    /** Whether the longest outage of a topic is over, but another one is not. */
    private boolean hasShorterOngoing(TopicImpact topic, IncidentAccount incident) {
        return !topic.longest().lasts() && incident.partitions().stream().filter(spell -> spell.span().lasts())
            .anyMatch(spell -> spell.partitions().stream().anyMatch(partition -> partition.topic().equals(topic.topic())));
    }

    /** The diagnoses that are not over and name no partition, so that they leave open whether they affect this scope. */
    public List<Diagnosis> unsettled() {
        return explorer.diagnoses().stream()
            .filter(diagnosis -> diagnosis.urgency() != Urgency.OVER && diagnosis.partitions().isEmpty()).toList();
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
