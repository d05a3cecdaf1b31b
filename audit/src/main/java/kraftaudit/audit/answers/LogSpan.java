package kraftaudit.audit.answers;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.LogClock;
import kraftaudit.replay.copy.CheckpointFacts;

/** From when to when the main branch of a cluster was written. This decides which day a time without a date means. */
public record LogSpan(Instant start, Instant end) {
    /** The end of the year 9999, after which a time cannot be printed. */
    private static final long LAST = 253_402_300_799_999L;
    /** People round up: in a log that ends at 08:04, 08:30 is not yesterday. */
    private static final Duration ROUNDING = Duration.ofHours(1);
    /** A time of day that is closer than this to the log belongs to it, even across midnight. */
    private static final Duration NEAR = Duration.ofHours(6);

    /** Empty if neither the log nor a checkpoint has a time. */
    public static Optional<LogSpan> of(CaptureHistory history) {
        return history.main().flatMap(main -> {
            LogClock clock = new LogClock(history, main);
            OptionalLong end = clock.end().isPresent() ? clock.end()
                : checkpoints(history).mapToLong(CheckpointFacts::timestamp).filter(time -> time > 0 && time <= LAST).max();
            return end.stream().mapToObj(last -> new LogSpan(Instant.ofEpochMilli(clock.start().orElse(last)),
                Instant.ofEpochMilli(last))).findFirst();
        });
    }

    static Stream<CheckpointFacts> checkpoints(CaptureHistory history) {
        return history.main().stream().flatMap(main -> main.copies().stream()).flatMap(name -> history.copy(name).stream())
            .flatMap(copy -> copy.checkpoints().stream());
    }

    /** The last time that the clocks showed this within the log; if they never did, a time near its end or on that day. */
    public Instant place(Moment.Clock clock) {
        Instant last = clock.lastUpTo(end.plus(ROUNDING));
        if (last.plus(clock.unit()).isAfter(start) || Duration.between(last, start).compareTo(NEAR) < 0) {
            return last;
        }
        Instant next = clock.firstFrom(end);
        return Duration.between(end, next).compareTo(NEAR) < 0 ? next : clock.on(LocalDate.ofInstant(end, clock.zone()));
    }

    /** Whether the log has this time of day more than once. */
    public boolean repeats(Moment.Clock clock) {
        return clock.lastUpTo(place(clock).minusNanos(1)).plus(clock.unit()).isAfter(start);
    }

    /** The start of a period from one time of day to another: the last such period that reaches into the log, if one does. */
    public Instant since(Moment.Clock since, Moment.Clock until) {
        Instant last = since.lastUpTo(end);
        return until(last, until).plus(until.unit()).isAfter(start) ? last : place(since);
    }

    /** The end of a period. One that is just before its start is a slip, and not the next day. */
    public static Instant until(Instant since, Moment.Clock until) {
        Instant sameDay = until.on(LocalDate.ofInstant(since, until.zone()));
        return sameDay.isAfter(since.minus(ROUNDING)) ? sameDay : until.firstFrom(since);
    }
}
