package kraftaudit.audit.rules.catalogue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import kraftaudit.audit.Auditing;
import kraftaudit.audit.facts.Severity;
import kraftaudit.audit.rules.AuditReport;
import kraftaudit.audit.rules.Finding;
import kraftaudit.audit.rules.Outcome;
import kraftaudit.audit.rules.Rule;
import kraftaudit.audit.rules.RuleOutcome;
import kraftaudit.audit.verdict.answers.Answers;
import kraftaudit.audit.verdict.diagnosis.Diagnosis;
import kraftaudit.audit.verdict.diagnosis.Triage;
import kraftaudit.audit.views.audit.AuditText;
import kraftaudit.audit.views.audit.RulesReport;
import kraftaudit.reader.NothingFound;
import kraftaudit.written.Samples;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests the rules with mutants. For each rule there is a history that it accepts, and a mutant of it that only this rule
 * rejects. If another rule has to break too, the page of the rule names it. A golden file contains what every rule says about
 * every mutant. {@code -Dgolden.rewrite=true} rewrites the file, and then somebody has to read the difference.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class MutantsTest {
    private static final Path MATRIX = Samples.all()
        .resolveSibling("audit/src/test/resources/kraftaudit/audit/mutants-by-rules.txt");

    private static final Path PAGES = Samples.all()
        .resolveSibling("audit/src/main/resources/kraftaudit/audit/rules/pages");
    private static final String EXAMPLE = "## Example\n```\n";

    @TempDir
    static Path folder;

    private final Map<Mutant, AuditReport> reports = new LinkedHashMap<>();

    /** What the audit says about each mutant, in the order of the rules. */
    private Map<Mutant, AuditReport> reports() throws NothingFound {
        if (reports.isEmpty()) {
            for (Mutant mutant : Mutants.ALL) {
                reports.put(mutant, mutant.mutant().audit(folder));
            }
        }
        return reports;
    }

    static List<Mutant> mutants() {
        return Mutants.ALL;
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("mutants")
    void oneRuleRejectsWhatItAcceptedBefore(Mutant mutant) throws NothingFound {
        assertEquals(Optional.empty(), fault(mutant));
    }

    /** What is wrong with a mutant; empty if it is good. */
    private Optional<String> fault(Mutant mutant) throws NothingFound {
        String name = mutant + ": ";
        AuditReport before = mutant.accepted().audit(folder);
        AuditReport after = mutant.mutant().audit(folder);
        if (before.hasDefect() || after.hasDefect()) {
            return Optional.of(name + "a rule failed");
        }
        Outcome accepted = Auditing.outcome(before, mutant.rule());
        if (!(accepted instanceof Outcome.Held held) || held.examined() == 0) {
            return Optional.of(name + "the history is not accepted: " + accepted);
        }
        List<Finding> wrong = before.findings().stream().filter(f -> f.severity() != Severity.NOTE).toList();
        if (!wrong.isEmpty()) {
            return Optional.of(name + "the history before is wrong: " + wrong);
        }
        if (!broken(after).contains(mutant.rule())) {
            return Optional.of(name + "not rejected: " + Auditing.outcome(after, mutant.rule()));
        }
        Set<String> others = broken(after);
        others.removeAll(broken(before));
        others.remove(mutant.rule());
        String page = RulesReport.page(Rules.find(mutant.rule()).orElseThrow()).orElseThrow();
        others.removeIf(page::contains);
        return others.isEmpty() ? Optional.empty() : Optional.of(name + "breaks others, which the page does not name: "
            + after.findings().stream().filter(f -> others.contains(f.ruleId())).map(f -> f.ruleId() + " " + Auditing.message(f))
            .toList());
    }

    private static Set<String> broken(AuditReport report) {
        return report.findings().stream().map(Finding::ruleId).collect(Collectors.toCollection(TreeSet::new));
    }

    /** The diagnosis is in an operator's words, has its evidence, and leads to a step that names a node or a command. */
    @Test
    void everyFaultOfTheQuorumReadsAsADiagnosis() throws NothingFound {
        List<String> unfit = new ArrayList<>();
        reports().forEach((mutant, report) -> {
            Triage triage = Answers.of(report).triage();
            for (Diagnosis diagnosis : triage.diagnoses()) {
                boolean grave = diagnosis.findings().stream().findFirst().filter(finding -> finding.severity() != Severity.NOTE
                    && finding.ruleId().equals(mutant.rule()) && mutant.rule().matches("[EVMR]..|C0[345]")).isPresent();
                boolean plain = !diagnosis.summary().matches(".*(; expected|offset=|@[0-9]).*");
                boolean caused = !diagnosis.why().isEmpty() && !diagnosis.evidence().isEmpty();
                boolean concrete = triage.plan().stream().noneMatch(step -> step.text().contains("finding"))
                    && triage.plan().stream().anyMatch(step -> step.text().matches(".*(controller|node|broker)s? [0-9].*"));
                if (grave && !(plain && caused && concrete)) {
                    unfit.add(mutant + ": " + diagnosis.summary() + " " + diagnosis.cause() + " " + triage.plan());
                }
            }
        });
        assertEquals(List.of(), unfit);
    }

    @Test
    void everyRuleHasItsMutant() {
        Set<String> with = Mutants.ALL.stream().map(Mutant::rule).collect(Collectors.toSet());
        assertEquals(List.of(), Rules.ALL.stream().filter(rule -> !with.contains(rule.id()))
            .map(Rule::id).toList());
    }

    @Test
    void namesAreUniqueAndInOrder() {
        List<String> names = Mutants.ALL.stream().map(Mutant::toString).toList();
        assertEquals(names.size(), new TreeSet<>(names).size());
        List<Integer> ranks = Mutants.ALL.stream().map(m -> Rules.ALL.indexOf(Rules.find(m.rule()).orElseThrow())).toList();
        assertEquals(ranks.stream().sorted().toList(), ranks);
    }

    /** The checks must notice a mutant that nothing rejects and a history that is wrong from the start. */
    @Test
    void canary() throws NothingFound {
        Mutant sound = Mutants.ALL.stream().filter(m -> m.rule().equals("V04")).findFirst().orElseThrow();
        assertFalse(fault(sound).isPresent());
        assertTrue(fault(new Mutant("V04", "nothing", sound.accepted(), sound.accepted())).orElseThrow()
            .contains("not rejected"));
        assertTrue(fault(new Mutant("V04", "broken before", sound.mutant(), sound.mutant())).orElseThrow()
            .contains("not accepted"));
        assertTrue(fault(new Mutant("V01", "another rule", sound.accepted(), sound.mutant())).orElseThrow()
            .contains("not rejected"));
        assertTrue(fault(new Mutant("V01", "wrong before", sound.mutant(), sound.mutant())).orElseThrow()
            .contains("history before is wrong"));
        assertNotEquals(row(sound, sound.mutant().audit(folder)), row(sound, sound.accepted().audit(folder)));
    }

    @Test
    void matrix() throws IOException, NothingFound {
        StringBuilder matrix = new StringBuilder("""
            # Mutants by rules: what every rule says of every mutant. First the rule that the mutant is made for, then every rule
            # that is broken with the gravest severity of its findings and their number, then those that cannot decide (?).
            """);
        reports().forEach((mutant, report) -> matrix.append(row(mutant, report)).append('\n'));
        if (Boolean.getBoolean("golden.rewrite")) {
            Files.createDirectories(MATRIX.getParent());
            Files.writeString(MATRIX, matrix);
        }
        assertEquals(Files.readString(MATRIX), matrix.toString());
    }

    /**
     * The example on the page of a rule is what {@code audit --details} prints for one of its mutants. An example that is no
     * longer true is rewritten with the first of them.
     */
    @Test
    void examplesAreTrue() throws IOException, NothingFound {
        for (Rule rule : Rules.ALL) {
            List<String> printed = new ArrayList<>();
            reports().forEach((mutant, report) -> {
                if (mutant.rule().equals(rule.id())) {
                    Auditing.findings(report, rule.id()).forEach(finding -> printed.add(AuditText.example(finding)));
                }
            });
            Path file = PAGES.resolve(rule.id() + ".md");
            String page = Files.readString(file);
            int from = page.indexOf(EXAMPLE) + EXAMPLE.length();
            String example = page.substring(from, page.indexOf("```", from));
            if (Boolean.getBoolean("golden.rewrite") && !printed.contains(example)) {
                example = printed.get(0);
                Files.writeString(file, page.substring(0, from) + example + "```\n");
            }
            assertTrue(printed.contains(example), () -> file + " needs one of " + printed);
        }
    }

    private static String row(Mutant mutant, AuditReport report) {
        List<String> cells = new ArrayList<>();
        for (Rule rule : Rules.ALL) {
            List<RuleOutcome> outcomes = report.outcomes().stream().filter(o -> o.rule().equals(rule)).toList();
            List<Finding> findings = outcomes.stream().flatMap(o -> o.findings().stream()).toList();
            if (!findings.isEmpty()) {
                Severity worst = findings.stream().map(Finding::severity).min(Severity::compareTo).orElseThrow();
                cells.add(rule.id() + " " + worst + (findings.size() > 1 ? " x" + findings.size() : ""));
            } else if (outcomes.stream().anyMatch(o -> o.outcome() instanceof Outcome.Undecided)) {
                cells.add(rule.id() + " ?");
            }
        }
        return mutant.rule() + "  " + mutant.name() + "  |  " + String.join(", ", cells);
    }
}
