package kraftaudit.written;

/**
 * Samples generated cases: a fifth by default, and all of them in the Maven profile {@code sweeps} or with {@code -Dsweep}.
 * A case that somebody wrote down or captured always runs. Only the variants that are generated from it are sampled.
 */
public final class Sweep {
    private static final int STRIDE = System.getProperty("sweep") == null ? 5 : 1;

    private Sweep() {
    }

    /** Whether all cases are generated. Only then can a test insist on a rare event. */
    public static boolean takesAll() {
        return STRIDE == 1;
    }

    /** Whether a campaign asks for more cases than CI has time for, with {@code -Dsweep=whole}. */
    public static boolean isCampaign() {
        return "whole".equals(System.getProperty("sweep"));
    }

    /** How many of these seeds or rounds to run. */
    public static int of(int count) {
        return count / STRIDE;
    }

    /** Whether to generate the cases for a capture's name or a number. A new key does not change the choice of the others. */
    public static boolean takes(Object key) {
        return key.toString().hashCode() % STRIDE == 0;
    }
}
