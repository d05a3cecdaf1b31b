package kraftaudit.replay.state;

import java.util.Map;
import java.util.Optional;
import kraftaudit.reader.identity.DirectoryId;

/**
 * The entity that a record is about.
 *
 * @param key   identifies it among those of its kind
 * @param name  empty for a topic or an ACL if the record has only its id
 * @param facts what the name stands for: an {@link AclBinding}, a {@link ConfigResource}, a {@link Quota} or a node id;
 *              otherwise null
 */
record Target(Kind kind, Object key, String name, Object facts) {
    static final Target CLUSTER = named(Kind.CLUSTER, RecordTypes.CLUSTER);

    /** Whom a quota is for: a name for each type of entity, empty for its default. */
    record Quota(Map<String, Optional<String>> names) {
        static final String DEFAULT = "<default>";
    }

    static Target named(Kind kind, String name) {
        return new Target(kind, name, name, null);
    }

    static Target byId(Kind kind, DirectoryId id) {
        return new Target(kind, id, "", null);
    }

    static Target of(Kind kind, Object facts) {
        String name = facts.toString();
        return new Target(kind, name, name, facts);
    }

    boolean isNamed() {
        return !name.isEmpty() || !(key instanceof DirectoryId);
    }
}
