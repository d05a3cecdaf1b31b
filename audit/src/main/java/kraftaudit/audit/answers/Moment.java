package kraftaudit.audit.answers;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.OptionalLong;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.LogClock;
import kraftaudit.replay.quorum.watermark.ChangeVerdicts;
import kraftaudit.replay.quorum.watermark.Stall;

/**
 * A moment as people give it to {@code --at}, {@code --since} and {@code --until}: an offset, a time, a time before the log's
 * end, or the end. Times are UTC unless they carry a zone.
 */
public sealed interface Moment {
    /** What is accepted, for messages and help. */
    String FORMS = "an offset, a time (2026-12-01T02:13Z, 02:13, -15m) or 'end'";

    /** What is accepted, for help. */
    String HELP = FORMS + "; times are UTC unless --zone is given, and 02:13 is the last one in the log";

    /** The end of the log. */
    Moment END = new End();

    /**
     * Reads what somebody typed.
     *
     * @throws IllegalArgumentException saying what was expected
     */
    static Moment parse(String text) {
        return parse(text, ZoneOffset.UTC);
    }

    /** Like {@link #parse(String)}, with the zone of times that name none. */
    static Moment parse(String text, ZoneId zone) {
        return parse(text, zone, LocalDate.now(zone).plusDays(1));
    }

    /** A date without a year, such as {@code Dec 17}, is the last one up to {@code latest}. By default, that is tomorrow. */
    static Moment parse(String text, ZoneId zone, LocalDate latest) {
        return MomentParser.parse(text, zone, latest);
    }

    /** What this means in one log: never an {@link OffsetOrTime}. */
    default Moment in(CaptureHistory history) {
        return this;
    }

    /**
     * The high watermark at this moment on the main branch. For a time this is the offset of the first record that was written
     * later. Reports print events to the second, so a time that is given to the second includes that whole second. For the end,
     * it is the end of the log, or the point at which a stalled voter change holds the high watermark.
     *
     * @throws IOException when a file cannot be read any more
     */
    default long highWatermark(CaptureHistory history) throws IOException {
        Moment meant = in(history);
        return switch (meant) {
            case End _ -> ChangeVerdicts.ongoingStall(history).map(Stall::highWatermark).orElseGet(() -> end(history));
            case AtRecord _ -> behind(history);
            case Before _ -> meant.offset(history, 0);
            case Offset _, OffsetOrTime _, Time _, Clock _ ->
                meant.unit().equals(Duration.ofSeconds(1)) ? behind(history) : meant.offset(history, 0);
        };
    }

    /** The first offset of a period that begins at this moment: records that were written at exactly this time belong to it. */
    default long firstOffset(CaptureHistory history) throws IOException {
        return in(history).offset(history, 1);
    }

    /** Exclusive end of what was written at this moment: one offset, or the whole minute that {@code 02:13} names. */
    default long behind(CaptureHistory history) throws IOException {
        Moment meant = in(history);
        return switch (meant) {
            case Offset _, AtRecord _ -> Math.min(firstOffset(history), Long.MAX_VALUE - 1) + 1;
            case OffsetOrTime _, End _, Before _, Time _, Clock _ -> meant.offset(history, 1 - meant.unit().toMillis());
        };
    }

    /** How long the moment lasts, depending on how it was written: a day, a minute, a second. */
    default Duration unit() {
        return Duration.ofMillis(1);
    }

    /** The high watermark {@code earlier} milliseconds before this moment; an offset stays as it is. */
    private long offset(CaptureHistory history, long earlier) throws IOException {
        return switch (this) {
            case Offset given -> given.offset();
            case AtRecord given -> given.offset();
            case OffsetOrTime _, End _, Before _, Time _, Clock _ -> {
                OptionalLong time = time(history);
                yield time.isEmpty() ? end(history) : new LogClock(history, history.main().orElseThrow())
                    .firstAfter(time.getAsLong() - earlier).orElse(end(history));
            }
        };
    }

    /** When it was, in milliseconds since 1970; empty for offsets and the end, and where the log has no times. */
    default OptionalLong time(CaptureHistory history) throws IOException {
        Moment meant = in(history);
        Optional<Instant> time = switch (meant) {
            case Offset _, AtRecord _, End _ -> Optional.empty();
            case Clock clock -> LogSpan.of(history).map(span -> span.place(clock));
            case OffsetOrTime _, Before _, Time _ -> LogSpan.of(history).map(span -> meant.time(span.end()));
        };
        return time.stream().mapToLong(Instant::toEpochMilli).findFirst();
    }

    /** The time of this moment in a log that ends at {@code end}. */
    Instant time(Instant end);

    /** The high watermark at the end of the log, or at the end of the newest checkpoint if that is further on. */
    static long end(CaptureHistory history) {
        long log = history.main().map(main -> main.held().endOffset()).orElse(0L);
        return Math.max(log, LogSpan.checkpoints(history).mapToLong(facts -> facts.id().endOffset()).max().orElse(0));
    }

    /** {@code 1609}. */
    record Offset(long offset) implements Moment {
        @Override
        public Instant time(Instant end) {
            return end;
        }
    }

    /** {@code offset=1609}, or a locator: this record, and the state once it is applied. */
    record AtRecord(long offset) implements Moment {
        @Override
        public Instant time(Instant end) {
            return end;
        }
    }

    /** {@code 1796091180} or {@code 20261201}: an offset if the log reaches that far, otherwise a time. */
    record OffsetOrTime(long offset, Time time) implements Moment {
        @Override
        public Moment in(CaptureHistory history) {
            return offset <= end(history) || history.copies().stream().anyMatch(copy -> offset <= copy.held().endOffset())
                ? new Offset(offset) : time;
        }

        @Override
        public Duration unit() {
            return time.unit();
        }

        @Override
        public Instant time(Instant end) {
            return time.time();
        }
    }

    /** {@code end}. */
    record End() implements Moment {
        @Override
        public Instant time(Instant end) {
            return end;
        }
    }

    /** {@code -15m}: this long before the end of the log. */
    record Before(Duration duration, Duration unit) implements Moment {
        @Override
        public Instant time(Instant end) {
            return end.minus(duration);
        }
    }

    /** {@code 2026-12-01T02:13Z}, with or without seconds, zone and time of day. */
    record Time(Instant time, Duration unit) implements Moment {
        @Override
        public Instant time(Instant end) {
            return time;
        }
    }

    /** {@code 02:13}: a time of day. Its day depends on the {@link LogSpan}. */
    record Clock(LocalTime clock, Duration unit, ZoneId zone) implements Moment {
        /** The one that is nearest to the end, on either side of midnight. */
        @Override
        public Instant time(Instant end) {
            return lastUpTo(end.plus(Duration.ofHours(12)));
        }

        Instant on(LocalDate day) {
            return day.atTime(clock).atZone(zone).toInstant();
        }

        public Instant lastUpTo(Instant limit) {
            LocalDate day = LocalDate.ofInstant(limit, zone);
            return on(on(day).isAfter(limit) ? day.minusDays(1) : day);
        }

        Instant firstFrom(Instant limit) {
            LocalDate day = LocalDate.ofInstant(limit, zone);
            return on(on(day).isBefore(limit) ? day.plusDays(1) : day);
        }
    }
}
