package kraftaudit.audit.rules.catalogue;

import static kraftaudit.audit.facts.Severity.IRREGULAR;
import static kraftaudit.audit.facts.Severity.NOTE;
import static kraftaudit.audit.rules.catalogue.RuleRows.rule;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import kraftaudit.audit.facts.Where;
import kraftaudit.audit.rules.ClusterInput;
import kraftaudit.audit.rules.Need;
import kraftaudit.audit.rules.Rule;
import kraftaudit.audit.rules.RuleId;
import kraftaudit.audit.rules.Verdict;
import kraftaudit.reader.batch.Sorted;
import kraftaudit.reader.event.Event;
import kraftaudit.reader.event.RecordAt;
import kraftaudit.reader.settings.Definitions;
import kraftaudit.reader.settings.MetadataVersions;
import kraftaudit.reader.settings.Release;
import kraftaudit.replay.Branch;
import kraftaudit.replay.copy.CheckpointFacts;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.LogState;
import kraftaudit.replay.copy.Step;
import kraftaudit.replay.copy.Steps;
import kraftaudit.replay.quorum.clusterid.ClusterIdSpans;
import kraftaudit.replay.quorum.clusterid.ClusterIdWrites;

/** M03 to M05: what the feature levels in force require from releases, from records and from each other. */
final class LevelRules {
    static final List<Rule> ROWS = List.of(
        rule(RuleId.M03, "metadata.version has a level that the newest releases can read", NOTE, Set.of(Need.LOG),
            LevelRules::read),
        rule(RuleId.M04, "Every record type and version is one that metadata.version allows", IRREGULAR, Set.of(),
        LevelRules::allowed),
        rule(RuleId.M05, "Every feature has a known level and its dependencies are in force", IRREGULAR, Set.of(Need.LOG),
        LevelRules::dependencies));

    private static final int ANY = -1;

    private LevelRules() {
    }

    // ---- M03 ----

    private static void read(ClusterInput input, Verdict verdict) {
        for (Branch branch : input.cluster().branches()) {
            Step<Integer> level = levelAtEnd(branch);
            if (!level.known()) {
                verdict.undecided("which metadata.version is in force at the end of the log");
            }
            level.value().filter(v -> v >= 1).ifPresent(v -> {
                verdict.examined();
                if (v < MetadataVersions.LEAST_READ && (branch.isMain() || level.offset() >= branch.forkOffset().getAsLong())) {
                    verdict.broken(Where.cause(level.record()), "metadata.version " + MetadataVersions.shown(v),
                        MetadataVersions.shown(MetadataVersions.LEAST_READ)
                        + " or above, the least that Kafka 4.0 and later read",
                        "in force at the end of the log: raise it before nodes are upgraded to 4.0 or later, which do not start "
                        + "on it");
                }
            });
        }
        verdict.otherwise("no metadata.version is recorded");
    }

    private static Step<Integer> levelAtEnd(Branch branch) {
        return branch.state().metadataVersion().at(Math.max(branch.held().endOffset(), branch.knownEnd()));
    }

    // ---- M04 ----

    /**
     * A type and version of records, with the levels at which controllers write it (MetadataVersion, and the managers that
     * use it).
     *
     * @param version {@link #ANY} for all versions
     * @param least   lowest level
     * @param most    highest level
     */
    private record Gate(String name, int apiKey, int version, int least, int most) {
        static Gate from(String name, int apiKey, int version, int least) {
            return new Gate(name, apiKey, version, least, Integer.MAX_VALUE);
        }

        String wanted() {
            return most == Integer.MAX_VALUE ? "metadata.version " + MetadataVersions.shown(least) + " or above"
                : "metadata.version " + MetadataVersions.shown(most) + " or below";
        }

        String shown(int recordVersion) {
            return name + " version " + recordVersion;
        }
    }

    /** Key 29 is missing: releases and drafts disagree on its meaning and its first level. */
    private static final List<Gate> GATES = List.of(
        Gate.from("RegisterBrokerRecord", 0, 1, 7), Gate.from("RegisterBrokerRecord", 0, 2, 8),
        Gate.from("RegisterBrokerRecord", 0, 3, 17), Gate.from("RegisterBrokerRecord", 0, 4, 30),
        Gate.from("PartitionRecord", 3, 1, 17), Gate.from("PartitionRecord", 3, 2, 23),
        Gate.from("PartitionChangeRecord", 5, 1, 17), Gate.from("PartitionChangeRecord", 5, 2, 23),
        new Gate("FenceBrokerRecord", 7, ANY, 1, 5), new Gate("UnfenceBrokerRecord", 8, ANY, 1, 5),
        Gate.from("DelegationTokenRecord", 10, ANY, 14), Gate.from("UserScramCredentialRecord", 11, ANY, 11),
        Gate.from("BrokerRegistrationChangeRecord", 17, 0, 6), Gate.from("BrokerRegistrationChangeRecord", 17, 1, 7),
        Gate.from("BrokerRegistrationChangeRecord", 17, 2, 17), Gate.from("BrokerRegistrationChangeRecord", 17, 3, 30),
        Gate.from("NoOpRecord", 20, ANY, 5), Gate.from("ZkMigrationStateRecord", 21, ANY, 8),
        Gate.from("RemoveUserScramCredentialRecord", 22, ANY, 11), Gate.from("BeginTransactionRecord", 23, ANY, 13),
        Gate.from("EndTransactionRecord", 24, ANY, 13), Gate.from("AbortTransactionRecord", 25, ANY, 13),
        Gate.from("RemoveDelegationTokenRecord", 26, ANY, 14), Gate.from("RegisterControllerRecord", 27, ANY, 15),
        Gate.from("ClearElrRecord", 28, ANY, 23));

    /**
     * From this level on, releases with unstable features enabled wrote partition records of version 2, which officially need
     * level 23.
     */
    private static final int FIRST_UNSTABLE_ELR = 20;

    private static Optional<Gate> gate(Event.FirstOfType type, int clusterIdKey) {
        return GATES.stream().filter(g -> g.apiKey() == type.apiKey() && (g.version() == ANY || g.version() == type.version()))
            .filter(g -> type.apiKey() != clusterIdKey).findFirst();
    }

    private static void allowed(ClusterInput input, Verdict verdict) {
        int clusterIdKey = input.profile().apiKey();
        for (ClusterInput.Own own : input.lineages()) {
            ClusterIdWrites beside = new ClusterIdWrites(own.branch().state());
            for (LogState.Sourced sourced : own.events().of(Event.FirstOfType.class)) {
                Event.FirstOfType type = (Event.FirstOfType) sourced.event();
                gate(type, clusterIdKey).ifPresent(gate -> allowed(verdict, gate, type, Where.event(sourced), beside));
            }
        }
        for (CopyHistory copy : input.cluster().copies()) {
            for (CheckpointFacts checkpoint : copy.allCheckpoints()) {
                Integer level = checkpoint.features().get(LogState.METADATA_VERSION);
                if (level == null || checkpoint.scan().isEmpty()) {
                    continue;
                }
                for (Event event : checkpoint.scan().get().events()) {
                    if (event instanceof Event.FirstOfType type) {
                        gate(type, clusterIdKey).ifPresent(
                            gate -> judge(verdict, gate, type, Where.inCheckpoint(copy.id().name(), type.at()),
                            level, level));
                    }
                }
            }
        }
        verdict.otherwise("no record has a type or version that depends on the level");
    }

    /** If a batch or transaction changes the level, its records may follow either level. */
    private static void allowed(Verdict verdict, Gate gate, Event.FirstOfType type, Where where, ClusterIdWrites beside) {
        RecordAt at = type.at();
        Step<Integer> before = beside.level().at(at.offset() - 1);
        Step<Integer> with = beside.levelBeside(at);
        if (!before.known() && !with.known()) {
            verdict.undecided("whether metadata.version allows the " + gate.shown(type.version()) + " at " + at.offset()
                + ", as the level there is unknown");
            return;
        }
        List<Integer> levels = List.of(before, with).stream().flatMap(s -> s.value().stream()).filter(v -> v >= 1).toList();
        // T03 covers records before the first level.
        if (!levels.isEmpty()) {
            judge(verdict, gate, type, where, levels.stream().min(Integer::compare).get(),
                levels.stream().max(Integer::compare).get());
        }
    }

    private static void judge(Verdict verdict, Gate gate, Event.FirstOfType type, Where where, int lowest, int highest) {
        verdict.examined();
        if (highest < gate.least() || lowest > gate.most()) {
            int level = highest < gate.least() ? highest : lowest;
            boolean unstable = (gate.apiKey() == 3 || gate.apiKey() == 5) && gate.version() == 2 && level >= FIRST_UNSTABLE_ELR;
            verdict.broken(unstable ? NOTE : IRREGULAR, where, gate.shown(type.version()), gate.wanted(),
                "written at " + MetadataVersions.shown(level)
                + (unstable ? ", as releases before 4.0 did with unstable features enabled" : ""));
        }
    }

    // ---- M05 ----

    /** A level of a feature, and the level of another feature that it requires (Kafka's FeatureVersion.dependencies). */
    record Dependency(String feature, int from, String on, int least) {
    }

    static final List<Dependency> DEPENDENCIES = List.of(
        new Dependency("eligible.leader.replicas.version", 1, LogState.METADATA_VERSION, 23));

    private static void dependencies(ClusterInput input, Verdict verdict) {
        for (ClusterInput.Own own : input.lineages()) {
            SortedMap<String, Steps<Integer>> features = own.branch().state().features();
            features.forEach((name, steps) -> {
                if (!name.equals(LogState.METADATA_VERSION) && !name.equals(ClusterIdSpans.CONFLUENT_LEVEL)) {
                    steps.steps().stream().filter(s -> own.has(s.offset()) && s.value().isPresent())
                        .forEach(step -> level(verdict, name, step));
                }
            });
            for (Dependency dependency : DEPENDENCIES) {
                depends(verdict, own, dependency, features);
            }
        }
        verdict.otherwise("no feature apart from metadata.version and kraft.version is recorded");
    }

    private static void level(Verdict verdict, String name, Step<Integer> step) {
        verdict.examined();
        int level = step.value().orElseThrow();
        Definitions.Levels known = Definitions.features(Release.NEWEST.toString()).get(name);
        if (known == null) {
            verdict.broken(NOTE, Where.cause(step.record()), name + " " + level, "",
                "a feature that no known release has");
        } else if (level < 0 || level > known.max()) {
            verdict.broken(level < 0 ? IRREGULAR : NOTE, Where.cause(step.record()), name + " " + level,
                "a level from 0 to " + known.max(), "a level that no known release has");
        }
    }

    /** Checked wherever one of the two changes. */
    private static void depends(Verdict verdict, ClusterInput.Own own, Dependency dependency,
        SortedMap<String, Steps<Integer>> features) {
        Steps<Integer> of = features.get(dependency.feature());
        Steps<Integer> on = features.get(dependency.on());
        if (of == null || on == null) {
            return;
        }
        if (features.containsKey(ClusterIdSpans.CONFLUENT_LEVEL)) {
            verdict.undecided("whether the features have the metadata.version that they need, as Confluent Server has "
                + ClusterIdSpans.CONFLUENT_LEVEL + " in its place");
            return;
        }
        List<LogState.Sourced> levels = own.events().of(Event.FeatureLevel.class);
        long[] changes = LongStream.concat(changes(of, own), changes(on, own)).sorted().distinct().toArray();
        for (long offset : changes) {
            Step<Integer> level = of.at(offset);
            if (level.value().orElse(0) < dependency.from()) {
                continue;
            }
            Step<Integer> needed = on.at(lastOfBatch(levels, offset));
            if (!needed.known()) {
                verdict.undecided("whether " + dependency.on() + " at " + offset + " is high enough for " + dependency.feature());
                continue;
            }
            verdict.examined();
            if (needed.value().orElse(0) < dependency.least()) {
                Step<Integer> cause = level.offset() == offset ? level : needed;
                verdict.broken(Where.cause(cause.record()), dependency.feature() + " " + level.value().get(),
                    dependency.on() + " " + MetadataVersions.shown(dependency.least()) + " or above",
                    needed.value().map(v -> dependency.on() + " "
                        + MetadataVersions.shown(v)).orElse("no " + dependency.on()));
                return;
            }
        }
    }

    /** The offsets at which a level becomes another. */
    private static LongStream changes(Steps<Integer> level, ClusterInput.Own own) {
        List<Step<Integer>> steps = level.steps();
        return IntStream.range(0, steps.size()).filter(i -> i == 0 || steps.get(i).value().isEmpty()
            || !steps.get(i).value().equals(steps.get(i - 1).value())).mapToLong(i -> steps.get(i).offset()).filter(own::has);
    }

    /**
     * If there is a feature level record at an offset, the last one in its batch. The levels of one request are in one batch, in
     * any order.
     */
    private static long lastOfBatch(List<LogState.Sourced> levels, long offset) {
        int index = Sorted.first(levels.size(), i -> levels.get(i).event().at().offset() >= offset);
        if (index == levels.size() || levels.get(index).event().at().offset() != offset) {
            return offset;
        }
        int next = Sorted.first(levels.size(), i -> levels.get(i).event().at().baseOffset() > offset);
        return levels.get(next - 1).event().at().offset();
    }
}
