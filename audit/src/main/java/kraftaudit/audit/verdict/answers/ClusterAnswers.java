package kraftaudit.audit.verdict.answers;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.audit.facts.copies.Recovery;
import kraftaudit.audit.facts.copies.Reformatted;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.remedy.members.KeptInstead;
import kraftaudit.audit.remedy.members.Members;
import kraftaudit.audit.rules.AuditReport;
import kraftaudit.audit.rules.ClusterReport;
import kraftaudit.audit.rules.Unread;
import kraftaudit.audit.verdict.diagnosis.Triage;
import kraftaudit.audit.verdict.table.CheckedLog;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.Status;
import kraftaudit.replay.VoterSpan;
import kraftaudit.replay.copy.Cause;
import kraftaudit.replay.copy.VoterSet;

/**
 * The answers for one cluster.
 *
 * @param clusterId from meta.properties; empty if unknown
 * @param copies    number of copies
 * @param voters    committed voters over time, oldest first
 * @param findings  root cause first; none if no rule was applied
 * @param overview  incidents, routine and coverage
 * @param isStray   whether these are only nodes with a wrong cluster id, which the diagnosis of their quorum covers
 */
public record ClusterAnswers(String clusterId, int copies, CommittedVoters committedVoters, LastChange lastChange,
    RecoverFrom recoverFrom, PartitionLeaders partitionLeaders, Readiness kip1262, Undecided undecided, List<VotersSince> voters,
    List<FindingLine> findings, Overview overview, boolean isStray) {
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
    }

    static ClusterAnswers of(ClusterReport report, AuditReport whole, Recovery recovery, List<String> undecidedRules,
        List<FindingLine> found) {
        CaptureHistory history = report.cluster();
        LastChange last = LastChange.of(report.analysis());
        CommittedVoters voters = CommittedVoters.inDetail(report.analysis());
        Nodes nodes = Nodes.of(report.analysis());
        RecoverFrom from = RecoverFrom.of(history, recovery, KeptInstead.of(report.analysis()), nodes::brief);
        Readiness kip1262 = Readiness.of(CheckedLog.undated(report));
        Undecided records = Undecided.of(history, last, recovery, StoppedAnswer.of(report.analysis()), nodes::brief);
        Undecided undecided = records.with(undecidedRules,
            report.findings().stream().anyMatch(finding -> Unread.isLogEnd(finding, history)));
        return new ClusterAnswers(report.clusterId(), history.copies().size(), voters, last, from,
            PartitionLeaders.of(report.analysis()), kip1262,
            undecided,
            voters(history), found, Overview.of(report.analysis(), voters), false);
    }

    /** With what depends on the diagnoses and the plan. */
    ClusterAnswers under(Triage triage, ClusterReport report, Recovery recovery, List<Reformatted> reformatted) {
        List<Answer> brief = new Brief(this, report, recovery, triage, reformatted).rows();
        boolean isCovered = Members.of(report.analysis()).isStray()
            && triage.diagnoses().stream().noneMatch(diagnosis -> diagnosis.clusterId().equals(clusterId));
        return new ClusterAnswers(clusterId, copies, committedVoters, lastChange, recoverFrom, partitionLeaders, kip1262,
            undecided, voters, findings, overview.under(triage.plan(), report.analysis(), brief), isCovered);
    }

    /** All answers, in the order of every output. */
    public List<Answer> all() {
        return Stream.<Answer>concat(Stream.of(committedVoters, lastChange, recoverFrom, partitionLeaders, kip1262, undecided),
            overview.nodes().stream()).toList();
    }

    /** Recorded sets of the main branch. What each node was formatted with is left out: it says nothing about the quorum. */
    private static List<VotersSince> voters(CaptureHistory history) {
        List<VotersSince> voters = new ArrayList<>();
        Optional<VoterSet> before = Optional.empty();
        for (VoterSpan span : history.main().map(Branch::spans).orElse(List.of())) {
            boolean recorded = span.status().isPresent() && span.record().isPresent() && !span.isAsFormatted();
            if (recorded && span.voters().isPresent() && !span.voters().equals(before)) {
                Cause record = span.record().get();
                voters.add(new VotersSince(record.offset(), List.copyOf(span.voters().get().ids()),
                        Times.ifKnown(record.timestamp()),
                    span.status().get()));
                before = span.voters();
            }
        }
        return voters;
    }
}
