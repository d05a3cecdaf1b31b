package kraftaudit.audit.verdict.table;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kraftaudit.audit.answers.ComplianceRequest;
import kraftaudit.audit.answers.Moment;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.lineage.Generations;
import kraftaudit.replay.account.nodes.Interval;
import kraftaudit.replay.lineage.Lineage;

/**
 * A period, divided among the generations of a cluster. An offset that occurred in several of them makes the period as wide as
 * it can be, so that no break is left out by mistake.
 *
 * @param time  a side without a bound is open
 * @param parts at least one, the oldest first
 */
public record PeriodParts(Interval time, List<Part> parts) {
    /** A generation, and the bounds of its share of the period. */
    public record Part(Analysis generation, Optional<Moment> since, Optional<Moment> until) {
        public ComplianceRequest of(ComplianceRequest whole) {
            ComplianceRequest later = since.map(whole::withSince).orElse(whole);
            return until.map(later::withUntil).orElse(later);
        }
    }

    /** Times such as {@code -15m} count from the end of the present. */
    public static PeriodParts of(Analysis any, Optional<Moment> since, Optional<Moment> until) throws IOException {
        Analysis present = Generations.present(any);
        AskedPeriod asked = AskedPeriod.of(new ComplianceRequest(since, until, List.of(), Optional.empty()), present.cluster());
        long first = times(asked.since(), 0, present).stream().min(Long::compare).orElse(Long.MIN_VALUE);
        long last = times(asked.until(), -1, present).stream().max(Long::compare).orElse(Long.MAX_VALUE);
        Interval time = new Interval(first, Math.max(first, last));
        if (present.lineage().parts().size() == 1) {
            return new PeriodParts(time, List.of(new Part(present, since, until)));
        }
        Optional<Moment> from = asked.firstTime().isPresent() ? at(first) : since;
        Optional<Moment> to = asked.lastTime().isPresent() ? at(last) : until;
        List<Part> parts = new ArrayList<>();
        for (Lineage.Part own : present.lineage().parts()) {
            boolean isOver = own.generation().endedBy().filter(end -> end.firstSecondAfter() <= first).isPresent();
            if (own.time().last() >= first && !isOver && (own.time().first() <= time.last() || parts.isEmpty())) {
                parts.add(new Part(Generations.analysisOf(own.generation(), present),
                    parts.isEmpty() ? from : at(own.time().first()), own.time().last() < last ? at(own.time().last()) : to));
            }
        }
        return new PeriodParts(time, parts);
    }

    private static Optional<Moment> at(long time) {
        return Optional.of(moment(time));
    }

    static Moment moment(long time) {
        return new Moment.Time(Instant.ofEpochMilli(time), Duration.ofMillis(1));
    }

    private static List<Long> times(Optional<AskedPeriod.Bound> bound, int step, Analysis present) throws IOException {
        List<Long> times = new ArrayList<>();
        for (Lineage.Part part : bound.isPresent() ? present.lineage().parts() : List.<Lineage.Part>of()) {
            times.add(bound.get().time().isPresent() ? bound.get().time().getAsLong()
                : new Extents(part.generation().history()).timeOf(bound.get().highWatermark() + step));
        }
        times.removeIf(unknown -> unknown == -1);
        return times;
    }
}
