package kraftaudit.audit.cli;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import kraftaudit.audit.answers.LogSpan;
import kraftaudit.audit.answers.Moment;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.facts.lineage.BreakWords;
import kraftaudit.audit.facts.lineage.Generations;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Times;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.account.nodes.Interval;
import kraftaudit.replay.lineage.Break;
import kraftaudit.replay.quorum.describe.Describe;

/**
 * The generations that a moment means. A time belongs to one, but a high watermark can have occurred in several.
 *
 * @param capture with those generations as its clusters
 * @param moment  the same moment, no longer relative to the end of the present
 * @param notes   sentences that the answer needs
 */
record ChosenGenerations(CaptureInput capture, Moment moment, List<String> notes) {
    static ChosenGenerations at(Moment moment, CaptureInput capture) throws IOException {
        List<Analysis> chosen = new ArrayList<>();
        List<String> notes = new ArrayList<>();
        Moment fixed = moment;
        for (Analysis present : capture.analyses()) {
            if (present.lineage().breaks().isEmpty()) {
                chosen.add(present);
                OptionalLong start = startWithin(moment, present.cluster());
                if (start.isPresent() && capture.analyses().size() == 1) {
                    fixed = new Moment.Time(Instant.ofEpochMilli(start.getAsLong()), Duration.ofSeconds(1));
                    notes.add("The log begins within that minute, so this answer is for " + Times.ifKnown(start.getAsLong())
                            + ".");
                }
                continue;
            }
            OptionalLong time = moment.time(present.cluster());
            if (time.isPresent() || moment.equals(Moment.END)) {
                Analysis then = Generations.analysisOf(present.lineage().inUseAt(time.orElse(Long.MAX_VALUE)), present);
                chosen.add(then);
                notes.addAll(BreakWords.notes(then, Interval.at(time.orElse(Long.MAX_VALUE))));
                fixed = then == present ? fixed : new Moment.Time(Instant.ofEpochMilli(time.getAsLong()), moment.unit());
            } else {
                long highWatermark = moment.highWatermark(present.cluster());
                chosen.addAll(Generations.reaching(highWatermark, present));
                present.lineage().breaks().forEach(event -> repetition(highWatermark, event, present).ifPresent(notes::add));
            }
        }
        return new ChosenGenerations(Generations.only(capture, chosen), fixed, notes);
    }

    /** The second in which the log begins, if that is after the start of the minute that was asked for, and within it. */
    private static OptionalLong startWithin(Moment moment, CaptureHistory cluster) throws IOException {
        OptionalLong minute = moment.time(cluster);
        if (minute.isEmpty() || moment instanceof Moment.Before || !moment.unit().equals(Duration.ofMinutes(1))) {
            return OptionalLong.empty();
        }
        long start = LogSpan.of(cluster).orElseThrow().start().toEpochMilli();
        boolean isWithin = minute.getAsLong() < start && start < minute.getAsLong() + moment.unit().toMillis();
        return isWithin ? OptionalLong.of(start - Math.floorMod(start, 1000)) : OptionalLong.empty();
    }

    private static Optional<String> repetition(long highWatermark, Break event, Analysis present) {
        if (!event.cause().isSuccession() || highWatermark <= event.fork().map(Break.Fork::offset).orElse(0L)) {
            return Optional.empty();
        }
        String asked = "High watermark " + Names.number(highWatermark);
        if (event.kind() == Break.Kind.INTERLUDE) {
            return Optional.of(asked + (highWatermark <= event.reached() ? " occurred" : " may have occurred") + " twice: also "
                + "in the log that began with " + BreakWords.name(event) + ". A time for --at chooses one of them.");
        }
        if (highWatermark > Describe.highest(present.cluster())) {
            return Optional.of(asked + " is beyond the log that the cluster has had since " + BreakWords.name(event) + ".");
        }
        boolean isShown = event.isCertain() && event.fork().isPresent() && highWatermark <= event.reached();
        return Optional.of(asked + (isShown ? " occurred" : " may have occurred") + " twice: before and after "
            + BreakWords.name(event) + ". A time for --at chooses one of them.");
    }
}
