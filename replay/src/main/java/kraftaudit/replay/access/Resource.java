package kraftaudit.replay.access;

import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kraftaudit.replay.state.AclBinding;

/** One resource, or all that a pattern stands for. */
public record Resource(ResourceType type, String name, Match match) implements Comparable<Resource> {
    /** Every resource of every type. */
    public static final Resource EVERYTHING = new Resource(ResourceType.ANY, "*", Match.WILDCARD);
    /** The resources that no ACL applies to. */
    public static final Resource UNGUARDED = new Resource(ResourceType.ANY, "", Match.WITHOUT_ACL);
    /** The only resource of its type. */
    public static final Resource CLUSTER = named(ResourceType.CLUSTER, "kafka-cluster");

    private static final int LITERAL_CODE = 3;
    private static final int PREFIXED_CODE = 4;
    private static final Comparator<Resource> ORDER = Comparator.comparing(Resource::type).thenComparing(Resource::name)
        .thenComparing(Resource::match);

    /** Which names are meant. */
    public enum Match { WILDCARD, PREFIXED, LITERAL, WITHOUT_ACL }

    /** The resource with exactly this name. */
    public static Resource named(ResourceType type, String name) {
        return new Resource(type, name, Match.LITERAL);
    }

    /** What an ACL applies to; empty if it has a type of resource or pattern that this release does not know. */
    public static Optional<Resource> of(AclBinding acl) {
        Match match = acl.patternType() == PREFIXED_CODE ? Match.PREFIXED
            : acl.resourceName().equals("*") ? Match.WILDCARD : Match.LITERAL;
        return Stream.of(ResourceType.values()).skip(1).filter(type -> type.code() == acl.resourceType()).findFirst()
            .filter(type -> acl.patternType() == LITERAL_CODE || acl.patternType() == PREFIXED_CODE)
            .map(type -> new Resource(type, acl.resourceName(), match));
    }

    /** Whether this stands for everything that the other one stands for. */
    public boolean covers(Resource other) {
        return type == other.type && switch (match) {
            case WILDCARD -> true;
            case PREFIXED -> other.match != Match.WILDCARD && other.name.startsWith(name);
            case LITERAL, WITHOUT_ACL -> other.match == match && other.name.equals(name);
        };
    }

    /** The names that somebody means by a text with {@code *} and {@code ?}. Kafka's ACLs have no such patterns. */
    public static Pattern glob(String text) {
        StringBuilder pattern = new StringBuilder();
        text.codePoints().forEach(c -> pattern.append(c == '*' ? ".*" : c == '?' ? "." : Pattern.quote(Character.toString(c))));
        return Pattern.compile(pattern.toString(), Pattern.DOTALL);
    }

    boolean isGlob() {
        return name.contains("*") || name.contains("?");
    }

    @Override
    public int compareTo(Resource other) {
        return ORDER.compare(this, other);
    }
}
