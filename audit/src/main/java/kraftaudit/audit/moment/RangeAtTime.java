package kraftaudit.audit.moment;

import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import kraftaudit.audit.moment.QuorumAnswer.HighWatermark;
import kraftaudit.audit.stalls.Stalls;
import kraftaudit.audit.timing.Commit;
import kraftaudit.audit.timing.CommitTimes;
import kraftaudit.audit.timing.Skew;
import kraftaudit.audit.timing.TimeBasis;
import kraftaudit.audit.timing.TookEffect;
import kraftaudit.audit.timing.WrittenChange;
import kraftaudit.audit.watermarks.ChangeVerdicts;
import kraftaudit.audit.watermarks.CommitSign;
import kraftaudit.audit.watermarks.LogEnds;
import kraftaudit.audit.watermarks.Stall;
import kraftaudit.replay.Branch;
import kraftaudit.replay.copy.Cause;
import kraftaudit.replay.copy.Step;
import kraftaudit.replay.copy.VoterSet;

/**
 * The range in which the high watermark was at a time.
 *
 * <p>The leader's clock dates the records. If it disagrees with the other clocks, the lower bound is taken at the earliest time
 * that the clock can have shown, and the upper bound at the latest. Usually the clocks agree, and those are the same.
 */
final class RangeAtTime {
    private final Branch branch;
    private final ChangeVerdicts verdicts;
    private final CommitTimes times;
    private final long time;
    private final Skew skew;
    private final long logEnd;
    private final long latestLogEnd;
    private final long proven;
    private final Optional<Stall> stall;
    /** The offset of a change that held the high watermark back. */
    private final OptionalLong waiting;
    private final long atMost;
    /** The evidence for the lower bound. */
    private final List<Commit> commits;

    RangeAtTime(BranchHistory history, long time) throws IOException {
        this.time = time;
        branch = history.branch();
        verdicts = history.watermarks().verdicts();
        times = CommitTimes.of(history.analysis(), branch);
        skew = times.skewAt(time);
        LogEnds logEnds = history.watermarks().logEnds();
        long earliestTime = time - skew.behind();
        logEnd = logEnds.at(time);
        latestLogEnd = logEnds.at(time + skew.ahead());
        // The log end only rules out evidence about records that cannot have existed yet, so it is the latest one.
        Optional<Commit> byRecord = times.provenBy(earliestTime, latestLogEnd);
        Optional<Commit> byLine = times.loggedBy(earliestTime, latestLogEnd);
        proven = byRecord.map(Commit::highWatermark).orElse(0L);

        // A stall counts if it had begun at the earliest time, and no record proves a commit beyond it.
        stall = Stalls.of(history.analysis()).at(logEnds.at(earliestTime), time)
            .filter(stalled -> branch.isMain() && stalled.highWatermark() >= proven);
        long end = stall.map(Stall::highWatermark).orElse(latestLogEnd);

        // No record proves these changes yet. Their intervals can narrow the range from both sides.
        List<WrittenChange> changes = changesNewestFirst(proven, end);
        waiting = firstWaiting(changes);
        atMost = waiting.orElse(end);
        Optional<Commit> byChange = changes.stream().filter(this::hasTakenEffect).findFirst()
            .flatMap(change -> times.intervalOf(change).by());
        commits = Stream.of(byRecord, byLine, byChange).flatMap(Optional::stream)
            .filter(commit -> commit.highWatermark() <= atMost).toList();
    }

    /** A high watermark cannot pass a change that still waits for its majority. */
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

    /** Its interval, which already allows for the clocks, is over. */
    private boolean hasTakenEffect(WrittenChange change) {
        Step<VoterSet> step = branch.state().voters().at(change.offset());
        return times.intervalOf(change).hasEndedBy(time) && verdicts.of(step.cause(), step.value().orElseThrow()).isCommitted();
    }

    /** Its interval has not begun, because the text logs show that no majority had it yet. */
    private boolean isWaiting(WrittenChange change) {
        TookEffect effect = times.intervalOf(change);
        return effect.wasHeldUp() && effect.beginsAfter(time);
    }

    /** The voters records from one offset up to another, which is left out. */
    private List<WrittenChange> changesNewestFirst(long from, long to) {
        return branch.state().voters().within(from, Math.max(from, to)).stream()
            .filter(step -> step.cause().kind() == Cause.Kind.RECORD)
            .flatMap(step -> step.value().stream().map(set -> WrittenChange.of(step.cause(), set)))
            .sorted(Comparator.comparingLong(WrittenChange::offset).reversed()).toList();
    }

    // ---- the result ----

    HighWatermark bounds() {
        return new HighWatermark(proven, commits.stream().mapToLong(Commit::highWatermark).max().orElse(0), atMost, logEnd);
    }

    /**
     * What shows that the high watermark was between this one and the upper bound; empty if that needs no evidence. It is the
     * strongest evidence for the lower bound, unless the upper bound rests on a weaker one.
     */
    Optional<TimeBasis> basisFrom(long highWatermark) {
        Optional<TimeBasis> lower = commits.stream().filter(commit -> commit.highWatermark() >= highWatermark).map(Commit::basis)
            .min(Comparator.naturalOrder());
        boolean needsTextLogs = waiting.isPresent() || stall.flatMap(Stall::line).isPresent();
        Stream<TimeBasis> upper = needsTextLogs ? Stream.of(TimeBasis.TEXT_LOGS) : Stream.empty();
        return Stream.concat(lower.stream(), upper).max(Comparator.naturalOrder());
    }

    /** The acknowledgements on which the lower bound rests. */
    Optional<CommitSign.Acknowledged> acknowledgements() {
        return commits.stream().filter(Commit.ByAcknowledgements.class::isInstance)
            .map(commit -> ((Commit.ByAcknowledgements) commit).sign()).findFirst();
    }

    Optional<Stall> stall() {
        return stall;
    }

    Skew skew() {
        return skew;
    }

    /** If the next record is committed, no other leader can have committed anything by then that these copies lack. */
    boolean isFollowedByProvenRecord() {
        return branch.isProven(latestLogEnd);
    }

    /** Empty unless a voters record has this offset. */
    Optional<TookEffect> intervalOfChangeAt(long offset) {
        return changesNewestFirst(offset, offset + 1).stream().findFirst().map(times::intervalOf);
    }
}
