package kraftaudit.audit.answers;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kraftaudit.audit.ClusterReport;
import kraftaudit.reader.record.Profile;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.copy.Cause;
import kraftaudit.replay.Status;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.replay.VoterSpan;

/**
 * The answers for one cluster.
 *
 * @param clusterId from meta.properties; empty if unknown
 * @param copies    number of copies
 * @param voters    committed voters over time, oldest first
 * @param findings  root cause first; none if no rule was applied
 */
public record ClusterAnswers(String clusterId, int copies, CommittedVoters committedVoters, LastChange lastChange,
    RecoverFrom recoverFrom, PartitionLeaders partitionLeaders, Readiness kip1262, Undecided undecided, List<VotersSince> voters,
    List<FindingLine> findings) {
    public ClusterAnswers {
        voters = List.copyOf(voters);
        findings = List.copyOf(findings);
    }

    /**
     * The voters since a record.
     *
     * @param offset of the record
     * @param time   of the record, such as {@code 2026-11-29 20:06:59Z}; empty if unknown
     * @param status of the record
     */
    public record VotersSince(long offset, List<Integer> ids, String time, Status status) {
        public VotersSince {
            ids = List.copyOf(ids);
        }
    }

    static ClusterAnswers of(ClusterReport report, Profile profile, List<String> undecidedRules, List<FindingLine> found) {
        CaptureHistory history = report.cluster();
        Recovery recovery = Recovering.recovery(history, report.wrongCheckpoints());
        LastChange last = LastChange.of(history);
        return new ClusterAnswers(report.clusterId(), history.copies().size(), CommittedVoters.of(history, recovery), last,
            RecoverFrom.of(history, recovery), report.leaders(), Readiness.of(history, profile).beside(found),
            Undecided.of(history, last, recovery, StoppedAnswer.of(history)).with(undecidedRules, found), voters(history), found);
    }

    /** All answers, in the order of every output. */
    public List<Answer> all() {
        return List.of(committedVoters, lastChange, recoverFrom, partitionLeaders, kip1262, undecided);
    }

    /** Recorded sets of the main branch. What each node was formatted with is left out: it says nothing about the quorum. */
    private static List<VotersSince> voters(CaptureHistory history) {
        List<VotersSince> voters = new ArrayList<>();
        Optional<VoterSet> before = Optional.empty();
        for (VoterSpan span : history.main().map(Branch::spans).orElse(List.of())) {
            boolean recorded = span.status().isPresent()
                && span.record().filter(r -> r.kind() != Cause.Kind.ZERO_CHECKPOINT).isPresent();
            if (recorded && span.voters().isPresent() && !span.voters().equals(before)) {
                Cause record = span.record().get();
                voters.add(new VotersSince(record.offset(), List.copyOf(span.voters().get().ids()), When.text(record.timestamp()),
                    span.status().get()));
                before = span.voters();
            }
        }
        return voters;
    }
}
