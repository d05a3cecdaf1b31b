package kraftaudit.audit.verdict.diagnosis;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.remedy.RootCause;
import kraftaudit.audit.remedy.members.Members;
import kraftaudit.audit.rules.ClusterReport;
import kraftaudit.audit.rules.start.MemberAdvice;
import kraftaudit.audit.rules.start.MemberSymptoms;
import kraftaudit.replay.account.nodes.CauseKind;

/** Lets the diagnosis of a quorum's members take in the groups that only show its symptoms. */
final class MemberGroups {
    private MemberGroups() {
    }

    static List<Group> folded(List<Group> groups) {
        List<Group> left = new ArrayList<>(groups);
        for (Group own : groups.stream().filter(Group::isOfMembers).toList()) {
            Members members = Members.of(own.cluster().orElseThrow().analysis());
            List<Group> others = left.stream().filter(other -> other != own).filter(other -> other.clusterId()
                .equals(own.clusterId()) || other.cluster().filter(one -> isGuestOf(one, members)).isPresent()).toList();
            List<Group> pressing = others.stream().filter(other -> other.lead().urgency().isPressing()
                && !Collections.disjoint(other.nodes(), own.nodes())).toList();
            boolean isTold = pressing.stream().flatMap(other -> other.nodes().stream()).toList().containsAll(own.nodes());
            if (MemberAdvice.isOnlyAbsence(members) && isTold) {
                pressing.get(0).absorb(own);
                left.remove(own);
                continue;
            }
            List<Group> symptoms = others.stream().filter(other -> isSymptom(members, other)).toList();
            symptoms.forEach(own::absorb);
            left.removeAll(symptoms);
            left.remove(own);
            left.add(0, own);
        }
        return left;
    }

    private static boolean isGuestOf(ClusterReport cluster, Members host) {
        return Members.of(cluster.analysis()).keptHistory() == host.keptHistory();
    }

    /** What a start can do to messages is never only a symptom, and neither is what a restore has undone. */
    private static boolean isSymptom(Members members, Group group) {
        if (Members.of(group.cluster().orElseThrow().analysis()).isForeign()) {
            return true;
        }
        boolean hasTasks = group.actions().stream().anyMatch(action -> !action.tasks().isEmpty());
        boolean lostByRestore = group.lead().urgency() == Urgency.LOST
            && group.lead().blame().filter(blame -> blame.kind() == CauseKind.DISK_RESTORED).isPresent();
        if (hasTasks || lostByRestore || !group.lead().partitions().isEmpty()) {
            return false;
        }
        return group.lead().rootCause() == RootCause.Shared.MEMBER_SYMPTOM
            || group.leadingRule().filter(rule -> MemberSymptoms.includes(members, rule, group.lead().nodes())).isPresent();
    }
}
