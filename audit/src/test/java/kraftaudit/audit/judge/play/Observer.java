package kraftaudit.audit.judge.play;

import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Four times a second, it writes to the partitions, and asks for their leaders and for the high watermark of the quorum. */
final class Observer implements AutoCloseable {
    static final int TICK_MS = 250;

    private final Plot plot;
    private final QuorumWatch quorum;
    private final LeaderWatch leaders;
    private final Writers writers;
    private final SortedMap<Long, List<String>> leaderless = new ConcurrentSkipListMap<>();
    private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private volatile boolean isWriting;

    Observer(Plot plot, Network network, Starvation starvation) {
        this.plot = plot;
        quorum = new QuorumWatch(network, starvation);
        leaders = new LeaderWatch(plot, network, starvation);
        writers = new Writers(plot, network);
        clock.scheduleWithFixedDelay(this::tick, 0, TICK_MS, TimeUnit.MILLISECONDS);
    }

    private void tick() {
        if (isWriting) {
            long round = System.currentTimeMillis();
            leaderless.put(round, leaders.leaderless());
            writers.write(round, threads);
        }
        quorum.poll(threads);
        leaders.poll(threads);
    }

    void setWriting(boolean writes) {
        isWriting = writes;
    }

    boolean isHealthy() {
        return quorum.isHealthy() && leaders.isHealthy();
    }

    QuorumWatch quorum() {
        return quorum;
    }

    /** The writes of the rounds since then. */
    List<WriteHistory> histories(long since) {
        List<Writers.Write> writes = writers.writes();
        return plot.partitions().stream().map(partition -> new WriteHistory(partition.name(), writes.stream()
            .filter(write -> write.round() >= since && write.partition().equals(partition.name())).toList(), leaderless))
            .toList();
    }

    @Override
    public void close() {
        clock.shutdownNow();
        threads.shutdownNow();
        quorum.close();
        leaders.close();
        writers.close();
    }
}
