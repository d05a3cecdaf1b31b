package kraftaudit.audit.rules.catalogue;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import kraftaudit.audit.facts.replicas.TopicSettings;
import kraftaudit.audit.print.English;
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

    /**
     * What is wrong with the newest checkpoint of a copy, or else how it differs from another copy where no record shows which
     * is right. Settings that only another release knows do not count.
     */
    public static Optional<String> ofNewestResult(List<CheckpointCheck.Result> results, String copy) {
        return results.stream().filter(one -> one.withLog().checkpoint().copy().equals(copy)).reduce((first, last) -> last)
            .flatMap(newest -> isWrong(newest.withLog()) ? Optional.of(of(newest))
                : Optional.of(newest).filter(one -> isWrong(one.withBase())).map(one -> againstBase(one) + ", unlike "
                + one.base().orElseThrow().copy() + "; no record shows which is right"));
    }

    /** Whether it differs in more than settings that only another release knows. */
    static boolean isWrong(CheckpointComparison comparison) {
        return !comparison.isEqual() && !isLackOfSettings(comparison);
    }

    /** Whether only settings are missing that another release does not know. Kafka 4.4 and later leave them out. */
    static boolean isLackOfSettings(CheckpointComparison comparison) {
        return comparison.differences().stream().allMatch(CheckpointWords::isLackOfSettings);
    }

    private static boolean isLackOfSettings(Change change) {
        return change.entity().resource().filter(of -> of.type() != ConfigResource.BROKER
            && of.type() != ConfigResource.BROKER_LOGGER)
            .isPresent()
            && change.differences().stream().noneMatch(difference -> difference.after().isGiven()
            || TopicSettings.BY_BROKER_KEY.containsValue(difference.attribute()));
    }

    /** Such as {@code has lost users alice and bob}. */
    static String of(CheckpointCheck.Result result) {
        return against(result.earlier().map(own -> "its checkpoint " + own.id()).orElse("the log"), "has lost ",
            result.withLog());
    }

    /** How a checkpoint differs from the one of another copy that the state began with. */
    static String againstBase(CheckpointCheck.Result result) {
        return against(result.base().orElseThrow().copy(), "lacks ", result.withBase());
    }

    /** A sentence for each kind of difference. */
    static String sentences(CheckpointCheck.Result result) {
        String other = result.earlier().isPresent() ? "the earlier checkpoint" : "the metadata log";
        CheckpointComparison comparison = result.withLog();
        return "The checkpoint " + String.join(". It also ", parts(other, "lacks ", comparison)) + total(comparison) + ".";
    }

    private static String against(String other, String lacks, CheckpointComparison comparison) {
        return String.join(", and ", parts(other, lacks, comparison)) + total(comparison);
    }

    private static String total(CheckpointComparison comparison) {
        return comparison.count() > comparison.differences().size() ? " (" + comparison.count() + " differences in all)" : "";
    }

    private static List<String> parts(String other, String lacks, CheckpointComparison comparison) {
        List<String> parts = new ArrayList<>();
        part(lacks, comparison, Action.DELETED, "", parts);
        part("has entries that " + other + " does not have (", comparison, Action.CREATED, ")", parts);
        part("has other values than " + other + " for ", comparison, Action.CHANGED, "", parts);
        return parts;
    }

    private static void part(String verb, CheckpointComparison comparison, Action action, String end, List<String> parts) {
        Map<Kind, List<Change>> byKind = comparison.differences().stream().filter(change -> told(change) == action)
            .collect(Collectors.groupingBy(change -> change.entity().kind(), TreeMap::new, Collectors.toList()));
        if (!byKind.isEmpty()) {
            parts.add(verb + byKind.entrySet().stream().map(kind -> things(kind.getKey(), kind.getValue()))
                .collect(Collectors.joining(", ")) + end);
        }
    }

    /** Settings are lost one by one, also if the resource keeps others. */
    private static Action told(Change change) {
        return change.entity().kind() == Kind.CONFIG && change.differences().stream().noneMatch(one -> one.after().isGiven())
            ? Action.DELETED : change.action();
    }

    private static String things(Kind kind, List<Change> changes) {
        boolean loose = kind == Kind.CONFIG || kind == Kind.CLUSTER;
        List<String> named = changes.stream().limit(NAMED).map(change -> loose ? settings(change) : change.entity().name())
            .toList();
        String names = changes.size() <= NAMED ? English.and(named)
            : English.list(named) + " and " + (changes.size() - NAMED) + " more";
        return loose ? names : kind + (changes.size() == 1 ? " " : "s ") + names;
    }

    private static String settings(Change change) {
        return change.differences().stream().map(Difference::attribute).collect(Collectors.joining(" and ")) + " of "
            + (change.entity().kind() == Kind.CLUSTER ? "the cluster"
            : change.entity().ownerName());
    }
}
