package kraftaudit.replay.access;

import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.replay.Status;
import kraftaudit.replay.access.AclHistory.Life;
import kraftaudit.replay.state.AclBinding;

/**
 * Chooses the requests that answer a query. A resource that is asked for gets rows for everybody with an ACL that applies to it.
 * Otherwise each ACL gives rows only under its own pattern, so that the table grows with the ACLs and not with ACLs times topics.
 */
public final class AccessTable {
    private final Stages stages;
    private final Authorizer authorizer;
    private final AccessQuery query;
    private final Optional<String> principal;
    private final Map<Resource, List<Life>> byResource;
    private final List<Resource> patterns;
    private final List<Life> denials;

    public AccessTable(Stages stages, Authorizer authorizer, AccessQuery query) {
        this.stages = stages;
        this.authorizer = authorizer;
        this.query = query;
        this.principal = query.principalAmong(knownPrincipals());
        this.byResource = stages.history.lives().stream().collect(Collectors.groupingBy(life -> life.acl.resource()));
        this.patterns = byResource.keySet().stream().filter(one -> one.match() != Resource.Match.LITERAL).sorted().toList();
        this.denials = stages.history.lives().stream().filter(life -> !life.acl.allows()).toList();
    }

    /** All principals that an ACL or {@code super.users} names. */
    public List<String> knownPrincipals() {
        return Stream.concat(stages.history.principals().stream(), authorizer.namedUsers().stream()).toList();
    }

    /** Passes on the rows, by resource, principal, host, operation and time. */
    public void each(Consumer<AccessSpan> rows) {
        if (query.resources().isEmpty() || query.resources().stream().anyMatch(Resource::isGlob)) {
            general(rows);
        }
        resources().forEach(resource -> rows(resource, rows));
    }

    /** The rows about all resources: the times that are unknown, the default, and the super users. */
    private void general(Consumer<AccessSpan> rows) {
        general(Acl.EVERYBODY, Resource.EVERYTHING).filter(span -> isBlind(span)
            || span.ruling().conditions().contains(Ruling.Condition.UNKNOWN_ACL)).forEach(rows);
        authorizer.namedUsers().stream().filter(user -> principal.orElse(user).equals(user))
            .flatMap(user -> general(user, Resource.EVERYTHING)).filter(span -> !isBlind(span)).forEach(rows);
        general(Acl.EVERYBODY, Resource.UNGUARDED).filter(span -> !isBlind(span)).forEach(rows);
    }

    private Stream<AccessSpan> general(String who, Resource what) {
        return stages.spans(new AccessRequest(who, Hosts.ANY, what, Operation.ALL), List.of(), new BitSet(), authorizer).stream();
    }

    private static boolean isBlind(AccessSpan span) {
        return span.ruling().conditions().contains(Ruling.Condition.MISSING_LOG);
    }

    private Stream<Resource> resources() {
        List<Resource> known = Stream.concat(byResource.keySet().stream()
                .filter(resource -> byResource.get(resource).stream().anyMatch(stages::overlaps)),
            stages.history.topics(stages.first, stages.last).map(name -> Resource.named(ResourceType.TOPIC, name))).toList();
        return (query.resources().isEmpty() ? known.stream() : query.resources().stream().flatMap(asked -> fitting(asked, known)))
            .distinct().sorted();
    }

    private static Stream<Resource> fitting(Resource asked, List<Resource> known) {
        if (!asked.isGlob()) {
            return Stream.of(asked);
        }
        Predicate<String> fits = Resource.glob(asked.name()).asMatchPredicate();
        return known.stream().filter(one -> one.type() == asked.type() && (fits.test(one.name()) || one.covers(asked)));
    }

    private void rows(Resource resource, Consumer<AccessSpan> rows) {
        List<Life> applying = Stream.concat(patterns.stream().filter(pattern -> pattern.covers(resource)), Stream.of(resource))
            .distinct().flatMap(pattern -> byResource.getOrDefault(pattern, List.of()).stream()).toList();
        List<Life> related = resource.match() == Resource.Match.LITERAL ? applying : Stream.concat(applying.stream(),
            denials.stream().filter(life -> resource.covers(life.acl.resource()))).distinct().toList();
        boolean asked = query.resources().contains(resource) && !resource.isGlob();
        boolean narrowed = !query.resources().isEmpty() || principal.isPresent();
        List<Acl> naming = (narrowed ? applying : byResource.getOrDefault(resource, List.of())).stream().filter(stages::overlaps)
            .map(life -> life.acl).toList();
        BitSet guarded = stages.during(applying);
        for (String who : principals(naming, asked)) {
            // Those who are asked about get an answer even where no ACL names them.
            boolean full = asked && (principal.isPresent() || who.equals(Acl.EVERYBODY) || authorizer.namedUsers().contains(who));
            List<Acl> own = naming.stream().filter(acl -> acl.isFor(who)).toList();
            for (AccessRequest request : requests(who, resource, own, full)) {
                List<Life> lives = related.stream().filter(life -> life.acl.overlaps(request)).toList();
                stages.spans(request, lives, guarded, authorizer).stream().filter(span -> full || tells(span, lives, asked))
                    .forEach(rows);
            }
        }
    }

    /** Times without an ACL get no row, unless the removal may not have been committed. Gaps have a row for all resources. */
    private boolean tells(AccessSpan span, List<Life> lives, boolean asked) {
        if (span.ruling().acls().isEmpty()) {
            return span.status().equals(Optional.of(Status.UNPROVEN))
                && lives.stream().anyMatch(life -> life.acl.created().offset() < span.from().highWatermark());
        }
        return asked || !isBlind(span) || stages.first == stages.last
            || span.ruling().acls().stream().anyMatch(acl -> stages.isCreatedBlind(acl));
    }

    private List<String> principals(List<Acl> naming, boolean asked) {
        Stream<String> always = asked ? Stream.concat(Stream.of(Acl.EVERYBODY), authorizer.namedUsers().stream()) : Stream.of();
        return principal.map(List::of).orElseGet(() ->
            Stream.concat(naming.stream().map(acl -> acl.binding().principal()), always).distinct().sorted().toList());
    }

    private List<AccessRequest> requests(String who, Resource resource, List<Acl> own, boolean full) {
        List<String> hosts = query.host().map(List::of).orElseGet(() -> Stream.concat(Stream.of(Hosts.ANY),
            own.stream().map(acl -> acl.binding().host())).distinct().sorted().toList());
        List<Operation> operations = query.operations().isEmpty() ? resource.type().operations() : query.operations().stream()
            .filter(operation -> full || resource.type().operations().contains(operation)).sorted().toList();
        return hosts.stream().flatMap(host -> operations.stream().map(what -> new AccessRequest(who, host, resource, what)))
            .filter(request -> full && request.host().equals(query.host().orElse(Hosts.ANY)) || isNamed(request, own)).toList();
    }

    /** Whether ACLs single a request out. Otherwise the row of everybody, or of any host, has its answer. */
    private boolean isNamed(AccessRequest request, List<Acl> own) {
        List<AclBinding> covering = own.stream().filter(acl -> acl.covers(request)).map(Acl::binding).toList();
        return covering.stream().anyMatch(acl -> principal.isPresent() || acl.principal().equals(request.principal()))
            && covering.stream().anyMatch(acl -> query.host().isPresent() || acl.host().equals(request.host()));
    }
}
