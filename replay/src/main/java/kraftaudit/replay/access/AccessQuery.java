package kraftaudit.replay.access;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Chooses the rows of an {@link AccessTable}. An empty field leaves nothing out.
 *
 * @param resources a name with {@code *} or {@code ?} stands for the topics and the resources in ACLs that fit it
 * @param principal such as {@code User:alice} or {@code alice}
 * @param host      an address in the form of {@link Hosts#canonical}
 */
public record AccessQuery(List<Resource> resources, Optional<String> principal, Optional<String> host,
    Set<Operation> operations) {
    /** Everything that ACLs allow or deny. */
    public static final AccessQuery ALL = new AccessQuery(List.of(), Optional.empty(), Optional.empty(), Set.of());

    public AccessQuery {
        resources = List.copyOf(resources);
        operations = operations.contains(Operation.ALL) ? Set.of() : Set.copyOf(operations);
    }

    /** Who could do something to a topic. */
    public static AccessQuery topic(String name, Operation... operations) {
        return new AccessQuery(List.of(Resource.named(ResourceType.TOPIC, name)), Optional.empty(), Optional.empty(),
            Set.of(operations));
    }

    /** The principal with its type. A name can have colons itself, so only the types in use count as such. */
    public Optional<String> principalAmong(Collection<String> known) {
        return principal.map(given -> {
            String type = given.substring(0, given.indexOf(':') + 1);
            return !type.isEmpty() && known.stream().anyMatch(one -> one.startsWith(type)) ? given
                : "User:" + (type.equalsIgnoreCase("User:") ? given.substring(type.length()) : given);
        });
    }
}
