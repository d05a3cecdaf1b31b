package kraftaudit.audit.rules;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import kraftaudit.audit.English;
import kraftaudit.audit.advice.Action;
import kraftaudit.audit.advice.Assessment;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.quorum.Split;
import kraftaudit.audit.words.TimeWords;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.EpochSpan;

/** Tells a directory that is left over from an earlier setup with the same cluster id from one side of a split. */
final class Leftovers {
    private Leftovers() {
    }

    /** Present if one side shares no record with the other, ends before that begins, and only has second disks of its nodes. */
    static Optional<Assessment> of(CaptureHistory cluster, Split split) {
        if (split.offset() > 0) {
            return Optional.empty();
        }
        List<CopyHistory> main = copies(cluster, split.main());
        List<CopyHistory> other = copies(cluster, split.other());
        return of(other, main).or(() -> of(main, other));
    }

    private static Optional<Assessment> of(List<CopyHistory> old, List<CopyHistory> present) {
        long ended = epochs(old).mapToLong(EpochSpan::lastTimestamp).max().orElse(-1);
        long began = epochs(present).mapToLong(EpochSpan::firstTimestamp).min().orElse(-1);
        List<OptionalInt> presentIds = present.stream().map(copy -> copy.id().nodeId()).filter(OptionalInt::isPresent).toList();
        if (ended < 0 || ended >= began || !old.stream().allMatch(copy -> presentIds.contains(copy.id().nodeId()))) {
            return Optional.empty();
        }
        List<Integer> ids = old.stream().map(copy -> copy.id().nodeId().orElseThrow()).toList();
        String names = English.and(old.stream().map(copy -> copy.id().name()).toList());
        String summary = "The metadata log in " + names + " is left over from an earlier setup with the same cluster id.";
        Action hold = Action.of(Action.Type.HOLD, ids, "Never start Kafka from the directory " + names
            + " in this cluster. Keep the directory as long as you may need its topics.");
        Action repeat = Action.of(Action.Type.CHECK, "Repeat the audit without " + names
            + ", to learn about the present cluster.");
        return Optional.of(Assessment.of(Urgency.AT_RISK, Leftovers.class, summary).as(Assessment.Role.CAUSE_OF_ALL).about(ids)
            .because("That log ends at " + TimeWords.second(ended) + ", and the log in the other directories begins at "
                + TimeWords.second(began, ended) + ".")
            .because("The two logs have no record in common. If the cluster was formatted again by mistake, only the old log has "
                + "the original topics.")
            .needs(hold).needs(repeat));
    }

    private static List<CopyHistory> copies(CaptureHistory cluster, Split.Side side) {
        return side.branch().copies().stream().flatMap(name -> cluster.copy(name).stream()).toList();
    }

    private static Stream<EpochSpan> epochs(List<CopyHistory> copies) {
        return copies.stream().flatMap(copy -> copy.epochs().stream());
    }
}
