package kraftaudit.audit.moment;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import kraftaudit.audit.analysis.Analysis;
import kraftaudit.audit.moment.QuorumAnswer.Asked;
import kraftaudit.audit.moment.QuorumAnswer.Change;
import kraftaudit.audit.moment.QuorumAnswer.HighWatermark;
import kraftaudit.audit.watermarks.LaterRecords;
import kraftaudit.audit.watermarks.Leaders;
import kraftaudit.audit.watermarks.Stall;
import kraftaudit.audit.watermarks.Stalls;
import kraftaudit.audit.watermarks.VoterAnswer;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.StaticVoters;
import kraftaudit.replay.Status;
import kraftaudit.replay.VoterSource;
import kraftaudit.replay.VoterSpan;

/**
 * The answer for the end of a branch. It has the voters of the last final record, unless their change has stalled. A log has
 * three ends:
 *
 * <pre>
 * 0 ---------- exposed end ---------- final end ---------- log end
 *    a leader's high        these records can no      these may still
 *    watermark got here     longer be lost            be truncated
 * </pre>
 */
final class Present {
    private final BranchHistory history;
    private final Analysis analysis;
    private final CaptureHistory cluster;
    private final Branch branch;
    private final Optional<Stall> stall;
    /** Exclusive end of the final records. A checkpoint can be ahead of the log. */
    private final long finalEnd;

    Present(BranchHistory history) {
        this.history = history;
        analysis = history.analysis();
        cluster = analysis.cluster();
        branch = history.branch();
        stall = history.watermarks().stallAt(Long.MAX_VALUE).filter(Stall::isOngoing);
        finalEnd = branch.isMain() ? cluster.provenEnd() : branch.provenEnd();
    }

    QuorumAnswer answer() {
        long logEnd = Math.max(0, history.watermarks().end());
        Optional<VoterAnswer> written = history.watermarks().evenIfLost(logEnd);
        Optional<VoterAnswer> committed = lastCommitted();
        Optional<Change> change = stall.map(Change::of).or(() -> undecidedChange(committed, written));
        Committed voters = committed.flatMap(VoterAnswer::ids).isPresent() ? known(committed.get()) : unknown(committed, written);
        HighWatermark range = range(logEnd);
        return new QuorumAnswer(Asked.PRESENT, Optional.of(branch), voters, change,
            written.flatMap(VoterAnswer::ids), history.leaderOf(Leaders.latestEpoch(cluster, branch)), range,
            history.clusterIdCheck(range.atMost()));
    }

    /** No text log is used here, so the whole lower bound is proven. No leader got beyond what a majority holds. */
    private HighWatermark range(long logEnd) {
        long exposedEnd = branch.exposedEnd();
        long possible = Math.min(logEnd, Stalls.highestPossible(cluster, branch));
        return new HighWatermark(exposedEnd, exposedEnd, Math.max(exposedEnd, possible), logEnd);
    }

    private Optional<Change> undecidedChange(Optional<VoterAnswer> committed, Optional<VoterAnswer> written) {
        boolean isUnproven = written.flatMap(last -> last.span().status()).equals(Optional.of(Status.UNPROVEN));
        return committed.filter(any -> isUnproven).flatMap(voters -> history.pending().between(written.get(), voters));
    }

    /**
     * The voters at the end of the final records, or below a change that has stalled. If that end is a checkpoint ahead of the
     * log which does not name the voters, those at the end of the proven log are the last known ones.
     */
    private Optional<VoterAnswer> lastCommitted() {
        if (finalEnd == 0) {
            return Optional.empty();
        }
        if (stall.isPresent() && stall.get().highWatermark() < finalEnd) {
            return history.onBranchOrMain(stall.get().highWatermark());
        }
        Optional<VoterAnswer> atEnd = history.onBranchOrMain(finalEnd);
        boolean isAnswered = atEnd.filter(voters -> voters.ids().isPresent() || isStatic(voters)).isPresent();
        return isAnswered ? atEnd : lastInLogItself().or(() -> atEnd);
    }

    /** The voters at the end of the final records that the segments have, without any checkpoint ahead of them. */
    private Optional<VoterAnswer> lastInLogItself() {
        long end = branch.provenEnd();
        return end == 0 ? Optional.empty() : history.onBranchOrMain(end).filter(voters -> voters.ids().isPresent());
    }

    private static boolean isStatic(VoterAnswer voters) {
        return voters.span().source() == VoterSource.STATIC;
    }

    private Committed known(VoterAnswer committed) {
        List<Proviso> provisos = new ArrayList<>();
        otherList(committed).ifPresent(provisos::add);
        // Other files can show that the log went on after the end of every copy.
        if (LaterRecords.areLikely(cluster, branch.asConfigured(committed.span()).voters())) {
            provisos.add(Proviso.Plain.END_IS_MISSING);
        }
        Committed voters = history.committed(firstOfSame(committed)).with(provisos);
        // After a restore, a wipe or a clone, this need not be the log that the cluster uses.
        return new LogInUse(analysis).qualify(voters);
    }

    /** Says why the voters are unknown, and names the last ones that were written. */
    private Committed unknown(Optional<VoterAnswer> committed, Optional<VoterAnswer> written) {
        List<Proviso> provisos = new ArrayList<>();
        Optional<VoterAnswer> last = committed.or(() -> written);
        if (finalEnd == 0 || last.isEmpty()) {
            provisos.add(Proviso.Plain.NOTHING_PROVEN);
        } else {
            provisos.add(new Proviso.NotNamed(last.get().span()));
        }
        written.flatMap(VoterAnswer::ids).map(Proviso.LastWritten::new).ifPresent(provisos::add);
        committed.flatMap(this::otherList).ifPresent(provisos::add);
        return Committed.unknown(Certainty.UNKNOWN, provisos);
    }

    /** A record that repeats the voters changes nothing, so the answer names the first of the equal, proven records. */
    private VoterAnswer firstOfSame(VoterAnswer last) {
        List<VoterSpan> spans = history.withSameNodes(last);
        VoterSpan first = last.span();
        for (int i = spans.size() - 2; i >= 0; i--) {
            if (!spans.get(i).voters().equals(first.voters()) || !spans.get(i).status().equals(Optional.of(Status.PROVEN))) {
                break;
            }
            first = spans.get(i);
        }
        return last.from(first);
    }

    /** The settings of a static quorum can have been edited since its last election. */
    private Optional<Proviso> otherList(VoterAnswer committed) {
        if (!isStatic(committed)) {
            return Optional.empty();
        }
        Set<Integer> stated = Set.copyOf(cluster.options().staticVoters());
        return branch.staticVoters().claim().map(StaticVoters.Claim::ids).filter(ids -> !committed.ids().equals(Optional.of(ids)))
            .map(ids -> new Proviso.OtherList(ids, stated.equals(Set.copyOf(ids))));
    }
}
