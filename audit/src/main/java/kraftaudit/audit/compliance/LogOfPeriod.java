package kraftaudit.audit.compliance;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.AuditReport;
import kraftaudit.audit.CaptureInput;
import kraftaudit.audit.ClusterReport;
import kraftaudit.audit.analysis.Analysis;
import kraftaudit.audit.answers.ComplianceRequest;
import kraftaudit.audit.controllers.SuccessiveLogs;
import kraftaudit.audit.controllers.SuccessiveLogs.Log;
import kraftaudit.audit.quorum.AskedPeriod;
import kraftaudit.audit.quorum.Extents;
import kraftaudit.reader.DirectoryScan;
import kraftaudit.reader.capture.Capture;
import kraftaudit.reader.record.Schemas;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.LogClock;
import kraftaudit.replay.Replay;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.lives.LoggedLists;
import kraftaudit.replay.nodes.Interval;

/** If the copies have the logs from before and after a wipe, a period on one side of it is judged without the other log. */
final class LogOfPeriod {
    private LogOfPeriod() {
    }

    /** Empty if there is only one log, or if the period reaches beyond each of them. Offsets cannot say which log is meant. */
    static Optional<CaptureInput> of(AuditReport report, ClusterReport cluster, ComplianceRequest request) throws IOException {
        if (request.since().isEmpty() && request.until().isEmpty() || report.clusters().size() > 1) {
            return Optional.empty();
        }
        List<Log> logs = SuccessiveLogs.of(cluster.analysis()).all();
        for (int i = logs.size() - 1; i >= 0 && logs.size() > 1; i--) {
            Log log = logs.get(i);
            if (i > 0 && !hasEnded(logs.get(i - 1), log)) {
                continue;
            }
            CaptureInput alone = without(logs.stream().filter(other -> other != log).toList(), report, cluster);
            Interval asked = AskedPeriod.of(request, alone.clusters().get(0)).extent().time();
            boolean beginsInIt = i == 0 || asked.first() >= Extents.startOfSecond(log.first());
            boolean endsInIt = i == logs.size() - 1 || Extents.startOfSecond(asked.last()) <= log.last();
            if (beginsInIt && endsInIt && alone.clusters().size() == 1) {
                return Optional.of(alone);
            }
        }
        return Optional.empty();
    }

    /**
     * Logs that share no offset are joined by their offsets, so that the newer one comes first and the times run backwards. A
     * period across that wipe is then judged by the oldest log. Empty in any other case.
     */
    static Optional<CaptureInput> beforeWipe(AuditReport report, ClusterReport cluster) {
        CaptureHistory whole = cluster.cluster();
        boolean runsBackwards = whole.main().map(main -> new LogClock(whole, main))
            .filter(clock -> clock.start().orElse(0) > clock.end().orElse(0)).isPresent();
        List<Log> logs = SuccessiveLogs.of(cluster.analysis()).all();
        if (!runsBackwards || report.clusters().size() > 1 || logs.size() < 2) {
            return Optional.empty();
        }
        return Optional.of(without(logs.subList(1, logs.size()), report, cluster)).filter(one -> one.clusters().size() == 1);
    }

    /** A node that was not copied again may still use the earlier log. */
    static boolean hasEnded(Log earlier, Log later) {
        return later.nodes().containsAll(earlier.nodes());
    }

    /** Copies without a record stay in, because they can belong to any log. */
    private static CaptureInput without(List<Log> others, AuditReport report, ClusterReport cluster) {
        CaptureHistory whole = cluster.cluster();
        Set<String> leftOut = others.stream().flatMap(log -> log.copies().stream()).map(dated -> dated.copy().id().name())
            .collect(Collectors.toSet());
        List<DirectoryScan> scans = Stream.concat(
            whole.copies().stream().filter(copy -> !leftOut.contains(copy.id().name())).map(CopyHistory::scan),
            whole.others().stream().map(CaptureHistory.OtherDirectory::scan)).toList();
        List<CaptureHistory> histories = Replay.replay(scans, report.profile(), whole.options()).stream()
            .map(history -> LoggedLists.addedTo(history, cluster.textLogs())).toList();
        Capture capture = new Capture(scans.stream().map(DirectoryScan::directory).toList(), report.capture().others());
        Schemas schemas = cluster.analysis().schemas();
        List<Analysis> analyses = Analysis.ofEach(histories, capture.others(), schemas, any -> report.profile(), any -> Map.of(),
            any -> cluster.textLogs(), percent -> { });
        return new CaptureInput(capture, histories, report.profile(), schemas, report.files(), analyses, cluster.textLogs());
    }
}
