package kraftaudit.replay.quorum;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.quorum.QuorumAnswer.Asked;
import kraftaudit.replay.quorum.evidence.QuorumEvidence;
import kraftaudit.replay.quorum.timing.CommitTimes;
import kraftaudit.replay.quorum.watermark.Certainty;
import kraftaudit.replay.quorum.watermark.Outside;

/**
 * Answers for the moments of one generation of a cluster. A question can have an answer in several branches of the log, as it
 * does after a split. The main branch comes first.
 */
public final class QuorumHistory {
    private final QuorumEvidence quorum;
    private final List<BranchHistory> branches;

    private QuorumHistory(QuorumEvidence quorum) {
        this.quorum = quorum;
        branches = quorum.cluster().branches().stream().map(branch -> new BranchHistory(quorum, branch)).toList();
    }

    /** Worked out once for each log. */
    public static QuorumHistory of(QuorumEvidence quorum) {
        return quorum.derived(QuorumHistory.class, QuorumHistory::new);
    }

    /** Whether a branch is proven beyond the offset at which it leaves the main one. */
    public static boolean isSideOfSplit(CaptureHistory cluster, Branch branch) {
        return cluster.conflict() && !branch.isMain() && branch.provenEnd() > branch.forkOffset().orElseThrow();
    }

    /** The last committed voters. Worked out once. */
    public QuorumAnswer present() {
        if (branches.isEmpty()) {
            return QuorumAnswer.unknown(Asked.PRESENT, Optional.empty(), Certainty.UNKNOWN, Proviso.Plain.NO_LOG);
        }
        return quorum.derived(QuorumAnswer.class, self -> new Present(branches.get(0)).answer());
    }

    /** The same in one branch, for the other side of a split. */
    public QuorumAnswer present(Branch branch) {
        return new Present(branches.get(quorum.cluster().branches().indexOf(branch))).answer();
    }

    /** Empty beyond the end of the log, and where the record below the high watermark was lost. */
    public List<QuorumAnswer> atHighWatermark(long highWatermark) {
        return branches.stream().flatMap(branch -> branch.at(highWatermark).stream()).toList();
    }

    /**
     * The answers for a time, in milliseconds since 1970. If the main branch has no records of it, the first answer says so.
     *
     * @throws IOException if a file can no longer be read
     */
    public List<QuorumAnswer> atTime(long time) throws IOException {
        if (branches.isEmpty()) {
            return List.of(QuorumAnswer.unknown(Asked.TIME, Optional.empty(), Certainty.UNKNOWN, Proviso.Plain.NO_LOG));
        }
        if (quorum.isUndone(time)) {
            return List.of(notExamined(Outside.UNDONE));
        }
        List<QuorumAnswer> answers = new ArrayList<>();
        for (BranchHistory branch : branches) {
            Optional<Outside> outside = outside(branch, time);
            if (outside.isEmpty()) {
                new AtTime(branch, time).answer().ifPresent(answers::add);
            } else if (branch.branch().isMain()) {
                answers.add(notExamined(outside.get()));
            }
        }
        return answers;
    }

    /** The log also answers for a silent time after it. Its last records seem older if their leader's clock was behind. */
    private Optional<Outside> outside(BranchHistory branch, long time) throws IOException {
        Optional<Outside> outside = branch.watermarks().logEnds().outside(time);
        if (!outside.equals(Optional.of(Outside.AFTER))) {
            return outside;
        }
        if (branch.silentEndAt(time).isPresent()) {
            return Optional.empty();
        }
        long behind = CommitTimes.of(quorum, branch.branch()).skewAt(time).behind();
        return branch.watermarks().logEnds().outside(time - behind).filter(Outside.AFTER::equals);
    }

    private QuorumAnswer notExamined(Outside where) {
        return QuorumAnswer.unknown(Asked.TIME, quorum.cluster().main(), Certainty.NOT_EXAMINED, new Proviso.NoRecords(where));
    }
}
