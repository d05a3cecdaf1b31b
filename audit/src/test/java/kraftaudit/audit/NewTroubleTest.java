package kraftaudit.audit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.facts.CaptureLoader;
import kraftaudit.audit.facts.Severity;
import kraftaudit.audit.facts.Where;
import kraftaudit.audit.output.casefile.AuditHtmlTest;
import kraftaudit.audit.output.casefile.CaseFile;
import kraftaudit.audit.print.CsvForm;
import kraftaudit.audit.print.Style;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.Assessment;
import kraftaudit.audit.rules.Audit;
import kraftaudit.audit.rules.AuditReport;
import kraftaudit.audit.rules.Check;
import kraftaudit.audit.rules.Rule;
import kraftaudit.audit.rules.RuleId;
import kraftaudit.audit.rules.catalogue.Rules;
import kraftaudit.audit.verdict.answers.Answers;
import kraftaudit.audit.views.audit.AuditText;
import kraftaudit.audit.views.audit.Sarif;
import kraftaudit.audit.views.audit.TriageTables;
import kraftaudit.reader.NothingFound;
import kraftaudit.written.Captures;
import kraftaudit.written.Samples;
import org.junit.jupiter.api.Test;

/** A new kind of trouble needs a rule and nothing else. */
class NewTroubleTest {
    private static final String SUMMARY = "The rack of controller 3 is flooded.";
    private static final String STEP = "Carry its disk upstairs.";
    private static final Rule FLOOD = new Rule(RuleId.H13, "No rack is flooded", Severity.IRREGULAR, Set.of(),
        (Check.OnCluster) (input, verdict) -> verdict.broken(Severity.IRREGULAR, Where.nowhere(), "", "", "a rack is flooded",
            List.of(Assessment.of(Urgency.ACT_NOW, NewTroubleTest.class, SUMMARY)
                .needs(Action.of(Action.Type.HOLD, List.of(3), STEP)))));

    @Test
    void anUrgentRuleLeadsTheOutputsWithItsStep() throws NothingFound {
        AuditReport report = Audit.audit(Stream.concat(Rules.ALL.stream(), Stream.of(FLOOD)).toList(),
            CaptureLoader.load(List.of(Samples.folder("lost-voter-change")), Pipe.Settings.defaults()));
        Answers answers = Answers.of(report);
        assertEquals(SUMMARY, answers.lead());
        assertEquals("On controller 3: " + STEP, answers.triage().plan().get(0).text());

        String text = AuditText.render(report, Answers.of(report), "COPIES", Style.PLAIN);
        assertTrue(text.startsWith("ACT NOW  " + SUMMARY) && text.contains("1. On controller 3: " + STEP), text);
        String html = AuditHtmlTest.render(report,
                new CaseFile(Optional.empty(), Optional.empty(), List.of(), Optional.empty(), List.of()));
        String incidents = html.substring(html.indexOf("<dt>Incidents"), html.indexOf("</header>"));
        assertTrue(html.contains(STEP) && incidents.contains(SUMMARY), html);
        assertTrue(incidents.indexOf(SUMMARY) < incidents.indexOf("was lost"), incidents);
        assertTrue(TriageTables.diagnosesCsv(answers.triage(), CsvForm.of(false)).lines().toList().get(1).contains(SUMMARY));
        assertTrue(TriageTables.PLAN.csv(new CsvForm(false, false), answers.triage().plan().stream()).lines().toList().get(1)
                .contains(STEP));
        assertTrue(Sarif.render(report, List.of()).contains(SUMMARY));
    }

    /** Without the failure, this plan starts all three nodes. */
    @Test
    void aRuleThatThrowsHoldsEveryNode() throws NothingFound {
        Rule broken = new Rule(RuleId.N10, "Nothing throws", Severity.IRREGULAR, Set.of(),
            (Check.OnCluster) (input, verdict) -> List.of().get(0));
        AuditReport report = Audit.audit(Stream.concat(Rules.ALL.stream(), Stream.of(broken)).toList(),
            CaptureLoader.load(List.of(Captures.folder("orderly-end")), Pipe.Settings.defaults()));
        Answers answers = Answers.of(report);
        assertTrue(answers.lead().startsWith("Do not start any node yet") && answers.lead().contains("N10"), answers.lead());
        assertEquals(List.of("HOLD", "FOLLOW_UP"), answers.triage().plan().stream().map(PlanStep::action).toList());
    }
}
