package kraftaudit.audit.cli;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import kraftaudit.audit.output.OutputFolder;
import kraftaudit.audit.output.OutputRefused;
import kraftaudit.audit.output.casefile.RunFacts;
import kraftaudit.audit.output.evidence.Difference;
import kraftaudit.audit.output.evidence.Verification;
import kraftaudit.reader.archive.Archives;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** The options of {@code audit} and {@code check} that say where a report goes, and what its first page names. */
final class CaseOptions {
    @Option(names = {"-o", "--output"}, paramLabel = "DIR",
        description = "write a case folder there: the report, its tables, and a manifest with the SHA-256 of every file")
    private Optional<Path> folder = Optional.empty();

    @Option(names = "--overwrite", description = "--output: allow a DIR that is not empty, and replace the case folder's files "
        + "in it")
    private boolean overwrite;

    @Option(names = "--case", paramLabel = "NAME", description = "--output: name of the case, for the first page of the report")
    private Optional<String> caseName = Optional.empty();

    @Option(names = "--examiner", paramLabel = "NAME", description = "--output: who runs the audit, for the first page of the "
        + "report")
    private Optional<String> examiner = Optional.empty();

    @Option(names = "--date", paramLabel = "YYYY-MM-DD", converter = DateConverter.class,
        description = "--output: date of the audit, for the report (default: that of SOURCE_DATE_EPOCH, or else today, in UTC)")
    private Optional<LocalDate> date = Optional.empty();

    boolean isGiven() {
        return folder.isPresent();
    }

    Path path() {
        return folder.orElseThrow();
    }

    void check() throws WrongUsage {
        if (folder.isPresent()) {
            InputOptions.named("--output", path().toString());
            if (date.isEmpty()) {
                date = DateConverter.ofEpoch(System.getenv("SOURCE_DATE_EPOCH"));
            }
            return;
        }
        refuse(date.isPresent(), "--date");
        refuse(overwrite, "--overwrite");
        refuse(caseName.isPresent(), "--case");
        refuse(examiner.isPresent(), "--examiner");
    }

    private static void refuse(boolean given, String option) throws WrongUsage {
        if (given) {
            throw new WrongUsage(option + " requires --output");
        }
    }

    OutputFolder open(List<Path> inputs) throws OutputRefused {
        return OutputFolder.open(path(), overwrite, inputs);
    }

    /** What the manifest and the report say about this run. */
    RunFacts facts(CommandSpec command, Instant started, List<Path> inputs) throws IOException {
        List<String> args = new ArrayList<>(command.root().commandLine().getParseResult().originalArgs());
        if (command.parent() == null) {
            args.add(0, command.name());
        }
        Set<Path> packed = isGiven() ? inputs.stream().filter(Archives::isArchive).collect(Collectors.toSet()) : Set.of();
        return RunFacts.begin(args, started, inputs, caseName, examiner, packed, date,
            CaptureCommand.readingOptions(command));
    }

    /** What the user may not expect of the written folder. */
    List<String> warnings() throws IOException {
        List<String> warnings = new ArrayList<>(leftOver());
        if (path().toString().matches("(?i).*\\.(pdf|html|csv)")) {
            warnings.add(path() + " is a folder. The report in it is " + Slips.REPORT);
        }
        return warnings;
    }

    /** Files that the folder had before are kept, such as a table that only an earlier audit was asked for. */
    private List<String> leftOver() throws IOException {
        if (!overwrite) {
            return List.of();
        }
        List<String> names = Verification.of(path(), Optional.empty(), Optional.empty()).differences().stream()
            .filter(difference -> difference.change() == Difference.Change.ADDED).map(Difference::name).toList();
        return names.isEmpty() ? List.of()
            : List.of("the folder also holds files that are not from this audit, and `verify` will "
            + "report them as added until you move them out: " + String.join(", ", names));
    }
}
