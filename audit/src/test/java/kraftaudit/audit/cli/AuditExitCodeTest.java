package kraftaudit.audit.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import kraftaudit.audit.Pipe;
import kraftaudit.audit.facts.CaptureLoader;
import kraftaudit.audit.facts.Severity;
import kraftaudit.audit.facts.Where;
import kraftaudit.audit.print.Style;
import kraftaudit.audit.rules.AuditReport;
import kraftaudit.audit.rules.ClusterReport;
import kraftaudit.audit.rules.Finding;
import kraftaudit.audit.rules.Outcome;
import kraftaudit.audit.rules.Rule;
import kraftaudit.audit.rules.RuleOutcome;
import kraftaudit.audit.rules.catalogue.Rules;
import kraftaudit.audit.verdict.answers.Answers;
import kraftaudit.audit.views.audit.AuditText;
import kraftaudit.replay.cluster.TextLogs;
import kraftaudit.written.Samples;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.ObjectMapper;

/** Exit codes for findings of each severity, and for a rule that fails itself, which no input can cause. */
class AuditExitCodeTest {
    /** The audit of a sample whose outcomes are held, with those of some rules put in their place. */
    private static AuditReport with(Outcome... outcomes) throws Exception {
        AuditReport sound = Rules.check(CaptureLoader.load(List.of(Samples.folder("mv-upgrade")), Pipe.Settings.defaults()));
        List<RuleOutcome> changed = new ArrayList<>(sound.clusters().get(0).outcomes());
        List<String> rules = Arrays.asList("V04", "V05", "V06");
        for (int i = 0; i < outcomes.length; i++) {
            String id = rules.get(i);
            Outcome outcome = outcomes[i];
            changed.replaceAll(o -> o.rule().id().equals(id) ? new RuleOutcome(o.rule(), outcome) : o);
        }
        return new AuditReport(sound.capture(), sound.profile(),
            List.of(new ClusterReport(sound.clusters().get(0).cluster(), changed, changed.stream().flatMap(one -> one.findings()
            .stream()).toList(), sound.clusters().get(0).analysis(), TextLogs.NONE)), sound.shared(),
            sound.files());
    }

    private static Outcome broken(Severity severity) {
        Rule rule = Rules.find("V05").orElseThrow();
        return new Outcome.Broken(List.of(new Finding(rule, severity, Where.nowhere(), "subject", "this", "that", 1, List.of(),
            List.of())), 1, "");
    }

    private static int exitCode(AuditReport report, AuditThreshold failOn) {
        return ExitCode.of(report, Optional.of(failOn), () -> Answers.of(report));
    }

    @ParameterizedTest
    @CsvSource({"lost-voter-change, --quiet, LOST", "reconfiguration, --since=2027-01-01, was not examined",
        "emergencies/power-loss.tar.xz, --quiet, do not start"})
    void byDefaultTheCodeFollowsTheHeadline(String sample, String option, String headline,
            @TempDir Path folder) throws Exception {
        String path = Samples.all().resolve(sample).toString();
        Ran ran = Ran.run("audit", option, path);
        assertTrue(ran.flat().toLowerCase(Locale.ROOT).contains(headline.toLowerCase(Locale.ROOT)), ran.out());
        assertEquals(1, ran.code());
        assertEquals(1, Ran.run("audit", "--format", "csv", option, path).code());
        assertEquals(1, Ran.run("audit", "--output", folder.resolve("case").toString(), option, path).code());
        assertEquals(1, new ObjectMapper().readTree(folder.resolve("case/manifest.json").toFile()).get("exitCode").asInt());
        assertEquals(0, Ran.run("audit", "--fail-on", "never", option, path).code());
    }

    @Test
    void aLostChangeIsOnlyANoteButFailsEachAndTheWindow(@TempDir Path fleet) throws Exception {
        Samples.copy(Samples.folder("lost-voter-change"), fleet.resolve("lost"));
        assertEquals(0, Ran.run("audit", "--fail-on", "irregular", fleet.toString()).code());
        assertEquals(1, Ran.run("audit", "--each", fleet.toString()).code());
        assertEquals(1, ExitCode.of(Rules.check(CaptureLoader.load(List.of(fleet), Pipe.Settings.defaults()))));
    }

    @Test
    void aRuleThatFailedIsTheToolsOwnFault() throws Exception {
        AuditReport report = with(new Outcome.Undecided("rule V04 itself failed: java.lang.IllegalStateException: of all things",
            true),
            broken(Severity.VIOLATION));
        assertEquals(70, exitCode(report, AuditThreshold.IRREGULAR));
        assertEquals(70, exitCode(report, AuditThreshold.NEVER));
        String text = AuditText.render(report, Answers.of(report), "COPIES", Style.PLAIN);
        assertTrue(text.contains("V04  undecided"), text);
        assertTrue(text.contains("rule V04 itself failed"), text);
        assertTrue(text.contains("V05  BROKEN"), text);
        assertTrue(text.contains("V06  held"), text);
    }

    @Test
    void undecidedIsNotAFinding() throws Exception {
        assertEquals(0, exitCode(with(new Outcome.Undecided("damage", false)), AuditThreshold.NOTE));
    }

    @Test
    void severitiesAgainstTheThreshold() throws Exception {
        assertEquals(0, exitCode(with(broken(Severity.NOTE)), AuditThreshold.IRREGULAR));
        assertEquals(1, exitCode(with(broken(Severity.NOTE)), AuditThreshold.NOTE));
        assertEquals(1, exitCode(with(broken(Severity.IRREGULAR)), AuditThreshold.IRREGULAR));
        assertEquals(0, exitCode(with(broken(Severity.IRREGULAR)), AuditThreshold.VIOLATION));
        assertEquals(1, exitCode(with(broken(Severity.VIOLATION)), AuditThreshold.VIOLATION));
        assertEquals(0, exitCode(with(broken(Severity.VIOLATION)), AuditThreshold.NEVER));
    }
}
