package kraftaudit.audit.quorum;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import kraftaudit.audit.analysis.Analysis;
import kraftaudit.audit.lineage.Generations;
import kraftaudit.audit.quorum.rows.QuorumRow;
import kraftaudit.audit.watermarks.AnswerThen;
import kraftaudit.audit.watermarks.Outside;
import kraftaudit.audit.watermarks.Stall;
import kraftaudit.audit.watermarks.Standing;
import kraftaudit.audit.watermarks.VoterAnswer;
import kraftaudit.audit.watermarks.Watermarks;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;

/**
 * What {@code --at} selects. At one time, each branch has a high watermark of its own.
 *
 * @param highWatermark that of the main branch; empty for all
 * @param then          the answers of the branches, if a time was asked for
 * @param outside       where that time lies, if the main branch has no record of it
 */
public record AskedFor(OptionalLong highWatermark, List<AnswerThen> then, Optional<Outside> outside) {
    public static final AskedFor ALL = new AskedFor(OptionalLong.empty(), List.of(), Optional.empty());

    /** @param highWatermark where the main branch ended then, or one within the gap that has the time */
    public static AskedFor time(Analysis generation, long time, long highWatermark) throws IOException {
        if (Generations.isUndone(generation, time)) {
            return new AskedFor(OptionalLong.of(-1), List.of(), Optional.of(Outside.UNDONE));
        }
        CaptureHistory cluster = generation.cluster();
        Branch main = cluster.main().orElseThrow();
        Optional<Outside> outside = new Watermarks(cluster, main).outside(time);
        boolean hasRow = outside.isEmpty() || outside.get() == Outside.GAP && !main.held().gaps().isEmpty();
        List<AnswerThen> then = Watermarks.atTime(cluster, time);
        long reachable = then.stream().flatMap(answer -> answer.stall().stream()).mapToLong(Stall::highWatermark).findFirst()
            .orElse(highWatermark);
        return new AskedFor(OptionalLong.of(hasRow ? reachable : -1), then, outside);
    }

    /** Whether it is a time to which no high watermark of the main branch belongs. */
    public boolean isBeyondRows() {
        return highWatermark.equals(OptionalLong.of(-1));
    }

    public Optional<AnswerThen> thenOn(Branch branch) {
        return then.stream().filter(answer -> answer.latest().branch() == branch).findFirst();
    }

    /** Empty for all, also of a lost branch whose change was in progress then. -1 for a branch without an answer then. */
    public OptionalLong on(Branch branch) {
        if (then.isEmpty() && outside.isEmpty() || branch.isMain()) {
            return highWatermark;
        }
        boolean inProgress = then.stream().flatMap(answer -> answer.pending().stream())
            .anyMatch(pending -> pending.branch() == branch && pending.standing() == Standing.LOST);
        return inProgress ? OptionalLong.empty() : OptionalLong.of(thenOn(branch).map(AnswerThen::atMost).orElse(-1L));
    }

    public boolean includes(QuorumRow row) {
        return row.facts().map(facts -> on(facts.voters().branch())).orElse(highWatermark).stream().allMatch(row::holds);
    }

    /** The rows of the main branch that it selects. */
    public List<QuorumRow> rows(QuorumTable table) {
        if (!isBeyondRows()) {
            return table.rows().stream().filter(this::includes).toList();
        }
        return List.of(switch (outside.orElseThrow()) {
            case BEFORE -> QuorumRow.outsideLog(QuorumRow.Place.BEFORE_LOG).endingAt(
                table.rows().stream().mapToLong(QuorumRow::from).filter(time -> time >= 0).findFirst().orElse(-1));
            case GAP, UNDONE -> QuorumRow.outsideLog(QuorumRow.Place.GAP);
            case AFTER -> QuorumRow.outsideLog(QuorumRow.Place.AFTER_LOG)
                .beginningAt(table.rows().get(table.rows().size() - 1).until());
        });
    }

    /** Voters that were committed in the end need not have been so at the time. */
    public Standing standing(QuorumRow row) {
        return row.standing() != Standing.COMMITTED ? row.standing() : standing(row.facts().orElseThrow().voters());
    }

    public Standing standing(VoterAnswer answer) {
        if (outside.isPresent() && answer.branch().isMain()) {
            return Standing.NOT_EXAMINED;
        }
        return thenOn(answer.branch()).map(AnswerThen::standing).orElse(answer.standing());
    }
}
