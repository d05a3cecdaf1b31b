package kraftaudit.replay.quorum.timing;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import kraftaudit.replay.quorum.watermark.Bounds;
import kraftaudit.replay.quorum.watermark.Stall;
import kraftaudit.replay.quorum.watermark.Term;
import kraftaudit.replay.quorum.watermark.Waits;

/**
 * Finds the bounds that belong to one voter change. For example, a leader adds voter 4 to 1, 2 and 3, so it needs two followers:
 *
 * <pre>
 * 10.000 s  the leader writes the record
 * 10.020 s  a follower logs it
 * 14.000 s  a second, slow follower logs it: the high watermark was below the record until now
 * 16.000 s  their next fetches have committed it
 * </pre>
 */
final class ChangeBounds {
    private final TimedEvidence evidence;
    private final WrittenChange change;
    private final long written;
    private final int epoch;
    private final Arrivals arrivals;
    /** When its leader wrote for the last time. */
    private final long leadersLastRecord;

    /** @param change one whose time is known */
    ChangeBounds(TimedEvidence evidence, WrittenChange change) {
        this.evidence = evidence;
        this.change = change;
        written = change.time().orElseThrow();
        epoch = change.epoch().orElse(-1);
        arrivals = evidence.arrivalsOf(change);
        leadersLastRecord = evidence.lastRecordOf(epoch);
    }

    /** A change waits until a majority of the new voters has it. Its leader can have logged a longer wait. */
    List<Bounds.AtMost> upper() {
        long late = arrivals.noMajorityBefore();
        Stream<Bounds.AtMost> byFollowers = Stream.of(new Bounds.AtMost(change.offset(), late, Stall.Sign.LATE_VOTERS,
            arrivals.notBefore(late).stream().map(arrival -> arrival.line().toString()).findFirst()));
        Stream<Bounds.AtMost> byLeader = evidence.stallOf(change).stream()
            .map(stall -> new Bounds.AtMost(stall.highWatermark(), stall.until(), stall.sign(), stall.line()));
        return Stream.concat(byLeader, byFollowers).filter(bound -> bound.until() > written).toList();
    }

    /**
     * These hold if the change was committed.
     *
     * @param seen the bounds that assume nothing
     */
    List<Commit> lower(Bounds seen) {
        long begins = Math.max(written, seen.lastBelow(change.offset()).map(Bounds.AtMost::until).orElse(written));
        return Stream.of(byMajority(seen), byOnlyVoter()).flatMap(Optional::stream)
            .filter(commit -> commit.time() >= begins).toList();
    }

    /** Once a majority has logged the record, their next fetches commit it. If those are not seen, a line must show that. */
    private Optional<Commit> byMajority(Bounds seen) {
        WaitCoverage coverage = evidence.waitCoverage();
        long committed = seen.firstAbove(change.offset()).map(Bounds.AtLeast::time).orElse(Bounds.END);
        boolean isTimed = coverage.isTimed(epoch, change.offset());
        return arrivals.majority(isTimed, isTimed && coverage.hasWaitsBehind(change, committed))
            .filter(majority -> majority.fetchedAgain() || evidence.wasSeenCommitted(change.offset(), epoch))
            .flatMap(this::afterWaits);
    }

    private Optional<Commit> afterWaits(Arrivals.Majority majority) {
        // If any write was waiting when those fetches were due, they may not have come.
        long due = majority.nextFetches(written).time();
        long waited = new Waits(evidence.waits().asLogged(epoch)).endFor(due);
        return waited > Math.max(due, leadersLastRecord) ? Optional.empty()
            : Optional.of(majority.nextFetches(Math.max(waited, afterPause(due))));
    }

    /** A leader that was writing steadily and then fell silent can have been frozen. It answers fetches once it writes again. */
    private long afterPause(long due) {
        boolean wasWriting = written - evidence.lastRecordBelow(change.offset()).orElse(0) <= Bounds.LONGEST_HEALTHY_WAIT_MS;
        long resumed = evidence.nextRecordAfter(change).orElse(due);
        return wasWriting && resumed > due + Bounds.LONGEST_HEALTHY_WAIT_MS ? resumed + Bounds.NEXT_FETCH_MS : due;
    }

    /** The only voter commits with its own flush. The segments of followers have no time at which they were fetched. */
    private Optional<Commit> byOnlyVoter() {
        return evidence.acknowledgementsOf(change).filter(sign -> sign.followers().isEmpty())
            .map(_ -> new Commit.ByOnlyVoter(change.offset() + 1, flushed()));
    }

    /** The commit of the next write also commits the change. */
    Optional<Commit> byTimedWrites(List<Term> timed) {
        OptionalLong next = evidence.nextWriteAfter(change);
        return timed.stream().filter(term -> term.firstOffset() <= change.offset() && change.offset() + 1 < term.endOffset())
            .flatMapToLong(term -> next.stream().flatMap(time -> term.committedBy(time).stream()))
            .<Commit>mapToObj(time -> new Commit.ByTimedWrites(change.offset() + 1, time)).findFirst();
    }

    private long flushed() {
        return Math.min(written + Bounds.SLOWEST_FETCH_MS, evidence.nextRecordAfter(change).orElse(Long.MAX_VALUE));
    }
}
