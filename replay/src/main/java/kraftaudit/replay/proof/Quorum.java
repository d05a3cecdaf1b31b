package kraftaudit.replay.proof;

import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import kraftaudit.reader.event.Event;
import kraftaudit.reader.event.Place;
import kraftaudit.reader.event.Voter;
import kraftaudit.replay.branch.BranchRecords;
import kraftaudit.replay.branch.StaticVoters;
import kraftaudit.replay.copy.CheckpointFacts;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.HeldOffsets;
import kraftaudit.replay.copy.MissingRecords;
import kraftaudit.replay.copy.Step;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.replay.copy.traces.VoterDisks;

/**
 * The copies of a cluster as a quorum: which of them belong to a voter, what each holds of one branch, and which voter set
 * its node uses.
 */
public final class Quorum {
    private final BranchRecords branch;
    private final List<CopyHistory> copies;
    private final StaticVoters staticVoters;
    private final boolean votersCanBeMissed;
    private final Optional<Set<Integer>> controllers;
    private final Map<CopyHistory, Boolean> complete = new IdentityHashMap<>();

    /** @param controllers from {@link #allControllers}, which is the same for every branch */
    Quorum(BranchRecords branch, List<CopyHistory> copies, StaticVoters staticVoters, Optional<Set<Integer>> controllers) {
        boolean allKnown = branch.held().gaps().isEmpty() && (branch.held().startOffset() == 0
            || branch.on().stream().flatMap(copy -> copy.checkpoints().stream()).anyMatch(CheckpointFacts::usable));
        this.controllers = allKnown ? controllers : Optional.empty();
        this.branch = branch;
        this.copies = copies;
        this.staticVoters = staticVoters;
        votersCanBeMissed = branch.votersCanBeMissed();
    }

    BranchRecords branch() {
        return branch;
    }

    List<CopyHistory> copies() {
        return copies;
    }

    StaticVoters staticVoters() {
        return staticVoters;
    }

    List<CopyHistory> copiesOf(Voter voter) {
        return copiesOf(voter, copies);
    }

    static List<CopyHistory> copiesOf(Voter voter, List<CopyHistory> copies) {
        return copies.stream().filter(copy -> VoterDisks.isOf(voter, copy.id())).toList();
    }

    /**
     * Exclusive end of what a copy certainly holds of this branch: it ends at the copy's first break, or where the copy may
     * leave the branch.
     */
    long heldEnd(CopyHistory copy) {
        return Math.min(Math.min(copy.held().endOffset(), copy.held().firstBreak().orElse(Long.MAX_VALUE)), shared(copy));
    }

    /** Exclusive end of what a copy certainly shares with this branch. There is no limit if the whole copy is on it. */
    long shared(CopyHistory copy) {
        return branch.has(copy) ? Long.MAX_VALUE : Math.min(copy.held().sharedEnd(branch.held()), leaves(copy));
    }

    /** The offset at which a copy certainly leaves this branch; {@link Long#MAX_VALUE} if nothing shows that it does. */
    long leaves(CopyHistory copy) {
        return branch.has(copy) ? Long.MAX_VALUE : copy.held().divergence(branch.held()).orElse(Long.MAX_VALUE);
    }

    /** Whether so many voters of a voters record are known to be without it that the others are no majority. */
    boolean lacksMajority(long offset) {
        return branch.state().voters().at(offset).value()
            .filter(set -> set.voters().stream().filter(voter -> !lacks(voter, offset)).count() < set.majority()).isPresent();
    }

    private boolean lacks(Voter voter, long offset) {
        List<CopyHistory> own = copiesOf(voter);
        return !own.isEmpty() && own.stream().allMatch(copy -> isComplete(copy)
            && Math.min(copy.held().endOffset(), leaves(copy)) <= offset);
    }

    /** A log that was not copied or read to its end can hold records that the others lack. */
    boolean isComplete(CopyHistory copy) {
        return complete.computeIfAbsent(copy, first -> isComplete(copy, copies));
    }

    public static boolean isComplete(CopyHistory copy, List<CopyHistory> copies) {
        HeldOffsets held = copy.held();
        boolean broken = held.firstBreak().orElse(held.endOffset()) < held.endOffset();
        return copy.scan().readWholeLog() && !broken && !MissingRecords.of(copy, copies).atEnd();
    }

    /**
     * What a count of dynamic voters assumes about the records below an offset. Two changes at once, or a node that missed one,
     * can leave two majorities without a common voter. That cannot lose a record which every controller holds.
     */
    List<Assumption> unseenRisks(long end) {
        if (isHeldByEveryController(end)) {
            return List.of();
        }
        return votersCanBeMissed ? List.of(Assumption.NO_QUEUED_CHANGE, Assumption.LATEST_VOTERS)
            : List.of(Assumption.NO_QUEUED_CHANGE);
    }

    private boolean isHeldByEveryController(long end) {
        Set<Integer> holders = new HashSet<>();
        for (CopyHistory copy : controllers.isPresent() ? copies : List.<CopyHistory>of()) {
            int node = copy.id().nodeId().orElse(-1);
            if (!holders.contains(node) && copy.held().endOffset() >= end && heldEnd(copy) >= end) {
                holders.add(node);
            }
        }
        return controllers.filter(holders::containsAll).isPresent();
    }

    /**
     * The ids of all controllers; empty if the files may not show them all. Controllers register when they start, also those
     * that only observe. Checkpoints keep the registrations.
     */
    static Optional<Set<Integer>> allControllers(List<CopyHistory> copies) {
        Set<Integer> registered = registeredControllers(copies);
        boolean hasAllVoters = copies.stream().flatMap(copy -> copy.state().voters().values())
            .allMatch(set -> registered.containsAll(set.ids()));
        return hasAllVoters ? Optional.of(registered) : Optional.empty();
    }

    public static Set<Integer> registeredControllers(List<CopyHistory> copies) {
        return copies.stream().flatMap(copy -> copy.scan().scans().stream()).flatMap(scan -> scan.events().stream())
            .filter(Event.RegisterController.class::isInstance).map(event -> ((Event.RegisterController) event).controllerId())
            .collect(Collectors.toSet());
    }

    VoterSet fixedSet() {
        return StaticVoters.fixedSet(staticVoters.ids());
    }

    /** The voter set that a node uses if its log ends at an offset; empty if unknown. */
    Optional<VoterSet> votersBelow(CopyHistory copy, long endOffset) {
        if (copy.held().isEmpty() && endOffset == 0) {
            Optional<VoterSet> zero = copy.bootstraps().stream().filter(CheckpointFacts::usable).flatMap(c -> c.voters().stream())
                .findFirst();
            return zero.isPresent() || staticVoters.ids().isEmpty() || !staticVoters.agree() ? zero : Optional.of(fixedSet());
        }
        Step<VoterSet> step = copy.state().voters().at(endOffset - 1);
        Step<Integer> kraftVersion = copy.state().kraftVersion().at(endOffset - 1);
        boolean fixed = step.known() && step.value().isEmpty() && kraftVersion.known() && kraftVersion.value().orElse(0) == 0;
        if (!fixed) {
            return step.value();
        }
        return staticVoters.agree() && !staticVoters.ids().isEmpty() ? Optional.of(fixedSet()) : Optional.empty();
    }

    /** Whether a copy's voters can change: kraft.version is at least 1 at its end. */
    static boolean canChange(CopyHistory copy) {
        return copy.state().kraftVersion().at(copy.held().endOffset()).value().orElse(0) > 0;
    }

    static Place quorumStatePlace(CopyHistory copy) {
        return copy.scan().quorumState().map(f -> new Place(f.file().name(), 0, f.file().length())).orElse(new Place("", 0, 0));
    }
}
