package kraftaudit.audit.cli;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.audit.answers.ComplianceRequest;
import kraftaudit.audit.answers.Moment;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.facts.period.Period;
import kraftaudit.audit.output.casefile.PeriodTables;
import kraftaudit.audit.verdict.table.AskedPeriod;
import kraftaudit.audit.verdict.table.GenerationPeriod;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.access.Authorizer;
import picocli.CommandLine.Option;

/** The part of the log that a command looks at. */
final class PeriodOptions {
    @Option(names = "--at", paramLabel = "MOMENT", converter = MomentConverter.class,
        description = "only what was written at this moment; 02:13 means that whole minute")
    private Optional<Moment> at = Optional.empty();

    @Option(names = "--since", paramLabel = "MOMENT", converter = MomentConverter.class,
        description = "the first moment of the period")
    private Optional<Moment> since = Optional.empty();

    @Option(names = "--until", paramLabel = "MOMENT", converter = MomentConverter.class,
        description = "the last moment (default end): 02:25 includes that minute, an offset is exclusive")
    private Optional<Moment> until = Optional.empty();

    void check() throws WrongUsage {
        if (at.isPresent() && (since.isPresent() || until.isPresent())) {
            throw new WrongUsage("--at is one moment: give either --at, or --since and --until");
        }
    }

    void refuseReversed(List<CaptureHistory> clusters) throws WrongUsage, IOException {
        for (CaptureHistory cluster : clusters) {
            if (AskedPeriod.of(request(), cluster).isReversed()) {
                throw new WrongUsage("the period ends before it begins");
            }
        }
    }

    /** Says so if the offset of {@code --at} occurred twice. */
    List<String> repetitions(CaptureInput capture) throws IOException {
        return at.isPresent() && at.get() instanceof Moment.Offset ? ChosenGenerations.at(at.get(), capture).notes() : List.of();
    }

    boolean isGiven() {
        return at.isPresent() || since.isPresent() || until.isPresent();
    }

    Optional<Moment> first() {
        return at.or(() -> since);
    }

    Optional<Moment> last() {
        return at.or(() -> until);
    }

    /** The bounds for a verdict. One moment lasts as long as its unit, and an offset includes its record. */
    ComplianceRequest request() {
        return new ComplianceRequest(first(), at.map(PeriodOptions::endOf).or(() -> until), List.of(), Optional.empty());
    }

    private static Moment endOf(Moment moment) {
        return switch (moment) {
            case Moment.Before before ->
                new Moment.Before(before.duration().minus(before.unit()).plusMillis(1), Duration.ofMillis(1));
            case Moment.Offset given -> new Moment.AtRecord(given.offset());
            case Moment.AtRecord _, Moment.OffsetOrTime _, Moment.End _, Moment.Time _, Moment.Clock _ -> moment;
        };
    }

    /** The part of a cluster's log; all of it by default. */
    Period of(CaptureHistory history) throws IOException {
        return at.isPresent() ? Period.at(at.get(), history) : Period.between(since, until, history);
    }

    /** The parts of several clusters, each by its own clock. */
    List<Period> of(List<CaptureHistory> clusters) throws IOException {
        List<Period> parts = new ArrayList<>();
        for (CaptureHistory cluster : clusters) {
            parts.add(of(cluster));
        }
        return parts;
    }

    /** What the copies hold of the period. */
    PeriodTables tables(CaptureInput capture, Authorizer authorizer, boolean csvRaw) throws IOException {
        return PeriodTables.of(capture, isGiven() ? of(capture.clusters()) : List.of(), authorizer, csvRaw);
    }

    /** The part of the log if only offsets were given: no log has to be read for that. */
    Optional<Period> ofOffsets() {
        List<Moment> given = Stream.of(at, since, until).flatMap(Optional::stream).toList();
        if (!given.stream().allMatch(Moment.Offset.class::isInstance)) {
            return Optional.empty();
        }
        long from = at.or(() -> since).map(PeriodOptions::offset).orElse(0L);
        return Optional.of(Period.ofOffsets(from,
            at.isPresent() ? from + 1 : until.map(PeriodOptions::offset).orElse(Long.MAX_VALUE)));
    }

    /** Milliseconds since 1970; {@code until} is exclusive. */
    record Times(long from, long until) {
    }

    /** The period in text logs that end at a time. */
    Times times(Instant end) throws WrongUsage {
        Optional<Moment> first = first();
        Optional<Moment> last = last();
        long from = first.isEmpty() ? Long.MIN_VALUE : time(first.get(), end);
        return new Times(from, last.isEmpty() ? Long.MAX_VALUE : time(last.get(), end) + last.get().unit().toMillis());
    }

    private static long time(Moment moment, Instant end) throws WrongUsage {
        return switch (moment) {
            case Moment.Offset _, Moment.AtRecord _ ->
                throw new WrongUsage("a text log has no offsets: give a time, such as 2026-12-01T02:13Z, 02:13 or -15m");
            // A time of day is the nearest one within 12 hours. Here it is the last one, with an hour for people who round up.
            case Moment.Clock _ -> moment.time(end.minus(Duration.ofHours(11))).toEpochMilli();
            case Moment.OffsetOrTime _, Moment.End _, Moment.Before _, Moment.Time _ -> moment.time(end).toEpochMilli();
        };
    }

    private static long offset(Moment moment) {
        return ((Moment.Offset) moment).offset();
    }

    /** The period in each generation of each cluster that it reaches into. */
    List<GenerationPeriod> shares(CaptureInput capture) throws IOException {
        List<GenerationPeriod> shares = new ArrayList<>();
        for (Analysis present : capture.analyses()) {
            shares.addAll(GenerationPeriod.of(present, of(present.cluster())));
        }
        return shares;
    }
}
