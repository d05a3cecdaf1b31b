package kraftaudit.replay.quorum;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.replay.VoterSource;
import kraftaudit.replay.VoterSpan;
import kraftaudit.replay.copy.Cause;
import kraftaudit.replay.quorum.QuorumAnswer.Asked;
import kraftaudit.replay.quorum.QuorumAnswer.Change;
import kraftaudit.replay.quorum.QuorumAnswer.HighWatermark;
import kraftaudit.replay.quorum.timing.Commit;
import kraftaudit.replay.quorum.timing.CommitTimes;
import kraftaudit.replay.quorum.timing.Skew;
import kraftaudit.replay.quorum.timing.Stalls;
import kraftaudit.replay.quorum.timing.TimeBasis;
import kraftaudit.replay.quorum.timing.TookEffect;
import kraftaudit.replay.quorum.timing.WrittenChange;
import kraftaudit.replay.quorum.watermark.Bounds;
import kraftaudit.replay.quorum.watermark.Certainty;
import kraftaudit.replay.quorum.watermark.LogEnds;
import kraftaudit.replay.quorum.watermark.Stall;
import kraftaudit.replay.quorum.watermark.VoterAnswer;
import kraftaudit.replay.quorum.witness.Blackouts;

/**
 * The answer for a time of which a branch has the records. It takes two steps:
 *
 * <ol>
 * <li>{@link Bounds} gives the range of the high watermark.
 * <li>This class looks up the voters in that range. If they are the same throughout, the answer is definite.
 * </ol>
 *
 * <p>For example, the log ended at 60 at that time, the records until then prove high watermark 20, and offset 40 adds a voter.
 * If a text log shows that this change had taken effect, the range is 41 to 60, and the new voters hold. If the change still
 * waited for its majority, the range is 20 to 40, and the old ones hold. Otherwise it is 20 to 60, and the voters were changing.
 */
final class AtTime {
    private final BranchHistory history;
    private final long time;
    private final CommitTimes times;
    private final Skew skew;
    private final Bounds.Range range;
    private final HighWatermark bounds;
    /** The log cannot have been longer, even if the leader's clock was wrong. */
    private final long latestLogEnd;
    private final Optional<Stall> stall;
    private final LeaderAtTime leader;

    AtTime(BranchHistory history, long time) throws IOException {
        this.history = history;
        this.time = time;
        LogEnds logEnds = history.watermarks().logEnds();
        times = CommitTimes.of(history.quorum(), history.branch());
        skew = times.skewAt(time);
        latestLogEnd = logEnds.at(time + skew.ahead());
        range = times.at(time);
        bounds = HighWatermark.at(range, logEnds.at(time), times.estimateAt(time, range));
        stall = Stalls.of(history.quorum()).at(logEnds.at(time - skew.behind()), time)
            .filter(stalled -> history.branch().isMain() && range.atMost() <= stalled.record().offset());
        leader = new LeaderAtTime(history, time, skew, bounds.logEnd());
    }

    /** Empty if the records of that time were lost, or if the branch had not yet left the main one. */
    Optional<QuorumAnswer> answer() throws IOException {
        Optional<VoterAnswer> atUpperBound = history.watermarks().at(bounds.atMost());
        if (atUpperBound.isEmpty()) {
            return Optional.empty();
        }
        VoterAnswer latest = atUpperBound.get();
        Committed committed = committed(latest).with(provisos());
        Optional<Change> change = change(committed, latest);
        return Optional.of(new QuorumAnswer(Asked.TIME, Optional.of(history.branch()), committed, change,
            leader.currentVoters(change, latest), leader.leadership(), bounds, history.clusterIdCheck(bounds.atMost())));
    }

    /** @param latest the voters at the upper bound */
    private Committed committed(VoterAnswer latest) {
        Committed atUpperBound = history.sinceTheirChange(latest);
        if (latest.ids().isEmpty() || latest.assumed()) {
            // No record has these voters, so there is no change to date.
            return atUpperBound;
        }
        Optional<VoterAnswer> beforeCopies = beforeCheckpoint(latest);
        if (beforeCopies.isPresent()) {
            return history.sinceTheirChange(beforeCopies.get());
        }
        if (heldAtLowerBound(latest)) {
            return timed(atUpperBound, firstSpanOf(latest).from());
        }
        Certainty certainty = atUpperBound.certainty().isCommitted() ? Certainty.CHANGING : atUpperBound.certainty();
        return new Committed(certainty, candidates(latest), atUpperBound.source(), atUpperBound.provisos());
    }

    /** The time rests on the strongest evidence for these voters, unless only a text log rules out the next ones. */
    private Committed timed(Committed voters, long firstHighWatermark) {
        Optional<Commit> reached = range.reaching(firstHighWatermark).filter(Commit.class::isInstance).map(Commit.class::cast);
        boolean holdsBackChange = range.hold().flatMap(Bounds.AtMost::line).isPresent()
            && history.branch().state().voters().at(latestLogEnd - 1).offset() >= range.atMost();
        Stream<TimeBasis> upper = holdsBackChange ? Stream.of(TimeBasis.TEXT_LOGS) : Stream.empty();
        return voters.timedBy(Stream.concat(reached.map(Commit::basis).stream(), upper).max(Comparator.naturalOrder()));
    }

    /** The unknown voters below the first checkpoint, if its records can still have waited. One of them can be a change. */
    private Optional<VoterAnswer> beforeCheckpoint(VoterAnswer voters) {
        VoterSpan first = firstSpanOf(voters);
        return history.onBranchOrMain(first.from() - 1).filter(before -> before.ids().isEmpty()
            && time < times.waitedUntil(first).orElse(time));
    }

    private boolean heldAtLowerBound(VoterAnswer voters) {
        VoterSpan first = firstSpanOf(voters);
        return first.from() <= bounds.atLeast() || !beginsWithChange(first);
    }

    /** Where these nodes became the voters. Later records can have repeated them, with new addresses for example. */
    private VoterSpan firstSpanOf(VoterAnswer voters) {
        return history.withSameNodes(voters).get(0);
    }

    /** The first voters of a cluster are no change, and neither are those with which the copied records begin. */
    private boolean beginsWithChange(VoterSpan span) {
        Optional<VoterAnswer> before = history.onBranchOrMain(span.from() - 1);
        if (before.isEmpty() || before.get().bootstrap()) {
            return false;
        }
        return before.get().ids().isPresent() || span.source() == VoterSource.VOTERS_RECORD;
    }

    /** Steps back from the upper bound to the voters of the lower one. An empty list stands for unknown voters. */
    private List<List<Integer>> candidates(VoterAnswer latest) {
        Deque<List<Integer>> sets = new ArrayDeque<>(List.of(latest.ids().orElseThrow()));
        VoterAnswer voters = latest;
        while (voters.ids().isPresent() && !heldAtLowerBound(voters)) {
            voters = history.onBranchOrMain(firstSpanOf(voters).from() - 1).orElseThrow();
            sets.addFirst(voters.ids().orElse(List.of()));
        }
        return List.copyOf(sets);
    }

    /** The change that was in progress. */
    private Optional<Change> change(Committed committed, VoterAnswer latest) throws IOException {
        if (stall.isPresent()) {
            return stall.map(Change::of);
        }
        boolean isDefinite = committed.candidates().size() < 2;
        if (isDefinite) {
            // The leader can have written a change that it committed only later, or never.
            return leader.pendingChange(latest);
        }
        List<Integer> to = latest.ids().orElseThrow();
        if (committed.certainty() == Certainty.UNDECIDED) {
            return Optional.of(Change.pending(latest.verdict(), to));
        }
        VoterSpan first = firstSpanOf(latest);
        Optional<TookEffect> effect = first.record().filter(record -> record.kind() == Cause.Kind.RECORD)
            .map(record -> times.intervalOf(WrittenChange.of(record, first.voters().orElseThrow())));
        return Optional.of(new Change(Change.State.TAKING_EFFECT, to, Optional.empty(), effect, latest.verdict().isFinal()));
    }

    private List<Proviso> provisos() throws IOException {
        List<Proviso> provisos = new ArrayList<>();
        history.silentEndAt(time).ifPresent(provisos::add);
        // If the next record is committed, no other leader can have committed anything by then that these copies lack.
        if (provisos.isEmpty() && !history.branch().isProven(latestLogEnd)) {
            provisos.add(Proviso.Plain.MAY_MISS_A_CHANGE);
        }
        if (leader.leadership().isEmpty() && history.branch().isMain() && isInBlackout()) {
            provisos.add(Proviso.Plain.IN_BLACKOUT);
        }
        if (skew.widest() > 0) {
            provisos.add(new Proviso.ClocksDisagree(skew));
        }
        return provisos;
    }

    /** Whether all controllers may have been down. */
    private boolean isInBlackout() {
        return Blackouts.of(history.quorum()).stream().filter(blackout -> blackout.witness().isEmpty())
            .map(blackout -> blackout.handover().pause()).anyMatch(silence -> silence.first() < time && time < silence.last());
    }
}
