package kraftaudit.replay.account;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.replay.account.facts.Fault;
import kraftaudit.replay.account.nodes.Interval;
import kraftaudit.replay.account.nodes.TimeIndex;

/** Finds the faults of a node, or of a time, without a search through a whole week. */
final class FaultIndex {
    private final List<Fault> all;
    private final TimeIndex<Fault> byTime = new TimeIndex<>();

    /** @param all in the order of time */
    FaultIndex(List<Fault> all) {
        this.all = all;
        all.forEach(fault -> byTime.add(fault, fault.span().core()));
    }

    List<Fault> all() {
        return all;
    }

    /** In the order of time. */
    Stream<Fault> during(Interval time) {
        return byTime.near(time).filter(fault -> fault.span().core().overlaps(time));
    }

    /** The last one of a node that had begun by the end of a period, and was not over before it. */
    Optional<Fault> last(int node, Interval time) {
        return during(time).filter(fault -> fault.isOf(node)).reduce((_, later) -> later);
    }
}
