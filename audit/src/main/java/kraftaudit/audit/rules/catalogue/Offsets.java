package kraftaudit.audit.rules.catalogue;

/** Ranges of offsets as text for findings. */
final class Offsets {
    private Offsets() {
    }

    /** For example {@code record 8} or {@code records 8 to 11}, both ends inclusive. */
    static String records(long first, long last) {
        return first == last ? "record " + first : "records " + range(first, last);
    }

    /** For example {@code 8} or {@code 8 to 11}, both ends inclusive. */
    static String range(long first, long last) {
        return first == last ? Long.toString(first) : first + " to " + last;
    }
}
