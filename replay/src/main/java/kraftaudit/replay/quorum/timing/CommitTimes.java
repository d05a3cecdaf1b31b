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
import java.util.stream.LongStream;
import kraftaudit.reader.batch.Sorted;
import kraftaudit.reader.event.RecordAt;
import kraftaudit.reader.event.Voter;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.LogClock;
import kraftaudit.replay.Series;
import kraftaudit.replay.VoterSource;
import kraftaudit.replay.VoterSpan;
import kraftaudit.replay.cluster.LogLine;
import kraftaudit.replay.cluster.NodeLog;
import kraftaudit.replay.copy.Cause;
import kraftaudit.replay.copy.Step;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.replay.lineage.Break;
import kraftaudit.replay.quorum.evidence.QuorumEvidence;
import kraftaudit.replay.quorum.sightings.CheckedZones;
import kraftaudit.replay.quorum.watermark.Acknowledgements;
import kraftaudit.replay.quorum.watermark.Bounds;
import kraftaudit.replay.quorum.watermark.Bounds.AtLeast;
import kraftaudit.replay.quorum.watermark.Bounds.AtMost;
import kraftaudit.replay.quorum.watermark.Ceiling;
import kraftaudit.replay.quorum.watermark.ChangeVerdicts;
import kraftaudit.replay.quorum.watermark.CommitSign;
import kraftaudit.replay.quorum.watermark.Leader;
import kraftaudit.replay.quorum.watermark.Leaders;
import kraftaudit.replay.quorum.watermark.Stall;
import kraftaudit.replay.quorum.watermark.Term;
import kraftaudit.replay.quorum.watermark.Watermarks;
import kraftaudit.replay.traces.EmptiedVoters;
import kraftaudit.replay.traces.RaftMessage;
import kraftaudit.replay.traces.VoterDisks;

/**
 * Reads the dated {@link Bounds} of one branch from its records, its text logs and its settings. A {@link Witness} is the text
 * log of one node. {@link ChangeBounds} has the bounds around a voter change, and {@link Terms} those between the changes.
 */
public final class CommitTimes {
    private final QuorumEvidence quorum;
    private final Branch branch;
    private final ChangeVerdicts verdicts;
    private final RecordTimes records;
    private final List<Witness> witnesses = new ArrayList<>();
    private final Map<Integer, Leader> leaders;
    private final LeaderClocks clocks;
    private final Map<OptionalInt, FetchTimeout> timeouts = new ConcurrentHashMap<>();
    /** The voter changes of this branch that were committed. */
    private final Set<WrittenChange> committed = new HashSet<>();
    private final Map<OptionalInt, Long> thresholds = new ConcurrentHashMap<>();
    private final EpochWaits waits;
    private final Optional<BlockedEnd> blockedEnd;
    private final Bounds bounds;

    private CommitTimes(QuorumEvidence quorum, Branch branch) {
        this.quorum = quorum;
        this.branch = branch;
        CaptureHistory cluster = quorum.cluster();
        LogClock clock = new LogClock(cluster, branch);
        verdicts = Watermarks.of(quorum, branch).verdicts();
        records = new RecordTimes(branch, clock);
        // Two quorums use the same epochs and offsets, so a line could be about either.
        for (NodeLog log : cluster.conflict() ? List.<NodeLog>of() : quorum.textLogs().nodes()) {
            if (log.nodeId().isPresent()) {
                int node = log.nodeId().getAsInt();
                List<NodeLog.RaftLine> lines = linesOfThisLog(log, clock);
                NextFetches nextFetches = new NextFetches(lines, cluster.series().of(node), branch, records);
                witnesses.add(new Witness(node, lines, branch, records, nextFetches));
            }
        }
        leaders = Leaders.all(quorum, branch);
        clocks = new LeaderClocks(cluster, branch, witnesses, epoch -> leaderOf(OptionalInt.of(epoch)));
        waits = new EpochWaits(quorum, branch, this, records, witnesses);
        blockedEnd = BlockedEnd.of(quorum, branch, this, records);
        bounds = readBounds();
    }

    private Bounds readBounds() {
        List<AtLeast> lower = new ArrayList<>(verdicts.present().lower());
        lower.addAll(DatedProofs.bounds(quorum.cluster(), branch));
        for (Witness witness : witnesses) {
            witness.commits(epoch -> leaderOf(OptionalInt.of(epoch)).equals(OptionalInt.of(witness.node()))).forEach(lower::add);
        }
        List<AtMost> upper = new ArrayList<>(verdicts.present().hold().stream().toList());
        witnesses.stream().flatMap(Witness::resignations).flatMap(line -> afterResignation(line).stream()).forEach(upper::add);
        blockedEnd.map(BlockedEnd::bound).ifPresent(upper::add);
        List<Long> offsets = new ArrayList<>(verdicts.unprovenChanges());
        List<ChangeBounds> ofCommitted = new ArrayList<>();
        for (Step<VoterSet> step : branch.state().voters().steps()) {
            if (step.cause().kind() == Cause.Kind.RECORD && step.value().isPresent()) {
                WrittenChange change = WrittenChange.of(step.cause(), step.value().get());
                ChangeBounds own = new ChangeBounds(this, change);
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
        Terms terms = new Terms(quorum, branch, this, records);
        terms.acknowledgedAtEnd().ifPresent(lower::add);
        List<Term> all = new ArrayList<>(terms.all());
        List<Term> timed = terms.timed(new Bounds(lower, upper, all, offsets));
        ofCommitted.forEach(change -> change.byTimedWrites(timed).ifPresent(lower::add));
        all.addAll(timed);
        return new Bounds(lower, upper, all, offsets);
    }

    /** A leader that steps down logs its last high watermark. Nobody can raise that until the next one is elected. */
    private Optional<AtMost> afterResignation(NodeLog.RaftLine line) {
        RaftMessage.Left left = (RaftMessage.Left) line.message();
        OptionalLong lastRecord = records.lastOf(left.epoch());
        if (!branch.isMain() || lastRecord.isEmpty()
            || !branch.held().epochAt(left.highWatermark() - 1).equals(OptionalInt.of(left.epoch()))) {
            return Optional.empty();
        }
        boolean isLastWord = left.highWatermark() >= verdicts.present().atLeast() && branch.lastVoters()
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

    /** A restore or a wipe takes back what was logged about the offsets that it undid. */
    private List<NodeLog.RaftLine> linesOfThisLog(NodeLog log, LogClock clock) {
        List<Break> breaks = quorum.generation().breaks().stream().filter(event -> event.kind() != Break.Kind.SPLIT)
            .toList();
        return CheckedZones.of(log, branch, clock).stream().filter(line -> line.message() instanceof RaftMessage.Break
            || breaks.stream().noneMatch(event -> isUndone(line, event))).toList();
    }

    private static boolean isUndone(NodeLog.RaftLine line, Break event) {
        long keptUntil = event.fork().map(Break.Fork::keptTime).orElse(-1L);
        return keptUntil < line.time().millis() && line.time().millis() < event.during().last();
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
        return waits.asLogged(epoch).stream()
            .anyMatch(wait -> wait.millis() >= atLeast && wait.from() <= time && time <= wait.until());
    }

    /** The most by which any leader's clock may have been wrong. */
    public Skew widestSkew() {
        return clocks.widest();
    }

    public Bounds bounds() {
        return bounds;
    }

    /** The range of the high watermark at a time. If the clocks disagree, it allows for each of them. */
    public Bounds.Range at(long time) {
        Skew skew = skewAt(time);
        return bounds.at(clocks.earliestReading(time, skew), time + skew.ahead(), Watermarks.of(quorum, branch)
                .logEnds()::orZero);
    }

    /** The range at the end of the copies. It never includes a voter change that is not committed. */
    public Bounds.Range present() {
        Watermarks watermarks = Watermarks.of(quorum, branch);
        Bounds.Range range = bounds.at(Bounds.END, Bounds.END,
            time -> time == Bounds.END ? Math.max(0, watermarks.end()) : watermarks.logEnds().orZero(time));
        long limit = Math.max(verdicts.present().atLeast(), verdicts.firstUncommitted());
        return range.atLeast() <= limit ? range : new Bounds.Range(verdicts.present().lower(), range.hold(), range.atMost());
    }

    /** When a change took effect, provided that it was committed. Its record can be gone, if a text log shows it. */
    public TookEffect intervalOf(WrittenChange change) {
        long offset = change.offset();
        Bounds known = committed.contains(change) || change.time().isEmpty() ? bounds : withOwnBounds(change);
        Optional<Commit> by = known.firstAbove(offset).filter(Commit.class::isInstance).map(Commit.class::cast);
        if (change.time().isEmpty()) {
            // Only a checkpoint has the new voters. Their record was written after the last earlier one that is copied.
            return withSkew(lastRecordBelow(offset), by, false);
        }
        long written = change.time().getAsLong();
        long begins = known.lastBelow(offset).map(AtMost::until).filter(until -> until != Bounds.END).orElse(written);
        // The next leader's clock can be behind, so that its proof seems older than the change.
        long from = Math.min(Math.max(written, begins), by.map(Commit::time).orElse(Long.MAX_VALUE));
        return withSkew(OptionalLong.of(from), by, begins > written);
    }

    private Bounds withOwnBounds(WrittenChange change) {
        ChangeBounds own = new ChangeBounds(this, change);
        List<AtLeast> lower = new ArrayList<>(bounds.firstAbove(change.offset()).stream().toList());
        lower.addAll(own.lower(new Bounds(lower, own.upper())));
        return new Bounds(lower, own.upper());
    }

    /** Where the clocks disagree, the beginning moves back here, and {@link TookEffect#until} moves the end forward. */
    private TookEffect withSkew(OptionalLong from, Optional<Commit> by, boolean wasHeldUp) {
        Skew skew = LongStream.concat(from.stream(), by.stream().mapToLong(Commit::time)).mapToObj(this::skewAt)
            .reduce(Skew.NONE, Skew::orWider);
        return new TookEffect(from.stream().map(time -> time - skew.ahead()).findFirst(), by, wasHeldUp, skew);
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
        return arrivalsOf(change).notBefore(time).stream().map(late -> new LateVoter(late.node(), late.latest(), late.line()))
            .toList();
    }

    /** @param line its first one about the record, which has this time */
    public record LateVoter(int node, long time, LogLine line) {
    }

    // ---- the evidence about one change ----

    boolean wasSeenCommitted(long offset, int epoch) {
        return witnesses.stream().anyMatch(witness -> witness.highestIn(epoch) > offset);
    }

    /** How far the leader of an epoch is logged to have committed in the end. */
    long lastLoggedIn(int epoch) {
        return witnesses.stream().mapToLong(witness -> witness.lastIn(epoch)).max().orElse(0);
    }

    Optional<BlockedEnd> blockedEnd() {
        return blockedEnd;
    }

    boolean hasResigned(int epoch) {
        return witnesses.stream().flatMap(Witness::resignations)
            .anyMatch(line -> ((RaftMessage.Left) line.message()).epoch() == epoch);
    }

    /** When a leader logged that it stepped down, unless that is so late that it must have been frozen. */
    public OptionalLong resignedOnTime(int epoch) {
        long due = lastRecordOf(epoch) + timeoutOf(leaderOf(OptionalInt.of(epoch))).patience() + Bounds.SLOWEST_FETCH_MS;
        return witnesses.stream().flatMap(Witness::resignations)
            .filter(line -> ((RaftMessage.Left) line.message()).epoch() == epoch)
            .flatMapToLong(line -> line.time().utc().stream()).filter(time -> time <= due).min();
    }

    EpochWaits waits() {
        return waits;
    }

    /** The shortest wait that a leader logs. */
    long loggedWaitOf(OptionalInt leader) {
        return thresholds.computeIfAbsent(leader, first -> QuorumSetting.LOGGED_WAIT.of(quorum, leader.stream().boxed().toList())
            .max().orElse(QuorumSetting.LOGGED_WAIT.byDefault()));
    }

    /** The time of the next record, if the controller of the same leader wrote it. Only those are timed. */
    OptionalLong nextWriteAfter(WrittenChange change) {
        return branch.state().voters().at(change.offset() + 1).offset() > change.offset() ? OptionalLong.empty()
            : nextRecordAfter(change);
    }

    /** The time of the last copied record below an offset. */
    OptionalLong lastRecordBelow(long offset) {
        boolean hasEarlier = !branch.held().isEmpty() && branch.held().startOffset() < offset;
        return records.at(hasEarlier ? Math.min(offset, branch.held().endBelow(offset)) - 1 : -1);
    }

    /** The time of an epoch's last record; -1 if no copy has it. */
    long lastRecordOf(int epoch) {
        return records.lastOf(epoch).orElse(-1);
    }

    /** The time of the next record, if the same leader wrote it. */
    OptionalLong nextRecordAfter(WrittenChange change) {
        return records.at(change.offset() + 1, change.epoch().orElse(-1));
    }

    /** The wait that its leader logged, or that the copies show. */
    Optional<Stall> stallOf(WrittenChange change) {
        return stepOf(change).flatMap(step -> verdicts.of(step.cause(), step.value().orElseThrow()).stall());
    }

    Optional<CommitSign.Acknowledged> acknowledgementsOf(WrittenChange change) {
        return stepOf(change).flatMap(step -> Acknowledgements.of(quorum.cluster(), branch, step.cause(),
            step.value().orElseThrow(), leaderOf(change.epoch())));
    }

    /** Empty unless this branch has the record of the change. */
    private Optional<Step<VoterSet>> stepOf(WrittenChange change) {
        return Optional.of(branch.state().voters().at(change.offset())).filter(step -> step.offset() == change.offset()
            && step.cause().kind() == Cause.Kind.RECORD && change.epoch().equals(OptionalInt.of(step.cause().epoch()))
            && step.value().isPresent());
    }

    FetchTimeout timeoutOf(OptionalInt leader) {
        return timeouts.computeIfAbsent(leader, first -> FetchTimeout.of(quorum, leader));
    }

    Arrivals arrivalsOf(WrittenChange change) {
        return new Arrivals(change, leaderOf(change.epoch()), ofVoters(change));
    }

    OptionalInt leaderOf(OptionalInt epoch) {
        return epoch.stream().filter(leaders::containsKey).map(known -> leaders.get(known).id()).findFirst();
    }

    /** A node that had got a new disk also logs the record, but the leader does not count it for the voter with its id. */
    private List<Witness> ofVoters(WrittenChange change) {
        Step<VoterSet> step = branch.state().voters().at(change.offset());
        List<Voter> voters = step.value().filter(set -> step.offset() == change.offset()).map(VoterSet::voters).orElse(List.of());
        return witnesses.stream().filter(witness -> witness.arrivalOf(change).stream().noneMatch(arrival -> voters.stream()
            .anyMatch(voter -> voter.id() == witness.node() && hadNewDisk(voter, arrival.latest())))).toList();
    }

    private boolean hadNewDisk(Voter voter, long time) {
        Series series = quorum.cluster().series();
        return series.of(voter.id()).stream().filter(copy -> series.isCurrent(copy.id().name()))
            .anyMatch(copy -> !VoterDisks.isOf(voter, copy.id()) && EmptiedVoters.formatted(copy) <= time);
    }
}
