package kraftaudit.reader.threads;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RelayTest {
    private final List<Integer> received = new ArrayList<>();
    private int next;

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 20_000})
    void everyItemArrivesOnceAndInOrder(int count) {
        Relay.<Integer>run(load -> load.add(next++) && next < count, received::add);
        assertEquals(IntStream.range(0, count).boxed().toList(), received);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aFailureOnEitherThreadEndsAnEndlessSource(boolean onCaller) {
        Thread caller = Thread.currentThread();
        Runnable fail = () -> {
            if (onCaller == caller.equals(Thread.currentThread())) {
                throw new IllegalStateException();
            }
        };
        Runnable pass = Thread::yield;
        assertThrows(IllegalStateException.class, () -> Relay.run(load -> load.add(next++ < 100 ? pass : fail), Runnable::run));
    }

    @Test
    void aSourceThatFailedIsNotAskedAgain() {
        assertThrows(ArithmeticException.class, () -> Relay.<Integer>run(load -> load.add(1 / (1000 - ++next)), received::add));
        assertEquals(1000, next);
    }

    @Test
    void anInterruptCancels() {
        Thread.currentThread().interrupt();
        try {
            assertThrows(CancellationException.class, () -> Relay.<Integer>run(load -> true, received::add));
        } finally {
            Thread.interrupted();
        }
    }
}
