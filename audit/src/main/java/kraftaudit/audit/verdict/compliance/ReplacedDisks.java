package kraftaudit.audit.verdict.compliance;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Advice;
import kraftaudit.audit.remedy.members.Members;
import kraftaudit.audit.verdict.compliance.NextStep.Way;
import kraftaudit.reader.event.Voter;
import kraftaudit.reader.identity.DirectoryId;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.account.nodes.Interval;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.LogState;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.replay.copy.traces.EmptiedVoters;
import kraftaudit.replay.copy.traces.RaftMessage;
import kraftaudit.replay.lineage.Standings;
import kraftaudit.replay.plan.members.Concern;
import kraftaudit.replay.quorum.changes.QuorumChange;
import kraftaudit.replay.quorum.changes.QuorumChanges;
import kraftaudit.replay.textlog.LogEvent;
import kraftaudit.replay.textlog.NodeLog;

/** The committed voters that could not vote at the end of a period, because their node had another disk. */
record ReplacedDisks(PeriodEnd end, Majorities majorities) {
    /** A leader calls a voter that does not fetch every few seconds. */
    private static final long REPEATED_MS = 30_000;

    /** At the end of the log, a new disk is certain. For an earlier time, a PASS needs evidence of the listed disk. */
    Optional<Judgement> among(VoterSet voters) {
        if (end.isEndOfLog()) {
            return voters.voters().stream().filter(this::hasOtherDisk).findFirst().map(ReplacedDisks::cannotVote);
        }
        return voters.voters().stream().filter(voter -> hasOtherDisk(voter) || isAddedWithOtherDisk(voter))
            .filter(voter -> !hadListedDisk(voter)).findFirst()
            .map(voter -> Judgement.incomplete("Controller " + voter.id() + " may have been unable to vote at the end. It got a "
                + "new disk, and nothing shows that this happened after the period.", NextStep.of("If it did, add the server.log "
                + "of that time or a copy of the old disk. Otherwise, end the period after the voter has been replaced.")
                .by(Way.CHANGE_FILES, Way.CHOOSE_PERIOD)));
    }

    private static Judgement cannotVote(Voter voter) {
        return Judgement.fail("Controller " + voter.id() + " can no longer vote, because its disk has another directory id than "
            + "the committed voter.", NextStep.of("Replace the voter with remove-controller and add-controller.",
            Advice.SeeAudit.SAFE_STEPS)
            .by(Way.FOLLOW_PLAN)).shownBy("the voter has the directory id " + voter.directoryId());
    }

    private boolean isAddedWithOtherDisk(Voter voter) {
        return !voter.directoryId().isZero() && QuorumChanges.of(end.analysis().quorum()).all().stream()
            .filter(change -> change.voterId().equals(OptionalInt.of(voter.id())))
            .filter(change -> change.offset().orElse(-1) >= end.highWatermark())
            .flatMap(change -> change.directoryId().stream()).anyMatch(disk -> !disk.equals(voter.directoryId()));
    }

    private boolean hadListedDisk(Voter voter) {
        long lastSeen = lastSeen(voter);
        if (lastSeen >= end.highWatermark()) {
            return true;
        }
        OptionalLong formatted = end.analysis().cluster().series().of(voter.id()).stream()
            .filter(copy -> copy.id().directoryId().filter(disk -> !disk.equals(voter.directoryId())).isPresent())
            .filter(copy -> copy.held().isEmpty() || copy.held().endOffset() > lastSeen)
            .mapToLong(EmptiedVoters::formatted).min();
        if (formatted.orElse(-1) >= 0) {
            return formatted.getAsLong() > end.time();
        }
        return end.analysis().textLogs().ofNode(voter.id()).stream().anyMatch(this::showsNoRefusal);
    }

    /** The last high watermark at which a voter was copied, added, or voted, which it only does with its listed disk. */
    private long lastSeen(Voter voter) {
        LogState state = end.main().state();
        LongStream voted = state.elections()
            .filter(election -> election.grantingVoters().stream().anyMatch(key -> key.id() == voter.id()))
            .mapToLong(election -> election.at().offset());
        LongStream added = QuorumChanges.of(end.analysis().quorum()).all().stream()
            .filter(change -> change.source() == QuorumChange.Source.METADATA_LOG && change.isProven())
            .filter(change -> change.voterId().equals(OptionalInt.of(voter.id()))).flatMapToLong(one -> one.offset().stream());
        return LongStream.concat(voted, added).filter(offset -> state.voters().at(offset).value().stream()
            .flatMap(listed -> listed.voters().stream()).anyMatch(voter::sameVoter)).reduce(majorities.reach(voter), Math::max);
    }

    /** Whether a whole log shows it following the leader for so long that it would have refused a call for another disk. */
    private boolean showsNoRefusal(NodeLog log) {
        Interval lately = new Interval(end.time() - REPEATED_MS, end.time());
        boolean followed = end.loggedBy(log).filter(line -> line.time().millis() <= lately.first())
            .anyMatch(line -> line.message() instanceof RaftMessage.Entered entered && entered.epoch() == end.epoch());
        boolean isWhole = QuorumChanges.of(end.analysis().quorum()).blindSpots().stream()
            .noneMatch(spot -> log.nodeId().equals(OptionalInt.of(spot.node())) && spot.time().overlaps(lately));
        return followed && isWhole && log.processes().stream()
            .map(process -> new Interval(process.first().millis(), process.last().millis()))
            .filter(life -> life.first() <= lately.first() && life.last() >= lately.last())
            .anyMatch(life -> refusals(log, life).findAny().isEmpty());
    }

    private static Stream<LogEvent> refusals(NodeLog log, Interval time) {
        return log.events().stream().filter(event -> event.is("VOTER_KEY_DIFFERS") && !event.mayBeForged())
            .filter(event -> new Interval(event.first().millis(), event.last().millis()).overlaps(time));
    }

    private boolean hasOtherDisk(Voter voter) {
        CaptureHistory cluster = end.analysis().cluster();
        List<DirectoryId> disks = cluster.series().newest().stream()
            .filter(copy -> Standings.of(cluster, copy) != Standings.Standing.FORMER_DISK)
            .map(CopyHistory::id)
            .filter(copy -> copy.nodeId().equals(OptionalInt.of(voter.id()))).flatMap(copy -> copy.directoryId().stream())
            .toList();
        // A disk that was only formatted has no metadata log yet.
        return !voter.directoryId().isZero() && !disks.isEmpty() && !disks.contains(voter.directoryId())
            || Members.of(end.analysis()).concerned(Concern.Type.NEW_DISK).contains(voter.id());
    }

    /**
     * For the voters without a current copy, only a text log can show it.
     *
     * @param since when the voters were last changed
     */
    Optional<Judgement> logged(List<Integer> uncopied, long since) {
        if (uncopied.isEmpty()) {
            return Optional.empty();
        }
        Interval lately = new Interval(Math.max(since, end.time() - REPEATED_MS), end.time());
        NextStep step = NextStep.of(new Advice.AuditWithIdentity(uncopied));
        return end.analysis().textLogs().nodes().stream().flatMap(node -> refusals(node, lately)).findFirst()
            .map(event -> Judgement.incomplete("A voter may be unable to vote: a request for it reached a node with another id "
                + "or another disk.", step).shownBy(event.line().toString()));
    }
}
