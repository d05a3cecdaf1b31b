package kraftaudit.audit.facts.period;

import java.io.IOException;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;
import kraftaudit.audit.answers.LogSpan;
import kraftaudit.audit.answers.Moment;
import kraftaudit.audit.print.Times;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.LogClock;
import kraftaudit.replay.account.nodes.Interval;
import kraftaudit.replay.copy.EpochRange;
import kraftaudit.replay.copy.HeldOffsets;

/**
 * The part of the log that {@code --at}, or {@code --since} and {@code --until}, choose.
 *
 * @param from     first offset on the main branch
 * @param to       exclusive
 * @param timeFrom the first time if times were given, in milliseconds since 1970: other branches reach it at other offsets
 * @param timeTo   exclusive
 */
public record Period(long from, long to, OptionalLong timeFrom, OptionalLong timeTo) {
    /** Offsets that were given as such. */
    public static Period ofOffsets(long from, long to) {
        return new Period(from, to, OptionalLong.empty(), OptionalLong.empty());
    }

    /** What was written at one moment; for the end, the last record. */
    public static Period at(Moment moment, CaptureHistory history) throws IOException {
        long to = moment.behind(history);
        OptionalLong time = moment.time(history);
        return new Period(moment.equals(Moment.END) ? Math.max(0, to - 1) : moment.firstOffset(history), to, time,
            time.isEmpty() ? time : OptionalLong.of(time.getAsLong() + moment.unit().toMillis()));
    }

    /** From one moment to another, by default from the beginning and to the end. A time of day takes its day from the other. */
    public static Period between(Optional<Moment> since, Optional<Moment> until, CaptureHistory history) throws IOException {
        Optional<Moment> first = since.map(moment -> moment.in(history));
        Optional<Moment> last = until.map(moment -> moment.in(history));
        Optional<LogSpan> span = first.isPresent() && last.isPresent() ? LogSpan.of(history) : Optional.empty();
        if (span.isPresent() && first.get() instanceof Moment.Clock clock) {
            Instant from = switch (last.get()) {
                case Moment.Clock to -> span.get().since(clock, to);
                case Moment.Time to -> clock.lastUpTo(to.time().plus(to.unit()).minusNanos(1));
                case Moment.Offset _, Moment.AtRecord _, Moment.OffsetOrTime _, Moment.End _,
                    Moment.Before _ -> span.get().place(clock);
            };
            first = Optional.of(new Moment.Time(from, clock.unit()));
        }
        if (span.isPresent() && first.get() instanceof Moment.Time from && last.get() instanceof Moment.Clock clock) {
            last = Optional.of(new Moment.Time(LogSpan.until(from.time(), clock), clock.unit()));
        }
        return dated(first, last, history);
    }

    private static Period dated(Optional<Moment> since, Optional<Moment> until, CaptureHistory history) throws IOException {
        OptionalLong timeFrom = since.isPresent() ? since.get().time(history) : OptionalLong.of(0);
        // "--until 02:25" takes in that minute, as "--at 02:25" does.
        boolean lasts = switch (until.orElse(Moment.END)) {
            case Moment.Clock _, Moment.Time _ -> true;
            case Moment.Offset _, Moment.AtRecord _, Moment.OffsetOrTime _, Moment.End _, Moment.Before _ -> false;
        };
        OptionalLong timeTo = until.isPresent() ? until.get().time(history) : OptionalLong.of(Long.MAX_VALUE - 1);
        if (lasts && timeTo.isPresent()) {
            timeTo = OptionalLong.of(timeTo.getAsLong() + until.get().unit().toMillis() - 1);
        }
        boolean times = timeFrom.isPresent() && timeTo.isPresent() && (since.isPresent() || until.isPresent());
        return new Period(since.isPresent() ? since.get().firstOffset(history) : 0,
            Math.min(lasts ? until.get().behind(history) : until.orElse(Moment.END).highWatermark(history), Moment.end(history)),
            times ? timeFrom
            : OptionalLong.empty(),
            times ? OptionalLong.of(timeTo.getAsLong() + 1) : OptionalLong.empty());
    }

    /** With the offsets of the gap in which its first time lies, if it does. Otherwise it would begin behind that gap. */
    public Period withGap(CaptureHistory history) throws IOException {
        if (timeFrom.isEmpty() || history.main().isEmpty() || from > to) {
            return this;
        }
        Branch main = history.main().get();
        for (EpochRange gap : main.held().gaps()) {
            if (gap.endOffset() == from && timeFrom.getAsLong() < new LogClock(history, main).timeAt(from)) {
                return new Period(gap.baseOffset(), to, timeFrom, timeTo);
            }
        }
        return this;
    }

    /** Its times, also if it was given as offsets. An offset in a gap or at an end of the log leaves that side open. */
    public Interval interval(CaptureHistory history) throws IOException {
        if (timeFrom.isPresent()) {
            long until = timeTo.orElse(Long.MAX_VALUE);
            return new Interval(timeFrom.getAsLong(), until == Long.MAX_VALUE ? until : until - 1);
        }
        if (history.main().isEmpty() || history.main().get().held().isEmpty()) {
            return Interval.ALWAYS;
        }
        HeldOffsets held = history.main().get().held();
        LogClock clock = new LogClock(history, history.main().get());
        long first = from <= held.startOffset() ? Long.MIN_VALUE : clock.timeAt(Math.min(from, held.endOffset() - 1));
        long last = to >= held.endOffset() ? -1 : clock.timeAt(Math.max(to - 1, held.startOffset()));
        return new Interval(first, last < 0 ? Long.MAX_VALUE : last);
    }

    /** Whether nothing was written in it. */
    public boolean isEmpty() {
        return from >= to;
    }

    /** The last offset; {@link Long#MAX_VALUE} if there is no end. */
    public long last() {
        return to == Long.MAX_VALUE ? to : to - 1;
    }

    /** Such as {@code offsets 52 to 57}. */
    public String text() {
        return isEmpty() ? "no offset" : to == from + 1 ? "offset " + from : "offsets " + from + " to " + (to - 1);
    }

    /** The times, with a comma before them; empty if only offsets were given. */
    public String times() {
        return bounds().isEmpty() ? "" : "," + bounds();
    }

    /** As it was given: the times, otherwise the offsets. */
    public String given() {
        return bounds().isEmpty() ? " at " + text() : bounds();
    }

    private String bounds() {
        String since = Times.ifKnown(" from ", timeFrom.orElse(0) == 0 ? -1 : timeFrom.getAsLong());
        String until = Times.ifKnown(since.isEmpty() ? " until " : " to ", timeTo.orElse(-1));
        return since + until;
    }

    /** A sentence with the offsets and times that a log covers. */
    public static String covered(CaptureHistory history) {
        return history.main().map(Branch::held).filter(held -> !held.isEmpty())
            .map(held -> "It covers " + ofOffsets(held.startOffset(), held.endOffset()).text() + LogSpan.of(history)
                .map(span -> Times.ifKnown(", from ", span.start().toEpochMilli()) + Times.ifKnown(" to ", span.end()
                        .toEpochMilli()))
                .orElse("") + ".").orElse("No copy holds a record of it.");
    }
}
