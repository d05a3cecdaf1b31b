package kraftaudit.replay;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import kraftaudit.reader.event.Event;
import kraftaudit.reader.identity.QuorumState;
import kraftaudit.replay.copy.CheckpointFacts;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.EpochRange;
import kraftaudit.replay.copy.Steps;
import kraftaudit.replay.traces.StrayElection;

/** Finds the voters of a static quorum, which the log does not record. */
final class StaticVoterFinder {
    private static final StaticVoters.Claim NOT_SHOWN = new StaticVoters.Claim(List.of(),
        "no copy holds the election that lists the static voters of that time");

    private StaticVoterFinder() {
    }

    /**
     * The voters of a static quorum, from the user, from quorum-state version 0, or from LeaderChange records. A leader lists
     * the voters that elected it. If another source disagrees with the last such record, it is from another time or wrong,
     * and then nothing is known about majorities.
     */
    static StaticVoters of(BranchRecords branch, ReplayOptions options) {
        Optional<Event.LeaderChange> last = lastOfStatic(branch);
        if (!options.staticVoters().isEmpty()) {
            return claimed(new StaticVoters.Claim(sorted(options.staticVoters().stream()), "--static-voters"), last);
        }
        List<String> names = new ArrayList<>();
        TreeSet<List<Integer>> sets = new TreeSet<>(Comparator.comparing(Object::toString));
        for (CopyHistory copy : branch.on()) {
            Quorum.quorumState(copy).filter(state -> !isOutdated(state, last)).map(q -> q.currentVoters())
                .filter(v -> !v.isEmpty())
                .ifPresent(voters -> {
                sets.add(sorted(voters.stream()));
                names.add(copy.id().name());
            });
        }
        if (sets.size() > 1) {
            return new StaticVoters(List.of(), "quorum-state of " + String.join(", ", names) + " disagree", false,
                Optional.empty());
        }
        if (sets.size() == 1) {
            names.sort(Comparator.naturalOrder());
            return claimed(new StaticVoters.Claim(sets.first(), "currentVoters in quorum-state of " + String.join(", ", names)),
                last);
        }
        return last.map(change -> new StaticVoters(listed(change),
            "voters listed in the LeaderChange record at " + change.at().offset(), true, Optional.empty()))
            .orElse(new StaticVoters(List.of(), "no quorum-state, no LeaderChange record and no --static-voters names them", true,
            Optional.empty()));
    }

    /** Whether a node stored its list before other voters held an election, as a controller that was taken out has. */
    private static boolean isOutdated(QuorumState state, Optional<Event.LeaderChange> last) {
        return last.filter(change -> state.leaderEpoch() < change.at().epoch()
            && !listed(change).equals(sorted(state.currentVoters().stream()))).isPresent();
    }

    /**
     * The static voters from each offset on at which they change, beginning at -1. A leader keeps its settings throughout its
     * epoch, but the next one can have others. So the ids are empty wherever nothing shows those of the epoch itself.
     */
    static NavigableMap<Long, StaticVoters.Claim> history(CaptureHistory history, Branch branch) {
        NavigableMap<Long, Integer> epochs = new TreeMap<>();
        branch.copies().stream().flatMap(name -> history.copy(name).stream()).flatMap(copy -> copy.checkpoints().stream())
            .map(CheckpointFacts::id).filter(id -> id.endOffset() > 0 && branch.held().epochAt(id.endOffset() - 1).isEmpty())
            .forEach(id -> epochs.put(id.endOffset() - 1, id.epoch()));
        for (EpochRange range : branch.held().ranges()) {
            epochs.put(range.baseOffset(), range.epoch());
            epochs.put(range.endOffset() - 1, range.epoch());
        }
        Map<Integer, StaticVoters.Claim> lists = listsByEpoch(history, branch);
        boolean given = !history.options().staticVoters().isEmpty() && branch.staticVoters().agree();
        StaticVoters.Claim otherwise = given ? branch.staticVoters().claim().orElseThrow() : NOT_SHOWN;
        NavigableMap<Long, StaticVoters.Claim> changes = new TreeMap<>(Map.of(-1L, otherwise));
        epochs.forEach((offset, epoch) -> {
            change(changes, offset == 0 ? -1 : offset, lists.getOrDefault(epoch, otherwise));
            Map.Entry<Long, Integer> next = epochs.higherEntry(offset);
            if (next != null && next.getKey() > offset + 1 && !next.getValue().equals(epoch)) {
                change(changes, offset + 1, otherwise);
            }
        });
        StaticVoters today = branch.staticVoters();
        if (!today.ids().isEmpty() && changes.lastEntry().getValue().ids().equals(today.ids())) {
            changes.put(changes.lastKey(), new StaticVoters.Claim(today.ids(), today.source()));
        }
        return changes;
    }

    private static void change(NavigableMap<Long, StaticVoters.Claim> changes, long offset, StaticVoters.Claim list) {
        if (!changes.lastEntry().getValue().ids().equals(list.ids())) {
            changes.put(offset, list);
        }
    }

    /**
     * The voters of each epoch: those of its election, or else those that the nodes which are still in it have stored. Every
     * start writes the list of that day beside the old epoch, so a list that cannot have elected its leader says nothing.
     */
    private static Map<Integer, StaticVoters.Claim> listsByEpoch(CaptureHistory history, Branch branch) {
        Map<Integer, StaticVoters.Claim> lists = new HashMap<>();
        for (CopyHistory copy : history.copies()) {
            Quorum.quorumState(copy).filter(state -> !state.currentVoters().isEmpty())
                .filter(state -> !omitsItsLeader(state) && !neverRan(state.currentVoters(), copy)).ifPresent(state -> lists.merge(
                    state.leaderEpoch(), new StaticVoters.Claim(sorted(state.currentVoters().stream()),
                        "currentVoters in quorum-state of " + copy.id().name()),
                    (one, other) -> one.ids().equals(other.ids()) ? one : NOT_SHOWN));
        }
        List<Event.LeaderChange> elections = branch.state().events().only(Event.LeaderChange.class).toList();
        elections.forEach(change -> lists.put(change.at().epoch(),
            new StaticVoters.Claim(listed(change), "voters listed in the LeaderChange record at " + change.at().offset())));
        if (elections.size() > 1 && !listed(elections.get(0)).equals(listed(elections.get(1)))
            && StrayElection.mayBe(elections.get(0), history.copies())) {
            lists.put(elections.get(0).at().epoch(), NOT_SHOWN);
        }
        return lists;
    }

    static boolean omitsItsLeader(QuorumState state) {
        return !state.currentVoters().isEmpty() && state.leaderId().stream().anyMatch(id -> !state.currentVoters().contains(id));
    }

    /** Whether a checkpoint shows that controllers register in this cluster, and no majority of a list ever did. */
    private static boolean neverRan(List<Integer> list, CopyHistory copy) {
        Set<Integer> registered = Quorum.registeredControllers(List.of(copy));
        return copy.checkpoints().stream().anyMatch(CheckpointFacts::usable) && !registered.isEmpty()
            && list.stream().filter(registered::contains).count() <= list.size() / 2;
    }

    private static StaticVoters claimed(StaticVoters.Claim claim, Optional<Event.LeaderChange> last) {
        return last.filter(change -> !listed(change).equals(claim.ids()))
            .map(change -> new StaticVoters(List.of(),
            claim.source() + " and the LeaderChange record at " + change.at().offset() + " disagree", false, Optional.of(claim)))
            .orElse(new StaticVoters(claim.ids(), claim.source(), true, Optional.of(claim)));
    }

    private static Optional<Event.LeaderChange> lastOfStatic(BranchRecords branch) {
        return electionsOfStatic(branch).reduce((a, b) -> b);
    }

    /** The LeaderChange records of a branch that were written while kraft.version was 0, in the order of the log. */
    static Stream<Event.LeaderChange> electionsOfStatic(BranchRecords branch) {
        Steps<Integer> levels = branch.state().kraftVersion();
        return branch.events().only(Event.LeaderChange.class)
            .filter(change -> levels.at(change.at().baseOffset() - 1).value().orElse(0) == 0);
    }

    static List<Integer> listed(Event.LeaderChange change) {
        return sorted(change.voters().stream().map(v -> v.id()));
    }

    private static List<Integer> sorted(Stream<Integer> ids) {
        return ids.sorted().distinct().toList();
    }
}
