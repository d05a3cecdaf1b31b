package kraftaudit.audit.watermarks;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import kraftaudit.audit.analysis.Analysis;
import kraftaudit.audit.watermarks.ChangeVerdict.State;
import kraftaudit.reader.event.Event;
import kraftaudit.reader.event.RecordAt;
import kraftaudit.reader.event.Voter;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.LogClock;
import kraftaudit.replay.Status;
import kraftaudit.replay.VoterSource;
import kraftaudit.replay.VoterSpan;
import kraftaudit.replay.copy.Cause;
import kraftaudit.replay.copy.LogState;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.replay.traces.LoggedProgress;

/**
 * Decides what became of the voter changes of one branch, and so where its committed log ends. The first row that applies wins:
 *
 * <pre>
 * the files show                                                                  the change is
 * another record in its place                                                     lost
 * a proof or a text log with a high watermark above it                            committed
 * that a majority of the new voters acknowledged it                               committed
 * that a later change was committed                                               committed
 * that a majority lacks it, or that its leader ended below it and none followed   stalled
 * none of these                                                                   open
 * </pre>
 */
public final class ChangeVerdicts {
    /** The first batch of a log has an election, the kraft.version and the first voters. */
    public static final long FIRST_BATCH_END = 3;
    /** A leader calls a voter that does not fetch at least this often. */
    private static final long LAST_CALL_MS = 5000;
    /** A waiting leader logs its high watermark with every record that it writes. */
    private static final long LAST_LINE_MS = 1000;

    private final CaptureHistory cluster;
    private final Branch branch;
    private final Ceiling ceiling;
    /** A proof shows that a leader's high watermark got here. */
    private final long exposedEnd;
    /** The records below this are final. */
    private final long finalEnd;
    private final Map<Cause, Optional<CommitSign>> signs = new ConcurrentHashMap<>();
    /** The changes that no proof shows committed, in the order of the log. */
    private final List<Change> unexposed;
    private final long reached;
    private final long possible;
    private final Optional<Stall> ongoing;

    /** A voters record, or the election that began to use another static list. */
    private record Change(Cause record, VoterSet voters) {
    }

    public ChangeVerdicts(CaptureHistory cluster, Branch branch) {
        this.cluster = cluster;
        this.branch = branch;
        ceiling = new Ceiling(cluster, branch);
        finalEnd = branch.isMain() ? cluster.provenEnd() : branch.provenEnd();
        boolean isCheckpointAhead = finalEnd > branch.provenEnd();
        exposedEnd = isCheckpointAhead ? finalEnd : branch.exposedEnd();
        unexposed = branch.spans().stream().filter(span -> span.from() > exposedEnd).flatMap(span -> changeOf(span).stream())
            .toList();
        reached = unexposed.stream().mapToLong(this::reachedBy).reduce(exposedEnd, Math::max);
        long byStoppedVoters = branch.isMain() ? ceiling.above(reached) : Long.MAX_VALUE;
        ongoing = unexposed.stream().filter(change -> branch.isMain() && change.record().offset() >= reached)
            .flatMap(change -> ongoing(change, byStoppedVoters).stream()).findFirst();
        possible = ongoing.map(Stall::highWatermark).orElse(byStoppedVoters);
    }

    /** The verdicts of the main branch, which are worked out once; empty if no copy has a log. */
    public static Optional<ChangeVerdicts> ofMain(Analysis analysis) {
        return analysis.cluster().main().map(main -> Watermarks.of(analysis, main).verdicts());
    }

    /** The same for a history that has no analysis. */
    public static Optional<ChangeVerdicts> ofMain(CaptureHistory cluster) {
        return cluster.main().map(main -> new ChangeVerdicts(cluster, main));
    }

    /** The change that keeps the present high watermark of a cluster from moving. */
    public static Optional<Stall> ongoingStall(Analysis analysis) {
        return ofMain(analysis).flatMap(ChangeVerdicts::ongoingStall);
    }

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
            return new ChangeVerdict(State.COMMITTED, true, Optional.empty(), loggedStall(change, false));
        }
        Optional<CommitSign> sign = signOf(change).or(() -> signOfLaterChange(record));
        if (sign.isPresent()) {
            return new ChangeVerdict(State.COMMITTED, isFinal, sign, loggedStall(change, false));
        }
        if (ongoing.isPresent() && record.offset() >= ongoing.get().record().offset()) {
            return new ChangeVerdict(State.STALLED, isFinal, Optional.empty(), ongoing);
        }
        return new ChangeVerdict(State.OPEN, isFinal, Optional.empty(), loggedStall(change, false));
    }

    /** Whether a majority acknowledged a change to its own leader, even if a proof shows the commit too. */
    public Optional<CommitSign.Acknowledged> acknowledged(Cause record, VoterSet voters, OptionalInt leader) {
        return Acknowledgements.of(cluster, branch, record, voters, leader);
    }

    private Optional<CommitSign> signOf(Change change) {
        return signs.computeIfAbsent(change.record(), record -> findSign(change));
    }

    private Optional<CommitSign> findSign(Change change) {
        Cause record = change.record();
        if (cluster.status(record.offset(), record.epoch()) != Status.PROVEN && isContested(record)) {
            return Optional.empty();
        }
        Optional<LoggedProgress.Passed> logged = cluster.loggedProgress(record).passed();
        if (logged.isPresent()) {
            return Optional.of(new CommitSign.Logged(logged.get().highWatermark(), logged.get().line()));
        }
        OptionalInt leader = Stream.ofNullable(Leaders.all(cluster, branch).get(record.epoch())).mapToInt(Elected::id)
            .findFirst();
        return acknowledged(record, change.voters(), leader).map(CommitSign.class::cast).or(() -> loggedInLaterStall(record));
    }

    /** A leader that is held up by a later change logs how far its high watermark has got. */
    private Optional<CommitSign> loggedInLaterStall(Cause record) {
        return laterChanges(record).flatMap(later -> cluster.loggedProgress(later.record()).heldUp().stream())
            .filter(line -> line.highWatermark() > record.offset()).findFirst()
            .map(line -> new CommitSign.Logged(line.highWatermark(), line.line()));
    }

    /** Whether a later leader went on without the record. Voters that had it must then have lost it, or never acknowledged it. */
    private boolean isContested(Cause record) {
        return cluster.branches().stream().filter(other -> other != branch && !isOn(other, record))
            .anyMatch(other -> other.held().divergence(branch.held()).orElse(Long.MAX_VALUE) <= record.offset()
                && other.held().lastEpoch().orElse(-1) > record.epoch());
    }

    /** The commit of a record also commits all earlier ones of its log. */
    private Optional<CommitSign> signOfLaterChange(Cause record) {
        return laterChanges(record).flatMap(later -> signOf(later).stream()).findFirst();
    }

    private Stream<Change> laterChanges(Cause record) {
        boolean isTied = branch.isProven(record.offset()) || branch.looseEnds().stream().noneMatch(end -> end > record.offset());
        return unexposed.stream().filter(later -> isTied && later.record().offset() > record.offset());
    }

    /** The high watermark that the evidence about a change shows; 0 if there is none. */
    private long reachedBy(Change change) {
        Optional<CommitSign> sign = signOf(change);
        if (sign.isEmpty()) {
            return 0;
        }
        long logged = sign.get() instanceof CommitSign.Logged line ? line.highWatermark() : 0;
        // Beyond its epoch, the node can have had other records.
        long epochEnd = branch.held().endOfEpoch(change.record().epoch(), Long.MAX_VALUE - 1);
        return Math.max(change.record().offset() + 1, Math.min(logged, Math.max(epochEnd, finalEnd)));
    }

    // ---- stalls ----

    private Optional<Stall> ongoing(Change change, long byStoppedVoters) {
        Cause record = change.record();
        if (before(record).isEmpty() || cluster.status(record.offset(), record.epoch()) == Status.LOST) {
            return Optional.empty();
        }
        boolean majorityLacksIt = byStoppedVoters <= record.offset();
        Optional<LoggedProgress.HeldUp> logged = cluster.loggedProgress(record).heldUp();
        if (logged.isPresent() && isLastWord(logged.get(), change)) {
            return loggedStall(change, true);
        }
        if (!majorityLacksIt) {
            return logged.filter(LoggedProgress.HeldUp::steppedDown).isPresent() ? Optional.empty() : withoutUnreachable(change);
        }
        return Optional.of(new Stall(record, before(record).get(), change.voters(), byStoppedVoters,
            ceiling.lacking(record, change.voters()), branch.isProven(record.offset()), Stall.Sign.STOPPED_VOTERS,
            Optional.empty(), lastRecordTime(), true, Optional.empty()));
    }

    /** The copy of a running node can be old, but not if its leader has failed to reach it from the change to the end. */
    private Optional<Stall> withoutUnreachable(Change change) {
        Cause record = change.record();
        Map<Integer, LoggedProgress.Unreached> unreached = cluster.loggedProgress(record).unreached();
        List<Integer> missing = change.voters().voters().stream()
            .filter(voter -> unreached.containsKey(voter.id())
                && unreached.get(voter.id()).until() + LAST_CALL_MS >= lastRecordTime()
                && ceiling.isCopiedWithout(voter, record)).map(Voter::id).toList();
        if (!blocks(missing, change.voters()) || !ceiling.isLastEpoch(record, change.voters())) {
            return Optional.empty();
        }
        return Optional.of(new Stall(record, before(record).orElseThrow(), change.voters(), record.offset(), missing, false,
            Stall.Sign.UNREACHABLE_VOTERS, Optional.of(unreached.get(missing.get(0)).line()), lastRecordTime(), true,
            Optional.empty()));
    }

    private static boolean blocks(List<Integer> missing, VoterSet voters) {
        return !missing.isEmpty() && voters.voters().size() - missing.size() < voters.majority();
    }

    /** Whether nothing can have been committed between a line of the leader and the end of the copies. */
    private boolean isLastWord(LoggedProgress.HeldUp line, Change change) {
        if (line.steppedDown()) {
            return ceiling.excludesLaterLeader(change.record(), change.voters());
        }
        // A healthy change waits for a round of fetches too, and its commit is not logged.
        boolean hasWaited = line.time() - change.record().timestamp() >= LAST_LINE_MS;
        return hasWaited && line.time() + LAST_LINE_MS >= lastRecordTime()
            && ceiling.isLastEpoch(change.record(), change.voters());
    }

    /** The stall that the leader's text log shows. If that leader stepped down, it lasted at least until the next election. */
    private Optional<Stall> loggedStall(Change change, boolean isOngoing) {
        Cause record = change.record();
        Optional<LoggedProgress.HeldUp> logged = cluster.loggedProgress(record).heldUp();
        if (logged.isEmpty() || before(record).isEmpty() || isRefuted(logged.get(), record)) {
            return Optional.empty();
        }
        LoggedProgress.HeldUp line = logged.get();
        Optional<RecordAt> election = line.steppedDown() && !isOngoing ? nextElection(record.epoch()) : Optional.empty();
        long until = isOngoing ? Math.max(line.time(), lastRecordTime()) : endOfWait(line, record);
        List<Integer> stopped = isOngoing ? ceiling.lacking(record, change.voters()) : List.of();
        return Optional.of(new Stall(record, before(record).get(), change.voters(), line.highWatermark(),
            blocks(stopped, change.voters()) ? stopped : line.waitsFor(), branch.isProven(record.offset()),
            line.steppedDown() ? Stall.Sign.STEPPED_DOWN : Stall.Sign.LEADER_WAITED, Optional.of(line.line()), until, isOngoing,
            election));
    }

    /** A leader that is cut off goes on waiting after its successor has been elected, and may have committed the change. */
    private long endOfWait(LoggedProgress.HeldUp line, Cause record) {
        long elected = nextElection(record.epoch()).map(RecordAt::timestamp).filter(time -> time >= 0).orElse(line.time());
        return Math.max(record.timestamp(), line.steppedDown() ? elected : Math.min(elected, line.time()));
    }

    /** A proof that the leader had committed the record overrules a text log. */
    private boolean isRefuted(LoggedProgress.HeldUp line, Cause record) {
        long epochEnd = branch.held().endOfEpoch(record.epoch(), Long.MAX_VALUE - 1);
        return record.offset() < exposedEnd && branch.proofsOf(record.offset()).stream().anyMatch(proof -> proof.kind().exposed()
            && proof.shownAt() < epochEnd && (line.steppedDown() || proof.timestamp() >= 0 && proof.timestamp() < line.time()));
    }

    private Optional<RecordAt> nextElection(int epoch) {
        long epochEnd = branch.held().endOfEpoch(epoch, Long.MAX_VALUE - 1);
        return branch.state().events().from(epochEnd).stream().findFirst().map(LogState.Sourced::event)
            .filter(Event.LeaderChange.class::isInstance).map(Event::at).filter(at -> at.offset() == epochEnd);
    }

    private long lastRecordTime() {
        return new LogClock(cluster, branch).end().orElse(-1);
    }

    // ---- the whole branch ----

    public Optional<Stall> ongoingStall() {
        return ongoing;
    }

    /** A high watermark that a leader is known to have had. It can rest on a {@link CommitSign}, or a waiting leader's line. */
    public long reached() {
        return Math.max(reached, ongoing.filter(Stall::isExact).map(Stall::highWatermark).orElse(0L));
    }

    /** The highest high watermark that any leader can have had. */
    public long highestPossible() {
        return Math.max(possible, reached);
    }

    /**
     * Where the committed log ends: at the end of the final records, unless a voter change among them is not committed, or a
     * later one is.
     */
    public long committedEnd() {
        return Math.min(Math.max(finalEnd, reached), firstUncommitted());
    }

    /** The offset from which the records wait behind a change that is stalled or open; {@link Long#MAX_VALUE} if none do. */
    public long firstUncommitted() {
        long stalled = ongoing.map(Stall::highWatermark).orElse(Long.MAX_VALUE);
        return unexposed.stream().mapToLong(change -> change.record().offset()).filter(offset -> offset >= reached)
            .reduce(stalled, Math::min);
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

    /** Empty after a gap, and where a static quorum becomes dynamic. */
    private Optional<VoterSet> before(Cause record) {
        return branch.state().voters().at(record.offset() - 1).value();
    }

    private static boolean isOn(Branch other, Cause record) {
        return other.held().epochAt(record.offset()).equals(OptionalInt.of(record.epoch()))
            && !other.held().isDisputedAt(record.offset());
    }
}
