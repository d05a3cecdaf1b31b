package kraftaudit.audit.output.casefile;

import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import kraftaudit.reader.capture.FileState;

/**
 * Facts that only this run knows.
 *
 * @param commandLine the arguments
 * @param started     when it began
 * @param inputs      the PATHs
 * @param caseName    what the audit is for, as it was given
 * @param examiner    who runs it
 * @param archives    the archives among them, each as it was before it was unpacked
 * @param date        the date for the report; empty for the day on which the run began, in UTC
 * @param options     with which the capture is read, such as {@code --stopped}
 */
public record RunFacts(List<String> commandLine, Instant started, List<Path> inputs, Optional<String> caseName,
    Optional<String> examiner, Map<Path, FileState> archives, Optional<LocalDate> date, List<String> options) {
    public RunFacts {
        commandLine = List.copyOf(commandLine);
        inputs = List.copyOf(inputs);
        archives = Map.copyOf(archives);
        options = List.copyOf(options);
    }

    /** The same facts with a date for the report, or without one. */
    public RunFacts dated(Optional<LocalDate> given) {
        return new RunFacts(commandLine, started, inputs, caseName, examiner, archives, given, options);
    }

    /** The same facts with the options of the run. */
    public RunFacts readWith(List<String> given) {
        return new RunFacts(commandLine, started, inputs, caseName, examiner, archives, date, given);
    }

    /** What a report on paper names of them. */
    CaseFile caseFile() {
        return new CaseFile(caseName, examiner, inputs.stream()
            .map(path -> String.valueOf(path.toAbsolutePath().normalize().getFileName())).toList(),
            Optional.of(date.orElse(LocalDate.ofInstant(started, ZoneOffset.UTC))), options);
    }

    /** The facts of a run that reads these PATHs. Call this before the archives are unpacked. */
    public static RunFacts begin(List<String> commandLine, Instant started, List<Path> inputs, Optional<String> caseName,
        Optional<String> examiner, Set<Path> archives) {
        return new RunFacts(commandLine, started, inputs, caseName, examiner, archives.stream()
            .collect(Collectors.toMap(path -> path, path -> FileState.hashed(path))), Optional.empty(), List.of());
    }
}
