package kraftaudit.audit.verdict.table;

import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.util.OptionalInt;
import java.util.OptionalLong;
import kraftaudit.audit.answers.ClusterIdSpan;
import kraftaudit.audit.answers.QuorumAt;
import kraftaudit.audit.facts.voters.AnswerWords;
import kraftaudit.replay.Branch;
import kraftaudit.replay.quorum.Committed;
import kraftaudit.replay.quorum.Proviso;
import kraftaudit.replay.quorum.QuorumAnswer;
import kraftaudit.replay.quorum.QuorumAnswer.Leadership;
import kraftaudit.replay.quorum.QuorumHistory;
import kraftaudit.replay.quorum.clusterid.ClusterIdCheck;

/** Turns the answers of {@link QuorumHistory} into the values of the library. */
public final class QuorumAnswers {
    private static final DateTimeFormatter WITH_MILLIS = new DateTimeFormatterBuilder().appendInstant(3).toFormatter();

    private QuorumAnswers() {
    }

    static ClusterIdSpan.Result of(ClusterIdCheck.Result result) {
        return ClusterIdSpan.Result.valueOf(result.name());
    }

    /** The answer as a value without references to the history, for the library and for JSON. */
    public static QuorumAt at(QuorumAnswer answer) {
        Committed committed = answer.committed();
        QuorumAnswer.HighWatermark range = answer.highWatermark();
        boolean hasRange = answer.branch().isPresent() && answer.outside().isEmpty();
        return new QuorumAt(answer.branch().stream().allMatch(Branch::isMain),
            answer.branch().stream().flatMap(branch -> branch.holders().stream()).sorted().toList(), answer.certainty().name(),
            committed.voters(), committed.candidates(), committed.timeBasis().map(Enum::name), answer.currentVoters(),
            answer.change().map(change -> change.state().name()),
            answer.leader().map(Leadership::id).orElse(OptionalInt.empty()),
            answer.leader().stream().mapToInt(Leadership::epoch).findFirst(),
            hasRange ? OptionalLong.of(range.atLeast()) : OptionalLong.empty(),
            hasRange ? OptionalLong.of(range.atMost()) : OptionalLong.empty(),
            of(answer.clusterIdCheck()), AnswerWords.withReason(answer),
            range.restsOn().map(bound -> bound.restsOn().name()),
            committed.proviso(Proviso.AsOf.class).map(last -> WITH_MILLIS.format(Instant.ofEpochMilli(last.time()))),
            hasRange ? OptionalLong.of(range.estimate()) : OptionalLong.empty());
    }
}
