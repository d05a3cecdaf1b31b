package kraftaudit.audit.redact;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import kraftaudit.audit.Pipe;
import kraftaudit.audit.answers.Compliance;
import kraftaudit.audit.answers.ComplianceRequest;
import kraftaudit.audit.compliance.ClusterVerdict;
import kraftaudit.audit.compliance.ComplianceCheck;
import kraftaudit.audit.files.ArchiveLimits;
import kraftaudit.audit.files.ArchiveRefused;
import kraftaudit.audit.files.Archives;
import kraftaudit.reader.NothingFound;
import kraftaudit.reader.capture.Capture;
import kraftaudit.reader.capture.CaptureFinder;

/**
 * Runs {@code check} on the original and, unless that passes, on the copy. What only the original objects to, for example because
 * a text log that was left out shows it, is recorded in the copy and keeps it from passing.
 */
final class VerdictGuard {
    private VerdictGuard() {
    }

    /** @param lacksTextLogs whether the copy also has to object for the same reason, since it may do so for another period */
    static List<Compliance.Control> notShown(Capture original, Path copy, Pipe.Settings settings, boolean lacksTextLogs)
            throws IOException {
        List<Compliance> before = original.directories().isEmpty() ? List.of() : check(original, settings);
        if (before.stream().allMatch(cluster -> cluster.verdict() == Compliance.Result.PASS)) {
            return List.of();
        }
        List<Compliance> after;
        try (Archives archives = new Archives(ArchiveLimits.DEFAULT)) {
            after = check(CaptureFinder.findGiven(archives.given(List.of(copy))), settings);
        } catch (NothingFound | ArchiveRefused nothingCouldBeRead) {
            return List.of();
        }
        List<Compliance.Control> notShown = new ArrayList<>();
        for (Compliance cluster : before) {
            List<Compliance.Control> ofCopy = after.stream().filter(other -> other.clusterId().equals(cluster.clusterId()))
                .flatMap(other -> other.controls().stream()).filter(VerdictGuard::objects).toList();
            for (Compliance.Control control : cluster.controls()) {
                if (objects(control) && ofCopy.stream().noneMatch(other -> other.id().equals(control.id())
                        && (!lacksTextLogs || other.details().equals(control.details())))) {
                    notShown.add(control);
                }
            }
        }
        return notShown;
    }

    private static boolean objects(Compliance.Control control) {
        return control.result() == Compliance.Result.FAIL || control.result() == Compliance.Result.INCOMPLETE;
    }

    private static List<Compliance> check(Capture capture, Pipe.Settings settings) throws IOException {
        return ComplianceCheck.all(ComplianceCheck.applyRules(Pipe.load(capture, settings, Pipe.Progress.NONE)),
            ComplianceRequest.DEFAULT).stream().map(ClusterVerdict::compliance).toList();
    }
}
