package kraftaudit.audit.aged;

import java.util.List;
import java.util.Locale;

/** What a seed stands for. Any six consecutive seeds have each release once with a static and once with a dynamic quorum. */
record Scenario(long seed, Fault fault) {
    static final List<String> RELEASES = List.of("3.9.1", "4.0.0", "4.4.0");

    enum Fault {
        NONE,
        /** The leader appends a removal while its followers are down, and they take over without it. */
        LOST,
        /** All log directories are formatted again, with the same cluster id. */
        WIPED,
        /** One voter is formatted with {@code --standalone}, and leads a quorum of its own. */
        SPLIT,
        /** One byte of a follower's active segment changes. */
        DAMAGED,
        /** A voter gets a new disk, without being removed and added again. */
        DISK
    }

    /** Reads {@code 7} or {@code 7-lost}. */
    static Scenario parse(String text) {
        String[] parts = text.toUpperCase(Locale.ROOT).split("-");
        return new Scenario(Long.parseLong(parts[0]), parts.length == 1 ? Fault.NONE : Fault.valueOf(parts[1]));
    }

    String release() {
        return RELEASES.get((int) (seed % RELEASES.size()));
    }

    /** Some faults need a dynamic quorum. */
    boolean dynamic() {
        return seed % 2 == 1 || List.of(Fault.LOST, Fault.SPLIT, Fault.DISK).contains(fault);
    }

    String name() {
        String kind = fault == Fault.NONE ? "healthy" : fault.name().toLowerCase(Locale.ROOT);
        return seed + "-" + release() + (dynamic() ? "-dynamic-" : "-static-") + kind;
    }
}
