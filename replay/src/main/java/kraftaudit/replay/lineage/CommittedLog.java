package kraftaudit.replay.lineage;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kraftaudit.reader.capture.CheckpointId;
import kraftaudit.reader.event.Event;
import kraftaudit.reader.event.Place;
import kraftaudit.reader.event.VoterKey;
import kraftaudit.reader.identity.QuorumState;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.copy.CheckpointFacts;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.EpochSpan;
import kraftaudit.replay.copy.HeldOffsets;
import kraftaudit.replay.copy.Step;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.replay.copy.traces.VoterDisks;
import kraftaudit.replay.proof.Assumption;
import kraftaudit.replay.proof.Evidence;
import kraftaudit.replay.proof.Proof;
import kraftaudit.replay.proof.ProofKind;

/**
 * A copy with records, and how much of it was committed in its own time.
 *
 * @param history the replay that the copy was sorted into, before any break was known
 * @param branch  the offsets of its branch in that replay
 * @param end     exclusive end of its committed records
 * @param spans   its epochs in which something was committed
 * @param undone  shows that a majority had records of its branch which the main branch replaced
 */
record CommittedLog(CopyHistory copy, CaptureHistory history, HeldOffsets branch, long end, List<EpochSpan> spans,
    Optional<Proof> undone) {
    /** How two logs exclude each other, the weakest first. */
    enum Contradiction { NONE, TIMES, RECORDS }

    /** The copies of the histories with one cluster id. One that went on with another log counts only up to that record. */
    static List<CommittedLog> allOf(List<CaptureHistory> family) {
        List<CommittedLog> all = new ArrayList<>();
        for (CaptureHistory history : family) {
            Map<CopyHistory, Splice> splices = new IdentityHashMap<>();
            family.stream().flatMap(other -> UnrelatedLogs.of(history, other).stream()).flatMap(two -> two.splices().stream())
                .sorted(Comparator.comparingLong(Splice::offset)).forEach(splice -> splices.putIfAbsent(splice.copy(), splice));
            allOf(history).forEach(log -> all.add(splices.containsKey(log.copy) ? log.before(splices.get(log.copy)) : log));
        }
        return all;
    }

    private CommittedLog before(Splice splice) {
        return new CommittedLog(copy, history, branch, Math.min(end, splice.offset()), splice.ownPartOf(spans), undone);
    }

    private static List<CommittedLog> allOf(CaptureHistory history) {
        Map<String, Branch> branches = new HashMap<>();
        history.branches().forEach(branch -> branch.copies().forEach(name -> branches.putIfAbsent(name, branch)));
        Map<Branch, Optional<Proof>> undone = new IdentityHashMap<>();
        List<CommittedLog> all = new ArrayList<>();
        for (CopyHistory copy : history.copies()) {
            HeldOffsets held = copy.held();
            Branch branch = branches.get(copy.id().name());
            if (branch != null && !held.isEmpty() && !copy.epochs().isEmpty()) {
                Optional<Proof> majority = undone.computeIfAbsent(branch, tail -> heldByMajority(tail, history));
                long end = Math.max(branch.provenEndWithin(held.startOffset(), held.endOffset()),
                    Math.min(held.endOffset(), majority.map(Proof::endOffset).orElse(0L)));
                all.add(new CommittedLog(copy, history, branch.held(), end,
                    copy.epochs().stream().filter(span -> span.startOffset() < end || continuesCheckpoint(copy, span)).toList(),
                    majority));
            }
        }
        return all;
    }

    /**
     * Proves the records after a fork that a majority of the voters had. Raft replaces such records only
     * if they reached the majority after their replacement was written (figure 8 of the Raft paper). That cannot be if the
     * replacing leader committed in its own epoch, because no later leader has them then.
     */
    private static Optional<Proof> heldByMajority(Branch tail, CaptureHistory history) {
        long fork = tail.forkOffset().orElse(-1);
        OptionalInt epoch = tail.held().epochAt(fork);
        OptionalInt replacing = history.main().orElseThrow().held().epochAt(fork);
        if (epoch.isEmpty() || replacing.orElse(-1) <= epoch.getAsInt()) {
            return Optional.empty();
        }
        List<CopyHistory> holders = history.copies().stream()
            .filter(copy -> copy.held().epochAt(fork).equals(epoch) || tail.copies().contains(copy.id().name())
                && copy.held().startOffset() > fork && tail.held().gaps().isEmpty()).toList();
        VoterSet voters = tail.state().voters().at(fork - 1).value().or(tail::lastVoters)
            .or(history.main().orElseThrow()::lastVoters).orElse(new VoterSet(List.of()));
        long reached = majorityEnd(voters, holders, epoch.getAsInt());
        for (Step<VoterSet> change : tail.state().voters().steps()) {
            if (change.offset() >= fork && change.offset() < reached) {
                reached = Math.max(change.offset() + 1,
                    change.value().map(next -> majorityEnd(next, holders, epoch.getAsInt())).orElse(0L));
            }
        }
        if (reached <= fork) {
            return Optional.empty();
        }
        boolean replacedForGood = history.copies().stream().flatMap(copy -> copy.epochs().stream())
            .anyMatch(span -> span.epoch() == replacing.getAsInt() && span.firstData().isPresent());
        long end = reached;
        List<Evidence> evidence = holders.stream().filter(copy -> copy.held().endOffset() >= end)
            .map(copy -> new Evidence(copy.id().name(), new Place(copy.id().label(), 0, 0), OptionalLong.of(end - 1))).toList();
        return replacedForGood ? Optional.of(new Proof(ProofKind.MAJORITY, end, epoch, end, -1, evidence,
            List.of(Assumption.FSYNC, Assumption.NOT_EDITED))) : Optional.empty();
    }

    /** Exclusive end of the records of an epoch that a majority of some voters has; 0 if too few have any. */
    private static long majorityEnd(VoterSet voters, List<CopyHistory> holders, int epoch) {
        return voters.reachedByMajority(voter -> holders.stream().filter(copy -> VoterDisks.isOf(voter, copy.id()))
            .mapToLong(copy -> copy.held().endOfEpoch(epoch, Long.MAX_VALUE - 1)).max().orElse(0)).orElse(0);
    }

    private static boolean continuesCheckpoint(CopyHistory copy, EpochSpan span) {
        return checkpoints(copy).anyMatch(id -> id.endOffset() == span.startOffset() && id.epoch() == span.epoch());
    }

    private static Stream<CheckpointId> checkpoints(CopyHistory copy) {
        return copy.checkpoints().stream().filter(CheckpointFacts::usable).map(CheckpointFacts::id);
    }

    /** A checkpoint shows the epoch of a committed record that this copy no longer holds. */
    private boolean hasCheckpointAgainst(CommittedLog other) {
        return checkpoints(copy).filter(id -> id.endOffset() <= other.end && held().epochAt(id.endOffset() - 1).isEmpty())
            .filter(id -> held().epochAt(id.endOffset()).equals(OptionalInt.of(id.epoch())))
            .anyMatch(id -> other.held().epochAt(id.endOffset() - 1).orElse(id.epoch()) != id.epoch());
    }

    HeldOffsets held() {
        return copy.held();
    }

    long firstTime() {
        return copy.epochs().getFirst().firstTimestamp();
    }

    /** When the last leader that committed anything here wrote its last record. */
    long lastTime() {
        return spans.isEmpty() ? firstTime() : spans.getLast().lastTimestamp();
    }

    boolean overlaps(CommittedLog other) {
        return !held().isApartFrom(other.held());
    }

    /** The first offset at which both committed a record, and not the same one. */
    OptionalLong divergence(CommittedLog other) {
        OptionalLong first = history == other.history ? held().divergence(other.held())
            : OptionalLong.of(Math.max(held().startOffset(), other.held().startOffset()));
        return first.orElse(Long.MAX_VALUE) < Math.min(end, other.end) ? first : OptionalLong.empty();
    }

    /** Where its committed records leave another log, if both hold the record before that. */
    OptionalLong forkFrom(HeldOffsets other) {
        return held().divergence(other).stream()
            .filter(fork -> fork < end && held().epochAt(fork - 1).isPresent() && other.epochAt(fork - 1).isPresent())
            .findFirst();
    }

    /** Whether the records that lead up to this copy, which other copies hold, leave what another log has committed. */
    boolean descendsFromRivalOf(CommittedLog other) {
        long fork = history == other.history ? branch.divergence(other.held()).orElse(end) : end;
        return fork < Math.min(end, other.end) && fork < held().startOffset()
            && branch.gaps().stream().noneMatch(gap -> gap.endOffset() > fork && gap.baseOffset() < held().startOffset());
    }

    Contradiction against(CommittedLog other) {
        if (spans.isEmpty() || other.spans.isEmpty()) {
            return Contradiction.NONE;
        }
        if (overlaps(other)) {
            boolean differ = divergence(other).isPresent() || hasCheckpointAgainst(other) || other.hasCheckpointAgainst(this);
            return differ ? Contradiction.RECORDS : Contradiction.NONE;
        }
        return held().startOffset() < other.held().startOffset() ? below(other) : other.below(this);
    }

    /** Along one log, epochs never fall, each has one beginning and one leader, and the times go on. */
    private Contradiction below(CommittedLog higher) {
        int last = spans.getLast().epoch();
        EpochSpan next = higher.spans.getFirst();
        boolean hasTwoLeaders = IntStream.concat(leaders(last), higher.leaders(last)).distinct().count() > 1;
        if (last > next.epoch() || last == next.epoch() && (next.leaderChange().isPresent() || hasTwoLeaders)) {
            return Contradiction.RECORDS;
        }
        boolean isLater = firstTime() > higher.firstTime() || spans.getLast().firstTimestamp() > higher.lastTime();
        return isLater && higher.firstTime() > 0 && !isConnectedTo(higher) ? Contradiction.TIMES : Contradiction.NONE;
    }

    /** The file quorum-state still names the leader when retention has deleted its election. */
    IntStream leaders(int epoch) {
        IntStream stored = copy.quorumState().filter(state -> state.leaderEpoch() == epoch)
            .stream().flatMapToInt(state -> state.leaderId().stream());
        return IntStream.concat(stored, spans.stream().filter(span -> span.epoch() == epoch)
            .flatMap(span -> span.leaderChange().stream()).mapToInt(Event.LeaderChange::leaderId));
    }

    /** If the copies have every record between the two, they are one log, whatever the clocks said. */
    private boolean isConnectedTo(CommittedLog higher) {
        return history == higher.history && Stream.of(branch, higher.branch).anyMatch(log -> isOn(log) && higher.isOn(log)
            && log.gaps().stream()
                .noneMatch(gap -> gap.baseOffset() >= end && gap.endOffset() <= higher.held().startOffset()));
    }

    boolean isOn(HeldOffsets log) {
        return log.epochAt(end - 1).isPresent() && log.divergence(held()).orElse(end) >= end;
    }

    /** The voters at its end. Those of a static quorum have no directory ids. */
    Set<Integer> voters() {
        return votersAt(end);
    }

    Set<Integer> votersAt(long highWatermark) {
        Optional<Set<Integer>> recorded = copy.state().voters().at(highWatermark - 1).value().map(VoterSet::ids);
        Optional<Set<Integer>> elected = spans.stream().filter(span -> span.startOffset() < highWatermark)
            .flatMap(span -> span.leaderChange().stream())
            .reduce((earlier, later) -> later).map(last -> last.voters().stream().map(VoterKey::id).collect(Collectors.toSet()));
        return recorded.or(() -> elected).orElseGet(() -> Set.copyOf(copy.quorumState()
            .map(QuorumState::currentVoters).orElse(List.of())));
    }
}
