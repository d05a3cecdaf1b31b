package kraftaudit.audit.judge.play;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import kraftaudit.audit.judge.Truth.Life;
import kraftaudit.audit.judge.When;
import kraftaudit.audit.judge.play.Network.Listener;

/** One process of a node, from its launch to its exit. */
final class NodeProcess {
    /** Without a quorum, a broker takes five minutes to shut down. Kubernetes waits this long. */
    private static final int GRACE_SECONDS = 30;
    private static final int PROBE_MS = 50;

    private final int node;
    private final String release;
    private final long launched = System.currentTimeMillis();
    private final Process process;
    private final List<String> signals = new CopyOnWriteArrayList<>();
    private volatile long started;
    private volatile long signalled;
    private volatile long exited;
    private volatile boolean isFrozen;
    private volatile long thawed;

    NodeProcess(int node, String release, ProcessBuilder command) throws IOException {
        this.node = node;
        this.release = release;
        process = command.start();
        Thread.ofPlatform().daemon().start(this::watch);
    }

    private void watch() {
        try {
            process.inputReader().lines().filter(line -> line.contains("Kafka Server started"))
                .forEach(_ -> started = System.currentTimeMillis());
        } catch (UncheckedIOException _) {
            // Java closes the pipe when the process exits.
        }
        process.onExit().join();
        exited = System.currentTimeMillis();
    }

    /** Keeps the port of the relay open for just as long as the process listens behind it. */
    void connect(Network network, Listener listener) {
        Thread.ofPlatform().daemon().start(() -> {
            int port = network.boundPort(node, listener);
            try {
                while (!listens(port)) {
                    if (process.waitFor(PROBE_MS, TimeUnit.MILLISECONDS)) {
                        return;
                    }
                }
                try (ServerSocket _ = network.open(node, listener)) {
                    boolean isOpen = true;
                    while (isOpen) {
                        isOpen = !process.waitFor(PROBE_MS, TimeUnit.MILLISECONDS) && (signalled == 0 || listens(port));
                    }
                }
            } catch (IOException | InterruptedException failure) {
                throw new IllegalStateException(failure);
            }
        });
    }

    private static boolean listens(int port) {
        try (Socket _ = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    void stop() throws IOException, InterruptedException {
        if (!end("TERM")) {
            kill();
        }
    }

    void kill() throws IOException, InterruptedException {
        end("KILL");
    }

    private boolean end(String signal) throws IOException, InterruptedException {
        if (process.isAlive()) {
            signalled = signalled == 0 ? System.currentTimeMillis() : signalled;
            signals.add(signal);
            send(signal);
        }
        return process.waitFor(GRACE_SECONDS, TimeUnit.SECONDS);
    }

    void freeze() throws IOException, InterruptedException {
        isFrozen = true;
        send("STOP");
    }

    void thaw() throws IOException, InterruptedException {
        send("CONT");
        thawed = System.currentTimeMillis();
        isFrozen = false;
    }

    private void send(String signal) throws IOException, InterruptedException {
        new ProcessBuilder("sh", "-c", "kill -" + signal + " " + process.pid()).start().waitFor();
    }

    void destroy() {
        process.destroyForcibly().onExit().join();
    }

    boolean hasStarted() {
        return started > 0;
    }

    boolean diedByItself() {
        return !process.isAlive() && signalled == 0;
    }

    /** Whether nothing that was played has kept it from answering since then. */
    boolean worksSince(long time) {
        return hasStarted() && Math.max(started, thawed) < time && signalled == 0 && !isFrozen;
    }

    /** What has happened to it so far. */
    Life life() {
        long now = System.currentTimeMillis();
        long end = exited == 0 ? now : exited;
        return new Life(node, release, When.between(launched, hasStarted() ? started : end),
            signalled == 0 ? null : When.between(signalled, end), List.copyOf(signals));
    }
}
