package kraftaudit.audit.compliance;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import kraftaudit.audit.English;
import kraftaudit.audit.answers.BeyondCopies;
import kraftaudit.audit.answers.Leader;
import kraftaudit.audit.answers.Reconfiguration;
import kraftaudit.audit.answers.Recovering;
import kraftaudit.audit.answers.Recovery;
import kraftaudit.audit.compliance.Majorities.Majority;
import kraftaudit.audit.members.Members;
import kraftaudit.audit.quorum.Extent;
import kraftaudit.audit.quorum.Extents;
import kraftaudit.audit.quorum.QuorumTable;
import kraftaudit.audit.quorum.QuorumWords;
import kraftaudit.audit.quorum.rows.QuorumRow;
import kraftaudit.audit.reconfiguration.Reconfigurations;
import kraftaudit.audit.watermarks.AnswerThen;
import kraftaudit.audit.watermarks.VoterAnswer;
import kraftaudit.audit.watermarks.Watermarks;
import kraftaudit.reader.event.Voter;
import kraftaudit.reader.identity.DirectoryId;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.VoterSource;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.EpochRange;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.replay.members.Concern;
import kraftaudit.replay.nodes.Interval;

/** Confirms a reconfiguration: exactly these voters are committed at the end of the period, and no change is in progress. */
final class ExpectedVoters {
    /** Running nodes are copied one after another, so their copies may end this long before the period does. */
    private static final Duration TOLERANCE = Duration.ofSeconds(30);
    private static final NextStep COPY_AGAIN = NextStep.of("Copy all controllers again while the quorum has a leader.");
    private static final NextStep END_LATER = NextStep.of("End the period after that change, or leave out --until.");

    private final QuorumTable table;
    private final CaptureHistory cluster;
    private final Majorities majorities;
    private final Extents log;
    private final QuorumRow end;

    ExpectedVoters(QuorumTable table, Majorities majorities, Extents log) {
        this.table = table;
        this.majorities = majorities;
        this.log = log;
        cluster = table.cluster().cluster();
        end = table.coverage().last();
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
            doubt = isEndOfLog() ? laterLeader(answer) : inProgressThen(answer);
        }
        if (doubt.isPresent()) {
            return doubt.get();
        }
        String committed = "The committed voters at the end are " + QuorumWords.voters(answer.span());
        if (!answer.ids().equals(Optional.of(expected))) {
            String list = expected.stream().map(String::valueOf).collect(Collectors.joining(","));
            return Judgement.fail(committed + ", but " + English.list(expected) + " were expected.",
                NextStep.of("For the steps to those voters, run `kraft-audit plan --voters " + list + "` on current copies."))
                .shownBy(known.evidence().get(0));
        }
        long recent = recent(answer);
        VoterSet voters = answer.span().voters().orElseThrow();
        return replacedDisk(voters).or(() -> missingCopies(voters, recent, committed))
            .orElse(Judgement.pass(committed + ", and the copies show no change in progress.", known.evidence().get(0)));
    }

    private boolean isEndOfLog() {
        return end.last().orElseThrow() >= cluster.main().orElseThrow().held().endOffset();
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
        if (!isEndOfLog()) {
            return Optional.empty();
        }
        EpochRange epoch = main.held().atOrAbove(main.held().endOffset() - 1);
        List<Integer> leaders = Leader.of(cluster, main, epoch.epoch()).map(leader -> List.of(leader.id()))
            .orElse(List.copyOf(voters.ids()));
        long led = Math.max(recent, epoch.baseOffset() + 1);
        List<Integer> uncopied = leaders.stream().filter(id -> cluster.series().of(id).stream()
            .noneMatch(copy -> copy.held().sharedEnd(main.held()) >= led)).toList();
        return uncopied.isEmpty() ? Optional.empty()
            : Optional.of(Judgement.incomplete(unless + "a current copy of the leader.", copyTogether(uncopied)));
    }

    private static NextStep copyTogether(List<Integer> missing) {
        return NextStep.of("Copy " + QuorumWords.controllers(missing) + " together with the other voters, within "
            + TOLERANCE.toSeconds() + " seconds.");
    }

    /** No file shows when a disk was replaced. So this is certain at the end of the log, and only possible before it. */
    private Optional<Judgement> replacedDisk(VoterSet voters) {
        List<Voter> today = cluster.main().flatMap(Branch::lastVoters).map(VoterSet::voters).orElse(List.of());
        Optional<Voter> replaced = voters.voters().stream()
            .filter(voter -> today.stream().anyMatch(voter::sameVoter) && hasOtherDisk(voter))
            .filter(voter -> isEndOfLog() || majorities.reach(voter) < end.last().orElseThrow()).findFirst();
        return replaced.map(voter -> {
            String details = "Controller " + voter.id() + " can no longer vote, because its disk has another directory id than "
                + "the committed voter.";
            NextStep step = NextStep.of("Replace the voter with remove-controller and add-controller. `kraft-audit audit` prints "
                + "the safe steps.");
            return (isEndOfLog() ? Judgement.fail(details, step) : Judgement.incomplete(details, step))
                .shownBy("the voter has the directory id " + voter.directoryId());
        });
    }

    private boolean hasOtherDisk(Voter voter) {
        List<DirectoryId> disks = cluster.series().newest().stream().map(CopyHistory::id)
            .filter(copy -> copy.nodeId().equals(OptionalInt.of(voter.id()))).flatMap(copy -> copy.directoryId().stream())
            .toList();
        // A disk that was only formatted has no metadata log yet.
        return !voter.directoryId().isZero() && !disks.isEmpty() && !disks.contains(voter.directoryId())
            || Members.of(table.cluster().analysis()).concerned(Concern.Type.NEW_DISK).contains(voter.id());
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

    /** A change that is decided today need not have been decided at an earlier time. */
    private Optional<Judgement> inProgressThen(VoterAnswer answer) throws IOException {
        OptionalLong until = table.period().lastTime();
        boolean wasUnproven = until.isPresent() && answer.span().source() == VoterSource.VOTERS_RECORD
            && Watermarks.atTime(cluster, until.getAsLong()).stream().anyMatch(AnswerThen::isOpen);
        if (wasUnproven || !answer.votersAreKnown()) {
            return Optional.of(Judgement.incomplete("The voters " + QuorumWords.voters(answer.span()) + " were written, but the "
                + "copies do not prove that they were committed by the end of the period.", END_LATER));
        }
        return Reconfigurations.of(table.cluster().analysis()).all().stream()
            .filter(change -> change.timestamp().orElse(-1) <= end.until() && isInProgress(change, answer)).findFirst()
            .map(change -> Judgement.incomplete("A further change was in progress at the end: " + OpenChanges.describe(change)
                + ".", END_LATER));
    }

    private boolean isInProgress(Reconfiguration change, VoterAnswer answer) {
        long highWatermark = end.last().orElseThrow();
        int epoch = answer.branch().held().epochAt(highWatermark - 1).orElse(0);
        return switch (change.outcome()) {
            case ABORTED, UNDECIDED -> false;
            case COMMITTED -> change.timestamp().isPresent() && change.offset().orElseThrow() >= highWatermark;
            // It is only lost once a later leader has taken over.
            case LOST -> change.offset().orElseThrow() >= highWatermark && change.epoch().stream().allMatch(its -> its >= epoch);
        };
    }
}
