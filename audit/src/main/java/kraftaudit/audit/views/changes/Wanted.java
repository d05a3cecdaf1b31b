package kraftaudit.audit.views.changes;

import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kraftaudit.replay.access.Resource;
import kraftaudit.replay.access.ResourceType;
import kraftaudit.replay.state.Change;
import kraftaudit.replay.state.ConfigResource;
import kraftaudit.replay.state.Entity;
import kraftaudit.replay.state.Kind;
import kraftaudit.replay.state.Partitions;
import kraftaudit.replay.state.Value;

/**
 * Chooses a part of a cluster's metadata. An empty field leaves nothing out.
 *
 * @param name      with {@code *} and {@code ?}: a topic's name also finds its partitions, its settings and the ACLs that apply
 *                  to it
 * @param broker    a node id: the broker, its settings, and partitions that it leads or has a replica of
 * @param principal such as {@code User:alice} or {@code alice}: ACLs, quotas, credentials and tokens
 */
public record Wanted(Set<Kind> kinds, Optional<String> name, OptionalInt broker, Optional<String> principal) {
    /** Everything. */
    public static final Wanted ALL = new Wanted(Set.of(), Optional.empty(), OptionalInt.empty(), Optional.empty());
    /** Compiled once, since each pattern is compared with everything in a cluster. */
    private static final Map<String, Pattern> PATTERNS = new ConcurrentHashMap<>();
    private static final String USER = "User:";
    private static final String ANYBODY = "User:*";

    public Wanted {
        kinds = Set.copyOf(kinds);
    }

    /** Whether nothing is left out. */
    public boolean isAll() {
        return kinds.isEmpty() && name.isEmpty() && broker.isEmpty() && principal.isEmpty();
    }

    /** Whether partitions have to be read, to show them or to count those of a topic. */
    public boolean needsPartitions() {
        return principal.isEmpty() && (kinds.isEmpty() || kinds.contains(Kind.PARTITION) || kinds.contains(Kind.TOPIC));
    }

    /** Whether an entity is wanted as it is. */
    public boolean wants(Entity entity) {
        return isAll() || wants(entity, entity::value);
    }

    /** Whether an entity is wanted as it was before or after a change. */
    public boolean wants(Change change) {
        return isAll() || wants(change.entity(), attribute -> change.of(attribute).before())
            || wants(change.entity(), attribute -> change.of(attribute).after());
    }

    private boolean wants(Entity entity, Function<String, Value> value) {
        return (kinds.isEmpty() || kinds.contains(entity.kind())) && (name.isEmpty() || isNamed(entity, name.get())
            || applies(entity, name.get()))
            && (broker.isEmpty() || concernsBroker(entity, value, broker.getAsInt()))
            && (principal.isEmpty() || concernsPrincipal(entity, value, principal.get())
            || entity.kind() == Kind.ACL && value.apply(ANYBODY).isGiven());
    }

    /** The name without the type of the resource. */
    static String thing(Entity entity) {
        return entity.name().substring(entity.name().indexOf(' ') + 1);
    }

    static boolean isNamed(Entity entity, String glob) {
        if (entity.kind() == Kind.PARTITION && !canBegin(glob, entity.topic().name())) {
            return false;
        }
        Pattern pattern = PATTERNS.computeIfAbsent(glob, Resource::glob);
        String whole = entity.name();
        return Stream.of(whole, thing(entity), entity.topic().name()).anyMatch(called -> pattern.matcher(called).matches())
            || entity.acl().filter(acl -> acl.resourceName().equals(glob)).isPresent()
            || entity.quotaNames().values().stream().anyMatch(pattern.asMatchPredicate());
    }

    /** Whether names that begin like this can match. Saves most of the work where a cluster has millions of partitions. */
    private static boolean canBegin(String glob, String name) {
        for (int i = 0; i < Math.min(glob.length(), name.length()); i++) {
            if (glob.charAt(i) == '*' || glob.charAt(i) == '?') {
                return true;
            }
            if (glob.charAt(i) != name.charAt(i)) {
                return false;
            }
        }
        return true;
    }

    /** Whether an ACL applies to what a name means: a topic, unless the name begins with another type of resource. */
    private static boolean applies(Entity entity, String name) {
        return entity.acl().flatMap(Resource::of).filter(pattern -> pattern.covers(Stream.of(ResourceType.values())
            .filter(type -> name.startsWith(type + " ")).findFirst()
            .map(type -> Resource.named(type, name.substring(name.indexOf(' ') + 1)))
            .orElse(Resource.named(ResourceType.TOPIC, name)))).isPresent();
    }

    static boolean concernsBroker(Entity entity, Function<String, Value> value, int id) {
        return switch (entity.kind()) {
            case BROKER -> entity.nodeId() == id;
            case CONFIG -> entity.resource().equals(Optional.of(ConfigResource.broker(id)));
            case PARTITION -> Stream.of(Partitions.REPLICAS, Partitions.ISR, Partitions.LEADER).map(value)
                .anyMatch(ids -> ids instanceof Value.Ids some && some.has(id));
            default -> false;
        };
    }

    static boolean concernsPrincipal(Entity entity, Function<String, Value> value, String given) {
        // A name can have colons itself, as spiffe://example.test/app has.
        String name = given.regionMatches(true, 0, USER, 0, USER.length()) ? given.substring(USER.length()) : given;
        String whole = USER + name;
        return switch (entity.kind()) {
            case ACL -> value.apply(whole).isGiven() || value.apply(given).isGiven();
            case USER -> entity.name().equals(name);
            case QUOTA -> name.equals(entity.quotaNames().get("user"));
            case TOKEN -> Stream.of(whole, given).anyMatch(one -> value.apply("owner").toString().equals(one)
                || value.apply("requester").toString().equals(one)
                || value.apply("renewers") instanceof Value.Names renewers && renewers.names().contains(one));
            default -> false;
        };
    }
}
