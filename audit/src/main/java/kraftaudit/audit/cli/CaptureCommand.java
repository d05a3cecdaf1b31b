package kraftaudit.audit.cli;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.stream.Stream;
import kraftaudit.audit.Pipe;
import kraftaudit.audit.cli.shell.Formats;
import kraftaudit.audit.cli.shell.MomentNotes;
import kraftaudit.audit.cli.shell.ProgressLine;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.facts.CaptureLoader;
import kraftaudit.audit.facts.lineage.Generations;
import kraftaudit.audit.print.CsvForm;
import kraftaudit.audit.print.Json;
import kraftaudit.audit.print.Page;
import kraftaudit.audit.print.Rows;
import kraftaudit.audit.print.Table;
import kraftaudit.audit.print.WithNotice;
import kraftaudit.audit.rules.catalogue.Rules;
import kraftaudit.audit.rules.original.OriginalResult;
import kraftaudit.audit.views.changes.NothingFits;
import kraftaudit.reader.ArchiveRefused;
import kraftaudit.reader.NothingFound;
import kraftaudit.reader.archive.Archives;
import kraftaudit.reader.capture.Capture;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.collect.RedactedCopy;
import kraftaudit.reader.directory.DirectoryScan;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.quorum.clusterid.ClusterIdRequirement;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Spec;

/** A command that works on a capture: it finds, reads and replays the files, then answers. */
abstract class CaptureCommand implements Callable<Integer>, OutputOptions.Has, Formats.Has {
    /** From this many log directories on, a capture is more likely several captures. */
    private static final int MANY = 50;

    @Mixin
    private InputOptions input = new InputOptions();
    @Mixin
    private OutputOptions output = new OutputOptions();
    /** Null in a run {@link #withoutOptions}. */
    @Spec
    private CommandSpec spec;
    private Optional<Pipe.Settings> settings = Optional.empty();
    private PrintWriter out;
    private PrintWriter err;
    private Loader loader = Loader.FROM_FILES;
    private Optional<String> redactionNotice = Optional.empty();
    private OriginalResult.Stored ofOriginal = OriginalResult.Stored.NOTHING;

    InputOptions input() {
        return input;
    }

    @Override
    public OutputOptions output() {
        return output;
    }

    void loadWith(Loader other) {
        loader = other;
    }

    boolean isGiven(String option) {
        return spec != null && spec.commandLine().getParseResult().hasMatchedOption(option);
    }

    CommandSpec spec() {
        return spec;
    }

    /** Checks options that need no files, so that wrong usage is reported before anything is read. */
    void check() throws WrongUsage {
    }

    /** Whether every file is also hashed while it is read. */
    boolean hashes() {
        return false;
    }

    /** Whether the answer uses text logs. */
    boolean readsTextLogs() {
        return true;
    }

    /** Whether the answer itself says what could not be read. */
    boolean tellsUnread() {
        return false;
    }

    /** The command that examines several captures separately. */
    String commandForEach() {
        return "audit";
    }

    /** Whether to show progress while a capture is read. */
    boolean drawsProgress() {
        return output.progress();
    }

    /** Prints the answer with {@link #print} and returns the exit code. */
    abstract int answer(CaptureInput capture) throws Exception;

    void print(String text) {
        out.print(text);
    }

    /** Whether the whole answer is about a redacted copy. */
    boolean isOfRedactedCopy() {
        return redactionNotice.isPresent();
    }

    CsvForm csvForm() {
        return new CsvForm(output.csvRaw(), isOfRedactedCopy());
    }

    /** Prints rows while the log is read: as CSV, or else as JSON with one document on each line. */
    <R> Rows<R> rows(FormatOption option, Table<R> table) {
        return option.format() == FormatOption.Format.CSV ? Rows.csv(this::print, csvForm(), table)
            : Rows.json(this::print, isOfRedactedCopy());
    }

    String json(Object document) {
        return Json.write(isOfRedactedCopy() ? new WithNotice(document, String.join(" ", noticeOfRedaction())) : document);
    }

    private List<String> noticeOfRedaction() {
        List<String> sentences = new ArrayList<>(redactionNotice.stream().toList());
        if (!tellsUnread()) {
            ofOriginal.results().forEach(result -> sentences.add(result.sentence()));
        }
        return sentences;
    }

    /** A table without rows has no room for the notice, so unless the answer is a text, it also goes to stderr. */
    private void tellOfRedaction() {
        List<String> sentences = noticeOfRedaction();
        if (option("--format").map(format -> format.toString().equalsIgnoreCase("text")).orElse(true)) {
            Page page = new Page(output.style());
            sentences.forEach(sentence -> page.line(0, 2, sentence));
            print(page + "\n");
        } else {
            sentences.forEach(this::warnAlways);
        }
    }

    private Optional<Object> option(String name) {
        return Optional.ofNullable(spec).map(given -> given.findOption(name)).map(OptionSpec::getValue);
    }

    /** A redacted copy that lacks evidence cannot tell to which period or topic it belongs, so its whole original counts. */
    private boolean failsOnOriginal() {
        return spec != null && option("--fail-on").orElse(null) instanceof AuditCommand.FailOn failOn
            && ofOriginal.severitiesOf(spec.name()).stream().anyMatch(failOn::failsOn);
    }

    /** Warns on stderr, even with {@code --quiet}. */
    void warnAlways(String sentence) {
        Failures.problem(err, sentence);
        err.flush();
    }

    /** Prints a line about the work if {@code --verbose} was given. */
    void remark(Supplier<String> line) {
        if (output.verbose()) {
            Failures.problem(err, line.get());
            err.flush();
        }
    }

    /** Warns on stderr that parts of the log are in no copy. A table has no room for that. */
    void tellOfMissing(List<String> sentences) {
        if (!output.quiet()) {
            sentences.forEach(sentence -> Failures.problem(err, sentence));
            err.flush();
        }
    }

    @Override
    public final Integer call() throws Exception {
        out = spec.commandLine().getOut();
        err = spec.commandLine().getErr();
        check();
        // A wrong option is refused before any archive is unpacked.
        settings();
        return runChecked();
    }

    /**
     * Runs a command whose fields begin with their defaults. Fast path only: picocli has the same effect, but reading the options
     * from their annotations takes a sixth of a short run.
     */
    final int withoutOptions(List<Path> paths, PrintWriter stdout, PrintWriter stderr) throws Exception {
        input.use(paths);
        out = stdout;
        err = stderr;
        check();
        return runChecked();
    }

    /** Made at the first use, so that files can be found while {@link Preloader} is still reading the record layouts. */
    final Pipe.Settings settings() throws WrongUsage {
        if (settings.isEmpty()) {
            settings = Optional.of(readsTextLogs() ? input.settings() : input.settings().withoutTextLogs());
        }
        return settings.get();
    }

    private int runChecked() throws Exception {
        int code = run();
        if (code == ExitCode.NOTHING && failsOnOriginal()) {
            tellOfMissing(List.of("The exit code is that of the whole original, because this copy lacks some of its evidence."));
            return ExitCode.FINDINGS;
        }
        return code;
    }

    /** Finds the files of the capture. */
    Capture find(Archives archives) throws WrongUsage, ArchiveRefused, NothingFound {
        return input.find(archives);
    }

    /** Runs the command after its options were checked. */
    int run() throws Exception {
        try (Archives archives = input.archives()) {
            CaptureInput capture = load(find(archives), settings(), hashes());
            if (!tellsUnread()) {
                tellOfMissing(Rules.unread(capture).stream().toList());
            }
            int code = answer(capture);
            tellOfMissing(aboutOptions(capture));
            return code != ExitCode.FAULT && lacksEveryLog(capture.clusters()) ? ExitCode.INPUT : code;
        }
    }

    /** Moments and filters that name nothing in the capture. They are told last, so that a long answer does not hide them. */
    private List<String> aboutOptions(CaptureInput capture) throws IOException {
        out.flush();
        if (spec == null) {
            return List.of();
        }
        List<Object> mixins = spec.mixins().values().stream().map(CommandSpec::userObject).toList();
        List<String> sentences = new ArrayList<>();
        for (Analysis analysis : capture.analyses().stream().filter(one -> one.generations().size() == 1).toList()) {
            CaptureHistory cluster = analysis.cluster();
            sentences.addAll(MomentNotes.of(spec, cluster, mixins.stream().anyMatch(PeriodOptions.class::isInstance)));
        }
        capture.clusters().stream().limit(1).map(CaptureHistory::options)
            .flatMap(options -> Stream.concat(options.stoppedNodes().stream(), options.runningNodes().stream()))
            .filter(id -> capture.analyses().stream().noneMatch(analysis -> analysis.replicas().states().exists(id)))
            .forEach(id -> sentences.add((capture.clusters().get(0).options().wasStopped(id) ? "--stopped" : "--running")
                + " lists node " + id + ", but these files have no node with that id."));
        for (Object mixin : mixins) {
            if (mixin instanceof WantedOptions options && !output.quiet()) {
                sentences.addAll(NothingFits.inCapture(Generations.all(capture), options.wanted()));
            }
        }
        return sentences;
    }

    /** Whether logs should be here, but no record could be read. The answer then rests on little more than file names. */
    static boolean lacksEveryLog(List<CaptureHistory> clusters) {
        List<DirectoryScan> scans = clusters.stream().flatMap(cluster -> cluster.copies().stream()).map(CopyHistory::scan)
            .toList();
        return scans.stream().anyMatch(DirectoryScan::lacksLog) && scans.stream().noneMatch(DirectoryScan::holdsRecords);
    }

    /** Reads and replays, with a line of progress. */
    CaptureInput load(Capture capture, Pipe.Settings settings, boolean hashes) throws WrongUsage {
        long begun = System.nanoTime();
        if (RedactedCopy.is(capture) && !isGiven("--each")) {
            redactionNotice = RedactedCopy.notice(capture);
            ofOriginal = OriginalResult.storedIn(capture);
            tellOfRedaction();
        }
        long files = capture.directories().stream().mapToLong(d -> d.files().size()).sum();
        long bytes = capture.directories().stream().flatMap(d -> d.files().stream()).filter(f -> f.kind().used())
            .mapToLong(CapturedFile::length).sum();
        remark(() -> "found " + capture.directories().size() + " log directories with " + files + " files, of which "
            + ProgressLine.bytes(bytes) + " are read, and " + capture.others().size() + " files and folders beside them");
        CaptureInput loaded;
        try (ProgressLine line = new ProgressLine(err, System::nanoTime)) {
            loaded = loader.load(capture, settings, drawsProgress() ? line : CaptureLoader.Progress.NONE, hashes);
        }
        remark(() -> String.format(Locale.ROOT, "read and replayed in %.1f s", (System.nanoTime() - begun) / 1e9));
        if (ClusterIdRequirement.isWaived(settings.profile())
            && loaded.clusters().stream().anyMatch(ClusterIdRequirement::isRecordedIn)) {
            throw new WrongUsage("--profile none: these files contain a ClusterIdRecord, so this Kafka implements KIP-1262");
        }
        tellOfMissing(loaded.jars().unused().entrySet().stream()
            .map(jar -> "Not used: " + jar.getKey().name() + " (" + jar.getValue() + ").").toList());
        boolean oneSeries = loaded.clusters().size() == 1 && loaded.clusters().get(0).series().hasSeveralTimes();
        boolean oneLargeCluster = loaded.clusters().size() == 1 && loaded.clusters().get(0).copies().stream()
            .map(copy -> copy.id().nodeId()).distinct().count() == loaded.clusters().get(0).copies().size();
        if (capture.directories().size() >= MANY && !oneSeries && !oneLargeCluster) {
            tellOfMissing(List.of(capture.directories().size() + " log directories are treated as one capture; `"
                + commandForEach() + " --each` examines every folder on its own"));
        }
        return loaded;
    }

    /** The options that were given about how to read the input, as words of a command line. */
    List<String> readingOptions() {
        return spec == null ? List.of() : readingOptions(spec);
    }

    static List<String> readingOptions(CommandSpec spec) {
        return spec.mixins().get("input").options().stream().filter(option -> !option.longestName().equals("--jobs"))
            .flatMap(option -> option.originalStringValues().stream()
                .map(value -> option.longestName() + (option.arity().min() == 0 && value.equals("true") ? "" : "=" + value)))
            .toList();
    }
}
