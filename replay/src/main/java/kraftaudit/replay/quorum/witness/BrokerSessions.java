package kraftaudit.replay.quorum.witness;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;
import kraftaudit.reader.identity.ServerSettings;
import kraftaudit.replay.Branch;
import kraftaudit.replay.LogClock;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.quorum.evidence.QuorumEvidence;
import kraftaudit.replay.quorum.evidence.Registrations;
import kraftaudit.replay.quorum.evidence.Registry;

/**
 * Shows from the log directories that a broker ran through a pause. Only the process that registered can send the heartbeats of
 * a session, so a broker that is still unfenced long afterwards is that process. Its own copy has to go on too: a running Raft
 * client never truncates what it knows to be committed, but before Kafka 3.4.1 the broker outlives a client that refuses to.
 *
 * <p>A controller has no session. Its unchanged registration shows nothing, because some releases give up one that timed out.
 */
final class BrokerSessions {
    private static final String SESSION = "broker.session.timeout.ms";
    /** A silent broker is fenced within this time, with Kafka's session timeout and with that of Strimzi. */
    private static final long FENCED_WITHIN_MS = 30_000;

    private final QuorumEvidence quorum;
    private final Branch main;
    private final Registry registry;
    private final LogClock clock;
    private final long fencedWithin;

    BrokerSessions(QuorumEvidence quorum, Branch main) {
        this.quorum = quorum;
        this.main = main;
        registry = Registry.of(quorum.cluster(), main);
        clock = new LogClock(quorum.cluster(), main);
        Stream<ServerSettings> dumped = quorum.textLogs().nodes().stream().flatMap(log -> log.settings().stream());
        fencedWithin = Stream.concat(quorum.settings().values().stream(), dumped)
            .flatMap(settings -> settings.compared(SESSION).shown().stream()).filter(text -> text.matches("[0-9]{1,10}"))
            .mapToLong(session -> Long.parseLong(session) * 3 / 2).reduce(FENCED_WITHIN_MS, Math::max);
    }

    /** Ask in the order of the log. */
    Stream<Witness> through(Handover pause) {
        OptionalLong later = afterWholeSession(pause);
        if (later.isEmpty()) {
            return Stream.empty();
        }
        List<Integer> unfenced = registry.advance(later.getAsLong()).unfenced();
        return Registrations.of(quorum).all().stream().filter(one -> !one.controller() && unfenced.contains(one.node()))
            .filter(one -> one.from() < pause.oldEnd() && one.to() >= later.getAsLong())
            .flatMap(one -> quorum.cluster().series().of(one.node()).stream().filter(copy -> goesOn(copy, pause)).limit(1))
            .map(copy -> Witness.of(Witness.Kind.BROKER_SESSION, List.of(copy)));
    }

    /** Each new leader gives every broker a new session, so one leader has to last for that long. */
    private OptionalLong afterWholeSession(Handover pause) {
        List<Handover> next = Stream.concat(Stream.of(pause), Handover.all(quorum.cluster(), main).stream()
            .filter(handover -> handover.offset() > pause.offset() && !handover.isGap())).toList();
        for (int i = 0; i < next.size(); i++) {
            OptionalLong later = firstAfter(next.get(i));
            if (later.isEmpty() || i + 1 == next.size() || later.getAsLong() < next.get(i + 1).offset()) {
                return later;
            }
        }
        return OptionalLong.empty();
    }

    /** The sessions begin when the controller is active, and so writes. That can be long after its election. */
    private OptionalLong firstAfter(Handover handover) {
        try {
            OptionalLong active = clock.firstAfter(handover.began(), handover.offset());
            return active.isEmpty() ? active
                : clock.firstAfter(clock.timeAt(active.getAsLong()) + fencedWithin, active.getAsLong());
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    /** No copy has both sides of a gap. */
    private boolean goesOn(CopyHistory copy, Handover pause) {
        return (pause.isGap() || copy.held().epochAt(pause.offset() - 1).isPresent())
            && copy.held().sharedEnd(main.held()) > pause.offset();
    }
}
