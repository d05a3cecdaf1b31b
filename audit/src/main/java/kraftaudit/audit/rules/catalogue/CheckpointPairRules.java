package kraftaudit.audit.rules.catalogue;

import static kraftaudit.audit.facts.Severity.IRREGULAR;
import static kraftaudit.audit.facts.Severity.NOTE;
import static kraftaudit.audit.facts.Severity.VIOLATION;
import static kraftaudit.audit.rules.catalogue.RuleRows.captureRule;
import static kraftaudit.audit.rules.catalogue.RuleRows.rule;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.facts.Where;
import kraftaudit.audit.rules.ClusterInput;
import kraftaudit.audit.rules.Need;
import kraftaudit.audit.rules.Rule;
import kraftaudit.audit.rules.RuleId;
import kraftaudit.audit.rules.Verdict;
import kraftaudit.audit.rules.catalogue.CheckpointBorders.Border;
import kraftaudit.reader.settings.MetadataVersions;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.copy.CheckpointFacts;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.LogState;
import kraftaudit.replay.copy.VoterSet;

/** C09 to C12: compares checkpoints with the batches of the log and with each other. */
final class CheckpointPairRules {
    static final List<Rule> ROWS = List.of(
        rule(RuleId.C09, "A checkpoint ends between two batches", IRREGULAR, Set.of(Need.CHECKPOINT, Need.SEGMENT),
        CheckpointPairRules::onBorder),
        rule(RuleId.C10, "A checkpoint's header has the time of the last batch that it covers", NOTE,
        Set.of(Need.CHECKPOINT, Need.SEGMENT), CheckpointPairRules::headerTime),
        rule(RuleId.C11, "A checkpoint holds the state of the cluster at its end", VIOLATION, Set.of(Need.CHECKPOINT),
            CheckpointStates::check),
        captureRule(RuleId.C12, "The zero checkpoints of the initial voters agree", VIOLATION, Set.of(Need.BOOTSTRAP),
            CheckpointPairRules::zeroCheckpoints));

    private CheckpointPairRules() {
    }

    // ---- C09, C10 ----

    private static void onBorder(ClusterInput input, Verdict verdict) {
        for (Border border : CheckpointBorders.of(input, verdict)) {
            verdict.examined();
            if (border.isInside()) {
                long end = border.checkpoint().id().endOffset();
                verdict.broken(CheckpointRules.checkpointAt(border.copy(), border.checkpoint()), "checkpoint end " + end,
                    border.batch().baseOffset() + " or " + border.batch().endOffset()
                    + ", where a batch ends", "inside the batch of offsets " + batch(border)
                    + "; releases 3.6 to 3.9 could end one where a transaction begins, otherwise its name was changed");
            }
        }
        verdict.otherwise("no log holds the record before a checkpoint's end");
    }

    private static String batch(Border border) {
        return Offsets.range(border.batch().baseOffset(), border.batch().endOffset() - 1);
    }

    private static void headerTime(ClusterInput input, Verdict verdict) {
        for (Border border : CheckpointBorders.of(input, verdict)) {
            long recorded = border.checkpoint().timestamp();
            // -1 means "none" on either side, and both are fine.
            if (border.checkpoint().usable() && !border.isInside() && recorded >= 0 && border.batch().maxTimestamp() >= 0) {
                verdict.examined();
                long apart = recorded - border.batch().maxTimestamp();
                if (apart != 0) {
                    verdict.broken(CheckpointRules.checkpointAt(border.copy(), border.checkpoint()), "header time " + recorded,
                        border.batch().maxTimestamp() + ", the time of the batch of offsets "
                        + batch(border), Math.abs(apart) + " ms " + (apart < 0 ? "before" : "after")
                        + " that of the last batch it covers; Kafka uses it to decide how long to keep the checkpoint");
                }
            }
        }
        verdict.otherwise("no log holds the record before the end of a checkpoint with a time");
    }

    // ---- C12 ----

    /** A zero checkpoint that lists voters, and its copy. */
    private record Zero(CopyHistory copy, CheckpointFacts facts) {
        VoterSet voters() {
            return facts.voters().orElseThrow();
        }

        boolean names(CopyHistory other) {
            return voters().voters().stream().anyMatch(v -> other.id().nodeId().equals(OptionalInt.of(v.id()))
                && other.id().directoryId().equals(Optional.of(v.directoryId())));
        }
    }

    /**
     * Two zero checkpoints belong together if their nodes have a common history, or if one lists the other's node as a voter.
     * If several pairs have the same difference, one finding is enough.
     */
    private static void zeroCheckpoints(CaptureInput input, Verdict verdict) {
        List<CheckpointFacts> zeros = input.clusters().stream().flatMap(c -> c.copies().stream())
            .flatMap(r -> r.bootstraps().stream())
            .filter(b -> b.file().isZeroCheckpoint()).toList();
        if (zeros.size() > 1) {
            zeros.stream().filter(b -> !b.usable())
                .forEach(b -> verdict.undecided(CheckpointRules.unread("voters and levels", b)));
        }
        List<List<Zero>> clusters = input.clusters().stream().map(CheckpointPairRules::zeros).toList();
        Set<String> reported = new HashSet<>();
        for (int i = 0; i < clusters.size(); i++) {
            for (int j = i; j < clusters.size(); j++) {
                for (int one = 0; one < clusters.get(i).size(); one++) {
                    for (int other = i == j ? one + 1 : 0; other < clusters.get(j).size(); other++) {
                        Zero first = clusters.get(i).get(one);
                        Zero second = clusters.get(j).get(other);
                        if (i == j || first.names(second.copy()) || second.names(first.copy())) {
                            verdict.examined();
                            compare(verdict, first, second, reported);
                        }
                    }
                }
            }
        }
        verdict.otherwise("no two zero checkpoints name voters");
    }

    private static List<Zero> zeros(CaptureHistory cluster) {
        List<Zero> zeros = new ArrayList<>();
        for (CopyHistory copy : cluster.copies()) {
            copy.bootstraps().stream().filter(b -> b.file().isZeroCheckpoint() && b.usable()
                && b.voters().isPresent())
                .forEach(b -> zeros.add(new Zero(copy, b)));
        }
        // The others are compared with those that the committed log confirms.
        Optional<VoterSet> first = cluster.main().stream().flatMap(main -> main.state().voters().values()).findFirst();
        zeros.sort(Comparator.comparing(zero -> first.filter(set -> set.voters().stream()
            .allMatch(voter -> zero.voters().voters().stream().anyMatch(voter::sameVoter))).isEmpty()));
        return zeros;
    }

    private static void compare(Verdict verdict, Zero one, Zero other, Set<String> reported) {
        Where where = Where.file(other.copy().id().name(), other.facts().file());
        String ofOne = ", as in the zero checkpoint of " + one.copy().id().name();
        if (!one.voters().equals(other.voters()) && reported.add(one.voters() + " " + other.voters())) {
            boolean apart = !one.voters().majoritiesOverlap(other.voters());
            String others = one.voters().ids().equals(other.voters().ids()) ? ", with other directory ids or endpoints" : "";
            verdict.broken(apart ? VIOLATION : IRREGULAR, where, "voters", VoterSets.ids(one.voters()) + ofOne,
                VoterSets.ids(other.voters()) + others
                + (apart ? ": each could elect a leader without the other" : ""));
        }
        Integer level = one.facts().features().get(LogState.METADATA_VERSION);
        Integer otherLevel = other.facts().features().get(LogState.METADATA_VERSION);
        if (level != null && otherLevel != null && !level.equals(otherLevel) && reported.add(level + " " + otherLevel)) {
            verdict.broken(NOTE, where, LogState.METADATA_VERSION, MetadataVersions.shown(level) + ofOne,
                MetadataVersions.shown(otherLevel) + "; the first leader's counts");
        }
    }
}
