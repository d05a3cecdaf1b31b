package kraftaudit.audit.facts.words;

import java.util.function.Function;
import java.util.stream.Collectors;
import kraftaudit.audit.print.Times;
import kraftaudit.reader.settings.LevelNames;
import kraftaudit.replay.state.Action;
import kraftaudit.replay.state.Change;
import kraftaudit.replay.state.ConfigResource;
import kraftaudit.replay.state.Difference;
import kraftaudit.replay.state.Kind;
import kraftaudit.replay.state.Value;

/** Changes as sentences. */
public final class ChangeSentences {
    private static final String ARROW = " → ";

    private ChangeSentences() {
    }

    /** One change of one entity. */
    public static String of(Change change) {
        return of(change, LevelNames.BUILT_IN);
    }

    public static String of(Change change, LevelNames levels) {
        String name = change.entity().name();
        if (!change.entity().isNamed() && change.entity().kind() != Kind.PARTITION) {
            return change.entity().kind() == Kind.TOPIC ? "topic with id " + name + " deleted; no copy has its name"
                : "ACL with id " + name + " removed; no copy has what it allowed or denied";
        }
        return switch (change.entity().kind()) {
            case CLUSTER -> each(change, NodeSentences::cluster);
            case FEATURE -> each(change, difference -> step(name, difference)) + release(change, levels);
            case CONTROLLER, BROKER -> NodeSentences.node(change);
            case TOPIC -> "topic " + name + " "
                + (change.action() == Action.CHANGED ? "deleted and created again" : change.action());
            case PARTITION -> "partition " + name + (change.action() == Action.CHANGED ? ": " : " ")
                + PartitionSentences.of(change);
            case CONFIG -> (name.equals(ConfigResource.ALL_BROKERS.toString()) ? "all brokers" : name) + ": "
                + differences(change);
            case QUOTA -> "quota of " + name + ": " + differences(change);
            case ACL -> "ACL " + (change.action() == Action.DELETED ? "removed from " : "added to ") + name + ": "
                + each(change, rule -> rule.attribute() + " " + (rule.after().isGiven() ? rule.after() : rule.before()));
            case USER -> "user " + name + ": " + each(change,
                difference -> difference.attribute() + " credential " + switch (change.action()) {
                case CREATED -> "added";
                case CHANGED -> difference.before() == Value.UNKNOWN ? "added or changed" : "changed";
                case DELETED -> "removed";
            });
            case TOKEN -> "delegation token " + name + " "
                + (change.action() == Action.CHANGED ? differences(change) : change.action())
                + (change.action() == Action.CREATED ? ", owner " + change.entity().value("owner") : "");
            case UNKNOWN -> name + ": " + change.differences().get(0).after() + decodedFields(change);
        };
    }

    private static String decodedFields(Change unknown) {
        return unknown.differences().size() == 1 ? ", so what it changed is not shown" : unknown.differences().stream().skip(1)
            .map(field -> field.attribute() + " " + field.after()).collect(Collectors.joining("; ", " (", ")"));
    }

    /** The release that a level of metadata.version belongs to. */
    private static String release(Change change, LevelNames levels) {
        return change.entity().name().equals("metadata.version") && change.of("level").after() instanceof Value.Number level
            && levels.isKnown((int) level.number())
            ? " (" + levels.name((int) level.number()) + ")" : "";
    }

    private static String each(Change change, Function<Difference, String> words) {
        return change.differences().stream().map(words).collect(Collectors.joining("; "));
    }

    static String differences(Change change) {
        return each(change, difference -> step(difference.attribute(), difference));
    }

    /** {@code retention.ms 604800000 → 3600000}. */
    static String step(String called, Difference difference) {
        String before = shown(difference.attribute(), difference.before());
        String after = shown(difference.attribute(), difference.after());
        if (!difference.after().isGiven()) {
            return called + " removed (was " + before + ")";
        }
        if (difference.before() == Value.NONE) {
            return called + " set to " + after;
        }
        return called + " " + before + ARROW + after + (before.equals(after) ? " (another value)" : "");
    }

    /** A value as text: times are shown as times, not in milliseconds. */
    public static String shown(String attribute, Value value) {
        return value instanceof Value.Number time && attribute.endsWith("Timestamp") && Times.isTime(time.number())
            ? Times.second(time.number()) : value.toString();
    }
}
