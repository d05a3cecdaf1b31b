package kraftaudit.audit.redact;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import kraftaudit.audit.AuditReport;
import kraftaudit.audit.CaptureInput;
import kraftaudit.audit.Pipe;
import kraftaudit.audit.Severity;
import kraftaudit.audit.answers.Answers;
import kraftaudit.audit.answers.Compliance;
import kraftaudit.audit.answers.ComplianceRequest;
import kraftaudit.audit.compliance.ClusterVerdict;
import kraftaudit.audit.compliance.ComplianceCheck;
import kraftaudit.audit.files.ArchiveLimits;
import kraftaudit.audit.files.ArchiveRefused;
import kraftaudit.audit.files.Archives;
import kraftaudit.audit.incidents.ChosenIncidents;
import kraftaudit.audit.original.OriginalResult;
import kraftaudit.audit.rules.Rules;
import kraftaudit.reader.NothingFound;
import kraftaudit.reader.capture.Capture;
import kraftaudit.reader.capture.CaptureFinder;

/**
 * Runs {@code audit} and {@code check} on the original and, unless it is healthy, on the copy. What only the original shows, for
 * example in a text log that was left out, is recorded in the copy.
 */
record VerdictGuard(Capture original, Pipe.Settings settings, Function<CaptureInput, List<OriginalResult>> withoutDirectories) {
    record NotShown(List<OriginalResult> results, List<Compliance.Control> controls) {
        static final NotShown NOTHING = new NotShown(List.of(), List.of());
    }

    /**
     * It refers to no file and no history, so that the memory is free for the next audit.
     *
     * @param ofIncidents the worst severity that {@code incidents} reports
     */
    private record Judged(List<OriginalResult> results, List<Compliance> verdicts, Severity ofIncidents) {
        static final Judged NOTHING = new Judged(List.of(), List.of(), Severity.NOTE);
    }

    /** @param lacksTextLogs whether the copy also has to object for the same reason, since it may do so for another period */
    NotShown notShown(Path copy, boolean lacksTextLogs) throws IOException {
        Judged before = judge(original);
        if (before.results().isEmpty() && before.verdicts().stream().allMatch(one -> one.verdict() == Compliance.Result.PASS)) {
            return NotShown.NOTHING;
        }
        Judged after = judge(copy);
        List<Compliance.Control> controls = new ArrayList<>();
        for (Compliance cluster : before.verdicts()) {
            List<Compliance.Control> ofCopy = after.verdicts().stream()
                .filter(other -> other.clusterId().equals(cluster.clusterId()))
                .flatMap(other -> other.controls().stream()).filter(VerdictGuard::objects).toList();
            for (Compliance.Control control : cluster.controls()) {
                if (objects(control) && ofCopy.stream().noneMatch(other -> other.id().equals(control.id())
                        && (!lacksTextLogs || other.details().equals(control.details())))) {
                    controls.add(control);
                }
            }
        }
        return new NotShown(missing(before, after), controls);
    }

    /** The copy can have the same diagnosis from its settings, and still lack the incident that the text logs showed. */
    private static List<OriginalResult> missing(Judged before, Judged after) {
        List<OriginalResult> missing = new ArrayList<>(before.results().stream()
            .filter(one -> after.results().stream().noneMatch(one::isLike)).toList());
        Predicate<OriginalResult> isAsSevere = one -> one.severity().filter(own -> own.atLeast(before.ofIncidents())).isPresent();
        if (!after.ofIncidents().atLeast(before.ofIncidents()) && missing.stream().noneMatch(isAsSevere)) {
            before.results().stream().filter(isAsSevere).findFirst().ifPresent(missing::add);
        }
        return missing;
    }

    private static boolean objects(Compliance.Control control) {
        return control.result() == Compliance.Result.FAIL || control.result() == Compliance.Result.INCOMPLETE;
    }

    private Judged judge(Path copy) throws IOException {
        try (Archives archives = new Archives(ArchiveLimits.DEFAULT)) {
            return judge(CaptureFinder.findWithTextLogsOrSettings(archives.given(List.of(copy))));
        } catch (NothingFound | ArchiveRefused nothingCouldBeRead) {
            return Judged.NOTHING;
        }
    }

    private Judged judge(Capture capture) throws IOException {
        CaptureInput input = Pipe.load(capture, settings, Pipe.Progress.NONE);
        if (capture.directories().isEmpty()) {
            return new Judged(withoutDirectories.apply(input), List.of(), Severity.NOTE);
        }
        AuditReport report = Rules.check(input);
        List<OriginalResult> results = new ArrayList<>(Answers.of(report).triage().diagnoses().stream().map(OriginalResult::of)
            .toList());
        // Findings that are part of no diagnosis can still decide an exit code.
        report.worst().filter(worst -> results.stream().noneMatch(one -> one.severity().equals(Optional.of(worst))))
            .flatMap(worst -> report.findings().stream().filter(finding -> finding.severity() == worst).findFirst())
            .ifPresent(finding -> results.add(OriginalResult.of("Rule " + finding.ruleId() + " has a finding.",
                new OriginalResult.BrokenRule(finding.ruleId(), finding.severity()))));
        Severity ofIncidents = report.clusters().stream()
            .flatMap(cluster -> ChosenIncidents.of(cluster.analysis()).worst(cluster).stream())
            .reduce(Severity.NOTE, (one, other) -> one.atLeast(other) ? one : other);
        return new Judged(results, ComplianceCheck.all(report, ComplianceRequest.DEFAULT).stream().map(ClusterVerdict::compliance)
            .toList(), ofIncidents);
    }
}
