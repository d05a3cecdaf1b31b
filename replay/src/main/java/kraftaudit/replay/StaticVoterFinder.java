package kraftaudit.replay;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import kraftaudit.reader.event.Event;
import kraftaudit.reader.identity.QuorumState;
import kraftaudit.replay.copy.CheckpointFacts;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.EpochRange;
import kraftaudit.replay.copy.Steps;
import kraftaudit.replay.traces.StaticList;

/** Finds the voters of a static quorum, which the log does not record. */
final class StaticVoterFinder {
    private static final StaticVoters.Claim NOT_SHOWN = new StaticVoters.Claim(List.of(),
        "no copy has the election of that time, or its leader's own list of voters");

    private StaticVoterFinder() {
    }

    /**
     * The voters of a static quorum, from the user, from quorum-state version 0, or from LeaderChange records. A leader lists
     * the voters that elected it. If another source disagrees with the last such record, it is from another time or wrong,
     * and then nothing is known about majorities.
     */
    static StaticVoters of(BranchRecords branch, ReplayOptions options) {
        Optional<Event.LeaderChange> last = lastOfStatic(branch);
        List<Integer> stated = sorted(options.staticVoters().stream());
        boolean lacksElections = branch.held().startOffset() > 0 || !branch.held().gaps().isEmpty();
        boolean isAboutEarlierEpoch = lacksElections && last.filter(change -> !listed(change).equals(stated)).isPresent();
        if (!stated.isEmpty() && !isAboutEarlierEpoch) {
            return claimed(new StaticVoters.Claim(stated, "--static-voters"), last);
        }
        List<String> names = new ArrayList<>();
        TreeSet<List<Integer>> sets = new TreeSet<>(Comparator.comparing(Object::toString));
        for (CopyHistory copy : branch.on()) {
            copy.quorumState().filter(state -> !isOutdated(state, last)).map(q -> q.currentVoters()).filter(v -> !v.isEmpty())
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
        history.named(branch.copies()).flatMap(copy -> copy.checkpoints().stream())
            .map(CheckpointFacts::id).filter(id -> id.endOffset() > 0 && branch.held().epochAt(id.endOffset() - 1).isEmpty())
            .forEach(id -> epochs.put(id.endOffset() - 1, id.epoch()));
        for (EpochRange range : branch.held().ranges()) {
            epochs.put(range.baseOffset(), range.epoch());
            epochs.put(range.endOffset() - 1, range.epoch());
        }
        LeaderLists leaders = new LeaderLists(history, branch);
        Map<Integer, StaticVoters.Claim> lists = new HashMap<>();
        Map<Integer, StaticList> known = branch.staticLists(history);
        known.forEach((epoch, list) -> lists.put(epoch, claim(list)));
        StaticVoters.Claim otherwise = leaders.stated().filter(stated -> branch.held().isEmpty() || known.containsValue(stated))
            .map(StaticVoterFinder::claim).orElse(NOT_SHOWN);
        NavigableMap<Long, StaticVoters.Claim> changes = new TreeMap<>(Map.of(-1L, otherwise));
        epochs.forEach((offset, epoch) -> {
            StaticVoters.Claim withoutList = branch.held().epochAt(offset).isPresent() ? NOT_SHOWN : otherwise;
            change(changes, offset == 0 ? -1 : offset, lists.getOrDefault(epoch, withoutList));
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

    private static StaticVoters.Claim claim(StaticList list) {
        return new StaticVoters.Claim(list.ids(), list.source());
    }

    private static void change(NavigableMap<Long, StaticVoters.Claim> changes, long offset, StaticVoters.Claim list) {
        if (!changes.lastEntry().getValue().ids().equals(list.ids())) {
            changes.put(offset, list);
        }
    }

    static boolean omitsItsLeader(QuorumState state) {
        return !state.currentVoters().isEmpty() && state.leaderId().stream().anyMatch(id -> !state.currentVoters().contains(id));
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
