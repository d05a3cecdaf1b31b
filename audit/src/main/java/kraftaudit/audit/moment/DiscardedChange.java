package kraftaudit.audit.moment;

import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;

/**
 * A voter change that the quorum went on without. The metadata log may have no trace of it, or leave it undecided.
 *
 * @param epoch   empty if that is unknown, like {@code written}
 * @param voters  ids of the voters that it asked for
 */
public record DiscardedChange(long offset, OptionalInt epoch, OptionalLong written, List<Integer> voters) {
    public DiscardedChange {
        voters = List.copyOf(voters);
    }
}
