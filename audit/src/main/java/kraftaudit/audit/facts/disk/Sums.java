package kraftaudit.audit.facts.disk;

/** Operators write the largest number for "no limit", so sums of settings must not overflow. */
final class Sums {
    private Sums() {
    }

    /** Of two numbers that are not negative. */
    static long add(long first, long second) {
        long sum = first + second;
        return sum < 0 ? Long.MAX_VALUE : sum;
    }
}
