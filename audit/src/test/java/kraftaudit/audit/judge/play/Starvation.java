package kraftaudit.audit.judge.play;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.function.LongConsumer;

/** Notices when this machine is so busy that it could cause a fault that was not played. The truth would then be wrong. */
final class Starvation implements AutoCloseable {
    /** Half of the shortest timeout of a voter, which is the 2 s of a fetch. */
    private static final int LIMIT_MS = 1000;
    private static final int PAUSE_MS = 200;

    private final Cluster cluster;
    private volatile String sign;
    private volatile boolean isOver;

    Starvation(Cluster cluster, Path scratch) {
        this.cluster = cluster;
        Thread.ofPlatform().daemon().start(() -> watchDisk(scratch));
    }

    private void watchDisk(Path scratch) {
        try (FileChannel file = FileChannel.open(scratch, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            while (!isOver) {
                long before = System.currentTimeMillis();
                Thread.sleep(PAUSE_MS);
                file.write(ByteBuffer.allocate(1));
                file.force(true);
                check(before + PAUSE_MS, "the player or its disk paused");
            }
        } catch (IOException | InterruptedException failure) {
            sign = failure.toString();
        }
    }

    /** For the answers to requests that a node never holds back. */
    LongConsumer ofNode(int node) {
        return sent -> {
            if (cluster.process(node).worksSince(sent)) {
                check(sent, "node " + node + " answered late");
            }
        };
    }

    private void check(long since, String what) {
        long took = System.currentTimeMillis() - since;
        if (took > LIMIT_MS && !isOver) {
            sign = what + ", for " + took + " ms";
        }
    }

    /** The first requests to a new cluster are always slow. */
    void forget() {
        sign = null;
    }

    void requireNone() {
        if (sign != null) {
            throw new Spoiled(sign);
        }
    }

    @Override
    public void close() {
        isOver = true;
    }
}
