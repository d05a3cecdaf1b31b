package kraftaudit.written;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Long sweeps take a fifth of their inputs, and all of them in the Maven profile {@code sweeps} or with {@code -Dsweep}. */
public final class Sweep {
    private static final int STRIDE = System.getProperty("sweep") == null ? 5 : 1;

    private Sweep() {
    }

    /** Whether all inputs are taken. Only then can a test insist on a rare event. */
    public static boolean takesAll() {
        return STRIDE == 1;
    }

    /** How many of these seeds or rounds to run. */
    public static int of(int count) {
        return count / STRIDE;
    }

    /** Which of these cases to take. The first is always among them. */
    public static <T> List<T> of(List<T> cases) {
        return IntStream.range(0, cases.size()).filter(Sweep::takes).mapToObj(cases::get).toList();
    }

    /** Which of these captures to take. A new one does not change the choice of the others. */
    public static Stream<String> of(Stream<String> namesOrPaths) {
        return namesOrPaths.filter(name -> name.replaceFirst(".*[/\\\\]", "").hashCode() % STRIDE == 0);
    }

    static boolean takes(int index) {
        return index % STRIDE == 0;
    }
}
