package kraftaudit.replay.copy.traces;

import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import kraftaudit.reader.batch.Run;
import kraftaudit.reader.directory.DirectoryScan;
import kraftaudit.reader.event.Event;
import kraftaudit.reader.identity.QuorumState;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.EpochSpan;
import kraftaudit.replay.copy.HeldOffsets;
import kraftaudit.replay.copy.LogState;
import kraftaudit.replay.copy.VoterSet;

/**
 * Voters that were formatted under their old identity after a record was written, and then elected a leader without it. They may
 * have acknowledged the record before, so it may have been committed although the quorum no longer has it.
 */
public final class EmptiedVoters {
    private EmptiedVoters() {
    }

    /**
     * The node ids of those that may have held the records with which a copy leaves the quorum's log.
     *
     * @param held  the offsets of the log that the quorum went on with
     * @param state its state
     */
    public static List<Integer> behind(CopyHistory holder, HeldOffsets held, LogState state, List<CopyHistory> copies) {
        if (holder.held().isEmpty()) {
            return List.of();
        }
        long fork = holder.held().divergence(held).orElse(holder.held().endOffset() - 1);
        int epoch = holder.held().epochAt(fork).orElseThrow();
        long begun = holder.epochs().stream().filter(span -> span.epoch() == epoch).mapToLong(EpochSpan::firstTimestamp).min()
            .orElse(0);
        Optional<Event.LeaderChange> election = state.elections()
            .filter(next -> next.at().epoch() > holder.held().lastEpoch().getAsInt()).findFirst();
        Optional<VoterSet> voters = holder.state().voters().at(fork).value();
        if (since(begun, voters, election, copies).isEmpty()) {
            return List.of();
        }
        return since(new BatchTimes(List.of(holder)).at(fork, epoch).orElse(begun), voters, election, copies);
    }

    /**
     * The same for a record of which only the time is known.
     *
     * @param voters   empty if they are static or unknown
     * @param election that of the leader without the record; empty if no copy holds it
     */
    public static List<Integer> since(long written, Optional<VoterSet> voters, Optional<Event.LeaderChange> election,
        List<CopyHistory> copies) {
        SortedSet<Integer> emptied = new TreeSet<>();
        for (CopyHistory copy : copies) {
            int id = copy.id().nodeId().orElse(-1);
            long formatted = formatted(copy);
            boolean mayHaveVoted = election.map(next -> formatted <= next.at().timestamp()
                && next.grantingVoters().stream().anyMatch(voter -> voter.id() == id)).orElse(true);
            if (formatted > written && mayHaveVoted && isVoter(copy, voters)) {
                emptied.add(id);
            }
        }
        return List.copyOf(emptied);
    }

    private static boolean isVoter(CopyHistory copy, Optional<VoterSet> voters) {
        int id = copy.id().nodeId().orElse(-1);
        if (voters.isEmpty()) {
            List<Integer> listed = copy.quorumState().map(QuorumState::currentVoters).orElse(List.of());
            return id >= 0 && (listed.isEmpty() || listed.contains(id));
        }
        return voters.get().voters().stream().anyMatch(voter -> VoterDisks.isOf(voter, copy.id()));
    }

    /** Formatting writes the bootstrap files, with the time in their batches. -1 if they are gone. */
    public static long formatted(CopyHistory copy) {
        return formatted(copy.scan());
    }

    public static long formatted(DirectoryScan directory) {
        return directory.bootstraps().stream().flatMap(scan -> scan.runs().stream()).mapToLong(Run::lastTimestamp).max()
                .orElse(-1);
    }
}
