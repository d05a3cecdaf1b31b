package kraftaudit.audit.cli;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import kraftaudit.audit.cli.shell.CopyName;
import kraftaudit.audit.cli.shell.Formats;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.output.OutputFolder;
import kraftaudit.audit.output.OutputRefused;
import kraftaudit.audit.output.recover.PlanText;
import kraftaudit.audit.output.recover.Planner;
import kraftaudit.audit.output.recover.RecoveredFolders;
import kraftaudit.audit.output.recover.RecoveryPlan;
import kraftaudit.audit.output.recover.RecoveryRefused;
import kraftaudit.audit.output.recover.Request;
import kraftaudit.audit.output.recover.Sentences;
import kraftaudit.audit.output.recover.WantedVoter;
import kraftaudit.audit.print.Page;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.Purpose;
import kraftaudit.audit.remedy.repair.ChoiceWords;
import kraftaudit.audit.remedy.repair.RepairSteps;
import kraftaudit.audit.rules.AuditReport;
import kraftaudit.audit.rules.catalogue.Rules;
import kraftaudit.audit.verdict.answers.Answers;
import kraftaudit.audit.verdict.answers.NextCommand;
import kraftaudit.audit.verdict.diagnosis.Repairs;
import kraftaudit.audit.verdict.diagnosis.Triage;
import kraftaudit.audit.verdict.diagnosis.VoterPlan;
import kraftaudit.audit.views.audit.TriageTables;
import kraftaudit.audit.views.audit.TriageText;
import kraftaudit.audit.views.partitions.PlanSteps;
import kraftaudit.reader.NothingFound;
import kraftaudit.reader.archive.Access;
import kraftaudit.reader.collect.RedactedCopy;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** What to do, in order. */
@Command(addMethodSubcommands = false, name = "plan", header = "only the audit's steps, and the files for a repair",
    synopsisHeading = "Usage: ", customSynopsis = "kraft-audit plan [options] PATH...",
    description = {"", "Prints the steps of the audit's plan. Each plan is first applied to a model of the cluster. If it",
        "could lose messages, you are told to keep the nodes stopped instead.",
        "--output writes the folder that the steps need on the nodes.", ""},
    footer = {"", "Examples:", "  kraft-audit plan /captures/incident-42",
        "  kraft-audit plan /captures/today --voters 1,2,4",
        "  kraft-audit plan --output fix node1.tar node2.tar node3.tar"})
final class PlanCommand extends CaptureCommand {
    @Mixin
    private FormatOption format;

    @Mixin
    private VoterOptions voters;

    @Option(names = {"-o", "--output"}, paramLabel = "DIR",
        description = "write the plan and the repair into this new or empty folder")
    private Optional<Path> folder = Optional.empty();

    @Option(names = "--from", paramLabel = "COPY", description = "if the copies have two sides, print the plan that keeps the "
        + "side of this copy (node2, or its path) and gives up the other")
    private Optional<String> from = Optional.empty();

    @Option(names = ChoiceWords.OPTION, arity = "0..1", paramLabel = "PARTITIONS", preprocessor = AcceptedLoss.OnlyAttached.class,
        description = "if no replica has every message, elect the replica whose messages the default plan only saves to a "
            + "folder, and lose other messages from the topic instead; --accept-loss=orders-0 does so in one partition. For a "
            + "lost quorum, it works as in recover")
    private List<String> acceptLoss = new ArrayList<>();

    @Option(names = RepairSteps.ON_REQUEST,
        description = "write the repair even if the metadata log has record types or a feature level that kraft-audit does not "
            + "know")
    private boolean untried;

    @Override
    public Formats formats() {
        return new Formats(TriageTables.PLAN.header(), Map.of("plan", PlanSteps.class));
    }

    @Override
    void check() throws WrongUsage {
        voters.wanted();
        if (voters.areGiven() && folder.isPresent()) {
            throw new WrongUsage("--output writes a repair, and a change of the voters needs none; leave it out");
        }
        AcceptedLoss.of(acceptLoss);
        if (folder.isPresent()) {
            InputOptions.named("--output", folder.get().toString());
        }
    }

    @Override
    int answer(CaptureInput capture) throws OutputRefused, RecoveryRefused, WrongUsage, NothingFound {
        if (from.isEmpty()) {
            return plan(capture);
        }
        tellOfMissing(CopyName.clashes(from.get(), capture.clusters()));
        return plan(capture.keeping(CopyName.of(from.get(), capture.clusters()).orElseThrow(() -> new WrongUsage("--from: no "
            + "copy is named " + from.get() + "; there are " + capture.clusters().stream().flatMap(one -> one.copies().stream())
                .map(copy -> copy.id().name()).sorted().collect(Collectors.joining(", "))))));
    }

    private int plan(CaptureInput capture) throws OutputRefused, RecoveryRefused, WrongUsage, NothingFound {
        boolean isRedacted = RedactedCopy.is(capture.capture());
        if (isRedacted && folder.isPresent()) {
            throw new NothingFound(List.of(RedactedCopy.REFUSAL));
        }
        AcceptedLoss accepted = AcceptedLoss.of(acceptLoss);
        AuditReport report = Rules.check(capture);
        Answers answers = PlanFolder.answers(report, folder);
        if (voters.areGiven() && !report.hasDefect()) {
            return changeVoters(answers, voters.plan(report));
        }
        List<Purpose.ChosenRecovery> offered = report.hasDefect() || isRedacted ? List.of()
            : List.copyOf(answers.triage().recoveries().values());
        boolean isText = format.format() == FormatOption.Format.TEXT;
        if (offered.size() == 1 && offered.get(0).from().isPresent() && isText && folder.isEmpty()) {
            return keepSide(answers, capture.acceptingLossIn(accepted.partitions()), offered.get(0));
        }
        Optional<Purpose.ChosenRecovery> recovery = offered.stream()
            .filter(one -> one.from().isEmpty() && report.clusters().size() == 1).findFirst();
        if (recovery.isPresent() && folder.isPresent() && !untried) {
            PlanFolder.mustBeTried(report.clusters().get(0));
        }
        if (recovery.isPresent() && (folder.isPresent() || isText)) {
            return recover(answers, plan(capture.acceptingLossIn(accepted.partitions()), recovery.get()));
        }
        Set<String> chosen = recovery.isPresent() || acceptLoss.isEmpty() ? Set.of()
            : accepted.among(Repairs.offered(report, answers.triage()));
        if (chosen.isEmpty()) {
            return deliver(report, answers);
        }
        AuditReport otherWay = Rules.check(capture.acceptingLossIn(chosen));
        return deliver(otherWay, PlanFolder.answers(otherWay, folder));
    }

    private int deliver(AuditReport report, Answers answers) throws OutputRefused, WrongUsage {
        if (folder.isPresent()) {
            PlanFolder.write(folder.get(), input().paths(), report, answers, NextCommand.paths(List.of(), readingOptions()),
                untried);
        }
        print(answers, folder.map(written -> PlanFolder.written(written, report, answers))
            .map(words -> "\n" + new Page(output().style()).line(0, 2, words)).orElse(""));
        return report.hasDefect() ? ExitCode.FAULT : ExitCode.NOTHING;
    }

    private int changeVoters(Answers usual, VoterPlan plan) throws WrongUsage {
        Triage triage = new Triage(usual.triage().diagnoses(), plan.steps(), usual.triage().examined(), List.of(),
            Optional.empty(), List.of(), Map.of(), Map.of(), Optional.empty(), List.of());
        if (format.format() == FormatOption.Format.TEXT) {
            Page page = new Page(output().style());
            plan.outlook().forEach(paragraph -> page.line(0, 2, paragraph));
            TriageText.plan(page, triage, NextCommand.paths(input().paths(), readingOptions()));
            print(page.toString());
        } else {
            print(new Answers(usual.headline(), usual.worst(), usual.clusters(), usual.shared(), triage,
                List.of(), usual.isOfRedactedCopy()), "");
        }
        return plan.isPossible() ? ExitCode.NOTHING : ExitCode.FINDINGS;
    }

    private static RecoveryPlan plan(CaptureInput capture, Purpose.ChosenRecovery recovery) throws WrongUsage, RecoveryRefused {
        return Planner.plan(capture, new Request(WantedVoter.parse(recovery.voters()), recovery.from(), false,
            Request.USUAL_MARGIN, DateConverter.now(capture.analyses()), Request::randomId, recovery.before(), List.of()));
    }

    /** The other side is given up, so only a command that names this one writes the files. */
    private int keepSide(Answers answers, CaptureInput capture, Purpose.ChosenRecovery recovery) throws WrongUsage {
        Page page = new Page(output().style());
        try {
            RecoveryPlan made = plan(capture, recovery);
            page.line(0, 2, "The plan of that recovery follows. When you have read what it loses, write its files with:");
            page.command(2, Action.PROGRAM + " recover " + NextCommand.paths(input().paths(), readingOptions()) + " "
                + recovery.options() + (made.loss().none() ? "" : " " + ChoiceWords.OPTION) + " --output recovered");
            print(answers, "\n" + page + "\n" + PlanText.markdown(made));
        } catch (RecoveryRefused refused) {
            print(answers, "\n" + page.line(0, 2, "That recovery cannot be planned yet: " + refused.getMessage()));
        }
        return ExitCode.NOTHING;
    }

    private int recover(Answers answers, RecoveryPlan made) throws OutputRefused, RecoveryRefused, WrongUsage {
        if (folder.isEmpty()) {
            print(answers, "\n" + PlanText.markdown(made));
            return ExitCode.NOTHING;
        }
        boolean writes = made.loss().none() || AcceptedLoss.of(acceptLoss).bare();
        if (writes) {
            try (OutputFolder writing = OutputFolder.openNew(folder.get(), Access.OWNER_ONLY, input().paths())) {
                RecoveredFolders.writeWithShortPlan(writing, made);
                writing.commit();
            }
        }
        tellOfMissing(Sentences.warnings(made));
        print(answers, "\n" + RecoverCommand.summary(output().style(), made, folder.filter(any -> writes)));
        return writes ? ExitCode.NOTHING : ExitCode.FINDINGS;
    }

    /** @param more follows the steps in text */
    private void print(Answers answers, String more) throws WrongUsage {
        Triage triage = answers.readWith(readingOptions()).triage();
        print(switch (format.format()) {
            case TEXT -> text(answers) + more;
            case CSV -> TriageTables.PLAN.csv(csvForm(), triage.plan().stream());
            case JSON -> json(PlanSteps.of(triage));
        });
    }

    private String text(Answers answers) throws WrongUsage {
        Page page = new Page(output().style());
        String paths = NextCommand.paths(input().paths(), readingOptions());
        TriageText.writeExplained(page, answers, paths);
        if (answers.triage().plan().isEmpty()) {
            page.blank().line(0, 2, "This covers only what was examined. To see what that was:");
            page.command(2, Action.PROGRAM + " audit " + paths);
        }
        return page.toString();
    }
}
