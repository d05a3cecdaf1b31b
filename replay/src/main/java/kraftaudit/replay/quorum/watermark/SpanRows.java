package kraftaudit.replay.quorum.watermark;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.Status;
import kraftaudit.replay.VoterSpan;
import kraftaudit.replay.proof.Proof;

/** Divides the high watermarks of one branch into the rows of a table. */
public final class SpanRows {
    private final CaptureHistory cluster;
    private final Branch branch;
    private final Watermarks watermarks;
    private final RecordStatuses statuses;

    SpanRows(CaptureHistory cluster, Branch branch, Watermarks watermarks, RecordStatuses statuses) {
        this.cluster = cluster;
        this.branch = branch;
        this.watermarks = watermarks;
        this.statuses = statuses;
    }

    /** The numbers at which the answer can change. It holds until the next one or the end of the branch. */
    public NavigableSet<Long> borders() {
        // Whether a record is proven or lost can depend on the epochs and proofs of any branch.
        LongStream.Builder offsets = LongStream.builder().add(watermarks.firstVoters()).add(cluster.provenEnd());
        for (Branch any : cluster.branches()) {
            any.held().ranges().forEach(range -> offsets.add(range.baseOffset()).add(range.endOffset()));
            // A proof excludes the records of older epochs from its own last offset on, even if no copy holds that one.
            any.proofs().forEach(proof -> offsets.add(proof.endOffset() - 1).add(proof.endOffset()));
            any.forkOffset().ifPresent(offsets);
            any.contradictions().forEach(offsets::add);
        }
        watermarks.spanStarts().forEach(first -> offsets.add(first - 1));
        return offsets.build().map(offset -> offset + 1).filter(first -> watermarks.spanAt(first).isPresent()).boxed()
            .collect(Collectors.toCollection(TreeSet::new));
    }

    /** The spans of the voters records. A branch that is lost from its fork on has only those of its own. */
    public List<VoterSpan> spans() {
        return watermarks.beginsLost() || branch.isMain() ? branch.spans() : rows();
    }

    /** The same for a list, in which a row ends where its status does. Of the lost records, only voters records have a row. */
    private List<VoterSpan> rows() {
        List<VoterSpan> rows = new ArrayList<>();
        NavigableSet<Long> borders = borders();
        for (long first : borders) {
            VoterAnswer answer = watermarks.evenIfLost(first).orElseThrow();
            if (watermarks.isLost(answer) && !answer.span().status().equals(Optional.of(Status.LOST))) {
                continue;
            }
            int end = rows.size() - 1;
            boolean goesOn = end >= 0 && first > answer.span().from() && rows.get(end).to() == first - 1
                && rows.get(end).status().equals(answer.status());
            long next = Objects.requireNonNullElse(borders.higher(first), watermarks.end() + 1);
            rows.add(answer.cut(goesOn ? rows.remove(end).from() : first, next - 1));
        }
        return rows;
    }

    /** All rows, or that of one high watermark, if it can have been one. */
    public List<VoterSpan> rows(OptionalLong asked) {
        return rows().stream().filter(row -> asked.stream().allMatch(highWatermark -> row.from() <= highWatermark
            && highWatermark <= row.to() && watermarks.at(highWatermark).isPresent())).toList();
    }

    /** The last high watermark of a span below which the log is proven. */
    public OptionalLong provenTo(VoterSpan span) {
        if (span.from() <= span.to() && statuses.below(span.to()) == Status.PROVEN) {
            return OptionalLong.of(span.to());
        }
        return LongStream.of(cluster.provenEnd(), branch.provenEnd(), branch.provenEndWithin(span.from(), span.to()))
            .filter(to -> span.from() <= to && to <= span.to() && statuses.below(to) == Status.PROVEN).max();
    }

    /** The last high watermark of a span that is proven to have been reached. */
    public OptionalLong reachedTo(VoterSpan span) {
        if (span.from() <= span.to() && statuses.isExposed(span.to())) {
            return OptionalLong.of(span.to());
        }
        return LongStream.concat(provenTo(span).stream(), branch.proofs().stream().mapToLong(Proof::endOffset))
            .filter(to -> span.from() <= to && to <= span.to() && statuses.isExposed(to)).max();
    }

    /** A change that is undecided, as before a gap, is no longer open from the first high watermark with later proven voters. */
    public static OptionalLong supersededAt(CaptureHistory cluster, long offset) {
        return cluster.main().stream().flatMap(main -> main.spans().stream())
            .filter(span -> span.from() > offset + 1 && span.status().equals(Optional.of(Status.PROVEN)))
            .mapToLong(VoterSpan::from).findFirst();
    }
}
