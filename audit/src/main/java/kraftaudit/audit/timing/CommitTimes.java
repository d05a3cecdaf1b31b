package kraftaudit.audit.timing;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import kraftaudit.audit.analysis.Analysis;
import kraftaudit.audit.lineage.Generations;
import kraftaudit.audit.reconfiguration.CheckedZones;
import kraftaudit.audit.watermarks.ChangeVerdicts;
import kraftaudit.audit.watermarks.CommitSign;
import kraftaudit.audit.watermarks.Elected;
import kraftaudit.audit.watermarks.Leaders;
import kraftaudit.audit.watermarks.Stall;
import kraftaudit.audit.watermarks.Watermarks;
import kraftaudit.reader.event.Voter;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.LogClock;
import kraftaudit.replay.Proof;
import kraftaudit.replay.Series;
import kraftaudit.replay.cluster.LogLine;
import kraftaudit.replay.cluster.NodeLog;
import kraftaudit.replay.copy.Cause;
import kraftaudit.replay.copy.Step;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.replay.lineage.Break;
import kraftaudit.replay.traces.EmptiedVoters;
import kraftaudit.replay.traces.RaftMessage;
import kraftaudit.replay.traces.VoterDisks;

/**
 * What the records and the text logs of one branch show about the times of its commits. A {@link Witness} is the text log of one
 * node. {@link ChangeInterval} dates a voter change from this.
 */
public final class CommitTimes {
    private final Analysis analysis;
    private final Branch branch;
    private final ChangeVerdicts verdicts;
    private final RecordTimes records;
    private final List<Witness> witnesses = new ArrayList<>();
    private final Map<Integer, Elected> leaders;
    private final LeaderClocks clocks;
    /** By their end offsets. Each is the first one in the log that reaches so far. */
    private final NavigableMap<Long, Proof> firstProofs = new TreeMap<>();
    private final Map<WrittenChange, TookEffect> effects = new ConcurrentHashMap<>();

    private CommitTimes(Analysis analysis, Branch branch) {
        this.analysis = analysis;
        this.branch = branch;
        CaptureHistory cluster = analysis.cluster();
        LogClock clock = new LogClock(cluster, branch);
        verdicts = Watermarks.of(analysis, branch).verdicts();
        records = new RecordTimes(branch, clock);
        // Two quorums use the same epochs and offsets, so a line could be about either.
        for (NodeLog log : cluster.conflict() ? List.<NodeLog>of() : analysis.textLogs().nodes()) {
            if (log.nodeId().isPresent()) {
                int node = log.nodeId().getAsInt();
                List<NodeLog.RaftLine> lines = linesOfThisLog(log, clock);
                NextFetches nextFetches = new NextFetches(lines, cluster.series().of(node), branch, records);
                witnesses.add(new Witness(node, lines, branch, records, nextFetches));
            }
        }
        leaders = Leaders.all(analysis, branch);
        clocks = new LeaderClocks(cluster, branch, witnesses, epoch -> leaderOf(OptionalInt.of(epoch)));
        for (Proof proof : DatedProofs.of(branch).sorted(Comparator.comparingLong(Proof::shownAt)).toList()) {
            if (firstProofs.ceilingKey(proof.endOffset()) == null) {
                firstProofs.put(proof.endOffset(), proof);
            }
        }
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
    public TookEffect intervalOf(WrittenChange change) {
        return effects.computeIfAbsent(change, first -> new ChangeInterval(this, change).find());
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

    /** The earliest proof or logged high watermark that covers an offset. */
    Optional<Commit> firstCommitAbove(long offset) {
        Stream<Proof> own = Stream.ofNullable(firstProofs.higherEntry(offset)).map(Map.Entry::getValue);
        Stream<Commit> proven = Stream.concat(own, ofOtherBranches().filter(proof -> proof.endOffset() > offset))
            .map(Commit.ByRecord::new);
        Stream<Commit> logged = witnesses.stream().flatMap(witness -> witness.firstAbove(offset).stream());
        return Commit.earliest(Stream.concat(proven, logged));
    }

    boolean wasSeenCommitted(long offset, int epoch) {
        return witnesses.stream().anyMatch(witness -> witness.sawCommitted(offset, epoch));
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

    /** The last time at which its leader's text log shows that the change was not committed yet. */
    OptionalLong endOfStall(WrittenChange change) {
        return stepOf(change).flatMap(step -> verdicts.of(step.cause(), step.value().orElseThrow()).stall()).stream()
            .mapToLong(Stall::until).findFirst();
    }

    Optional<CommitSign.Acknowledged> acknowledgementsOf(WrittenChange change) {
        return stepOf(change)
            .flatMap(step -> verdicts.acknowledged(step.cause(), step.value().orElseThrow(), leaderOf(change.epoch())));
    }

    /** Empty unless this branch has the record of the change. */
    private Optional<Step<VoterSet>> stepOf(WrittenChange change) {
        return Optional.of(branch.state().voters().at(change.offset())).filter(step -> step.offset() == change.offset()
            && step.cause().kind() == Cause.Kind.RECORD && change.epoch().equals(OptionalInt.of(step.cause().epoch()))
            && step.value().isPresent());
    }

    FetchTimeout timeoutOf(WrittenChange change) {
        return FetchTimeout.of(analysis, leaderOf(change.epoch()), change.voters());
    }

    Arrivals arrivalsOf(WrittenChange change) {
        return new Arrivals(change, leaderOf(change.epoch()), ofVoters(change));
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
            .anyMatch(copy -> !VoterDisks.isOf(voter, copy.id()) && EmptiedVoters.formatted(copy) < time);
    }
}
