package kraftaudit.replay.textlog.lives;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import kraftaudit.reader.text.Stamp;

/**
 * Finds the time zone of a log without a start. A node that keeps up logs a record within moments, so the line's time minus the
 * record's is the offset from UTC. A node that catches up logs old records, whose age can look like a zone by chance. Such a
 * line is always too late, so the lowest offset counts.
 */
final class RecordedZone {
    /** How long after its record a line can be written, including a small difference between the clocks. */
    private static final long DELAY_MS = 10_000;
    /** Lines about different records that agree this well show a difference between the clocks. */
    private static final long AGREEMENT_MS = 2000;
    private static final int SUMMER_TIME_SECONDS = 3600;

    private RecordedZone() {
    }

    private record Echo(Stamp line, long recorded) {
        long ahead() {
            return line.written() - recorded;
        }

        boolean confirms(Echo other) {
            return Math.abs(ahead() - other.ahead()) <= AGREEMENT_MS && Math.abs(recorded - other.recorded) > DELAY_MS;
        }
    }

    /** The lines of one node whose offset from UTC the records show, with that offset. The lowest comes first. */
    static List<Stamp> samples(List<Run> runs, RecordedTimes records) {
        List<Echo> echoes = new ArrayList<>();
        for (Run run : runs) {
            run.raft.outsideStarts((stamp, message) ->
                records.before(message).forEach(time -> echoes.add(new Echo(stamp, time))));
        }
        echoes.removeIf(echo -> !echo.line().isKnown() || echo.line().hasOffset());
        echoes.sort(Comparator.comparingLong(Echo::ahead));
        List<Stamp> samples = new ArrayList<>();
        for (int i = 0; i < echoes.size(); i++) {
            Echo echo = echoes.get(i);
            int offset = Stamp.offsetBetween(echo.line().written(), echo.recorded());
            boolean isConfirmed = i > 0 && echo.confirms(echoes.get(i - 1));
            boolean fits = offset != Stamp.NO_OFFSET && (isConfirmed || Math.abs(echo.ahead() - offset * 1000L) <= DELAY_MS);
            int aboveLowest = samples.isEmpty() ? 0 : offset - samples.get(0).offsetSeconds();
            if (fits && (aboveLowest == 0 || aboveLowest == SUMMER_TIME_SECONDS)) {
                samples.add(new Stamp(echo.line().written(), offset, 0, echo.line().setBack()));
            }
        }
        return samples.isEmpty() ? byRegistration(runs, records) : samples;
    }

    /** Without the lines of the Raft client, only a controller's start remains. It registers as soon as it has started. */
    private static List<Stamp> byRegistration(List<Run> runs, RecordedTimes records) {
        List<Stamp> samples = new ArrayList<>();
        for (Run run : runs) {
            for (Stamp ready : run.bursts.stream().filter(burst -> burst.is(Life.READY)).map(Burst::first).toList()) {
                for (long registered : records.registrationsOfController(run.node)) {
                    int offset = Stamp.offsetBetween(ready.written(), registered);
                    if (offset != Stamp.NO_OFFSET && Math.abs(ready.written() - registered - offset * 1000L) <= DELAY_MS) {
                        samples.add(new Stamp(ready.written(), offset, 0, ready.setBack()));
                    }
                }
            }
        }
        return samples.stream().map(Stamp::offsetSeconds).distinct().count() == 1 ? samples : List.of();
    }
}
