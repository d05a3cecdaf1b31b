package kraftaudit.gui.model;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;
import kraftaudit.audit.answers.BranchName;
import kraftaudit.audit.views.timeline.LevelLanes;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.Proof;
import kraftaudit.replay.Status;
import kraftaudit.replay.VoterSpan;
import kraftaudit.replay.copy.LogState;
import kraftaudit.replay.copy.Step;
import kraftaudit.replay.copy.VoterChange;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.replay.quorum.watermark.Leader;
import kraftaudit.replay.quorum.watermark.Leaders;
import kraftaudit.replay.quorum.watermark.VoterAnswer;
import kraftaudit.replay.quorum.watermark.Watermarks;

/**
 * The quorum at one high watermark, on every branch that reaches it.
 *
 * @param highWatermark exclusive: records below it count as committed
 * @param branches      the main branch first; other branches only above the offset where they fork
 */
public record QuorumMoment(long highWatermark, List<OnBranch> branches) {
    public QuorumMoment {
        branches = List.copyOf(branches);
    }

    /**
     * @param committed  the span of committed voters
     * @param appended   the latest set that the leader had certainly appended; empty if unknown
     * @param appendedAt the step that set the appended voters
     * @param status     commit status of the last record below the high watermark; empty at the beginning
     * @param proofs     the proofs that cover this record, strongest first
     * @param levels     levels of all features in words, including kraft.version and metadata.version
     * @param clusterId  from the last ClusterIdRecord; empty if there is none or it is unknown
     */
    public record OnBranch(BranchName branch, Optional<VoterSpan> committed, Optional<VoterSet> appended,
        Step<VoterSet> appendedAt,
                           Optional<Status> appendedStatus, Optional<Status> status, List<Proof> proofs, OptionalInt epoch,
                           Optional<Leader> leader, SortedMap<String, String> levels, Optional<String> clusterId) {
        public OnBranch {
            proofs = List.copyOf(proofs);
        }

        /** The change from the committed to the appended voters; empty if either is unknown. */
        public Optional<VoterChange> difference() {
            Optional<VoterSet> from = committed.flatMap(VoterSpan::voters);
            return from.isPresent() && appended.isPresent() ? Optional.of(from.get().changeTo(appended.get())) : Optional.empty();
        }
    }

    /** The state at a high watermark, without branches that do not reach it. */
    public static QuorumMoment of(CaptureHistory history, long highWatermark) {
        return new QuorumMoment(highWatermark, history.branches().stream()
            .flatMap(branch -> Watermarks.withoutLineage(history, branch).evenIfLost(highWatermark).stream())
            .map(answer -> of(history, answer, highWatermark)).toList());
    }

    private static OnBranch of(CaptureHistory history, VoterAnswer answer, long h) {
        Branch branch = answer.branch();
        LogState state = branch.state();
        Optional<VoterSpan> committed = Optional.of(answer.span());
        Step<VoterSet> step = state.voters().at(answer.lastAppended(h));
        Optional<VoterSet> appended = step.value()
            .or(() -> committed.filter(s -> s.record().isEmpty()).flatMap(VoterSpan::voters));
        Optional<Status> appendedStatus = step.value().isEmpty() || step.cause().epoch() < 0 ? Optional.empty()
            : Optional.of(history.status(step.cause().offset(), step.cause().epoch()));
        OptionalInt epoch = h > 0 ? branch.held().epochAt(h - 1) : OptionalInt.empty();
        Optional<Status> status = epoch.isPresent() ? Optional.of(answer.below()) : Optional.empty();
        SortedMap<String, String> levels = new TreeMap<>();
        levels.put("kraft.version", LevelLanes.kraftVersion(state.kraftVersion().at(h - 1)));
        state.features().forEach((name, steps) -> {
            Step<Integer> level = steps.at(h - 1);
            if (!level.known() || level.value().isPresent()) {
                levels.put(name, level.value().map(v -> LevelLanes.words(name, v)).orElse("unknown"));
            }
        });
        return new OnBranch(BranchName.of(branch), committed, appended, step, appendedStatus, status, h > 0
            ? branch.proofsOf(h - 1) : List.of(),
            epoch, epoch.isPresent() ? Leaders.of(history, branch, epoch.getAsInt()) : Optional.empty(), levels,
            state.clusterId().at(h - 1).value());
    }
}
