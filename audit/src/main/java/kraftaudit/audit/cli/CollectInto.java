package kraftaudit.audit.cli;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import kraftaudit.audit.print.Escape;
import kraftaudit.reader.collect.Collector;
import kraftaudit.reader.collect.FinalSeal;
import kraftaudit.reader.collect.Notice;

/** Runs the rounds of {@code collect --into}, and prints their notices. */
final class CollectInto {
    /** Kafka's default fetch timeout. A leader that loses its followers keeps its tail for at least about that long. */
    private static final Duration INTERVAL = Duration.ofSeconds(2);
    /** Well within the minute for which Kafka keeps a deleted segment. */
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(20);
    private static final Duration REMINDER = Duration.ofHours(1);

    private final PrintWriter out;
    private final PrintWriter err;
    private final Map<Notice, Instant> printed = new HashMap<>();

    CollectInto(PrintWriter out, PrintWriter err) {
        this.out = out;
        this.err = err;
    }

    int run(Path into, List<Path> paths, Optional<Path> logs, Optional<Long> keepFree, boolean follow)
            throws WrongUsage, InterruptedException {
        if (paths.isEmpty() || Stream.concat(paths.stream(), Stream.of(into)).anyMatch(path -> path.toString().isBlank())) {
            throw new WrongUsage("--into needs a folder and a log directory: kraft-audit collect --into FOLDER /var/lib/kafka");
        }
        Optional<Path> file = paths.stream().filter(Files::isRegularFile).findFirst();
        if (file.isPresent()) {
            throw new WrongUsage(file.get() + " is a file; with --into, give only log directories");
        }
        try (Collector collector = new Collector(into, paths, logs, keepFree)) {
            if (follow) {
                return follow(collector);
            }
            int code = report(collector.collect(Instant.now()));
            if (code != ExitCode.INPUT) {
                out.print(Escape.text(into + " is up to date.") + "\n");
            }
            return code;
        } catch (Collector.Refused refused) {
            throw new WrongUsage(refused.getMessage());
        } catch (IOException failure) {
            return report(List.of(Notice.failure(into, failure)));
        }
    }

    int seal(Path into) throws WrongUsage {
        try {
            int code = report(FinalSeal.of(into, Instant.now()));
            out.print(Escape.text("Every month in " + into + " is sealed.") + "\n");
            return code;
        } catch (Collector.Refused refused) {
            throw new WrongUsage(refused.getMessage());
        } catch (IOException failure) {
            return report(List.of(Notice.failure(into, failure)));
        }
    }

    /** Runs until the process is told to stop. It then makes a last round, because a pod's text logs can go with the pod. */
    private int follow(Collector collector) throws InterruptedException {
        CountDownLatch stop = new CountDownLatch(1);
        CompletableFuture<Void> finished = new CompletableFuture<>();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            stop.countDown();
            finished.completeOnTimeout(null, LONGEST_PAUSE.toSeconds(), TimeUnit.SECONDS).join();
        }));
        try {
            collector.watchElections();
            long pause = 0;
            while (!stop.await(pause, TimeUnit.NANOSECONDS)) {
                long begun = System.nanoTime();
                boolean failed = report(collector.follow(Instant.now())) == ExitCode.INPUT;
                // On a full disk, each round can copy a whole segment in vain.
                pause = INTERVAL.toNanos() + (failed ? Math.min(LONGEST_PAUSE.toNanos(), 10 * (System.nanoTime() - begun)) : 0);
            }
            return report(collector.collectLast(Instant.now()));
        } finally {
            finished.complete(null);
        }
    }

    /** A failure that lasts is printed once an hour. Returns the exit code. */
    private int report(List<Notice> notices) {
        Instant now = Instant.now();
        printed.values().removeIf(time -> time.plus(REMINDER).isBefore(now));
        int code = ExitCode.NOTHING;
        for (Notice notice : notices) {
            if (printed.putIfAbsent(notice, now) == null) {
                Failures.problem(err, notice.text());
            }
            code = Math.max(code, switch (notice.kind()) {
                case EVENT -> ExitCode.NOTHING;
                case FINDING -> ExitCode.FINDINGS;
                case FAILURE -> ExitCode.INPUT;
            });
        }
        err.flush();
        return code;
    }
}
