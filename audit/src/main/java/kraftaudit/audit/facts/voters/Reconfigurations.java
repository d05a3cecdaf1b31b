package kraftaudit.audit.facts.voters;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kraftaudit.audit.answers.Reconfiguration;
import kraftaudit.audit.answers.Reconfiguration.Kind;
import kraftaudit.audit.answers.Reconfiguration.Outcome;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.lineage.Generations;
import kraftaudit.replay.Branch;
import kraftaudit.replay.lineage.Break;
import kraftaudit.replay.quorum.changes.QuorumChange;
import kraftaudit.replay.quorum.changes.QuorumChanges;
import kraftaudit.replay.quorum.changes.Transition;
import kraftaudit.replay.quorum.evidence.QuorumEvidence;
import kraftaudit.replay.quorum.sightings.BlindSpot;
import kraftaudit.replay.quorum.timing.CommitTimes;
import kraftaudit.replay.quorum.timing.Skew;
import kraftaudit.replay.quorum.timing.TookEffect;
import kraftaudit.replay.quorum.timing.WrittenChange;

/** The {@link QuorumChanges} of a cluster with their words, as the reports and the library give them. */
public final class Reconfigurations {
    private final QuorumChanges changes;
    private final List<Branch> branches;
    private final List<Reconfiguration> all = new ArrayList<>();
    private final Map<QuorumChange, Reconfiguration> worded = new IdentityHashMap<>();
    private final Map<Reconfiguration, QuorumChange> sources = new HashMap<>();

    private Reconfigurations(QuorumEvidence quorum) {
        changes = QuorumChanges.of(quorum);
        branches = quorum.cluster().branches();
        for (QuorumChange change : changes.all()) {
            Reconfiguration listed = FateWords.listed(change);
            all.add(listed);
            worded.put(change, listed);
            sources.put(listed, change);
        }
    }

    public static Reconfigurations of(Analysis analysis) {
        return analysis.quorum().derived(Reconfigurations.class, Reconfigurations::new);
    }

    /** The oldest first. */
    public List<Reconfiguration> all() {
        return Collections.unmodifiableList(all);
    }

    /** Where a change that failed may be missing from the list. */
    public List<BlindSpot> blindSpots() {
        return changes.blindSpots();
    }

    /** Every copied record or checkpoint that sets the voters or the kraft.version, with the outcome that this list gives it. */
    public List<Transition> records() {
        return branches.stream().flatMap(branch -> records(branch).stream()).toList();
    }

    /** Those of one of the cluster's branches, from its fork on. */
    public List<Transition> records(Branch branch) {
        return changes.records(branch);
    }

    /** Empty for a kraft.version, for the first voters, and for a record that repeats the set. */
    public Optional<Reconfiguration> changeOf(Transition record) {
        return changes.changeOf(record).map(worded::get);
    }

    /** Empty for a static list, and for a change that only text logs show. */
    public Optional<Transition> recordOf(Reconfiguration change) {
        return Optional.ofNullable(sources.get(change)).flatMap(changes::recordOf);
    }

    /** The record of the last change that the copies hold. A leader that was cut off can write after its successor. */
    public Optional<Transition> lastRecord() {
        return all.stream().flatMap(change -> recordOf(change).stream())
            .max(Comparator.comparingInt((Transition record) -> record.appended().epoch()).thenComparingLong(Transition::offset));
    }

    /** When a change took effect; empty unless it was committed. */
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
            return Optional.of(new TookEffect(change.timestamp(), Optional.empty(), false, Skew.NONE, OptionalLong.empty()));
        }
        Branch branch = analysis.cluster().branches().stream()
            .filter(one -> one.held().epochAt(written.offset()).equals(change.epoch())).findFirst()
            .or(analysis.cluster()::main).orElseThrow();
        return Optional.of(CommitTimes.of(analysis.quorum(), branch).intervalOf(written));
    }

    /** A logged change without a time is of the lost log if the later one has committed another record in its place. */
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
        return Stream.of(Outcome.COMMITTED, Outcome.STALLED, Outcome.UNDECIDED)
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
}
