package kraftaudit.audit.verdict.diagnosis;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.remedy.RootCause;
import kraftaudit.audit.rules.Finding;
import kraftaudit.audit.rules.RuleId;
import kraftaudit.replay.account.nodes.CauseKind;
import kraftaudit.replay.health.Incident;

/**
 * The findings that share a root cause: what is wrong, how urgent it is, why, and how we know.
 *
 * @param clusterId  empty if it is unknown, or if this is about several clusters
 * @param summary    one or two whole sentences
 * @param why        sentences about the cause and its consequences
 * @param time       when it began, in milliseconds since 1970
 * @param partitions the names of all partitions that have this urgency
 * @param evidence   places in the capture, as {@code dump} takes them or as names of files
 * @param findings   empty for a doubt that breaks no rule
 * @param incident   the incident that it tells, if any
 * @param causeNodes the nodes at which the cause lies; empty if it lies with the whole cluster, or that is unknown
 * @param shortWhy   the cause alone, in at most three sentences
 * @param related    a sentence for each further effect, and for each other trouble that has the same cause
 * @param rootCause  of the assessment that leads it
 */
public record Diagnosis(Urgency urgency, String clusterId, String summary, List<String> why, OptionalLong time,
                        List<Integer> nodes, List<String> partitions, List<String> evidence, List<Finding> findings,
                        Optional<Incident> incident,
                        CauseKind causeKind, List<Integer> causeNodes, List<String> shortWhy, List<String> related,
                        RootCause rootCause) {
    public Diagnosis {
        shortWhy = List.copyOf(shortWhy);
        related = List.copyOf(related);
        why = List.copyOf(why);
        nodes = List.copyOf(nodes);
        partitions = List.copyOf(partitions);
        evidence = List.copyOf(evidence);
        findings = List.copyOf(findings);
        causeNodes = List.copyOf(causeNodes);
    }

    /** All of {@link #why} as one text. */
    public String cause() {
        return String.join(" ", why);
    }

    /** Whether it is only worth a look: nothing shows that it does harm. */
    public boolean isLook() {
        return rootCause.isLook();
    }

    /** The ids of the broken rules, the root cause first. */
    public List<RuleId> rules() {
        return findings.stream().map(Finding::key).distinct().toList();
    }
}
