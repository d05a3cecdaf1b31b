package kraftaudit.audit.rules.catalogue;

import static kraftaudit.audit.facts.Severity.IRREGULAR;
import static kraftaudit.audit.facts.Severity.VIOLATION;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.Locator;
import kraftaudit.audit.facts.Severity;
import kraftaudit.audit.facts.Where;
import kraftaudit.audit.facts.voters.DifferenceWords;
import kraftaudit.audit.facts.words.ProofNames;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.Assessment;
import kraftaudit.audit.remedy.members.Members;
import kraftaudit.audit.rules.ClusterInput;
import kraftaudit.audit.rules.Verdict;
import kraftaudit.reader.event.Event;
import kraftaudit.reader.event.Voter;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.Status;
import kraftaudit.replay.copy.Cause;
import kraftaudit.replay.copy.LogState;
import kraftaudit.replay.copy.Step;
import kraftaudit.replay.copy.VoterChange;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.replay.copy.traces.BatchTimes;
import kraftaudit.replay.copy.traces.QueuedChange;
import kraftaudit.replay.plan.members.Ids;
import kraftaudit.replay.plan.members.Member;
import kraftaudit.replay.proof.Proof;
import kraftaudit.replay.quorum.changes.QuorumChanges;
import kraftaudit.replay.quorum.changes.Transition;
import kraftaudit.replay.quorum.changes.Transitions;
import kraftaudit.replay.quorum.changes.VoterDifference;

/** V04, V05, V10 and V16 to V18: how one voter set follows another. */
final class VoterChangeRules {
    private VoterChangeRules() {
    }

    /** Two consecutive sets of a log, with nothing unknown between them. */
    private record Change(Step<VoterSet> before, Step<VoterSet> after) {
        VoterSet from() {
            return before.value().orElseThrow();
        }

        VoterSet to() {
            return after.value().orElseThrow();
        }

        Where where() {
            return Where.cause(after.record());
        }

        String subject() {
            return "voters from offset " + before.record().offset() + " to " + after.record().offset();
        }
    }

    /** The changes that leaders made in this part of the log. If one may be hidden, the verdict is undecided about it. */
    private static List<Change> changes(ClusterInput.Own own, Predicate<Cause> byHand, Verdict verdict) {
        List<Change> changes = new ArrayList<>();
        Step<VoterSet> last = null;
        boolean hidden = false;
        for (Step<VoterSet> step : own.branch().state().voters().steps()) {
            boolean here = step.known() && step.value().isPresent();
            if (here && last != null && own.has(step.offset())) {
                if (hidden) {
                    verdict.undecided("how the voters of offset " + last.record().offset() + " became those of "
                        + step.record().offset() + ", as no copy holds all of the log between");
                } else if (!step.value().equals(last.value()) && !byHand.test(step.record())) {
                    changes.add(new Change(last, step));
                }
            }
            hidden = !here && (hidden || last != null && !step.known());
            last = here ? step : step.known() ? null : last;
        }
        return changes;
    }

    private static List<Change> changes(ClusterInput input, Verdict verdict) {
        Predicate<Cause> byHand = VotersByHand.records(input.cluster());
        return input.lineages().stream().flatMap(own -> changes(own, byHand, verdict).stream()).toList();
    }

    // ---- V04, V05 ----

    static void oneStep(ClusterInput input, Verdict verdict) {
        for (Change change : changes(input, verdict)) {
            verdict.examined();
            VoterChange what = change.from().changeTo(change.to());
            if (what.steps() > 1) {
                verdict.broken(change.where(), change.subject(), "one voter at a time",
                    what.steps() + " at once: " + DifferenceWords.text(VoterDifference.between(change.from(), change.to())));
            }
        }
    }

    static void overlap(ClusterInput input, Verdict verdict) {
        for (Change change : changes(input, verdict)) {
            verdict.examined();
            if (!change.from().voters().isEmpty() && !change.to().voters().isEmpty()
                && !change.from().majoritiesOverlap(change.to())) {
                verdict.broken(change.where(), change.subject(), "majorities that always share a voter",
                    VoterSets.ids(change.from()) + " to "
                    + VoterSets.ids(change.to())
                    + ", whose majorities can have no voter in common; proofs do not cross this step");
            }
        }
    }

    // ---- V10 ----

    static void notLost(ClusterInput input, Verdict verdict) {
        notLost(input, verdict, true);
    }

    /** @param assessed whether the findings also say why each change was lost, for which the whole cluster is replayed */
    static void notLost(ClusterInput input, Verdict verdict, boolean assessed) {
        for (ClusterInput.Own own : input.lineages()) {
            Set<Long> lost = new HashSet<>();
            Set<Long> first = inFirstBatches(own);
            long proven = own.branch().provenHeldEnd();
            Optional<VoterSet> before = Optional.empty();
            for (Step<VoterSet> step : own.branch().state().voters().steps()) {
                // The first set of a log usually comes from a zero checkpoint, and the leader just writes it down.
                boolean change = isRecord(step) && !step.value().equals(before)
                    && (before.isPresent() || !first.contains(step.offset()));
                if (change && own.has(step.offset())) {
                    verdict.examined();
                    if (step.offset() >= proven && input.cluster()
                        .status(step.cause().offset(), step.cause().epoch()) == Status.LOST) {
                        lost.add(step.offset());
                    }
                }
                before = step.value();
            }
            if (!lost.isEmpty()) {
                Transitions.of(input.cluster(), own.branch()).stream().filter(t -> lost.contains(t.offset()))
                    .filter(t -> t.change() instanceof Transition.Voters).forEach(t -> verdict.broken(Severity.NOTE,
                        Where.cause(t.appended()), "the voter change at offset " + t.offset(), "",
                        lost((Transition.Voters) t.change(), t),
                        assessed ? List.of(LostBranches.voterChange(input.analysis(), own.branch(), t)) : List.of()));
            }
        }
        TruncatedChanges.report(input.analysis(), verdict, assessed);
        verdict.otherwise("no voter change is recorded");
    }

    private static String lost(Transition.Voters voters, Transition transition) {
        String what = voters.difference().map(DifferenceWords::text).orElse("voters " + VoterSets.ids(voters.after()));
        Optional<Proof> proof = transition.proofs().stream().findFirst();
        String to = proof.map(p -> "; lost to " + (p.epoch().isPresent() ? "epoch " + p.epoch().getAsInt() : "another branch")
            + ", as shown by " + ProofNames.of(p.kind()) + shownAt(p)).orElse("");
        return "was lost: " + what + "; only on " + String.join(", ", transition.holders()) + to;
    }

    private static String shownAt(Proof proof) {
        return proof.evidence().stream().findFirst().filter(e -> !e.copy().isEmpty())
            .map(e -> " at " + (e.offset().isPresent() ? Locator.offset(e.copy(), e.offset().getAsLong()).text() : e.copy()))
            .orElse("");
    }

    // ---- V16 ----

    static void afterTheLast(ClusterInput input, Verdict verdict) {
        Predicate<Cause> byHand = VotersByHand.records(input.cluster());
        for (ClusterInput.Own own : input.lineages()) {
            for (VoterSets.ControlBatch batch : VoterSets.batches(own)) {
                verdict.examined(batch.voters().isEmpty() ? 0 : 1);
                if (batch.voters().size() > 1) {
                    LogState.Sourced second = batch.voters().get(1);
                    verdict.broken(Where.event(second), "voters at offset " + second.event().at().offset(),
                        "one voters record in a batch", "the batch holds " + batch.voters().size() + ": the first, at "
                        + batch.voters().get(0).event().at().offset()
                            + ", cannot have been committed before");
                }
            }
            pendingAtOnce(input.cluster(), own, byHand, verdict);
        }
        verdict.otherwise("no voters are recorded in the log");
    }

    /**
     * A change is refused until the previous one is committed. So a change that was made from the previous set shows that
     * this set was committed, and there is a proof at the offset of the change itself.
     */
    private static void pendingAtOnce(CaptureHistory cluster, ClusterInput.Own own, Predicate<Cause> byHand, Verdict verdict) {
        NavigableMap<Long, Long> provenBy = provenBy(own.branch());
        Set<Long> apart = inFirstBatches(own);
        VoterSets.batches(own).forEach(b -> b.voters().stream().skip(1).forEach(s -> apart.add(s.event().at().offset())));
        List<Step<VoterSet>> steps = own.branch().state().voters().steps();
        for (int i = 1; i < steps.size(); i++) {
            Step<VoterSet> before = steps.get(i - 1);
            Step<VoterSet> step = steps.get(i);
            boolean change = isRecord(before) && isRecord(step) && own.has(step.offset()) && !apart.contains(step.offset())
                && !byHand.test(step.record());
            Map.Entry<Long, Long> proven = provenBy.floorEntry(step.offset());
            if (change && (proven == null || proven.getValue() <= before.offset())) {
                if (isOnlySuspect(cluster, own.branch(), before, step)) {
                    verdict.undecided("whether the change at offset " + step.offset() + " waited for that at " + before.offset()
                        + ", as the leader stalled between them");
                    continue;
                }
                Optional<Step<VoterSet>> older = i < 2 ? Optional.empty() : Optional.of(steps.get(i - 2));
                verdict.broken(Where.cause(step.record()), "voters at offset " + step.offset(),
                    "that the change at " + before.offset()
                    + " was committed first", "nothing in the log up to here shows it" + olderBase(older, before, step));
            }
        }
    }

    /** A stall takes the proof away, but does not show that the second change was accepted too early. */
    private static boolean isOnlySuspect(CaptureHistory cluster, Branch branch, Step<VoterSet> first, Step<VoterSet> second) {
        return first.value().orElseThrow().changeTo(second.value().orElseThrow()).isOneStep()
            && cluster.status(first.offset(), first.cause().epoch()) != Status.LOST
            && QueuedChange.between(branch.state().voters(), first.offset(), second.offset(), new BatchTimes(cluster.copies()))
                == QueuedChange.TRACED;
    }

    /** The offsets of voters records in the first batch of their epoch. */
    private static Set<Long> inFirstBatches(ClusterInput.Own own) {
        Set<Long> first = new HashSet<>();
        VoterSets.batches(own).stream().filter(b -> b.leaderChange().isPresent())
            .forEach(b -> b.voters().forEach(s -> first.add(s.event().at().offset())));
        return first;
    }

    private static boolean isRecord(Step<VoterSet> step) {
        return step.value().isPresent() && step.cause().kind() == Cause.Kind.RECORD;
    }

    /** From the offset at which a proof is shown to the exclusive end of everything proven by then. */
    private static NavigableMap<Long, Long> provenBy(Branch branch) {
        NavigableMap<Long, Long> ends = new TreeMap<>();
        branch.proofs().forEach(p -> ends.merge(Transition.shownAt(p, branch.held().endOffset()), p.endOffset(), Math::max));
        long most = 0;
        for (Map.Entry<Long, Long> end : ends.entrySet()) {
            most = Math.max(most, end.getValue());
            end.setValue(most);
        }
        return ends;
    }

    /** If a record is one step from an older set, and not from the set in force, it was made from that older set. */
    private static String olderBase(Optional<Step<VoterSet>> older, Step<VoterSet> pending, Step<VoterSet> made) {
        return older.filter(base -> base.value().filter(set -> set.changeTo(made.value().orElseThrow()).steps() <= 1).isPresent())
            .map(base -> "; it is one step from the set of offset " + base.record().offset()
            + ", from which it was made, and undoes the change at "
                + pending.offset()).orElse("");
    }

    // ---- V17 ----

    static void firstBatch(ClusterInput input, Verdict verdict) {
        Set<Integer> byHand = VotersByHand.epochs(input.cluster());
        for (ClusterInput.Own own : input.lineages()) {
            for (VoterSets.ControlBatch batch : VoterSets.batches(own)) {
                Step<VoterSet> before = own.branch().state().voters().at(batch.baseOffset() - 1);
                if (batch.leaderChange().isPresent() && !batch.voters().isEmpty() && before.value().isPresent()
                    && !byHand.contains(batch.leaderChange().get().at().epoch())) {
                    verdict.examined();
                    int leader = batch.leaderChange().get().leaderId();
                    VoterSet after = new VoterSet(((Event.Voters) batch.first().event()).voters());
                    VoterChange change = before.value().get().changeTo(after);
                    boolean others = change.updated().stream().anyMatch(voter -> voter.id() != leader);
                    if (!change.keepsMembers() || others) {
                        verdict.broken(change.keepsMembers() ? IRREGULAR : VIOLATION, Where.event(batch.first()),
                            "epoch " + batch.leaderChange().get().at().epoch(), "a change of only the entry of leader " + leader,
                            DifferenceWords.text(VoterDifference.between(before.value().get(), after)));
                    }
                }
            }
        }
        verdict.otherwise("no epoch begins with a voters record after a known one");
    }

    // ---- V18 ----

    static void notAgain(ClusterInput input, Verdict verdict) {
        Predicate<Cause> byHand = VotersByHand.records(input.cluster());
        for (ClusterInput.Own own : input.lineages()) {
            Map<Integer, Removal> removed = new HashMap<>();
            for (Change change : changes(new ClusterInput.Own(own.branch(), -1), byHand, verdict)) {
                VoterChange what = change.from().changeTo(change.to());
                verdict.examined(own.has(change.after().offset()) ? 1 : 0);
                for (Voter voter : what.added()) {
                    Removal removal = removed.remove(voter.id());
                    if (removal != null && own.has(change.after().offset())) {
                        again(verdict, change, voter, removal, input.analysis());
                    }
                }
                what.removed().stream().filter(voter -> !change.to().hasId(voter.id()))
                    .forEach(voter -> removed.put(voter.id(), new Removal(voter, change.after().record())));
            }
        }
    }

    private record Removal(Voter voter, Cause record) {
    }

    private static void again(Verdict verdict, Change change, Voter voter, Removal removal, Analysis analysis) {
        Cause added = change.after().record();
        boolean timed = removal.record().timestamp() > 0 && added.timestamp() >= removal.record().timestamp();
        String after = timed ? ", " + (added.timestamp() - removal.record().timestamp()) / 1000 + " s later" : "";
        boolean isSameDisk = voter.directoryId().equals(removal.voter().directoryId());
        String directory = isSameDisk ? "with the same directory id"
            : "with another directory id, " + voter.directoryId() + " for " + removal.voter().directoryId();
        verdict.broken(Severity.NOTE, change.where(), "voter " + voter.id(), "", "removed at offset " + removal.record().offset()
            + " and added again at " + added.offset() + after + ", " + directory,
            rejoined(voter.id(), added, analysis).filter(any -> isSameDisk && timed).stream().toList());
    }

    /** Without auto-join, somebody has asked for the addition. Any later change of the voters shows that it was noticed. */
    private static Optional<Assessment> rejoined(int id, Cause added, Analysis analysis) {
        List<Integer> voters = Members.of(analysis).quorum().map(quorum -> quorum.voters().contains(id)
            && quorum.member(id).has(Member.Trait.AUTO_JOIN) ? quorum.voters() : List.<Integer>of()).orElse(List.of());
        boolean isLast = !voters.isEmpty() && QuorumChanges.of(analysis.quorum()).all().stream()
            .filter(later -> later.offset().orElse(-1) > added.offset()).allMatch(later -> later.before().equals(later.after()));
        if (!isLast) {
            return Optional.empty();
        }
        return Optional.of(Assessment.worthALook(Removal.class, id, id, "Controller " + id + " was removed, but has been a voter "
                + "again since " + Times.second(added.timestamp()) + ", and it has auto-join on.").at(added.timestamp())
            .because("With controller.quorum.auto.join.enable, a removed controller adds itself whenever it runs. The files do "
                + "not show whether that was intended.")
            .needs(Action.of(Action.Type.CHECK, "If controller " + id + " should not vote, get the steps to remove it for good.")
                    .planningVoters(Ids.minus(voters, List.of(id)))));
    }
}
