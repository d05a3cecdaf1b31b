package kraftaudit.audit.drill;

import java.util.List;

/**
 * What had been done to a cluster when it was captured for the benchmark of causes.
 *
 * @param faults  in order
 * @param stopped the nodes that were asked to stop at some time, also for routine work
 * @param killed  the nodes that were killed at some time, also because they hung
 */
record Truth(String release, String layout, Phase phase, List<Injected> faults, List<Integer> stopped, List<Integer> killed) {
    static final String FILE = "truth.json";

    enum Phase { HEALTHY, DURING, DURING_BOTH, AFTER }

    /** The faults that have not been cured. */
    List<Injected> lasting() {
        int count = switch (phase) {
            case HEALTHY, AFTER -> 0;
            case DURING -> 1;
            case DURING_BOTH -> 2;
        };
        return faults.subList(faults.size() - count, faults.size());
    }

    /**
     * @param kind  the right {@code causeKind}
     * @param nodes the right {@code causeNodes}; empty if the fault is at no single node
     */
    record Injected(String fault, String kind, List<Integer> nodes, String time) {
    }
}
