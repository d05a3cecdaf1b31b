package kraftaudit.replay.quorum.watermark;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.reader.event.RecordAt;
import kraftaudit.reader.event.Voter;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.LogClock;
import kraftaudit.replay.Status;
import kraftaudit.replay.copy.Cause;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.replay.copy.traces.LoggedProgress;
import kraftaudit.replay.quorum.watermark.ChangeVerdicts.Change;

/** Finds the upper bounds that hold the high watermark below a voter change. */
final class StallSigns {
    private final CaptureHistory cluster;
    private final Branch branch;
    private final Ceiling ceiling;
    private final long exposedEnd;
    private final long byStoppedVoters;

    /**
     * @param reached    a high watermark that a leader is known to have had
     * @param exposedEnd the same by a proof
     */
    StallSigns(CaptureHistory cluster, Branch branch, long reached, long exposedEnd) {
        this.cluster = cluster;
        this.branch = branch;
        this.exposedEnd = exposedEnd;
        ceiling = new Ceiling(cluster, branch);
        byStoppedVoters = branch.isMain() ? ceiling.above(reached) : Long.MAX_VALUE;
    }

    Bounds.AtMost byStoppedVoters() {
        return new Bounds.AtMost(byStoppedVoters, Bounds.END, Stall.Sign.STOPPED_VOTERS, Optional.empty());
    }

    Optional<Stall> ongoing(Change change) {
        Cause record = change.record();
        if (before(record).isEmpty() || cluster.status(record.offset(), record.epoch()) == Status.LOST
            || ceiling.epochsWithOlderVoters().anyMatch(epoch -> epoch == record.epoch())) {
            return Optional.empty();
        }
        boolean majorityLacksIt = byStoppedVoters <= record.offset();
        Optional<LoggedProgress.HeldUp> logged = cluster.loggedProgress(record).heldUp();
        if (logged.isPresent() && isLastWord(logged.get(), change)) {
            return logged(change, true);
        }
        if (!majorityLacksIt) {
            return logged.filter(LoggedProgress.HeldUp::steppedDown).isPresent() ? Optional.empty() : withoutUnreachable(change);
        }
        return Optional.of(new Stall(record, before(record).get(), change.voters(), byStoppedVoters,
            ceiling.lacking(record, change.voters()), branch.isProven(record.offset()), Stall.Sign.STOPPED_VOTERS,
            Optional.empty(), lastRecordTime(), true, Optional.empty()));
    }

    /** The copy of a running node can be old, but not if its leader has failed to reach it from the change to the end. */
    private Optional<Stall> withoutUnreachable(Change change) {
        Cause record = change.record();
        List<Integer> missing = copiedWithout(change).filter(unreached(change)::contains).toList();
        if (!blocks(missing, change.voters()) || !ceiling.isLastEpoch(record.epoch(), change.voters())) {
            return Optional.empty();
        }
        String line = cluster.loggedProgress(record).unreached().get(missing.get(0)).line();
        return Optional.of(new Stall(record, before(record).orElseThrow(), change.voters(), record.offset(), missing, false,
            Stall.Sign.UNREACHABLE_VOTERS, Optional.of(line), lastRecordTime(), true, Optional.empty()));
    }

    /** Whether the leader of a change still leads, and has not reached a majority of the new voters since. */
    boolean lacksMajoritySince(Change change) {
        return blocks(unreached(change), change.voters()) && ceiling.isLastEpoch(change.record().epoch(), change.voters());
    }

    private List<Integer> unreached(Change change) {
        return cluster.loggedProgress(change.record()).unreached().entrySet().stream()
            .filter(calls -> calls.getValue().nextCall() >= lastRecordTime()).map(Map.Entry::getKey).toList();
    }

    private static boolean blocks(List<Integer> missing, VoterSet voters) {
        return !missing.isEmpty() && voters.voters().size() - missing.size() < voters.majority();
    }

    /** Whether nothing can have been committed between a line of the leader and the end of the copies. */
    private boolean isLastWord(LoggedProgress.HeldUp line, Change change) {
        Cause record = change.record();
        if (line.steppedDown()) {
            return ceiling.excludesLaterLeader(record.epoch(), record.timestamp(), change.voters());
        }
        // A healthy change waits for a round of fetches too, and its commit is not logged.
        long waited = line.time() - record.timestamp();
        boolean isRecent = line.time() + line.inexact() + Bounds.LONGEST_HEALTHY_WAIT_MS >= lastRecordTime();
        if (waited < Bounds.LONGEST_HEALTHY_WAIT_MS || !isRecent || !ceiling.isLastEpoch(record.epoch(), change.voters())) {
            return false;
        }
        // The leader repeats the line with every record. If it is idle, only the other copies show that it still waits.
        boolean keepsWriting = branch.held().endOffset() - record.offset() > waited / Bounds.LONGEST_HEALTHY_WAIT_MS + 1;
        return keepsWriting && !hasMajorityCaughtUp(change) || blocks(copiedWithout(change).toList(), change.voters());
    }

    /** The awaited voters can have come back just after the leader's last line. */
    private boolean hasMajorityCaughtUp(Change change) {
        return change.voters().voters().stream().filter(voter -> cluster.series().copiesOf(voter).stream()
            .anyMatch(copy -> copy.held().sharedEnd(branch.held()) == branch.held().endOffset())).count()
            >= change.voters().majority();
    }

    private Stream<Integer> copiedWithout(Change change) {
        return change.voters().voters().stream().filter(voter -> ceiling.isCopiedWithout(voter, change.record())).map(Voter::id);
    }

    /** The stall that the leader's text log shows. If that leader stepped down, it lasted at least until the next election. */
    Optional<Stall> logged(Change change, boolean isOngoing) {
        Cause record = change.record();
        Optional<LoggedProgress.HeldUp> logged = cluster.loggedProgress(record).heldUp();
        if (logged.isEmpty() || before(record).isEmpty() || isRefuted(logged.get(), record)) {
            return Optional.empty();
        }
        LoggedProgress.HeldUp line = logged.get();
        Optional<RecordAt> election = Leaders.nextElection(branch, record.epoch())
            .filter(any -> line.steppedDown() && !isOngoing);
        long until = isOngoing ? Math.max(line.time(), lastRecordTime()) : endOfWait(line, record);
        List<Integer> stopped = isOngoing ? ceiling.lacking(record, change.voters()) : List.of();
        return Optional.of(new Stall(record, before(record).get(), change.voters(), line.highWatermark(),
            blocks(stopped, change.voters()) ? stopped : line.waitsFor(), branch.isProven(record.offset()),
            line.steppedDown() ? Stall.Sign.STEPPED_DOWN : Stall.Sign.LEADER_WAITED, Optional.of(line.line()), until, isOngoing,
            election));
    }

    /** A leader that is cut off goes on waiting after its successor has been elected, and may have committed the change. */
    private long endOfWait(LoggedProgress.HeldUp line, Cause record) {
        long elected = Leaders.nextElection(branch, record.epoch()).map(RecordAt::timestamp).filter(time -> time >= 0)
            .orElse(line.time());
        return Math.max(record.timestamp(), line.steppedDown() ? elected : Math.min(elected, line.time()));
    }

    /** A proof that the leader had committed the record overrules a text log. */
    private boolean isRefuted(LoggedProgress.HeldUp line, Cause record) {
        long epochEnd = branch.held().endOfEpoch(record.epoch(), Long.MAX_VALUE - 1);
        return record.offset() < exposedEnd && branch.proofsOf(record.offset()).stream().anyMatch(proof -> proof.kind().exposed()
            && proof.shownAt() < epochEnd && (line.steppedDown() || proof.timestamp() >= 0 && proof.timestamp() < line.time()));
    }

    private long lastRecordTime() {
        return new LogClock(cluster, branch).end().orElse(-1);
    }

    /** Empty after a gap, and where a static quorum becomes dynamic. */
    private Optional<VoterSet> before(Cause record) {
        return branch.state().voters().at(record.offset() - 1).value();
    }
}
