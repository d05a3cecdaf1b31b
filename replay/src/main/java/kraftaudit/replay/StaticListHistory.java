package kraftaudit.replay;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import kraftaudit.replay.branch.StaticVoters;
import kraftaudit.replay.copy.CheckpointFacts;
import kraftaudit.replay.copy.EpochRange;
import kraftaudit.replay.copy.traces.StaticList;

/** The voters of a static quorum over the whole of a branch. */
final class StaticListHistory {
    private static final StaticVoters.Claim NOT_SHOWN = new StaticVoters.Claim(List.of(),
        "no copy has the election of that time, or its leader's own list of voters");

    private StaticListHistory() {
    }

    /**
     * The static voters from each offset on at which they change, beginning at -1. A leader keeps its settings throughout its
     * epoch, but the next one can have others. So the ids are empty wherever nothing shows those of the epoch itself.
     */
    static NavigableMap<Long, StaticVoters.Claim> of(CaptureHistory history, Branch branch) {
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
            .map(StaticListHistory::claim).orElse(NOT_SHOWN);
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
}
