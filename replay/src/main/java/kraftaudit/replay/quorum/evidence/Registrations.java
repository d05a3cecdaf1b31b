package kraftaudit.replay.quorum.evidence;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import kraftaudit.reader.event.Endpoint;
import kraftaudit.reader.event.RecordAt;
import kraftaudit.reader.event.VersionRange;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;

/**
 * The registrations of controllers and brokers on a branch. If records are missing, the next checkpoint supplies those
 * that the log does not show.
 *
 * @param all     in the order of their records, including those that were replaced or removed
 * @param current those in force at the end of the log
 * @param isComplete whether the state is known up to the end of the log
 */
public record Registrations(List<Registration> all, List<Registration> current, boolean isComplete) {
    private static final Registrations UNKNOWN = new Registrations(List.of(), List.of(), false);

    /** Until the end of the log. */
    static final long OPEN = Long.MAX_VALUE;

    /**
     * One registration.
     *
     * @param controller whether it is a controller's; otherwise it is a broker's
     * @param copy       the copy that holds its record
     * @param at         its record
     * @param logged     whether the record is in the log; otherwise it is in the checkpoint that ends after {@code from}
     * @param from       log offset from which it counts
     * @param to         offset of the record that replaces or removes it, or of the first missing one that may have;
     *                   {@link #OPEN} if there is none
     */
    public record Registration(boolean controller, int node, String copy, RecordAt at, boolean logged, long from, long to,
        List<Endpoint> endpoints, Map<String, VersionRange> features) {
        /** Whether it is in force at the end of the log. */
        public boolean current() {
            return to == OPEN;
        }

        Registration until(long offset) {
            return new Registration(controller, node, copy, at, logged, from, offset, endpoints, features);
        }
    }

    /** The registration of a controller in force at the end of the log. */
    public Optional<Registration> controller(int id) {
        return current.stream().filter(r -> r.controller() && r.node() == id).findFirst();
    }

    /** The registrations on a branch. */
    public static Registrations of(CaptureHistory cluster, Branch branch) {
        Registry registry = Registry.of(cluster, branch).advance(Long.MAX_VALUE);
        if (!registry.isComplete()) {
            return UNKNOWN;
        }
        List<Registration> all = registry.registrations();
        return new Registrations(all, all.stream().filter(Registration::current).toList(), true);
    }

    /** Those of the main branch; none without a log. They are found once. */
    public static Registrations of(QuorumEvidence quorum) {
        return quorum.derived(Registrations.class,
                self -> self.cluster().main().map(main -> of(self.cluster(), main)).orElse(UNKNOWN));
    }
}
