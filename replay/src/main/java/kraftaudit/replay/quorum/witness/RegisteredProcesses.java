package kraftaudit.replay.quorum.witness;

import java.util.List;
import java.util.stream.Stream;
import kraftaudit.reader.event.VoterKey;
import kraftaudit.replay.Branch;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.order.CopyDates;
import kraftaudit.replay.quorum.evidence.QuorumEvidence;
import kraftaudit.replay.quorum.evidence.Registrations;
import kraftaudit.replay.quorum.evidence.Registrations.Registration;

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

    RegisteredProcesses(QuorumEvidence quorum, Branch main) {
        this.quorum = quorum;
        this.main = main;
        registrations = Registrations.of(quorum).all();
    }

    boolean anyRanThrough(Handover pause) {
        return registrations.stream().filter(one -> one.from() < pause.offset() && one.to() > pause.offset())
            .anyMatch(one -> votedAndStayed(one, pause) || fetchedAcross(one, pause));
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

    private boolean holdsBothSides(CopyHistory copy, Handover pause) {
        return copy.held().epochAt(pause.offset() - 1).isPresent() && copy.held().sharedEnd(main.held()) > pause.offset();
    }

    private static boolean isLongAfter(long time, Handover pause) {
        return time > pause.began() + REGISTERS_WITHIN_MS;
    }
}
