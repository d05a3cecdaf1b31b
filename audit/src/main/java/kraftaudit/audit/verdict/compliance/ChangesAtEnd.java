package kraftaudit.audit.verdict.compliance;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Advice;
import kraftaudit.audit.verdict.compliance.NextStep.Way;
import kraftaudit.audit.verdict.table.QuorumWords;
import kraftaudit.replay.VoterSource;
import kraftaudit.replay.quorum.LaterChange;
import kraftaudit.replay.quorum.QuorumAnswer;
import kraftaudit.replay.quorum.QuorumHistory;
import kraftaudit.replay.quorum.changes.QuorumChange;
import kraftaudit.replay.quorum.changes.QuorumChanges;
import kraftaudit.replay.quorum.watermark.VoterAnswer;

/**
 * The signs that the voters at the end of a period were not settled, although no change is open in the copied records.
 *
 * @param answer the voters of the last stretch
 */
record ChangesAtEnd(PeriodEnd end, VoterAnswer answer) {
    private static final NextStep END_LATER = NextStep.of(Advice.Input.END_LATER).by(Way.CHOOSE_PERIOD);

    /** Text logs can be newer than the copies. Without --until, the question is about the latest voters. */
    Optional<Judgement> afterLog() {
        return answer.ids().filter(voters -> end.table().period().until().isEmpty())
            .flatMap(voters -> LaterChange.loggedAfter(end.analysis().quorum(), end.main(), voters))
            .map(line -> Judgement.incomplete("A text log shows that the voters changed after the last copied record.",
                NextStep.of("Copy all controllers again.")).shownBy(line.toString()));
    }

    /** A change that is decided today need not have been decided at an earlier time. */
    Optional<Judgement> inProgress() throws IOException {
        if (!answer.votersAreKnown()) {
            return Optional.of(unproven(END_LATER));
        }
        OptionalLong until = end.table().period().lastTime();
        if (until.isPresent() && answer.span().source() == VoterSource.VOTERS_RECORD && !wasCommittedBy(until.getAsLong())) {
            return Optional.of(unproven(NextStep.of("End the period later and add the controllers' server.log, which shows "
                + "when the change took effect.")
                .by(Way.CHOOSE_PERIOD, Way.CHANGE_FILES)));
        }
        return changes().filter(change -> change.timestamp().orElse(-1) <= end.time() && isInProgress(change)).findFirst()
            .map(change -> Judgement.incomplete("At the end, the committed voters were " + QuorumWords.voters(answer.span())
                + ", and a change was in progress: " + OpenChanges.describe(change) + ".", END_LATER)).or(this::rollingRestart);
    }

    private Judgement unproven(NextStep step) {
        return Judgement.incomplete("The voters " + QuorumWords.voters(answer.span()) + " were written, but the copies do not "
            + "prove that they were committed by the end of the period.", step);
    }

    private boolean wasCommittedBy(long time) throws IOException {
        return QuorumHistory.of(end.table().cluster().analysis().quorum()).atTime(time).stream().filter(then -> then.outside()
                .isEmpty())
            .map(QuorumAnswer::committed).allMatch(committed -> committed.voters().equals(answer.ids()));
    }

    private boolean isInProgress(QuorumChange change) {
        boolean isAhead = change.offset().orElse(-1) >= end.highWatermark();
        return switch (change.outcome()) {
            case ABORTED, UNDECIDED, STALLED -> false;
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
        NextStep step = end.isEndOfLog() ? NextStep.of("Finish the change, and copy all controllers again.")
            .by(Way.FOLLOW_PLAN, Way.CHANGE_FILES) : END_LATER;
        List<Integer> voters = answer.ids().orElseThrow();
        return voters.stream().map(node -> new NodeList(end.analysis(), node))
            .filter(list -> list.followedWithOtherThan(voters, end) || list.seenWithOtherThan(voters)
                .anyMatch(at -> at > answer.span().from() && end.isRegisteredAsAt(list.node(), at)))
            .findFirst().map(list -> Judgement.incomplete("A further change was in progress at the end: controller " + list.node()
                + " already ran with another list.", step));
    }

    private Stream<QuorumChange> changes() {
        return QuorumChanges.of(end.analysis().quorum()).all().stream();
    }
}
