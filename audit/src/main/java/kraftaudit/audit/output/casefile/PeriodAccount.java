package kraftaudit.audit.output.casefile;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.period.Period;
import kraftaudit.replay.Branch;
import kraftaudit.replay.LogClock;
import kraftaudit.replay.account.nodes.Interval;
import kraftaudit.replay.cluster.Coverage;
import kraftaudit.replay.health.Incident;
import kraftaudit.replay.state.Change;
import kraftaudit.replay.state.Origin;

/** Divides a period of one cluster into the stretches that the copies cover, and those that they do not. */
public final class PeriodAccount {
    /** All of the log. */
    public static final Period WHOLE = Period.ofOffsets(0, Long.MAX_VALUE);

    private static final Set<Coverage.Reason> OF_STATE = EnumSet.of(Coverage.Reason.NO_CHECKPOINT, Coverage.Reason.NOT_UNDERSTOOD,
        Coverage.Reason.OTHER_QUORUM);
    /** People give the ends of the log in whole seconds. */
    private static final long SECOND = 1000;

    private final Analysis analysis;
    private final Period period;
    /** The times that were asked for; 0 and {@link Long#MAX_VALUE} for none. */
    private final long since;
    private final long until;
    private final Interval times;
    private final List<Stretch> stretches = new ArrayList<>();

    /** @throws IOException if a file can no longer be read */
    public PeriodAccount(Analysis analysis, Period period) throws IOException {
        this.analysis = analysis;
        this.period = period;
        this.times = period.interval(analysis.cluster());
        this.since = period.timeFrom().orElse(0);
        this.until = period.timeTo().orElse(Long.MAX_VALUE);
        if (analysis.coverage().from().isPresent()) {
            divide(analysis.cluster().main().orElseThrow());
        }
        if (stretches.isEmpty()) {
            stretches.add(Stretch.missing(Stretch.Extent.NO_LOG, since > 0 ? since : -1, until, OptionalLong.empty(),
                OptionalLong.empty()));
        }
    }

    /** The history of all copies, whatever the period. */
    public Analysis analysis() {
        return analysis;
    }

    public Period period() {
        return period;
    }

    public boolean isWhole() {
        return period.from() == 0 && period.to() == Long.MAX_VALUE && period.timeFrom().isEmpty() && period.timeTo().isEmpty();
    }

    /** In order, without a gap between them; at least one. */
    public List<Stretch> stretches() {
        return Collections.unmodifiableList(stretches);
    }

    private void divide(Branch main) throws IOException {
        LogClock clock = new LogClock(analysis.cluster(), main);
        long next = main.held().startOffset();
        long begins = clock.timeAt(next);
        if (since > 0 && since + SECOND < begins || until <= begins || period.from() > 0 && period.from() < next) {
            stretches.add(Stretch.missing(Stretch.Extent.BEFORE_LOG, since > 0 ? since : -1, Math.min(until, begins),
                OptionalLong.empty(), OptionalLong.of(next)));
        }
        for (Coverage.Hole gap : analysis.coverage().holes()) {
            if (gap.reason() == Coverage.Reason.GAP) {
                held(main, clock, next, gap.from());
                gap(gap, clock.timeAt(gap.from() - 1),
                    gap.to() < main.held().endOffset() ? clock.timeAt(gap.to()) : analysis.last().timestamp());
                next = gap.to();
            }
        }
        held(main, clock, next, main.held().endOffset());
        Origin last = analysis.last();
        if (until < Long.MAX_VALUE && until - SECOND > last.timestamp() || since > 0 && since > last.timestamp()) {
            stretches.add(Stretch.missing(Stretch.Extent.AFTER_LOG, Math.max(since, last.timestamp()), until,
                OptionalLong.of(last.offset() + 1), OptionalLong.empty()));
        }
    }

    private void held(Branch main, LogClock clock, long start, long end) throws IOException {
        long from = Math.max(start, period.from());
        long to = Math.min(end, period.to());
        // A quiet minute has no record, and is covered all the same.
        if (from < to || from == to && start < from && to < end) {
            List<Coverage.Hole> holes = analysis.coverage().within(from, to).holes();
            stretches.add(new Stretch(holes.stream().anyMatch(hole -> OF_STATE.contains(hole.reason())) ? Stretch.Extent.PARTIAL
                : Stretch.Extent.COVERED, from > start && since > 0 ? since : clock.timeAt(from),
                to < end && until < Long.MAX_VALUE ? until : clock.timeAt(to - 1), OptionalLong.of(from), OptionalLong.of(to),
                to - main.provenEndWithin(from, to), holes, Optional.empty()));
        }
    }

    /** A time in a gap has the offset of the gap's end. */
    private void gap(Coverage.Hole gap, long begins, long ends) {
        if (period.to() > gap.from() && (period.from() < gap.to() || period.from() == gap.to() && since > 0 && since < ends)) {
            boolean known = analysis.coverage().within(gap.from() - 1, gap.to() + 1).holes().stream()
                .noneMatch(hole -> hole.reason() == Coverage.Reason.NO_CHECKPOINT);
            List<Change> net = analysis.journal().acrossGaps().stream()
                .filter(change -> change.at().offset() >= gap.from() && change.at().offset() < gap.to()).toList();
            stretches.add(new Stretch(Stretch.Extent.GAP, Math.max(since, begins), Math.min(until, ends),
                OptionalLong.of(gap.from()), OptionalLong.of(gap.to()), 0, List.of(),
                known || !net.isEmpty() ? Optional.of(net) : Optional.empty()));
        }
    }

    /** The offsets of the period, with the whole of a gap in which it begins or ends. */
    public Period offsets() {
        return isWhole() ? period : new Period(stretches.getFirst().fromOffset().orElse(0),
            stretches.getLast().untilOffset().orElse(period.to()), period.timeFrom(), period.timeTo());
    }

    /** The last high watermark of the period whose records are here; empty if it has none. */
    public OptionalLong lastHeld() {
        return stretches.stream().filter(Stretch::isHeld).mapToLong(stretch -> stretch.untilOffset().orElseThrow()).max();
    }

    /** The history with only the incidents, the changes and the coverage of the period. */
    public Analysis narrowed() {
        return isWhole() ? analysis : analysis.narrowed(coverage(), analysis.journal().within(offsets().from(), offsets().to()),
            analysis.incidents().stream().filter(this::overlaps).toList(), times);
    }

    /** An incident that lasts at the end of the log goes on for all that the files show. */
    private boolean overlaps(Incident incident) {
        if (period.timeFrom().isPresent()) {
            long ended = incident.lasts() ? Long.MAX_VALUE : incident.until().timestamp();
            return times.overlaps(new Interval(incident.began(), ended));
        }
        boolean hasBegun = incident.from().offset() < period.to() || period.to() > analysis.last().offset();
        return hasBegun && (incident.lasts() || Math.max(incident.from().offset(), incident.until().offset()) >= period.from());
    }

    private Coverage coverage() {
        if (analysis.coverage().from().isEmpty()) {
            return analysis.coverage();
        }
        List<Stretch> held = stretches.stream().filter(Stretch::isHeld).toList();
        List<Coverage.Hole> holes = analysis.coverage().within(offsets().from(), offsets().to()).holes();
        if (held.isEmpty()) {
            boolean inGap = stretches.stream().anyMatch(stretch -> stretch.extent() == Stretch.Extent.GAP);
            return inGap ? new Coverage(Optional.empty(), Optional.empty(), holes) : Coverage.none(Coverage.Reason.OUTSIDE_LOG);
        }
        Stretch last = held.getLast();
        Coverage within = new Coverage(Optional.of(origin(held.getFirst().fromOffset().orElseThrow(), held.getFirst().from())),
            Optional.of(origin(last.untilOffset().orElseThrow() - 1, last.until())), holes);
        boolean outside = stretches.stream().anyMatch(stretch -> stretch.extent() == Stretch.Extent.AFTER_LOG
            || stretch.extent() == Stretch.Extent.BEFORE_LOG);
        return outside ? within.with(Coverage.none(Coverage.Reason.OUTSIDE_LOG).holes()) : within;
    }

    private Origin origin(long offset, long time) {
        return new Origin(offset, analysis.cluster().main().orElseThrow().held().epochAt(offset).orElse(-1), time, false);
    }
}
