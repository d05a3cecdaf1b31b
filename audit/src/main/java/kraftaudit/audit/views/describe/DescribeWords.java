package kraftaudit.audit.views.describe;

import java.util.stream.Collectors;
import kraftaudit.audit.facts.lineage.BreakWords;
import kraftaudit.audit.facts.voters.AnswerWords;
import kraftaudit.audit.facts.voters.ProvisoWords;
import kraftaudit.audit.facts.voters.Standing;
import kraftaudit.replay.VoterSpan;
import kraftaudit.replay.copy.Cause;
import kraftaudit.replay.lineage.Break;
import kraftaudit.replay.quorum.describe.NodeState;
import kraftaudit.replay.quorum.describe.Reason;
import kraftaudit.replay.quorum.describe.Remark;

/** The words for the reasons, remarks and roles of a description. Each clause has no full stop. */
final class DescribeWords {
    private DescribeWords() {
    }

    static String clause(Reason reason) {
        return switch (reason) {
            case Reason.Plain plain -> clause(plain);
            case Reason.Replaced(Break by) -> "this log ended with " + BreakWords.name(by);
            case Reason.LogInDoubt doubt -> AnswerWords.reason(doubt.present());
            case Reason.NotExamined outside -> Standing.NOT_EXAMINED.word() + ": " + ProvisoWords.why(outside.where());
            case Reason.EpochNotExposed(int epoch, long offset, boolean isFinal) -> "nothing proves that the high watermark "
                + "passed the first record of epoch " + epoch + ", at offset " + offset
                + (isFinal ? ", although that record can no longer be lost" : "");
            case Reason.EpochWithoutRecord(int epoch) -> "a leader of epoch " + epoch
                + " was elected, and no record of that epoch on this branch shows its high watermark";
            case Reason.BeyondCopies(long highWatermark) -> "no copy reaches high watermark " + highWatermark;
            case Reason.OfSpan of -> of.span().map(VoterSpan::why).orElse("");
            case Reason.Written(Cause cause) -> named(cause);
            case Reason.NoVotersRecord(long upTo) -> "no copy holds a voters record at or below " + upTo;
        };
    }

    private static String clause(Reason.Plain reason) {
        return switch (reason) {
            case NO_LEADER_NAMED -> "no record and no quorum-state names a leader";
            case NO_WORKING_LEADER -> "Kafka lists none without a working leader, and the log shows none at that time";
            case JUST_ELECTED -> "the leader had just been elected, and nothing shows that it knew its high watermark yet";
            case CLOCKS_DIFFER -> "the nodes' clocks differ, and a change was written then";
            case LOST_LATER -> "a change that was lost later";
        };
    }

    private static String named(Cause cause) {
        return switch (cause.kind()) {
            case CHECKPOINT -> "the checkpoint that ends at " + (cause.offset() + 1);
            case ZERO_CHECKPOINT -> "the zero checkpoint of " + cause.copy();
            default -> "the voters record at " + cause.offset();
        };
    }

    /** All remarks about a node; empty if there is none. */
    static String note(NodeState node) {
        return node.remarks().stream().map(DescribeWords::remark).collect(Collectors.joining("; "));
    }

    private static String remark(Remark remark) {
        return switch (remark) {
            case Remark.Plain.ONLY_COMMITTED -> "neither an appended voter nor an observer";
            case Remark.Plain.NOT_COPIED -> "not copied";
            case Remark.Plain.BROKER_NOT_COPIED -> "a registered broker, not copied";
            case Remark.Plain.LEADS_AS_OBSERVER -> "leads without being an appended voter";
            case Remark.SeveralCopies copies -> "several copies have its id: " + String.join(", ", copies.names());
            case Remark.Diverges(long offset, long end) -> "its log diverges at offset " + offset + " and ends at " + end;
            case Remark.Damaged(long offset) -> "its log is damaged at offset " + offset;
        };
    }

    /** As {@code kafka-metadata-quorum describe --replication} spells it. */
    static String role(NodeState node) {
        return switch (node.role()) {
            case LEADER -> "Leader";
            case FOLLOWER -> "Follower";
            case OBSERVER -> "Observer";
            case COMMITTED_ONLY -> "Committed";
        };
    }
}
