package kraftaudit.audit.views.audit;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import kraftaudit.audit.PlanStep;
import kraftaudit.audit.print.CsvForm;
import kraftaudit.audit.print.Escape;
import kraftaudit.audit.print.Table;
import kraftaudit.audit.print.Table.Within;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.rules.RuleId;
import kraftaudit.audit.rules.start.OffsetTable;
import kraftaudit.audit.verdict.diagnosis.Diagnosis;
import kraftaudit.audit.verdict.diagnosis.DiagnosisEntry;
import kraftaudit.audit.verdict.diagnosis.Triage;

/** The diagnoses and the plan as JSON entries and as CSV. */
public final class TriageTables {
    public static final Table<PlanStep> PLAN = Table.<PlanStep>empty()
        .with("cluster_id", PlanStep::clusterId)
        .with("step", PlanStep::number, "The number of the step.")
        .with("action", PlanStep::action, "The kind of step, such as KEEP_DOWN or START.")
        .with("nodes", PlanStep::nodes, "The nodes on which to do it.")
        .with("text", PlanStep::text, "What to do.")
        .with("commands", PlanStep::commands, "The commands to run. COPIES stands for the folder or archive that was audited.");
    private static final Table<Within<String, OffsetTable.Row>> OFFSETS = Table.<OffsetTable.Row>empty()
        .with("partition", OffsetTable.Row::partition)
        .with("fate", OffsetTable.Row::fate)
        .with("broker", row -> row.broker() < 0 ? "" : row.broker())
        .with("first_offset", OffsetTable.Row::from)
        .with("last_offset", row -> row.to() == Long.MAX_VALUE ? "" : row.to() - 1)
        .inCluster();

    /** Excel holds 32,767 characters. This leaves room for the last entry of a list that is cut. */
    private static final int LONGEST_LIST = 32_700;

    private TriageTables() {
    }

    public static List<DiagnosisEntry> entries(Triage triage) {
        return entriesOf(triage.diagnoses());
    }

    public static List<DiagnosisEntry> entriesOf(List<Diagnosis> diagnoses) {
        return diagnoses.stream().map(one -> new DiagnosisEntry(one.urgency(), one.summary(), one.cause(),
                RuleId.names(one.rules()),
            one.nodes(), one.partitions(), one.evidence(), one.clusterId(), Times.iso(one.time()), one.causeKind().name(),
            one.causeNodes())).toList();
    }

    /** @param raw whether long lists stay whole */
    public static Table<Within<Integer, Diagnosis>> diagnoses(boolean raw) {
        return Table.<Within<Integer, Diagnosis>>empty()
            .with("cluster_id", ranked -> ranked.row().clusterId())
            .with("rank", Within::parent, "1 is the most urgent.")
            .with(Table.<Diagnosis>empty()
                .with("urgency", Diagnosis::urgency, "ACT_NOW, LOST, DOWN, AT_RISK, OVER or UNCERTAIN.")
                .with("summary", Diagnosis::summary, "What is wrong.")
                .with("cause", Diagnosis::cause, "Why, and how the audit knows.")
                .with("rules", Diagnosis::rules, "The broken rules, the root cause first.")
                .with("nodes", Diagnosis::nodes)
                .with("partitions", one -> cell(one.partitions(), raw),
                    "The partitions concerned. A list that a spreadsheet cannot hold is cut; report.json has all of it.")
                .with("evidence", one -> cell(one.evidence(), raw), "The places in the copies that show it.")
                .with("time", one -> Times.iso(one.time()), "When it began.")
                .with("cause_kind", Diagnosis::causeKind,
                    "The kind of its cause, such as KILLED or DISK_FULL; NOT_SHOWN if the files do not show one.")
                .with("cause_nodes", Diagnosis::causeNodes, "The nodes at which the cause lies."), Within::row);
    }

    public static String diagnosesCsv(Triage triage, CsvForm form) {
        return diagnoses(form.isRaw()).csv(form,
            IntStream.range(0, triage.diagnoses().size()).mapToObj(i -> new Within<>(i + 1, triage.diagnoses().get(i))));
    }

    /** @param rows by cluster id */
    public static String offsetsCsv(Map<String, List<OffsetTable.Row>> rows) {
        return OFFSETS.csv(CsvForm.of(false),
            rows.entrySet().stream().flatMap(cluster -> Within.each(cluster.getKey(), cluster.getValue())));
    }

    private static String cell(List<String> values, boolean raw) {
        int length = 0;
        for (int i = 0; i < values.size() && !raw; i++) {
            length += Escape.text(values.get(i)).length() + 1;
            if (length > LONGEST_LIST) {
                return String.join(";", values.subList(0, i)) + ";and " + (values.size() - i) + " more in the JSON of the audit";
            }
        }
        return String.join(";", values);
    }
}
