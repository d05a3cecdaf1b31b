package kraftaudit.audit.rules.catalogue;

import static kraftaudit.audit.facts.Severity.NOTE;
import static kraftaudit.audit.facts.Severity.VIOLATION;
import static kraftaudit.audit.rules.catalogue.RuleRows.captureRule;
import static kraftaudit.audit.rules.catalogue.RuleRows.rule;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import kraftaudit.audit.Profiles;
import kraftaudit.audit.facts.JarWords;
import kraftaudit.audit.facts.Lookalikes;
import kraftaudit.audit.facts.Severity;
import kraftaudit.audit.facts.Where;
import kraftaudit.audit.rules.ClusterInput;
import kraftaudit.audit.rules.Need;
import kraftaudit.audit.rules.Rule;
import kraftaudit.audit.rules.RuleId;
import kraftaudit.audit.rules.Verdict;
import kraftaudit.reader.batch.Scan;
import kraftaudit.reader.event.Event;
import kraftaudit.reader.event.RecordAt;
import kraftaudit.reader.identity.FileReading;
import kraftaudit.reader.identity.MetaProperties;
import kraftaudit.reader.record.Profile;
import kraftaudit.replay.copy.CheckpointFacts;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.LogState;
import kraftaudit.replay.copy.Step;
import kraftaudit.replay.quorum.clusterid.ClusterIdRequirement;
import kraftaudit.replay.quorum.clusterid.ClusterIdSpans;
import kraftaudit.replay.quorum.clusterid.ClusterIdWrites;
import kraftaudit.replay.quorum.clusterid.UnnamedVoters;

/**
 * M10 to M18: KIP-1262. A level that supports the record needs a ClusterIdRecord together with it from the moment when it takes
 * effect: in the same transaction or batch, in either order. Records in aborted or open transactions do not count.
 */
final class ClusterIdRules {
    static final List<Rule> ROWS = List.of(
        rule(RuleId.M10, "A cluster id is recorded at every high watermark whose metadata.version supports it", VIOLATION,
            Set.of(Need.PROFILE), ClusterIdPresence::present),
        rule(RuleId.M11, "The cluster id is written together with the first metadata.version that supports it", VIOLATION,
            Set.of(Need.LOG, Need.PROFILE), ClusterIdPresence::beside),
        rule(RuleId.M12, "At most one distinct cluster id is recorded", VIOLATION, Set.of(Need.PROFILE),
            ClusterIdRules::distinct),
        rule(RuleId.M13, "No cluster id is recorded below the first level that supports it", VIOLATION, Set.of(Need.PROFILE),
            ClusterIdRules::notPremature),
        rule(RuleId.M14, "The recorded cluster id equals that of every meta.properties", VIOLATION,
            Set.of(Need.META_PROPERTIES, Need.PROFILE), ClusterIdRules::equalsIdentity),
        rule(RuleId.M15, "Every node has persisted the cluster id that its log holds", NOTE,
            Set.of(Need.META_PROPERTIES, Need.PROFILE), ClusterIdRules::persisted),
        captureRule(RuleId.M16, "Nodes of one quorum are formatted with one cluster id", VIOLATION, Set.of(),
            FormattedIds::check),
        rule(RuleId.M17, "A checkpoint at a level that supports it holds exactly one cluster id", VIOLATION, Set.of(Need.PROFILE),
        ClusterIdRules::checkpoints),
        rule(RuleId.M18, "No record looks like a ClusterIdRecord under another key", NOTE, Set.of(Need.LOG),
            ClusterIdRules::lookalikes));

    private ClusterIdRules() {
    }

    // ---- M12, M14, M15: one value, equal to that in the identity files ----

    /** A recorded value and its place. {@code name} is how a finding describes the place. */
    private record Recorded(String value, Where where, String name) {
    }

    private static List<Recorded> recorded(ClusterInput input) {
        List<Recorded> all = new ArrayList<>();
        for (ClusterInput.Own own : input.lineages()) {
            for (LogState.Sourced sourced : new ClusterIdWrites(own.branch().state()).applied()) {
                if (own.has(sourced.event().at().offset())) {
                    all.add(new Recorded(((Event.ClusterId) sourced.event()).clusterId(), Where.event(sourced),
                        "offset " + sourced.event().at().offset()));
                }
            }
        }
        for (CheckpointFacts checkpoint : input.checkpoints()) {
            for (Event event : checkpoint.scan().map(Scan::events).orElse(List.of())) {
                if (event instanceof Event.ClusterId id) {
                    all.add(new Recorded(id.clusterId(), Where.inCheckpoint(checkpoint.copy(), event.at()),
                        checkpoint.file().name()));
                }
            }
        }
        return all;
    }

    private static void distinct(ClusterInput input, Verdict verdict) {
        List<Recorded> all = recorded(input);
        verdict.examined(all.size());
        Map<String, Recorded> firsts = new LinkedHashMap<>();
        all.forEach(r -> firsts.putIfAbsent(r.value(), r));
        if (firsts.size() > 1) {
            Recorded second = firsts.values().stream().skip(1).findFirst().orElseThrow();
            verdict.broken(second.where(), "cluster id", "one value", firsts.values().stream()
                .map(r -> r.value() + " (" + r.name() + ")").collect(Collectors.joining(" and ")));
        }
        if (all.isEmpty()) {
            verdict.notApplicable("no cluster id is recorded");
        }
    }

    private static void equalsIdentity(ClusterInput input, Verdict verdict) {
        Map<String, Recorded> firsts = new LinkedHashMap<>();
        recorded(input).forEach(r -> firsts.putIfAbsent(r.value(), r));
        if (firsts.isEmpty()) {
            verdict.notApplicable("no cluster id is recorded");
            return;
        }
        Recorded first = firsts.values().iterator().next();
        for (FormattedIds.Node node : FormattedIds.nodes(input.cluster())) {
            if (node.clusterId().isPresent()) {
                verdict.examined();
                if (!firsts.containsKey(node.clusterId().get())) {
                    verdict.brokenBy(node.id().nodeId().stream().boxed().toList(), node.where(), "meta.properties cluster.id",
                        first.value() + ", as recorded at " + first.name()
                        + first.where().place().map(p -> first.name().equals(p.file()) ? "" : " of " + p.file()).orElse(""),
                        node.clusterId().get());
                }
            }
        }
    }

    /** Brokers and observers learn the id from the log. A controller that can lead must have been formatted with it. */
    private static void persisted(ClusterInput input, Verdict verdict) {
        for (CopyHistory copy : input.cluster().copies()) {
            Optional<FileReading<MetaProperties>> file = copy.scan().metaProperties();
            Optional<String> recorded = copy.state().clusterId().at(Long.MAX_VALUE).value();
            if (file.isEmpty() || copy.id().nodeId().isEmpty() || recorded.isEmpty()) {
                continue;
            }
            verdict.examined();
            boolean votes = UnnamedVoters.lacksRecordedId(input.cluster(), copy);
            if (copy.id().clusterId().isEmpty() && (votes || file.get().value().isPresent())) {
                verdict.broken(votes ? Severity.IRREGULAR : NOTE, Where.file(copy.id().name(), file.get().file()),
                    "meta.properties cluster.id", recorded.get() + ", which its own log holds",
                    votes ? "none, but this controller is a voter and can lead"
                    : "none in version " + file.get().value().orElseThrow().version());
            }
        }
        if (input.cluster().recordsClusterId() && !UnnamedVoters.of(input.cluster()).isEmpty()) {
            verdict.undecided(UnnamedVoters.WHY_UNDECIDED);
        }
        verdict.otherwise("no copy's log holds a cluster id");
    }

    // ---- M13, M17: levels that do not support it, and checkpoints ----

    private static void notPremature(ClusterInput input, Verdict verdict) {
        int firstLevel = input.profile().firstLevel();
        ClusterIdRequirement requirement = ClusterIdRequirement.of(input.profile(), input.cluster());
        for (ClusterInput.Own own : input.lineages()) {
            ClusterIdSpans spans = new ClusterIdSpans(input.cluster(), own.branch(), requirement);
            for (LogState.Sourced sourced : spans.writes().applied()) {
                RecordAt at = sourced.event().at();
                if (!own.has(at.offset())) {
                    continue;
                }
                verdict.examined();
                Step<Integer> level = spans.writes().levelBeside(at);
                if (!level.known()) {
                    verdict.undecided("whether the cluster id at " + at.offset()
                        + " is premature, as metadata.version is unknown there");
                } else if (spans.isPremature(at)) {
                    verdict.broken(Where.event(sourced), "ClusterIdRecord " + ((Event.ClusterId) sourced.event()).clusterId(),
                        "metadata.version " + firstLevel + " or above",
                        "was written at " + level.value().map(v -> "metadata.version " + input.profile().levels().shown(v))
                        .orElse("no metadata.version"));
                }
            }
        }
        for (CheckpointFacts checkpoint : input.checkpoints()) {
            if (!checkpoint.clusterIds().isEmpty()) {
                verdict.examined();
                Integer level = checkpoint.features().get(LogState.METADATA_VERSION);
                if (level == null || level < firstLevel) {
                    verdict.broken(VoterSets.record(checkpoint, Event.ClusterId.class),
                        "ClusterIdRecord " + checkpoint.clusterIds().get(0), "metadata.version " + firstLevel + " or above",
                        level == null ? "no metadata.version in this file"
                            : "was written at metadata.version " + input.profile().levels().shown(level) + " in this file");
                }
            }
        }
        verdict.otherwise("no cluster id is recorded");
    }

    private static void checkpoints(ClusterInput input, Verdict verdict) {
        for (CopyHistory copy : input.cluster().copies()) {
            for (CheckpointFacts checkpoint : copy.checkpoints()) {
                Step<String> replayed = copy.state().clusterId().at(checkpoint.id().endOffset() - 1);
                boolean logLacksIt = replayed.known() && replayed.value().isEmpty();
                supporting(input, checkpoint, verdict, VIOLATION, logLacksIt, "M10 reports that the log holds none there");
            }
            boolean logHasLevel = copy.state().metadataVersion().values().findAny().isPresent();
            for (CheckpointFacts bootstrap : copy.bootstraps()) {
                // The drafts differ on whether a controller that starts from this file adds the record itself or refuses.
                supporting(input, bootstrap, verdict, NOTE, logHasLevel, "the log shows what became of the bootstrap records");
            }
        }
        verdict.otherwise("no checkpoint is at level " + input.profile().firstLevel() + " or above");
    }

    private static void supporting(ClusterInput input, CheckpointFacts checkpoint, Verdict verdict, Severity severity,
        boolean explained, String explanation) {
        Integer level = checkpoint.features().get(LogState.METADATA_VERSION);
        if (!checkpoint.usable() && checkpoint.scan().isPresent() && supported(input)) {
            verdict.undecided(CheckpointRules.unread("cluster id", checkpoint));
        }
        if (!checkpoint.usable() || level == null || level < input.profile().firstLevel()) {
            return;
        }
        int count = checkpoint.clusterIds().size();
        if (count == 0 && explained) {
            verdict.notApplicable(explanation);
            return;
        }
        verdict.examined();
        if (count == 0 && Profiles.isGuess(input.profile(), input.cluster())) {
            verdict.undecided(JarWords.unsettledAt(input.profile(), level));
        } else if (count == 0) {
            verdict.broken(severity, Where.file(checkpoint.copy(), checkpoint.file()),
                "metadata.version " + input.profile().levels().shown(level), "one ClusterIdRecord",
                "has no cluster id in this file");
        } else if (count > 1) {
            verdict.broken(Severity.IRREGULAR, VoterSets.record(checkpoint, Event.ClusterId.class),
                "metadata.version " + input.profile().levels().shown(level), "one ClusterIdRecord", count + " in this file");
        }
    }

    /** Whether any copy reaches a level that supports the record. If none does, a checkpoint does not need one. */
    private static boolean supported(ClusterInput input) {
        return input.cluster().copies().stream().flatMap(copy -> copy.state().metadataVersion().values())
            .anyMatch(level -> level >= input.profile().firstLevel());
    }

    // ---- M18 ----

    private static void lookalikes(ClusterInput input, Verdict verdict) {
        verdict.examined(FileRules.records(input, false));
        Profile profile = input.profile();
        if (profile.replaces().filter(assumed -> assumed.apiKey() != profile.apiKey()).isPresent()) {
            recorded(input).stream().findFirst().ifPresent(first -> verdict.broken(first.where(),
                "ClusterIdRecord " + first.value(), "", "was " + Lookalikes.found(profile).orElseThrow()));
        }
        Set<Integer> keys = new TreeSet<>();
        for (ClusterInput.Own own : input.lineages()) {
            SortedSet<Long> seen = new TreeSet<>();
            for (LogState.Sourced sourced : own.events().of(Event.Lookalike.class)) {
                if (sourced.event() instanceof Event.Lookalike lookalike && seen.add(lookalike.at().offset())) {
                    verdict.broken(Where.event(sourced), "key " + lookalike.apiKey(), "",
                        Lookalikes.words(lookalike, input.profile()));
                    keys.add(lookalike.apiKey());
                }
            }
        }
        for (CheckpointFacts checkpoint : input.checkpoints()) {
            for (Event event : checkpoint.scan().map(Scan::events).orElse(List.of())) {
                if (event instanceof Event.Lookalike lookalike && keys.add(lookalike.apiKey())) {
                    verdict.broken(Where.inCheckpoint(checkpoint.copy(), lookalike.at()), "key " + lookalike.apiKey(), "",
                        Lookalikes.words(lookalike, profile));
                }
            }
        }
    }
}
