package kraftaudit.replay.quorum.watermark;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import kraftaudit.reader.event.Event;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.Status;
import kraftaudit.replay.VoterSource;
import kraftaudit.replay.VoterSpan;
import kraftaudit.replay.copy.Cause;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.replay.quorum.evidence.QuorumEvidence;
import kraftaudit.replay.quorum.watermark.Bounds.AtLeast;
import kraftaudit.replay.quorum.watermark.Bounds.AtMost;
import kraftaudit.replay.quorum.watermark.Bounds.Basis;
import kraftaudit.replay.quorum.watermark.Bounds.Reached;
import kraftaudit.replay.quorum.watermark.ChangeVerdict.State;

/**
 * Reads from the {@link Bounds} what became of the voter changes of one branch. {@link CommitSigns} finds the lower bounds that
 * no proof gives, and {@link StallSigns} the upper ones. No timeout is among them, so a verdict does not depend on settings.
 */
public final class ChangeVerdicts {
    /** The first batch of a log has an election, the kraft.version and the first voters. */
    public static final long FIRST_BATCH_END = 3;

    private final CaptureHistory cluster;
    private final Branch branch;
    /** A proof shows that a leader's high watermark got here. */
    private final long exposedEnd;
    /** The records below this are final. */
    private final long finalEnd;
    /** The changes that no proof shows committed, in the order of the log. */
    private final List<Change> unexposed;
    private final CommitSigns signs;
    private final StallSigns stalls;
    private final Optional<Stall> ongoing;
    /** What the evidence of the verdicts leaves of the high watermark. {@code CommitTimes} makes the range from it. */
    private final Bounds.Range evidence;

    /** A voters record, or the election that began to use another static list. */
    record Change(Cause record, VoterSet voters) {
    }

    public ChangeVerdicts(CaptureHistory cluster, Branch branch) {
        this.cluster = cluster;
        this.branch = branch;
        finalEnd = branch.isMain() ? cluster.provenEnd() : branch.provenEnd();
        boolean isCheckpointAhead = finalEnd > branch.provenEnd();
        exposedEnd = isCheckpointAhead ? finalEnd : branch.exposedEnd();
        unexposed = branch.spans().stream().filter(span -> span.from() > exposedEnd).flatMap(span -> changeOf(span).stream())
            .toList();
        signs = new CommitSigns(cluster, branch, unexposed, finalEnd);
        List<AtLeast> lower = new ArrayList<>(signs.bounds());
        lower.add(new Reached(exposedEnd, Bounds.END, Basis.PROOF));
        long reached = lower.stream().mapToLong(AtLeast::highWatermark).max().orElseThrow();

        stalls = new StallSigns(cluster, branch, reached, exposedEnd);
        ongoing = unexposed.stream().filter(change -> branch.isMain() && change.record().offset() >= reached)
            .flatMap(change -> stalls.ongoing(change).stream()).filter(stall -> stall.highWatermark() >= reached).findFirst();
        // A leader's line about its high watermark bounds it from both sides.
        ongoing.filter(Stall::isExact)
            .ifPresent(stall -> lower.add(new Reached(stall.highWatermark(), Bounds.END, Basis.TEXT_LOG)));
        AtMost upper = ongoing.map(ChangeVerdicts::bound).orElseGet(stalls::byStoppedVoters);
        evidence = new Bounds(lower, List.of(upper)).at(Bounds.END, Bounds.END, time -> Long.MAX_VALUE);
    }

    private static AtMost bound(Stall ongoing) {
        return new AtMost(ongoing.highWatermark(), Bounds.END, ongoing.sign(), ongoing.line());
    }

    /** The verdicts of the main branch, which are worked out once; empty if no copy has a log. */
    public static Optional<ChangeVerdicts> ofMain(QuorumEvidence quorum) {
        return quorum.cluster().main().map(main -> Watermarks.of(quorum, main).verdicts());
    }

    /** The same without the lineage, which no verdict needs. */
    public static Optional<ChangeVerdicts> ofMain(CaptureHistory cluster) {
        return cluster.main().map(main -> new ChangeVerdicts(cluster, main));
    }

    /** The change that keeps the present high watermark of a cluster from moving. */
    public static Optional<Stall> ongoingStall(QuorumEvidence quorum) {
        return ofMain(quorum).flatMap(ChangeVerdicts::ongoingStall);
    }

    /** The same without the lineage. */
    public static Optional<Stall> ongoingStall(CaptureHistory cluster) {
        return ofMain(cluster).flatMap(ChangeVerdicts::ongoingStall);
    }

    /** The first final record that is not known to be committed; empty if no final record waits behind a voter change. */
    public static OptionalLong waitingFrom(CaptureHistory cluster) {
        return ofMain(cluster).filter(verdicts -> verdicts.firstUncommitted() < verdicts.finalEnd).stream()
            .mapToLong(ChangeVerdicts::firstUncommitted).findFirst();
    }

    // ---- one change ----

    /** The verdict on the record, the checkpoint or the static list with which a span begins. */
    public ChangeVerdict of(VoterSpan span) {
        return changeOf(span).map(change -> of(change.record(), change.voters()))
            .orElseGet(() -> ChangeVerdict.of(span.status().orElse(Status.PROVEN)));
    }

    /** The verdict on a voters record of this branch. */
    public ChangeVerdict of(Cause record, VoterSet voters) {
        Status status = cluster.status(record.offset(), record.epoch());
        if (status == Status.LOST || isFirstVoters(record)) {
            return ChangeVerdict.of(status);
        }
        if (!branch.isMain() && isOn(cluster.main().orElseThrow(), record)) {
            return ofMain(cluster).orElseThrow().of(record, voters);
        }
        boolean isFinal = status == Status.PROVEN;
        Change change = new Change(record, voters);
        if (isFinal && record.offset() < exposedEnd) {
            return new ChangeVerdict(State.COMMITTED, true, Optional.empty(), stalls.logged(change, false));
        }
        // Before a gap, the bounds of the whole branch can be about other records at these offsets.
        Optional<CommitSign> sign = signs.of(change);
        State state = new Bounds(sign.map(shown -> signs.bound(record, shown)).stream().toList(),
            ongoing.filter(stall -> stall.record().offset() <= record.offset()).map(ChangeVerdicts::bound).stream().toList())
            .stateOf(record.offset());
        return new ChangeVerdict(state, isFinal, sign, state == State.STALLED ? ongoing : stalls.logged(change, false));
    }

    // ---- the whole branch ----

    public Optional<Stall> ongoingStall() {
        return ongoing;
    }

    /** Whether a leader is seen to go on after a change that is not known to be committed, although it cannot commit. */
    public boolean leaderStillWaits() {
        return ongoing.filter(Stall::leaderStillWaits).isPresent() || branch.isMain() && unexposed.stream()
            .anyMatch(change -> change.record().offset() >= reached() && stalls.lacksMajoritySince(change));
    }

    /** The strongest lower bound of each basis that the verdicts rest on. */
    public List<AtLeast> lowerBounds() {
        return evidence.lower();
    }

    /** What keeps the high watermark from moving at the end of the copies. */
    public Optional<AtMost> upperBound() {
        return evidence.hold();
    }

    /** The voter changes below this offset are committed. The high watermark itself can be known to be higher. */
    public long reached() {
        return evidence.atLeast();
    }

    /** The offsets of the voter changes that no proof shows committed. */
    public List<Long> unprovenChanges() {
        return unexposed.stream().map(change -> change.record().offset()).toList();
    }

    /**
     * The highest offset below which the records are final or committed, and have the present voters. Records below it can be
     * final without being committed.
     */
    public long endOfPresentVoters() {
        return Math.min(Math.max(finalEnd, reached()), firstUncommitted());
    }

    /** The offset from which the records wait behind a change that is stalled or open; {@link Long#MAX_VALUE} if none do. */
    public long firstUncommitted() {
        long stalled = ongoing.map(Stall::highWatermark).orElse(Long.MAX_VALUE);
        return unprovenChanges().stream().filter(offset -> offset >= reached()).reduce(stalled, Math::min);
    }

    // ---- what counts as a change ----

    private Optional<Change> changeOf(VoterSpan span) {
        if (span.voters().isEmpty()) {
            return Optional.empty();
        }
        Optional<Cause> record = span.source() == VoterSource.STATIC ? electionWithOtherList(span)
            : span.record().filter(cause -> cause.kind() == Cause.Kind.RECORD && !isFirstVoters(cause));
        return record.map(cause -> new Change(cause, span.voters().get()));
    }

    private Optional<Cause> electionWithOtherList(VoterSpan span) {
        long offset = span.from() - 1;
        boolean followsOtherList = offset >= exposedEnd && branch.spans().stream().anyMatch(earlier -> earlier.to() == offset
            && earlier.voters().isPresent() && !earlier.voters().equals(span.voters()));
        if (!followsOtherList) {
            return Optional.empty();
        }
        return branch.state().events().from(offset).stream().findFirst()
            .filter(first -> first.event() instanceof Event.LeaderChange && first.event().at().offset() == offset)
            .map(election -> new Cause(Cause.Kind.RECORD, election.copy(), election.event().at().place(), offset,
                election.event().at().epoch(), election.event().at().timestamp()));
    }

    /** The first batch of a cluster only writes down the voters with which it was formatted. No others can be committed. */
    private boolean isFirstVoters(Cause record) {
        return record.offset() < FIRST_BATCH_END
            || branch.state().voters().at(record.offset() - 1).cause().kind() == Cause.Kind.ZERO_CHECKPOINT;
    }

    static boolean isOn(Branch other, Cause record) {
        return other.held().epochAt(record.offset()).equals(OptionalInt.of(record.epoch()))
            && !other.held().isDisputedAt(record.offset());
    }
}
