package kraftaudit.replay.proof;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import kraftaudit.reader.event.Event;
import kraftaudit.reader.event.Place;
import kraftaudit.reader.event.RecordAt;
import kraftaudit.replay.branch.BranchRecords;
import kraftaudit.replay.copy.Cause;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.EpochRange;
import kraftaudit.replay.copy.LogEvents;
import kraftaudit.replay.copy.LogState;
import kraftaudit.replay.copy.Step;
import kraftaudit.replay.copy.traces.ControllerRegistration;

/**
 * Proofs of the kind BROKER_EVENT: the request of a broker or controller shows what it had seen committed.
 *
 * <p>There is a trap. A leader that was replaced without noticing still takes requests, in a log that will be truncated. A
 * broker can come to it with an epoch number from the successor's committed log, and the stale leader can have assigned the
 * same number in its own records. Either of these rules it out:
 * <ul>
 * <li>Everything below the number is committed. Then the successor had those records before it was elected, its own first
 * record is at the number or above, and it assigns higher numbers (before 3.6, possibly that of its first record).
 * <li>The request comes in a heartbeat, which takes the same way as the response to the registration, and the same node has
 * led every epoch so far. Then the broker knew the successor's epoch when it received the number, and never contacts the old
 * leader again.
 * </ul>
 */
final class BrokerProofs {
    private static final long NEVER = Long.MAX_VALUE;
    /** More proofs of the same records add nothing, and nodes can send thousands of requests. */
    private static final int MOST_OF_ONE_END = 1_000;

    /**
     * @param proof     includes the assumption that no other leader interferes
     * @param settledAt if everything below this offset is proven, the assumption is true; 0 if it is always true
     * @param refuted   whether the assumption is false unless settled: another branch has the other leader's registration
     */
    private record Shown(Proof proof, long settledAt, boolean refuted) {
        Proof settled() {
            List<Assumption> assumptions = proof.assumptions().stream().filter(a -> !a.canBreakUnseen()).toList();
            return new Proof(proof.kind(), proof.endOffset(), proof.epoch(), proof.shownAt(), proof.timestamp(), proof.evidence(),
                assumptions);
        }
    }

    /** The number that a leader gave a broker. */
    private record Number(int brokerId, long brokerEpoch) {
    }

    private final BranchRecords branch;
    private final Set<Number> givenTwice;
    private final List<EpochRange> gaps;
    private final List<Shown> shown = new ArrayList<>();
    /** How many proofs there are, by their end offset. */
    private final Map<Long, Integer> ends = new HashMap<>();
    /** The first registration with each (broker, broker epoch), if no earlier one can be hidden in a gap. */
    private final Map<Integer, Map<Long, RecordAt>> firstRegistrations = new HashMap<>();
    private final Map<Integer, Long> latestEpochs = new HashMap<>();
    /** Last epoch of the first leader in a row: the same node led every epoch from 1 up to this one. */
    private final int lastOfFirstLeader;

    private BrokerProofs(BranchRecords branch, Set<Number> givenTwice) {
        this.branch = branch;
        this.givenTwice = givenTwice;
        this.gaps = branch.held().gaps();
        this.lastOfFirstLeader = lastOfFirstLeader(branch.events());
    }

    private static int lastOfFirstLeader(LogEvents events) {
        int last = 0;
        int leader = -1;
        for (Event.LeaderChange change : events.only(Event.LeaderChange.class).toList()) {
            if (change.at().epoch() != last) {
                if (change.at().epoch() != last + 1 || leader >= 0 && change.leaderId() != leader) {
                    return last;
                }
                last++;
                leader = change.leaderId();
            }
        }
        return last;
    }

    /**
     * The proofs from events of brokers and controllers. The assumption is dropped if the other proofs rule out that it is
     * false.
     */
    static List<Proof> of(List<BranchRecords> branches, List<Proof> others) {
        Set<Number> givenTwice = givenTwice(branches);
        return branches.stream().flatMap(branch -> of(branch, givenTwice, others).stream()).toList();
    }

    private static List<Proof> of(BranchRecords branch, Set<Number> givenTwice, List<Proof> others) {
        BrokerProofs found = new BrokerProofs(branch, givenTwice);
        found.events();
        found.shutDownBrokers();
        found.shown.removeIf(shown -> !branch.belongs(shown.proof().shownAt(), shown.proof().endOffset()));
        found.shown.sort(Comparator.comparingLong(Shown::settledAt).thenComparingLong(shown -> shown.proof().endOffset()));
        if (found.shown.isEmpty()) {
            return List.of();
        }
        long end = ProofReach.provenEnd(branch, others.stream().filter(Proof::isFirm).toList());
        List<Proof> proofs = new ArrayList<>();
        for (Shown shown : found.shown) {
            if (shown.settledAt() <= end) {
                proofs.add(shown.settled());
                end = Math.max(end, shown.proof().endOffset());
            } else if (!shown.refuted()) {
                proofs.add(shown.proof());
            }
        }
        return proofs;
    }

    /** The numbers that brokers were given by two leaders, each in a log of its own. */
    private static Set<Number> givenTwice(List<BranchRecords> branches) {
        record First(BranchRecords branch, RecordAt at) {
        }
        Map<Number, First> first = new HashMap<>();
        Set<Number> twice = new HashSet<>();
        for (BranchRecords branch : branches.size() > 1 ? branches : List.<BranchRecords>of()) {
            branch.events().only(Event.RegisterBroker.class).forEach(r -> {
                Number number = new Number(r.brokerId(), r.brokerEpoch());
                First other = first.computeIfAbsent(number, n -> new First(branch, r.at()));
                if (other.branch() != branch && !holds(other.branch(), r.at()) && !holds(branch, other.at())) {
                    twice.add(number);
                }
            });
        }
        return twice;
    }

    private static boolean holds(BranchRecords branch, RecordAt at) {
        return branch.held().has(at.offset(), at.epoch());
    }

    private void events() {
        Optional<Step<Integer>> level = levelForControllers();
        for (LogState.Sourced sourced : branch.events()) {
            Event event = sourced.event();
            switch (event) {
                case Event.RegisterBroker r -> {
                    latestEpochs.put(r.brokerId(), r.brokerEpoch());
                    if (r.brokerEpoch() <= r.at().offset() && heldFrom(r.brokerEpoch(), r.at().offset())) {
                        firstRegistrations.computeIfAbsent(r.brokerId(), id -> new HashMap<>())
                            .putIfAbsent(r.brokerEpoch(), r.at());
                    }
                }
                case Event.UnfenceBroker u -> brokerKnows(u.brokerId(), u.brokerEpoch(), u.at(), sourced.copy(), true);
                case Event.BrokerRegistrationChange c
                    when c.fenced() == -1 || c.controlledShutdown() == 1 || c.directoriesChanged() -> {
                    brokerKnows(c.brokerId(), c.brokerEpoch(), c.at(), sourced.copy(), true);
                }
                case Event.ProducerIds p -> brokerKnows(p.brokerId(), p.brokerEpoch(), p.at(), sourced.copy(), false);
                case Event.RegisterController c when level.isPresent() -> controllerSawLevel(c, sourced.copy(), level.get());
                case Event.Control _, Event.OfCluster _, Event.OfTransaction _, Event.UnregisterBroker _,
                    Event.BrokerRegistrationChange _, Event.FenceBroker _, Event.RegisterController _,
                    Event.UnregisterController _, Event.Unusable _ -> { }
            }
        }
    }

    /**
     * Whether the branch holds every offset from a broker epoch to a record. The epoch is at or below the first registration
     * with it.
     */
    private boolean heldFrom(long brokerEpoch, long offset) {
        return brokerEpoch >= branch.held().startOffset() && LogProofs.held(gaps, brokerEpoch, offset);
    }

    /** The broker learned its epoch from a response that was sent after its first registration was committed. */
    private void brokerKnows(int brokerId, long brokerEpoch, RecordAt event, String copy, boolean heartbeat) {
        RecordAt first = firstRegistrations.getOrDefault(brokerId, Map.of()).get(brokerEpoch);
        if (first != null && latestEpochs.get(brokerId) == brokerEpoch && first.offset() < event.offset()
            && !isEnough(first.offset() + 1)) {
            boolean oneLeader = heartbeat && event.epoch() <= lastOfFirstLeader;
            shown.add(new Shown(new Proof(ProofKind.BROKER_EVENT, first.offset() + 1, OptionalInt.of(first.epoch()),
                event.offset(), event.timestamp(), List.of(new Evidence(copy, event.place(), OptionalLong.of(event.offset()))),
                List.of(Assumption.NOT_EDITED, Assumption.ONE_BROKER_EPOCH)), oneLeader ? 0 : settledAt(brokerEpoch),
                givenTwice.contains(new Number(brokerId, brokerEpoch))));
        }
    }

    private boolean isEnough(long endOffset) {
        return ends.merge(endOffset, 1, Integer::sum) > MOST_OF_ONE_END;
    }

    /** Before 3.6 a leader counts from the last committed offset, which can be the one before its own first record. */
    private long settledAt(long brokerEpoch) {
        Step<Integer> kraftVersion = branch.state().kraftVersion().at(brokerEpoch - 1);
        Step<Integer> level = branch.state().metadataVersion().at(brokerEpoch - 1);
        boolean since36 = kraftVersion.known() && kraftVersion.value().orElse(0) > 0
            || level.known() && level.value().orElse(0) >= LogProofs.KAFKA_3_6_LEVEL;
        return since36 ? brokerEpoch : brokerEpoch + 1;
    }

    /**
     * A controller registers when its published metadata image has at least level 15, so the record of that level was
     * committed.
     */
    private void controllerSawLevel(Event.RegisterController controller, String copy, Step<Integer> level) {
        if (level.offset() < controller.at().offset() && !isEnough(level.offset() + 1)) {
            shown.add(new Shown(new Proof(ProofKind.BROKER_EVENT, level.offset() + 1, branch.held().epochAt(level.offset()),
                controller.at().offset(), controller.at().timestamp(),
                List.of(new Evidence(copy, controller.at().place(), OptionalLong.of(controller.at().offset()))),
                List.of(Assumption.NOT_EDITED, Assumption.ONE_LEVEL_RECORD)), NEVER, false));
        }
    }

    /** The first record that lets controllers register; empty if an earlier one can be in a part that no copy holds. */
    private Optional<Step<Integer>> levelForControllers() {
        return branch.state().metadataVersion().steps().stream().takeWhile(Step::known)
            .filter(level -> level.value().orElse(0) >= ControllerRegistration.FIRST_LEVEL).findFirst()
            .filter(level -> level.cause().kind() == Cause.Kind.RECORD && branch.held().epochAt(level.offset()).isPresent());
    }

    /** A broker that was shut down cleanly wrote down the epoch that it had received. */
    private void shutDownBrokers() {
        for (CopyHistory copy : branch.on()) {
            copy.scan().cleanShutdown().ifPresent(file -> file.value().ifPresent(mark -> {
                int brokerId = copy.id().nodeId().orElse(-1);
                long brokerEpoch = mark.brokerEpoch().orElse(-1);
                RecordAt first = firstRegistrations.getOrDefault(brokerId, Map.of()).get(brokerEpoch);
                if (first != null && !isEnough(first.offset() + 1)) {
                    shown.add(new Shown(new Proof(ProofKind.BROKER_EVENT, first.offset() + 1, OptionalInt.of(first.epoch()),
                        copy.held().endOffset(), -1, List.of(new Evidence(copy.id().name(),
                            new Place(file.file().name(), 0, file.file().length()), OptionalLong.empty())),
                        List.of(Assumption.NOT_EDITED, Assumption.ONE_BROKER_EPOCH)), settledAt(brokerEpoch),
                        givenTwice.contains(new Number(brokerId, brokerEpoch))));
                }
            }));
        }
    }
}
