package kraftaudit.audit.timing;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import kraftaudit.audit.analysis.Analysis;
import kraftaudit.audit.lineage.Generations;
import kraftaudit.audit.reconfiguration.CheckedZones;
import kraftaudit.audit.watermarks.Elected;
import kraftaudit.audit.watermarks.Leaders;
import kraftaudit.audit.watermarks.Stall;
import kraftaudit.audit.watermarks.Watermarks;
import kraftaudit.reader.event.RecordAt;
import kraftaudit.reader.event.Voter;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.LogClock;
import kraftaudit.replay.Proof;
import kraftaudit.replay.Series;
import kraftaudit.replay.cluster.NodeLog;
import kraftaudit.replay.copy.Step;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.replay.lineage.Break;
import kraftaudit.replay.lineage.Standings;
import kraftaudit.replay.traces.EmptiedVoters;
import kraftaudit.replay.traces.RaftMessage;

/**
 * Dates the commits of one branch.
 *
 * <p>A voter change cannot take effect before it is written, during a stall, or before a majority of the new voters has it.
 * It has taken effect by the earliest of these: a later record that proves it, a logged high watermark above it, the fetches
 * after a majority has logged it, and the time at which its leader would have resigned without a majority.
 *
 * <p>A {@link Witness} is the text log of one node, and {@link Arrivals} says when the new voters logged a record.
 */
public final class CommitTimes {
    /** A fetch that was already waiting can extend the leader's time once more. */
    private static final long LAST_FETCH_MS = 1000;

    private final Analysis analysis;
    private final Branch branch;
    private final RecordTimes records;
    private final List<Witness> witnesses = new ArrayList<>();
    private final Map<Integer, Elected> leaders;
    private final LeaderClocks clocks;
    private final Map<WrittenChange, TookEffect> effects = new ConcurrentHashMap<>();

    private CommitTimes(Analysis analysis, Branch branch) {
        this.analysis = analysis;
        this.branch = branch;
        CaptureHistory cluster = analysis.cluster();
        LogClock clock = new LogClock(cluster, branch);
        records = new RecordTimes(branch, clock);
        // Two quorums use the same epochs and offsets, so a line could be about either.
        for (NodeLog log : cluster.conflict() ? List.<NodeLog>of() : analysis.textLogs().nodes()) {
            log.nodeId().ifPresent(node -> witnesses.add(new Witness(node, linesOfThisLog(log, clock), branch, records)));
        }
        leaders = Leaders.all(analysis, branch);
        clocks = new LeaderClocks(cluster, branch, witnesses, epoch -> leaderOf(OptionalInt.of(epoch)));
    }

    /** Worked out once for each branch. */
    public static CommitTimes of(Analysis analysis, Branch branch) {
        record ByBranch(Map<Branch, CommitTimes> times) {
        }
        return analysis.derived(ByBranch.class, whole -> new ByBranch(new ConcurrentHashMap<>())).times()
            .computeIfAbsent(branch, first -> new CommitTimes(analysis.whole(), branch));
    }

    /** A restore or a wipe takes back what was logged about the offsets that it undid. */
    private List<NodeLog.RaftLine> linesOfThisLog(NodeLog log, LogClock clock) {
        List<Break> breaks = Generations.of(analysis).breaks().stream().filter(event -> event.kind() != Break.Kind.SPLIT)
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

    /** The highest high watermark that the records until a time prove, when the log had this end. */
    public Optional<Commit> provenBy(long time, long logEnd) {
        Stream<Proof> own = DatedProofs.of(branch).filter(proof -> proof.shownAt() < logEnd);
        return Stream.concat(own, ofOtherBranches()).filter(proof -> proof.timestamp() <= time)
            .filter(proof -> proof.endOffset() <= logEnd).max(Comparator.comparingLong(Proof::endOffset))
            .map(Commit.ByRecord::new);
    }

    private Stream<Proof> ofOtherBranches() {
        return analysis.cluster().branches().stream().filter(other -> branch.isMain() && !other.isMain())
            .flatMap(DatedProofs::beforeFork);
    }

    /** The highest high watermark that a node had logged by a time, when the log had this end. */
    public Optional<Commit> loggedBy(long time, long logEnd) {
        return witnesses.stream().flatMap(witness -> witness.highestBy(time, logEnd).stream())
            .max(Comparator.comparingLong(Commit::highWatermark));
    }

    /** When a change took effect, provided that it was committed. */
    public TookEffect of(WrittenChange change) {
        return effects.computeIfAbsent(change, this::date);
    }

    private TookEffect date(WrittenChange change) {
        Optional<Commit> seen = earliest(Stream.concat(firstProof(change).stream(),
            witnesses.stream().flatMap(witness -> witness.firstAbove(change.offset()).stream())));
        if (change.time().isEmpty()) {
            return widened(records.at(lastHeldBelow(change.offset())), seen, false);
        }
        Arrivals arrivals = new Arrivals(change, leaderOf(change.epoch()), ofVoters(change));
        long start = earliestStart(change, arrivals, seen);
        Optional<Commit> end = earliest(Stream.concat(seen.stream(), inferredCommits(change, arrivals, start)));
        long from = Math.min(start, end.map(Commit::time).orElse(start));
        return widened(OptionalLong.of(from), end, start > change.time().getAsLong());
    }

    /** When the change was written, or later if it had to wait for a majority or for the next leader. */
    private long earliestStart(WrittenChange change, Arrivals arrivals, Optional<Commit> seen) {
        long written = change.time().orElseThrow();
        long heldUpUntil = Math.max(arrivals.earliestMajority(), endOfStall(change).orElse(written));
        // What a node has seen committed overrules what the others seem to have lacked.
        return seen.filter(commit -> commit.time() < heldUpUntil).isPresent() ? written : heldUpUntil;
    }

    /** The commits that no node shows, but that follow from a majority's lines or from the leader's timeout. */
    private Stream<Commit> inferredCommits(WrittenChange change, Arrivals arrivals, long start) {
        FetchTimeout timeout = FetchTimeout.of(analysis, leaderOf(change.epoch()), change.voters());
        Optional<Commit> byMajority = arrivals.commit(time -> stillLed(change, time, timeout));
        Optional<Commit> byTimeout = outlastedTimeout(change, Math.max(start, arrivals.earliestLoggedMajority()), timeout);
        return Stream.concat(byMajority.stream(), byTimeout.stream()).filter(commit -> commit.time() >= start);
    }

    private TookEffect widened(OptionalLong from, Optional<Commit> by, boolean wasHeldUp) {
        Skew skew = LongStream.concat(from.stream(), by.stream().mapToLong(Commit::time)).mapToObj(clocks::at)
            .reduce(Skew.NONE, Skew::orWider);
        return new TookEffect(from.stream().map(time -> time - skew.ahead()).findFirst(), by, wasHeldUp, skew);
    }

    private static Optional<Commit> earliest(Stream<Commit> commits) {
        return commits.min(Comparator.comparingLong(Commit::time).thenComparing(Commit::basis));
    }

    private Optional<Commit> firstProof(WrittenChange change) {
        Predicate<Proof> provesIt = proof -> proof.endOffset() > change.offset();
        Optional<Proof> own = DatedProofs.of(branch).filter(provesIt).min(Comparator.comparingLong(Proof::shownAt));
        return earliest(Stream.concat(own.stream(), ofOtherBranches().filter(provesIt)).map(Commit.ByRecord::new));
    }

    private long lastHeldBelow(long offset) {
        boolean hasEarlier = !branch.held().isEmpty() && branch.held().startOffset() < offset;
        return hasEarlier ? Math.min(offset, branch.held().endBelow(offset)) - 1 : -1;
    }

    private OptionalLong endOfStall(WrittenChange change) {
        return Watermarks.of(analysis, branch).stallAt(change.offset() + 1).flatMap(Stall::nextElection).stream()
            .mapToLong(RecordAt::timestamp).findFirst();
    }

    private OptionalInt leaderOf(OptionalInt epoch) {
        return epoch.stream().filter(leaders::containsKey).map(known -> leaders.get(known).id()).findFirst();
    }

    /** A node that had got a new disk also logs the record, but the leader does not count it for the voter with its id. */
    private List<Witness> ofVoters(WrittenChange change) {
        Step<VoterSet> step = branch.state().voters().at(change.offset());
        List<Integer> replaced = step.value().filter(set -> step.offset() == change.offset()).stream()
            .flatMap(set -> set.voters().stream()).filter(voter -> hadNewDisk(voter, change.time().orElseThrow()))
            .map(Voter::id).toList();
        return witnesses.stream().filter(witness -> !replaced.contains(witness.node())).toList();
    }

    private boolean hadNewDisk(Voter voter, long time) {
        Series series = analysis.cluster().series();
        return series.of(voter.id()).stream().filter(copy -> series.isCurrent(copy.id().name()))
            .anyMatch(copy -> !Standings.isOf(voter, copy) && EmptiedVoters.formatted(copy) < time);
    }

    /**
     * A follower can fail between its line and its next fetch, and the leader then goes on for one more timeout. So a leader that
     * was replaced has to have outlasted that, unless a node saw it commit the record.
     */
    private boolean stillLed(WrittenChange change, long time, FetchTimeout timeout) {
        int epoch = change.epoch().orElse(-1);
        boolean wasReplaced = branch.held().lastEpoch().orElse(epoch) > epoch;
        return records.lastOf(epoch).orElse(-1) > time + (wasReplaced ? timeout.patience() : 0)
            || witnesses.stream().anyMatch(witness -> witness.sawCommitted(change.offset(), epoch));
    }

    private Optional<Commit> outlastedTimeout(WrittenChange change, long since, FetchTimeout timeout) {
        long wouldResign = since + timeout.patience();
        boolean wentOn = records.lastOf(change.epoch().orElse(-1)).orElse(-1) > wouldResign + LAST_FETCH_MS;
        return wentOn ? Optional.of(new Commit.ByTimeout(change.offset() + 1, wouldResign, timeout)) : Optional.empty();
    }
}
