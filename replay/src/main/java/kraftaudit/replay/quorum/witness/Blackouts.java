package kraftaudit.replay.quorum.witness;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import kraftaudit.reader.event.VoterKey;
import kraftaudit.replay.Branch;
import kraftaudit.replay.cluster.Ending;
import kraftaudit.replay.cluster.KafkaProcess;
import kraftaudit.replay.cluster.NodeLog;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.nodes.Interval;
import kraftaudit.replay.order.CopyDates;
import kraftaudit.replay.quorum.evidence.QuorumEvidence;
import kraftaudit.replay.traces.RaftMessage;

/**
 * Finds the pauses of the log that are long enough for a restore, and a {@link Witness} for each. If all machines go back to
 * backups, their files show nothing but such a pause. That includes their text logs.
 *
 * <p>A gap between the copies is a pause too, because a restored or wiped log can reach the same epoch again. That only matters
 * for a static quorum with one epoch on both sides. The voters of any other gap are unknown anyway.
 */
public final class Blackouts {
    /** Kafka cannot be started, commit something, be restored and be started again in less than this. */
    private static final long TWO_STARTS_MS = 10_000;
    /** A node that finds another log than its own halts within this time. */
    private static final long HALTS_WITHIN_MS = 10_000;

    /** The clocks of two nodes may differ by this much. It is too short to stop, restore and start a quorum. */
    private static final long CLOCKS_DIFFER_MS = 5_000;

    private final QuorumEvidence quorum;
    private final Branch main;
    private final Collected collected = new Collected();

    private Blackouts(QuorumEvidence quorum, Branch main) {
        this.quorum = quorum;
        this.main = main;
    }

    /** The oldest first. A pause in which the copies show a restore, a wipe or a split hides nothing, and is left out. */
    public static List<RiskyMoment.Blackout> of(QuorumEvidence quorum) {
        record Found(List<RiskyMoment.Blackout> all) {
        }
        return quorum.derived(Found.class, self -> new Found(self.cluster().main()
            .map(main -> new Blackouts(self, main).all()).orElse(List.of()))).all();
    }

    private List<RiskyMoment.Blackout> all() {
        List<Handover> pauses = Handover.all(quorum.cluster(), main).stream()
            .filter(handover -> !handover.isGap() || isStaticAfter(handover))
            .filter(handover -> !handover.isShorterThan(TWO_STARTS_MS) && !isExplained(handover.pause())).toList();
        if (pauses.isEmpty()) {
            return List.of();
        }
        RegisteredProcesses registered = new RegisteredProcesses(quorum, main);
        return pauses.stream().map(pause -> new RiskyMoment.Blackout(pause, witnessOf(pause, registered))).toList();
    }

    private boolean isStaticAfter(Handover gap) {
        return main.state().kraftVersion().at(gap.offset()).value().orElse(0) == 0;
    }

    private boolean isExplained(Interval time) {
        return quorum.lineage().breaks().stream().anyMatch(event -> event.during().overlaps(time));
    }

    private Optional<Witness> witnessOf(Handover pause, RegisteredProcesses registered) {
        if (registered.anyRanThrough(pause) || quorum.textLogs().nodes().stream().anyMatch(node -> ranThrough(node, pause))) {
            return Optional.of(Witness.RUNNING_NODE);
        }
        return Optional.of(Witness.WATCHED_LOGS).filter(witness -> wasMajorityWatched(pause));
    }

    // ---- a text log of a node that kept running ----

    /** A node that joined the new epoch before it began was in another one with that number, which a restore has undone. */
    private static boolean ranThrough(NodeLog node, Handover pause) {
        long since = pause.pause().first();
        OptionalLong joined = node.raftLines().stream().filter(line -> !line.mayBeForged() && enters(line, pause.newEpoch()))
            .flatMapToLong(line -> line.time().utc().stream()).filter(at -> at >= since).min();
        return joined.isPresent() && joined.getAsLong() >= pause.pause().last() - CLOCKS_DIFFER_MS
            && node.processes().stream().anyMatch(process -> wentOn(process, since, joined.getAsLong()));
    }

    private static boolean enters(NodeLog.RaftLine line, int epoch) {
        return line.message() instanceof RaftMessage.Entered entered && entered.epoch() >= epoch;
    }

    private static boolean wentOn(KafkaProcess process, long since, long joined) {
        long last = process.last().utc().orElse(-1);
        boolean halted = process.ending().filter(Ending::isFailure).isPresent() && last < joined + HALTS_WITHIN_MS;
        return process.first().utc().orElse(Long.MAX_VALUE) <= since && last >= joined && !halted;
    }

    // ---- collectors and dated copies ----

    /** Whatever was committed during the pause was on a majority of the voters, so it takes a majority to rule that out. */
    private boolean wasMajorityWatched(Handover pause) {
        List<VoterKey> voters = pause.election().stream().flatMap(election -> election.voters().stream()).toList();
        return 2 * voters.stream().filter(voter -> wasWatched(voter.id(), pause)).count() > voters.size();
    }

    private boolean wasWatched(int node, Handover pause) {
        List<CopyHistory> copies = quorum.cluster().series().of(node).stream().filter(this::isOnMain).toList();
        return collected.watchedThroughout(copies, pause) || copies.stream().filter(CopyDates::isDisk)
            .anyMatch(copy -> wasTakenJustBeforeEnd(CopyDates.of(copy), pause));
    }

    private boolean isOnMain(CopyHistory copy) {
        return copy.held().divergence(main.held()).isEmpty();
    }

    /** A copy from earlier in the pause can be the very backup that was restored later. */
    private static boolean wasTakenJustBeforeEnd(CopyDates copy, Handover pause) {
        long taken = copy.noted().map(Instant::toEpochMilli).orElse(-1L);
        return copy.copy().held().endOffset() <= pause.offset() && taken < pause.began() && pause.began() - taken < TWO_STARTS_MS;
    }
}
