package kraftaudit.replay.quorum.timing;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import kraftaudit.reader.event.Voter;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.LogClock;
import kraftaudit.replay.branch.Series;
import kraftaudit.replay.copy.Cause;
import kraftaudit.replay.copy.Step;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.replay.copy.traces.EmptiedVoters;
import kraftaudit.replay.copy.traces.RaftMessage;
import kraftaudit.replay.copy.traces.VoterDisks;
import kraftaudit.replay.lineage.Break;
import kraftaudit.replay.quorum.evidence.QuorumEvidence;
import kraftaudit.replay.quorum.sightings.CheckedZones;
import kraftaudit.replay.quorum.watermark.Acknowledgements;
import kraftaudit.replay.quorum.watermark.Bounds;
import kraftaudit.replay.quorum.watermark.ChangeVerdicts;
import kraftaudit.replay.quorum.watermark.CommitSign;
import kraftaudit.replay.quorum.watermark.Leader;
import kraftaudit.replay.quorum.watermark.Leaders;
import kraftaudit.replay.quorum.watermark.Stall;
import kraftaudit.replay.quorum.watermark.Watermarks;
import kraftaudit.replay.textlog.LogTime;
import kraftaudit.replay.textlog.NodeLog;

/**
 * What the records, the text logs and the settings show about the leaders of one branch and about their writes. A {@link Witness}
 * is the text log of one node.
 */
final class TimedEvidence {
    private final QuorumEvidence quorum;
    private final Branch branch;
    private final ChangeVerdicts verdicts;
    private final RecordTimes records;
    private final List<Witness> witnesses = new ArrayList<>();
    private final Map<Integer, Leader> leaders;
    private final Map<OptionalInt, FetchTimeout> timeouts = new ConcurrentHashMap<>();
    private final Map<OptionalInt, Long> thresholds = new ConcurrentHashMap<>();
    private final EpochWaits waits;

    TimedEvidence(QuorumEvidence quorum, Branch branch) {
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
                List<NodeLog.RaftLine> lines = sinceOtherLog(linesOfThisLog(log, clock));
                NextFetches nextFetches = new NextFetches(lines, cluster.series().of(node), branch, records);
                witnesses.add(new Witness(node, lines, branch, records, nextFetches));
            }
        }
        leaders = Leaders.all(quorum, branch);
        waits = new EpochWaits(quorum, branch, this);
    }

    /** A restore or a wipe takes back what was logged about the offsets that it undid. */
    private List<NodeLog.RaftLine> linesOfThisLog(NodeLog log, LogClock clock) {
        List<Break> breaks = quorum.generation().breaks().stream().filter(event -> event.kind() != Break.Kind.SPLIT)
            .toList();
        return CheckedZones.of(log, branch, clock).stream().filter(line -> line.message() instanceof RaftMessage.Break
            || breaks.stream().noneMatch(event -> isUndone(line, event))).toList();
    }

    /** A node that stepped down before this log had that election was leading another log, whose epochs have the same numbers. */
    private List<NodeLog.RaftLine> sinceOtherLog(List<NodeLog.RaftLine> lines) {
        for (int i = lines.size() - 1; i >= 0; i--) {
            LogTime time = lines.get(i).time();
            if (lines.get(i).message() instanceof RaftMessage.Left left && left.led() && time.utc().isPresent()
                && time.millis() + time.inexact() < records.electionOf(left.epoch()).orElse(Long.MIN_VALUE)) {
                return lines.subList(i + 1, lines.size());
            }
        }
        return lines;
    }

    private static boolean isUndone(NodeLog.RaftLine line, Break event) {
        long keptUntil = event.fork().map(Break.Fork::keptTime).orElse(-1L);
        return keptUntil < line.time().millis() && line.time().millis() < event.during().last();
    }

    RecordTimes records() {
        return records;
    }

    List<Witness> witnesses() {
        return Collections.unmodifiableList(witnesses);
    }

    boolean wasSeenCommitted(long offset, int epoch) {
        return witnesses.stream().anyMatch(witness -> witness.highestIn(epoch) > offset);
    }

    /** How far the leader of an epoch had committed in the end, by the lines of the nodes that had left it by a time. */
    long lastLoggedIn(int epoch, long by) {
        OptionalInt leader = leaderOf(OptionalInt.of(epoch));
        return witnesses.stream().mapToLong(witness -> witness.lastIn(epoch, by, leader.equals(OptionalInt.of(witness.node()))))
            .max().orElse(0);
    }

    boolean hasResigned(int epoch) {
        return witnesses.stream().flatMap(Witness::resignations)
            .anyMatch(line -> ((RaftMessage.Left) line.message()).epoch() == epoch);
    }

    OptionalLong resignedOnTime(int epoch) {
        long due = lastRecordOf(epoch) + timeoutOf(leaderOf(OptionalInt.of(epoch))).patience() + Bounds.SLOWEST_FETCH_MS;
        return witnesses.stream().flatMap(Witness::resignations)
            .filter(line -> ((RaftMessage.Left) line.message()).epoch() == epoch)
            .flatMapToLong(line -> line.time().utc().stream()).filter(time -> time <= due).min();
    }

    EpochWaits waits() {
        return waits;
    }

    WaitCoverage waitCoverage() {
        return new WaitCoverage(quorum, branch, this);
    }

    /** How far the copies of a node have this branch; 0 if it has none. */
    long copiedEndOf(OptionalInt node) {
        return node.stream().mapToObj(quorum.cluster().series()::of).flatMap(List::stream)
            .mapToLong(copy -> copy.held().sharedEnd(branch.held())).max().orElse(0);
    }

    /** The shortest wait that a leader logs, and that its reports vouch for. */
    long loggedWaitOf(OptionalInt leader) {
        return thresholds.computeIfAbsent(leader, first -> QuorumSetting.LOGGED_WAIT.of(quorum, leader.stream().boxed().toList())
            .reduce(QuorumSetting.LOGGED_WAIT.byDefault(), Math::max));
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
