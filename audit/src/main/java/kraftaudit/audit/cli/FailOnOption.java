package kraftaudit.audit.cli;

import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Severity;
import kraftaudit.audit.rules.Finding;
import picocli.CommandLine.Option;

/** {@code --fail-on} for commands that answer a question, and so exit with 0 unless they are told otherwise. */
final class FailOnOption {
    @Option(names = "--fail-on", paramLabel = "SEVERITY", defaultValue = "never",
        description = "exit 1 for what this command reports at this severity and above: ${COMPLETION-CANDIDATES} (default never)")
    private AuditCommand.FailOn failOn = AuditCommand.FailOn.NEVER;

    /** @param findings is asked only if the option needs them */
    int exitCode(Supplier<Stream<Finding>> findings) {
        return exitCodeFor(() -> findings.get().map(Finding::severity));
    }

    int exitCodeFor(Supplier<Stream<Severity>> severities) {
        boolean fails = failOn != AuditCommand.FailOn.NEVER && severities.get().anyMatch(failOn::failsOn);
        return fails ? ExitCode.FINDINGS : ExitCode.NOTHING;
    }

    /** The findings that make the command exit with 1. */
    List<Finding> failing(Supplier<Stream<Finding>> findings) {
        return failOn == AuditCommand.FailOn.NEVER ? List.of()
            : findings.get().filter(finding -> failOn.failsOn(finding.severity())).toList();
    }
}
