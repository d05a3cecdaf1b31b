package kraftaudit.audit.start;

import java.util.List;
import java.util.stream.Stream;
import kraftaudit.audit.English;
import kraftaudit.audit.Severity;
import kraftaudit.audit.Where;
import kraftaudit.audit.replicas.BrokerCopy;

/**
 * Something that keeps a node from starting, makes its start harmful, or stands in the way of an upgrade.
 *
 * @param rule id of the rule that reports it
 * @param node -1 if it is about the cluster
 * @param what a clause
 */
public record Problem(String rule, Effect effect, int node, Where where, String what, List<Step> fix) {

    public Problem {
        fix = List.copyOf(fix);
    }

    /** The worst comes first. */
    public enum Effect {
        /** The start takes committed messages from a partition. */
        LOSES,
        /** The start can do harm. */
        ENDANGERS,
        LOST,
        REFUSES,
        /** The node runs, and something does not work. */
        BROKEN,
        AT_RISK,
        NOTE;

        public Severity severity() {
            return this == LOSES || this == LOST ? Severity.VIOLATION : this == NOTE ? Severity.NOTE : Severity.IRREGULAR;
        }

        /** Whether the node should stay down until it is fixed. */
        public boolean forbidsStart() {
            return this == LOSES || this == ENDANGERS;
        }
    }

    /**
     * One step of a fix.
     *
     * @param words    whole sentences
     * @param commands to paste into a shell; may be empty
     */
    public record Step(String words, String commands) {
        static Step say(String words) {
            return new Step(words, "");
        }
    }

    static Problem of(String rule, Effect effect, BrokerCopy node, String what, Step... fix) {
        return new Problem(rule, effect, node.id(), Where.copy(node.node().disks().get(0).label()), what, List.of(fix));
    }

    static Problem ofCluster(String rule, Effect effect, String what, Step... fix) {
        return new Problem(rule, effect, -1, Where.nowhere(), what, List.of(fix));
    }

    Problem at(Where other) {
        return new Problem(rule, effect, node, other, what, fix);
    }

    /** Such as {@code orders-0, orders-1 and 7 more}. */
    static String some(Stream<String> names) {
        List<String> all = names.distinct().toList();
        return all.size() <= 3 ? English.and(all) : English.list(all.subList(0, 2)) + " and " + (all.size() - 2) + " more";
    }
}
