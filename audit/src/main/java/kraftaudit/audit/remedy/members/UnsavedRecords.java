package kraftaudit.audit.remedy.members;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.reader.event.Voter;
import kraftaudit.reader.event.VoterKey;
import kraftaudit.replay.Branch;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.traces.EmptiedVoters;

/**
 * Records that only an abandoned branch has, and that may have been committed all the same.
 *
 * @param emptied the voters that came back with an empty log, and so may have forgotten them
 * @param isShown false if their copies only lack the file that would show when they were formatted
 */
record UnsavedRecords(long offset, List<Integer> emptied, boolean isShown) {
    static Optional<UnsavedRecords> of(Analysis analysis, CopyHistory copy) {
        Branch main = analysis.cluster().main().orElseThrow();
        OptionalLong fork = copy.held().divergence(main.held());
        if (fork.isEmpty()) {
            return Optional.empty();
        }
        List<Integer> emptied = EmptiedVoters.behind(copy, main.held(), main.state(), analysis.cluster().copies());
        if (!emptied.isEmpty()) {
            return Optional.of(new UnsavedRecords(fork.getAsLong(), emptied, true));
        }
        List<Integer> undated = undatedElectors(analysis, copy);
        return undated.isEmpty() ? Optional.empty() : Optional.of(new UnsavedRecords(fork.getAsLong(), undated, false));
    }

    /** The voters that elected the next leader, and lack the bootstrap file that the holder of the records has. */
    private static List<Integer> undatedElectors(Analysis analysis, CopyHistory holder) {
        if (holder.bootstraps().isEmpty()) {
            return List.of();
        }
        List<Integer> electors = analysis.cluster().main().orElseThrow().state().elections()
            .filter(next -> next.at().epoch() > holder.held().lastEpoch().orElseThrow()).limit(1)
            .flatMap(next -> next.grantingVoters().stream()).map(VoterKey::id).toList();
        // Kafka may delete that file once the node has written a checkpoint of its own.
        return analysis.cluster().copies().stream().filter(copy -> copy.bootstraps().isEmpty())
            .filter(copy -> copy.checkpoints().isEmpty() && copy.held().epochAt(0).isPresent())
            .filter(copy -> keepsVoteWhenFormatted(copy, holder)).flatMap(copy -> copy.id().nodeId().stream().boxed())
            .filter(electors::contains).distinct().sorted().toList();
    }

    /** In a dynamic quorum, only the first voters get their directory ids back, from the same --initial-controllers. */
    private static boolean keepsVoteWhenFormatted(CopyHistory copy, CopyHistory holder) {
        List<Voter> first = holder.bootstraps().stream().flatMap(bootstrap -> bootstrap.voters().stream())
            .flatMap(voters -> voters.voters().stream()).toList();
        return first.isEmpty()
            || first.stream().anyMatch(voter -> copy.id().directoryId().equals(Optional.of(voter.directoryId())));
    }
}
