package kraftaudit.audit.rules;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import kraftaudit.replay.state.Action;
import kraftaudit.replay.state.Change;
import kraftaudit.replay.state.CheckpointCheck;
import kraftaudit.replay.state.CheckpointComparison;
import kraftaudit.replay.state.ConfigResource;
import kraftaudit.replay.state.Difference;
import kraftaudit.replay.state.Kind;

/** Says how the state in a checkpoint differs from that of the log. */
public final class CheckpointWords {
    private static final int NAMED = 6;

    private CheckpointWords() {
    }

    /** What is wrong with the newest checkpoint of a copy. Settings that only another release knows do not count. */
    public static Optional<String> ofNewest(List<CheckpointComparison> comparisons, String copy) {
        return comparisons.stream().filter(one -> one.checkpoint().copy().equals(copy)).reduce((first, last) -> last)
            .filter(newest -> !newest.isEqual() && !isLackOfSettings(newest)).map(CheckpointWords::of);
    }

    /** Whether only settings are missing that another release does not know. Kafka 4.4 and later leave them out. */
    static boolean isLackOfSettings(CheckpointComparison comparison) {
        return comparison.differences().stream().allMatch(CheckpointWords::isLackOfSettings);
    }

    private static boolean isLackOfSettings(Change change) {
        return change.entity().resource().filter(of -> of.type() != ConfigResource.BROKER
            && of.type() != ConfigResource.BROKER_LOGGER)
            .isPresent()
            && change.differences().stream().noneMatch(difference -> difference.after().isGiven());
    }

    /** Such as {@code has lost users alice, bob}. */
    static String of(CheckpointComparison comparison) {
        return against("the log", "has lost ", comparison);
    }

    /** How a checkpoint differs from the one of another copy that the state began with. */
    static String againstBase(CheckpointCheck.Result result) {
        return against(result.base().orElseThrow().copy(), "lacks ", result.withBase());
    }

    private static String against(String other, String lacks, CheckpointComparison comparison) {
        List<String> parts = new ArrayList<>();
        part(lacks, comparison, Action.DELETED, "", parts);
        part("has ", comparison, Action.CREATED, " that " + other + " does not have", parts);
        part("has other values than " + other + " for ", comparison, Action.CHANGED, "", parts);
        return String.join(", and ", parts)
            + (comparison.count() > comparison.differences().size() ? " (" + comparison.count() + " differences in all)" : "");
    }

    private static void part(String verb, CheckpointComparison comparison, Action action, String end, List<String> parts) {
        Map<Kind, List<Change>> byKind = comparison.differences().stream().filter(change -> change.action() == action)
            .collect(Collectors.groupingBy(change -> change.entity().kind(), TreeMap::new, Collectors.toList()));
        if (!byKind.isEmpty()) {
            parts.add(verb + byKind.entrySet().stream().map(kind -> things(kind.getKey(), kind.getValue()))
                .collect(Collectors.joining(", ")) + end);
        }
    }

    private static String things(Kind kind, List<Change> changes) {
        String names = changes.stream().limit(NAMED)
            .map(change -> kind == Kind.CONFIG ? settings(change) : change.entity().name()).collect(Collectors.joining(", "))
            + (changes.size() <= NAMED ? "" : " and " + (changes.size() - NAMED) + " more");
        return kind == Kind.CONFIG ? names : kind + (changes.size() == 1 ? " " : "s ") + names;
    }

    private static String settings(Change change) {
        return change.differences().stream().map(Difference::attribute).collect(Collectors.joining(" and ")) + " of "
            + change.entity().name();
    }
}
