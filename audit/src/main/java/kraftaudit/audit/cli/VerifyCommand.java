package kraftaudit.audit.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import kraftaudit.audit.cli.shell.Formats;
import kraftaudit.audit.output.evidence.Verification;
import kraftaudit.audit.output.evidence.VerificationText;
import kraftaudit.audit.print.Json;
import kraftaudit.reader.ArchiveRefused;
import kraftaudit.reader.NothingFound;
import kraftaudit.reader.archive.Archives;
import kraftaudit.reader.capture.Capture;
import kraftaudit.reader.capture.CaptureFinder;
import kraftaudit.reader.capture.SystemReason;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Checks a case folder and its evidence. */
@Command(addMethodSubcommands = false, name = "verify",
    header = "whether a case folder is unchanged and belongs to the given copies",
    synopsisHeading = "Usage: ", customSynopsis = "kraft-audit verify [options] CASE-FOLDER [PATH...]",
    description = {"", "Checks that no file of a case folder was changed, removed or added. With PATHs, it also checks that",
        "they are the evidence that was audited. It names each difference, and then exits with 1.", ""},
    footer = {"", "Examples:", "  kraft-audit verify case-42", "  kraft-audit verify case-42 /captures/incident-42"})
final class VerifyCommand extends PrintingCommand implements Formats.Has {
    @Parameters(index = "0", paramLabel = "CASE-FOLDER", description = "a folder that check --output or audit --output wrote")
    private Path folder;

    @Parameters(index = "1..*", paramLabel = "PATH", arity = "0..*",
        description = "the copies that were audited; they may have been moved, packed or unpacked since")
    private List<Path> paths = List.of();

    @Option(names = "--manifest-sha256", paramLabel = "HASH",
        description = "the SHA-256 of manifest.json that the audit printed; with it, a rewritten manifest is found too")
    private Optional<String> hash = Optional.empty();

    @Mixin
    private FormatOption format;
    @Mixin
    private ArchiveOptions archiveOptions;

    @Override
    public Formats formats() {
        return new Formats(VerificationText.TABLE.header(), Map.of("verify", Verification.class));
    }

    @Override
    public Integer call() throws WrongUsage {
        Optional<String> expected = hash.map(given -> given.strip().toLowerCase(Locale.ROOT));
        if (expected.isPresent() && !expected.get().matches("[0-9a-f]{64}")) {
            throw new WrongUsage("--manifest-sha256: expected 64 hexadecimal digits, got '" + hash.get() + "'");
        }
        InputOptions.named("CASE-FOLDER", folder.toString());
        for (Path path : paths) {
            InputOptions.named("PATH", path.toString());
            if (!Files.exists(path) && !path.toString().equals("-")) {
                return refuse(MissingPaths.withHint(path + ": no such file or folder"));
            }
        }
        if (!Verification.isCaseFolder(folder)) {
            String order = paths.stream().filter(Verification::isCaseFolder).findFirst()
                .map(meant -> "; the case folder comes first, as in: verify " + meant + " " + folder).orElse("");
            return refuse(folder + ": " + whyNoCaseFolder() + order);
        }
        Verification result;
        try (Archives archives = new Archives(archiveOptions.limits())) {
            result = Verification.of(folder, expected, paths.isEmpty() ? Optional.empty() : Optional.of(copies(archives)));
        } catch (ArchiveRefused noRoom) {
            return refuse(noRoom.getMessage());
        } catch (IOException unreadable) {
            return refuse(folder + ": " + SystemReason.of(unreadable));
        }
        print(switch (format.format()) {
            case TEXT -> VerificationText.text(result, output().style());
            case CSV -> VerificationText.csv(result, output().csvRaw());
            case JSON -> Json.write(result);
        });
        return result.verified() ? ExitCode.NOTHING : ExitCode.FINDINGS;
    }

    private String whyNoCaseFolder() {
        if (!Files.isDirectory(folder)) {
            return Files.exists(folder) ? "expected a case folder, found a file" : "no such folder";
        }
        return Files.isDirectory(folder.resolve("captures"))
            ? "audit --each writes a case folder for each capture; verify those under captures/ one by one"
            : "not a case folder: it has no manifest.json";
    }

    /** Copies that can no longer be read are a difference, not an error. */
    private Verification.Copies copies(Archives archives) throws ArchiveRefused {
        List<Path> packed = paths.stream().filter(Archives::isArchive).toList();
        try {
            int threads = Runtime.getRuntime().availableProcessors();
            return new Verification.Copies(packed, CaptureFinder.findGiven(archives.givenAsSeries(paths, threads)), "");
        } catch (ArchiveRefused refused) {
            if (refused.isByTemporaryFolder()) {
                throw refused;
            }
            return new Verification.Copies(packed, new Capture(List.of(), List.of()), refused.getMessage());
        } catch (NothingFound nothing) {
            return new Verification.Copies(packed, new Capture(List.of(), List.of()), String.join("; ", nothing.lines()));
        }
    }

    private int refuse(String problem) {
        complain(problem);
        return ExitCode.INPUT;
    }
}
