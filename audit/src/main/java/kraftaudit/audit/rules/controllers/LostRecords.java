package kraftaudit.audit.rules.controllers;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.reader.event.Event;
import kraftaudit.reader.event.VoterKey;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.LogClock;
import kraftaudit.replay.account.nodes.Term;
import kraftaudit.replay.copy.traces.EmptiedVoters;
import kraftaudit.replay.plan.members.Ids;
import kraftaudit.replay.quorum.changes.QuorumChange;
import kraftaudit.replay.quorum.changes.QuorumChanges;
import kraftaudit.replay.quorum.watermark.Leader;
import kraftaudit.replay.quorum.watermark.Leaders;

/**
 * Finds out who missed the records that a quorum lost.
 *
 * <p>A voter only votes for a candidate whose log is at least as up to date as its own (KafkaRaftClient.handleVoteRequest). So
 * the voters that the next LeaderChange record names had none of the lost records. Where a copy ends is no evidence, because it
 * can have been taken earlier.
 */
public final class LostRecords {
    /** An idle leader writes every 500 ms, and a healthy follower has each record before the next is written. */
    private static final long LAG_MS = 1_000;

    private final Analysis analysis;
    private final CaptureHistory cluster;
    private final Map<Integer, LostTail> tails = new TreeMap<>();
    private final List<Shortfall> shortfalls = new ArrayList<>();

    private LostRecords(Analysis analysis) {
        this.analysis = analysis;
        cluster = analysis.cluster();
        List<QuorumChange> lost = QuorumChanges.of(analysis.quorum()).all().stream()
            .filter(change -> change.isLost() && !change.after().isEmpty()).toList();
        if (!cluster.conflict() && (!lost.isEmpty() || cluster.branches().size() > 1)) {
            findTails(lost.stream().collect(Collectors.groupingBy(this::epochOf)));
        }
        for (QuorumChange change : lost) {
            Optional<LostTail> tail = tailOf(epochOf(change)).filter(one -> one.offset() <= change.offset().orElseThrow());
            shortfalls.add(new Shortfall(change, holders(change), tail));
        }
    }

    /** Worked out once for each analysis. */
    public static LostRecords of(Analysis analysis) {
        return analysis.derived(LostRecords.class, LostRecords::new);
    }

    List<LostTail> tails() {
        return List.copyOf(tails.values());
    }

    public Optional<LostTail> tailOf(int epoch) {
        return Optional.ofNullable(tails.get(epoch));
    }

    /** One for each lost voter change. */
    public List<Shortfall> shortfalls() {
        return List.copyOf(shortfalls);
    }

    /** Empty unless the change was lost. */
    public Optional<Shortfall> shortfallOf(QuorumChange change) {
        return shortfalls.stream().filter(one -> one.change().equals(change)).findFirst();
    }

    /** Negative if it is unknown. */
    private int epochOf(QuorumChange change) {
        return change.epoch().orElseGet(() -> change.line().map(line -> EpochLines.epochAt(analysis.textLogs(), line).orElse(-1))
            .orElse(-1));
    }

    private void findTails(Map<Integer, List<QuorumChange>> lostByEpoch) {
        Branch main = cluster.main().orElseThrow();
        try {
            for (Event.LeaderChange election : main.state().elections().toList()) {
                OptionalInt epoch = main.held().epochAt(election.at().offset() - 1);
                if (epoch.isPresent() && epoch.getAsInt() < election.at().epoch()) {
                    findTail(epoch.getAsInt(), election, lostByEpoch.getOrDefault(epoch.getAsInt(), List.of()));
                }
            }
        } catch (IOException unreadable) {
            // The rules about files report that, and who missed the records stays unknown.
            tails.clear();
        }
    }

    private void findTail(int epoch, Event.LeaderChange election, List<QuorumChange> changes) throws IOException {
        long offset = election.at().offset();
        if (changes.isEmpty() && copiesWith(offset, epoch).isEmpty()) {
            return;
        }
        long elected = election.at().timestamp();
        long lastKept = new LogClock(cluster, cluster.main().orElseThrow()).timeAt(offset - 1);
        NavigableMap<Long, Long> written = timesOfLostRecords(epoch, offset, changes);
        // A frozen leader can write more records when it wakes, long after it was replaced.
        written.values().removeIf(time -> time < lastKept || time >= elected);
        List<EpochLines> logs = EpochLines.of(analysis.textLogs(), epoch);
        List<Integer> holders = changes.stream().map(this::holders)
            .reduce(Ids.union(copiesWith(offset, epoch), nodes(logs, log -> log.truncatedAt(offset))), Ids::union);
        List<Integer> electors = election.grantingVoters().stream().map(VoterKey::id).toList();
        List<Integer> unchanged = Ids.common(election.voters().stream().map(VoterKey::id).toList(),
            nodes(logs, log -> log.hadNothingFrom(offset)));
        // A voter that came back with an empty disk can have had the records.
        List<Integer> emptied = EmptiedVoters.since(lastKept, Optional.empty(), Optional.of(election), cluster.copies());
        List<Integer> leader = leaderOf(epoch);
        tails.put(epoch, new LostTail(epoch, leader.stream().mapToInt(id -> id).findFirst(), offset, lastKept,
            written.isEmpty() ? -1 : written.firstEntry().getValue(), elected,
            Ids.minus(Ids.union(electors, unchanged), Ids.union(Ids.union(holders, leader), emptied)),
            Ids.common(Ids.minus(holders, leader), Nodes.of(analysis).controllers()), isLong(written, offset, lastKept)));
    }

    /** By offset: the first and the last that each copy holds, and the voter changes. */
    private NavigableMap<Long, Long> timesOfLostRecords(int epoch, long offset, List<QuorumChange> changes)
        throws IOException {
        NavigableMap<Long, Long> written = new TreeMap<>();
        changes.forEach(change -> change.timestamp().ifPresent(time -> written.put(change.offset().orElseThrow(), time)));
        for (Branch branch : cluster.branches()) {
            if (branch.held().has(offset, epoch)) {
                LogClock clock = new LogClock(cluster, branch);
                long last = branch.held().endOfEpoch(epoch, Long.MAX_VALUE - 1) - 1;
                written.put(offset, clock.timeAt(offset));
                written.put(last, clock.timeAt(last));
            }
        }
        return written;
    }

    /** If the first lost record has no time, only a leader that writes when idle is known to have written it at once. */
    private boolean isLong(NavigableMap<Long, Long> written, long offset, long lastKept) {
        if (written.isEmpty()) {
            return false;
        }
        boolean followsAtOnce = !written.containsKey(offset) && analysis.absences().terms().stream().anyMatch(Term::paced);
        return written.lastEntry().getValue() - (followsAtOnce ? lastKept : written.firstEntry().getValue()) >= LAG_MS;
    }

    private List<Integer> holders(QuorumChange change) {
        long offset = change.offset().orElseThrow();
        int epoch = epochOf(change);
        if (epoch < 0) {
            return List.of();
        }
        List<Integer> logged = nodes(EpochLines.of(analysis.textLogs(), epoch), log -> log.readVotersAt(offset));
        return Ids.union(Ids.union(copiesWith(offset, epoch), logged), leaderOf(epoch));
    }

    private List<Integer> leaderOf(int epoch) {
        return Leaders.of(cluster, cluster.main().orElseThrow(), epoch).map(Leader::id).stream().toList();
    }

    private List<Integer> copiesWith(long offset, int epoch) {
        return cluster.copies().stream().filter(copy -> copy.held().has(offset, epoch))
            .flatMapToInt(copy -> copy.id().nodeId().stream()).boxed().toList();
    }

    private static List<Integer> nodes(List<EpochLines> logs, Predicate<EpochLines> wanted) {
        return logs.stream().filter(wanted).map(EpochLines::node).toList();
    }
}
