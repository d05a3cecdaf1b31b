package kraftaudit.audit.cli;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import kraftaudit.audit.cli.shell.Formats;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.output.OutputRefused;
import kraftaudit.audit.print.Page;
import kraftaudit.audit.rules.AuditReport;
import kraftaudit.audit.rules.catalogue.Rules;
import kraftaudit.audit.verdict.answers.Answers;
import kraftaudit.audit.verdict.answers.NextCommand;
import kraftaudit.audit.views.audit.TriageText;
import kraftaudit.audit.views.changes.NothingFits;
import kraftaudit.audit.views.changes.Wanted;
import kraftaudit.audit.views.partitions.ChosenPartitions;
import kraftaudit.audit.views.partitions.PartitionsDocument;
import kraftaudit.audit.views.partitions.PartitionsText;
import kraftaudit.replay.CaptureHistory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** What the brokers hold, and what their next start does to it. */
@Command(addMethodSubcommands = false, name = "partitions",
    header = "whether a node will start, what each replica holds, and which messages are lost",
    synopsisHeading = "Usage: ", customSynopsis = "kraft-audit partitions [options] PATH...",
    description = {"", "Compares the partition folders with the metadata. Says whether each node starts, what happens to",
        "each replica, how many committed messages are lost, and how to fix it. It shows no message.",
        "A PATH may also be a node's server.properties.", ""},
    footer = {"", "Examples:", "  kraft-audit partitions /captures/incident-42",
        "  kraft-audit partitions --details --topic orders node1 node2 node3",
        "  kraft-audit partitions --format csv node1 > partitions.csv"})
final class PartitionsCommand extends CaptureCommand {
    @Mixin
    private FormatOption format;

    @Option(names = {"--name", "--topic"}, paramLabel = "GLOB",
        description = "only this topic or partition; the name can have * and ? in it")
    private Optional<String> name = Optional.empty();

    @Option(names = "--broker", paramLabel = "ID", converter = InputOptions.NodeIdConverter.class,
        description = "only partitions of which this broker has a replica or a folder")
    private Optional<Integer> broker = Optional.empty();

    @Option(names = "--details", description = "text: every partition, not only those with problems")
    private boolean details;

    @Option(names = {"-o", "--output"}, paramLabel = "DIR",
        description = "write the plan and the script for its steps into this new or empty folder")
    private Optional<Path> folder = Optional.empty();

    @Mixin
    private FailOnOption failOn;

    @Override
    public Formats formats() {
        return new Formats(PartitionsDocument.TABLE.header(), Map.of("partitions", PartitionsDocument.class));
    }

    @Override
    void check() throws WrongUsage {
        if (folder.isPresent()) {
            InputOptions.named("--output", folder.get().toString());
        }
    }

    @Override
    int answer(CaptureInput capture) throws IOException, OutputRefused, WrongUsage {
        Wanted wanted = new Wanted(Set.of(), name, broker.map(OptionalInt::of).orElse(OptionalInt.empty()), Optional.empty());
        AuditReport report = Rules.check(capture);
        Answers answers = PlanFolder.answers(report, folder);
        if (folder.isPresent()) {
            PlanFolder.write(folder.get(), input().paths(), report, answers, NextCommand.paths(List.of(), readingOptions()),
                false);
        }
        List<ChosenPartitions> clusters = new ArrayList<>();
        Page page = new Page(output().style());
        String paths = NextCommand.paths(input().paths(), readingOptions());
        boolean answerFirst = (name.isPresent() || broker.isPresent()) && folder.isEmpty();
        if (!answerFirst) {
            TriageText.writeExplained(page, answers, paths);
        }
        for (CaptureHistory cluster : capture.clusters()) {
            ChosenPartitions chosen = ChosenPartitions.of(capture.analysis(cluster).orThrow(), wanted);
            if (format.format() == FormatOption.Format.TEXT && folder.isEmpty()) {
                PartitionsText.write(answerFirst && clusters.isEmpty() ? page : page.blank(), chosen, answers.triage(), details);
            } else if (chosen.analysis().replicas().areExamined()) {
                // Otherwise every row says that it was not copied.
                tellOfMissing(chosen.limits());
            }
            clusters.add(chosen);
        }
        if (answerFirst) {
            TriageText.writeExplained(page.blank(), answers, paths);
        }
        folder.ifPresent(written -> page.blank().line(0, 2, PlanFolder.written(written, report, answers)));
        print(switch (format.format()) {
            case TEXT -> page.toString();
            case CSV -> PartitionsDocument.of(clusters, answers.triage()).csv(csvForm());
            case JSON -> json(PartitionsDocument.of(clusters, answers.triage()));
        });
        if (clusters.stream().allMatch(chosen -> chosen.partitions().isEmpty())) {
            tellOfMissing(NothingFits.inCapture(capture, wanted));
        }
        return report.hasDefect() ? ExitCode.FAULT : failOn.exitCode(() -> report.findings().stream());
    }
}
