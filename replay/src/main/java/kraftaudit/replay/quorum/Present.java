package kraftaudit.replay.quorum;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.LogClock;
import kraftaudit.replay.Status;
import kraftaudit.replay.VoterSource;
import kraftaudit.replay.VoterSpan;
import kraftaudit.replay.branch.StaticVoters;
import kraftaudit.replay.copy.Cause;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.replay.quorum.Committed.LastSet.Relation;
import kraftaudit.replay.quorum.QuorumAnswer.Asked;
import kraftaudit.replay.quorum.QuorumAnswer.Change;
import kraftaudit.replay.quorum.QuorumAnswer.HighWatermark;
import kraftaudit.replay.quorum.evidence.QuorumEvidence;
import kraftaudit.replay.quorum.timing.CommitTimes;
import kraftaudit.replay.quorum.timing.Stalls;
import kraftaudit.replay.quorum.timing.TookEffect;
import kraftaudit.replay.quorum.timing.WrittenChange;
import kraftaudit.replay.quorum.watermark.Certainty;
import kraftaudit.replay.quorum.watermark.ChangeVerdict;
import kraftaudit.replay.quorum.watermark.ChangeVerdicts;
import kraftaudit.replay.quorum.watermark.LaterRecords;
import kraftaudit.replay.quorum.watermark.Leaders;
import kraftaudit.replay.quorum.watermark.VoterAnswer;

/**
 * The answer for the end of a branch. It has the voters at the end of the committed log, which {@link ChangeVerdicts} finds. The
 * voters of each later change that is open are a further candidate.
 */
final class Present {
    /** The end of a longer interval is no longer given as the time of its change. */
    private static final long ROUGH_MS = 10_000;

    private final BranchHistory history;
    private final QuorumEvidence quorum;
    private final CaptureHistory cluster;
    private final Branch branch;
    private final ChangeVerdicts verdicts;
    /** A checkpoint can be ahead of the log. */
    private final long committedEnd;

    Present(BranchHistory history) {
        this.history = history;
        quorum = history.quorum();
        cluster = quorum.cluster();
        branch = history.branch();
        verdicts = history.watermarks().verdicts();
        committedEnd = verdicts.endOfPresentVoters();
    }

    QuorumAnswer answer() {
        long logEnd = Math.max(0, history.watermarks().end());
        Optional<VoterAnswer> written = history.watermarks().evenIfLost(logEnd);
        Optional<VoterAnswer> committed = lastCommitted();
        List<Change> open = openChanges(committed);
        Optional<Change> change = verdicts.ongoingStall().map(Change::of).or(() -> open.stream().reduce((earlier, last) -> last));
        Committed voters = committed.flatMap(VoterAnswer::ids).isPresent() ? known(committed.get(), open)
            : unknown(committed, written);
        HighWatermark range = new HighWatermarks(quorum, branch).present();
        return new QuorumAnswer(Asked.PRESENT, Optional.of(branch), voters, change,
            written.flatMap(VoterAnswer::ids), history.leaderOf(Leaders.latestEpoch(cluster, branch)), range,
            history.clusterIdCheck(range.atMost()));
    }

    /** The open changes to other nodes. A later change is no proof if a leader may have queued it, so there can be several. */
    private List<Change> openChanges(Optional<VoterAnswer> committed) {
        List<VoterSpan> later = cluster.spansOf(branch).stream().filter(span -> span.from() > committedEnd).toList();
        return later.stream().flatMap(span -> history.watermarks().evenIfLost(span.to()).stream())
            .filter(written -> written.verdict().state() == ChangeVerdict.State.OPEN)
            .flatMap(written -> committed.flatMap(voters -> history.pending().between(written, voters)).stream()).toList();
    }

    /**
     * If the committed log ends with a checkpoint ahead of the log which does not name the voters, those at the end of the proven
     * log are the last known ones.
     */
    private Optional<VoterAnswer> lastCommitted() {
        if (committedEnd == 0) {
            return Optional.empty();
        }
        Optional<VoterAnswer> atEnd = history.onBranchOrMain(committedEnd);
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

    private Committed known(VoterAnswer committed, List<Change> open) {
        List<Proviso> provisos = new ArrayList<>();
        otherList(committed).ifPresent(provisos::add);
        // Other files can show that the log went on after the end of every copy.
        Optional<VoterSet> configured = branch.asConfigured(committed.span()).voters();
        OptionalLong last = new LogClock(cluster, branch).end();
        if (LaterChange.loggedAfter(quorum, branch, lastWritten(committed)).isPresent()) {
            provisos.add(Proviso.Plain.LATER_CHANGE_IS_LOGGED);
        } else if (LaterRecords.areLikely(cluster, configured)) {
            provisos.add(Proviso.Plain.END_IS_MISSING);
        }
        if (last.isPresent() && configured.isPresent()
            && LaterRecords.lacksCurrentMajority(cluster, configured.get(), last.getAsLong(), history.watermarks().logEnds())) {
            provisos.add(new Proviso.AsOf(last.getAsLong()));
        }
        VoterAnswer source = firstOfSame(committed);
        Committed voters = dated(history.sinceTheirChange(source), source.span()).with(provisos);
        List<List<Integer>> later = open.stream().filter(change -> change.state() == Change.State.UNDECIDED).map(Change::to)
            .distinct().toList();
        if (!later.isEmpty() && voters.certainty().isCommitted()) {
            voters = voters.or(later);
        }
        // After a restore, a wipe or a clone, this need not be the log that the cluster uses.
        return new LogInUse(quorum).qualify(voters);
    }

    /** A later leader acts on a change that is still open in the copies. That is no further change. */
    private List<Integer> lastWritten(VoterAnswer committed) {
        return branch.lastVoters().filter(set -> !isStatic(committed)).map(set -> List.copyOf(set.ids()))
            .orElseGet(() -> committed.ids().orElseThrow());
    }

    /** As in the tables, other nodes are the voters from the end of the interval of their change. */
    private Committed dated(Committed voters, VoterSpan span) {
        Optional<Cause> record = span.record().filter(cause -> cause.kind() == Cause.Kind.RECORD);
        if (record.isEmpty()) {
            return voters;
        }
        long written = record.get().timestamp();
        boolean changesNodes = history.onBranchOrMain(span.from() - 1).filter(before -> !before.bootstrap())
            .flatMap(VoterAnswer::ids).filter(before -> !voters.voters().equals(Optional.of(before))).isPresent();
        if (!changesNodes) {
            return voters.inEffect(Relation.AT, written);
        }
        TookEffect effect = CommitTimes.of(quorum, branch)
            .intervalOf(WrittenChange.of(record.get(), span.voters().orElseThrow()));
        boolean hadStalled = branch.isMain()
            && Stalls.of(quorum).outages().stream().anyMatch(stall -> stall.record().equals(record.get()));
        long time = effect.until().orElse(effect.from().orElse(written));
        if (hadStalled) {
            return voters.inEffect(Relation.AT, time).with(List.of(new Proviso.AfterStall(written)));
        }
        if (effect.until().isEmpty()) {
            return voters.inEffect(Relation.AFTER, time);
        }
        return voters.inEffect(time - effect.from().orElse(written) > ROUGH_MS ? Relation.BY : Relation.AT, time);
    }

    /** Says why the voters are unknown, and names the last ones that were written. */
    private Committed unknown(Optional<VoterAnswer> committed, Optional<VoterAnswer> written) {
        List<Proviso> provisos = new ArrayList<>();
        Optional<VoterAnswer> last = committed.or(() -> written);
        if (committedEnd == 0 || last.isEmpty()) {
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
