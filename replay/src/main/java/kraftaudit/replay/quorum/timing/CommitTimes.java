package kraftaudit.replay.quorum.timing;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongUnaryOperator;
import java.util.stream.LongStream;
import kraftaudit.reader.batch.Sorted;
import kraftaudit.reader.event.RecordAt;
import kraftaudit.replay.Branch;
import kraftaudit.replay.VoterSource;
import kraftaudit.replay.VoterSpan;
import kraftaudit.replay.copy.Cause;
import kraftaudit.replay.copy.Step;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.replay.copy.traces.RaftMessage;
import kraftaudit.replay.quorum.evidence.QuorumEvidence;
import kraftaudit.replay.quorum.watermark.Bounds;
import kraftaudit.replay.quorum.watermark.Bounds.AtLeast;
import kraftaudit.replay.quorum.watermark.Bounds.AtMost;
import kraftaudit.replay.quorum.watermark.Ceiling;
import kraftaudit.replay.quorum.watermark.ChangeVerdicts;
import kraftaudit.replay.quorum.watermark.Estimate;
import kraftaudit.replay.quorum.watermark.Leaders;
import kraftaudit.replay.quorum.watermark.Stall;
import kraftaudit.replay.quorum.watermark.Term;
import kraftaudit.replay.quorum.watermark.Watermarks;
import kraftaudit.replay.textlog.LogLine;
import kraftaudit.replay.textlog.NodeLog;

/**
 * Reads the dated {@link Bounds} of one branch from its {@link TimedEvidence}, and answers for a time or a change.
 * {@link ChangeBounds} has the bounds around a voter change, and {@link Terms} those between the changes. The
 * {@link Estimate} is kept apart from them.
 */
public final class CommitTimes {
    private final QuorumEvidence quorum;
    private final Branch branch;
    private final ChangeVerdicts verdicts;
    private final TimedEvidence evidence;
    private final LeaderClocks clocks;
    /** The voter changes of this branch that were committed. */
    private final Set<WrittenChange> committed = new HashSet<>();
    private final Optional<BlockedEnd> blockedEnd;
    private final Bounds bounds;
    private final Estimate estimate;

    private CommitTimes(QuorumEvidence quorum, Branch branch) {
        this.quorum = quorum;
        this.branch = branch;
        verdicts = Watermarks.of(quorum, branch).verdicts();
        evidence = new TimedEvidence(quorum, branch);
        clocks = new LeaderClocks(quorum.cluster(), branch, evidence.witnesses(),
            epoch -> evidence.leaderOf(OptionalInt.of(epoch)));
        blockedEnd = BlockedEnd.of(quorum, branch, evidence);
        bounds = readBounds();
        estimate = new ProbableTerms(quorum, branch, evidence).estimate();
    }

    private Bounds readBounds() {
        List<AtLeast> lower = new ArrayList<>(verdicts.lowerBounds());
        lower.addAll(DatedProofs.bounds(quorum.cluster(), branch));
        for (Witness witness : evidence.witnesses()) {
            witness.commits(epoch -> evidence.leaderOf(OptionalInt.of(epoch)).equals(OptionalInt.of(witness.node())))
                    .forEach(lower::add);
        }
        List<AtMost> upper = new ArrayList<>(verdicts.upperBound().stream().toList());
        evidence.witnesses().stream().flatMap(Witness::resignations).flatMap(line -> afterResignation(line).stream())
                .forEach(upper::add);
        blockedEnd.map(BlockedEnd::bound).ifPresent(upper::add);
        List<Long> offsets = new ArrayList<>(verdicts.unprovenChanges());
        // A new kraft.version comes in one batch with the voters, so it is not timed either.
        branch.state().kraftVersion().steps().stream().filter(step -> step.cause().kind() == Cause.Kind.RECORD)
            .forEach(step -> offsets.add(step.offset()));
        List<ChangeBounds> ofCommitted = new ArrayList<>();
        for (Step<VoterSet> step : branch.state().voters().steps()) {
            if (step.cause().kind() == Cause.Kind.RECORD && step.value().isPresent()) {
                WrittenChange change = WrittenChange.of(step.cause(), step.value().get());
                ChangeBounds own = new ChangeBounds(evidence, change);
                offsets.add(step.offset());
                upper.addAll(own.upper());
                if (verdicts.of(step.cause(), step.value().get()).isCommitted()) {
                    committed.add(change);
                    ofCommitted.add(own);
                }
            }
        }
        Bounds seen = new Bounds(lower.stream().filter(bound -> !bound.restsOn().isAssumed()).toList(), upper);
        ofCommitted.forEach(change -> lower.addAll(change.lower(seen)));
        Terms terms = new Terms(quorum, branch, evidence);
        terms.acknowledgedAtEnd().ifPresent(lower::add);
        List<Term> timed = terms.timed(new Bounds(lower, upper));
        ofCommitted.forEach(change -> change.byTimedWrites(timed).ifPresent(lower::add));
        return new Bounds(lower, upper, timed, offsets);
    }

    /** A leader that steps down logs its last high watermark. Nobody can raise that until the next one is elected. */
    private Optional<AtMost> afterResignation(NodeLog.RaftLine line) {
        RaftMessage.Left left = (RaftMessage.Left) line.message();
        OptionalLong lastRecord = evidence.records().lastOf(left.epoch());
        if (!branch.isMain() || lastRecord.isEmpty()
            || !branch.held().epochAt(left.highWatermark() - 1).equals(OptionalInt.of(left.epoch()))) {
            return Optional.empty();
        }
        boolean isLastWord = left.highWatermark() >= verdicts.reached() && branch.lastVoters()
            .filter(voters -> new Ceiling(quorum.cluster(), branch).excludesLaterLeader(left.epoch(), lastRecord.getAsLong(),
                voters)).isPresent();
        long until = isLastWord ? Bounds.END
            : Leaders.nextElection(branch, left.epoch()).map(RecordAt::timestamp).orElse(lastRecord.getAsLong());
        return Optional.of(new AtMost(left.highWatermark(), until, Stall.Sign.STEPPED_DOWN, Optional.of(line.line().toString())));
    }

    /** Worked out once for each branch. */
    public static CommitTimes of(QuorumEvidence quorum, Branch branch) {
        record ByBranch(Map<Branch, CommitTimes> times) {
        }
        return quorum.derived(ByBranch.class, self -> new ByBranch(new ConcurrentHashMap<>())).times()
            .computeIfAbsent(branch, first -> new CommitTimes(quorum, branch));
    }

    /** By how much the timestamps of the records near a time can be wrong. */
    public Skew skewAt(long time) {
        return clocks.at(time);
    }

    /** For each leader near a time whose clock was behind those of most nodes, by how many milliseconds. */
    public Map<Integer, Long> slowClocksAt(long time) {
        return clocks.slowAt(time);
    }

    /** Whether the leader of an epoch logged a write that waited at least so many milliseconds, and still did at a time. */
    public boolean wasWaiting(int epoch, long time, long atLeast) {
        return evidence.waits().asLogged(epoch).stream()
            .anyMatch(wait -> wait.millis() >= atLeast && wait.from() <= time && time <= wait.until());
    }

    /** The most by which any leader's clock may have been wrong. */
    public Skew widestSkew() {
        return clocks.widest();
    }

    /** The last time at which a record is known to have waited for its commit; empty if no wait is seen to have ended. */
    public OptionalLong heldUpUntil(long offset) {
        return bounds.lastBelow(offset).stream().mapToLong(AtMost::until).filter(until -> until != Bounds.END).findFirst();
    }

    public Bounds bounds() {
        return bounds;
    }

    /** The range of the high watermark at a time. If the clocks disagree, it allows for each of them. */
    public Bounds.Range at(long time) {
        return at(time, this::logEnd);
    }

    /** The same for a picture, which asks for too many times to look up the end of the log in the files. */
    public Bounds.Range at(long time, LongUnaryOperator logEnd) {
        Skew skew = skewAt(time);
        return bounds.at(clocks.earliestReading(time, skew), time + skew.ahead(), logEnd);
    }

    /** The range at the end of the copies. It never includes a voter change that is not committed. */
    public Bounds.Range present() {
        Bounds.Range range = bounds.at(Bounds.END, Bounds.END, this::logEnd);
        long limit = Math.max(verdicts.reached(), verdicts.firstUncommitted());
        return range.atLeast() <= limit ? range : new Bounds.Range(verdicts.lowerBounds(), range.hold(), range.atMost());
    }

    /** How far the high watermark had probably got within the range of a time, or of {@link Bounds#END}. */
    public long estimateAt(long time, Bounds.Range range) {
        return estimateAt(time, range, this::logEnd);
    }

    /** The same for a picture. */
    public long estimateAt(long time, Bounds.Range range, LongUnaryOperator logEnd) {
        return estimate.at(time, range, logEnd);
    }

    private long logEnd(long time) {
        Watermarks watermarks = Watermarks.of(quorum, branch);
        return time == Bounds.END ? Math.max(0, watermarks.end()) : watermarks.logEnds().orZero(time);
    }

    /** When a change took effect, provided that it was committed. Its record can be gone, if a text log shows it. */
    public TookEffect intervalOf(WrittenChange change) {
        long offset = change.offset();
        Bounds known = committed.contains(change) || change.time().isEmpty() ? bounds : withOwnBounds(change);
        Optional<Commit> by = known.firstAbove(offset).filter(Commit.class::isInstance).map(Commit.class::cast);
        if (change.time().isEmpty()) {
            // Only a checkpoint has the new voters. Their record was written after the last earlier one that is copied.
            return withSkew(evidence.lastRecordBelow(offset), by, false, OptionalLong.empty());
        }
        long written = change.time().getAsLong();
        long begins = known.lastBelow(offset).map(AtMost::until).filter(until -> until != Bounds.END).orElse(written);
        // The next leader's clock can be behind, so that its proof seems older than the change.
        long from = Math.min(Math.max(written, begins), by.map(Commit::time).orElse(Long.MAX_VALUE));
        OptionalLong probablyBy = estimate.committedBy(offset, from).stream()
            .filter(time -> time < by.map(Commit::time).orElse(Bounds.END)).findFirst();
        return withSkew(OptionalLong.of(from), by, begins > written, probablyBy);
    }

    private Bounds withOwnBounds(WrittenChange change) {
        ChangeBounds own = new ChangeBounds(evidence, change);
        List<AtLeast> lower = new ArrayList<>(bounds.firstAbove(change.offset()).stream().toList());
        lower.addAll(own.lower(new Bounds(lower, own.upper())));
        return new Bounds(lower, own.upper());
    }

    /** Where the clocks disagree, the beginning moves back here, and {@link TookEffect#until} moves the end forward. */
    private TookEffect withSkew(OptionalLong from, Optional<Commit> by, boolean wasHeldUp, OptionalLong probablyBy) {
        Skew skew = LongStream.concat(from.stream(), by.stream().mapToLong(Commit::time)).mapToObj(this::skewAt)
            .reduce(Skew.NONE, Skew::orWider);
        return new TookEffect(from.stream().map(time -> time - skew.ahead()).findFirst(), by, wasHeldUp, skew,
            probablyBy.stream().map(time -> time + skew.behind()).findFirst());
    }

    /**
     * Until when the last record of a checkpoint can have waited for its commit, if the checkpoint was written long after it. An
     * unknown voter change can have waited with it.
     */
    public OptionalLong waitedUntil(VoterSpan span) {
        Optional<Cause> last = span.record().filter(cause -> span.source() == VoterSource.CHECKPOINT && cause.timestamp() > 0);
        long committed = last.flatMap(cause -> bounds.firstAbove(cause.offset())).map(AtLeast::time).orElse(Bounds.END);
        if (committed == Bounds.END || DatedProofs.hasPromptCheckpoint(quorum.cluster(), last.get().offset() + 1)) {
            return OptionalLong.empty();
        }
        long written = last.get().timestamp();
        int millis = (int) Math.min(Math.max(0, committed - written), Integer.MAX_VALUE);
        return OptionalLong.of(written + Sorted.first(millis, later -> at(written + later).atLeast() > last.get().offset()));
    }

    /** The followers that only got a change at or after a time, the earliest first. */
    public List<LateVoter> lateVoters(WrittenChange change, long time) {
        return evidence.arrivalsOf(change).notBefore(time).stream().map(late -> new LateVoter(late.node(), late.latest(),
                late.line()))
            .toList();
    }

    /** @param line its first one about the record, which has this time */
    public record LateVoter(int node, long time, LogLine line) {
    }

    /** When a leader logged that it stepped down, unless that is so late that it must have been frozen. */
    public OptionalLong resignedOnTime(int epoch) {
        return evidence.resignedOnTime(epoch);
    }

    TimedEvidence evidence() {
        return evidence;
    }

    Optional<BlockedEnd> blockedEnd() {
        return blockedEnd;
    }
}
