package kraftaudit.replay.access;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.reader.identity.ServerSettings;

/**
 * Decides as Kafka's StandardAuthorizer does, with the settings that are not in the log.
 *
 * @param superUsers     {@code super.users}; empty if unknown
 * @param someSuperUsers those that not all nodes and captures list
 * @param allowEveryone  {@code allow.everyone.if.no.acl.found}; empty if it is unknown or the nodes differ
 * @param standard       false if a server.properties names another authorizer, or none
 */
public record Authorizer(Optional<Set<String>> superUsers, Set<String> someSuperUsers, Optional<Boolean> allowEveryone,
    boolean standard) {
    /** Nothing is known about the settings. */
    public static final Authorizer UNKNOWN = new Authorizer(Optional.empty(), Set.of(), Optional.empty(), true);

    private static final String SUPER_USERS = "super.users";
    private static final String ALLOW_EVERYONE = "allow.everyone.if.no.acl.found";

    public Authorizer {
        superUsers = superUsers.map(Set::copyOf);
        someSuperUsers = Set.copyOf(someSuperUsers);
    }

    /** What the server.properties of a cluster agree on. */
    public static Authorizer of(Collection<ServerSettings> files) {
        List<Set<String>> lists = files.stream().flatMap(file -> setting(file, SUPER_USERS).stream()).map(Authorizer::principals)
            .toList();
        Set<String> some = lists.stream().flatMap(Set::stream).collect(Collectors.toSet());
        Optional<Set<String>> all = files.isEmpty() || lists.size() < files.size() ? Optional.empty() : Optional.of(some.stream()
            .filter(user -> lists.stream().allMatch(list -> list.contains(user))).collect(Collectors.toSet()));
        all.ifPresent(some::removeAll);
        // Without an authorizer nothing is denied, so the default of the setting does not apply.
        List<Optional<Boolean>> open = files.stream().map(file -> setting(file, ALLOW_EVERYONE)
            .filter(value -> !value.isEmpty() || isStandard(file)).map(Boolean::parseBoolean)).distinct().toList();
        return new Authorizer(all, some, open.size() == 1 ? open.get(0) : Optional.empty(),
            files.stream().allMatch(Authorizer::isStandard));
    }

    private static Optional<String> setting(ServerSettings file, String key) {
        return file.has(key) ? file.wholeValue(key) : Optional.of("");
    }

    private static boolean isStandard(ServerSettings file) {
        return file.value("authorizer.class.name").orElse("").equals("org.apache.kafka.metadata.authorizer.StandardAuthorizer");
    }

    /** The principals in a value of {@code super.users}. Commas belong to names. */
    public static Set<String> principals(String list) {
        return Stream.of(list.split(";")).map(String::trim).filter(name -> !name.isEmpty()).collect(Collectors.toSet());
    }

    /** These settings, and those of another where these are unknown. */
    public Authorizer over(Authorizer other) {
        return new Authorizer(superUsers.or(other::superUsers), superUsers.isPresent() ? someSuperUsers : other.someSuperUsers,
            allowEveryone.or(other::allowEveryone), standard && other.standard);
    }

    /** All who are super users somewhere, sorted. {@code User:*} is no wildcard there. */
    public List<String> namedUsers() {
        return Stream.concat(superUsers.orElse(Set.of()).stream(), someSuperUsers.stream())
            .filter(user -> !user.equals(Acl.EVERYBODY)).sorted().toList();
    }

    /**
     * @param acls     those that overlap the request
     * @param guarded  whether any ACL applies to the resource, for whomever
     * @param networks whether an ACL for a network applies to its addresses
     */
    Ruling decide(AccessRequest request, List<Acl> acls, boolean guarded, boolean networks) {
        boolean somebody = !request.principal().equals(Acl.EVERYBODY);
        if (somebody && superUsers.orElse(Set.of()).contains(request.principal())) {
            return Ruling.of(Ruling.Reason.SUPER_USER);
        }
        Ruling ruling = networks ? byAcls(request, acls, guarded) : withoutNetworks(request, acls, guarded);
        return ruling.decision() == Ruling.Decision.ALLOWED ? ruling : ruling
            .with(superUsers.isEmpty(), Ruling.Condition.SUPER_USERS_UNKNOWN)
            .with(somebody && someSuperUsers.contains(request.principal()), Ruling.Condition.SOMETIMES_SUPER_USER)
            .with(!standard, Ruling.Condition.OTHER_AUTHORIZER);
    }

    /** The ACLs for networks still count as ACLs of the resource, so that the default does not apply. */
    private Ruling withoutNetworks(AccessRequest request, List<Acl> acls, boolean guarded) {
        List<Acl> ignored = acls.stream().filter(acl -> Hosts.isNetwork(acl.binding().host())).toList();
        Ruling ruling = byAcls(request, ignored.isEmpty() ? acls : acls.stream().filter(acl -> !ignored.contains(acl)).toList(),
            guarded);
        List<Acl> meant = ignored.stream().filter(acl -> acl.covers(request)).toList();
        if (ruling.reason() == Ruling.Reason.NOT_GRANTED && !meant.isEmpty()) {
            return new Ruling(Ruling.Reason.IMPOSSIBLE_HOST, meant, List.of(), List.of());
        }
        return ruling;
    }

    private Ruling byAcls(AccessRequest request, List<Acl> acls, boolean guarded) {
        if (request.resource().equals(Resource.EVERYTHING)) {
            return Ruling.of(Ruling.Reason.UNKNOWN);
        }
        if (!guarded) {
            return Ruling.of(allowEveryone.map(open -> open ? Ruling.Reason.OPEN_BY_DEFAULT : Ruling.Reason.CLOSED_BY_DEFAULT)
                .orElse(Ruling.Reason.UNKNOWN_DEFAULT));
        }
        List<Acl> deciding = acls.stream().filter(acl -> acl.covers(request)).toList();
        List<Acl> denying = deciding.stream().filter(acl -> !acl.allows()).toList();
        if (deciding.isEmpty()) {
            return Ruling.of(Ruling.Reason.NOT_GRANTED);
        }
        if (!Hosts.isPossible(request.host())) {
            return new Ruling(Ruling.Reason.IMPOSSIBLE_HOST, deciding.stream()
                .filter(acl -> acl.binding().host().equals(request.host())).toList(), List.of(), List.of());
        }
        return !denying.isEmpty() ? new Ruling(Ruling.Reason.DENY_ACL, denying, List.of(), List.of())
            : new Ruling(Ruling.Reason.ALLOW_ACL, deciding,
                acls.stream().filter(acl -> !acl.allows() && Hosts.isPossible(acl.binding().host())).toList(), List.of());
    }
}
