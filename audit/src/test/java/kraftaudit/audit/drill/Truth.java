package kraftaudit.audit.drill;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import tools.jackson.databind.ObjectMapper;

/**
 * What had been done to a cluster when it was captured for the benchmark of causes.
 *
 * @param faults  in order
 * @param stopped a node for each time that it was asked to stop, also for routine work
 * @param hung    a node for each time that it was killed because its shutdown did not end
 */
record Truth(String release, String layout, List<Injected> faults, List<Integer> stopped, List<Integer> hung) {
    static final String FILE = "truth.json";

    static Truth of(Path capture) throws IOException {
        return new ObjectMapper().readValue(capture.resolve(FILE).toFile(), Truth.class);
    }

    /** The faults that have not been cured. */
    List<Injected> lasting() {
        return faults.stream().filter(Injected::lasts).toList();
    }

    /**
     * A fault that struck at some time between two moments, in milliseconds since 1970. They are equal if it was sudden.
     *
     * @param kind  the right {@code causeKind}
     * @param nodes the right {@code causeNodes}; empty if the fault is at no single node
     */
    record Injected(String fault, String kind, List<Integer> nodes, long earliest, long latest, boolean lasts) {
        Injected cured() {
            return new Injected(fault, kind, nodes, earliest, latest, false);
        }

        @Override
        public String toString() {
            return fault + " " + kind + nodes + " " + Instant.ofEpochMilli(earliest)
                + (latest > earliest ? " +" + (latest - earliest) / 1000 + " s" : "") + (lasts ? " lasts" : " cured");
        }
    }
}
