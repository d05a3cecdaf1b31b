package kraftaudit.audit.cli;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import kraftaudit.audit.output.OutputFolder;
import kraftaudit.audit.output.OutputRefused;
import kraftaudit.audit.print.CsvForm;
import kraftaudit.audit.remedy.Attachment;
import kraftaudit.audit.remedy.Script;
import kraftaudit.audit.remedy.repair.RepairActions;
import kraftaudit.audit.remedy.repair.RepairSteps;
import kraftaudit.audit.rules.AuditReport;
import kraftaudit.audit.rules.ClusterReport;
import kraftaudit.audit.rules.start.OffsetTable;
import kraftaudit.audit.verdict.answers.Answers;
import kraftaudit.audit.verdict.diagnosis.ScriptFolder;
import kraftaudit.audit.verdict.diagnosis.Triage;
import kraftaudit.audit.views.audit.TriageTables;
import kraftaudit.audit.views.audit.TriageText;
import kraftaudit.reader.archive.Access;
import kraftaudit.replay.plan.crash.Step;

/** The folder that goes to the nodes: the plan in words, the script for its steps, and what that script needs. */
final class PlanFolder {
    private PlanFolder() {
    }

    /**
     * @param paths   stands for the audited PATHs and their options in the commands of the plan
     * @param untried whether the user wants the repair even for an unknown Kafka
     */
    static void write(Path folder, List<Path> inputs, AuditReport report, Answers answers, String paths, boolean untried)
        throws OutputRefused, WrongUsage {
        for (ClusterReport cluster : report.clusters()) {
            boolean installs = answers.triage().effects().getOrDefault(cluster.clusterId(), List.of()).stream()
                .anyMatch(Step.Install.class::isInstance);
            if (installs && !untried) {
                mustBeTried(cluster);
            }
        }
        try (OutputFolder writing = OutputFolder.openNew(folder, Access.USUAL, inputs)) {
            writing.write("PLAN.md", TriageText.markdown(answers, paths));
            writing.write("diagnoses.csv", TriageTables.diagnosesCsv(answers.triage(), CsvForm.of(false)));
            writing.write("offsets.csv", offsets(report, answers.triage()));
            if (answers.triage().script().isPresent()) {
                writing.write(Script.NAME, answers.triage().script().get());
            }
            for (Attachment file : answers.triage().files()) {
                // Records of the metadata log can hold SCRAM keys and passwords.
                writing.write(file.name(), file.copied().isEmpty() ? Access.USUAL : Access.OWNER_ONLY, file::writeTo);
            }
            writing.commit();
        }
    }

    static void mustBeTried(ClusterReport cluster) throws WrongUsage {
        if (RepairActions.isUntried(cluster.analysis())) {
            throw new WrongUsage("the metadata log has record types or a feature level that kraft-audit does not know, so the "
                + "repair is untested on this Kafka release. To write it anyway, use plan " + RepairSteps.ON_REQUEST);
        }
    }

    private static String offsets(AuditReport report, Triage triage) {
        Map<String, List<OffsetTable.Row>> rows = new LinkedHashMap<>();
        for (ClusterReport cluster : report.clusters()) {
            List<Step> steps = triage.effects().getOrDefault(cluster.clusterId(), List.of());
            rows.computeIfAbsent(cluster.clusterId(), id -> new ArrayList<>()).addAll(OffsetTable.of(cluster.analysis(), steps));
        }
        return TriageTables.offsetsCsv(rows);
    }

    /** The answers for a folder that is being written, or for none. If its usual name is taken, the commands name another. */
    static Answers answers(AuditReport report, Optional<Path> folder) {
        return Answers.of(report, folder.map(PlanFolder::writtenTo)
            .orElseGet(() -> new ScriptFolder(Files.exists(Path.of(Script.FOLDER)), false)));
    }

    /** The usual name is taken if something lies beside this folder under that name, such as an earlier plan. */
    private static ScriptFolder writtenTo(Path folder) {
        return new ScriptFolder(!folder.endsWith(Script.FOLDER) && Files.exists(folder.resolveSibling(Script.FOLDER)), true);
    }

    /** The printed commands name the folder, and could otherwise run the script of an earlier plan. */
    static String written(Path folder, AuditReport report, Answers answers) {
        String name = writtenTo(folder).name(report, answers.triage());
        boolean otherName = answers.triage().script().isPresent() && !folder.endsWith(name);
        return "Written to " + folder + ". Follow " + folder.resolve("PLAN.md") + ", step by step."
            + (otherName ? " Its commands call this folder " + name + ", so copy it to the nodes under that name." : "");
    }
}
