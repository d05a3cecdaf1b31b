package kraftaudit.replay.quorum.timing;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import kraftaudit.reader.event.Voter;
import kraftaudit.replay.Branch;
import kraftaudit.replay.VoterSpan;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.EpochRange;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.replay.quorum.evidence.QuorumEvidence;
import kraftaudit.replay.quorum.watermark.Bounds;
import kraftaudit.replay.quorum.watermark.Term;
import kraftaudit.replay.quorum.watermark.Waits;
import kraftaudit.replay.quorum.watermark.Watermarks;

/** Finds the bounds that need no voter change: those of the leaders' text logs, and of the copies of their followers. */
final class Terms {
    /** A leader gathers writes for 25 ms by default, and is sometimes late. */
    private static final long LINGER_MS = 100;
    private static final int TIMEOUTS_OF_A_SLOW_FETCH = 3;

    private final QuorumEvidence quorum;
    private final Branch branch;
    private final TimedEvidence evidence;
    private final RecordTimes records;
    private final Watermarks watermarks;

    Terms(QuorumEvidence quorum, Branch branch, TimedEvidence evidence) {
        this.quorum = quorum;
        this.branch = branch;
        this.evidence = evidence;
        records = evidence.records();
        watermarks = Watermarks.of(quorum, branch);
    }

    /**
     * One for each time that the text log of a leader covers. A wait is only logged when it ends, so a term reaches no further
     * than its own lines or other evidence show this leader to have committed while the log went on.
     *
     * @param others the bounds without these terms
     */
    List<Term> timed(Bounds others) {
        List<Term> terms = new ArrayList<>();
        for (EpochRange range : branch.held().ranges()) {
            OptionalLong began = records.at(range.baseOffset());
            OptionalLong lastWrite = records.at(range.endOffset() - 1);
            if (began.isPresent() && lastWrite.isPresent() && range.baseOffset() >= branch.forkOffset().orElse(0)
                && evidence.waitCoverage().isTimed(range.epoch(), range.endOffset() - 1)) {
                evidence.waitCoverage().of(range.epoch(), began.getAsLong(), lastWrite.getAsLong())
                    .forEach(covered -> terms.add(timed(range, covered, lastWrite.getAsLong(), others)));
            }
        }
        return terms;
    }

    private Term timed(EpochRange range, WaitCoverage.Covered covered, long lastWrite, Bounds others) {
        OptionalInt leader = evidence.leaderOf(OptionalInt.of(range.epoch()));
        long until = Math.min(covered.until(), lastWrite);
        long end = LongStream.of(others.at(until, until, watermarks.logEnds()::orZero).atLeast(),
            evidence.lastLoggedIn(range.epoch(), covered.until()), acknowledgedTo(leader, range, until),
            watermarks.logEnds().orZero(covered.committedBefore() - LINGER_MS)).max().orElseThrow();
        long threshold = evidence.loggedWaitOf(leader);
        // Only the controller's writes are timed, and it writes once the election's own records are committed.
        long active = others.firstAbove(range.baseOffset()).map(Bounds.AtLeast::time).orElse(Bounds.END);
        List<Waits.Wait> waits = new ArrayList<>(evidence.waits().logged(range.epoch()));
        records.electionOf(range.epoch()).ifPresent(elected -> waits.add(new Waits.Wait(elected, active)));
        return new Term(range.baseOffset(), Math.min(end, range.endOffset()), covered.from(),
            Math.min(covered.until(), lastWrite + threshold), threshold, new Waits(waits));
    }

    /**
     * The followers' copies only count if they are no later than that of the leader, and so than its text log. A later one can
     * show the end of a wait that the text log does not have yet.
     *
     * @param covered the end of the time that the text log covers
     */
    private long acknowledgedTo(OptionalInt leader, EpochRange range, long covered) {
        long own = evidence.copiedEndOf(leader);
        boolean isLast = range.endOffset() == branch.held().endOffset();
        return isLast && records.at(own - 1, range.epoch()).orElse(Bounds.END) <= covered
            ? acknowledgedBy(own).map(Bounds.AtLeast::highWatermark).orElse(0L) : 0;
    }

    private Optional<VoterSet> votersAt(long highWatermark) {
        return watermarks.spanAt(highWatermark).flatMap(VoterSpan::voters).filter(set -> !set.voters().isEmpty());
    }

    /**
     * What a majority had acknowledged to the last leader when it was copied. That leader counts its own log, and a follower has
     * reported what it got before its last fetch.
     */
    Optional<Bounds.AtLeast> acknowledgedAtEnd() {
        return acknowledgedBy(branch.held().endOffset());
    }

    private Optional<Bounds.AtLeast> acknowledgedBy(long logEnd) {
        long openChange = watermarks.verdicts().firstUncommitted();
        return acknowledgedUpTo(logEnd).filter(bound -> bound.highWatermark() <= openChange)
            .or(() -> openChange < logEnd ? acknowledgedUpTo(openChange) : Optional.empty());
    }

    /**
     * @param end that of the log, or the offset of a change that is not committed. A follower that has this change does not
     *            count, because it may have fetched only under the new voters
     */
    private Optional<Bounds.AtLeast> acknowledgedUpTo(long end) {
        OptionalInt epoch = branch.held().lastEpoch();
        Optional<VoterSet> voters = votersAt(end);
        if (epoch.isEmpty() || voters.isEmpty() || !branch.held().epochAt(end - 1).equals(epoch)) {
            return Optional.empty();
        }
        OptionalInt leader = evidence.leaderOf(epoch);
        boolean isOnlyVoter = voters.get().voters().size() == 1 && leader.isEmpty();
        // What the leader wrote just before a change can have been flushed with it, and then counts among the new voters.
        long own = Math.min(end, records.at(end).stream()
            .map(change -> watermarks.logEnds().orZero(change - LINGER_MS)).findFirst().orElse(end));
        long acknowledged = voters.get().reachedByMajority(voter -> isOnlyVoter || leader.equals(OptionalInt.of(voter.id())) ? own
            : copiesOf(voter).filter(copy -> copy.held().sharedEnd(branch.held()) <= end)
                .mapToLong(copy -> beforeLastFetch(copy, epoch.getAsInt())).max().orElse(0)).orElse(0);
        // An earlier acknowledgement was counted among other voters, or for another leader.
        long first = Math.max(branch.held().atOrAbove(end - 1).baseOffset(), branch.state().voters().at(end - 1).offset());
        return acknowledged > first ? Optional.of(new Bounds.Reached(acknowledged, Bounds.END, Bounds.Basis.ACKNOWLEDGEMENTS))
            : Optional.empty();
    }

    /**
     * A fetch brings the records of a whole round trip. A follower whose copy ends before its leader's log can have been
     * slow, and have got more with its last fetch.
     */
    private long beforeLastFetch(CopyHistory follower, int epoch) {
        long held = follower.held().sharedEnd(branch.held());
        long slowFetch = Math.max(Bounds.SLOWEST_FETCH_MS, TIMEOUTS_OF_A_SLOW_FETCH * evidence.waits().timeout(epoch));
        long end = evidence.lastRecordOf(epoch);
        return records.at(held - 1, epoch).stream()
            .map(last -> last - (end - last <= Bounds.SLOWEST_FETCH_MS ? Bounds.SLOWEST_FETCH_MS : slowFetch))
            .map(fetched -> Math.min(held - 1, watermarks.logEnds().orZero(fetched))).findFirst().orElse(0);
    }

    private Stream<CopyHistory> copiesOf(Voter voter) {
        return quorum.cluster().series().copiesOf(voter).stream();
    }
}
