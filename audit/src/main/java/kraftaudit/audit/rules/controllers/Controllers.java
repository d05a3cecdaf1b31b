package kraftaudit.audit.rules.controllers;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.replay.Branch;

/**
 * What the controllers of a cluster did until the files end.
 *
 * @param sides the main branch first, and then the other sides of a split
 */
public record Controllers(List<Side> sides) {
    /**
     * One quorum.
     *
     * @param states by node id, each in the order of time. A controller belongs to one side only
     */
    public record Side(Branch branch, List<Leadership> leaders, SortedMap<Integer, List<ControllerState>> states) {
        /** The same, with two periods for a term that spans a time. */
        public Side dividedAt(long time) {
            return new Side(branch, leaders.stream().flatMap(period -> period.dividedAt(time).stream()).toList(), states);
        }
    }

    /**
     * @param apart the controllers on each side of a split, except for the main branch
     * @throws IOException if a file can no longer be read
     */
    public static Controllers of(Analysis analysis, List<Map.Entry<Branch, List<Integer>>> apart) throws IOException {
        return new Controllers(analysis.cluster().main().isEmpty() ? List.of() : new SideFinder(analysis).sides(apart));
    }
}
