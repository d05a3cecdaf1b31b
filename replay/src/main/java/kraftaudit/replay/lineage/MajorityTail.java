package kraftaudit.replay.lineage;

import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import kraftaudit.reader.event.Event;
import kraftaudit.reader.event.VoterKey;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.LogClock;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.replay.copy.traces.EmptiedVoters;
import kraftaudit.replay.copy.traces.VoterDisks;

/**
 * A lost tail that a majority had: its leader, and the followers whose copies still have it. That leader has then voted for a
 * successor without its own records, so its disk went back. A power loss does not explain that, because a leader syncs each
 * write before it answers the next fetch.
 *
 * @param end  exclusive, and without the last records, which the leader may not have synced
 * @param copy that of one of the followers
 */
record MajorityTail(long end, String copy) {
    /** Followers leave a leader that one sync keeps busy for this long. */
    private static final long UNSYNCED_MS = 3_000;
    /** A shorter tail is left to the proofs, so that a slow disk is not taken for a restore. */
    private static final long SHORTEST_MS = 6_000;

    /** @param before the election of the tail's leader, and {@code next} the one that took the place of the tail */
    static Optional<MajorityTail> of(Branch tail, Event.LeaderChange before, Event.LeaderChange next, CaptureHistory history) {
        long fork = next.at().offset();
        int epoch = before.at().epoch();
        boolean leaderVoted = next.grantingVoters().stream().anyMatch(voter -> voter.id() == before.leaderId());
        boolean keptVoters = tail.state().voters().steps().stream().noneMatch(step -> step.offset() >= fork);
        Optional<VoterSet> voters = tail.state().voters().at(fork).value();
        List<CopyHistory> holders = history.series().current().stream().filter(copy -> copy.held().has(fork, epoch))
            .filter(copy -> next.voters().stream().map(VoterKey::id).filter(id -> id != before.leaderId())
                .anyMatch(id -> copy.id().nodeId().stream().anyMatch(own -> own == id)))
            .filter(copy -> voters.stream()
                .allMatch(set -> set.voters().stream().anyMatch(voter -> VoterDisks.isOf(voter, copy.id()))))
            .sorted(Comparator.comparingLong(copy -> -endOf(epoch, copy))).toList();
        int needed = next.voters().size() / 2;
        if (!leaderVoted || !keptVoters || needed == 0
            || holders.stream().map(copy -> copy.id().nodeId()).distinct().count() < Math.max(needed, holders.size())) {
            return Optional.empty();
        }
        CopyHistory shortest = holders.get(needed - 1);
        try {
            LogClock clock = new LogClock(history, tail);
            long first = clock.timeAt(fork);
            long last = clock.timeAt(endOf(epoch, shortest) - 1);
            boolean wasEmptied = !EmptiedVoters.since(first, Optional.empty(), Optional.of(next), history.copies()).isEmpty();
            return first < 0 || last - first < SHORTEST_MS || last >= next.at().timestamp() || wasEmptied ? Optional.empty()
                : clock.firstAfter(last - UNSYNCED_MS, fork).stream().mapToObj(end -> new MajorityTail(end, shortest.id().name()))
                    .findFirst();
        } catch (IOException unreadable) {
            // The rules about files report that.
            return Optional.empty();
        }
    }

    private static long endOf(int epoch, CopyHistory copy) {
        return copy.held().endOfEpoch(epoch, Long.MAX_VALUE - 1);
    }
}
