package kraftaudit.audit.compliance;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.AuditReport;
import kraftaudit.audit.ClusterReport;
import kraftaudit.audit.Family;
import kraftaudit.audit.Finding;
import kraftaudit.audit.Need;
import kraftaudit.audit.Outcome;
import kraftaudit.audit.Rule;
import kraftaudit.audit.Severity;
import kraftaudit.audit.Where;
import kraftaudit.audit.answers.Compliance.Result;
import kraftaudit.audit.answers.Unread;
import kraftaudit.audit.rules.Rules;
import kraftaudit.audit.words.Names;

/** Which control each rule about the metadata log belongs to, and what its findings mean for that control. */
public final class RuleControls {
    /** Rules whose findings fail their control even if they are only IRREGULAR, because a record is wrong or unreadable. */
    private static final Set<String> WRONG_RECORDS = Set.of("F07", "C02", "E03", "E06", "E08", "V02", "V03", "V04", "V06", "V08",
        "V09", "V11", "V12", "V13", "V15", "V16", "V17", "V22", "M15");
    /** Rules whose IRREGULAR findings mean that evidence is missing or ambiguous. */
    private static final Set<String> MISSING_EVIDENCE = Set.of("F01", "F02", "F03", "F04", "F13", "F14", "O01", "I02", "I03",
        "I08", "R04");
    private static final int NAMED = 3;

    private RuleControls() {
    }

    /** The rules whose findings can change a result. */
    static List<Rule> rules() {
        return Rules.ALL.stream().filter(RuleControls::counts).toList();
    }

    private static boolean counts(Rule rule) {
        boolean listed = WRONG_RECORDS.contains(rule.id()) || MISSING_EVIDENCE.contains(rule.id());
        return of(rule).isPresent() && (listed || rule.severity() == Severity.VIOLATION);
    }

    /** Empty for the rules about brokers, partitions, settings and disks, which only the audit reports. */
    public static Optional<Control> of(Rule rule) {
        if (rule.needs().contains(Need.PROFILE)) {
            return Optional.of(Control.CLUSTER_ID_RECORDED);
        }
        return switch (rule.id()) {
            case "M16" -> Optional.of(Control.CLUSTER_ID_SAME);
            case "C03", "C12", "I07" -> Optional.of(Control.VOTERS_KNOWN);
            case "I08" -> Optional.of(Control.CHANGES_COMPLETED);
            default -> of(rule.family());
        };
    }

    private static Optional<Control> of(Family family) {
        return switch (family) {
            case E, R -> Optional.of(Control.ONE_HISTORY);
            case V -> Optional.of(Control.VOTERS_KNOWN);
            case F, O, M, C, I, T -> Optional.of(Control.FILES_INTACT);
            case H, N, D -> Optional.empty();
        };
    }

    /** What the rules have against a control; empty if nothing. */
    static Optional<Judgement> objection(Control control, AuditReport capture, ClusterReport cluster) {
        Predicate<Rule> belongs = rule -> counts(rule) && of(rule).orElseThrow() == control;
        List<Finding> findings = Stream.concat(cluster.findings().stream(), capture.sharedFindings().stream())
            .filter(finding -> finding.severity() != Severity.NOTE && belongs.test(finding.rule())).toList();
        List<Finding> failures = findings.stream().filter(RuleControls::fails).toList();
        if (!failures.isEmpty()) {
            return Optional.of(judgement(Result.FAIL, failures));
        }
        List<Finding> doubts = findings.stream().filter(finding -> MISSING_EVIDENCE.contains(finding.ruleId())).toList();
        if (!doubts.isEmpty()) {
            return Optional.of(judgement(Result.INCOMPLETE, doubts));
        }
        return Stream.concat(cluster.outcomes().stream(), capture.shared().stream())
            .filter(one -> belongs.test(one.rule()) && one.outcome() instanceof Outcome.Undecided open && open.defect())
            .findFirst().map(failed -> Judgement.incomplete("Rule " + failed.rule().id() + " could not be applied, because of a "
                + "bug in kraft-audit."));
    }

    /** While KIP-1262 is a draft, its rules can report a violation as only IRREGULAR. The cluster id check fails all the same. */
    private static boolean fails(Finding finding) {
        return finding.severity() == Severity.VIOLATION || WRONG_RECORDS.contains(finding.ruleId())
            || finding.rule().needs().contains(Need.PROFILE);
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
        return finding.ruleId() + where.place().map(place -> " in " + place.file()).orElse("")
            + (where.offset().isPresent() ? " at offset " + where.offset().getAsLong() : "");
    }
}
