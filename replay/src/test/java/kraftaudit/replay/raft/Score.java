package kraftaudit.replay.raft;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;

/** Counts how our answers compare with the truth. */
public final class Score {
    private static final int EXAMPLES = Integer.getInteger("examples", 4);

    private final Map<Key, Integer> counts = new TreeMap<>(Comparator.comparing(Key::question).thenComparing(Key::logs)
        .thenComparing(Key::result));
    private final Map<Kind, Map<Key, Integer>> byKind = new EnumMap<>(Kind.class);
    /** The first case of each seed. */
    private final Map<Key, Map<Long, String>> cases = new HashMap<>();
    /** How many offsets wide each range in a working quorum was. */
    private final Map<Logs, List<Long>> widths = new EnumMap<>(Logs.class);

    public enum Question {
        VOTERS_AT_A_TIME, RANGE_OF_THE_HIGH_WATERMARK,
        /** Whether the lower bound is at most three fetch timeouts old, in a working quorum. */
        NARROW_RANGE,
        /** Whether the estimate was the high watermark within three fetch timeouts, in a working quorum. */
        ESTIMATE,
        /** The same at all other times. */
        ESTIMATE_IN_AN_INCIDENT,
        /** Whether the lower bound is at most three seconds old, if every node's text log is there. */
        TIMED_RANGE,
        /** The same in the last two minutes of a leader that is killed. Nothing shows that its last lines have survived. */
        TIMED_RANGE_BEFORE_A_KILL,
        /** Whether the lower bound is at least that of the second before. */
        RISING_RANGE,
        INTERVAL_OF_A_CHANGE, OUTCOME_OF_A_CHANGE, STALL, PRESENT_VOTERS, PRESENT_RANGE,
        /** Whether an answer for the present says that the copies may be older, where they are. */
        STALE_PRESENT,
        /** Whether voters that were not committed pass as the expected ones. */
        CHECK,
        /** Whether a history passes without a statement and without a word about its lost change, also if a node is left out. */
        LOST_CHANGE_PASSES
    }

    /** Which text logs the copies have. */
    public enum Logs { WHOLE, ROTATED, NONE }

    public enum Result {
        RIGHT,
        OPEN,
        /** Open, although the quorum worked, and the last change was some seconds old. */
        OPEN_IN_A_WORKING_QUORUM,
        /** Wrong, under an assumption that the answer names. */
        WRONG_AS_ASSUMED,
        WRONG
    }

    private record Key(Question question, Logs logs, Result result) {
    }

    public void add(long seed, Kind kind, Question question, Logs logs, Result result, Supplier<String> detail) {
        Key key = new Key(question, logs, result);
        counts.merge(key, 1, Integer::sum);
        byKind.computeIfAbsent(kind, first -> new HashMap<>()).merge(key, 1, Integer::sum);
        if (result != Result.RIGHT) {
            cases.computeIfAbsent(key, first -> new TreeMap<>()).computeIfAbsent(seed, first -> kind + " " + detail.get());
        }
    }

    void addWidth(Logs logs, long offsets) {
        widths.computeIfAbsent(logs, _ -> new ArrayList<>()).add(offsets);
    }

    /** The width that so many percent of the ranges do not exceed. */
    long width(Logs logs, int percent) {
        List<Long> sorted = widths.getOrDefault(logs, List.of(0L)).stream().sorted().toList();
        return sorted.get((sorted.size() - 1) * percent / 100);
    }

    public int count(Question question, Logs logs, Result... results) {
        return Arrays.stream(results).mapToInt(result -> counts.getOrDefault(new Key(question, logs, result), 0)).sum();
    }

    int count(Kind kind, Question question, Logs logs, Result... results) {
        Map<Key, Integer> ofKind = byKind.getOrDefault(kind, Map.of());
        return Arrays.stream(results).mapToInt(result -> ofKind.getOrDefault(new Key(question, logs, result), 0)).sum();
    }

    /** The part of the answers that are right, from 0 to 1. It is 0 without any. */
    double share(Question question, Logs logs) {
        return (double) count(question, logs, Result.RIGHT) / Math.max(1, count(question, logs, Result.values()));
    }

    /** A line for each seed and question with a result. */
    public List<String> cases(Result result) {
        return counts.keySet().stream().filter(key -> key.result() == result).flatMap(key -> cases.get(key).entrySet().stream()
            .map(one -> "seed " + one.getKey() + ", " + key.question() + ", logs " + key.logs() + ": " + one.getValue()))
            .toList();
    }

    /** The seeds in which an outcome, the present or a verdict is false. */
    public Set<Long> seedsWithFalseOutcome(Logs logs) {
        return seedsWithWrong(logs, Question.OUTCOME_OF_A_CHANGE, Question.PRESENT_VOTERS, Question.CHECK,
            Question.LOST_CHANGE_PASSES);
    }

    Set<Long> seedsWithWrong(Logs logs, Question... questions) {
        Set<Long> seeds = new TreeSet<>();
        for (Question question : questions) {
            for (Result result : List.of(Result.WRONG, Result.WRONG_AS_ASSUMED)) {
                seeds.addAll(cases.getOrDefault(new Key(question, logs, result), Map.of()).keySet());
            }
        }
        return seeds;
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        counts.forEach((key, count) -> {
            Map<Long, String> seeds = cases.getOrDefault(key, Map.of());
            text.append(key.question() + ", logs " + key.logs() + ", " + key.result() + ": " + count)
                .append(seeds.isEmpty() ? "\n" : " in " + seeds.size() + " histories\n");
            seeds.entrySet().stream().limit(key.result() == Result.OPEN ? 0 : EXAMPLES)
                .forEach(one -> text.append("    " + one.getKey() + " " + one.getValue() + "\n"));
        });
        return text.toString();
    }
}
