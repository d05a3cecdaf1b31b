package kraftaudit.replay.quorum.watermark;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import kraftaudit.reader.event.Event;
import kraftaudit.reader.event.RecordAt;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.Status;
import kraftaudit.replay.VoterSource;
import kraftaudit.replay.VoterSpan;
import kraftaudit.replay.cluster.TextLogs;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.replay.copy.traces.StaticList;
import kraftaudit.replay.quorum.evidence.QuorumEvidence;

/**
 * The {@link VoterAnswer} for every high watermark of one branch. It is the span of voters that contains the high watermark,
 * together with what the proofs say about the last record below it.
 *
 * <p>{@link ChangeVerdict} has the states of a record. Released classes call a final record <i>proven</i>, and a committed one
 * <i>exposed</i>.
 */
public final class Watermarks {
    private final CaptureHistory cluster;
    private final Branch branch;
    private final NavigableMap<Long, VoterSpan> spans = new TreeMap<>();
    /** Where the spans begin whose voters rest on too few checkpoints. */
    private final Set<Long> unconfirmed;
    private final RecordStatuses statuses;
    private final EpochVoters epochs;
    private final LogEnds logEnds;
    /** The first offset at which another quorum committed other records. */
    private final long disputedFrom;
    /** What that other log is: the other side of a split, or the log before or after a restore. */
    private final Rivalry rivalry;
    /** The offset of the voters record in the first batch of the log; -1 if there is none. */
    private final long firstVoters;
    private final ChangeVerdicts verdicts;

    private Watermarks(CaptureHistory cluster, Branch branch, Rivalry rivalry, TextLogs logs) {
        this.rivalry = rivalry;
        this.cluster = cluster;
        this.branch = branch;
        SkippedVoters skipped = new SkippedVoters(cluster, logs);
        cluster.spansOf(branch).stream().filter(span -> span.from() <= span.to()).map(skipped::checked)
            .forEach(span -> spans.put(span.from(), span));
        unconfirmed = spans.values().stream().filter(span -> skipped.isUnconfirmed(span, branch)).map(VoterSpan::from)
            .collect(Collectors.toSet());
        boolean wasStatic = spans.values().stream().anyMatch(span -> span.source() == VoterSource.STATIC);
        statuses = new RecordStatuses(cluster, branch);
        epochs = new EpochVoters(cluster, branch, wasStatic);
        logEnds = new LogEnds(cluster, branch);
        disputedFrom = cluster.conflict() ? firstFork(cluster) : Long.MAX_VALUE;
        firstVoters = branch.state().events().only(Event.Voters.class).map(Event::at).findFirst()
            .filter(at -> at.baseOffset() == 0).map(RecordAt::offset).orElse(-1L);
        verdicts = new ChangeVerdicts(cluster, branch);
    }

    /** With what the lineage knows about two logs that contradict each other. It is worked out once for each branch. */
    public static Watermarks of(QuorumEvidence quorum, Branch branch) {
        record ByBranch(Map<Branch, Watermarks> all) {
        }
        CaptureHistory cluster = quorum.cluster();
        boolean isSuccession = cluster.conflict() && quorum.lineage().behindConflict(cluster).isPresent();
        Rivalry successor = branch.isMain() ? Rivalry.LATER_LOG : Rivalry.EARLIER_LOG;
        return quorum.derived(ByBranch.class, self -> new ByBranch(new ConcurrentHashMap<>())).all()
            .computeIfAbsent(branch, first ->
                new Watermarks(cluster, branch, isSuccession ? successor : Rivalry.SPLIT, quorum.textLogs()));
    }

    /** The lowest offset at which two branches differ. */
    public static long firstFork(CaptureHistory cluster) {
        return cluster.branches().stream().flatMapToLong(other -> other.forkOffset().stream()).min().orElse(Long.MAX_VALUE);
    }

    /** The answers of all branches that reach a high watermark with records of their own, the main branch first. */
    public static List<VoterAnswer> at(QuorumEvidence quorum, long highWatermark) {
        return quorum.cluster().branches().stream().flatMap(branch -> of(quorum, branch).at(highWatermark).stream()).toList();
    }

    // ---- the committed voters ----

    /** Empty beyond the end of the branch, up to its fork, and above a lost record, where there never was a high watermark. */
    public Optional<VoterAnswer> at(long highWatermark) {
        return evenIfLost(highWatermark).filter(answer -> !isLost(answer));
    }

    /** What the records below an offset say, whether or not they were lost later. Views of the log itself need this. */
    public Optional<VoterAnswer> evenIfLost(long highWatermark) {
        return spanAt(highWatermark).map(span -> answer(span, highWatermark));
    }

    private VoterAnswer answer(VoterSpan span, long highWatermark) {
        Status below = statuses.below(highWatermark);
        boolean isExposed = statuses.isExposed(highWatermark);
        Rivalry rival = highWatermark > disputedFrom ? rivalry : Rivalry.NONE;
        boolean isBootstrap = highWatermark <= firstVoters;
        ChangeVerdict verdict = verdicts.of(span);
        Optional<StaticList.Basis> sourceOfStaticList = epochs.basis(span, highWatermark);
        Optional<List<Integer>> olderVotersOfLeader = epochs.actedOn(span, highWatermark);
        return new VoterAnswer(branch, span, below, isExposed, rival, isBootstrap, sourceOfStaticList, olderVotersOfLeader,
            verdict, nodesAreKnown(span), span.to() <= verdicts.reached(), unconfirmed.contains(span.from()));
    }

    private boolean nodesAreKnown(VoterSpan span) {
        Optional<Set<Integer>> nodes = span.voters().map(VoterSet::ids);
        Optional<VoterSpan> same = Optional.of(span).filter(any -> nodes.isPresent());
        while (same.isPresent() && !verdicts.of(same.get()).isCommitted()) {
            same = spanAt(same.get().from() - 1).filter(earlier -> earlier.voters().map(VoterSet::ids).equals(nodes));
        }
        return same.isPresent();
    }

    public Optional<VoterSpan> spanAt(long highWatermark) {
        return Optional.ofNullable(spans.floorEntry(highWatermark)).map(Map.Entry::getValue)
            .filter(span -> highWatermark <= span.to());
    }

    /** A log cannot be committed beyond a lost record, even if nothing excludes the later ones themselves. */
    boolean isLost(VoterAnswer answer) {
        boolean followsLost = beginsLost() || answer.span().status().equals(Optional.of(Status.LOST));
        return answer.below() == Status.LOST || answer.below() == Status.UNPROVEN && followsLost;
    }

    /** Whether this is a tail whose first record, at the fork, is already lost. */
    boolean beginsLost() {
        return !spans.isEmpty() && statuses.below(spans.firstKey()) == Status.LOST;
    }

    // ---- what a leader had written, but not committed ----

    /** The branch on which the leader went on writing after the last of its records that this branch has. */
    public Optional<Branch> tail(long end) {
        OptionalInt epoch = branch.held().epochAt(end - 1);
        return cluster.branches().stream().filter(tail -> tail.forkOffset().equals(OptionalLong.of(end))
            && tail.held().epochAt(end).equals(epoch) && !branch.held().epochAt(end).equals(epoch)).findFirst();
    }

    public ChangeVerdicts verdicts() {
        return verdicts;
    }

    // ---- the whole branch ----

    /** The number at the end of the branch; -1 if it has none. */
    public long end() {
        return spans.isEmpty() ? -1 : spans.lastEntry().getValue().to();
    }

    public SpanRows table() {
        return new SpanRows(cluster, branch, this, statuses);
    }

    public LogEnds logEnds() {
        return logEnds;
    }

    public EpochVoters epochs() {
        return epochs;
    }

    Set<Long> spanStarts() {
        return Collections.unmodifiableSet(spans.keySet());
    }

    long firstVoters() {
        return firstVoters;
    }
}
