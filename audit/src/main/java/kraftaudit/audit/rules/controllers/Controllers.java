package kraftaudit.audit.rules.controllers;

import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeSet;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.replay.Branch;
import kraftaudit.replay.account.nodes.CauseKind;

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

    /** The times at which the process of any node is known to have been gone or frozen, the earliest first. */
    public static List<Outage> downtimes(Analysis analysis, int node) {
        return new Outages(analysis, node, new TreeSet<>()).until(analysis.last().timestamp()).stream()
            .filter(outage -> outage.type() == Outage.Type.DOWN
                || outage.type() == Outage.Type.UNREACHABLE && outage.cause() == CauseKind.FROZEN)
            .sorted(Comparator.comparingLong(Outage::from)).toList();
    }
}
