package kraftaudit.replay.quorum;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import kraftaudit.replay.Branch;
import kraftaudit.replay.Status;
import kraftaudit.replay.VoterSpan;
import kraftaudit.replay.lineage.Break;
import kraftaudit.replay.quorum.QuorumAnswer.Asked;
import kraftaudit.replay.quorum.QuorumAnswer.Change;
import kraftaudit.replay.quorum.QuorumAnswer.HighWatermark;
import kraftaudit.replay.quorum.QuorumAnswer.Leadership;
import kraftaudit.replay.quorum.changes.QuorumChange;
import kraftaudit.replay.quorum.changes.QuorumChanges;
import kraftaudit.replay.quorum.clusterid.ClusterIdCheck;
import kraftaudit.replay.quorum.evidence.QuorumEvidence;
import kraftaudit.replay.quorum.timing.CommitTimes;
import kraftaudit.replay.quorum.timing.SilentEnd;
import kraftaudit.replay.quorum.watermark.Certainty;
import kraftaudit.replay.quorum.watermark.Leader;
import kraftaudit.replay.quorum.watermark.Leaders;
import kraftaudit.replay.quorum.watermark.Outside;
import kraftaudit.replay.quorum.watermark.Rivalry;
import kraftaudit.replay.quorum.watermark.VoterAnswer;
import kraftaudit.replay.quorum.watermark.Watermarks;

/**
 * The answer for each high watermark of one branch. The answers for a time and for the present are made of these.
 *
 * <p>The voters at high watermark 50 that were set at offset 40 have three statuses. {@code span().status()} says whether record
 * 40 is final, {@code below()} whether record 49 is, and {@code reached()} whether a leader's high watermark got to 50.
 */
final class BranchHistory {
    private final QuorumEvidence quorum;
    private final Branch branch;
    private final Watermarks watermarks;
    private final PendingChanges pending;
    private final Map<Integer, Leader> leaders;

    BranchHistory(QuorumEvidence quorum, Branch branch) {
        this.quorum = quorum;
        this.branch = branch;
        watermarks = Watermarks.of(quorum, branch);
        pending = new PendingChanges(watermarks, quorum,
            QuorumChanges.of(quorum).all().stream().filter(QuorumChange::isLost).toList());
        leaders = Leaders.all(quorum, branch);
    }

    Optional<QuorumAnswer> at(long highWatermark) {
        return watermarks.at(highWatermark).map(voters -> {
            boolean isReached = voters.reached() == Status.PROVEN;
            long exposed = isReached ? highWatermark : Math.min(highWatermark, branch.exposedEnd());
            long shown = Math.clamp(CommitTimes.of(quorum, branch).present().atLeast(), exposed, highWatermark);
            Optional<Change> change = pending.at(highWatermark, voters);
            Optional<List<Integer>> currentVoters = change.map(Change::to).or(voters::ids);
            return new QuorumAnswer(Asked.HIGH_WATERMARK, Optional.of(branch), committed(voters, voters.certainty()), change,
                currentVoters, leaderOf(branch.held().epochAt(highWatermark - 1)),
                HighWatermark.exactly(highWatermark, exposed, shown), clusterIdCheck(highWatermark));
        });
    }

    /**
     * The same voters, for a time or for the present. The records after their change do not have to be final for that: the voters
     * stay committed until a record names other nodes.
     */
    Committed sinceTheirChange(VoterAnswer voters) {
        Certainty own = voters.certainty();
        if (own != Certainty.UNDECIDED && own != Certainty.STALLED && own != Certainty.COMMITTED) {
            return committed(voters, own);
        }
        // At high watermark 0, nothing is committed.
        Optional<Certainty> earlier = withSameNodes(voters).stream()
            .flatMap(span -> onBranchOrMain(Math.max(1, span.from())).stream()).map(VoterAnswer::certainty)
            .filter(Certainty::isCommitted).findFirst();
        // The answer names their latest record, so it is no more certain than that record's commit.
        boolean needsSign = voters.verdict().sign().isPresent() && earlier.equals(Optional.of(Certainty.PROVEN));
        return committed(voters, needsSign ? Certainty.COMMITTED : earlier.orElse(own));
    }

    private Committed committed(VoterAnswer voters, Certainty certainty) {
        if (voters.ids().isEmpty()) {
            return new Committed(Certainty.UNKNOWN, List.of(), Optional.of(voters), List.of(new Proviso.NotNamed(voters.span())));
        }
        List<Proviso> provisos = new ArrayList<>();
        aboutOtherLog(voters).ifPresent(provisos::add);
        voters.actedOn().map(Proviso.LeaderActedOn::new).ifPresent(provisos::add);
        return new Committed(certainty, List.of(voters.ids().get()), Optional.of(voters), provisos);
    }

    /** The span of an answer and those before it that have the same nodes, the oldest first. */
    List<VoterSpan> withSameNodes(VoterAnswer voters) {
        Deque<VoterSpan> spans = new ArrayDeque<>();
        Optional<VoterAnswer> earlier = Optional.of(voters);
        while (earlier.isPresent() && earlier.get().ids().equals(voters.ids())) {
            spans.addFirst(earlier.get().span());
            earlier = onBranchOrMain(earlier.get().span().from() - 1);
        }
        return List.copyOf(spans);
    }

    /** Up to its fork, a branch has the answers of the main one. */
    Optional<VoterAnswer> onBranchOrMain(long highWatermark) {
        boolean isShared = highWatermark <= branch.forkOffset().orElse(-1);
        return (isShared ? Watermarks.of(quorum(), quorum.cluster().main().orElseThrow()) : watermarks)
            .evenIfLost(highWatermark);
    }

    private Optional<Proviso> aboutOtherLog(VoterAnswer voters) {
        if (voters.rivalry() == Rivalry.NONE) {
            return Optional.empty();
        } else if (voters.rivalry() == Rivalry.SPLIT) {
            long fork = Watermarks.firstFork(quorum.cluster());
            boolean isOlder = voters.span().record().filter(record -> record.offset() < fork).isPresent();
            return Optional.of(isOlder ? Proviso.Plain.BEFORE_SPLIT : Proviso.Plain.ON_ONE_SIDE_OF_SPLIT);
        }
        Break event = quorum().lineage().behindConflict(quorum.cluster()).orElseThrow();
        return Optional.of(voters.rivalry() == Rivalry.LATER_LOG ? new Proviso.Since(event) : new Proviso.Until(event));
    }

    Optional<Leadership> leaderOf(OptionalInt epoch) {
        return epoch.stream().mapToObj(known -> new Leadership(known,
            Stream.ofNullable(leaders.get(known)).mapToInt(Leader::id).findFirst())).findFirst();
    }

    ClusterIdCheck.Result clusterIdCheck(long highWatermark) {
        return CheckedSpans.of(quorum, branch).resultAt(highWatermark);
    }

    QuorumEvidence quorum() {
        return quorum;
    }

    Branch branch() {
        return branch;
    }

    /** What an answer has to say if a time is in the {@link SilentEnd} of this branch; empty if it is not. */
    Optional<Proviso> silentEndAt(long time) throws IOException {
        boolean isAfterLog = watermarks.logEnds().outside(time).equals(Optional.of(Outside.AFTER));
        if (!isAfterLog || !branch().isMain() || time > SilentEnd.until(quorum())) {
            return Optional.empty();
        }
        return Optional.of(time <= SilentEnd.shownUntil(quorum()) ? Proviso.Plain.IN_SILENT_END : Proviso.Plain.STAYED_STOPPED);
    }

    Watermarks watermarks() {
        return watermarks;
    }

    PendingChanges pending() {
        return pending;
    }
}
