package kraftaudit.audit.output.casefile;

import java.util.ArrayList;
import java.util.List;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Times;
import kraftaudit.replay.Status;
import kraftaudit.replay.access.Acl;
import kraftaudit.replay.access.AclChange;
import kraftaudit.replay.access.Hosts;
import kraftaudit.replay.access.Operation;
import kraftaudit.replay.access.Resource;
import kraftaudit.replay.access.ResourceType;

/** An {@link AccessSummary} in plain words. */
public final class AccessSentences {
    private static final int NAMED = 4;
    private static final int RIGHTS_NAMED = 3;
    private static final int TEMPORARY_NAMED = 2;

    private AccessSentences() {
    }

    /** Who gained and lost which rights between the two ends of the period, as the names and values of page one. */
    public static List<List<String>> brief(AccessSummary access) {
        if (access.changes().isEmpty()) {
            return List.of(List.of("Access", access.atEnd().isPresent()
                ? "No access rule was added or removed in the records that were examined."
                : "The copies do not show the access rules."));
        }
        List<List<String>> facts = new ArrayList<>();
        NetAccess net = NetAccess.of(access);
        facts.add(List.of("Gained access", rights(access, net, true)));
        facts.add(List.of("Lost access", rights(access, net, false)));
        if (!net.temporary().isEmpty()) {
            facts.add(List.of("Temporary", listed(net.temporary().stream().limit(TEMPORARY_NAMED).map(AccessSentences::temporary)
                .toList(), net.temporary().size())));
        }
        long unknown = access.changes().stream().filter(change -> change.principal().isEmpty()).count();
        if (unknown > 0) {
            facts.add(List.of("Unknown", "The copies do not show whom " + Names.count(unknown, "removed rule") + " applied to."));
        }
        return facts;
    }

    /** The most powerful few, and everybody who gained control of the cluster. */
    private static String rights(AccessSummary access, NetAccess net, boolean gained) {
        List<AccessSummary.Change> changes = net.lasting().stream().filter(change -> change.gains() == gained).toList();
        if (changes.isEmpty()) {
            return net.temporary().stream().anyMatch(undone -> undone.first().gains() == gained)
                ? "Nobody, apart from temporary changes." : "Nobody, in the records that were examined.";
        }
        long control = gained ? changes.stream().filter(change -> change.power() == Power.CONTROL).count() : 0;
        List<String> named = changes.stream().limit(Math.max(RIGHTS_NAMED, control))
            .map(change -> change.principal().orElseThrow() + " " + what(change) + overruled(change, access)).toList();
        boolean newcomers = gained && named.size() < changes.size() && !access.newcomers().isEmpty();
        return listed(named, changes.size()) + (newcomers ? " New in this period: " + some(access.newcomers()) + "." : "");
    }

    private static String listed(List<String> named, int all) {
        int more = all - named.size();
        return String.join("; ", named)
            + (more == 0 ? "." : "; and " + Names.number(more) + " more, which access-changes.csv lists.");
    }

    /** Words for a change that another rule makes void; empty if there is no such rule. */
    private static String overruled(AccessSummary.Change change, AccessSummary access) {
        Acl changed = change.change().acl().orElseThrow();
        List<Acl> wider = access.after().stream().filter(acl -> acl.includes(changed)).toList();
        boolean denied = wider.stream().anyMatch(acl -> !acl.allows());
        if (change.gains()) {
            return denied ? " (but another rule denies it)" : "";
        }
        return denied || wider.isEmpty() ? "" : " (but another rule still allows it)";
    }

    private static String temporary(NetAccess.Undone undone) {
        AclChange first = undone.first().change();
        Acl acl = first.acl().orElseThrow();
        String verb;
        if (acl.allows()) {
            verb = first.added() ? " had " : " was without ";
        } else {
            verb = first.added() ? " was denied " : " was not denied ";
        }
        return acl.binding().principal() + verb + right(acl) + (undone.repeatedly() ? " at times" : "") + " from " + when(first)
            + " until " + when(undone.last().change()) + doubt(undone.last());
    }

    private static String doubt(AccessSummary.Change change) {
        return change.status().filter(status -> status != Status.PROVEN).isPresent() ? " (not known to be committed)" : "";
    }

    private static String some(List<String> principals) {
        if (principals.size() > NAMED) {
            return English.list(principals.subList(0, NAMED - 1)) + " and " + Names.number(principals.size() - NAMED + 1)
                + " others";
        }
        return principals.isEmpty() ? "nobody" : English.and(principals);
    }

    /** How many rules there are, and who needs none. */
    public static String atEnd(AccessSummary access) {
        String rules = access.atEnd().map(acls -> acls.isEmpty() ? "At the last examined moment, the cluster had no access rules."
            : "At the last examined moment, the cluster had " + Names.count(acls.size(), "access rule") + " (ACLs) for "
                + Names.count(acls.stream().map(acl -> acl.binding().principal()).distinct().count(), "principal") + ".")
            .orElse("The copies do not show all access rules at the end of the period.");
        String superUsers = access.settings().superUsers().isEmpty()
            ? " Super users need no rule; the copies do not show who they are."
            : " Super users, who need no rule: " + some(access.settings().namedUsers()) + ".";
        String enforced = access.settings().standard() ? "" : " The settings of a node do not name Kafka's standard authorizer, "
            + "so these rules may not be enforced.";
        return rules + superUsers + enforced;
    }

    public static String when(AclChange change) {
        String time = Times.ifKnown(change.at().timestamp());
        return change.after().map(before -> "between " + Times.ifKnown(before.timestamp()) + " and " + time + " (not covered)")
            .orElse(time);
    }

    /** Such as {@code gained READ on topic orders}. */
    public static String what(AccessSummary.Change change) {
        String doubt = doubt(change);
        if (change.change().acl().isEmpty()) {
            return "a rule was removed whose content no copy shows" + doubt;
        }
        Acl acl = change.change().acl().get();
        String verb;
        if (acl.allows()) {
            verb = change.change().added() ? "gained " : "lost ";
        } else {
            verb = change.change().added() ? "is now denied " : "is no longer denied ";
        }
        return verb + right(acl) + doubt;
    }

    private static String right(Acl acl) {
        String host = acl.binding().host().equals(Hosts.ANY) ? "" : " from " + acl.binding().host();
        String operation = Operation.of(acl.binding().operation()).map(known -> known == Operation.ALL ? "all operations"
            : known.name()).orElse("an unknown operation");
        return operation + " on " + resource(acl.resource()) + host;
    }

    private static String resource(Resource resource) {
        if (resource.type() == ResourceType.CLUSTER) {
            return "the cluster";
        }
        return switch (resource.match()) {
            case WILDCARD, WITHOUT_ACL -> "every " + resource.type();
            case PREFIXED -> "every " + resource.type() + " whose name begins with " + resource.name();
            case LITERAL -> resource.type() + " " + resource.name();
        };
    }
}
