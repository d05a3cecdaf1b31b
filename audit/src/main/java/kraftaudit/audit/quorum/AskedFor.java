package kraftaudit.audit.quorum;

import java.util.List;
import java.util.OptionalLong;
import kraftaudit.audit.quorum.rows.QuorumRow;
import kraftaudit.audit.watermarks.AnswerThen;
import kraftaudit.replay.Branch;

/**
 * What {@code --at} selects. At one time, each branch has a high watermark of its own.
 *
 * @param highWatermark that of the main branch; empty for all
 * @param then          the answers of the branches, if a time was asked for
 */
public record AskedFor(OptionalLong highWatermark, List<AnswerThen> then) {
    public static final AskedFor ALL = new AskedFor(OptionalLong.empty(), List.of());

    /** Empty for all, and -1 for a branch that had no high watermark of its own at that time. */
    public OptionalLong on(Branch branch) {
        if (then.isEmpty() || branch.isMain()) {
            return highWatermark;
        }
        return OptionalLong.of(then.stream().filter(answer -> answer.latest().branch() == branch).mapToLong(AnswerThen::atMost)
            .findFirst().orElse(-1));
    }

    public boolean includes(QuorumRow row) {
        return row.facts().map(facts -> on(facts.voters().branch())).orElse(highWatermark).stream().allMatch(row::holds);
    }
}
