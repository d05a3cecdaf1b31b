package kraftaudit.gui.explore;

import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.lineage.Generations;
import kraftaudit.audit.verdict.table.QuorumWords;
import kraftaudit.reader.capture.SystemReason;
import kraftaudit.replay.Branch;
import kraftaudit.replay.lineage.Break;
import kraftaudit.replay.quorum.QuorumAnswer;
import kraftaudit.replay.quorum.QuorumHistory;

/**
 * What {@code voters --at} answers for a moment. Every pane takes the committed voters and the high watermark from here.
 *
 * @param generation the log that was in use then, which a restore may have replaced since
 * @param answers    one for each branch, the main one first
 * @param otherwise  a sentence on why there is no answer; empty while it is being read
 */
public record MomentAnswer(SelectedMoment moment, Analysis generation, List<QuorumAnswer> answers, String otherwise) {
    /** For a time, this reads the log, so it is not for the window's thread. */
    public static MomentAnswer of(SelectedMoment moment, Analysis shown) {
        return switch (moment) {
            case SelectedMoment.Time time -> {
                Analysis then = Generations.analysisOf(shown.lineage().inUseAt(time.millis()), shown);
                try {
                    yield new MomentAnswer(moment, then, QuorumHistory.of(then.quorum()).atTime(time.millis()),
                        "The records of that time were lost.");
                } catch (IOException gone) {
                    yield new MomentAnswer(moment, then, List.of(), "The log cannot be read any more: " + SystemReason.of(gone));
                }
            }
            case SelectedMoment.HighWatermark asked -> {
                Optional<Analysis> log = logOf(asked, shown);
                if (log.isEmpty()) {
                    yield new MomentAnswer(moment, shown, List.of(), "No copy of that log was given.");
                }
                Analysis then = log.get();
                yield new MomentAnswer(moment, then, QuorumHistory.of(then.quorum()).atHighWatermark(asked.value()),
                    QuorumWords.noHighWatermark(then.quorum(), asked.value()));
            }
            case SelectedMoment.End _ -> new MomentAnswer(moment, shown, List.of(QuorumHistory.of(shown.quorum()).present()), "");
        };
    }

    /** Up to the fork of the log that is shown, an earlier log can have more of the same records. */
    private static Optional<Analysis> logOf(SelectedMoment.HighWatermark asked, Analysis shown) {
        OtherLogs logs = new OtherLogs(shown);
        return asked.generation().isEmpty() && logs.isCommonPast(asked.value())
            ? Optional.of(Generations.reaching(asked.value(), shown).getFirst()) : logs.logOf(asked);
    }

    /** Stands for the answer while it is being read. */
    public static MomentAnswer awaited(SelectedMoment moment, Analysis shown) {
        return new MomentAnswer(moment, shown, List.of(), "");
    }

    /** The answer in a branch, or else the first one. Empty if no copy has the records of the moment. */
    public Optional<QuorumAnswer> on(Optional<Branch> branch) {
        return answers.stream().filter(answer -> answer.branch().isPresent() && answer.outside().isEmpty())
            .max(Comparator.comparing(answer -> answer.branch().equals(branch)));
    }

    /** Names the branch of an answer, after a space. It is empty if only the main one has any. */
    public String whose(QuorumAnswer answer) {
        return answer.branch().filter(branch -> answers.size() > 1 || !branch.isMain())
            .map(branch -> " " + QuorumWords.whose(generation.cluster(), branch)).orElse("");
    }

    /** The restore or wipe that has undone this moment since. */
    public Optional<Break> undoneBy() {
        return generation.lineage().breaks().stream().filter(event -> moment instanceof SelectedMoment.Time time
            && event.kind().isSuccession() && event.undoneTime().first() < time.millis() && time.millis() < event.time())
            .findFirst();
    }
}
