package kraftaudit.audit.remedy;

import kraftaudit.replay.access.Acl;
import kraftaudit.replay.access.Hosts;
import kraftaudit.replay.access.Operation;
import kraftaudit.replay.access.Resource;
import kraftaudit.replay.access.ResourceType;

/** Names an ACL in the terms of {@code kafka-acls}. */
public final class AclWords {
    private AclWords() {
    }

    /** Such as {@code User:alice ALLOW READ on topic orders from 192.0.2.7}. */
    public static String of(Acl acl) {
        return acl.binding().principal() + (acl.allows() ? " ALLOW " : " DENY ")
            + Operation.of(acl.binding().operation()).map(Enum::name).orElse("UNKNOWN") + " on " + resource(acl.resource())
            + from(acl.binding().host());
    }

    /** Empty for any host, and otherwise with a space in front. */
    public static String from(String host) {
        return host.equals(Hosts.ANY) ? "" : " from " + host;
    }

    public static String resource(Resource resource) {
        if (resource.type() == ResourceType.ANY) {
            return resource.equals(Resource.EVERYTHING) ? "every resource" : "resources without an ACL";
        }
        return resource.type() + " " + resource.name() + (resource.match() == Resource.Match.PREFIXED ? " (prefixed)" : "");
    }
}
