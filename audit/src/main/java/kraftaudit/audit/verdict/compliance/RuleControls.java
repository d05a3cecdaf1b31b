package kraftaudit.audit.verdict.compliance;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Advice;
import kraftaudit.audit.facts.Severity;
import kraftaudit.audit.facts.Where;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.rules.AuditReport;
import kraftaudit.audit.rules.ClusterReport;
import kraftaudit.audit.rules.Control;
import kraftaudit.audit.rules.Finding;
import kraftaudit.audit.rules.Meaning.Bearing;
import kraftaudit.audit.rules.Meaning.IfIrregular;
import kraftaudit.audit.rules.Outcome;
import kraftaudit.audit.rules.Rule;
import kraftaudit.audit.rules.RuleId;
import kraftaudit.audit.rules.Subject;
import kraftaudit.audit.rules.Unread;
import kraftaudit.audit.rules.catalogue.BreakFindings;
import kraftaudit.audit.rules.catalogue.Rules;
import kraftaudit.audit.verdict.compliance.NextStep.Way;
import kraftaudit.audit.verdict.table.ClusterIdSentences;
import kraftaudit.audit.verdict.table.ClusterIdWords;
import kraftaudit.audit.verdict.table.Extent;

/** Applies the findings of the rules to their controls. */
final class RuleControls {
    static final NextStep AUDIT = NextStep.of(Advice.SeeAudit.FOLLOW_PLAN).by(Way.FOLLOW_PLAN);
    private static final Set<RuleId> MISSING_PART = Set.of(RuleId.F10, RuleId.F13, RuleId.F14, RuleId.O01, RuleId.C01);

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
        return rule.key().meaning().bearing();
    }

    private static IfIrregular ifIrregular(Rule rule) {
        return bearing(rule).map(Bearing::ifIrregular).orElse(IfIrregular.NO_EFFECT);
    }

    /** What the rules have against a control. */
    static List<Ruling> objections(Control control, AuditReport capture, ClusterReport report, FindingExtents extents,
        CollectedEvidence collected) {
        Predicate<Rule> belongs = rule -> counts(rule) && bearing(rule).orElseThrow().control() == control;
        Stream<Ruling> found = Stream.concat(report.findings().stream(), capture.sharedFindings().stream())
            .filter(finding -> finding.severity() != Severity.NOTE && belongs.test(finding.rule()))
            .filter(finding -> fails(finding) || ifIrregular(finding.rule()) == IfIrregular.INCOMPLETE)
            .filter(finding -> !OpenChanges.isAboutLists(finding, report.cluster()))
            .filter(finding -> !FilesIntact.isAboutEnd(finding, report.cluster()))
            .filter(finding -> !lacksPart(finding) || !collected.hasLostPart(finding.where().copy()))
            // BreakRulings knows when each break happened.
            .filter(finding -> !BreakFindings.isAboutBreak(finding))
            .map(finding -> ClusterIdSentences.problemOf(finding, report).map(ClusterIdRecorded::judgement)
                .or(() -> finding.is(RuleId.M16) ? ClusterIdSame.failure(capture) : Optional.empty())
                .orElseGet(() -> judgement(finding)).shownBy(evidence(finding)).during(extent(finding, report, extents)));
        Stream<Ruling> defects = Stream.concat(report.outcomes().stream(), capture.shared().stream())
            .filter(one -> belongs.test(one.rule()) && one.outcome() instanceof Outcome.Undecided open && open.defect())
            .map(failed -> Judgement.incomplete("Rule " + failed.rule().id() + " could not be applied, because of a bug in "
                + "kraft-audit.", NextStep.of(Advice.SeeAudit.REPORT_BUG).by()).during(Extent.ALWAYS));
        return Stream.concat(found, defects).toList();
    }

    private static Extent extent(Finding finding, ClusterReport report, FindingExtents extents) {
        Optional<Extent> dated = finding.is(RuleId.R03) ? BreakRulings.ofSecondLog(report.analysis()) : Optional.empty();
        return dated.orElseGet(() -> extents.of(finding));
    }

    private static boolean fails(Finding finding) {
        return finding.severity() == Severity.VIOLATION || ifIrregular(finding.rule()) == IfIrregular.FAIL;
    }

    private static Judgement judgement(Finding finding) {
        Subject subject = finding.key().meaning().subject();
        String copy = finding.where().copy();
        Optional<String> unread = Unread.sentence(List.of(finding));
        NextStep step = AUDIT;
        if (unread.isPresent()) {
            step = NextStep.of("Replace what could not be read with a new copy, or move it out of the folder.");
        } else if (finding.is(RuleId.V22)) {
            step = NextStep.of("If this was a recovery, keep its manifest as evidence, and begin the period after the quorum "
                + "came back.", Advice.SeeAudit.OTHERWISE_FOLLOW_PLAN)
                .by(Way.CHOOSE_PERIOD, Way.FOLLOW_PLAN);
        } else if (finding.is(RuleId.R04)) {
            step = NextStep.of("If one of the two copies is of a replaced disk, put it in a folder that is named after its date, "
                + "or leave it out.", Advice.SeeAudit.OTHERWISE_FOLLOW_PLAN)
                .by(Way.CHANGE_FILES, Way.FOLLOW_PLAN);
        } else if (finding.is(RuleId.C12)) {
            step = NextStep.of("If that node has been added to the voters since, begin the period after that.",
                Advice.SeeAudit.OTHERWISE_FOLLOW_PLAN)
                .by(Way.CHOOSE_PERIOD, Way.FOLLOW_PLAN);
        } else if ((subject == Subject.FILES || subject == Subject.CHECKPOINTS || lacksPart(finding)) && !copy.isEmpty()) {
            step = FilesIntact.copyAgain(copy);
        }
        String details = unread.orElseGet(() -> sentence(finding, subject));
        return fails(finding) ? Judgement.fail(details, step) : Judgement.incomplete(details, step);
    }

    private static boolean lacksPart(Finding finding) {
        return MISSING_PART.contains(finding.key());
    }

    /** For a reader who does not know the records. The evidence has the technical message. */
    private static String sentence(Finding finding, Subject subject) {
        String copy = finding.where().copy().isEmpty() ? "" : " of " + finding.where().copy();
        if (lacksPart(finding)) {
            return "Part of the metadata log" + copy + " is missing or out of place.";
        }
        if (finding.is(RuleId.C12)) {
            return "The disk" + copy + " was formatted with other initial voters or directory ids than the rest of the quorum.";
        }
        if (finding.is(RuleId.V22)) {
            return "The voters were set by editing the log" + Times.ifKnown(" at ", finding.where().timestamp().orElse(-1))
                + ", as in a forced recovery.";
        }
        if (subject == Subject.CLUSTER_ID && fails(finding)) {
            return ClusterIdWords.sentence(finding.key());
        }
        String written = Times.ifKnown(" from ", finding.where().timestamp().orElse(-1));
        String what = switch (subject) {
            case FILES -> "The metadata files" + copy + " fail";
            case CHECKPOINTS -> "The checkpoints" + copy + " fail";
            case ELECTIONS -> "An election" + written + " fails";
            case VOTERS, VOTER_ENTRIES -> "The list of voters" + written + " fails";
            case COPIES, LINEAGE -> "The copies fail";
            default -> "The metadata log" + copy + " fails";
        };
        return what + " the test \"" + finding.rule().title() + "\".";
    }

    static String evidence(Finding finding) {
        Where where = finding.where();
        return finding.message() + " (rule " + finding.ruleId() + where.place().map(place -> ", " + place.file()).orElse("")
            + (where.offset().isPresent() ? ", offset " + where.offset().getAsLong() : "") + ")";
    }
}
