package kraftaudit.audit.print;

import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.function.Supplier;

/**
 * The zone in which one run of a command reads and shows times. It holds for the thread that does the work and for the threads
 * that it starts. Everywhere else times are UTC.
 */
public final class Zone {
    private static final InheritableThreadLocal<Zone> OPEN = new InheritableThreadLocal<>();

    private final Zone outer = OPEN.get();
    private volatile ZoneId id;

    private Zone(ZoneId id) {
        this.id = id;
    }

    /** Does some work with times in a zone. */
    public static <T> T within(ZoneId id, Supplier<T> work) {
        Zone zone = new Zone(id);
        OPEN.set(zone);
        try {
            return work.get();
        } finally {
            // A thread of a pool may have inherited it.
            zone.id = ZoneOffset.UTC;
            OPEN.set(zone.outer);
        }
    }

    /** Sets the zone of a thread that outlives any one piece of work, as that of the window does. */
    public static void enter(ZoneId id) {
        OPEN.set(new Zone(id));
    }

    /** The zone of this run. */
    public static ZoneId current() {
        Zone zone = OPEN.get();
        return zone == null ? ZoneOffset.UTC : zone.id;
    }
}
