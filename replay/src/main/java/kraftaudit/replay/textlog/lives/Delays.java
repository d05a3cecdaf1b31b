package kraftaudit.replay.textlog.lives;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kraftaudit.reader.text.Stamp;
import kraftaudit.replay.textlog.Delay;
import kraftaudit.replay.textlog.LogLine;
import kraftaudit.replay.textlog.LogTime;

/** The {@link Delay}s of one run. The oldest go first if there are too many. */
final class Delays {
    private static final String SHRINKS = "Shrinking ISR from ";
    private static final String ATTEMPTS = "Attempting durable transition to ";
    static final List<String> OPENINGS = List.of(SHRINKS, ATTEMPTS);

    private static final int MOST = 500;
    /** A healthy disk takes milliseconds, and a vote times out after two seconds. */
    private static final long SLOW_WRITE_MS = 2_000;
    /** A leader answers a fetch within half a second, even if it has nothing new. */
    private static final long STUCK_FETCH_MS = 4_000;
    private static final String CANCELS = Standstills.CANCELLED + "FETCH ";
    private static final Pattern UNANSWERED = Pattern.compile("due to node ([0-9]{1,9}) .{1,100}?" + Standstills.WAITED);
    private static final Pattern BEHIND =
        Pattern.compile("\\(brokerId: ([0-9]{1,9}), endOffset: -?[0-9]{1,18}, " + "lastCaughtUpTimeMs: ([0-9]{12,14})\\)");

    private final Deque<Noted> noted = new ArrayDeque<>(0);
    /** Thousands of partitions can drop a follower at once, and one of them is enough. */
    private final Map<Integer, Long> lastCaughtUp = new HashMap<>();
    private Stamp attempted = Stamp.NONE;

    private record Noted(Stamp stamp, long line, BiFunction<LogTime, LogLine, Delay> delay) {
    }

    /** @param from where the text of the entry begins, after its context */
    void accept(String text, int from, Stamp stamp, long line) {
        if (text.startsWith(SHRINKS, from)) {
            BEHIND.matcher(text).results()
                .forEach(behind -> follower(Integer.parseInt(behind.group(1)), Long.parseLong(behind.group(2)), stamp, line));
        } else if (text.startsWith(CANCELS, from) && text.startsWith("[ReplicaFetcher ")) {
            UNANSWERED.matcher(text).results().limit(1)
                .forEach(fetch -> fetch(Integer.parseInt(fetch.group(1)), Long.parseLong(fetch.group(2)), stamp, line));
        } else if (text.startsWith(ATTEMPTS, from)) {
            attempted = stamp;
        } else if (attempted.isKnown() && RaftMessages.isTransition(text, from)) {
            long millis = stamp.written() - attempted.written();
            if (millis >= SLOW_WRITE_MS) {
                add(new Noted(stamp, line, (time, place) -> new Delay.OfDisk(millis, time, place)));
            }
            attempted = Stamp.NONE;
        }
    }

    private void follower(int follower, long caughtUp, Stamp stamp, long line) {
        Long before = lastCaughtUp.put(follower, caughtUp);
        if (before == null || Math.abs(before - caughtUp) > SLOW_WRITE_MS) {
            add(new Noted(stamp, line, (time, place) -> new Delay.OfFollower(follower, caughtUp, time, place)));
        }
    }

    private void fetch(int leader, long millis, Stamp stamp, long line) {
        if (millis >= STUCK_FETCH_MS) {
            add(new Noted(stamp, line, (time, place) -> new Delay.OfFetch(leader, millis, time, place)));
        }
    }

    private void add(Noted delay) {
        if (noted.size() == MOST) {
            noted.removeFirst();
        }
        noted.add(delay);
    }

    Stream<Delay> all(String file, Function<Stamp, LogTime> clock) {
        return noted.stream().filter(one -> one.stamp.isKnown())
            .map(one -> one.delay.apply(clock.apply(one.stamp), new LogLine(file, one.line)));
    }
}
