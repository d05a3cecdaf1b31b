package kraftaudit.replay.account;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import kraftaudit.reader.event.VoterKey;
import kraftaudit.replay.Branch;
import kraftaudit.replay.account.facts.Evidence;
import kraftaudit.replay.account.facts.VoterStep;
import kraftaudit.replay.account.facts.When;
import kraftaudit.replay.account.faults.Leadership;
import kraftaudit.replay.account.nodes.Interval;
import kraftaudit.replay.account.nodes.Term;
import kraftaudit.replay.quorum.changes.QuorumChanges;
import kraftaudit.replay.quorum.evidence.QuorumEvidence;

/** Reads the {@link Leadership} off the main branch. */
final class Leaders {
    private Leaders() {
    }

    static Leadership of(QuorumEvidence quorum, List<Interval> heldUp) {
        return quorum.cluster().main().map(main -> new Leadership(Term.of(quorum.cluster(), main), steps(main), heldUp))
            .orElseGet(() -> new Leadership(List.of(), List.of(), heldUp));
    }

    /** The additions and removals that a leader wrote at a known time, and that the quorum went on without. */
    static Stream<VoterStep> lostChanges(QuorumEvidence quorum) {
        return QuorumChanges.of(quorum).all().stream().filter(change -> change.isLost() && change.timestamp().isPresent())
            .filter(change -> !change.before().isEmpty() && !change.before().equals(change.after()))
            .map(change -> new VoterStep(change.timestamp().orElseThrow(), change.before(), change.after(),
                change.line().map(Evidence::logged).orElseGet(() -> Evidence.proven(change.place()))));
    }

    /** Each election lists the voters too, and that is all there is of a static quorum. */
    private static List<VoterStep> steps(Branch main) {
        Stream<VoterStep> elections = main.state().elections().map(
            election -> step(election.at().timestamp(), election.at().offset(), election.voters().stream().map(VoterKey::id)));
        Stream<VoterStep> records = main.state().voters().steps().stream().filter(step -> step.value().isPresent())
            .map(step -> step(step.cause().timestamp(), step.offset(), step.value().orElseThrow().ids().stream()));
        List<VoterStep> changes = new ArrayList<>();
        for (VoterStep next : Stream.concat(elections, records).sorted(Comparator.comparingLong(VoterStep::time)).toList()) {
            List<Integer> before = changes.isEmpty() ? List.of() : changes.getLast().after();
            if (!next.after().equals(before) && !next.after().isEmpty()) {
                changes.add(new VoterStep(next.time(), before, next.after(), next.evidence()));
            }
        }
        if (changes.isEmpty()) {
            main.lastVoters().ifPresent(voters -> changes.add(step(When.LONG_AGO, 0, voters.ids().stream())));
        }
        return changes;
    }

    private static VoterStep step(long time, long offset, Stream<Integer> voters) {
        return new VoterStep(time, List.of(), voters.distinct().sorted().toList(), Evidence.proven(offset));
    }
}
