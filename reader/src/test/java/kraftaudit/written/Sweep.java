package kraftaudit.written;

import java.util.stream.Stream;

/** Long sweeps take a fifth of their inputs, and all of them in the Maven profile {@code sweeps} or with {@code -Dsweep}. */
public final class Sweep {
    private static final int STRIDE = System.getProperty("sweep") == null ? 5 : 1;

    private Sweep() {
    }

    /** How many of these seeds or rounds to run. */
    public static int of(int count) {
        return count / STRIDE;
    }

    /** Which of these captures to take. A new one does not change the choice of the others. */
    public static Stream<String> of(Stream<String> namesOrPaths) {
        return namesOrPaths.filter(name -> name.replaceFirst(".*[/\\\\]", "").hashCode() % STRIDE == 0);
    }
}
