package kraftaudit.replay.quorum.witness;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import kraftaudit.reader.event.Event;
import kraftaudit.reader.event.VoterKey;
import kraftaudit.reader.identity.CopyNotes;
import kraftaudit.reader.identity.FileReading;
import kraftaudit.reader.identity.QuorumState;
import kraftaudit.replay.Branch;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.replay.copy.order.CopyDates;
import kraftaudit.replay.copy.traces.VoterDisks;
import kraftaudit.replay.quorum.evidence.QuorumEvidence;
import kraftaudit.replay.quorum.evidence.Registrations;
import kraftaudit.replay.quorum.sightings.BlindSpot;
import kraftaudit.replay.quorum.watermark.Bounds;
import kraftaudit.replay.quorum.watermark.Leader;
import kraftaudit.replay.quorum.watermark.Leaders;

/**
 * Finds a {@link Witness} for each election of a dynamic quorum. Only the leader of the last epoch before it can have lost a
 * voter change there: Kafka refuses a change until the leader has committed a record of its own epoch, so a leader that has left
 * no record in the log has not written one.
 */
public final class Elections {
    /** A leader that loses power can lose a record that it has not flushed. It cannot be back to vote within this time. */
    private static final long SHORTEST_REBOOT_MS = 10_000;
    /** Running nodes are copied one after another. A log that ends this much before the others is of a node that is down. */
    private static final long COPIED_TOGETHER_MS = 60_000;

    private final QuorumEvidence quorum;
    private final Branch main;
    private final Map<Integer, Leader> leaders;
    private final LoggedTerms logged;
    private final Collected collected = new Collected();
    private final long lastRecord;

    private Elections(QuorumEvidence quorum, Branch main, List<BlindSpot> blindSpots, Set<Long> judged) {
        this.quorum = quorum;
        this.main = main;
        leaders = Leaders.all(quorum.cluster(), main);
        logged = new LoggedTerms(quorum.textLogs(), main, blindSpots, judged);
        lastRecord = quorum.cluster().copies().stream().flatMapToLong(copy -> CopyDates.lastWritten(copy).stream()).max()
            .orElse(-1);
    }

    /**
     * The oldest first.
     *
     * @param blindSpots the times that the voters' text logs do not cover
     * @param judged     the offsets of the voter changes that have an outcome. A filtered log can show too little of one for that
     */
    public static List<RiskyMoment.Election> of(QuorumEvidence quorum, List<BlindSpot> blindSpots, Set<Long> judged) {
        return quorum.cluster().main().map(main -> new Elections(quorum, main, blindSpots, judged).all()).orElse(List.of());
    }

    private List<RiskyMoment.Election> all() {
        return Handover.all(quorum.cluster(), main).stream().filter(handover -> handover.election().isPresent())
            .filter(handover -> main.state().kraftVersion().at(handover.offset() - 1).value().orElse(0) > 0)
            .map(this::examine).toList();
    }

    private RiskyMoment.Election examine(Handover handover) {
        List<Integer> writers = possibleLeaders(handover);
        Optional<Witness> witness = writers.stream().flatMap(node -> logged.witnessAt(handover, node).stream()).findFirst()
            .or(() -> inLogDirectories(handover, writers));
        List<BlindSpot> missing = witness.isPresent() ? List.of()
            : writers.stream().map(node -> logged.whyNoWitnessAt(handover, node)).toList();
        return new RiskyMoment.Election(handover, witness, missing, missing.size() == 1 && isGone(missing.getFirst(), handover));
    }

    private boolean isGone(BlindSpot leader, Handover handover) {
        int node = leader.node();
        boolean isVoter = main.lastVoters().filter(voters -> voters.ids().contains(node)).isPresent();
        boolean hasVoted = main.state().elections().filter(election -> election.at().offset() >= handover.offset())
            .anyMatch(election -> ids(election.grantingVoters()).contains(node));
        boolean isBack = hasVoted
            || copiesOf(node, handover).anyMatch(copy -> copy.held().lastEpoch().orElse(-1) > handover.oldEpoch())
            || Registrations.of(quorum).all().stream().anyMatch(one -> one.node() == node && one.from() >= handover.offset());
        return !isBack && (!isVoter || leader.reason() == BlindSpot.Reason.ENDS_EARLIER);
    }

    private Optional<Integer> oldLeader(Handover handover) {
        return Optional.ofNullable(leaders.get(handover.oldEpoch())).map(Leader::id)
            .or(() -> logged.leaderOf(handover.oldEpoch()));
    }

    /**
     * Retention may have deleted the record of the old leader's election. Any controller can then have been that leader, even one
     * that was no longer a voter, because a leader can go on after its own removal.
     */
    private List<Integer> possibleLeaders(Handover handover) {
        return oldLeader(handover).map(List::of).orElseGet(() -> Stream
            .concat(ids(handover.election().orElseThrow().voters()).stream(), registeredBefore(handover)).distinct().sorted()
            .toList());
    }

    private Stream<Integer> registeredBefore(Handover handover) {
        return Registrations.of(quorum).all().stream().filter(one -> one.controller() && one.from() < handover.offset())
            .map(Registrations.Registration::node);
    }

    private Optional<Witness> inLogDirectories(Handover handover, List<Integer> writers) {
        // Only the registrations name the controllers that were removed before the oldest record.
        if (oldLeader(handover).isEmpty() && registeredBefore(handover).findAny().isEmpty()) {
            return collectedTerm(handover, writers);
        }
        Event.LeaderChange election = handover.election().orElseThrow();
        if (ids(election.voters()).equals(writers) && writers.size() == 1) {
            return Optional.of(inRecord(Witness.Kind.ONLY_VOTER, writers, election));
        }
        // The leader of an epoch in between could have made the old leader truncate its log before it voted.
        if (handover.newEpoch() == handover.oldEpoch() + 1 && handover.isShorterThan(SHORTEST_REBOOT_MS)
            && ids(election.grantingVoters()).containsAll(writers)) {
            return Optional.of(inRecord(Witness.Kind.OWN_VOTE, writers, election));
        }
        return collectedTerm(handover, writers).or(() -> copiesOf(writers.getFirst(), handover)
            .filter(copy -> writers.size() == 1 && hasWholeTail(copy, handover)).findFirst()
            .map(copy -> Witness.of(Witness.Kind.TAIL, List.of(copy))));
    }

    private Optional<Witness> collectedTerm(Handover handover, List<Integer> writers) {
        return writers.stream().flatMap(node -> collected.withWholeTerm(copiesOf(node, handover).toList(), handover).stream())
            .findFirst().map(copy -> Witness.of(Witness.Kind.COLLECTED_TERM, List.of(copy)));
    }

    private static Witness inRecord(Witness.Kind kind, List<Integer> writers, Event.LeaderChange election) {
        return new Witness(kind, writers, List.of(election.at().place().file()), OptionalLong.empty());
    }

    /** A leader that has removed itself is no longer among the voters, so any disk of that node counts. */
    private Stream<CopyHistory> copiesOf(int leader, Handover handover) {
        Optional<VoterSet> voters = main.state().voters().at(handover.offset() - 1).value();
        return quorum.cluster().series().of(leader).stream().filter(copy -> voters.stream()
            .flatMap(set -> set.voters().stream()).allMatch(voter -> voter.id() != leader || VoterDisks.isOf(voter, copy.id())));
    }

    private boolean hasWholeTail(CopyHistory copy, Handover handover) {
        Optional<QuorumState> state = copy.scan().quorumState().flatMap(FileReading::value);
        boolean endsInTerm = copy.held().lastEpoch().equals(OptionalInt.of(handover.oldEpoch()))
            && copy.held().endOffset() >= handover.offset() && copy.held().firstBreak().isEmpty();
        if (!endsInTerm || state.isEmpty()) {
            return false;
        }
        int epoch = state.get().leaderEpoch();
        if (epoch == handover.oldEpoch()) {
            return wasTakenAfter(copy, handover) && !mayHaveWokenUp(copy, handover);
        }
        return state.get().hasFollowedNobodyAfter(handover.oldEpoch())
            || epoch > handover.oldEpoch() && copy.held().endOffset() > handover.offset();
    }

    /** A silent leader may only be frozen. It can then write again after the copy, before it hears of its successor. */
    private boolean mayHaveWokenUp(CopyHistory copy, Handover handover) {
        int node = copy.id().nodeId().orElseThrow();
        boolean wasStopped = CopyDates.isDisk(copy) && quorum.cluster().options().wasStopped(node)
            || CopyDates.of(copy).notes().filter(notes -> notes.kafka() == CopyNotes.Kafka.STOPPED).isPresent();
        return !wasStopped
            && copiesOf(node, handover).anyMatch(later -> later.held().lastEpoch().orElse(-1) > handover.oldEpoch());
    }

    /** A copy from the leader's last seconds would lack what it wrote next. */
    private boolean wasTakenAfter(CopyHistory copy, Handover handover) {
        Optional<Instant> taken = CopyDates.of(copy).noted();
        if (taken.isPresent()) {
            long quietFrom = Math.max(handover.began(), CopyDates.lastWritten(copy).orElse(0)) + Bounds.SLOWEST_FETCH_MS;
            return taken.get().toEpochMilli() > quietFrom;
        }
        int node = copy.id().nodeId().orElseThrow();
        return quorum.cluster().options().wasStopped(node) || lastRecord - handover.began() >= COPIED_TOGETHER_MS;
    }

    private static List<Integer> ids(List<VoterKey> voters) {
        return voters.stream().map(VoterKey::id).sorted().toList();
    }
}
