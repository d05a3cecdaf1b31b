package kraftaudit.audit.verdict.table;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import kraftaudit.audit.facts.voters.Standing;
import kraftaudit.audit.rules.ClusterReport;
import kraftaudit.replay.Branch;
import kraftaudit.replay.quorum.QuorumAnswer;
import kraftaudit.replay.quorum.QuorumHistory;
import kraftaudit.replay.quorum.watermark.Certainty;
import kraftaudit.replay.quorum.watermark.Outside;
import kraftaudit.replay.quorum.watermark.VoterAnswer;

/**
 * What {@code --at} selects. At one time, each branch has a high watermark of its own.
 *
 * @param highWatermark that of the main branch; empty for all
 * @param then          the answers of the branches, if a time was asked for
 */
public record AskedFor(OptionalLong highWatermark, List<QuorumAnswer> then, OptionalLong time) {
    public static final AskedFor ALL = new AskedFor(OptionalLong.empty(), List.of(), OptionalLong.empty());

    /** @param highWatermark where the main branch ended then, or one within the gap that has the time */
    public static AskedFor time(ClusterReport generation, long time, long highWatermark) throws IOException {
        List<QuorumAnswer> then = QuorumHistory.of(generation.analysis().quorum()).atTime(time);
        Branch main = generation.cluster().main().orElseThrow();
        Optional<QuorumAnswer> onMain = then.stream().filter(answer -> answer.isOn(main)).findFirst();
        Optional<Outside> outside = onMain.flatMap(QuorumAnswer::outside);
        if (outside.isEmpty()) {
            return new AskedFor(OptionalLong.of(onMain.map(answer -> answer.highWatermark().atMost()).orElse(highWatermark)),
                then, OptionalLong.of(time));
        }
        boolean hasRow = outside.get() == Outside.GAP && !main.held().gaps().isEmpty();
        return new AskedFor(OptionalLong.of(hasRow ? highWatermark : -1), then, OptionalLong.of(time));
    }

    /** The answers of a cluster for the time, for the high watermark, or else for the present. */
    public List<QuorumAnswer> answers(ClusterReport report) {
        if (!then.isEmpty()) {
            return then.stream().filter(answer -> answer.branch().filter(report.cluster().branches()::contains).isPresent())
                .toList();
        }
        QuorumHistory history = QuorumHistory.of(report.analysis().quorum());
        return highWatermark.isPresent() ? history.atHighWatermark(highWatermark.getAsLong()) : List.of(history.present());
    }

    /** Where the time lies, if the main branch has no record of it. */
    public Optional<Outside> outside() {
        return then.stream().flatMap(answer -> answer.outside().stream()).findFirst();
    }

    /** Whether it is a time to which no high watermark of the main branch belongs. */
    public boolean isBeyondRows() {
        return highWatermark.equals(OptionalLong.of(-1));
    }

    public Optional<QuorumAnswer> thenOn(Branch branch) {
        return then.stream().filter(answer -> answer.isOn(branch) && answer.outside().isEmpty()).findFirst();
    }

    /** Empty for all, also of a lost branch whose change was in progress then. -1 for a branch without an answer then. */
    public OptionalLong on(Branch branch) {
        if (then.isEmpty() || branch.isMain()) {
            return highWatermark;
        }
        boolean inProgress = then.stream()
            .filter(answer -> branch.forkOffset().equals(OptionalLong.of(answer.highWatermark().logEnd())))
            .anyMatch(answer -> answer.change().filter(change -> change.state() == QuorumAnswer.Change.State.LOST).isPresent());
        return inProgress ? OptionalLong.empty()
            : OptionalLong.of(thenOn(branch).map(answer -> answer.highWatermark().atMost()).orElse(-1L));
    }

    public boolean includes(QuorumRow row) {
        return row.facts().map(facts -> on(facts.voters().branch())).orElse(highWatermark).stream().allMatch(row::holds);
    }

    /** The rows of the main branch that it selects. */
    public List<QuorumRow> rows(QuorumTable table) {
        if (!isBeyondRows()) {
            return table.rows().stream().filter(this::includes).toList();
        }
        return List.of(switch (outside().orElseThrow()) {
            case BEFORE -> QuorumRow.outsideLog(QuorumRow.Place.BEFORE_LOG).endingAt(
                table.rows().stream().mapToLong(QuorumRow::from).filter(time -> time >= 0).findFirst().orElse(-1));
            case GAP, UNDONE -> QuorumRow.outsideLog(QuorumRow.Place.GAP);
            case AFTER -> QuorumRow.outsideLog(QuorumRow.Place.AFTER_LOG)
                .beginningAt(table.rows().getLast().until());
        });
    }

    /** Voters that were committed in the end need not have been so at the time. */
    public Standing standing(QuorumRow row) {
        boolean dependsOnTime = row.standing() == Standing.COMMITTED || row.standing() == Standing.UNDECIDED;
        return dependsOnTime ? standing(row.facts().orElseThrow().voters()) : row.standing();
    }

    public Standing standing(VoterAnswer answer) {
        if (outside().isPresent() && answer.branch().isMain()) {
            return Standing.NOT_EXAMINED;
        }
        boolean isChanging = thenOn(answer.branch()).filter(own -> own.certainty() == Certainty.CHANGING).isPresent();
        return isChanging ? Standing.CHANGING : Standing.of(answer);
    }
}
