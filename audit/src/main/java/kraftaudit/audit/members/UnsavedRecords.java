package kraftaudit.audit.members;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import kraftaudit.audit.analysis.Analysis;
import kraftaudit.replay.Branch;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.traces.EmptiedVoters;

/**
 * Records that only an abandoned branch has, and that may have been committed all the same.
 *
 * @param emptied the voters that came back with an empty log, and so may have forgotten them
 */
record UnsavedRecords(long offset, List<Integer> emptied) {
    static Optional<UnsavedRecords> of(Analysis analysis, CopyHistory copy) {
        Branch main = analysis.cluster().main().orElseThrow();
        OptionalLong fork = copy.held().divergence(main.held());
        if (fork.isEmpty()) {
            return Optional.empty();
        }
        List<Integer> emptied = EmptiedVoters.behind(copy, main.held(), main.state(), analysis.cluster().copies());
        return emptied.isEmpty() ? Optional.empty() : Optional.of(new UnsavedRecords(fork.getAsLong(), emptied));
    }
}
