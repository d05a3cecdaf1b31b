package kraftaudit.audit.cli;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import kraftaudit.audit.cli.shell.CopyName;
import kraftaudit.audit.cli.shell.Formats;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.facts.copies.Recovering;
import kraftaudit.audit.facts.lineage.BreakWords;
import kraftaudit.audit.facts.lineage.Generations;
import kraftaudit.audit.output.OutputFolder;
import kraftaudit.audit.output.recover.PlanDocument;
import kraftaudit.audit.output.recover.PlanText;
import kraftaudit.audit.output.recover.Planner;
import kraftaudit.audit.output.recover.RecoveredFolders;
import kraftaudit.audit.output.recover.RecoveryManifest;
import kraftaudit.audit.output.recover.RecoveryPlan;
import kraftaudit.audit.output.recover.Request;
import kraftaudit.audit.output.recover.Sentences;
import kraftaudit.audit.output.recover.WantedVoter;
import kraftaudit.audit.print.Json;
import kraftaudit.audit.print.Page;
import kraftaudit.audit.print.Style;
import kraftaudit.audit.remedy.repair.ChoiceWords;
import kraftaudit.reader.archive.Access;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Writes log directories that a new quorum can start from. */
@Command(addMethodSubcommands = false, name = "recover", header = "new log directories for a quorum that has lost its majority",
    synopsisHeading = "Usage: ",
    customSynopsis = "kraft-audit recover --voters LIST (--plan | --output DIR) [options] PATH...",
    description = {"", "Brings a quorum back if the majority of its controllers is gone, or if every address has changed.",
    ""},
    footer = {"", "Examples:", "  kraft-audit recover --voters 1 --plan /captures/incident-42",
        "  kraft-audit recover --voters 1=new-host:9093 --output recovered node1 node2"})
final class RecoverCommand extends CaptureCommand {
    /** The largest margin. Its records take 120 MB in each log directory. */
    private static final long MOST = 10_000_000;
    /** How many lost changes the summary lists; the plan has more. */
    private static final int SHOWN = 20;

    enum Format {
        TEXT, JSON;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    @Option(names = "--voters", paramLabel = "LIST", required = true,
        description = "node ids of the new voters, with a new address where it has changed: 1,2=host2:9093")
    private String voters;

    @Option(names = {"-o", "--output"}, paramLabel = "DIR", description = "write the log directories and the plan into this new "
        + "or empty folder")
    private Optional<Path> folder = Optional.empty();

    @Option(names = "--plan", description = "print the plan: what to do, step by step")
    private boolean plan;

    @Option(names = "--format", paramLabel = "FORMAT", defaultValue = "text",
        description = "${COMPLETION-CANDIDATES} (default text); json is the plan as data, with every command")
    private Format format;

    @Option(names = "--from", paramLabel = "COPY", description = "begin with this copy (node2, or its path), not the best one; "
        + "required if two sides each have messages that the other lacks")
    private Optional<String> from = Optional.empty();

    @Option(names = "--before", paramLabel = "OFFSET", description = "keep only the log before the batch with this offset, such "
        + "as that of a record that Kafka cannot replay")
    private Optional<Long> before = Optional.empty();

    @Option(names = ChoiceWords.OPTION, arity = "0..1", paramLabel = "PARTITIONS", preprocessor = AcceptedLoss.OnlyAttached.class,
        description = "write even if committed metadata is or may be lost. --accept-loss=orders-0 is a separate choice: it keeps "
            + "the messages that the default plan only saves to a folder, and loses others from that partition instead")
    private List<String> acceptLoss = new ArrayList<>();

    @Option(names = "--gone", paramLabel = "IDS", split = ",", hideParamSyntax = true,
        description = "plan without these brokers, which were not copied and will never return; messages that no other broker "
            + "has are lost")
    private List<Integer> gone = new ArrayList<>();

    @Option(names = "--dynamic", description = "make a static quorum dynamic: its voters move from the settings into the log, so "
        + "that controllers can be added by command (Kafka 3.9 or later)")
    private boolean dynamic;

    @Option(names = "--margin", paramLabel = "RECORDS", defaultValue = "" + Request.USUAL_MARGIN,
        description = "how far a node that was not copied may be ahead of all copies (default ${DEFAULT-VALUE}, about 14 hours "
            + "of an idle cluster)")
    private long margin;

    private List<WantedVoter> wanted = List.of();
    private Optional<OutputFolder> writing = Optional.empty();

    @Override
    public Formats formats() {
        return new Formats(List.of(), Map.of("recover", PlanDocument.class, "recovery", RecoveryManifest.class));
    }

    @Override
    void check() throws WrongUsage {
        AcceptedLoss.of(acceptLoss);
        try {
            wanted = WantedVoter.parse(voters);
        } catch (IllegalArgumentException wrong) {
            throw new WrongUsage("--voters: " + wrong.getMessage());
        }
        if (margin < 0 || margin > MOST) {
            throw new WrongUsage("--margin: expected a number from 0 to " + MOST + ", got " + margin);
        }
        if (folder.isPresent()) {
            InputOptions.named("--output", folder.get().toString());
        } else if (!plan && format == Format.TEXT) {
            throw new WrongUsage("--output DIR says where to write; --plan only shows what to do");
        }
    }

    /** Checks the output folder first, since reading can take minutes. */
    @Override
    int run() throws Exception {
        if (folder.isEmpty()) {
            return super.run();
        }
        try (OutputFolder opened = OutputFolder.openNew(folder.get(), Access.OWNER_ONLY, input().paths())) {
            writing = Optional.of(opened);
            return super.run();
        }
    }

    @Override
    int answer(CaptureInput present) throws Exception {
        boolean goesBack = from.filter(name -> present.analyses().stream().flatMap(one -> one.lineage().earlier().stream())
            .anyMatch(earlier -> earlier.history().copy(name).isPresent())).isPresent();
        CaptureInput capture = goesBack ? Generations.together(present) : present;
        Optional<String> copy = from.map(text -> CopyName.of(text, capture.clusters()).orElse(text));
        from.ifPresent(text -> tellOfMissing(CopyName.clashes(text, capture.clusters())));
        tellOfMissing(BreakWords.leftOut(capture, one -> copy.or(() -> Recovering.recovery(one, Set.of()).recommended())));
        AcceptedLoss accepted = AcceptedLoss.of(acceptLoss);
        CaptureInput chosen = capture.acceptingLossIn(accepted.partitions());
        RecoveryPlan made = Planner.plan(chosen, new Request(wanted, copy, dynamic, margin,
            DateConverter.now(capture.analyses()), Request::randomId,
            before.map(OptionalLong::of).orElse(OptionalLong.empty()), gone));
        boolean write = writing.isPresent() && (made.loss().none() || accepted.bare());
        List<String> warnings = Sentences.warnings(made);
        if (write) {
            RecoveredFolders.write(writing.get(), made);
            writing.get().commit();
        }
        if (format == Format.JSON) {
            tellOfMissing(warnings);
            print(Json.write(PlanDocument.of(made)));
        } else {
            Page page = new Page(output().style());
            warnings.forEach(warning -> page.line(0, 0, warning).blank());
            print(plan ? PlanText.markdown(made) : page + summary(output().style(), made, write ? folder : Optional.empty()));
        }
        return writing.isPresent() && !write ? ExitCode.FINDINGS : ExitCode.NOTHING;
    }

    /** @param folder empty if nothing was written, because the loss was not accepted */
    static String summary(Style style, RecoveryPlan made, Optional<Path> folder) {
        Page page = new Page(style);
        page.line(0, 0, Sentences.result(made, text -> text)).blank();
        Sentences.loss(made, text -> text).forEach(loss -> page.line(0, 0, loss).blank());
        if (!made.loss().changes().isEmpty()) {
            page.table(2, Sentences.changes(made.loss(), SHOWN)).blank();
        }
        page.line(0, 0, folder.isPresent()
            ? "Written to " + folder.get() + ". Now follow " + folder.get().resolve("PLAN.md") + ", step by step."
            : "Nothing was written. If you accept this loss, add --accept-loss to the command that you just ran.");
        return page.toString();
    }
}
