package kraftaudit.replay.quorum.watermark;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.LongUnaryOperator;
import java.util.stream.Stream;
import kraftaudit.reader.batch.Sorted;

/**
 * The model of the high watermark of one log. Kafka does not store the high watermark, so every piece of evidence is reduced to a
 * plain bound. This class combines those bounds, and reads no file. Times are in milliseconds since 1970, on the leader's clock.
 *
 * <pre>
 * evidence                                          the high watermark was                          rests on
 * a checkpoint, a later write, a later change       at least H by the time in it                    PROOF
 * a line that names it                              at least H by that line                         TEXT_LOG
 * a majority holds a later batch of the same leader at least the earlier batch, by their next fetch ACKNOWLEDGEMENTS
 * the only voter wrote a batch                      at least that batch, once it was flushed        ACKNOWLEDGEMENTS
 * the leader's text log covers T and has no wait    at least what it wrote 2 s earlier              LOGGED_WAITS
 * the log ended at H at T                           at most H at T                                  Raft
 * the leader logged that it waited at H             at most H until that line                       a text log
 * the leader stepped down at H                      at most H until the next election               a text log
 * a majority logged record H only at T              at most H until T                               text logs
 * a majority is stopped or unreachable without H    at most H, to the end                           --stopped, or a text log
 * </pre>
 *
 * <ol>
 * <li>The high watermark never falls. So a lower bound also holds later, and an upper bound also holds earlier.
 * <li>If two bounds contradict each other, a proof or a logged high watermark wins. An upper bound wins over the other bases,
 *     because they assume something.
 * <li>A leader does not time its voter changes. So its text log says nothing beyond one, until another bound has passed it.
 * <li>No bound assumes that a majority which fetches also keeps up. What follows from the fetch timeout is the {@link Estimate}.
 * </ol>
 *
 * <p>A record is committed once a lower bound has passed it, and is held up while an upper bound stays at or below it. It took
 * effect between those two times.
 *
 * <p>{@link Acknowledgements} has the conditions under which a later batch counts. {@code timing.CommitTimes} collects the bounds
 * and puts them on the leader's clock.
 */
public final class Bounds {
    /** The time of the present. Evidence without a date only counts then. */
    public static final long END = Long.MAX_VALUE;
    /** A healthy record waits for one round of fetches. A longer wait is a stall. */
    public static final long LONGEST_HEALTHY_WAIT_MS = 1000;
    /** A follower that keeps up gets a record within this time, and a leader flushes it. */
    public static final long SLOWEST_FETCH_MS = 2000;
    /** A follower acknowledges what it has got with its next fetch, which arrives within this time. */
    public static final long NEXT_FETCH_MS = 500;
    /** A node's clock can be this far behind the leader's without any line showing it, because a line can also be late. */
    public static final long HIDDEN_SKEW_MS = 1000;

    /** The lower bounds of each basis by their times. Each one is higher than the one before. */
    private final Map<Basis, List<AtLeast>> lower = new EnumMap<>(Basis.class);
    /** By their times. Each one is higher than the one before. */
    private final List<AtMost> upper = new ArrayList<>();
    private final Trail timed;
    private final NavigableSet<Long> changes;

    /** What a lower bound rests on, the strongest first. */
    public enum Basis {
        PROOF,
        /** No checksum covers a text log. */
        TEXT_LOG,
        /** Assumes that the followers did not get both batches with one last fetch. */
        ACKNOWLEDGEMENTS,
        /** Assumes that the leader's text log has every long wait of the time that it covers. */
        LOGGED_WAITS;

        public boolean isAssumed() {
            return compareTo(TEXT_LOG) > 0;
        }
    }

    /** The high watermark had reached a value by a time. */
    public interface AtLeast {
        long highWatermark();

        long time();

        Basis restsOn();
    }

    /** A lower bound that has nothing more to say about its evidence. */
    public record Reached(long highWatermark, long time, Basis restsOn) implements AtLeast {
    }

    /**
     * The high watermark did not exceed a value before a time.
     *
     * @param line the file and the line of a text log that shows it
     */
    public record AtMost(long highWatermark, long until, Stall.Sign sign, Optional<String> line) {
        boolean holdsAt(long time) {
            return until == END || time < until;
        }

        boolean contradicts(AtLeast bound) {
            return bound.highWatermark() > highWatermark && holdsAt(bound.time());
        }
    }

    /**
     * The bounds for one moment.
     *
     * @param lower  the highest bound of each basis, the strongest basis first
     * @param hold   what kept the high watermark below the end of the log
     */
    public record Range(List<AtLeast> lower, Optional<AtMost> hold, long atMost) {
        /** 0 if nothing is known to have been committed. */
        public long atLeast() {
            return atLeast(Basis.LOGGED_WAITS);
        }

        /** The same without any weaker evidence than this. */
        public long atLeast(Basis weakest) {
            return lower.stream().filter(bound -> bound.restsOn().compareTo(weakest) <= 0).mapToLong(AtLeast::highWatermark).max()
                .orElse(0);
        }

        /** The strongest evidence that the high watermark had reached a value. */
        public Optional<AtLeast> reaching(long highWatermark) {
            return lower.stream().filter(bound -> bound.highWatermark() >= highWatermark).findFirst();
        }
    }

    /**
     * @param leaders the times that the text log of a leader covers
     * @param changes the offsets of the records that change the voters or kraft.version
     */
    public Bounds(Collection<? extends AtLeast> atLeast, Collection<AtMost> atMost, Collection<Term> leaders,
        Collection<Long> changes) {
        this.changes = new TreeSet<>(changes);
        addRising(atLeast.stream().filter(bound -> !bound.restsOn().isAssumed()));
        List<AtMost> latestFirst = atMost.stream().filter(bound -> firstAbove(bound.highWatermark())
            .filter(bound::contradicts).isEmpty())
            .sorted(Comparator.comparingLong(AtMost::until).reversed().thenComparingLong(AtMost::highWatermark)).toList();
        for (AtMost bound : latestFirst) {
            if (upper.isEmpty() || bound.highWatermark() < upper.getLast().highWatermark()) {
                upper.add(bound);
            }
        }
        Collections.reverse(upper);
        addRising(atLeast.stream().filter(bound -> bound.restsOn().isAssumed()
            && holdAt(bound.time()).filter(hold -> hold.contradicts(bound)).isEmpty()));
        timed = new Trail(leaders);
    }

    public Bounds(Collection<? extends AtLeast> atLeast, Collection<AtMost> atMost) {
        this(atLeast, atMost, List.of(), List.of());
    }

    private void addRising(Stream<? extends AtLeast> bounds) {
        bounds.sorted(Comparator.comparingLong(AtLeast::time)).forEachOrdered(bound -> {
            List<AtLeast> rising = lower.computeIfAbsent(bound.restsOn(), basis -> new ArrayList<>());
            if (rising.isEmpty() || bound.highWatermark() > rising.getLast().highWatermark()) {
                rising.add(bound);
            }
        });
    }

    /** Whether a follower needed another fetch for a batch, after it had got a record by a time on its own clock. */
    public static boolean neededAnotherFetch(long batchWritten, long recordLogged) {
        return batchWritten > recordLogged + HIDDEN_SKEW_MS;
    }

    // ---- one moment ----

    /**
     * The range between two readings of the leader's clock. They are the same unless that clock disagrees with others.
     *
     * @param logEnd the end of the log at a time
     */
    public Range at(long earliest, long latest, LongUnaryOperator logEnd) {
        long written = logEnd.applyAsLong(latest);
        Optional<AtMost> hold = holdAt(latest).filter(bound -> bound.highWatermark() < written);
        long atMost = hold.map(AtMost::highWatermark).orElse(written);
        List<AtLeast> highest = new ArrayList<>();
        for (List<AtLeast> rising : lower.values()) {
            int after = Sorted.first(rising.size(),
                i -> rising.get(i).time() > earliest || rising.get(i).highWatermark() > atMost);
            if (after > 0) {
                highest.add(rising.get(after - 1));
            }
        }
        long reached = new Range(highest, hold, atMost).atLeast();
        long nextChange = Objects.requireNonNullElse(changes.ceiling(reached), atMost);
        long trailing = timed.at(earliest, reached, Math.min(nextChange, atMost), logEnd);
        if (trailing > reached) {
            highest.add(new Reached(trailing, earliest, Basis.LOGGED_WAITS));
        }
        highest.sort(Comparator.comparing(AtLeast::restsOn));
        return new Range(List.copyOf(highest), hold, atMost);
    }

    private Optional<AtMost> holdAt(long time) {
        int first = Sorted.first(upper.size(), i -> upper.get(i).holdsAt(time));
        return first < upper.size() ? Optional.of(upper.get(first)) : Optional.empty();
    }

    // ---- one record ----

    /** The earliest evidence that a voter change was committed. At the same time, the stronger evidence wins. */
    public Optional<AtLeast> firstAbove(long offset) {
        List<AtLeast> firsts = new ArrayList<>();
        for (List<AtLeast> rising : lower.values()) {
            int first = Sorted.first(rising.size(), i -> rising.get(i).highWatermark() > offset);
            if (first < rising.size()) {
                firsts.add(rising.get(first));
            }
        }
        return firsts.stream().min(Comparator.comparingLong(AtLeast::time));
    }

    /** The latest evidence that a record was not committed yet. */
    public Optional<AtMost> lastBelow(long offset) {
        int above = Sorted.first(upper.size(), i -> upper.get(i).highWatermark() > offset);
        return above > 0 ? Optional.of(upper.get(above - 1)) : Optional.empty();
    }

    /** What had become of a voter change at the end of the copies, unless it was lost. */
    public ChangeVerdict.State stateOf(long offset) {
        if (firstAbove(offset).isPresent()) {
            return ChangeVerdict.State.COMMITTED;
        }
        boolean isHeldUp = lastBelow(offset).filter(hold -> hold.holdsAt(END)).isPresent();
        return isHeldUp ? ChangeVerdict.State.STALLED : ChangeVerdict.State.OPEN;
    }
}
