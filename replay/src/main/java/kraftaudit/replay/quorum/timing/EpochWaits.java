package kraftaudit.replay.quorum.timing;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import kraftaudit.replay.Branch;
import kraftaudit.replay.LogPieces;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.quorum.evidence.QuorumEvidence;
import kraftaudit.replay.quorum.evidence.Registrations;
import kraftaudit.replay.quorum.sightings.CheckedZones;
import kraftaudit.replay.quorum.watermark.Bounds;
import kraftaudit.replay.quorum.watermark.Waits;
import kraftaudit.replay.quorum.watermark.Waits.Wait;

/** Collects the {@link Waits} of each leader of a branch: those that it logged, and those that other files cannot rule out. */
final class EpochWaits {
    /** A busy controller writes a line this long after it has timed the event. */
    private static final long LATE_LINE_MS = 500;

    private final QuorumEvidence quorum;
    private final CommitTimes evidence;
    private final RecordTimes records;
    private final Map<Integer, List<LogPieces.Piece>> pieces;
    private final long fetchBytes;
    private final Map<Integer, LoggedWaits> logs = new HashMap<>();
    private final StuckFollowers followers = new StuckFollowers();
    private final Map<Integer, Waits> backlogs = new ConcurrentHashMap<>();
    private final Map<Integer, Waits> possible = new ConcurrentHashMap<>();

    EpochWaits(QuorumEvidence quorum, Branch branch, CommitTimes evidence, RecordTimes records, List<Witness> witnesses) {
        this.quorum = quorum;
        this.evidence = evidence;
        this.records = records;
        pieces = LogPieces.of(quorum.cluster(), branch).stream().collect(Collectors.groupingBy(piece -> piece.run().epoch()));
        fetchBytes = QuorumSetting.FETCH_BYTES.ofControllers(quorum).min().orElse(QuorumSetting.FETCH_BYTES.byDefault());
        for (Witness witness : witnesses) {
            followers.read(witness.node(), witness.lines());
            logs.put(witness.node(), new LoggedWaits(quorum.textLogs().ofNode(witness.node()).stream()
                .flatMap(log -> CheckedZones.ofController(log, branch, records.clock()).stream()).toList()));
        }
        quorum.cluster().copies().stream().filter(copy -> !logs.containsKey(copy.id().nodeId().orElse(-1)))
            .forEach(copy -> readQuorumState(copy, branch));
    }

    /** With the default timeout, a follower that gets no answers does not keep its leader. */
    private void readQuorumState(CopyHistory copy, Branch branch) {
        int epoch = copy.held().lastEpoch().orElse(-1);
        int node = copy.id().nodeId().orElse(-1);
        boolean isFollower = !evidence.leaderOf(OptionalInt.of(epoch)).equals(OptionalInt.of(node))
            && branch.lastVoters().filter(set -> set.hasId(node)).isPresent();
        if (isFollower && pieces.containsKey(epoch) && timeout(epoch) > QuorumSetting.FETCH_TIMEOUT.byDefault()) {
            followers.read(copy, began(epoch), timeout(epoch), Registrations.of(quorum).all().stream()
                .filter(one -> one.node() == node).map(one -> one.at().timestamp()).toList());
        }
    }

    /** The text log of an epoch's leader. */
    LoggedWaits logOf(int epoch) {
        return logs.getOrDefault(evidence.leaderOf(OptionalInt.of(epoch)).orElse(-1), new LoggedWaits(List.of()));
    }

    /** The waits that the leader logged, from the earliest time at which each can have begun. */
    List<Wait> logged(int epoch) {
        return asLogged(epoch).stream().map(wait -> new Wait(wait.from() - LATE_LINE_MS, wait.until())).toList();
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

    /** All waits that there may have been. */
    Waits possible(int epoch) {
        return possible.computeIfAbsent(epoch, this::findPossible);
    }

    private Waits findPossible(int epoch) {
        long timeout = timeout(epoch);
        List<Wait> waits = new ArrayList<>(logged(epoch));
        // A wait is only logged when it ends. It began after the report before the idle one, and can last until the next.
        idle(epoch).forEach(idle -> waits.add(new Wait(idle.from() - LoggedWaits.USUAL_PERIOD_MS,
            idle.until() + LoggedWaits.USUAL_PERIOD_MS)));
        waits.addAll(new Waits(hints(epoch).stream().map(hint -> hint.asWait(timeout)).toList()).joined());
        waits.addAll(backlog(epoch).all());
        return new Waits(waits);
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
