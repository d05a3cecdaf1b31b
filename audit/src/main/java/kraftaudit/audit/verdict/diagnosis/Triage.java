package kraftaudit.audit.verdict.diagnosis;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import kraftaudit.audit.Examined;
import kraftaudit.audit.PlanStep;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.Attachment;
import kraftaudit.audit.remedy.Purpose;
import kraftaudit.audit.remedy.SideRow;
import kraftaudit.audit.rules.Finding;
import kraftaudit.replay.cluster.Coverage;
import kraftaudit.replay.plan.crash.Step;

/**
 * What is wrong with a capture and what to do about it. Every output prints this value, and none ranks or advises on its own.
 *
 * @param diagnoses the most urgent first
 * @param plan      in the order in which to do it
 * @param examined  every source of evidence for every cluster
 * @param notes     findings that are not part of any diagnosis
 * @param script    the shell script that the steps refer to; empty if none does
 * @param files     what that script needs beside it
 * @param effects   what the plan does to each cluster, by cluster id
 * @param recoveries the one in which the plan for a cluster ends, if it leaves nothing to choose; by cluster id
 * @param question  the one of the diagnoses that says that a start can do harm if the cluster has crashed
 * @param sides     those between which the plan asks the operator to choose; usually empty
 */
public record Triage(List<Diagnosis> diagnoses, List<PlanStep> plan, List<Examined> examined, List<Finding> notes,
                     Optional<String> script, List<Attachment> files, Map<String, List<Step>> effects,
                     Map<String, Purpose.ChosenRecovery> recoveries, Optional<Diagnosis> question, List<SideRow> sides) {
    public Triage {
        diagnoses = List.copyOf(diagnoses);
        plan = List.copyOf(plan);
        examined = List.copyOf(examined);
        notes = List.copyOf(notes);
        files = List.copyOf(files);
        effects = Map.copyOf(effects);
        recoveries = Map.copyOf(recoveries);
        sides = List.copyOf(sides);
    }

    /** The diagnoses that hold whether the cluster is running or has crashed. */
    public List<Diagnosis> certain() {
        return diagnoses.stream().filter(diagnosis -> question.filter(asked -> asked == diagnosis).isEmpty()).toList();
    }

    /** Whether something is at risk or worse, the plan warns not to start a node, or no metadata log was examined. */
    public boolean needsAttention() {
        List<Examined> logs = examined.stream().filter(one -> one.source() == Examined.Source.METADATA_LOG).toList();
        return urgency().filter(Urgency::isPressing).isPresent() || question.isPresent()
            || plan.stream().anyMatch(step -> Action.Type.of(step) == Action.Type.HOLD)
            || !logs.isEmpty() && logs.stream().allMatch(one -> one.extent() == Coverage.Extent.NOT_EXAMINED);
    }

    /** That of the first diagnosis. */
    public Optional<Urgency> urgency() {
        return diagnoses.stream().findFirst().map(Diagnosis::urgency);
    }
}
