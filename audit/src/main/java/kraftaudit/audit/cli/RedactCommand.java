package kraftaudit.audit.cli;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kraftaudit.audit.Pipe;
import kraftaudit.audit.cli.shell.ProgressLine;
import kraftaudit.audit.facts.CaptureLoader;
import kraftaudit.audit.output.OutputFolder;
import kraftaudit.audit.output.redact.PackedCopy;
import kraftaudit.audit.output.redact.Redaction;
import kraftaudit.audit.output.redact.RedactionRefused;
import kraftaudit.audit.output.redact.Summary;
import kraftaudit.reader.archive.Access;
import kraftaudit.reader.archive.Archives;
import kraftaudit.reader.capture.Capture;
import kraftaudit.reader.capture.CaptureFinder;
import kraftaudit.reader.capture.FileNames;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Writes a copy that can be handed over. */
@Command(addMethodSubcommands = false, name = "redact", header = "a copy without credentials, for an auditor or a ticket",
    synopsisHeading = "Usage: ", customSynopsis = "kraft-audit redact --output DIR [options] PATH...",
    description = {"", "Copies the PATHs without credentials and without the messages of topics, and lists what it removed.",
        "The copy cannot count lost messages, and is no backup. Redact all nodes in one run.", ""},
    footer = {"", "Examples:", "  kraft-audit redact /captures/incident-42 --output ticket.tar.gz",
        "  kraft-audit redact --without-text-logs --output for-the-auditor /srv/evidence"})
final class RedactCommand extends PrintingCommand {
    @Mixin
    private InputOptions input;

    @Option(names = {"-o", "--output"}, paramLabel = "DIR", required = true,
        description = "write the copy into this new or empty folder, or into a new archive such as ticket.tar.gz")
    private Path folder;

    @Option(names = "--without-text-logs",
        description = "leave the text logs out; otherwise Kafka's entries are copied with only their known words")
    private boolean withoutTextLogs;

    @Override
    public Integer call() throws Exception {
        InputOptions.named("--output", folder.toString());
        Pipe.Settings settings = input.settings();
        boolean isPacked = isPacked();
        Summary summary;
        try (OutputFolder writing = OutputFolder.openNew(folder, Access.OWNER_ONLY, input.paths());
                Archives archives = input.archives();
                ProgressLine line = new ProgressLine(spec().commandLine().getErr(), System::nanoTime)) {
            List<Path> leftovers = writing.leftovers();
            if (!leftovers.isEmpty()) {
                throw new WrongUsage("--output: a run that did not finish has left " + leftovers.getFirst() + " behind, "
                    + "which can have secrets; delete it, or give a new folder");
            }
            Capture capture = CaptureFinder.findWithTextLogsOrSettings(archives.given(input.paths()));
            summary = Redaction.write(capture, settings, !withoutTextLogs, writing,
                output().progress() ? line : CaptureLoader.Progress.NONE, CommandResults::of);
            if (isPacked) {
                PackedCopy.write(writing.unfinished(), folder);
            } else {
                writing.commit();
            }
        } catch (RedactionRefused refused) {
            complain(refused.getMessage());
            return ExitCode.INPUT;
        }
        print(summary.screen(folder.toString(), output().style()));
        return ExitCode.NOTHING;
    }

    private boolean isPacked() throws WrongUsage {
        if (Files.isDirectory(folder)) {
            return false;
        }
        String name = String.valueOf(folder.getFileName());
        boolean isPacked = PackedCopy.isNameOfOne(name);
        if (isPacked ? Files.exists(folder) : FileNames.isArchive(name)) {
            throw new WrongUsage("--output: expected a folder or a new archive that ends in .tar.gz or .tar, got " + folder);
        }
        return isPacked;
    }
}
