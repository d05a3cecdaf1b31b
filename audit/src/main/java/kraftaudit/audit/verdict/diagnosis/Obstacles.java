package kraftaudit.audit.verdict.diagnosis;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.Action.Type;
import kraftaudit.audit.rules.AuditReport;
import kraftaudit.audit.rules.ClusterReport;
import kraftaudit.audit.rules.Family;
import kraftaudit.audit.rules.Meaning.Trait;
import kraftaudit.audit.rules.Rule;

/** The diagnoses that are still true after a recovery of the quorum, and what they need done. */
public record Obstacles(List<Diagnosis> diagnoses, List<Action> actions) {

    /** A recovery replaces every metadata log and the settings that name the quorum, and so settles what is wrong with those. */
    public static boolean outlastsRecovery(Rule rule) {
        return EnumSet.of(Family.N, Family.H, Family.D).contains(rule.family()) && !Trait.SETTLED_BY_RECOVERY.isOf(rule.key());
    }

    /** @param report of the cluster as it is after the recovery */
    public static Obstacles of(AuditReport report, ClusterReport cluster) {
        List<Diagnosis> diagnoses = new ArrayList<>();
        List<Action> actions = new ArrayList<>();
        for (Group group : new Grouping(report).ranked()) {
            Diagnosis diagnosis = group.diagnosis(Nodes.of(cluster.analysis())::name, List.of());
            boolean aboutNextStart = diagnosis.findings().stream().anyMatch(finding -> finding.rule().family() == Family.N);
            List<Action> needed = group.actions().stream().filter(action -> isNeeded(action, aboutNextStart)).toList();
            if (group.cluster().orElse(cluster) == cluster && !needed.isEmpty()) {
                diagnoses.add(diagnosis);
                actions.addAll(needed);
            }
        }
        return new Obstacles(diagnoses, actions);
    }

    /** The recovery starts the nodes itself. Only what was examined for the coming start can hold one back. */
    private static boolean isNeeded(Action action, boolean aboutNextStart) {
        if (action.type().holdsBack()) {
            return aboutNextStart;
        }
        boolean replaced = action.type() == Type.RECOVER_QUORUM || action.type() == Type.REFETCH_METADATA;
        return action.type().precondition() != Action.Precondition.MAY_START && !replaced
            && (aboutNextStart || action.type() != Type.FOLLOW_UP);
    }
}
