package kraftaudit.replay.proof;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import kraftaudit.reader.event.Voter;
import kraftaudit.reader.identity.CopyNotes;
import kraftaudit.reader.identity.FileReading;
import kraftaudit.replay.branch.StaticVoterFinder;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.EpochRange;
import kraftaudit.replay.copy.Step;
import kraftaudit.replay.copy.Steps;
import kraftaudit.replay.copy.VoterSet;

/** Proofs of the kind MAJORITY: enough voters hold a record and are still in its epoch that every later leader must have it. */
record MajorityProofs(Quorum quorum) {

    /** A voter set, and the offsets {@code [from, to)} whose records its majorities can prove. */
    private record Electorate(VoterSet voters, long from, long to, boolean fixed) {
    }

    /**
     * A majority of the voters in force holds a record of epoch e, and none of them has left epoch e. Any later leader must
     * be elected by one of them after that, so it has the record. The set in force is the latest one at or below the record,
     * or the next one if their majorities overlap.
     *
     * @param firmEnd what other proofs firmly show on this branch; if the voter set changes by several voters above it,
     *                majorities prove nothing
     */
    List<Proof> proofs(long firmEnd) {
        List<Proof> proofs = new ArrayList<>();
        Set<Integer> held = quorum.branch().held().ranges().stream().map(EpochRange::epoch).collect(Collectors.toSet());
        Map<Integer, List<CopyHistory>> byEpoch = new TreeMap<>();
        for (CopyHistory copy : quorum.copies()) {
            copy.quorumState().filter(state -> held.contains(state.leaderEpoch()) && stayedIn(copy, state.leaderEpoch()))
                .ifPresent(state -> byEpoch.computeIfAbsent(state.leaderEpoch(), first -> new ArrayList<>()).add(copy));
        }
        List<Electorate> electorates = electorates();
        for (int epoch : byEpoch.keySet()) {
            for (Electorate electorate : electorates) {
                if (electorate.fixed() && !electedBy(electorate.voters(), epoch)) {
                    continue;
                }
                majority(electorate, epoch, byEpoch.get(epoch)).ifPresent(proofs::add);
            }
        }
        return proofs.isEmpty() || jumpsAbove(firmEnd) ? List.of() : proofs;
    }

    /** Whether no leader from an epoch on was elected by other voters. The voters of a static quorum can be reconfigured. */
    private boolean electedBy(VoterSet fixed, int epoch) {
        boolean ledByAnother = quorum.copies().stream().flatMap(copy -> copy.quorumState().stream())
            .filter(state -> state.leaderEpoch() == epoch).anyMatch(StaticVoterFinder::omitsItsLeader);
        return !ledByAnother && StaticVoterFinder.electionsOfStatic(quorum.branch())
            .noneMatch(change -> change.at().epoch() >= epoch
            && !new TreeSet<>(StaticVoterFinder.listed(change)).equals(new TreeSet<>(fixed.ids())));
    }

    private Optional<Proof> majority(Electorate electorate, int epoch, List<CopyHistory> stayed) {
        Map<Integer, Held> held = new LinkedHashMap<>();
        for (Voter voter : electorate.voters().voters()) {
            holder(voter, stayed).ifPresent(h -> held.put(voter.id(), h));
        }
        int needed = electorate.voters().majority();
        if (electorate.voters().voters().isEmpty() || held.size() < needed) {
            return Optional.empty();
        }
        List<Held> longestFirst = new ArrayList<>(held.values());
        longestFirst.sort((a, b) -> Long.compare(b.endOffset(), a.endOffset()));
        long common = Math.min(longestFirst.get(needed - 1).endOffset(), electorate.to());
        long end = quorum.branch().held().endOfEpoch(epoch, common - 1);
        if (end - 1 < electorate.from() || end < 1) {
            return Optional.empty();
        }
        List<Evidence> evidence = longestFirst.stream().filter(h -> h.endOffset() >= end)
            .map(h -> new Evidence(h.copy().id().name(), Quorum.quorumStatePlace(h.copy()), OptionalLong.of(h.endOffset() - 1)))
            .toList();
        List<Assumption> assumptions = new ArrayList<>(
            List.of(Assumption.FSYNC, Assumption.LOG_BEFORE_QUORUM_STATE, Assumption.QUORUM_STATE_KEPT));
        if (longestFirst.stream().filter(h -> h.endOffset() >= end).allMatch(h -> readInOrder(h.copy()))) {
            assumptions.remove(Assumption.LOG_BEFORE_QUORUM_STATE);
        }
        if (electorate.fixed()) {
            assumptions.addAll(List.of(Assumption.NO_WIPED_VOTER, Assumption.STATIC_VOTERS));
        } else {
            assumptions.add(Assumption.OVERLAP);
            assumptions.addAll(quorum.unseenRisks(end));
        }
        if (!electorate.fixed() && electorate.voters().voters().stream().anyMatch(v -> v.directoryId().isZero())) {
            assumptions.add(Assumption.MATCHED_BY_ID);
        }
        return Optional.of(new Proof(ProofKind.MAJORITY, end, OptionalInt.of(epoch), end, -1, evidence, assumptions));
    }

    private record Held(CopyHistory copy, long endOffset) {
    }

    /** Whether the notes taken while copying say that the log was read before quorum-state. */
    private static boolean readInOrder(CopyHistory copy) {
        return copy.scan().copyNotes().flatMap(FileReading::value).filter(CopyNotes::logBeforeQuorumState).isPresent();
    }

    /** The most that a voter held of this branch before it left the epoch. What it did later takes nothing back. */
    private Optional<Held> holder(Voter voter, List<CopyHistory> stayed) {
        return Quorum.copiesOf(voter, stayed).stream().map(c -> new Held(c, quorum.heldEnd(c)))
            .max(Comparator.comparingLong(Held::endOffset));
    }

    /**
     * A quorum-state older than its own log was copied first, or put back. One without a leader was written anew: a node that
     * finds no such file goes back to the epoch of its last record, whereas one that stayed there knows who sent that record.
     */
    private static boolean stayedIn(CopyHistory copy, int epoch) {
        return copy.held().lastEpoch().orElse(-1) <= epoch
            && copy.quorumState().filter(state -> state.leaderEpoch() == epoch && state.leaderId().isPresent()).isPresent();
    }

    private List<Electorate> electorates() {
        List<Electorate> electorates = new ArrayList<>();
        List<Step<VoterSet>> steps = quorum.branch().state().voters().steps();
        Optional<Electorate> before = Optional.empty();
        for (int i = 0; i < steps.size(); i++) {
            Step<VoterSet> step = steps.get(i);
            long to = i + 1 < steps.size() ? steps.get(i + 1).offset() : Long.MAX_VALUE;
            Optional<Electorate> here = Optional.empty();
            if (step.value().isPresent()) {
                VoterSet set = step.value().get();
                boolean overlaps = before.map(e -> e.fixed() ? e.voters().ids().equals(set.ids())
                    : e.voters().changeTo(set).isOneStep()).orElse(false);
                here = Optional.of(new Electorate(set, overlaps ? Math.max(0, steps.get(i - 1).offset()) : step.offset(), to,
                    false));
            } else if (step.known() && !quorum.staticVoters().ids().isEmpty() && quorum.staticVoters().agree()) {
                here = Optional.of(new Electorate(quorum.fixedSet(), Math.max(0, step.offset()),
                    Math.min(to, endOfStatic(step.offset())), true));
            }
            here.ifPresent(electorates::add);
            before = here;
        }
        return electorates;
    }

    /** First offset at or after {@code offset} where kraft.version may not be 0. */
    private long endOfStatic(long offset) {
        Steps<Integer> levels = quorum.branch().state().kraftVersion();
        Step<Integer> at = levels.at(offset);
        if (!at.known() || at.value().orElse(0) != 0) {
            return offset;
        }
        return levels.steps().stream().filter(step -> step.offset() > offset && !(step.known() && step.value().orElse(0) == 0))
            .mapToLong(Step::offset).findFirst().orElse(Long.MAX_VALUE);
    }

    /** Whether, on any copy, a voter set changes by more than one step above what is proven to have been exposed. */
    private boolean jumpsAbove(long firmEnd) {
        for (CopyHistory copy : quorum.copies()) {
            List<Step<VoterSet>> steps = copy.state().voters().steps();
            for (int i = 1; i < steps.size(); i++) {
                Optional<VoterSet> before = steps.get(i - 1).value();
                Optional<VoterSet> after = steps.get(i).value();
                boolean jump = before.isPresent() && after.isPresent() && before.get().changeTo(after.get()).steps() > 1;
                if (jump && steps.get(i).offset() >= firmEnd) {
                    return true;
                }
            }
        }
        return false;
    }
}
