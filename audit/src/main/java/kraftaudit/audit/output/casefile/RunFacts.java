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
 * @param archives    the archives among them, each as it was before it was unpacked
 * @param caseFile    what a report on paper names
 */
public record RunFacts(List<String> commandLine, Instant started, List<Path> inputs, Map<Path, FileState> archives,
    CaseFile caseFile) {
    public RunFacts {
        commandLine = List.copyOf(commandLine);
        inputs = List.copyOf(inputs);
        archives = Map.copyOf(archives);
    }

    /**
     * The facts of a run that reads these PATHs. Call this before the archives are unpacked.
     *
     * @param date for the report; empty for the day on which the run began, in UTC
     */
    public static RunFacts begin(List<String> commandLine, Instant started, List<Path> inputs, Optional<String> caseName,
        Optional<String> examiner, Set<Path> archives, Optional<LocalDate> date, List<String> options) {
        List<String> names = inputs.stream().map(path -> String.valueOf(path.toAbsolutePath().normalize().getFileName()))
            .toList();
        LocalDate day = date.orElse(LocalDate.ofInstant(started, ZoneOffset.UTC));
        return new RunFacts(commandLine, started, inputs,
            archives.stream().collect(Collectors.toMap(path -> path, FileState::hashed)),
            new CaseFile(caseName, examiner, names, Optional.of(day), options));
    }
}
