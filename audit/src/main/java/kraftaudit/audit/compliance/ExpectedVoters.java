package kraftaudit.audit.compliance;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import kraftaudit.audit.English;
import kraftaudit.audit.answers.BeyondCopies;
import kraftaudit.audit.answers.Period;
import kraftaudit.audit.answers.Reconfiguration;
import kraftaudit.audit.answers.Recovering;
import kraftaudit.audit.answers.Recovery;
import kraftaudit.audit.quorum.QuorumTable;
import kraftaudit.audit.quorum.QuorumWords;
import kraftaudit.audit.quorum.rows.QuorumRow;
import kraftaudit.audit.reconfiguration.Reconfigurations;
import kraftaudit.audit.watermarks.AnswerThen;
import kraftaudit.audit.watermarks.VoterAnswer;
import kraftaudit.audit.watermarks.Watermarks;
import kraftaudit.reader.identity.ServerSettings;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.VoterSource;

/** Confirms a reconfiguration: exactly these voters are committed at the end of the period, and no change is in progress. */
final class ExpectedVoters {
    private final QuorumTable table;
    private final CaptureHistory cluster;
    private final QuorumRow end;

    ExpectedVoters(QuorumTable table) {
        this.table = table;
        cluster = table.cluster().cluster();
        end = table.rows().get(table.rows().size() - 1);
    }

    Judgement judge(List<Integer> expected) throws IOException {
        if (end.facts().isEmpty() || table.coverage().examined().isEmpty()) {
            return Judgement.incomplete("The copies do not cover the end of the period.");
        }
        VoterAnswer answer = end.facts().get().voters();
        Optional<String> doubt = doubt(answer);
        if (doubt.isPresent()) {
            return Judgement.incomplete(doubt.get());
        }
        String committed = "The committed voters at the end are " + QuorumWords.voters(answer.span());
        if (!answer.ids().orElseThrow().equals(expected)) {
            return Judgement.fail(committed + ", but " + English.list(expected) + " were expected.")
                .shownBy(QuorumWords.source(answer));
        }
        CopiedVoters copied = CopiedVoters.of(table).orElseThrow();
        if (!copied.areMajority()) {
            return Judgement.incomplete(committed + ", but too few of them were copied to rule out a later change.");
        }
        return Judgement.pass(committed + ", and the copies show no change in progress.").shownBy(QuorumWords.source(answer));
    }

    private boolean isEndOfLog() {
        return end.last().orElseThrow() >= cluster.main().orElseThrow().held().endOffset();
    }

    private Optional<String> doubt(VoterAnswer answer) throws IOException {
        if (answer.disputed()) {
            return Optional.of("The quorum has split, so there is no single set of voters.");
        }
        if (answer.ids().isEmpty()) {
            return Optional.of("The voters at the end are unknown, because " + answer.span().why() + ".");
        }
        if (!answer.votersAreKnown() || cluster.provenEnd() == 0 || wasUnprovenThen(answer)) {
            return Optional.of("The voters " + QuorumWords.voters(answer.span()) + " were written, but the copies do not prove "
                + "that they were committed by the end of the period.");
        }
        Optional<String> goesOn = isEndOfLog() ? signOfLaterRecords() : Optional.empty();
        if (goesOn.isPresent()) {
            return Optional.of("The end of the log may be missing: " + goesOn.get() + ".");
        }
        if (isEndOfLog() && answer.span().source() == VoterSource.STATIC && hasOtherStaticList(answer)) {
            return Optional.of("A change is in progress: controller.quorum.voters is not " + QuorumWords.voters(answer.span())
                + " on every node.");
        }
        // It can have begun before the period.
        return Reconfigurations.of(table.cluster().analysis()).all().stream()
            .filter(change -> hadBegun(change) && isInProgress(change, answer)).findFirst()
            .map(change -> "A further change was in progress at the end: " + VoterControls.describe(change) + ".");
    }

    /** A quorum that is shutting down can elect a leader that writes nothing. The stopped copies of all voters show that. */
    private Optional<String> signOfLaterRecords() {
        Recovery recovery = Recovering.recovery(cluster);
        boolean allStopped = cluster.options().stopped() && CopiedVoters.of(table).orElseThrow().missing().isEmpty();
        return allStopped && BeyondCopies.leader(cluster, recovery).isPresent() ? Optional.empty()
            : BeyondCopies.of(cluster, recovery);
    }

    /** In a quorum-state, or in settings that take effect at the next start. */
    private boolean hasOtherStaticList(VoterAnswer answer) {
        Set<Integer> committed = Set.copyOf(answer.ids().orElseThrow());
        return !answer.branch().asConfigured(answer.span()).voters().equals(answer.span().voters())
            || table.cluster().analysis().settings().values().stream().map(ServerSettings::voterIds)
                .anyMatch(ids -> !ids.isEmpty() && !Set.copyOf(ids).equals(committed));
    }

    private boolean hadBegun(Reconfiguration change) {
        return isEndOfLog() || change.timestamp().orElse(-1) <= end.until();
    }

    /** A record that is proven today need not have been committed at an earlier time. */
    private boolean wasUnprovenThen(VoterAnswer answer) throws IOException {
        OptionalLong until = table.period().map(Period::timeTo).orElse(OptionalLong.empty());
        if (isEndOfLog() || until.isEmpty() || answer.span().source() != VoterSource.VOTERS_RECORD) {
            return false;
        }
        return Watermarks.atTime(cluster, until.getAsLong() - 1).stream().anyMatch(AnswerThen::isOpen);
    }

    private boolean isInProgress(Reconfiguration change, VoterAnswer answer) {
        long highWatermark = end.last().orElseThrow();
        int epoch = answer.branch().held().epochAt(highWatermark - 1).orElse(0);
        return switch (change.outcome()) {
            case ABORTED -> false;
            case UNDECIDED -> change.offset().orElseThrow() + 1 >= answer.span().from();
            case COMMITTED -> change.offset().orElseThrow() >= highWatermark;
            // It is only lost once a later leader has taken over.
            case LOST -> change.offset().orElseThrow() >= highWatermark && change.epoch().stream().allMatch(its -> its >= epoch);
        };
    }
}
