package kraftaudit.audit.rules.catalogue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import kraftaudit.KraftAudit;
import kraftaudit.audit.Pipe;
import kraftaudit.audit.answers.Compliance;
import kraftaudit.audit.answers.ComplianceRequest;
import kraftaudit.audit.facts.CaptureLoader;
import kraftaudit.audit.facts.Severity;
import kraftaudit.audit.facts.Where;
import kraftaudit.audit.rules.AuditReport;
import kraftaudit.audit.rules.Family;
import kraftaudit.audit.rules.Finding;
import kraftaudit.audit.rules.Outcome;
import kraftaudit.audit.rules.Rule;
import kraftaudit.audit.rules.RuleOutcome;
import kraftaudit.audit.screen.AuditedFixtures;
import kraftaudit.audit.verdict.compliance.ComplianceCheck;
import kraftaudit.audit.views.check.Checked;
import kraftaudit.written.Captures;
import kraftaudit.written.Sampled;
import kraftaudit.written.Samples;
import kraftaudit.written.Slow;
import kraftaudit.written.Sweep;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** No rule about the metadata log can report a violation while the verdict is PASS. */
class RulesAndControlsTest {
    /** The health of brokers, the next start and the disks. */
    private static final Set<Family> OTHER_SUBJECTS = Set.of(Family.H, Family.N, Family.D);

    @TempDir
    private Path folder;

    /** A rule can choose the severity of each finding, so this includes rules that are usually less severe. */
    @Slow
    @Test
    void everyMutantWithAViolationFails() throws Exception {
        Set<String> violated = new TreeSet<>();
        for (Mutant mutant : Mutants.ALL) {
            if (isAboutMetadataLog(Rules.find(mutant.rule()).orElseThrow())) {
                violated.addAll(failingRules(mutant.mutant().audit(folder), mutant.toString()));
            }
        }
        assertTrue(violated.containsAll(List.of("F03", "O01", "E02", "V05", "M10", "C11", "I07", "T01", "R01")));
    }

    static Stream<String> safetyRules() {
        return Rules.ALL.stream().filter(rule -> isAboutMetadataLog(rule) && rule.severity() == Severity.VIOLATION).map(Rule::id);
    }

    @Slow
    @ParameterizedTest
    @MethodSource("safetyRules")
    void theCheckAppliesEverySafetyRuleAndFailsOnItsViolation(String id) throws Exception {
        AuditReport healthy = ComplianceCheck.applyRules(CaptureLoader.load(List.of(Samples.folder("made/at-format")),
            Pipe.Settings.defaults()));
        assertEquals(Compliance.Result.PASS, Checked.verdictOf(checked(healthy)));
        Rule rule = healthy.outcomes().stream().map(RuleOutcome::rule).filter(one -> one.id().equals(id)).findAny().orElseThrow();
        Finding violation = new Finding(rule, Severity.VIOLATION, Where.nowhere(), "subject", "", "found", 1, List.of(),
            List.of());
        List<RuleOutcome> broken = List.of(new RuleOutcome(rule, new Outcome.Broken(List.of(violation), 1, "")));
        assertEquals(List.of(id),
            failingRules(new AuditReport(healthy.capture(), healthy.profile(), healthy.clusters(), broken, healthy.files()), id));
    }

    static Stream<String> captures() {
        return Sweep.share(Captures.names().stream());
    }

    @Sampled
    @ParameterizedTest
    @MethodSource("captures")
    void theCheckAgreesWithTheFullAudit(String name) throws Exception {
        try (KraftAudit capture = KraftAudit.read(Captures.folder(name))) {
            AuditReport report = AuditedFixtures.of(Captures.folder(name)).orElseThrow().report();
            failingRules(report, name);
            assertEquals(checked(report).stream().map(one -> one.compliance().verdict()).toList(),
                capture.check().stream().map(Compliance::verdict).toList());
        }
    }

    private static List<String> failingRules(AuditReport report, String name) throws IOException {
        List<String> violated = report.findings().stream()
            .filter(finding -> finding.severity() == Severity.VIOLATION && isAboutMetadataLog(finding.rule()))
            .map(Finding::ruleId).toList();
        if (!violated.isEmpty()) {
            assertEquals(Compliance.Result.FAIL, Checked.verdictOf(checked(report)), name + " breaks " + violated);
        }
        return violated;
    }

    private static List<Checked> checked(AuditReport report) throws IOException {
        return Checked.all(report, ComplianceCheck.all(report, ComplianceRequest.DEFAULT));
    }

    private static boolean isAboutMetadataLog(Rule rule) {
        return !OTHER_SUBJECTS.contains(rule.family());
    }
}
