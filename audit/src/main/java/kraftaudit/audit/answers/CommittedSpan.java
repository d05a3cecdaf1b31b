package kraftaudit.audit.answers;

import java.util.List;

/**
 * High watermarks at which the committed voters are known and the same. Both bounds are inclusive.
 *
 * @param voters node ids, ascending
 */
public record CommittedSpan(long first, long last, List<Integer> voters) {
    public CommittedSpan {
        voters = List.copyOf(voters);
    }
}
