package kraftaudit.audit.aged;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;

/** Runs {@code collect --follow} beside each controller and kills it now and then, while a {@link CommittedReader} runs too. */
final class FollowingCollectors {
    private static final int TICK_SECONDS = 4;
    private static final int TICKS_PER_KILL = 50;

    private final String launcher;
    private final Path folder;
    private final LiveQuorum quorum;
    private final Random random;
    private final CommittedReader reader;
    private final Map<Controller, Process> processes = new HashMap<>();
    private final ScheduledExecutorService timer = Executors.newScheduledThreadPool(2);
    private final ScheduledFuture<?> supervising;
    private final ScheduledFuture<?> reading;
    private int kills;

    FollowingCollectors(String launcher, Path folder, LiveQuorum quorum, long seed) {
        this.launcher = launcher;
        this.folder = folder;
        this.quorum = quorum;
        random = new Random(seed);
        reader = new CommittedReader(quorum);
        supervising = timer.scheduleWithFixedDelay(this::supervise, 0, TICK_SECONDS, TimeUnit.SECONDS);
        reading = timer.scheduleWithFixedDelay(reader::fetch, 0, TICK_SECONDS, TimeUnit.SECONDS);
    }

    private void supervise() {
        for (Controller node : quorum.nodes()) {
            Process process = processes.get(node);
            if (process == null || !process.isAlive()) {
                processes.put(node, start(node));
            } else if (random.nextInt(TICKS_PER_KILL) == 0) {
                process.destroyForcibly();
                kills++;
            }
        }
    }

    private Process start(Controller node) {
        try {
            return new ProcessBuilder(launcher, "collect", "--into", folder.resolve("collected/node" + node.id).toString(),
                "--follow", "--logs", node.home.resolve("logs").toString(), node.data().toString()).redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(folder.resolve("collectors.txt").toFile())).start();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /**
     * Stops the reader, gives the collectors time for the last records, and kills them.
     *
     * @return how often a collector was killed before that
     */
    int finish() throws Exception {
        try {
            for (ScheduledFuture<?> task : List.of(reading, supervising)) {
                if (task.isDone()) {
                    task.get();
                }
            }
            Files.write(folder.resolve("committed.txt"), reader.batches());
            TimeUnit.SECONDS.sleep(4L * TICK_SECONDS);
        } finally {
            timer.shutdown();
            timer.awaitTermination(1, TimeUnit.MINUTES);
            processes.values().forEach(Process::destroyForcibly);
        }
        return kills;
    }
}
