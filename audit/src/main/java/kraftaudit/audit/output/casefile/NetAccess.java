package kraftaudit.audit.output.casefile;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import kraftaudit.audit.output.casefile.AccessSummary.Change;
import kraftaudit.replay.access.Acl;
import kraftaudit.replay.state.AclBinding;

/**
 * How the ACLs at the end of a period differ from those at its start. A rule that is created again has a new id, so only its
 * content counts.
 *
 * @param lasting   the last change of each rule that only one of the two ends has, the most powerful first
 * @param temporary the changes that were undone within the period, the most powerful first
 */
record NetAccess(List<Change> lasting, List<Undone> temporary) {

    /** @param repeatedly whether the rule also came and went between the two */
    record Undone(Change first, Change last, boolean repeatedly) {
    }

    static NetAccess of(AccessSummary access) {
        Set<AclBinding> before = bindings(access.before());
        Set<AclBinding> after = bindings(access.after());
        Map<AclBinding, List<Change>> byRule = new LinkedHashMap<>();
        for (Change change : access.ranked()) {
            change.change().acl().ifPresent(acl -> byRule.computeIfAbsent(acl.binding(), any -> new ArrayList<>()).add(change));
        }
        List<Change> lasting = new ArrayList<>();
        List<Undone> temporary = new ArrayList<>();
        byRule.forEach((rule, changes) -> {
            Change first = changes.get(0);
            boolean exists = after.contains(rule);
            Optional<Change> last = changes.stream().filter(change -> change.change().added() == exists)
                .reduce((earlier, later) -> later);
            if (before.contains(rule) != exists) {
                last.ifPresent(lasting::add);
            } else if (last.isPresent() && first.change().added() != exists) {
                temporary.add(new Undone(first, last.get(), changes.size() > 2));
            }
        });
        return new NetAccess(lasting, temporary);
    }

    private static Set<AclBinding> bindings(List<Acl> acls) {
        return acls.stream().map(Acl::binding).collect(Collectors.toSet());
    }
}
