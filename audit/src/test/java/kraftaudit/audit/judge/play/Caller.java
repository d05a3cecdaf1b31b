package kraftaudit.audit.judge.play;

import java.io.IOException;
import java.net.ConnectException;
import java.nio.BufferUnderflowException;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.function.LongConsumer;
import kraftaudit.audit.drill.Wire;
import org.apache.kafka.common.protocol.ApiMessage;

/** Sends requests straight to one port, each on a free connection, so that one that hangs does not delay the next. */
final class Caller implements AutoCloseable {
    /** The default request timeout of Kafka's clients. */
    private static final int TIMEOUT_MS = 30_000;

    sealed interface Reply<T> {}

    record Answered<T>(T response) implements Reply<T> {}

    /** Nothing listens on the port. */
    record Down<T>() implements Reply<T> {}

    /** The request was sent, and the connection broke or timed out. */
    record Broken<T>() implements Reply<T> {}

    /** The request was not sent, because all connections still wait for an answer. */
    record Busy<T>() implements Reply<T> {}

    private final int port;
    private final Semaphore free;
    private final LongConsumer onAnswer;
    private final Queue<Wire> idle = new ConcurrentLinkedQueue<>();

    /** @param onAnswer is told when the request was sent */
    Caller(int port, int connections, LongConsumer onAnswer) {
        this.port = port;
        this.onAnswer = onAnswer;
        free = new Semaphore(connections);
    }

    <T extends ApiMessage> Reply<T> ask(ApiMessage request, int version, T response) {
        if (!free.tryAcquire()) {
            return new Busy<>();
        }
        long sent = System.currentTimeMillis();
        Wire wire = idle.poll();
        try {
            wire = wire == null ? new Wire(port, TIMEOUT_MS) : wire;
            wire.ask(request, version, response);
            idle.add(wire);
            onAnswer.accept(sent);
            return new Answered<>(response);
        } catch (ConnectException _) {
            return new Down<>();
        } catch (IOException | BufferUnderflowException _) {
            // The other connections are to the same process.
            if (wire != null) {
                idle.add(wire);
            }
            close();
            return new Broken<>();
        } finally {
            free.release();
        }
    }

    @Override
    public void close() {
        for (Wire wire = idle.poll(); wire != null; wire = idle.poll()) {
            try {
                wire.close();
            } catch (IOException _) {
                // It is broken already.
            }
        }
    }
}
