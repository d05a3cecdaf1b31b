package kraftaudit.audit.watermarks;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import kraftaudit.audit.analysis.Analysis;
import kraftaudit.reader.capture.CheckpointId;
import kraftaudit.reader.event.Event;
import kraftaudit.reader.event.RecordAt;
import kraftaudit.reader.event.VoterKey;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.LogClock;
import kraftaudit.replay.MinorityLeader;
import kraftaudit.replay.Proof;
import kraftaudit.replay.Status;
import kraftaudit.replay.VoterSource;
import kraftaudit.replay.VoterSpan;
import kraftaudit.replay.copy.CheckpointFacts;
import kraftaudit.replay.copy.HeldOffsets;
import kraftaudit.replay.traces.StaticList;

/** The {@link VoterAnswer} for every high watermark of one branch. */
public final class Watermarks {
    private final CaptureHistory cluster;
    private final Branch branch;
    private final NavigableMap<Long, VoterSpan> spans = new TreeMap<>();
    private final Map<Integer, Event.LeaderChange> minorityLeaders = new HashMap<>();
    private final Map<Long, OptionalLong> searched = new ConcurrentHashMap<>();
    private final Map<Long, Status> statuses = new ConcurrentHashMap<>();
    private final Map<Integer, StaticList> staticLists;
    /** The first offset at which another quorum committed other records. */
    private final long disputedFrom;
    private final Rivalry rivalry;
    /** The offset of the voters record in the first batch of the log; -1 if there is none. */
    private final long firstVoters;
    private final List<Stall> stalls;

    /** Without the lineage, any two logs that contradict each other count as a split. */
    public Watermarks(CaptureHistory cluster, Branch branch) {
        this(cluster, branch, Rivalry.SPLIT);
    }

    private Watermarks(CaptureHistory cluster, Branch branch, Rivalry rivalry) {
        this.rivalry = rivalry;
        this.cluster = cluster;
        this.branch = branch;
        cluster.spansOf(branch).stream().filter(span -> span.from() <= span.to()).forEach(span -> spans.put(span.from(), span));
        MinorityLeader.all(branch.state()).stream().map(leader -> (Event.LeaderChange) leader.at().event())
            .forEach(election -> minorityLeaders.put(election.at().epoch(), election));
        boolean wasStatic = spans.values().stream().anyMatch(span -> span.source() == VoterSource.STATIC);
        staticLists = wasStatic ? cluster.staticLists(branch) : Map.of();
        disputedFrom = cluster.conflict() ? firstFork(cluster) : Long.MAX_VALUE;
        firstVoters = branch.state().events().only(Event.Voters.class).map(Event::at).findFirst()
            .filter(at -> at.baseOffset() == 0).map(RecordAt::offset).orElse(-1L);
        stalls = branch.isMain() ? Stalls.of(cluster) : List.of();
    }

    /** With what the lineage knows about two logs that contradict each other. It is worked out once for each branch. */
    public static Watermarks of(Analysis analysis, Branch branch) {
        record ByBranch(Map<Branch, Watermarks> all) {
        }
        CaptureHistory cluster = analysis.cluster();
        boolean isSuccession = cluster.conflict() && analysis.lineage().behindConflict(cluster).isPresent();
        Rivalry successor = branch.isMain() ? Rivalry.LATER_LOG : Rivalry.EARLIER_LOG;
        return analysis.derived(ByBranch.class, whole -> new ByBranch(new ConcurrentHashMap<>())).all()
            .computeIfAbsent(branch, first -> new Watermarks(cluster, branch, isSuccession ? successor : Rivalry.SPLIT));
    }

    /** The lowest offset at which two branches differ. */
    public static long firstFork(CaptureHistory cluster) {
        return cluster.branches().stream().flatMapToLong(other -> other.forkOffset().stream()).min().orElse(Long.MAX_VALUE);
    }

    /** The answers of all branches that reach a high watermark with records of their own, the main branch first. */
    public static List<VoterAnswer> at(CaptureHistory cluster, long highWatermark) {
        return cluster.branches().stream().flatMap(branch -> new Watermarks(cluster, branch).at(highWatermark).stream()).toList();
    }

    /** Empty if the branch has the records of a time, in milliseconds since 1970. */
    public Optional<Outside> outside(long time) throws IOException {
        LogClock clock = new LogClock(cluster, branch);
        if (clock.start().isEmpty()) {
            return Optional.of(Outside.GAP);
        }
        OptionalLong next = firstAfter(time);
        if (next.isEmpty()) {
            return time > clock.end().orElse(time) ? Optional.of(Outside.AFTER) : Optional.empty();
        }
        if (branch.held().epochAt(next.getAsLong() - 1).isPresent()) {
            return Optional.empty();
        }
        return Optional.of(next.getAsLong() == branch.held().startOffset() ? Outside.BEFORE : Outside.GAP);
    }

    /** The branch on which the leader went on writing after the last of its records that this branch has. */
    public Optional<Branch> tail(long end) {
        OptionalInt epoch = branch.held().epochAt(end - 1);
        return cluster.branches().stream().filter(tail -> tail.forkOffset().equals(OptionalLong.of(end))
            && tail.held().epochAt(end).equals(epoch) && !branch.held().epochAt(end).equals(epoch)).findFirst();
    }

    /** What the leader had certainly written before the high watermark moved on, even if this branch lacks those records. */
    public Optional<VoterAnswer> appendedAt(long highWatermark) {
        Optional<Branch> tail = tail(highWatermark);
        if (tail.isPresent()) {
            return new Watermarks(cluster, tail.get()).evenIfLost(tail.get().held().endBelow(highWatermark));
        }
        return at(highWatermark).flatMap(committed -> evenIfLost(committed.lastAppended(highWatermark) + 1));
    }

    /** Empty beyond the end of the branch, up to its fork, and above a lost record, where there never was a high watermark. */
    public Optional<VoterAnswer> at(long highWatermark) {
        return evenIfLost(highWatermark).filter(answer -> !isLost(answer));
    }

    /** What the records below a number say, for views of the log itself. The number may only be an offset. */
    public Optional<VoterAnswer> evenIfLost(long highWatermark) {
        return spanAt(highWatermark)
            .map(span -> new VoterAnswer(branch, span, below(highWatermark), isExposed(highWatermark),
                highWatermark > disputedFrom ? rivalry : Rivalry.NONE, highWatermark <= firstVoters, basis(span, highWatermark),
                actedOn(span, highWatermark), stallAt(highWatermark).filter(Stall::isOngoing).isPresent()));
    }

    private Optional<VoterSpan> spanAt(long highWatermark) {
        return Optional.ofNullable(spans.floorEntry(highWatermark)).map(Map.Entry::getValue)
            .filter(span -> highWatermark <= span.to());
    }

    /** Up to its fork, a branch has the answers of the main one. */
    public Optional<VoterAnswer> atOrOnMain(long highWatermark) {
        return at(highWatermark).or(() -> new Watermarks(cluster, cluster.main().orElseThrow()).at(highWatermark));
    }

    /** Exclusive end of the records of a time, in milliseconds since 1970. The high watermark was no higher then. */
    public long endAt(long time) throws IOException {
        return firstAfter(time).orElse(branch.held().endOffset());
    }

    /** One answer for a time asks this several times, and each search reads the log. */
    private OptionalLong firstAfter(long time) throws IOException {
        if (!searched.containsKey(time)) {
            searched.put(time, new LogClock(cluster, branch).firstAfter(time));
        }
        return searched.get(time);
    }

    /** The change that was stalled while the log had this end. */
    public Optional<Stall> stallAt(long logEnd) {
        return stalls.stream().filter(stall -> stall.covers(logEnd)).findFirst();
    }

    private Status below(long highWatermark) {
        long offset = Math.max(0, highWatermark - 1);
        OptionalInt epoch = branch.held().epochAt(offset);
        if (epoch.isPresent()) {
            return branch.isProven(offset) ? Status.PROVEN
                : statuses.computeIfAbsent(offset, unknown -> cluster.status(offset, epoch.getAsInt()));
        }
        return offset < (branch.isMain() ? cluster.provenEnd() : branch.provenEnd()) ? Status.PROVEN : Status.UNPROVEN;
    }

    private boolean isExposed(long highWatermark) {
        long offset = Math.max(0, highWatermark - 1);
        OptionalInt epoch = branch.held().epochAt(offset);
        if (epoch.isEmpty()) {
            boolean checkpointAhead = branch.isMain() && cluster.provenEnd() > branch.provenEnd();
            return offset < (checkpointAhead ? cluster.provenEnd() : branch.exposedEnd());
        }
        return below(highWatermark) == Status.PROVEN && cluster.branches().stream()
            .filter(any -> any.held().epochAt(offset).equals(epoch)).flatMap(any -> any.proofsOf(offset).stream())
            .anyMatch(proof -> proof.kind().exposed());
    }

    private Optional<StaticList.Basis> basis(VoterSpan span, long highWatermark) {
        if (span.source() != VoterSource.STATIC || span.voters().isEmpty()) {
            return Optional.empty();
        }
        boolean isStated = Set.copyOf(cluster.options().staticVoters()).equals(span.voters().get().ids());
        return staticList(highWatermark).map(StaticList::basis)
            .or(() -> Optional.of(isStated ? StaticList.Basis.OPERATOR : StaticList.Basis.LAST_START));
    }

    /** The list of the leader that wrote the record below a high watermark. It only applies if the quorum was static then. */
    public Optional<StaticList> staticList(long highWatermark) {
        return Optional.ofNullable(staticLists.get(epochBelow(highWatermark).orElse(-1)));
    }

    /** Epochs never fall, so a missing record between two records of one epoch has that epoch too. */
    public static OptionalInt epochAcrossGap(HeldOffsets held, long missing) {
        if (missing <= held.startOffset() || missing >= held.endOffset()) {
            return OptionalInt.empty();
        }
        OptionalInt after = OptionalInt.of(held.atOrAbove(missing).epoch());
        return held.epochAt(held.endBelow(missing) - 1).equals(after) ? after : OptionalInt.empty();
    }

    private OptionalInt epochBelow(long highWatermark) {
        long offset = Math.max(0, highWatermark - 1);
        HeldOffsets held = branch.held();
        OptionalInt epoch = held.epochAt(offset).isPresent() ? held.epochAt(offset) : epochAcrossGap(held, offset);
        if (epoch.isPresent()) {
            return epoch;
        }
        return cluster.copies().stream().flatMap(copy -> copy.checkpoints().stream()).map(CheckpointFacts::id)
            .filter(id -> id.endOffset() == highWatermark).mapToInt(CheckpointId::epoch).findFirst();
    }

    /** A leader that writes a voters record acts on that one from then on. */
    private Optional<List<Integer>> actedOn(VoterSpan span, long highWatermark) {
        return Optional.ofNullable(minorityLeaders.get(branch.held().epochAt(highWatermark - 1).orElse(-1)))
            .filter(election -> span.record().filter(record -> record.offset() < election.at().offset()).isPresent())
            .map(election -> election.voters().stream().map(VoterKey::id).sorted().toList());
    }

    /** The number at the end of the branch; -1 if it has none. */
    public long end() {
        return spans.isEmpty() ? -1 : spans.lastEntry().getValue().to();
    }

    /** The numbers at which the answer can change. It holds until the next one or the {@link #end}. */
    public NavigableSet<Long> borders() {
        // Whether a record is proven or lost can depend on the epochs and proofs of any branch.
        LongStream.Builder offsets = LongStream.builder().add(firstVoters).add(cluster.provenEnd());
        for (Branch any : cluster.branches()) {
            any.held().ranges().forEach(range -> offsets.add(range.baseOffset()).add(range.endOffset()));
            // A proof excludes the records of older epochs from its own last offset on, even if no copy holds that one.
            any.proofs().forEach(proof -> offsets.add(proof.endOffset() - 1).add(proof.endOffset()));
            any.forkOffset().ifPresent(offsets);
            any.contradictions().forEach(offsets::add);
        }
        spans.keySet().forEach(first -> offsets.add(first - 1));
        return offsets.build().map(offset -> offset + 1).filter(first -> spanAt(first).isPresent()).boxed()
            .collect(Collectors.toCollection(TreeSet::new));
    }

    /** The spans of the voters records. A branch that is lost from its fork on has only those of its own. */
    public List<VoterSpan> spans() {
        return beginsLost() || branch.isMain() ? branch.spans() : rows();
    }

    /** The same for a list, in which a row ends where its status does. Of the lost records, only voters records have a row. */
    private List<VoterSpan> rows() {
        List<VoterSpan> rows = new ArrayList<>();
        NavigableSet<Long> borders = borders();
        for (long first : borders) {
            VoterAnswer answer = evenIfLost(first).orElseThrow();
            if (isLost(answer) && !answer.span().status().equals(Optional.of(Status.LOST))) {
                continue;
            }
            int end = rows.size() - 1;
            boolean goesOn = end >= 0 && first > answer.span().from() && rows.get(end).to() == first - 1
                && rows.get(end).status().equals(answer.status());
            long next = Objects.requireNonNullElse(borders.higher(first), end() + 1);
            rows.add(answer.cut(goesOn ? rows.remove(end).from() : first, next - 1));
        }
        return rows;
    }

    /** All rows, or that of one high watermark, if it can have been one. */
    public List<VoterSpan> rows(OptionalLong asked) {
        return rows().stream().filter(row -> asked.stream().allMatch(highWatermark -> row.from() <= highWatermark
            && highWatermark <= row.to() && at(highWatermark).isPresent())).toList();
    }

    /** A log cannot be committed beyond a lost record, even if nothing excludes the later ones themselves. */
    private boolean isLost(VoterAnswer answer) {
        boolean followsLost = beginsLost() || answer.span().status().equals(Optional.of(Status.LOST));
        return answer.below() == Status.LOST || answer.below() == Status.UNPROVEN && followsLost;
    }

    private boolean beginsLost() {
        return !spans.isEmpty() && below(spans.firstKey()) == Status.LOST;
    }

    /** The last high watermark of a span below which the log is proven. */
    public OptionalLong provenTo(VoterSpan span) {
        return LongStream.of(span.to(), cluster.provenEnd(), branch.provenEnd(), branch.provenEndWithin(span.from(), span.to()))
            .filter(to -> span.from() <= to && to <= span.to() && below(to) == Status.PROVEN).max();
    }

    /** The last high watermark of a span that is proven to have been reached. */
    public OptionalLong reachedTo(VoterSpan span) {
        if (span.from() <= span.to() && isExposed(span.to())) {
            return OptionalLong.of(span.to());
        }
        return LongStream.concat(provenTo(span).stream(), branch.proofs().stream().mapToLong(Proof::endOffset))
            .filter(to -> span.from() <= to && to <= span.to() && isExposed(to)).max();
    }

    /** A change that is undecided, as before a gap, is no longer open from the first high watermark with later proven voters. */
    public static OptionalLong supersededAt(CaptureHistory cluster, long offset) {
        return cluster.main().stream().flatMap(main -> main.spans().stream())
            .filter(span -> span.from() > offset + 1 && span.status().equals(Optional.of(Status.PROVEN)))
            .mapToLong(VoterSpan::from).findFirst();
    }
}
