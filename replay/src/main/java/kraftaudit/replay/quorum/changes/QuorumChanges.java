package kraftaudit.replay.quorum.changes;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kraftaudit.reader.event.Voter;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.lineage.Break;
import kraftaudit.replay.quorum.changes.Effect.Kind;
import kraftaudit.replay.quorum.changes.QuorumChange.Outcome;
import kraftaudit.replay.quorum.evidence.QuorumEvidence;
import kraftaudit.replay.quorum.sightings.BlindSpot;
import kraftaudit.replay.quorum.timing.CommitTimes;
import kraftaudit.replay.quorum.timing.Skew;
import kraftaudit.replay.quorum.timing.TookEffect;
import kraftaudit.replay.quorum.timing.WrittenChange;

/**
 * The one list of a cluster's voter changes, from the metadata log and the text logs.
 *
 * <p>The first voters are not a change, and neither is a record that repeats the set. Without text logs, all changes in a gap
 * form one row, taken from the next checkpoint. A dropped record is undecided instead of lost if a voter was formatted after it
 * was written, and then voted for a leader without it.
 *
 * <p>A change that only text logs show is committed if a node that held it logged a later high watermark or checkpoint, or if a
 * later record of its epoch is committed. It is lost if the proven log has something else at its offset, if a node truncated it
 * and then saw other records committed, or if another node saw its offset committed without a voters record. It is undecided if
 * the sources disagree or a client could have forged the line. The attempts of one aborted request form one row.
 */
public final class QuorumChanges {
    private final QuorumEvidence quorum;
    private final List<QuorumChange> all;
    private final List<BlindSpot> blindSpots;
    private final ChangeRecords records;

    private QuorumChanges(QuorumEvidence quorum, List<QuorumChange> all, List<BlindSpot> blindSpots,
                          Map<Branch, List<Transition>> records) {
        this.quorum = quorum;
        this.all = List.copyOf(all);
        this.blindSpots = List.copyOf(blindSpots);
        this.records = new ChangeRecords(quorum.cluster().branches(), records, all);
    }

    /** Worked out once for each log. */
    public static QuorumChanges of(QuorumEvidence quorum) {
        return quorum.derived(QuorumChanges.class, QuorumChanges::find);
    }

    private static QuorumChanges find(QuorumEvidence quorum) {
        CaptureHistory cluster = quorum.cluster();
        if (cluster.main().isEmpty()) {
            return new QuorumChanges(quorum, List.of(), List.of(), Map.of());
        }
        Branch main = cluster.main().get();
        List<Break> breaks = quorum.breaksWithin();
        LoggedChanges logged = new LoggedChanges(quorum, breaks);
        Map<Branch, List<Transition>> records = new IdentityHashMap<>();
        cluster.branches().forEach(branch -> records.put(branch, Transitions.all(cluster, branch)));
        Map<QuorumChange.Identity, QuorumChange> written = new LinkedHashMap<>();
        Stream<QuorumChange> recorded = cluster.branches().stream()
            .flatMap(branch -> new RecordedChanges(quorum, branch, logged).among(records.get(branch)).stream());
        Stream.concat(recorded, logged.all().stream()).forEach(one -> written.merge(one.identity(), one, QuorumChange::orBetter));
        List<QuorumChange> attempts = new ArrayList<>(written.values());
        attempts.addAll(AbortedAdditions.of(cluster, logged.aborts()));
        return new QuorumChanges(quorum, listed(inOrder(attempts, main, breaks), main), logged.blindSpots(), records);
    }

    /** The oldest first. */
    public List<QuorumChange> all() {
        return all;
    }

    /** Where a change that failed may be missing from the list. */
    public List<BlindSpot> blindSpots() {
        return blindSpots;
    }

    /** The first later change that achieved what a lost one was meant to, or else the first that may have. */
    public Optional<QuorumChange> retryOf(QuorumChange lost) {
        int place = all.indexOf(lost);
        // A leader that is cut off can still write its change after its successor has committed the same one.
        List<QuorumChange> retries = IntStream.range(0, all.size())
            .filter(i -> i > place || all.get(i).epoch().orElse(-1) > lost.epoch().orElse(Integer.MAX_VALUE)).mapToObj(all::get)
            .filter(later -> later.achieves(lost)).toList();
        return Stream.of(Outcome.COMMITTED, Outcome.STALLED, Outcome.UNDECIDED)
            .flatMap(outcome -> retries.stream().filter(retry -> retry.outcome() == outcome)).findFirst();
    }

    /** When a change took effect; empty unless it was committed. */
    public static Optional<TookEffect> effectOf(QuorumChange change, QuorumEvidence quorum) {
        if (!change.isCommitted()) {
            return Optional.empty();
        }
        if (change.isOnlyLogged() && undoing(change, quorum).isPresent()) {
            // The log has other records at its offset now, and their commits say nothing about it.
            return Optional.of(new TookEffect(change.timestamp(), Optional.empty(), false, Skew.NONE, OptionalLong.empty()));
        }
        WrittenChange written = new WrittenChange(change.place(), change.epoch(), change.timestamp(), change.after());
        Branch branch = quorum.cluster().branches().stream()
            .filter(one -> one.held().epochAt(written.offset()).equals(change.epoch())).findFirst()
            .or(quorum.cluster()::main).orElseThrow();
        return Optional.of(CommitTimes.of(quorum, branch).intervalOf(written));
    }

    /** A logged change without a time is of the lost log if the later one has committed another record in its place. */
    public static Optional<Break> undoing(QuorumChange change, QuorumEvidence generation) {
        long offset = change.offset().orElse(-1);
        long begun = generation.lineage().beginningOf(generation.cluster()).map(Break::time).orElse(-1L);
        boolean isReplaced = change.isOnlyLogged() && offset < generation.cluster().provenEnd();
        if (change.timestamp().isEmpty() && !isReplaced) {
            return generation.generation().endedBy().filter(end -> end.undid(offset, begun));
        }
        return generation.lineage().breaks().stream().filter(event -> event.undid(offset, change.timestamp().orElse(begun)))
            .filter(event -> change.isOnlyLogged() || event.basis() != Break.Basis.TEXT_LOG).findFirst();
    }

    // ---- the records behind the changes ----

    /** Every copied record or checkpoint that sets the voters or the kraft.version, with the outcome that this list gives it. */
    public List<Transition> records() {
        return quorum.cluster().branches().stream().flatMap(branch -> records(branch).stream()).toList();
    }

    /** The records and checkpoints of a branch, from its fork on, that set the voters or the kraft.version. */
    public List<Transition> records(Branch branch) {
        return records.of(branch);
    }

    /** Empty for a kraft.version, for the first voters, and for a record that repeats the set. */
    public Optional<QuorumChange> changeOf(Transition record) {
        return records.changeOf(record);
    }

    /** Empty for a static list, and for a change that only text logs show. */
    public Optional<Transition> recordOf(QuorumChange change) {
        return records.recordOf(change);
    }

    /** The record of the last change that the copies hold. A leader that was cut off can write after its successor. */
    public Optional<Transition> lastRecord() {
        return all.stream().flatMap(change -> recordOf(change).stream())
            .max(Comparator.comparingInt((Transition record) -> record.appended().epoch()).thenComparingLong(Transition::offset));
    }

    // ---- the order of the list ----

    /** Offsets order the changes of this log, whatever the clocks say. The others go between them by their time, if known. */
    private static List<QuorumChange> inOrder(List<QuorumChange> attempts, Branch main, List<Break> breaks) {
        Predicate<QuorumChange> isUndone = one -> one.isOnlyLogged()
            && breaks.stream().anyMatch(event -> event.undid(one.place(), one.latest()));
        Predicate<QuorumChange> byTime = one -> one.timestamp().isPresent()
            && (one.isLost() || one.offset().isEmpty() || isUndone.test(one));
        Deque<QuorumChange> failed = attempts.stream().filter(byTime).sorted(Comparator.comparingLong(QuorumChange::latest))
            .collect(Collectors.toCollection(ArrayDeque::new));
        Comparator<QuorumChange> byOffset = Comparator.comparingLong((QuorumChange one) -> placeOnMain(one, main))
            .thenComparing(one -> !one.isLost())
            .thenComparing(one -> one.offset().isEmpty());
        List<QuorumChange> ordered = new ArrayList<>();
        for (QuorumChange next : attempts.stream().filter(byTime.negate()).sorted(byOffset).toList()) {
            while (!failed.isEmpty() && (next.timestamp().isPresent() ? failed.peek().latest() < next.latest()
                : byOffset.compare(failed.peek(), next) < 0)) {
                ordered.add(failed.poll());
            }
            ordered.add(next);
        }
        ordered.addAll(failed);
        return ordered;
    }

    /** A lost change is older than the epoch that wrote another record at its offset. */
    private static long placeOnMain(QuorumChange attempt, Branch main) {
        OptionalInt epoch = main.held().epochAt(attempt.place());
        if (!attempt.isLost() || epoch.isEmpty() || epoch.equals(attempt.epoch())) {
            return attempt.place();
        }
        return main.held().ranges().stream().filter(range -> range.epoch() == epoch.getAsInt()).findFirst().orElseThrow()
            .baseOffset();
    }

    private static List<QuorumChange> listed(List<QuorumChange> attempts, Branch main) {
        List<QuorumChange> list = new ArrayList<>();
        Map<Integer, Voter> removed = new HashMap<>();
        Optional<QuorumChange> last = Optional.empty();
        for (QuorumChange attempt : attempts) {
            Effect effect = attempt.effect();
            boolean explained = attempt.isFromCheckpoint() && last.filter(inGap -> !inGap.isFromCheckpoint()
                && main.held().epochAt(inGap.place()).isEmpty() && inGap.effect().after().equals(effect.after())).isPresent();
            boolean newDisk = effect.kind() == Kind.ADD
                && effect.voter().filter(voter -> !removed.getOrDefault(voter.id(), voter).sameVoter(voter)).isPresent();
            if (!explained) {
                list.add(attempt.listedAs(newDisk ? new Effect(Kind.NEW_DISK, effect.voter(), effect.before(), effect.after())
                    : effect));
            }
            if (attempt.isCommitted()) {
                last = Optional.of(attempt);
                effect.after().forEach(removed::remove);
            }
            if (effect.kind() == Kind.REMOVE && !attempt.isLost()) {
                effect.voter().ifPresent(voter -> removed.put(voter.id(), voter));
            }
        }
        return list;
    }
}
