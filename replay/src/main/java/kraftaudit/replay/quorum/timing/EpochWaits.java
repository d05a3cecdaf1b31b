package kraftaudit.replay.quorum.timing;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.reader.capture.FileKind;
import kraftaudit.replay.Branch;
import kraftaudit.replay.LeaderLists;
import kraftaudit.replay.LogPieces;
import kraftaudit.replay.copy.Cause;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.replay.copy.order.CopyDates;
import kraftaudit.replay.quorum.evidence.QuorumEvidence;
import kraftaudit.replay.quorum.evidence.Registrations;
import kraftaudit.replay.quorum.sightings.CheckedZones;
import kraftaudit.replay.quorum.watermark.Bounds;
import kraftaudit.replay.quorum.watermark.Waits;
import kraftaudit.replay.quorum.watermark.Waits.Wait;

/** Collects the {@link Waits} that each leader of a branch logged, and what other files show about their causes. */
final class EpochWaits {
    /** A node that has started registers within this time. */
    private static final long REGISTERS_WITHIN_MS = 30_000;

    private final QuorumEvidence quorum;
    private final TimedEvidence evidence;
    private final RecordTimes records;
    private final Map<Integer, List<LogPieces.Piece>> pieces;
    private final long fetchBytes;
    private final Map<Integer, LoggedWaits> logs = new HashMap<>();
    private final StuckFollowers followers = new StuckFollowers();
    private final Map<Integer, Waits> backlogs = new ConcurrentHashMap<>();

    EpochWaits(QuorumEvidence quorum, Branch branch, TimedEvidence evidence) {
        this.quorum = quorum;
        this.evidence = evidence;
        records = evidence.records();
        pieces = LogPieces.of(quorum.cluster(), branch).stream().collect(Collectors.groupingBy(piece -> piece.run().epoch()));
        fetchBytes = QuorumSetting.FETCH_BYTES.ofControllers(quorum).min().orElse(QuorumSetting.FETCH_BYTES.byDefault());
        for (Witness witness : evidence.witnesses()) {
            followers.read(witness.node(), witness.lines());
            logs.put(witness.node(), new LoggedWaits(quorum.textLogs().ofNode(witness.node()).stream()
                .flatMap(log -> CheckedZones.ofController(log, branch, records.clock()).stream()).toList()));
        }
        int last = branch.held().lastEpoch().orElse(-1);
        // With the default timeout, a follower that gets no answers does not keep its leader.
        if (pieces.containsKey(last) && timeout(last) > QuorumSetting.FETCH_TIMEOUT.byDefault()) {
            branch.lastVoters().ifPresent(voters -> readQuorumStates(branch, voters, last));
        }
    }

    /**
     * Without its text log, a follower's return to its leader only shows in the time of its quorum-state. That means nothing if a
     * majority has never left.
     */
    private void readQuorumStates(Branch branch, VoterSet voters, int epoch) {
        OptionalInt leader = evidence.leaderOf(OptionalInt.of(epoch));
        long elected = began(epoch) + timeout(epoch);
        Map<CopyHistory, Long> written = new HashMap<>();
        voters.voters().stream().filter(voter -> !leader.equals(OptionalInt.of(voter.id())))
            .flatMap(voter -> quorum.cluster().series().copiesOf(voter).stream())
            .filter(copy -> copy.held().lastEpoch().equals(OptionalInt.of(epoch)))
            .forEach(copy -> LeaderLists.quorumStateWritten(copy).ifPresent(time -> written.put(copy, time)));
        written.forEach((copy, time) -> {
            long steady = written.keySet().stream().filter(other -> written.get(other) <= elected
                && CopyDates.lastWritten(other).orElse(0) > time).count() + leader.stream().filter(voters::hasId).count();
            int node = copy.id().nodeId().orElse(-1);
            boolean hasReturned = time > elected && !logs.containsKey(node) && !restartedAt(copy, time);
            if (hasReturned && steady < voters.majority() && !wasAddedAfter(branch, node, time)) {
                followers.add(epoch, new StuckFollowers.Hint(node, StuckFollowers.Sign.TIMED_OUT, began(epoch), time));
            }
        });
    }

    /** No commit waits for an observer, so it does not matter what a node did before it first became a voter. */
    private static boolean wasAddedAfter(Branch branch, int node, long time) {
        return branch.state().voters().steps().stream().filter(step -> step.value().filter(set -> set.hasId(node)).isPresent())
            .findFirst().filter(first -> first.cause().kind() == Cause.Kind.RECORD && first.cause().timestamp() > time)
            .isPresent();
    }

    /** A start rewrites quorum-state too. The node then registers, and has a producer snapshot of where its log had ended. */
    private boolean restartedAt(CopyHistory copy, long time) {
        Set<Long> rolls = copy.scan().segments().stream().flatMap(scan -> scan.file().offset().stream().boxed())
            .collect(Collectors.toSet());
        int epoch = copy.held().lastEpoch().orElseThrow();
        return copy.scan().directory().files().stream().filter(file -> file.kind() == FileKind.PRODUCER_SNAPSHOT)
            .flatMapToLong(file -> file.offset().stream()).filter(end -> !rolls.contains(end))
            .anyMatch(end -> records.at(end - 1).orElse(Long.MAX_VALUE) <= time && records.at(end).orElse(0) >= began(epoch))
            || Registrations.of(quorum).all().stream().anyMatch(one -> copy.id().nodeId().equals(OptionalInt.of(one.node()))
            && Math.abs(one.at().timestamp() - time) <= REGISTERS_WITHIN_MS);
    }

    /** The text log of an epoch's leader. */
    LoggedWaits logOf(int epoch) {
        return logs.getOrDefault(evidence.leaderOf(OptionalInt.of(epoch)).orElse(-1), new LoggedWaits(List.of()));
    }

    /** The waits that the leader logged, from the earliest time at which each can have begun. */
    List<Wait> logged(int epoch) {
        return asLogged(epoch).stream().map(wait -> new Wait(wait.from() - LoggedWaits.LATE_LINE_MS, wait.until()))
            .toList();
    }

    /** The same with the durations that the lines give. */
    List<Wait> asLogged(int epoch) {
        return pieces.containsKey(epoch) ? logOf(epoch).ended(began(epoch), lastWrite(epoch)) : List.of();
    }

    /** The times in which the leader completed nothing, although it was active. */
    List<Wait> idle(int epoch) {
        return pieces.containsKey(epoch) ? logOf(epoch).idle(began(epoch), lastWrite(epoch)) : List.of();
    }

    List<StuckFollowers.Hint> hints(int epoch) {
        return followers.of(epoch);
    }

    /** The logged waits, with those that the leader's reports show before they have ended. */
    Waits reported(int epoch) {
        // An idle time can last until the next report.
        return new Waits(Stream.concat(logged(epoch).stream(),
            idle(epoch).stream().map(idle -> new Wait(idle.from(), idle.until() + LoggedWaits.USUAL_PERIOD_MS))).toList());
    }

    /** The waits that the size of the batches allows. */
    Waits backlog(int epoch) {
        return backlogs.computeIfAbsent(epoch,
            first -> new Waits(Backlog.of(pieces.getOrDefault(epoch, List.of()), fetchBytes, timeout(epoch))));
    }

    /** Whether writes from well before a time were, or may have been, still waiting well after it. */
    boolean wasBehind(int epoch, long time) {
        Waits waits = asLogged(epoch).isEmpty() ? backlog(epoch) : new Waits(asLogged(epoch));
        return waits.overAt(time + Bounds.SLOWEST_FETCH_MS) < time - Bounds.SLOWEST_FETCH_MS;
    }

    long timeout(int epoch) {
        return evidence.timeoutOf(evidence.leaderOf(OptionalInt.of(epoch))).likely();
    }

    /** The time of the first copied record of an epoch that has one. */
    private long began(int epoch) {
        return pieces.get(epoch).get(0).run().firstBatch().timestamp();
    }

    private long lastWrite(int epoch) {
        return records.lastOf(epoch).orElse(began(epoch));
    }
}
