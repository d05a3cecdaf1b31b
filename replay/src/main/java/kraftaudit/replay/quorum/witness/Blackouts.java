package kraftaudit.replay.quorum.witness;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.reader.event.VoterKey;
import kraftaudit.replay.Branch;
import kraftaudit.replay.account.nodes.Interval;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.order.CopyDates;
import kraftaudit.replay.quorum.evidence.QuorumEvidence;
import kraftaudit.replay.quorum.evidence.Registrations;
import kraftaudit.replay.quorum.evidence.Registrations.Registration;
import kraftaudit.replay.textlog.LogCoverage.Lines;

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
        RunningNodes running = new RunningNodes(quorum, main);
        BrokerSessions sessions = new BrokerSessions(quorum, main);
        return pauses.stream().map(pause -> examine(pause, Stream.concat(running.through(pause), sessions.through(pause))))
            .toList();
    }

    private boolean isStaticAfter(Handover gap) {
        return main.state().kraftVersion().at(gap.offset()).value().orElse(0) == 0;
    }

    private boolean isExplained(Interval time) {
        return quorum.lineage().breaks().stream().anyMatch(event -> event.during().overlaps(time));
    }

    private RiskyMoment.Blackout examine(Handover pause, Stream<Witness> ranThrough) {
        Restarts restarts = new Restarts(quorum);
        Optional<Witness> witness = ranThrough.filter(one -> !restarts.during(pause, one.nodes().getFirst())).findFirst()
            .or(() -> watchedMajority(pause));
        return new RiskyMoment.Blackout(pause, witness, witness.isPresent() ? List.of()
            : nodesAt(pause).filter(node -> !restarts.during(pause, node) && !hasTextLog(node, pause)).toList());
    }

    private Stream<Integer> nodesAt(Handover pause) {
        Stream<Integer> voters = pause.election().stream().flatMap(election -> election.voters().stream()).map(VoterKey::id);
        Stream<Integer> registered = Registrations.of(quorum).all().stream()
            .filter(one -> one.from() < pause.oldEnd() && one.to() >= pause.oldEnd()).map(Registration::node);
        return Stream.concat(voters, registered).distinct().sorted();
    }

    private boolean hasTextLog(int node, Handover pause) {
        return quorum.textLogs().ofNode(node).stream().anyMatch(log -> log.last().utc().isPresent()
            && log.coverage().covers(Lines.QUORUM, pause.pause().first(), pause.pause().last()));
    }

    // ---- collectors and dated copies ----

    /** Whatever was committed during the pause was on a majority of the voters, so it takes a majority to rule that out. */
    private Optional<Witness> watchedMajority(Handover pause) {
        List<VoterKey> voters = pause.election().stream().flatMap(election -> election.voters().stream()).toList();
        List<CopyHistory> watched = voters.stream().flatMap(voter -> watched(voter.id(), pause).stream()).toList();
        return 2 * watched.size() > voters.size() ? Optional.of(Witness.of(Witness.Kind.WATCHED_LOGS, watched))
            : Optional.empty();
    }

    private Optional<CopyHistory> watched(int node, Handover pause) {
        List<CopyHistory> copies = quorum.cluster().series().of(node).stream().filter(this::isOnMain).toList();
        return collected.watchedThroughout(copies, pause).or(() -> copies.stream().filter(CopyDates::isDisk)
            .filter(copy -> wasTakenJustBeforeEnd(CopyDates.of(copy), pause)).findFirst());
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
