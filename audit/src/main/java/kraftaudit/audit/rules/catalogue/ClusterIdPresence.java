package kraftaudit.audit.rules.catalogue;

import java.util.List;
import java.util.Optional;
import kraftaudit.audit.Profiles;
import kraftaudit.audit.facts.JarWords;
import kraftaudit.audit.facts.Where;
import kraftaudit.audit.rules.ClusterInput;
import kraftaudit.audit.rules.Verdict;
import kraftaudit.reader.event.RecordAt;
import kraftaudit.reader.record.KafkaBuild;
import kraftaudit.replay.Status;
import kraftaudit.replay.copy.Cause;
import kraftaudit.replay.copy.Step;
import kraftaudit.replay.copy.Steps;
import kraftaudit.replay.quorum.clusterid.ClusterIdRequirement;
import kraftaudit.replay.quorum.clusterid.ClusterIdSpans;
import kraftaudit.replay.quorum.clusterid.ClusterIdSpans.Missing;
import kraftaudit.replay.quorum.clusterid.ClusterIdWrites;

/** M10 and M11: whether there is a cluster id while the level supports it, and whether it was written beside the level. */
final class ClusterIdPresence {
    private ClusterIdPresence() {
    }

    static void present(ClusterInput input, Verdict verdict) {
        ClusterIdRequirement requirement = ClusterIdRequirement.of(input.profile(), input.cluster());
        for (ClusterInput.Own own : input.lineages()) {
            ClusterIdSpans spans = new ClusterIdSpans(input.cluster(), own.branch(), requirement);
            for (ClusterIdWrites.Support support : spans.supported()) {
                if (own.has(support.from().offset()) && !isLost(input, support.from())) {
                    verdict.examined();
                    spans.missingIn(support).ifPresent(span -> report(input, verdict, support, span));
                    support(own.branch().state().clusterId(), support, verdict);
                }
            }
            unknownLevels(own, verdict);
        }
        verdict.otherwise(belowFirstLevel(input));
    }

    /** Whether the records that raised a level were never committed. Then no high watermark ever had this level. */
    private static boolean isLost(ClusterInput input, Step<Integer> level) {
        return level.cause().kind() == Cause.Kind.RECORD
            && input.cluster().status(level.cause().offset(), level.cause().epoch()) == Status.LOST;
    }

    private static void report(ClusterInput input, Verdict verdict, ClusterIdWrites.Support support, Missing span) {
        if (Profiles.isGuess(input.profile(), input.cluster())) {
            verdict.undecided(JarWords.unsettledAt(input.profile(), support.level()));
            return;
        }
        boolean open = support.open() && span.recordedAt().isEmpty();
        String at = "high watermark" + (span.from() == span.to() ? " " + span.from() : "s " + span.from() + " to " + span.to());
        String found = "has no cluster id at " + at + (open ? ", the end of the log" : "")
            + span.recordedAt().map(offset -> "; it is recorded at " + offset
            + ", neither in the same batch nor in the same transaction").orElse("");
        verdict.broken(Where.cause(support.from().record()),
            "metadata.version " + input.profile().levels().shown(support.level()),
            "a ClusterIdRecord together with it" + JarWords.accordingTo(input.profile()), found);
    }

    /** Reports what is unknown about the id while the level supports it. */
    private static void support(Steps<String> ids, ClusterIdWrites.Support support, Verdict verdict) {
        for (Step<String> step : ids.within(support.from().offset(), support.end())) {
            if (!step.known()) {
                verdict.undecided("which cluster id is recorded from offset " + step.offset()
                    + " on, as parts of the log are missing");
            }
        }
        if (!ids.at(support.from().offset()).known()) {
            verdict.undecided("which cluster id is recorded at offset " + support.from().offset()
                + ", as parts of the log are missing");
        }
    }

    private static void unknownLevels(ClusterInput.Own own, Verdict verdict) {
        List<Step<Integer>> steps = own.branch().state().metadataVersion().steps();
        for (int i = 0; i < steps.size(); i++) {
            long to = i + 1 < steps.size() ? steps.get(i + 1).offset() : own.branch().held().endOffset();
            long from = Math.max(own.branch().held().startOffset(), steps.get(i).offset());
            // Everything below the log start is missing in all copies. The spans of committed voters report that once for all
            // rules.
            boolean held = to > own.branch().held().startOffset();
            if (!steps.get(i).known() && own.has(steps.get(i).offset()) && from < to && held) {
                verdict.undecided("metadata.version is unknown from offset " + from + " to " + (to - 1));
            }
        }
    }

    /** Why KIP-1262 does not apply: compares the highest level in any log with the profile's first level. */
    private static String belowFirstLevel(ClusterInput input) {
        if (input.profile().decidedBy().filter(KafkaBuild::lacksClusterId).isPresent()) {
            return "no record is needed " + JarWords.whereAbsent(input.profile().decidedBy().get());
        }
        String profile = "the first level of profile " + input.profile().name()
            + (input.profile().provisional() ? "; no released level supports the record" : "");
        return input.lineages().stream().flatMap(own -> own.branch().state().metadataVersion().values()).max(Integer::compare)
            .map(highest -> "metadata.version " + highest + " is below " + input.profile().firstLevel() + ", " + profile)
            .orElse("no metadata.version is recorded; " + input.profile().firstLevel() + " is " + profile);
    }

    static void beside(ClusterInput input, Verdict verdict) {
        ClusterIdRequirement requirement = ClusterIdRequirement.of(input.profile(), input.cluster());
        for (ClusterInput.Own own : input.lineages()) {
            ClusterIdSpans spans = new ClusterIdSpans(input.cluster(), own.branch(), requirement);
            for (ClusterIdWrites.Support support : spans.supported()) {
                Optional<RecordAt> level = spans.writes().levelRecord(support.from());
                Step<String> there = own.branch().state().clusterId().at(support.from().offset());
                if (level.isEmpty() || !support.begins() || !own.has(support.from().offset()) || isLost(input, support.from())) {
                    continue;
                }
                if (there.value().isEmpty()) {
                    verdict.notApplicable(there.known() ? "M10 covers a level before which no cluster id was recorded"
                        : "the cluster id is unknown");
                    continue;
                }
                verdict.examined();
                if (!spans.writes().isBeside(level.get())) {
                    verdict.broken(Where.cause(support.from().record()),
                        "metadata.version " + input.profile().levels().shown(support.level()),
                        "a ClusterIdRecord together with it", "the last one is at " + there.record().offset()
                            + ", from before the level was raised");
                }
            }
        }
        verdict.otherwise(belowFirstLevel(input));
    }
}
