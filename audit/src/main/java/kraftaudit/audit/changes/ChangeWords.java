package kraftaudit.audit.changes;

import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.English;
import kraftaudit.audit.MetadataVersions;
import kraftaudit.audit.report.Times;
import kraftaudit.replay.state.Action;
import kraftaudit.replay.state.Change;
import kraftaudit.replay.state.Difference;
import kraftaudit.replay.state.Kind;
import kraftaudit.replay.state.Partitions;
import kraftaudit.replay.state.Value;

/** Changes as sentences. */
public final class ChangeWords {
    private static final String ARROW = " → ";

    private ChangeWords() {
    }

    /** What a group of changes amounts to, on one line. */
    public static String of(ChangeGroup group) {
        List<Change> effects = group.effects().stream().map(LoggedChange::change).toList();
        if (group.cause().isEmpty()) {
            return effects.size() == 1 ? of(effects.get(0)) : PartitionWords.summary(effects);
        }
        Change cause = group.cause().get().change();
        String settings = effects.stream().filter(effect -> effect.entity().kind() == Kind.CONFIG
            && effect.action() == Action.CREATED)
            .flatMap(effect -> effect.differences().stream()).map(setting -> setting.attribute() + "=" + setting.after())
            .collect(Collectors.joining(", "));
        List<Change> partitions = effects.stream().filter(effect -> effect.entity().kind() == Kind.PARTITION).toList();
        if (cause.entity().kind() == Kind.TOPIC) {
            String size = partitions.isEmpty() ? "" : English.count(partitions.size(), "partition") + copies(partitions.get(0));
            return Stream.of(size, settings).filter(part -> !part.isEmpty()).reduce((first, then) -> first + ", " + then)
                .map(parts -> of(cause) + ": " + parts).orElseGet(() -> of(cause));
        }
        return of(cause) + (partitions.isEmpty() ? "" : partitions.size() == 1 ? ": " + of(partitions.get(0))
            : ": " + PartitionWords.summary(partitions));
    }

    private static String copies(Change partition) {
        return partition.action() == Action.CREATED && partition.of(Partitions.REPLICAS).after() instanceof Value.Ids replicas
            ? ", " + English.count(replicas.count(), "replica") : "";
    }

    /** One change of one entity. */
    public static String of(Change change) {
        String name = change.entity().name();
        return switch (change.entity().kind()) {
            case CLUSTER -> each(change, ClusterWords::cluster);
            case FEATURE -> each(change, difference -> step(name, difference)) + release(change);
            case CONTROLLER, BROKER -> ClusterWords.node(change);
            case TOPIC -> "topic " + name + " "
                + (change.action() == Action.CHANGED ? "deleted and created again" : change.action());
            case PARTITION -> "partition " + name + (change.action() == Action.CHANGED ? ": " : " ") + PartitionWords.of(change);
            case CONFIG, QUOTA -> (change.entity().kind() == Kind.QUOTA ? "quota of " : "") + name + ": " + differences(change);
            case ACL -> "ACL " + (change.action() == Action.DELETED ? "removed from " : "added to ") + name + ": "
                + each(change, rule -> rule.attribute() + " " + (rule.after().isGiven() ? rule.after() : rule.before()));
            case USER -> "user " + name + ": " + each(change,
                difference -> difference.attribute() + " credential " + switch (change.action()) {
                case CREATED -> "added";
                case CHANGED -> "changed";
                case DELETED -> "removed";
            });
            case TOKEN -> "delegation token " + name + " "
                + (change.action() == Action.CHANGED ? differences(change) : change.action())
                + (change.action() == Action.CREATED ? ", owner " + change.entity().value("owner") : "");
            case UNKNOWN -> name + ": " + change.differences().get(0).after() + ", so what it changed is not shown";
        };
    }

    /** The release that a level of metadata.version belongs to. */
    private static String release(Change change) {
        return change.entity().name().equals("metadata.version") && change.of("level").after() instanceof Value.Number level
            ? " (" + MetadataVersions.name((int) level.number()) + ")" : "";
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
    static String shown(String attribute, Value value) {
        return value instanceof Value.Number time && attribute.endsWith("Timestamp")
            ? Times.local(time.number()).orElse(value.toString()) : value.toString();
    }
}
