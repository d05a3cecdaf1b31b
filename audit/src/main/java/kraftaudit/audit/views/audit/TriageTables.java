package kraftaudit.audit.views.audit;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import kraftaudit.audit.print.Cells;
import kraftaudit.audit.print.CsvForm;
import kraftaudit.audit.print.Escape;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.rules.start.OffsetTable;
import kraftaudit.audit.verdict.diagnosis.Diagnosis;
import kraftaudit.audit.verdict.diagnosis.DiagnosisEntry;
import kraftaudit.audit.verdict.diagnosis.Triage;

/** The diagnoses and the plan as JSON entries and as CSV. */
public final class TriageTables {
    private static final List<String> DIAGNOSES = List.of("cluster_id", "rank", "urgency", "summary", "cause", "rules", "nodes",
        "partitions", "evidence", "time", "cause_kind", "cause_nodes");
    /** The header of the plan as CSV. */
    public static final List<String> PLAN_COLUMNS = List.of("cluster_id", "step", "action", "nodes", "text", "commands");

    /** Excel holds 32,767 characters. This leaves room for the last entry of a list that is cut. */
    private static final int LONGEST_LIST = 32_700;

    private TriageTables() {
    }

    public static List<DiagnosisEntry> entries(Triage triage) {
        return entriesOf(triage.diagnoses());
    }

    public static List<DiagnosisEntry> entriesOf(List<Diagnosis> diagnoses) {
        return diagnoses.stream().map(one -> new DiagnosisEntry(one.urgency(), one.summary(), one.cause(), one.rules(),
            one.nodes(), one.partitions(), one.evidence(), one.clusterId(), Times.iso(one.time()), one.causeKind(),
            one.causeNodes())).toList();
    }

    /** @param raw whether text that looks like a formula stays as it is */
    public static String diagnosesCsv(Triage triage, boolean raw) {
        return diagnosesCsv(triage, new CsvForm(raw, false));
    }

    public static String diagnosesCsv(Triage triage, CsvForm form) {
        Cells cells = new Cells(form, DIAGNOSES);
        int rank = 0;
        for (DiagnosisEntry one : entries(triage)) {
            cells.text(one.clusterId()).number(++rank).text(one.urgency().name()).text(one.summary()).text(one.cause())
                .text(list(one.rules())).text(list(one.nodes())).text(cell(one.partitions(), form.isRaw()))
                .text(cell(one.evidence(), form.isRaw()))
                .text(one.time()).text(one.causeKind()).text(list(one.causeNodes())).end();
        }
        return cells.toString();
    }

    public static String planCsv(Triage triage, CsvForm form) {
        Cells cells = new Cells(form, PLAN_COLUMNS);
        triage.plan().forEach(step -> cells.text(step.clusterId()).number(step.number()).text(step.action())
            .text(list(step.nodes())).text(step.text()).text(list(step.commands())).end());
        return cells.toString();
    }

    /** @param rows by cluster id */
    public static String offsetsCsv(Map<String, List<OffsetTable.Row>> rows) {
        Cells cells = new Cells(false, List.of("cluster_id", "partition", "fate", "broker", "first_offset", "last_offset"));
        rows.forEach((clusterId, ofCluster) -> ofCluster.forEach(row -> cells.text(clusterId).text(row.partition())
            .text(row.fate().name()).text(row.broker() < 0 ? "" : Integer.toString(row.broker())).number(row.from())
            .text(row.to() == Long.MAX_VALUE ? "" : Long.toString(row.to() - 1)).end()));
        return cells.toString();
    }

    private static String cell(List<String> values, boolean raw) {
        int length = 0;
        for (int i = 0; i < values.size() && !raw; i++) {
            length += Escape.text(values.get(i)).length() + 1;
            if (length > LONGEST_LIST) {
                return list(values.subList(0, i)) + ";and " + (values.size() - i) + " more in the JSON of the audit";
            }
        }
        return list(values);
    }

    private static String list(List<?> values) {
        return values.stream().map(String::valueOf).collect(Collectors.joining(";"));
    }
}
