package kraftaudit.reader.collect;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a collector saw while it followed one copy, and what the copied files cannot show. These are lines of the copy's notes:
 *
 * <pre>
 *  watched FROM UNTIL      the collector caught up with Kafka's log again and again, without an interruption
 *  term-end EPOCH OFFSET   the node led this epoch, and wrote nothing from this offset on
 * </pre>
 *
 * @param watches  the oldest first
 * @param termEnds the end offset by epoch
 */
public record Sightings(List<Watch> watches, SortedMap<Integer, Long> termEnds) {
    static final Sightings NONE = new Sightings(List.of(), new TreeMap<>());

    /** The notes are rewritten in every round, so they keep only this many of the latest lines of each kind. */
    private static final int MOST = 2000;

    public Sightings {
        watches = List.copyOf(watches);
        termEnds = Collections.unmodifiableSortedMap(new TreeMap<>(termEnds));
    }

    /** From the first to the last of a series of rounds. */
    public record Watch(Instant from, Instant until) {
        /** Two rounds that are this far apart leave time to start Kafka, and to restore it afterwards. */
        private static final Duration INTERRUPTION = Duration.ofSeconds(10);

        /** Whether a round at this time leaves no interruption. It does not if the clock has gone back. */
        public boolean isContinuedAt(Instant round) {
            return !round.isBefore(until) && Duration.between(until, round).compareTo(INTERRUPTION) < 0;
        }
    }

    /** A line that cannot be parsed shows nothing. */
    static Sightings in(String notes) {
        List<Watch> watches = new ArrayList<>();
        SortedMap<Integer, Long> termEnds = new TreeMap<>();
        for (String[] words : notes.lines().map(line -> line.split(" ")).filter(line -> line.length == 4).toList()) {
            try {
                if (words[1].equals("watched")) {
                    watches.add(new Watch(Instant.parse(words[2]), Instant.parse(words[3])));
                } else if (words[1].equals("term-end")) {
                    termEnds.merge(Integer.parseInt(words[2]), Long.parseLong(words[3]), Math::max);
                }
            } catch (DateTimeException | NumberFormatException malformed) {
                // The other lines are still true.
            }
        }
        return new Sightings(watches, termEnds);
    }

    /** Adds a round. A single earlier one, as from cron, has watched nothing and is dropped. */
    Sightings after(Instant round, Map<Integer, Long> endedTerms) {
        List<Watch> next = new ArrayList<>(watches);
        boolean goesOn = !next.isEmpty() && next.getLast().isContinuedAt(round);
        Instant from = goesOn ? next.removeLast().from() : round;
        next.removeIf(watch -> watch.from().equals(watch.until()));
        next.add(new Watch(from, round));
        SortedMap<Integer, Long> ends = new TreeMap<>(termEnds);
        endedTerms.forEach((epoch, end) -> ends.merge(epoch, end, Math::max));
        while (ends.size() > MOST) {
            ends.remove(ends.firstKey());
        }
        return new Sightings(next.subList(Math.max(0, next.size() - MOST), next.size()), ends);
    }

    /** Without what was watched after a time. */
    Sightings until(Instant time) {
        return new Sightings(watches.stream().filter(watch -> !watch.from().isAfter(time))
            .map(watch -> watch.until().isAfter(time) ? new Watch(watch.from(), time) : watch).toList(), termEnds);
    }

    String text() {
        return Stream.concat(watches.stream().map(watch -> " watched " + watch.from() + " " + watch.until() + "\n"),
            termEnds.entrySet().stream().map(end -> " term-end " + end.getKey() + " " + end.getValue() + "\n"))
            .collect(Collectors.joining());
    }
}
