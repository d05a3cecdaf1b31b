package kraftaudit.audit.cli;

import java.io.IOException;
import java.io.OutputStream;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import kraftaudit.audit.Pipe;
import kraftaudit.audit.cli.shell.Formats;
import kraftaudit.audit.cli.shell.MomentNotes;
import kraftaudit.audit.cli.shell.StandardOutput;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.CaptureLoader;
import kraftaudit.audit.facts.Locator;
import kraftaudit.audit.facts.lineage.Generations;
import kraftaudit.audit.facts.period.Period;
import kraftaudit.audit.views.changes.MissingLog;
import kraftaudit.audit.views.dump.Dump;
import kraftaudit.audit.views.dump.DumpOptions;
import kraftaudit.audit.views.dump.Look;
import kraftaudit.audit.views.dump.OutputFailed;
import kraftaudit.audit.views.dump.RowType;
import kraftaudit.reader.ArchiveRefused;
import kraftaudit.reader.NothingFound;
import kraftaudit.reader.archive.Archives;
import kraftaudit.reader.capture.Capture;
import kraftaudit.reader.capture.CaptureFinder;
import kraftaudit.reader.capture.FileKind;
import kraftaudit.reader.collect.RedactedCopy;
import kraftaudit.replay.CaptureHistory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Prints everything in the files as it is on disk. */
@Command(addMethodSubcommands = false, name = "dump", header = "every batch, record and damaged region, as it is on disk",
    synopsisHeading = "Usage: ", customSynopsis = "kraft-audit dump [options] PATH... [LOCATOR]",
    description = {"", "Every batch, record and damaged region of segments and checkpoints, and the small files.",
        "Continues after damage. A LOCATOR (node1:offset=1609 or node1:00000000000000000000.log@8543,",
        "as other commands print them) says where to look in the capture at PATH.", ""},
    footer = {"", "Offsets are log offsets. A checkpoint has offsets of its own, so --from, --to and --committed leave",
        "out checkpoints that lie beside a log. Damage is shown where it is and does not change the exit",
        "code; `audit` assesses it.", "", "Examples:", "  kraft-audit dump node1 --no-noop",
        "  kraft-audit dump node1 --from 120 --to 140 --status", "  kraft-audit dump node1 --at 02:13 --no-noop",
        "  kraft-audit dump --type PARTITION,TOPIC --format json node1/__cluster_metadata-0",
        "  kraft-audit dump /captures/incident-42 1609", "  kraft-audit dump /captures/incident-42 node1:offset=1609 --hex"})
final class DumpCommand extends PrintingCommand implements Formats.Has {
    @Mixin
    private InputOptions input;
    @Mixin
    private FormatOption format;
    @Mixin
    private PeriodOptions period;

    @Option(names = "--from", paramLabel = "OFFSET", converter = MomentConverter.OffsetOnly.class,
        description = "first offset; earlier batches are skipped")
    private long from;

    @Option(names = "--to", paramLabel = "OFFSET", converter = MomentConverter.OffsetOnly.class,
        description = "last offset, inclusive")
    private Optional<Long> to = Optional.empty();

    @Option(names = "--epoch", paramLabel = "N", split = ",", description = "only batches of these epochs")
    private List<Integer> epochs = List.of();

    @Option(names = "--type", paramLabel = "NAME", split = ",", completionCandidates = Candidates.RecordTypes.class,
        description = "only rows of these types, such as PARTITION_CHANGE, ConfigRecord, BATCH or DAMAGE, or the api key of a "
            + "type without a name; NOTE selects the records that have a note, and BYTES is like --hex")
    private List<String> types = List.of();

    @Option(names = "--control", description = "only control records")
    private boolean control;

    @Option(names = "--no-noop", description = "leave out NoOpRecords")
    private boolean withoutNoOp;

    @Option(names = "--status", description = "the commit status of each record; the whole capture is read first")
    private boolean status;

    @Option(names = "--committed", description = "only records whose commit a proof or a sign shows (`explain sign`); implies "
        + "--status")
    private boolean committed;

    @Option(names = "--limit", paramLabel = "N", description = "stop after this many records")
    private Optional<Long> limit = Optional.empty();

    @Option(names = "--hex", description = "also show the bytes of records and batch headers, and with --show-secrets those of "
        + "damaged regions")
    private boolean hex;

    @Option(names = "--show-secrets", description = "do not mask passwords, keys, SCRAM credentials and unknown records")
    private boolean showSecrets;

    private OutputStream out = OutputStream.nullOutputStream();

    @Override
    public Formats formats() {
        return new Formats(Dump.COLUMNS, Map.of("dump", Dump.class));
    }

    /** Sets where the output goes. */
    void writeTo(OutputStream stream) {
        out = stream;
    }

    @Override
    public Integer call() throws WrongUsage, ArchiveRefused, NothingFound, OutputFailed, IOException {
        check();
        Pipe.Settings settings = input.settings();
        PathsAndLocator given = PathsAndLocator.of(input.paths());
        try (Archives archives = input.archives()) {
            Capture capture = CaptureFinder.findAny(archives.given(given.paths()));
            capture.others().stream().filter(file -> file.kind() == FileKind.UNREADABLE && !output().quiet()).forEach(file ->
                complain("Not read: " + file.name() + " (" + file.note() + ")."));
            RedactedCopy.notice(capture).ifPresent(this::complain);
            Optional<Look> look = look(capture, given.locator());
            Optional<Period> offsets = period.ofOffsets();
            List<Analysis> clusters = status || committed || offsets.isEmpty()
                ? Generations.all(CaptureLoader.load(capture, settings, CaptureLoader.Progress.NONE)).analyses() : List.of();
            return dump(capture, given.locator(), look, status || committed ? clusters : List.of(),
                CaptureLoader.withJars(capture, settings),
                offsets.isPresent() ? offsets.get() : part(clusters.stream().map(Analysis::cluster).toList()));
        }
    }

    private void check() throws WrongUsage {
        period.check();
        if (from < 0 || to.orElse(from) < from) {
            throw new WrongUsage(from < 0 ? "--from: expected an offset of at least 0, got " + from
                : "--to: " + to.orElse(from) + " is below --from");
        }
        if (limit.orElse(1L) < 1) {
            throw new WrongUsage("--limit: expected at least 1 record, got " + limit.orElse(0L));
        }
    }

    /** The offsets of a period. Clusters reach a time at different offsets, so there has to be exactly one. */
    private Period part(List<CaptureHistory> clusters) throws WrongUsage, IOException {
        List<CaptureHistory> logs = clusters.stream().filter(cluster -> cluster.main().isPresent()).toList();
        if (logs.size() != 1) {
            throw new WrongUsage("a time needs the log of one cluster, but there are " + logs.size() + " here; give offsets");
        }
        return period.of(logs.get(0));
    }

    private static Optional<Look> look(Capture capture, Optional<Locator> locator) throws WrongUsage {
        try {
            return locator.isPresent() ? Optional.of(Look.find(capture, locator.get())) : Optional.empty();
        } catch (Look.NoSuchPlace nowhere) {
            throw new WrongUsage(named(locator.orElseThrow()) + ": " + nowhere.getMessage());
        }
    }

    /** A place in any copy has no name before the colon. */
    private static String named(Locator place) {
        return place.text().replaceFirst("^:+", "");
    }

    private int dump(Capture capture, Optional<Locator> place, Optional<Look> look, List<Analysis> clusters,
        Pipe.Settings settings, Period part) throws WrongUsage, OutputFailed, IOException {
        boolean times = part.timeFrom().isPresent();
        Set<Integer> keys = TypeNames.keys(types, settings.schemas().with(settings.profile()));
        boolean withBytes = hex || keys.contains(RowType.BYTES.key());
        DumpOptions options = new DumpOptions(DumpOptions.Format.valueOf(format.format().name()), output().csvRaw(),
            output().colour(), Math.max(from, times ? 0 : part.from()),
            Math.min(to.orElse(Long.MAX_VALUE), times ? Long.MAX_VALUE : part.last()), part.timeFrom().orElse(0),
            part.timeTo().orElse(Long.MAX_VALUE), new HashSet<>(epochs),
            keys, control, withoutNoOp, status || committed,
            committed, limit.map(OptionalLong::of).orElse(OptionalLong.empty()), withBytes, showSecrets, settings.schemas(),
            settings.profile());
        try {
            Dump.Done done = Dump.dump(capture, options, look, clusters, out, settings.threads());
            done.problems().forEach(this::complain);
            if (done.nothing() && done.problems().isEmpty() && !output().quiet()) {
                complain(
                    place.map(DumpCommand::named).map(text -> text + ": nothing is there")
                        .orElse("no records match these options"));
                if (period.isGiven()) {
                    tellOfPeriod(CaptureLoader.load(capture, settings, CaptureLoader.Progress.NONE).clusters(), part);
                }
            }
            return done.problems().isEmpty() ? ExitCode.NOTHING : ExitCode.INPUT;
        } catch (OutputFailed failed) {
            if (StandardOutput.readerIsGone(out, failed.reason())) {
                return ExitCode.NOTHING;
            }
            throw failed;
        }
    }

    private void tellOfPeriod(List<CaptureHistory> clusters, Period part) throws IOException {
        for (CaptureHistory cluster : clusters) {
            Stream.concat(MomentNotes.of(spec(), cluster, true).stream(),
                MissingLog.outside(cluster, part.timeFrom(), part.timeTo()).stream())
                .forEach(this::complain);
        }
    }
}
