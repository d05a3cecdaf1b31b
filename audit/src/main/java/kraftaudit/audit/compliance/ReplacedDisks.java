package kraftaudit.audit.compliance;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import kraftaudit.audit.members.Members;
import kraftaudit.audit.quorum.QuorumWords;
import kraftaudit.audit.reconfiguration.Reconfigurations;
import kraftaudit.reader.event.Voter;
import kraftaudit.reader.identity.DirectoryId;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.replay.members.Concern;
import kraftaudit.replay.nodes.Interval;

/** The committed voters that could not vote at the end of a period, because their node had another disk. */
record ReplacedDisks(PeriodEnd end, Majorities majorities) {
    /** A leader calls a voter that does not fetch every few seconds. */
    private static final long REPEATED_MS = 30_000;

    Optional<Judgement> among(VoterSet voters) {
        return stillListed(voters).or(() -> repairedLater(voters));
    }

    /** No file shows when a disk was replaced. So this is certain at the end of the log, and only possible before it. */
    private Optional<Judgement> stillListed(VoterSet voters) {
        List<Voter> today = end.main().lastVoters().map(VoterSet::voters).orElse(List.of());
        Optional<Voter> replaced = voters.voters().stream()
            .filter(voter -> today.stream().anyMatch(voter::sameVoter) && hasOtherDisk(voter))
            .filter(voter -> end.isEndOfLog() || majorities.reach(voter) < end.highWatermark()).findFirst();
        return replaced.map(voter -> {
            String details = "Controller " + voter.id() + " can no longer vote, because its disk has another directory id than "
                + "the committed voter.";
            NextStep step = NextStep.of("Replace the voter with remove-controller and add-controller. `kraft-audit audit` prints "
                + "the safe steps.");
            return (end.isEndOfLog() ? Judgement.fail(details, step) : Judgement.incomplete(details, step))
                .shownBy("the voter has the directory id " + voter.directoryId());
        });
    }

    private boolean hasOtherDisk(Voter voter) {
        List<DirectoryId> disks = end.analysis().cluster().series().newest().stream().map(CopyHistory::id)
            .filter(copy -> copy.nodeId().equals(OptionalInt.of(voter.id()))).flatMap(copy -> copy.directoryId().stream())
            .toList();
        // A disk that was only formatted has no metadata log yet.
        return !voter.directoryId().isZero() && !disks.isEmpty() && !disks.contains(voter.directoryId())
            || Members.of(end.analysis()).concerned(Concern.Type.NEW_DISK).contains(voter.id());
    }

    /** A node that is seen with another disk later, without a restart in between, already had that disk. */
    private Optional<Judgement> repairedLater(VoterSet voters) {
        return voters.voters().stream().filter(voter -> !voter.directoryId().isZero())
            .filter(voter -> majorities.reach(voter) < end.highWatermark())
            .filter(voter -> seenWithOtherDisk(voter).anyMatch(at -> at >= end.highWatermark() && end.ranOnUntil(voter.id(), at)))
            .findFirst().map(voter -> Judgement.incomplete("Controller " + voter.id() + " could not vote at the end, because it "
                + "already ran with a new disk.", NextStep.of("End the period after that voter was replaced.")));
    }

    /** The offsets at which the node was added, or copied, with another directory id. */
    private LongStream seenWithOtherDisk(Voter voter) {
        Predicate<DirectoryId> isOther = disk -> !disk.equals(voter.directoryId());
        LongStream added = Reconfigurations.of(end.analysis()).all().stream()
            .filter(change -> change.voterId().equals(OptionalInt.of(voter.id())))
            .filter(change -> change.directoryId().filter(isOther).isPresent()).flatMapToLong(change -> change.offset().stream());
        return LongStream.concat(added, end.analysis().cluster().series().of(voter.id()).stream()
            .filter(copy -> copy.id().directoryId().filter(isOther).isPresent()).mapToLong(copy -> copy.held().endOffset()));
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
        NextStep step = NextStep.of("Copy " + QuorumWords.controllers(uncopied) + " with meta.properties, and run "
            + "`kraft-audit audit`.");
        return end.analysis().textLogs().nodes().stream().flatMap(node -> node.events().stream())
            .filter(event -> event.is("VOTER_KEY_DIFFERS") && !event.mayBeForged())
            .filter(event -> new Interval(event.first().millis(), event.last().millis()).overlaps(lately)).findFirst()
            .map(event -> Judgement.incomplete("A voter may be unable to vote: a request for it reached a node with another id "
                + "or another disk.", step).shownBy(event.line().toString()));
    }
}
