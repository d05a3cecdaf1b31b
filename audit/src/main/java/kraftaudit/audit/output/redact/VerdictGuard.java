package kraftaudit.audit.output.redact;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import kraftaudit.audit.Pipe;
import kraftaudit.audit.answers.Compliance;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.facts.CaptureLoader;
import kraftaudit.audit.rules.original.OriginalResult;
import kraftaudit.audit.views.loglines.CaptureNames;
import kraftaudit.reader.ArchiveRefused;
import kraftaudit.reader.NothingFound;
import kraftaudit.reader.archive.ArchiveLimits;
import kraftaudit.reader.archive.Archives;
import kraftaudit.reader.capture.Capture;
import kraftaudit.reader.capture.CaptureFinder;
import kraftaudit.reader.threads.SecondThread;

/**
 * Judges the original and, unless it is healthy, the copy. What only the original shows, for example in a text log that was left
 * out, is recorded in the copy.
 */
final class VerdictGuard implements AutoCloseable {
    private final Pipe.Settings settings;
    private final Judgement.Judge judge;
    private final FutureTask<Judgement> ofOriginal;
    private final Thread ahead;
    private final CompletableFuture<Set<String>> names = new CompletableFuture<>();

    /** @param commands those whose {@code --fail-on} sees less in the copy */
    record NotShown(OriginalResult.Stored stored, List<String> commands, List<Compliance.Control> controls) {
        static final NotShown NOTHING = new NotShown(OriginalResult.Stored.NOTHING, List.of(), List.of());

        boolean lacksResults() {
            return !stored.results().isEmpty() || !commands.isEmpty();
        }
    }

    VerdictGuard(Capture original, Pipe.Settings settings, Judgement.Judge judge) {
        this.settings = settings;
        this.judge = judge;
        ofOriginal = new FutureTask<>(() -> {
            try {
                CaptureInput input = load(original);
                names.complete(CaptureNames.besideRecords(input));
                return judge.of(input);
            } catch (IOException unreadable) {
                throw new UncheckedIOException(unreadable);
            } finally {
                // A failure is reported with the judgement.
                names.complete(Set.of());
            }
        });
        ahead = SecondThread.daemons("original").newThread(ofOriginal);
    }

    /** Begins to judge the original while it is still being copied. */
    void begin() {
        if (settings.threads() > 1 && ahead.getState() == Thread.State.NEW) {
            ahead.start();
        }
    }

    /** Waits until the original has been read, and returns the names that its text logs may keep. */
    Set<String> namesBesideRecords() {
        if (ahead.getState() == Thread.State.NEW) {
            ofOriginal.run();
        }
        return names.join();
    }

    @Override
    public void close() {
        ofOriginal.cancel(true);
    }

    /** @param lacksTextLogs whether the copy also has to object for the same reason, since it may do so for another period */
    NotShown notShown(Path copy, boolean lacksTextLogs) throws IOException {
        // This does nothing if it has begun.
        ofOriginal.run();
        Judgement before = SecondThread.await(ofOriginal);
        if (before.isAllClear()) {
            return NotShown.NOTHING;
        }
        Judgement after = judge(copy);
        List<Compliance.Control> controls = new ArrayList<>();
        for (Compliance cluster : before.verdicts()) {
            List<Compliance.Control> ofCopy = after.verdicts().stream()
                .filter(other -> other.clusterId().equals(cluster.clusterId()))
                .flatMap(other -> other.controls().stream()).filter(VerdictGuard::objects).toList();
            for (Compliance.Control control : cluster.controls()) {
                if (objects(control) && ofCopy.stream().noneMatch(other -> other.id().equals(control.id())
                        && (other.result() == control.result() || other.result() == Compliance.Result.FAIL)
                        && (!lacksTextLogs || other.details().equals(control.details())))) {
                    controls.add(control);
                }
            }
        }
        List<OriginalResult> results = before.results().stream().filter(one -> after.results().stream().noneMatch(one::isLike))
            .toList();
        List<String> commands = before.severities().keySet().stream().sorted().filter(command ->
            !after.severities().getOrDefault(command, List.of()).containsAll(before.severities().get(command))).toList();
        return new NotShown(new OriginalResult.Stored(1, results, before.severities()), commands, controls);
    }

    private static boolean objects(Compliance.Control control) {
        return control.result() == Compliance.Result.FAIL || control.result() == Compliance.Result.INCOMPLETE;
    }

    private Judgement judge(Path copy) throws IOException {
        try (Archives archives = new Archives(ArchiveLimits.DEFAULT)) {
            return judge.of(load(CaptureFinder.findWithTextLogsOrSettings(archives.given(List.of(copy)))));
        } catch (NothingFound | ArchiveRefused nothingCouldBeRead) {
            return Judgement.NOTHING;
        }
    }

    private CaptureInput load(Capture capture) {
        return CaptureLoader.load(capture, settings, CaptureLoader.Progress.NONE);
    }
}
