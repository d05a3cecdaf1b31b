package kraftaudit.audit.compliance;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.AuditReport;
import kraftaudit.audit.ClusterReport;
import kraftaudit.audit.Finding;
import kraftaudit.audit.Outcome;
import kraftaudit.audit.Rule;
import kraftaudit.audit.Severity;
import kraftaudit.audit.Where;
import kraftaudit.audit.answers.Compliance.Result;
import kraftaudit.audit.answers.Unread;
import kraftaudit.audit.meaning.Control;
import kraftaudit.audit.meaning.Meaning.Bearing;
import kraftaudit.audit.meaning.Meaning.IfIrregular;
import kraftaudit.audit.meaning.RuleId;
import kraftaudit.audit.rules.Rules;
import kraftaudit.audit.words.Names;

/** Applies the findings of the rules to their controls. */
final class RuleControls {
    private static final int NAMED = 3;

    private RuleControls() {
    }

    /** The rules whose findings can change a result. */
    static List<Rule> rules() {
        return Rules.ALL.stream().filter(RuleControls::counts).toList();
    }

    private static boolean counts(Rule rule) {
        return bearing(rule).isPresent() && (ifIrregular(rule) != IfIrregular.NO_EFFECT || rule.severity() == Severity.VIOLATION);
    }

    private static Optional<Bearing> bearing(Rule rule) {
        return RuleId.of(rule.id()).meaning().bearing();
    }

    private static IfIrregular ifIrregular(Rule rule) {
        return bearing(rule).map(Bearing::ifIrregular).orElse(IfIrregular.NO_EFFECT);
    }

    /** What the rules have against a control; empty if nothing. */
    static Optional<Judgement> objection(Control control, AuditReport capture, ClusterReport cluster) {
        Predicate<Rule> belongs = rule -> counts(rule) && bearing(rule).orElseThrow().control() == control;
        List<Finding> findings = Stream.concat(cluster.findings().stream(), capture.sharedFindings().stream())
            .filter(finding -> finding.severity() != Severity.NOTE && belongs.test(finding.rule())).toList();
        List<Finding> failures = findings.stream().filter(RuleControls::fails).toList();
        if (!failures.isEmpty()) {
            return Optional.of(judgement(Result.FAIL, failures));
        }
        List<Finding> doubts = findings.stream().filter(finding -> ifIrregular(finding.rule()) == IfIrregular.INCOMPLETE)
            .toList();
        if (!doubts.isEmpty()) {
            return Optional.of(judgement(Result.INCOMPLETE, doubts));
        }
        return Stream.concat(cluster.outcomes().stream(), capture.shared().stream())
            .filter(one -> belongs.test(one.rule()) && one.outcome() instanceof Outcome.Undecided open && open.defect())
            .findFirst().map(failed -> Judgement.incomplete("Rule " + failed.rule().id() + " could not be applied, because of a "
                + "bug in kraft-audit."));
    }

    private static boolean fails(Finding finding) {
        return finding.severity() == Severity.VIOLATION || ifIrregular(finding.rule()) == IfIrregular.FAIL;
    }

    private static Judgement judgement(Result result, List<Finding> findings) {
        Finding first = findings.get(0);
        String copy = first.where().copy().isEmpty() ? "" : " in " + first.where().copy();
        String reason = Unread.sentence(findings)
            .orElse("Rule " + first.ruleId() + " found a problem" + copy + ": " + first.message() + ".");
        long others = findings.stream().mapToLong(Finding::count).sum() - 1;
        return new Judgement(result, reason + (others > 0 ? " The audit lists " + Names.count(others, "more finding") + "." : ""),
            findings.stream().limit(NAMED).map(RuleControls::evidence).collect(Collectors.joining("; ")));
    }

    private static String evidence(Finding finding) {
        Where where = finding.where();
        return "rule " + finding.ruleId() + " found a problem" + where.place().map(place -> " in " + place.file()).orElse("")
            + (where.offset().isPresent() ? " at offset " + where.offset().getAsLong() : "");
    }
}
