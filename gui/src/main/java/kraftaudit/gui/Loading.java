package kraftaudit.gui;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicLong;
import javafx.concurrent.Task;
import kraftaudit.audit.AuditReport;
import kraftaudit.audit.CaptureInput;
import kraftaudit.audit.Pipe;
import kraftaudit.audit.files.ArchiveLimits;
import kraftaudit.audit.files.ArchiveRefused;
import kraftaudit.audit.files.Archives;
import kraftaudit.audit.rules.Rules;
import kraftaudit.audit.timeline.ClusterLanes;
import kraftaudit.audit.timeline.Timeline;
import kraftaudit.reader.NothingFound;
import kraftaudit.reader.capture.CaptureFinder;

/** Loads a capture in the background. */
final class Loading extends Task<Loading.Loaded> implements Pipe.Progress {
    /**
     * A loaded capture: the report and the timelines of its clusters.
     *
     * @param archives unpacked files; to be closed when nothing reads them any more
     */
    record Loaded(CaptureInput capture, AuditReport report, List<Timeline> timelines, Archives archives) {
    }

    private final List<Path> paths;
    private final Pipe.Settings settings;
    private final Archives archives;
    private final AtomicLong read = new AtomicLong();
    private volatile long total = -1;
    private boolean ended;

    Loading(List<Path> paths, Pipe.Settings settings, ArchiveLimits limits) {
        this.paths = paths;
        this.settings = settings;
        this.archives = new Archives(limits);
    }

    void start() {
        Thread thread = new Thread(this, "load");
        thread.setDaemon(true);
        thread.start();
    }

    /** Cancels loading and deletes what was unpacked. */
    synchronized void giveUp() {
        cancel(false);
        if (ended) {
            archives.close();
        }
    }

    @Override
    protected Loaded call() throws Exception {
        boolean whole = false;
        try {
            updateMessage(paths.stream().anyMatch(Archives::isArchive) ? "Unpacking" : "Looking for log directories");
            CaptureInput capture = Pipe.load(CaptureFinder.findGiven(archives.given(paths)), settings, this);
            AuditReport report = Rules.check(capture);
            stopIfCancelled();
            updateProgress(1, 1);
            updateMessage("Arranging the timeline");
            Loaded loaded = new Loaded(capture, report,
                report.clusters().stream().map(cluster -> ClusterLanes.of(capture, cluster)).toList(), archives);
            whole = true;
            return loaded;
        } finally {
            end(whole);
        }
    }

    private synchronized void end(boolean whole) {
        ended = true;
        if (!whole || isCancelled()) {
            archives.close();
        }
    }

    /** Why loading failed. */
    Problem problem() {
        Throwable thrown = getException();
        return thrown instanceof NothingFound nothing ? Problem.nothingFound(paths, nothing.lines())
            : thrown instanceof ArchiveRefused refused ? Problem.refused(refused.getMessage())
            : thrown instanceof OutOfMemoryError ? Problem.tooLarge() : Problem.fault(thrown);
    }

    private void stopIfCancelled() {
        if (isCancelled()) {
            throw new CancellationException();
        }
    }

    @Override
    public void total(long bytes) {
        stopIfCancelled();
        total = bytes;
    }

    @Override
    public void read(long bytes) {
        stopIfCancelled();
        long now = read.addAndGet(bytes);
        updateProgress(total <= 0 ? -1 : now, Math.max(1, total));
        updateMessage(now >= total ? "Replaying and auditing" : "Reading " + megabytes(now) + " of " + megabytes(total));
    }

    @Override
    public void examined(int percent) {
        stopIfCancelled();
        updateProgress(percent, 100);
        updateMessage("Examining the history");
    }

    private static String megabytes(long bytes) {
        return bytes < 1 << 20 ? bytes / 1024 + " KiB" : bytes / (1 << 20) + " MiB";
    }
}
