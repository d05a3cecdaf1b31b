package kraftaudit.audit.timing;

import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Finds the interval in which one voter change took effect. It begins when the change could first have been committed, and ends
 * with the earliest evidence that it was. For example, a leader adds voter 4 to 1, 2 and 3, so it needs two followers:
 *
 * <pre>
 * 10.000 s  the leader writes the record
 * 10.020 s  a follower logs it
 * 14.000 s  a second, slow follower logs it: the interval begins, because no majority had the record before
 * 14.100 s  a node logs a high watermark above the record: the interval ends
 * 50.000 s  the leader writes the next change, which proves this one: that would be the end without other evidence
 * </pre>
 */
final class ChangeInterval {
    /** A fetch that was already waiting can extend the leader's time once more. */
    private static final long LAST_FETCH_MS = 1000;

    /** A follower that has the last batch has sent the fetch for it, or does so within this time. */
    private static final long NEXT_FETCH_MS = 500;
    /** A leader that is the only voter has flushed the record within this time. */
    private static final long SLOWEST_FLUSH_MS = 2000;

    private final CommitTimes evidence;
    private final WrittenChange change;
    private final int epoch;
    /** When its leader wrote for the last time. */
    private final long leadersLastRecord;

    ChangeInterval(CommitTimes evidence, WrittenChange change) {
        this.evidence = evidence;
        this.change = change;
        epoch = change.epoch().orElse(-1);
        leadersLastRecord = evidence.lastRecordOf(epoch);
    }

    TookEffect find() {
        // A later record proves the commit, or a node has logged a higher high watermark.
        Optional<Commit> seen = evidence.firstCommitAbove(change.offset());
        if (change.time().isEmpty()) {
            // Only a checkpoint has the new voters. Their record was written after the last earlier one that is copied.
            return withSkew(evidence.lastRecordBelow(change.offset()), seen, false);
        }
        long written = change.time().getAsLong();
        Arrivals arrivals = evidence.arrivalsOf(change);
        long begins = beginning(written, arrivals, seen);
        Stream<Commit> inferred = Stream.of(byMajority(arrivals), byAcknowledgements(written),
                byTimeout(arrivals, begins, seen)).flatMap(Optional::stream)
            .filter(commit -> commit.time() >= begins);
        Optional<Commit> ends = Commit.earliest(Stream.concat(seen.stream(), inferred));
        // The next leader's clock can be behind, so that its proof seems older than the change.
        long from = Math.min(begins, ends.map(Commit::time).orElse(begins));
        return withSkew(OptionalLong.of(from), ends, begins > written);
    }

    /** A change waits until a majority of the new voters has it. Its leader can have logged a longer wait. */
    private long beginning(long written, Arrivals arrivals, Optional<Commit> seen) {
        long waitedUntil = Math.max(arrivals.noMajorityBefore(), evidence.endOfStall(change).orElse(written));
        // What a node has seen committed overrules what the others seem to have lacked.
        boolean isRefuted = seen.isPresent() && seen.get().time() < waitedUntil;
        return isRefuted ? written : waitedUntil;
    }

    /** Once a majority has logged the record, their next fetches commit it. If those are not seen, the leader must show them. */
    private Optional<Commit> byMajority(Arrivals arrivals) {
        OptionalLong logged = arrivals.majorityLoggedBy();
        boolean isAcknowledged = logged.isPresent() && (arrivals.majorityFetchedAgain() || stillLedAfter(logged.getAsLong()));
        return isAcknowledged ? Optional.of(arrivals.nextFetches()) : Optional.empty();
    }

    /** A follower can fail between its line and its next fetch, and the leader then goes on for one more timeout. */
    private boolean stillLedAfter(long time) {
        boolean outlastedTimeout = canResign() && leadersLastRecord > time + evidence.timeoutOf(change).patience();
        return outlastedTimeout || evidence.wasSeenCommitted(change.offset(), epoch);
    }

    /** With one voter, a leader never resigns, even if it is not that voter (LeaderState.timeUntilCheckQuorumExpires). */
    private boolean canResign() {
        return change.voters().size() > 1;
    }

    /** The last batch that a follower holds came with a later fetch. The only voter commits with its own flush. */
    private Optional<Commit> byAcknowledgements(long written) {
        return evidence.acknowledgementsOf(change).map(sign -> {
            long time = sign.followers().isEmpty() ? flushed(written) : sign.by() + NEXT_FETCH_MS;
            return new Commit.ByAcknowledgements(change.offset() + 1, time, sign);
        });
    }

    private long flushed(long written) {
        return Math.min(written + SLOWEST_FLUSH_MS, evidence.nextRecordAfter(change).orElse(Long.MAX_VALUE));
    }

    /**
     * A leader resigns if no majority of the new voters fetches for 1.5 fetch timeouts, which is its patience. If it wrote for
     * longer, they were fetching. That is counted from their lines, if those show that they got the record later.
     *
     * <p>The fetch that gets the record also restarts that time. So unless something else shows that this leader committed
     * the change, it must have written for twice as long.
     */
    private Optional<Commit> byTimeout(Arrivals arrivals, long begins, Optional<Commit> seen) {
        FetchTimeout timeout = evidence.timeoutOf(change);
        long wouldResign = Math.max(begins, arrivals.majorityLoggedAfter()) + timeout.patience();
        boolean isOwnCommit = evidence.acknowledgementsOf(change).isPresent()
            || seen.filter(commit -> commit.time() <= leadersLastRecord).isPresent();
        long secondFetch = isOwnCommit ? 0 : timeout.patience();
        if (!canResign() || leadersLastRecord <= wouldResign + secondFetch + LAST_FETCH_MS) {
            return Optional.empty();
        }
        return Optional.of(new Commit.ByTimeout(change.offset() + 1, wouldResign, timeout));
    }

    /** Where the clocks disagree, the beginning moves back here, and {@link TookEffect#until} moves the end forward. */
    private TookEffect withSkew(OptionalLong from, Optional<Commit> by, boolean wasHeldUp) {
        Skew skew = LongStream.concat(from.stream(), by.stream().mapToLong(Commit::time)).mapToObj(evidence::skewAt)
            .reduce(Skew.NONE, Skew::orWider);
        return new TookEffect(from.stream().map(time -> time - skew.ahead()).findFirst(), by, wasHeldUp, skew);
    }
}
