package kraftaudit.audit.output.casefile;

import java.util.List;
import java.util.Optional;
import kraftaudit.audit.output.evidence.Evidence;
import kraftaudit.audit.print.Table;
import kraftaudit.audit.views.access.AccessRow;
import kraftaudit.audit.views.audit.AuditCsv;
import kraftaudit.audit.views.audit.TriageTables;
import kraftaudit.audit.views.changes.ChangeRow;
import kraftaudit.audit.views.changes.StateRow;
import kraftaudit.audit.views.check.CheckDocument;
import kraftaudit.audit.views.incidents.IncidentsCsv;
import kraftaudit.audit.views.logs.LogsDocument;
import kraftaudit.audit.views.timeline.exports.TimelineCsv;
import kraftaudit.audit.views.voters.ChangesDocument;
import kraftaudit.audit.views.voters.QuorumDocument;
import kraftaudit.audit.views.voters.VotersCsv;

/** What each file of a case folder is for. */
public final class CaseFiles {
    /** In the order in which a reader is likely to need them. */
    public static final List<Entry> ALL = List.of(
        table("controls.csv", CheckDocument.CONTROLS, "The verdict, and the result of each control with its evidence."),
        table("quorum-history.csv", CheckDocument.HISTORY,
                "The history behind the verdict: the voters over time, with every change and gap."),
        table("witnesses.csv", CheckDocument.WITNESSES,
                "Each election and blackout of the period, with what shows that it hid no fault."),
        always("columns.html", "What each column of the CSV files means."),
        table("quorum.csv", QuorumDocument.TABLE,
                "For programs: the voters and their proofs at every high watermark of the main branch."),
        table("quorum-branches.csv", QuorumDocument.TABLE,
                "The same table for the other side of a split, and for other logs that are not lost."),
        table("voter-changes.csv", ChangesDocument.TABLE, "Every change of the voters, with its outcome and its evidence."),
        table("diagnoses.csv", TriageTables.diagnoses(false), "What is wrong, the most urgent first."),
        table("plan.csv", TriageTables.PLAN, "What to do, in order."),
        always("fix.sh", "The commands for the steps of the plan before an upgrade."),
        table("coverage.csv", CoverageCsv.COVERAGE, "The times that the copies cover, and those that they do not."),
        table("gaps.csv", CoverageCsv.GAPS, "What changed during each gap in the coverage."),
        table("access-changes.csv", AccessChangesCsv.TABLE, "Every access rule that was added or removed."),
        table("access.csv", AccessRow.TABLE, "Who could do what, from when until when.").only("--with-access"),
        always("post-mortems.md", "One page for each incident, as Markdown for a ticket."),
        table("incidents.csv", IncidentsCsv.TABLE, "Every incident, and routine events such as restarts."),
        table("logs.csv", LogsDocument.TABLE, "The starts, stops, errors and denied requests in Kafka's text logs."),
        table("voters.csv", VotersCsv.TABLE, "Each voter with its address and the proofs, also for changes that were lost."),
        table("outcomes.csv", AuditCsv.FINDINGS, "Every rule and its outcome."),
        table("findings.csv", AuditCsv.FINDINGS, "Every finding, with its place in the files."),
        table("changes.csv", ChangeRow.TABLE,
                "Every change to topics, settings, users and nodes; changes.txt has them as sentences.").only("--with-changes"),
        table("state.csv", StateRow.TABLE, "The cluster's configuration at the end of the period.").only("--with-state"),
        table("timeline.csv", TimelineCsv.TABLE, "The items of the full timeline, which timeline.svg draws."),
        table("evidence.csv", Evidence.COLUMNS, "Every file that was given to the audit, and how much of it was read."),
        always("evidence.sha256", "The hashes of the evidence, for sha256sum -c."),
        always("report.txt", "The technical report. report.json and report.sarif have it for programs."),
        always("manifest.json", "When and how the audit ran, and the hash of every file of this folder."));

    private CaseFiles() {
    }

    /** @param option the option of {@code audit} without which the file is not written */
    public record Entry(String name, String holds, Optional<Table<?>> table, Optional<String> option) {
        private Entry only(String with) {
            return new Entry(name, holds, table, Optional.of(with));
        }
    }

    private static Entry always(String name, String holds) {
        return new Entry(name, holds, Optional.empty(), Optional.empty());
    }

    private static Entry table(String name, Table<?> table, String holds) {
        return new Entry(name, holds, Optional.of(table), Optional.empty());
    }
}
