package kraftaudit.replay.raft;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongConsumer;
import org.apache.kafka.raft.RaftMessage;
import org.apache.kafka.raft.RaftMessageQueue;

/** The messages that wait for a Raft client. Instead of blocking, it asks for the next poll after a time. */
final class Inbox implements RaftMessageQueue {
    static final long LONGEST_WAIT_MS = 500;

    private final Deque<QueueEntry> entries = new ArrayDeque<>();
    private final LongConsumer pollIn;

    private record Waiting(RaftMessage message, CompletableFuture<RaftMessage> future) implements QueueEntry {
    }

    Inbox(LongConsumer pollIn) {
        this.pollIn = pollIn;
    }

    @Override
    public Optional<QueueEntry> poll(long timeout) {
        pollIn.accept(entries.isEmpty() ? Math.max(1, Math.min(timeout, LONGEST_WAIT_MS)) : 0);
        return Optional.ofNullable(entries.poll());
    }

    @Override
    public CompletionStage<RaftMessage> add(RaftMessage message) {
        Waiting entry = new Waiting(message, new CompletableFuture<>());
        entries.add(entry);
        wakeup();
        return entry.future();
    }

    @Override
    public boolean isEmpty() {
        return entries.isEmpty();
    }

    @Override
    public void wakeup() {
        pollIn.accept(0);
    }
}
