package kraftaudit.audit.watermarks;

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
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import kraftaudit.reader.event.Event;
import kraftaudit.reader.event.RecordAt;
import kraftaudit.reader.event.VoterKey;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.MinorityLeader;
import kraftaudit.replay.Status;
import kraftaudit.replay.VoterSource;
import kraftaudit.replay.VoterSpan;

/** The {@link VoterAnswer} for every high watermark of one branch. */
public final class Watermarks {
    private final CaptureHistory cluster;
    private final Branch branch;
    private final NavigableMap<Long, VoterSpan> spans = new TreeMap<>();
    private final Map<Integer, Event.LeaderChange> minorityLeaders = new HashMap<>();
    private final Set<Integer> elected;
    /** The first offset at which another quorum committed other records. */
    private final long disputedFrom;
    /** The offset of the voters record in the first batch of the log; -1 if there is none. */
    private final long firstVoters;

    public Watermarks(CaptureHistory cluster, Branch branch) {
        this.cluster = cluster;
        this.branch = branch;
        cluster.spansOf(branch).stream().filter(span -> span.from() <= span.to()).forEach(span -> spans.put(span.from(), span));
        MinorityLeader.all(branch.state()).stream().map(leader -> (Event.LeaderChange) leader.at().event())
            .forEach(election -> minorityLeaders.put(election.at().epoch(), election));
        elected = branch.state().events().only(Event.LeaderChange.class).map(election -> election.at().epoch())
            .collect(Collectors.toSet());
        disputedFrom = !cluster.conflict() ? Long.MAX_VALUE
            : cluster.branches().stream().flatMapToLong(other -> other.forkOffset().stream()).min().orElse(Long.MAX_VALUE);
        firstVoters = branch.state().events().only(Event.Voters.class).map(Event::at).findFirst()
            .filter(at -> at.baseOffset() == 0).map(RecordAt::offset).orElse(-1L);
    }

    /** The answers of all branches that reach a high watermark with records of their own, the main branch first. */
    public static List<VoterAnswer> at(CaptureHistory cluster, long highWatermark) {
        return cluster.branches().stream().flatMap(branch -> new Watermarks(cluster, branch).at(highWatermark).stream()).toList();
    }

    /** Empty beyond the end of the branch, and up to its fork. */
    public Optional<VoterAnswer> at(long highWatermark) {
        return Optional.ofNullable(spans.floorEntry(highWatermark)).map(Map.Entry::getValue)
            .filter(span -> highWatermark <= span.to())
            .map(span -> new VoterAnswer(branch, span, reached(highWatermark), highWatermark > disputedFrom,
                highWatermark <= firstVoters, isAssumed(span, highWatermark), actedOn(span, highWatermark)));
    }

    private Status reached(long highWatermark) {
        long offset = Math.max(0, highWatermark - 1);
        OptionalInt epoch = branch.held().epochAt(offset);
        if (epoch.isPresent()) {
            return branch.isProven(offset) ? Status.PROVEN : cluster.status(offset, epoch.getAsInt());
        }
        return offset < (branch.isMain() ? cluster.provenEnd() : branch.provenEnd()) ? Status.PROVEN : Status.UNPROVEN;
    }

    private boolean isAssumed(VoterSpan span, long highWatermark) {
        return span.source() == VoterSource.STATIC && span.voters().isPresent()
            && !elected.contains(branch.held().epochAt(Math.max(0, highWatermark - 1)).orElse(-1));
    }

    /** A leader that writes a voters record acts on that one from then on. */
    private Optional<List<Integer>> actedOn(VoterSpan span, long highWatermark) {
        return Optional.ofNullable(minorityLeaders.get(branch.held().epochAt(highWatermark - 1).orElse(-1)))
            .filter(election -> span.record().filter(record -> record.offset() < election.at().offset()).isPresent())
            .map(election -> election.voters().stream().map(VoterKey::id).sorted().toList());
    }

    /** The highest high watermark; -1 if the branch has none. */
    public long last() {
        return spans.isEmpty() ? -1 : spans.lastEntry().getValue().to();
    }

    /** The answers, by the high watermark from which each holds until the next one or the {@link #last}. */
    public NavigableMap<Long, VoterAnswer> answers() {
        // Whether a record is proven or lost can depend on the epochs and proofs of any branch.
        NavigableSet<Long> offsets = new TreeSet<>(List.of(firstVoters, cluster.provenEnd()));
        for (Branch any : cluster.branches()) {
            any.held().ranges().forEach(range -> offsets.addAll(List.of(range.baseOffset(), range.endOffset())));
            any.proofs().forEach(proof -> offsets.add(proof.endOffset()));
            any.forkOffset().ifPresent(offsets::add);
            offsets.addAll(any.contradictions());
        }
        spans.keySet().forEach(first -> offsets.add(first - 1));
        NavigableMap<Long, VoterAnswer> answers = new TreeMap<>();
        for (long offset : offsets) {
            at(offset + 1).filter(answer -> answers.isEmpty() || !answers.lastEntry().getValue().equals(answer))
                .ifPresent(answer -> answers.put(offset + 1, answer));
        }
        return answers;
    }

    /** The spans of a list of the voters. A branch that is lost from its fork on has only those of its own voters records. */
    public List<VoterSpan> spans() {
        boolean lost = !spans.isEmpty() && reached(spans.firstKey()) == Status.LOST;
        return lost || branch.isMain() ? branch.spans() : cutSpans().toList();
    }

    /** The span of one high watermark, if it can have been one. Beyond the proof it is cut, so as to claim no more. */
    public Optional<VoterSpan> spanAt(long highWatermark) {
        return at(highWatermark).filter(answer -> answer.reached() != Status.LOST).map(answer -> answer.reached() == Status.PROVEN
            ? answer.span() : cutSpans().filter(span -> highWatermark <= span.to()).findFirst().orElseThrow());
    }

    private Stream<VoterSpan> cutSpans() {
        NavigableMap<Long, VoterAnswer> answers = answers();
        return answers.entrySet().stream().map(row -> row.getValue().cut(row.getKey(),
            Objects.requireNonNullElse(answers.higherKey(row.getKey()), last() + 1) - 1));
    }

    /** The last high watermark of a span that is proven to have been reached. */
    public OptionalLong provenTo(VoterSpan span) {
        return LongStream.of(span.to(), cluster.provenEnd(), branch.provenEnd(), branch.provenEndWithin(span.from(), span.to()))
            .filter(to -> span.from() <= to && to <= span.to() && reached(to) == Status.PROVEN).max();
    }
}
