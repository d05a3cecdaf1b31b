package kraftaudit.audit.moment;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.stream.Stream;
import kraftaudit.audit.moment.QuorumAnswer.Asked;
import kraftaudit.audit.moment.QuorumAnswer.Change;
import kraftaudit.audit.moment.QuorumAnswer.HighWatermark;
import kraftaudit.audit.timing.Blackouts;
import kraftaudit.audit.timing.Commit;
import kraftaudit.audit.timing.CommitTimes;
import kraftaudit.audit.timing.Skew;
import kraftaudit.audit.timing.TimeBasis;
import kraftaudit.audit.timing.TookEffect;
import kraftaudit.audit.timing.WrittenChange;
import kraftaudit.audit.watermarks.Stall;
import kraftaudit.audit.watermarks.VoterAnswer;
import kraftaudit.audit.watermarks.Watermarks;
import kraftaudit.replay.Branch;
import kraftaudit.replay.VoterSource;
import kraftaudit.replay.VoterSpan;
import kraftaudit.replay.copy.Cause;

/**
 * The answer for a time of which a branch has the records. It takes two steps:
 *
 * <ol>
 * <li>Find the range of the high watermark. It was at least what the evidence shows to have been committed by then. It was at
 *     most the end of the log, and below any change that could not take effect yet.
 * <li>Look up the voters in that range. If they are the same throughout, the answer is definite.
 * </ol>
 *
 * <p>For example, the log ended at 60 at that time, the records until then prove high watermark 20, and offset 40 adds a voter.
 * If a text log shows that this change had taken effect, the range is 41 to 60, and the new voters hold. If the change still
 * waited for its majority, the range is 20 to 40, and the old ones hold. Otherwise it is 20 to 60, and the voters were changing.
 *
 * <p>The leader's clock dates the records. If it disagrees with the other clocks, the lower bound is taken at the earliest time
 * that the clock can have shown, and the upper bound at the latest. Usually the clocks agree, and those are all the same.
 */
final class AtTime {
    private final BranchHistory history;
    private final Branch branch;
    private final Watermarks watermarks;
    /** It gets the interval of a change from {@code ChangeInterval}. */
    private final CommitTimes times;
    private final long time;
    private final Skew skew;
    private final long earliestTime;
    /** The end of the log at the time, at the earliest time, and at the latest. */
    private final long logEnd;
    private final long earliestLogEnd;
    private final long latestLogEnd;

    /**
     * @param commits       the evidence for the lower bound
     * @param needsTextLogs whether only text logs show that the upper bound is below the end of the log
     */
    private record Range(List<Commit> commits, long atMost, boolean needsTextLogs) {
        long atLeast() {
            return commits.stream().mapToLong(Commit::highWatermark).max().orElse(0);
        }

        /** The strongest evidence that a high watermark had been reached; empty if there is none. */
        Optional<TimeBasis> showsReached(long highWatermark) {
            return commits.stream().filter(commit -> commit.highWatermark() >= highWatermark).map(Commit::basis)
                .min(Comparator.naturalOrder());
        }
    }

    AtTime(BranchHistory history, long time) throws IOException {
        this.history = history;
        this.time = time;
        branch = history.branch();
        watermarks = history.watermarks();
        times = CommitTimes.of(history.analysis(), branch);
        skew = times.skewAt(time);
        earliestTime = time - skew.behind();
        logEnd = watermarks.logEnds().at(time);
        earliestLogEnd = watermarks.logEnds().at(earliestTime);
        latestLogEnd = watermarks.logEnds().at(time + skew.ahead());
    }

    /** Empty if the records of that time were lost, or if the branch had not yet left the main one. */
    Optional<QuorumAnswer> answer() throws IOException {
        long proven = provenByThen().map(Commit::highWatermark).orElse(0L);
        // A stall counts if it lasted from the earliest time to the latest, and no record proves a commit beyond it.
        Optional<Stall> stall = watermarks.stallAt(earliestLogEnd)
            .filter(stalled -> stalled.covers(latestLogEnd) && stalled.highWatermark() >= proven);
        Range range = range(proven, stall);
        Optional<VoterAnswer> atUpperBound = watermarks.at(range.atMost());
        if (atUpperBound.isEmpty()) {
            return Optional.empty();
        }
        VoterAnswer latest = atUpperBound.get();
        LeaderAtTime leader = new LeaderAtTime(history, time, skew, logEnd);
        Committed committed = committed(range, latest).with(provisos(leader));
        Optional<Change> change = stall.isPresent() ? stall.map(Change::of) : change(committed, latest, leader);
        return Optional.of(new QuorumAnswer(Asked.TIME, Optional.of(branch), committed, change,
            leader.currentVoters(change, latest), leader.leadership(),
            new HighWatermark(proven, range.atLeast(), range.atMost(), logEnd), history.clusterIdCheck(range.atMost())));
    }

    // ---- step 1: the range of the high watermark ----

    private Range range(long proven, Optional<Stall> stall) {
        long end = stall.map(Stall::highWatermark).orElse(latestLogEnd);
        // No record proves these changes yet. Their intervals can narrow the range from both sides.
        List<WrittenChange> changes = changesNewestFirst(proven, end);
        OptionalLong waiting = firstWaiting(changes);
        long atMost = waiting.orElse(end);
        List<Commit> commits = commitsByThen(changes).filter(commit -> commit.highWatermark() <= atMost).toList();
        // Stopped copies show a stall that is ongoing. One that ended later only shows in its leader's text log.
        boolean stallEndedLater = stall.isPresent() && !stall.get().isOngoing();
        return new Range(commits, atMost, stallEndedLater || waiting.isPresent());
    }

    /** The upper bound: a high watermark cannot pass a change that still waits for its majority. */
    private OptionalLong firstWaiting(List<WrittenChange> newestFirst) {
        OptionalLong offset = OptionalLong.empty();
        for (WrittenChange change : newestFirst) {
            if (hasTakenEffect(change)) {
                // That committed all older changes too.
                break;
            }
            if (isWaiting(change)) {
                offset = OptionalLong.of(change.offset());
            }
        }
        return offset;
    }

    /** The lower bound: what a record proves, what a node has logged, and the last change that has taken effect. */
    private Stream<Commit> commitsByThen(List<WrittenChange> newestFirst) {
        Optional<Commit> byChange = newestFirst.stream().filter(this::hasTakenEffect).findFirst()
            .flatMap(change -> times.intervalOf(change).by());
        return Stream.of(provenByThen(), times.loggedBy(earliestTime, latestLogEnd), byChange).flatMap(Optional::stream);
    }

    /** The log end only rules out evidence about records that cannot have existed yet, so it is the latest one. */
    private Optional<Commit> provenByThen() {
        return times.provenBy(earliestTime, latestLogEnd);
    }

    /** Its interval, which already allows for the clocks, is over. */
    private boolean hasTakenEffect(WrittenChange change) {
        return times.intervalOf(change).hasEndedBy(time) && branch.isProven(change.offset());
    }

    /** Its interval has not begun, because the text logs show that no majority had it yet. */
    private boolean isWaiting(WrittenChange change) {
        TookEffect effect = times.intervalOf(change);
        return effect.wasHeldUp() && effect.beginsAfter(time);
    }

    /** The voters records from one offset up to another, which is left out. */
    private List<WrittenChange> changesNewestFirst(long from, long to) {
        return branch.state().voters().steps().stream()
            .filter(step -> from <= step.offset() && step.offset() < to && step.cause().kind() == Cause.Kind.RECORD)
            .flatMap(step -> step.value().stream().map(set -> new WrittenChange(step.offset(),
                OptionalInt.of(step.cause().epoch()), OptionalLong.of(step.cause().timestamp()), List.copyOf(set.ids()))))
            .sorted(Comparator.comparingLong(WrittenChange::offset).reversed()).toList();
    }

    // ---- step 2: the voters in that range ----

    /** @param latest the voters at the upper bound. They are definite if they already held at the lower bound */
    private Committed committed(Range range, VoterAnswer latest) {
        Committed voters = history.committed(latest);
        if (latest.ids().isEmpty() || latest.assumed()) {
            return voters;
        }
        VoterSpan since = firstSpanOf(latest);
        Optional<TimeBasis> lowerBound = range.showsReached(since.from());
        boolean heldAtLowerBound = lowerBound.isPresent() || !beginsWithChange(since);
        if (heldAtLowerBound) {
            return voters.timedBy(weakerOf(lowerBound, range));
        }
        Certainty certainty = voters.certainty() == Certainty.PROVEN ? Certainty.CHANGING : voters.certainty();
        return new Committed(certainty, candidates(range, latest), voters.source(), Optional.empty(), voters.provisos());
    }

    /** An answer rests on the weaker evidence of its two bounds. A record is strongest, then text logs, then a timeout. */
    private static Optional<TimeBasis> weakerOf(Optional<TimeBasis> lowerBound, Range range) {
        Stream<TimeBasis> upperBound = range.needsTextLogs() ? Stream.of(TimeBasis.TEXT_LOGS) : Stream.empty();
        return Stream.concat(lowerBound.stream(), upperBound).max(Comparator.naturalOrder());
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

    /** The voters from the lower bound of the high watermark to the upper one. An empty list stands for unknown voters. */
    private List<List<Integer>> candidates(Range range, VoterAnswer latest) {
        Deque<List<Integer>> sets = new ArrayDeque<>();
        VoterAnswer voters = latest;
        while (true) {
            sets.addFirst(voters.ids().orElse(List.of()));
            VoterSpan first = firstSpanOf(voters);
            if (voters.ids().isEmpty() || first.from() <= range.atLeast() || !beginsWithChange(first)) {
                return List.copyOf(sets);
            }
            voters = history.onBranchOrMain(first.from() - 1).orElseThrow();
        }
    }

    private List<Proviso> provisos(LeaderAtTime leader) {
        List<Proviso> provisos = new ArrayList<>();
        // If the next record is committed, no other leader can have committed a change by then that these copies lack.
        if (!branch.isProven(latestLogEnd)) {
            provisos.add(Proviso.Plain.MAY_MISS_A_CHANGE);
        }
        if (leader.leadership().isEmpty() && branch.isMain() && isInBlackout()) {
            provisos.add(Proviso.Plain.IN_BLACKOUT);
        }
        if (skew.widest() > 0) {
            provisos.add(new Proviso.ClocksDisagree(skew));
        }
        return provisos;
    }

    private boolean isInBlackout() {
        return Blackouts.of(history.analysis()).stream().map(Blackouts::time)
            .anyMatch(silence -> silence.first() < time && time < silence.last());
    }

    /** The change between the candidates. If the voters are definite, it is one that the leader had written beyond them. */
    private Optional<Change> change(Committed committed, VoterAnswer latest, LeaderAtTime leader) throws IOException {
        if (committed.candidates().size() < 2) {
            return leader.pendingChange(latest);
        }
        List<Integer> to = latest.ids().orElseThrow();
        if (committed.certainty() == Certainty.UNDECIDED) {
            return Optional.of(Change.of(Change.State.UNDECIDED, to));
        }
        long offset = firstSpanOf(latest).from() - 1;
        Optional<TookEffect> effect = changesNewestFirst(offset, offset + 1).stream().findFirst().map(times::intervalOf);
        return Optional.of(new Change(Change.State.TAKING_EFFECT, to, Optional.empty(), effect));
    }
}
