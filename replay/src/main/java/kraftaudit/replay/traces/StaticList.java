package kraftaudit.replay.traces;

import java.util.List;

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
}
