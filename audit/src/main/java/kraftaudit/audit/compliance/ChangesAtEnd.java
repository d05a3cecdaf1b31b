package kraftaudit.audit.compliance;

import java.io.IOException;
import java.util.Collection;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import kraftaudit.audit.answers.Leader;
import kraftaudit.audit.answers.Reconfiguration;
import kraftaudit.audit.quorum.QuorumWords;
import kraftaudit.audit.reconfiguration.Reconfigurations;
import kraftaudit.audit.watermarks.AnswerThen;
import kraftaudit.audit.watermarks.VoterAnswer;
import kraftaudit.audit.watermarks.Watermarks;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.VoterSource;
import kraftaudit.replay.cluster.LogLine;
import kraftaudit.replay.cluster.NodeLog;
import kraftaudit.replay.copy.HeldOffsets;
import kraftaudit.replay.traces.RaftMessage;

/**
 * The signs that the voters at the end of a period were not settled, although no change is open in the copied records.
 *
 * @param answer the voters of the last stretch
 */
record ChangesAtEnd(PeriodEnd end, VoterAnswer answer) {
    private static final NextStep END_LATER = NextStep.of("End the period after that change, or leave out --until.");

    /** Text logs can be newer than the copies. Without --until, the question is about the latest voters. */
    Optional<Judgement> afterLog() {
        if (end.table().period().until().isPresent()) {
            return Optional.empty();
        }
        Stream<LogLine> recorded = changes().filter(change -> change.outcome() == Reconfiguration.Outcome.COMMITTED)
            .filter(change -> change.offset().orElse(-1) >= end.highWatermark()).flatMap(change -> change.line().stream());
        Stream<LogLine> led = nodeLogs().flatMap(node -> node.raftLines().stream())
            .filter(line -> line.message() instanceof RaftMessage.Led later && later.epoch() > end.epoch() && !line.mayBeForged()
                && line.time().utc().orElse(Long.MAX_VALUE) >= end.time() && isOtherList(later.voters()))
            .map(NodeLog.RaftLine::line);
        return Stream.concat(recorded, led).findFirst().map(line -> Judgement.incomplete("A text log shows that the voters "
            + "changed after the last copied record.", NextStep.of("Copy all controllers again.")).shownBy(line.toString()));
    }

    /** A change that is decided today need not have been decided at an earlier time. */
    Optional<Judgement> inProgress() throws IOException {
        if (!answer.votersAreKnown()) {
            return Optional.of(unproven(END_LATER));
        }
        OptionalLong until = end.table().period().lastTime();
        if (until.isPresent() && answer.span().source() == VoterSource.VOTERS_RECORD && !isCommitLogged()
            && Watermarks.atTime(end.analysis().cluster(), until.getAsLong()).stream().anyMatch(AnswerThen::isOpen)) {
            return Optional.of(unproven(NextStep.of("End the period after the next snapshot and add a server.log, which shows "
                + "its time, or give --until as a high watermark.")));
        }
        return changes().filter(change -> change.timestamp().orElse(-1) <= end.time() && isInProgress(change)).findFirst()
            .map(change -> Judgement.incomplete("A further change was in progress at the end: " + OpenChanges.describe(change)
                + ".", END_LATER)).or(this::rollingRestart);
    }

    private Judgement unproven(NextStep step) {
        return Judgement.incomplete("The voters " + QuorumWords.voters(answer.span()) + " were written, but the copies do not "
            + "prove that they were committed by the end of the period.", step);
    }

    private boolean isCommitLogged() {
        return nodeLogs().flatMap(end::loggedBy).anyMatch(line -> line.message() instanceof RaftMessage.Committed commit
            && commit.endOffset() >= answer.span().from() && commit.endOffset() <= end.highWatermark()
            && end.main().held().epochAt(commit.endOffset() - 1).equals(OptionalInt.of(commit.epoch())));
    }

    private boolean isInProgress(Reconfiguration change) {
        boolean isAhead = change.offset().orElse(-1) >= end.highWatermark();
        return switch (change.outcome()) {
            case ABORTED, UNDECIDED -> false;
            case COMMITTED -> isAhead && change.timestamp().isPresent();
            // It is only lost once a later leader has taken over.
            case LOST -> isAhead && change.epoch().stream().allMatch(its -> its >= end.epoch());
        };
    }

    /** A static list changes node by node, and shows in the metadata log only when such a node is elected. */
    Optional<Judgement> rollingRestart() {
        if (answer.span().source() != VoterSource.STATIC) {
            return Optional.empty();
        }
        NextStep step = end.isEndOfLog() ? NextStep.of("Finish the change, and copy all controllers again.") : END_LATER;
        return answer.ids().orElseThrow().stream().filter(node -> followedWithOtherList(node) || isSeenWithOtherList(node))
            .findFirst().map(node -> Judgement.incomplete("A further change was in progress at the end: controller " + node
                + " already ran with another list.", step));
    }

    boolean followedWithOtherList(int node) {
        return end.analysis().textLogs().ofNode(node).stream().flatMap(end::loggedBy).map(NodeLog.RaftLine::message)
            .filter(RaftMessage.Followed.class::isInstance).map(RaftMessage.Followed.class::cast)
            .reduce((earlier, later) -> later).filter(last -> last.epoch() == end.epoch() && isOtherList(last.voters()))
            .isPresent();
    }

    /** Whether the same process led, or was copied, with another list. */
    private boolean isSeenWithOtherList(int node) {
        CaptureHistory cluster = end.analysis().cluster();
        HeldOffsets held = end.main().held();
        LongStream led = changes().filter(change -> change.kind() == Reconfiguration.Kind.STATIC_LIST)
            .filter(change -> isOtherList(change.after())).flatMapToInt(change -> change.epoch().stream())
            .filter(epoch -> Leader.of(cluster, end.main(), epoch).filter(leader -> leader.id() == node).isPresent())
            .mapToLong(epoch -> held.endOfEpoch(epoch, held.endOffset()));
        LongStream copied = cluster.series().of(node).stream().filter(copy -> isOtherList(OpenChanges.storedList(copy)))
            .mapToLong(copy -> copy.held().endOffset());
        return LongStream.concat(led, copied).anyMatch(at -> at > answer.span().from() && end.isSameProcessAt(node, at));
    }

    private boolean isOtherList(Collection<Integer> voters) {
        return !voters.isEmpty() && answer.ids().filter(ids -> !Set.copyOf(ids).equals(Set.copyOf(voters))).isPresent();
    }

    private Stream<Reconfiguration> changes() {
        return Reconfigurations.of(end.analysis()).all().stream();
    }

    private Stream<NodeLog> nodeLogs() {
        return end.analysis().textLogs().nodes().stream();
    }
}
