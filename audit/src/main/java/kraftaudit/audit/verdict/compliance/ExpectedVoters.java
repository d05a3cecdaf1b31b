package kraftaudit.audit.verdict.compliance;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import kraftaudit.audit.facts.Advice;
import kraftaudit.audit.facts.copies.BeyondCopies;
import kraftaudit.audit.facts.copies.Recovering;
import kraftaudit.audit.facts.copies.Recovery;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.verdict.compliance.Majorities.Majority;
import kraftaudit.audit.verdict.table.Extent;
import kraftaudit.audit.verdict.table.Extents;
import kraftaudit.audit.verdict.table.QuorumRow;
import kraftaudit.audit.verdict.table.QuorumTable;
import kraftaudit.audit.verdict.table.QuorumWords;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.account.nodes.Interval;
import kraftaudit.replay.copy.EpochRange;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.replay.quorum.watermark.Leaders;
import kraftaudit.replay.quorum.watermark.VoterAnswer;

/** Confirms a reconfiguration: exactly these voters are committed at the end of the period, and no change is in progress. */
final class ExpectedVoters {
    /** Running nodes are copied one after another, so their copies may end this long before the period does. */
    private static final Duration TOLERANCE = Duration.ofSeconds(30);
    private static final NextStep COPY_AGAIN = NextStep.of("Copy all controllers again while the quorum has a leader.");

    private final QuorumTable table;
    private final CaptureHistory cluster;
    private final Majorities majorities;
    private final Extents log;
    private final QuorumRow end;
    private final PeriodEnd moment;

    ExpectedVoters(QuorumTable table, Majorities majorities, Extents log) {
        this.table = table;
        this.majorities = majorities;
        this.log = log;
        cluster = table.cluster().cluster();
        end = table.coverage().last();
        moment = new PeriodEnd(table, end);
    }

    /**
     * @param known  the result of {@code voters-known} for the last stretch
     * @param doubts what rules out an answer if it lasts until the end of the period, such as an open change
     */
    Judgement judge(List<Integer> expected, Judgement known, List<Ruling> doubts) throws IOException {
        if (known.preventsPass()) {
            return known;
        }
        VoterAnswer answer = MissingEvidence.votersOf(end, table).orElseThrow();
        long last = end.last().orElseThrow();
        Extent atEnd = table.period().until().isEmpty() ? Extent.from(last)
            : new Extent(last, last, Interval.at(table.period().lastTime().orElse(-1)));
        Optional<Judgement> doubt = doubts.stream().filter(one -> one.extent().overlaps(atEnd)).map(Ruling::judgement)
            .findFirst();
        if (doubt.isEmpty()) {
            ChangesAtEnd changes = new ChangesAtEnd(moment, answer);
            doubt = moment.isEndOfLog() ? laterLeader(answer).or(changes::afterLog).or(changes::rollingRestart)
                : changes.inProgress();
        }
        if (doubt.isPresent()) {
            return doubt.get();
        }
        String committed = "The committed voters at the end are " + QuorumWords.voters(answer.span());
        if (!answer.ids().equals(Optional.of(expected))) {
            return Judgement.fail(committed + ", but " + English.list(expected) + " were expected.",
                NextStep.of(new Advice.PlanVoters(expected)).by()).shownBy(known.evidence().get(0));
        }
        long recent = recent(answer);
        VoterSet voters = answer.span().voters().orElseThrow();
        ReplacedDisks disks = new ReplacedDisks(moment, majorities);
        long changed = log.timeOf(answer.span().from() - 1);
        return disks.among(voters).or(() -> missingCopies(voters, recent, committed))
            .or(() -> disks.logged(majorities.votersWithout(voters, recent), changed))
            .orElse(Judgement.pass(committed + ", and the copies show no change in progress.", known.evidence().get(0)));
    }

    /** The high watermark that a copy needs in order to count for the end. That includes the last change of the voters. */
    private long recent(VoterAnswer answer) throws IOException {
        long last = end.last().orElseThrow();
        long time = log.timeOf(last - 1);
        long tolerated = time < 0 ? last : log.at(time - TOLERANCE.toMillis()).last();
        return Math.min(last, Math.max(answer.span().from(), tolerated));
    }

    /** The leader writes each change first. For an earlier time, the records that follow show what it had written. */
    private Optional<Judgement> missingCopies(VoterSet voters, long recent, String committed) {
        Branch main = cluster.main().orElseThrow();
        Majority majority = majorities.in(end);
        List<Integer> missing = majorities.votersWithout(voters, recent);
        String unless = committed + ", but a later change cannot be ruled out without ";
        if (majority.reach() < recent) {
            return Optional.of(Judgement.incomplete(unless + "current copies of a majority.", copyTogether(missing)));
        }
        if (!moment.isEndOfLog()) {
            return Optional.empty();
        }
        EpochRange epoch = main.held().atOrAbove(main.held().endOffset() - 1);
        List<Integer> leaders = Leaders.of(cluster, main, epoch.epoch()).map(leader -> List.of(leader.id()))
            .orElse(List.copyOf(voters.ids()));
        long led = Math.max(recent, epoch.baseOffset() + 1);
        List<Integer> uncopied = leaders.stream().filter(id -> cluster.series().of(id).stream()
            .noneMatch(copy -> copy.held().sharedEnd(main.held()) >= led)).toList();
        return uncopied.isEmpty() ? Optional.empty()
            : Optional.of(Judgement.incomplete(unless + "a current copy of the leader.", copyTogether(uncopied)));
    }

    private static NextStep copyTogether(List<Integer> missing) {
        return NextStep.of("Copy " + Names.controllers(missing) + " together with the other voters, within "
            + TOLERANCE.toSeconds() + " seconds.");
    }

    /** A quorum that is shutting down can elect a leader that writes nothing. The stopped copies of all voters show that. */
    private Optional<Judgement> laterLeader(VoterAnswer answer) {
        Recovery recovery = Recovering.recovery(cluster);
        boolean allStopped = cluster.options().stopped() && answer.span().voters().stream().flatMap(set -> set.voters().stream())
            .noneMatch(voter -> cluster.series().copiesOf(voter).isEmpty());
        if (allStopped && BeyondCopies.leader(cluster, recovery).isPresent()) {
            return Optional.empty();
        }
        return BeyondCopies.laterEpoch(cluster, recovery)
            .map(sign -> Judgement.incomplete("The end of the log may be missing: " + sign + ".", COPY_AGAIN));
    }
}
