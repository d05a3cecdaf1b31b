package kraftaudit.audit.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import kraftaudit.audit.Auditing;
import kraftaudit.audit.Pipe;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.facts.CaptureLoader;
import kraftaudit.audit.facts.Severity;
import kraftaudit.audit.facts.Where;
import kraftaudit.audit.rules.catalogue.Rules;
import kraftaudit.reader.event.Place;
import kraftaudit.reader.record.Schemas;
import kraftaudit.replay.branch.ReplayOptions;
import kraftaudit.written.Samples;
import org.junit.jupiter.api.Test;

/** How the verdicts of rules become outcomes, whatever the rules are. */
class AuditTest {
    private static CaptureInput capture() throws Exception {
        return CaptureLoader.load(List.of(Samples.folder("static-3.9")),
            new Pipe.Settings(Auditing.DEFAULT, Schemas.builtIn(), ReplayOptions.NONE, 1));
    }

    private static Rule rule(String id, Check.OnCluster check) {
        return new Rule(RuleId.valueOf(id), "Nothing", Severity.IRREGULAR, Set.of(), check);
    }

    @Test
    void aRuleThatFailsIsUndecidedAndTheOthersGoOn() throws Exception {
        AuditReport report = Audit.audit(List.of(
            rule("F01", (input, verdict) -> {
                throw new IllegalStateException("of all things");
            }),
            rule("F02", (input, verdict) -> deep(0)),
            rule("F03", (input, verdict) -> verdict.examined(7))), capture());
        assertTrue(report.hasDefect());
        Outcome.Undecided failed = (Outcome.Undecided) report.outcomes().get(0).outcome();
        assertTrue(failed.defect());
        assertTrue(failed.why().startsWith("rule F01 itself failed: java.lang.IllegalStateException: of all things at "
            + "kraftaudit.audit.rules.AuditTest"), failed.why());
        assertTrue(((Outcome.Undecided) report.outcomes().get(1).outcome()).why()
            .startsWith("rule F02 itself failed: java.lang.StackOverflowError"));
        assertEquals(new Outcome.Held(7), report.outcomes().get(2).outcome());
        assertEquals(Optional.empty(), report.worst());
    }

    private static int deep(int level) {
        return deep(level + 1) + 1;
    }

    @Test
    void findingsGoBeforeDoubtsAndDoubtsBeforeAbsence() throws Exception {
        AuditReport report = Audit.audit(List.of(
            rule("F01", (input, verdict) -> {
                verdict.undecided("one");
                verdict.undecided("one");
                verdict.undecided("two");
                verdict.broken(Where.nowhere(), "subject", "this", "that");
                verdict.notApplicable("never");
            }),
            rule("F02", (input, verdict) -> {
                verdict.examined();
                verdict.undecided("one");
            }),
            rule("F03", (input, verdict) -> verdict.notApplicable("no such thing")),
            rule("F04", (input, verdict) -> {
                verdict.examined();
                verdict.notApplicable("no such thing");
                verdict.otherwise("nor this");
            }),
            rule("F05", (input, verdict) -> verdict.otherwise("nor this")),
            rule("F06", (input, verdict) -> {
            })), capture());
        assertEquals(List.of("broken", "undecided", "not applicable", "held", "not applicable", "held"),
            report.outcomes().stream().map(o -> o.outcome().word()).toList());
        assertEquals("one; two", report.outcomes().get(0).undecided());
        assertEquals(new Outcome.NotApplicable("nor this"), report.outcomes().get(4).outcome());
        assertEquals(new Outcome.Held(0), report.outcomes().get(5).outcome());
        assertFalse(report.hasDefect());
        assertEquals(Optional.of(Severity.IRREGULAR), report.worst());
        assertEquals("subject: that; expected this", report.outcomes().get(0).rule().message(report.findings().get(0)));
    }

    @Test
    void whatARuleNeedsMayBeMissing() throws Exception {
        Rule needy = new Rule(RuleId.V15, "Voters", Severity.NOTE, Set.of(Need.VOTERS),
            (Check.OnCluster) (input, verdict) -> verdict.examined());
        assertEquals(new Outcome.NotApplicable("needs a VotersRecord in the log or in a checkpoint"),
            Audit.audit(List.of(needy), capture()).outcomes().get(0).outcome());
    }

    private static Finding finding(String rule, Severity severity, Where where) {
        return new Finding(Rules.find(rule).orElseThrow(), severity, where, "", "", "", 1, List.of(), List.of());
    }

    @Test
    void rootCauseFirst() {
        Finding consequence = finding("O01", Severity.VIOLATION, Where.place("node1", new Place("a", 5, 1)));
        Finding cause = finding("F03", Severity.VIOLATION, Where.place("node2", new Place("b", 9, 1)));
        Finding earlier = finding("F03", Severity.VIOLATION, Where.place("node2", new Place("b", 3, 1)));
        Finding note = finding("F11", Severity.NOTE, Where.copy("node0"));
        assertEquals(List.of(earlier, cause, consequence, note), Audit.sorted(List.of(note, consequence, cause, earlier)));
    }

    @Test
    void severitiesAreOrdered() {
        assertTrue(Severity.VIOLATION.atLeast(Severity.IRREGULAR));
        assertTrue(Severity.NOTE.atLeast(Severity.NOTE));
        assertFalse(Severity.NOTE.atLeast(Severity.IRREGULAR));
        assertEquals(List.of("violation", "irregular", "note"), Stream.of(Severity.values()).map(Severity::word).toList());
    }
}
