package kraftaudit.replay.copy.traces;

import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/**
 * The static voters of one epoch: the value of controller.quorum.voters with which its leader's process started.
 *
 * @param ids    ascending
 * @param source the file or record that has them, as a phrase
 */
public record StaticList(List<Integer> ids, Basis basis, String source) {
    public StaticList {
        ids = ids.stream().distinct().sorted().toList();
    }

    /** What shows the list. */
    public enum Basis {
        ELECTION,
        /** The leader's own text log or quorum-state. */
        LEADER,
        /** The leader's quorum-state, which a restart may have rewritten with a newer list. */
        LAST_START,
        /** The option --static-voters. */
        OPERATOR
    }

    /** Whether two lists of voters have majorities that share no node. An empty list has no majority. */
    public static boolean canElectApart(Collection<Integer> one, Collection<Integer> other) {
        int needed = one.size() / 2 + 1 + other.size() / 2 + 1;
        return !one.isEmpty() && !other.isEmpty() && needed <= Stream.concat(one.stream(), other.stream()).distinct().count();
    }
}
