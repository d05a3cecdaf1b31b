package kraftaudit.gui;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.AuditReport;
import kraftaudit.audit.CaptureInput;
import kraftaudit.audit.Pipe;
import kraftaudit.audit.cli.ExitCode;
import kraftaudit.audit.files.Archives;
import kraftaudit.audit.files.CompliancePackage;
import kraftaudit.audit.files.OutputFolder;
import kraftaudit.audit.files.RunFacts;
import kraftaudit.audit.rules.Rules;
import kraftaudit.reader.capture.CaptureFinder;

/**
 * Writes the folder that {@code audit --output} writes. The capture is read again, since the manifest needs the hash of every
 * file.
 */
record CaseFolder(Path folder, List<Path> paths, WindowServices services) {
    void write() throws Exception {
        try (OutputFolder writing = OutputFolder.open(folder, false, paths);
             Archives archives = new Archives(services.limits())) {
            Set<Path> packed = paths.stream().filter(Archives::isArchive).collect(Collectors.toSet());
            List<String> commandLine = Stream.concat(Stream.of("gui"), paths.stream().map(Path::toString)).toList();
            RunFacts facts = RunFacts.begin(commandLine, Instant.now(), paths, Optional.empty(), Optional.empty(), packed)
                .readWith(services.options());
            CaptureInput capture = Pipe.load(CaptureFinder.findGiven(archives.given(paths)), services.settings(),
                Pipe.Progress.NONE, true);
            AuditReport report = Rules.check(capture);
            CompliancePackage.writeWhole(writing, capture, report, services.verdict(), ExitCode.of(report), facts);
            writing.commit();
        }
    }
}
