package kraftaudit;

import java.util.List;
import kraftaudit.audit.Diagnosis;
import kraftaudit.audit.Triage;
import kraftaudit.audit.answers.Answers;
import kraftaudit.audit.rules.AuditReport;
import kraftaudit.audit.rules.RuleId;

/** Copies the result of an audit into the values that later releases keep, which have no findings and no rules in them. */
final class KeptValues {
    private KeptValues() {
    }

    static Answers answers(AuditReport report) {
        kraftaudit.audit.verdict.answers.Answers all = kraftaudit.audit.verdict.answers.Answers.of(report);
        kraftaudit.audit.verdict.diagnosis.Triage triage = all.triage();
        return new Answers(all.headline(), all.warning(), new Triage(diagnoses(triage.diagnoses()), diagnoses(triage.certain()),
            triage.plan(), triage.examined(), triage.script()), all.isAllClear(), all.isOfRedactedCopy());
    }

    private static List<Diagnosis> diagnoses(List<kraftaudit.audit.verdict.diagnosis.Diagnosis> all) {
        return all.stream().map(one -> new Diagnosis(one.urgency(), one.clusterId(), one.summary(), one.why(), one.time(),
            one.nodes(), one.partitions(), one.evidence(), RuleId.names(one.rules()), one.incident(), one.causeKind().name(),
                    one.causeNodes(),
            one.related())).toList();
    }
}
