package kraftaudit.audit.output.recover;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import kraftaudit.audit.Pipe;
import kraftaudit.audit.facts.CaptureLoader;
import kraftaudit.reader.NothingFound;
import kraftaudit.reader.event.Voter;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.VoterSet;

/** Reads what was written with the same code that reads any copy: a mistake should not show only when Kafka starts. */
final class ReadBack {
    private ReadBack() {
    }

    /** @param log the folder of a new metadata log */
    static void check(Path log, RecoveryPlan plan) throws RecoveryRefused {
        List<CopyHistory> copies;
        try {
            copies = CaptureLoader.load(List.of(log), Pipe.Settings.defaults()).clusters().stream()
                .flatMap(cluster -> cluster.copies().stream()).toList();
        } catch (NothingFound nothing) {
            throw RecoveryRefused.input("what was written could not be read back, so it was deleted: "
                + nothing.getMessage());
        }
        if (copies.size() != 1 || !isAsPlanned(copies.get(0), plan)) {
            throw RecoveryRefused.input("the log that was written is not as planned, so it was deleted; did the input change "
                + "meanwhile?");
        }
    }

    private static boolean isAsPlanned(CopyHistory copy, RecoveryPlan plan) {
        long end = !plan.dynamic() ? plan.addition().from()
            : plan.addition().votersOffset() + (plan.addition().withVersion() ? 2 : 1);
        List<Voter> voters = plan.voters().stream().map(RecoveryPlan.NewVoter::voter).toList();
        boolean hasVoters = !plan.dynamic()
            || copy.state().voters().at(end - 1).value().equals(Optional.of(new VoterSet(voters)));
        boolean whole = copy.held().firstBreak().isEmpty() && (copy.endOffset() == end || copy.held().isEmpty());
        return whole && hasVoters;
    }
}
