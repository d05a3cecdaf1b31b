package kraftaudit.audit.rules.catalogue;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import kraftaudit.audit.facts.Where;
import kraftaudit.audit.rules.ClusterInput;
import kraftaudit.audit.rules.Verdict;
import kraftaudit.reader.event.Event;
import kraftaudit.reader.event.Voter;
import kraftaudit.replay.copy.Cause;
import kraftaudit.replay.copy.CheckpointFacts;
import kraftaudit.replay.copy.LogState;
import kraftaudit.replay.copy.Step;
import kraftaudit.replay.copy.VoterSet;

/** V06, V08, V09 and V14: kraft.version and the voters recorded with it. */
final class KraftVersionRules {
    /** The only level that is ever recorded: dynamic voters (KIP-853). A static quorum has no record, which means level 0. */
    private static final int DYNAMIC = 1;

    private KraftVersionRules() {
    }

    static void noFeature(ClusterInput input, Verdict verdict) {
        for (ClusterInput.Own own : input.lineages()) {
            for (LogState.Sourced sourced : own.events().of(Event.FeatureLevel.class)) {
                if (sourced.event() instanceof Event.FeatureLevel feature) {
                    verdict.examined();
                    if (feature.name().equals("kraft.version")) {
                        verdict.broken(Where.event(sourced), "FeatureLevelRecord kraft.version " + feature.level(),
                            "a KRaftVersion control record", "a data record, which Kafka ignores");
                    }
                }
            }
        }
    }

    // ---- V08 ----

    static void together(ClusterInput input, Verdict verdict) {
        for (ClusterInput.Own own : input.lineages()) {
            boolean reported = false;
            for (VoterSets.ControlBatch batch : VoterSets.batches(own)) {
                Step<Integer> level = own.branch().state().kraftVersion().at(batch.lastOffset());
                Step<VoterSet> voters = own.branch().state().voters().at(batch.lastOffset());
                verdict.examined();
                if (!level.known() || !voters.known()) {
                    verdict.undecided("whether voters and kraft.version were recorded together up to offset " + batch.lastOffset()
                        + ", as parts of the log are missing");
                } else if (!reported && !batch.voters().isEmpty() && level.value().orElse(0) < DYNAMIC) {
                    // If the level goes down and voters were recorded earlier, V09 reports it.
                    reported = true;
                    verdict.broken(Where.event(batch.first()), "voters record",
                        "a KRaftVersion record before it or in the same batch",
                        "kraft.version " + level.value().orElse(0) + (level.value().isEmpty() ? ", not recorded" : ""));
                } else if (!reported && voters.value().isEmpty() && level.value().orElse(0) == DYNAMIC) {
                    reported = true;
                    verdict.broken(Where.event(batch.first()), "kraft.version " + level.value().get(),
                        "a voters record by the end of the batch", "no voters are recorded");
                }
            }
        }
        input.checkpoints().stream().filter(CheckpointFacts::usable)
            .forEach(checkpoint -> together(verdict, checkpoint));
        verdict.otherwise("no kraft.version and no voters are recorded");
    }

    private static void together(Verdict verdict, CheckpointFacts checkpoint) {
        int level = checkpoint.kraftVersion().orElse(0);
        if (checkpoint.voters().isPresent() || checkpoint.kraftVersion().isPresent()) {
            verdict.examined();
        }
        if (checkpoint.voters().isPresent() && level < DYNAMIC) {
            verdict.broken(VoterSets.votersRecord(checkpoint), "voters record", "a KRaftVersion record before it",
                "kraft.version " + level + (checkpoint.kraftVersion().isEmpty() ? ", not recorded" : ""));
        } else if (checkpoint.voters().isEmpty() && level == DYNAMIC && checkpoint.id().endOffset() > 0) {
            // The zero checkpoint of a controller that joins later has none.
            verdict.broken(VoterSets.record(checkpoint, Event.KRaftVersion.class), "kraft.version " + level,
                "a voters record together with it", "no voters are recorded");
        }
    }

    // ---- V09 ----

    static void known(ClusterInput input, Verdict verdict) {
        for (ClusterInput.Own own : input.lineages()) {
            for (LogState.Sourced sourced : own.events().of(Event.KRaftVersion.class)) {
                if (sourced.event() instanceof Event.KRaftVersion version) {
                    verdict.examined();
                    Step<Integer> before = own.branch().state().kraftVersion().at(version.at().offset() - 1);
                    known(verdict, Where.event(sourced), version.level(), before.value());
                }
            }
        }
        for (CheckpointFacts checkpoint : input.checkpoints()) {
            if (checkpoint.kraftVersion().isPresent()) {
                verdict.examined();
                known(verdict, VoterSets.record(checkpoint, Event.KRaftVersion.class), checkpoint.kraftVersion().getAsInt(),
                    Optional.empty());
            }
        }
        verdict.otherwise("no kraft.version is recorded");
    }

    private static void known(Verdict verdict, Where where, int level, Optional<Integer> before) {
        if (before.filter(b -> level < b).isPresent()) {
            verdict.broken(where, "kraft.version " + level, before.get() + " or above, as a level never goes down",
                "down from " + before.get());
        } else if (level != DYNAMIC) {
            verdict.broken(where, "kraft.version " + level, "level " + DYNAMIC + ", the only one that is ever recorded",
                level > DYNAMIC ? "an unknown level" : level == 0 ? "level 0, which a static quorum has without a record"
                : "no such level");
        }
    }

    // ---- V14 ----

    static void supported(ClusterInput input, Verdict verdict) {
        Set<Map.Entry<VoterSet, Integer>> seen = new HashSet<>();
        for (ClusterInput.Own own : input.lineages()) {
            LogState state = own.branch().state();
            for (VoterSets.ControlBatch batch : VoterSets.batches(own)) {
                Step<Integer> level = state.kraftVersion().at(batch.lastOffset());
                Step<VoterSet> voters = state.voters().at(batch.lastOffset());
                if (!level.known()) {
                    verdict.undecided("whether the voters recorded at " + batch.lastOffset()
                        + " support the kraft.version in force, which is not known");
                } else if (level.value().isPresent() && voters.value().isPresent()
                    && seen.add(Map.entry(voters.value().get(), level.value().get()))) {
                    supported(verdict, Where.event(batch.first()), voters.value().get(), level.value().get());
                }
            }
            for (Step<VoterSet> step : state.voters().steps()) {
                Step<Integer> level = state.kraftVersion().at(step.offset());
                if (step.record().kind() != Cause.Kind.RECORD && step.value().isPresent() && level.value().isPresent()
                    && own.has(step.offset())
                    && seen.add(Map.entry(step.value().get(), level.value().get()))) {
                    supported(verdict, Where.cause(step.record()), step.value().get(), level.value().get());
                }
            }
        }
        for (CheckpointFacts checkpoint : input.checkpoints()) {
            if (checkpoint.voters().isPresent() && checkpoint.kraftVersion().isPresent()
                && seen.add(Map.entry(checkpoint.voters().get(), checkpoint.kraftVersion().getAsInt()))) {
                supported(verdict, VoterSets.votersRecord(checkpoint), checkpoint.voters().get(),
                    checkpoint.kraftVersion().getAsInt());
            }
        }
        verdict.otherwise("no kraft.version and no voters are recorded");
    }

    /** For an unknown level, nobody can say what supporting it means. */
    private static void supported(Verdict verdict, Where where, VoterSet set, int level) {
        if (level != 0 && level != DYNAMIC) {
            return;
        }
        for (Voter voter : set.voters()) {
            verdict.examined();
            if (!voter.kraftVersion().contains(level)) {
                verdict.brokenBy(List.of(voter.id()), where, "voter " + voter.id(),
                    "a range that contains kraft.version " + level + ", which is in force",
                    "it supports " + voter.kraftVersion().min() + " to " + voter.kraftVersion().max());
            }
        }
    }
}
