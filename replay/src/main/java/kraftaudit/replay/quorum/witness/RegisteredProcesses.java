package kraftaudit.replay.quorum.witness;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;
import kraftaudit.reader.event.VoterKey;
import kraftaudit.replay.Branch;
import kraftaudit.replay.LogClock;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.order.CopyDates;
import kraftaudit.replay.quorum.evidence.QuorumEvidence;
import kraftaudit.replay.quorum.evidence.Registrations;
import kraftaudit.replay.quorum.evidence.Registrations.Registration;
import kraftaudit.replay.quorum.evidence.Registry;

/**
 * Shows from the metadata log that a node ran through a pause. Every broker registers when it starts, and from Kafka 3.7 on, so
 * does every controller. A node that works after the pause under its earlier registration is therefore still the same process.
 */
final class RegisteredProcesses {
    /** A new process has registered within this time, even if it has to wait for the session of the old one to expire. */
    private static final long REGISTERS_WITHIN_MS = 30_000;

    private final QuorumEvidence quorum;
    private final Branch main;
    private final List<Registration> registrations;
    private final Registry registry;
    private final LogClock clock;

    RegisteredProcesses(QuorumEvidence quorum, Branch main) {
        this.quorum = quorum;
        this.main = main;
        registrations = Registrations.of(quorum).all();
        registry = Registry.of(quorum.cluster(), main);
        clock = new LogClock(quorum.cluster(), main);
    }

    boolean anyRanThrough(Handover pause) {
        List<Registration> kept = registrations.stream()
            .filter(one -> one.from() < pause.oldEnd() && one.to() > pause.offset()).toList();
        return kept.stream().anyMatch(one -> votedAndStayed(one, pause) || fetchedAcross(one, pause))
            || pause.isGap() && anyBrokerStayedUnfenced(kept, pause);
    }

    /** A broker that had stopped would have been fenced by then. Gaps are asked about in the order of the log. */
    private boolean anyBrokerStayedUnfenced(List<Registration> kept, Handover gap) {
        OptionalLong later;
        try {
            later = clock.firstAfter(gap.began() + REGISTERS_WITHIN_MS, gap.offset());
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
        return later.isPresent() && registry.advance(later.getAsLong()).unfenced().stream().anyMatch(broker -> kept.stream()
            .anyMatch(one -> !one.controller() && one.node() == broker && one.to() >= later.getAsLong()));
    }

    /** The winner of an election votes too. */
    private boolean votedAndStayed(Registration registration, Handover pause) {
        Stream<Integer> voted = pause.election().stream().flatMap(election -> Stream.concat(Stream.of(election.leaderId()),
            election.grantingVoters().stream().map(VoterKey::id)));
        return registration.controller() && voted.anyMatch(node -> node == registration.node())
            && quorum.cluster().copies().stream().flatMap(copy -> copy.epochs().stream())
                .anyMatch(term -> term.epoch() == pause.newEpoch() && isLongAfter(term.lastTimestamp(), pause))
            && main.held().endOfEpoch(pause.newEpoch(), Long.MAX_VALUE - 1) <= registration.to();
    }

    private boolean fetchedAcross(Registration registration, Handover pause) {
        return quorum.cluster().series().of(registration.node()).stream().anyMatch(copy -> holdsBothSides(copy, pause)
            && copy.held().endOffset() <= registration.to() && isLongAfter(CopyDates.lastWritten(copy).orElse(-1), pause));
    }

    /** No copy has both sides of a gap. There, a later checkpoint shows that the registration is still the same. */
    private boolean holdsBothSides(CopyHistory copy, Handover pause) {
        return (pause.isGap() || copy.held().epochAt(pause.offset() - 1).isPresent())
            && copy.held().sharedEnd(main.held()) > pause.offset();
    }

    private static boolean isLongAfter(long time, Handover pause) {
        return time > pause.began() + REGISTERS_WITHIN_MS;
    }
}
