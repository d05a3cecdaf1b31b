package kraftaudit.audit.cli;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import kraftaudit.audit.AuditReport;
import kraftaudit.audit.CaptureInput;
import kraftaudit.audit.Triage;
import kraftaudit.audit.answers.Answers;
import kraftaudit.audit.answers.NextCommand;
import kraftaudit.audit.files.OutputRefused;
import kraftaudit.audit.partitions.PlanSteps;
import kraftaudit.audit.report.Json;
import kraftaudit.audit.report.Page;
import kraftaudit.audit.report.TriageTables;
import kraftaudit.audit.report.TriageText;
import kraftaudit.audit.rules.Rules;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** What to do, in order. */
@Command(addMethodSubcommands = false, name = "plan", header = "what to do, in order, and the repair after a crash",
    synopsisHeading = "Usage: ", customSynopsis = "kraft-audit plan [options] PATH...",
    description = {"", "Prints the steps of the audit's plan. Each plan is first applied to a model of the cluster, and one that",
        "could lose messages becomes a hold. --output writes the folder that the steps need on the nodes.", ""},
    footer = {"", "Examples:", "  kraft-audit plan /captures/incident-42",
        "  kraft-audit plan --output fix node1.tar node2.tar node3.tar"})
final class PlanCommand extends CaptureCommand {
    @Mixin
    private FormatOption format;

    @Option(names = {"-o", "--output"}, paramLabel = "DIR",
        description = "write the plan and the repair into this new or empty folder")
    private Optional<Path> folder = Optional.empty();

    @Override
    public List<String> columns() {
        return TriageTables.PLAN_COLUMNS;
    }

    @Override
    public Map<String, Class<?>> documents() {
        return Map.of("plan", PlanSteps.class);
    }

    @Override
    void check() throws WrongUsage {
        if (folder.isPresent()) {
            InputOptions.named("--output", folder.get().toString());
        }
    }

    @Override
    int answer(CaptureInput capture) throws OutputRefused, WrongUsage {
        AuditReport report = Rules.check(capture);
        Answers answers = Answers.of(report);
        if (folder.isPresent()) {
            PlanFolder.write(folder.get(), input().paths(), answers, NextCommand.paths(List.of(), readingOptions()));
        }
        Triage triage = answers.readWith(readingOptions()).triage();
        print(switch (format.format()) {
            case TEXT -> text(answers);
            case CSV -> TriageTables.planCsv(triage, output().csvRaw());
            case JSON -> Json.write(PlanSteps.of(triage));
        });
        return report.hasDefect() ? ExitCode.FAULT : ExitCode.NOTHING;
    }

    private String text(Answers answers) throws WrongUsage {
        Page page = new Page(output().style());
        TriageText.write(page, answers, NextCommand.paths(input().paths(), readingOptions()), false);
        folder.ifPresent(written -> page.blank().line(0, 2, PlanFolder.written(written, answers)));
        return page.toString();
    }
}
