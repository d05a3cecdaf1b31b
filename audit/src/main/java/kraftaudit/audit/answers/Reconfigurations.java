package kraftaudit.audit.answers;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kraftaudit.audit.ClusterReport;
import kraftaudit.audit.analysis.Analysis;
import kraftaudit.audit.answers.Reconfiguration.Kind;
import kraftaudit.audit.answers.Reconfiguration.Outcome;
import kraftaudit.audit.answers.Reconfiguration.Source;
import kraftaudit.audit.lineage.Generations;
import kraftaudit.audit.lineage.SecondLogs;
import kraftaudit.audit.moment.DiscardedChange;
import kraftaudit.audit.moment.QuorumHistory;
import kraftaudit.audit.reconfiguration.BlindSpot;
import kraftaudit.audit.timing.CommitTimes;
import kraftaudit.audit.timing.Skew;
import kraftaudit.audit.timing.TookEffect;
import kraftaudit.audit.timing.WrittenChange;
import kraftaudit.reader.event.Voter;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.cluster.TextLogs;
import kraftaudit.replay.lineage.Break;
import kraftaudit.replay.lineage.Lineage;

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
public final class Reconfigurations {
    private final List<Reconfiguration> all;
    private final List<BlindSpot> blindSpots;
    private final List<Branch> branches;
    private final ChangeRecords records;

    private Reconfigurations(List<Reconfiguration> all, List<BlindSpot> blindSpots, List<Branch> branches,
        Map<Branch, List<Transition>> records) {
        this.all = List.copyOf(all);
        this.blindSpots = List.copyOf(blindSpots);
        this.branches = branches;
        this.records = new ChangeRecords(branches, records, all);
    }

    /** Worked out once for each analysis. */
    public static Reconfigurations of(Analysis analysis) {
        return analysis.derived(Reconfigurations.class,
            self -> of(self.cluster(), self.textLogs(), SecondLogs.breaksWithin(self)));
    }

    public static Reconfigurations of(CaptureHistory cluster, TextLogs logs) {
        return of(cluster, logs, Lineage.of(cluster, logs).breaks());
    }

    private static Reconfigurations of(CaptureHistory cluster, TextLogs logs, List<Break> breaks) {
        if (cluster.main().isEmpty()) {
            return new Reconfigurations(List.of(), List.of(), List.of(), Map.of());
        }
        Branch main = cluster.main().get();
        LoggedChanges logged = new LoggedChanges(cluster, logs, breaks);
        Map<Branch, List<Transition>> records = new IdentityHashMap<>();
        cluster.branches().forEach(branch -> records.put(branch, Transitions.all(cluster, branch)));
        Map<Attempt.Identity, Attempt> written = new LinkedHashMap<>();
        Stream<Attempt> recorded = cluster.branches().stream()
            .flatMap(branch -> new RecordedChanges(cluster, branch, logged).among(records.get(branch)).stream());
        Stream.concat(recorded, logged.all().stream()).forEach(one -> written.merge(one.identity(), one, Attempt::orBetter));
        List<Attempt> attempts = new ArrayList<>(written.values());
        attempts.addAll(AbortedAdditions.of(cluster, logged.aborts()));
        List<Reconfiguration> all = listed(inOrder(attempts, main, breaks), main);
        return new Reconfigurations(all, logged.blindSpots(), cluster.branches(), records);
    }

    /** The history of a report's quorum, with the changes that this list calls lost. It is built once for each report. */
    @SuppressWarnings("exports")
    public static QuorumHistory historyOf(ClusterReport report) {
        record ByReport(Map<ClusterReport, QuorumHistory> all) {
        }
        // An analysis can have several reports, with the findings of different rules.
        return report.analysis()
            .derivedForPeriod(ByReport.class, analysis -> new ByReport(Collections.synchronizedMap(new IdentityHashMap<>())))
            .all().computeIfAbsent(report, first -> new QuorumHistory(report, of(report.analysis()).discarded()));
    }

    private List<DiscardedChange> discarded() {
        return all.stream().filter(change -> change.outcome() == Outcome.LOST)
            .map(lost -> new DiscardedChange(lost.offset().orElseThrow(), lost.epoch(), lost.timestamp(), lost.after())).toList();
    }

    /** The oldest first. */
    public List<Reconfiguration> all() {
        return all;
    }

    /** Where a change that failed may be missing from the list. */
    @SuppressWarnings("exports")
    public List<BlindSpot> blindSpots() {
        return blindSpots;
    }

    /** Every copied record or checkpoint that sets the voters or the kraft.version, with the outcome that this list gives it. */
    public List<Transition> records() {
        return branches.stream().flatMap(branch -> records(branch).stream()).toList();
    }

    /** Those of one of the cluster's branches, from its fork on. */
    public List<Transition> records(Branch branch) {
        return records.of(branch);
    }

    /** Empty for a kraft.version, for the first voters, and for a record that repeats the set. */
    public Optional<Reconfiguration> changeOf(Transition record) {
        return records.changeOf(record);
    }

    /** Empty for a static list, and for a change that only text logs show. */
    public Optional<Transition> recordOf(Reconfiguration change) {
        return records.recordOf(change);
    }

    /** The record of the last change that the copies hold. A leader that was cut off can write after its successor. */
    public Optional<Transition> lastRecord() {
        return all.stream().flatMap(change -> recordOf(change).stream())
            .max(Comparator.comparingInt((Transition record) -> record.appended().epoch()).thenComparingLong(Transition::offset));
    }

    /** When a change took effect; empty unless it was committed. */
    @SuppressWarnings("exports")
    public static Optional<TookEffect> effectOf(Reconfiguration change, Analysis analysis) {
        if (change.outcome() != Reconfiguration.Outcome.COMMITTED) {
            return Optional.empty();
        }
        WrittenChange written = new WrittenChange(change.offset().orElseThrow(), change.epoch(), change.timestamp(),
            change.after());
        boolean isUndone = change.source() == Reconfiguration.Source.TEXT_LOG
            && undoing(change, analysis).isPresent();
        if (isUndone) {
            // The log has other records at its offset now, and their commits say nothing about it.
            return Optional.of(new TookEffect(change.timestamp(), Optional.empty(), false, Skew.NONE));
        }
        Branch branch = analysis.cluster().branches().stream()
            .filter(one -> one.held().epochAt(written.offset()).equals(change.epoch())).findFirst()
            .or(analysis.cluster()::main).orElseThrow();
        return Optional.of(CommitTimes.of(analysis, branch).intervalOf(written));
    }

    /** A logged change without a time is of the lost log if the later one has committed another record in its place. */
    @SuppressWarnings("exports")
    public static Optional<Break> undoing(Reconfiguration change, Analysis generation) {
        long offset = change.offset().orElse(-1);
        boolean isLogged = change.source() == Reconfiguration.Source.TEXT_LOG;
        long begun = Generations.beginningOf(generation).map(Break::time).orElse(-1L);
        boolean isReplaced = isLogged && offset < generation.cluster().provenEnd();
        if (change.timestamp().isEmpty() && !isReplaced) {
            return Generations.of(generation).endedBy().filter(end -> end.undid(offset, begun));
        }
        return generation.lineage().breaks().stream().filter(event -> event.undid(offset, change.timestamp().orElse(begun)))
            .filter(event -> isLogged || event.basis() != Break.Basis.TEXT_LOG).findFirst();
    }

    /** The first later change that achieved what a lost one was meant to, or else the first that may have. */
    public Optional<Reconfiguration> retryOf(Reconfiguration lost) {
        int place = all.indexOf(lost);
        // A leader that is cut off can still write its change after its successor has committed the same one.
        List<Reconfiguration> retries = IntStream.range(0, all.size())
            .filter(i -> i > place || all.get(i).epoch().orElse(-1) > lost.epoch().orElse(Integer.MAX_VALUE)).mapToObj(all::get)
            .filter(later -> achieves(later, lost)).toList();
        return Stream.of(Outcome.COMMITTED, Outcome.UNDECIDED)
            .flatMap(outcome -> retries.stream().filter(retry -> retry.outcome() == outcome)).findFirst();
    }

    private static boolean achieves(Reconfiguration later, Reconfiguration lost) {
        boolean votes = lost.voterId().stream().anyMatch(later.after()::contains);
        return switch (lost.kind()) {
            case ADD, NEW_DISK -> votes;
            case REMOVE -> !votes;
            // A voter sends its address and its versions together.
            case NEW_ADDRESS, NEW_VERSIONS -> !votes || later.voterId().equals(lost.voterId());
            case TO_DYNAMIC -> later.kind() != Kind.STATIC_LIST;
            case STATIC_LIST, OTHER -> later.after().equals(lost.after());
        };
    }

    /** Offsets order the changes of this log, whatever the clocks say. The others go between them by their time, if known. */
    private static List<Attempt> inOrder(List<Attempt> attempts, Branch main, List<Break> breaks) {
        Predicate<Attempt> isUndone = one -> one.source() == Reconfiguration.Source.TEXT_LOG
            && breaks.stream().anyMatch(event -> event.undid(one.place(), one.latest()));
        Predicate<Attempt> byTime = one -> one.timestamp().isPresent()
            && (Set.of(Outcome.LOST, Outcome.ABORTED).contains(one.fate().outcome()) || isUndone.test(one));
        Deque<Attempt> failed = attempts.stream().filter(byTime).sorted(Comparator.comparingLong(Attempt::latest))
            .collect(Collectors.toCollection(ArrayDeque::new));
        Comparator<Attempt> byOffset = Comparator.comparingLong((Attempt one) -> placeOnMain(one, main))
            .thenComparing(one -> one.fate().outcome() != Outcome.LOST)
            .thenComparing(one -> one.fate().outcome() == Outcome.ABORTED);
        List<Attempt> ordered = new ArrayList<>();
        for (Attempt next : attempts.stream().filter(byTime.negate()).sorted(byOffset).toList()) {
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
    private static long placeOnMain(Attempt attempt, Branch main) {
        OptionalInt epoch = main.held().epochAt(attempt.place());
        if (attempt.fate().outcome() != Outcome.LOST || epoch.isEmpty() || epoch.equals(attempt.epoch())) {
            return attempt.place();
        }
        return main.held().ranges().stream().filter(range -> range.epoch() == epoch.getAsInt()).findFirst().orElseThrow()
            .baseOffset();
    }

    private static List<Reconfiguration> listed(List<Attempt> attempts, Branch main) {
        List<Reconfiguration> list = new ArrayList<>();
        Map<Integer, Voter> removed = new HashMap<>();
        Optional<Attempt> last = Optional.empty();
        for (Attempt attempt : attempts) {
            Effect effect = attempt.effect();
            boolean explained = attempt.source() == Source.CHECKPOINT && last.filter(inGap -> inGap.source() != Source.CHECKPOINT
                && main.held().epochAt(inGap.place()).isEmpty() && inGap.effect().after().equals(effect.after())).isPresent();
            boolean newDisk = effect.kind() == Kind.ADD
                && effect.voter().filter(voter -> !removed.getOrDefault(voter.id(), voter).sameVoter(voter)).isPresent();
            if (!explained) {
                list.add(attempt.listed(newDisk ? new Effect(Kind.NEW_DISK, effect.voter(), effect.before(), effect.after())
                    : effect));
            }
            if (attempt.fate().outcome() == Outcome.COMMITTED) {
                last = Optional.of(attempt);
                effect.after().forEach(removed::remove);
            }
            if (effect.kind() == Kind.REMOVE && attempt.fate().outcome() != Outcome.LOST) {
                effect.voter().ifPresent(voter -> removed.put(voter.id(), voter));
            }
        }
        return list;
    }
}
