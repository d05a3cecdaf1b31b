package kraftaudit.audit.screen;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.fail;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.PlanStep;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.remedy.RootCause;
import kraftaudit.audit.verdict.answers.Answers;
import kraftaudit.audit.verdict.diagnosis.Diagnosis;
import kraftaudit.audit.verdict.diagnosis.Triage;
import kraftaudit.reader.ArchiveRefused;
import kraftaudit.replay.account.nodes.CauseKind;
import kraftaudit.written.Captures;
import kraftaudit.written.Sampled;
import kraftaudit.written.Samples;
import kraftaudit.written.Slow;
import kraftaudit.written.Sweep;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.AnnotatedElementContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.io.TempDirFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** No first screen contradicts its own facts. {@code -Dseed=N} chooses other nodes and files to leave out. */
class ScreenRulesTest {
    private static final Path ROOT = Samples.all().getParent();

    static Stream<String> captures() throws IOException {
        return Sweep.share(Captures.archives()).filter(Sweep.quarter(ScreenRulesTest.class))
            .filter(name -> name.matches(System.getProperty("capture", ".*")));
    }

    @Sampled
    @ParameterizedTest
    @MethodSource("captures")
    void everyCaptureObeysTheRules(String archive, @TempDir(factory = BesideCaptures.class) Path work) throws Exception {
        Path capture = Captures.unpacked(ROOT.resolve(archive));
        Optional<Screen> screen = AuditedFixtures.of(capture);
        FatalErrors fatal = FatalErrors.in(capture);

        assertAll(
            () -> assertEquals(List.of(), screen.stream().flatMap(whole -> ScreenRules.check(whole).stream()).toList()),
            () -> assertEquals(List.of(), screen.stream().flatMap(whole -> fatal.missingFrom(whole).stream()).toList()),
            () -> assertEquals(List.of(), screen.stream().flatMap(whole -> new SideLaw(whole).violations().stream()).toList()),
            () -> assertEquals(List.of(), CaptureVariants.violations(capture, Long.getLong("seed", 1), work)));
    }

    @Slow
    @Test
    void manyLogsEndWithAFatalError() throws Exception {
        int found = 0;
        for (String archive : Captures.archives().toList()) {
            Path capture = Captures.unpacked(ROOT.resolve(archive));
            int logs = FatalErrors.in(capture).logs();
            if (logs > 0 && AuditedFixtures.of(capture).isPresent()) {
                found += logs;
            }
            if (found > 50) {
                return;
            }
        }
        fail("only " + found + " logs end with a fatal error");
    }

    /** The variants are hard links, so they have to be on the same file system. */
    static final class BesideCaptures implements TempDirFactory {
        @Override
        public Path createTempDirectory(AnnotatedElementContext element, ExtensionContext context) throws IOException {
            return Files.createTempDirectory(ROOT.resolve("audit/target"), "variants");
        }
    }

    @Test
    void anAllClearAboveAnOutageIsNoticed() throws Exception {
        Screen outage = screen("night-of-trouble");

        assertEquals(Set.of(), broken(outage));
        assertEquals(Set.of(1, 14), broken(changed(outage, List.of(), List.of())));
    }

    @Test
    void wrongStepsAreNoticed() throws Exception {
        Screen healthy = screen("reconfiguration");
        String cluster = healthy.report().clusters().get(0).clusterId();
        List<PlanStep> plan = List.of(new PlanStep(1, "START", cluster, List.of(2), "", List.of()),
            new PlanStep(2, "REPAIR_FILES", cluster, List.of(2), "", List.of()),
            new PlanStep(3, "CHECK", cluster, List.of(), "", List.of("kraft-audit plan COPIES",
                "kraft-audit recover COPIES --plan")));

        assertEquals(Set.of(), broken(healthy));
        assertEquals(Set.of(2, 3, 8, 9), broken(changed(healthy, List.of(), plan)));
    }

    @Test
    void aDiagnosisWithoutEvidenceThatDeniesItsCauseIsNoticed() throws Exception {
        Diagnosis bare = new Diagnosis(Urgency.AT_RISK, "", "Controller 1 is down.", List.of("The files do not show the cause."),
                OptionalLong.empty(), List.of(1), List.of(), List.of(), List.of(), Optional.empty(), CauseKind.KILLED, List.of(1),
                List.of("The files do not show the cause."), List.of(), RootCause.Shared.NODES_DOWN);

        assertEquals(Set.of(4, 5), broken(changed(screen("reconfiguration"), List.of(bare), List.of())));
    }

    private static Screen screen(String sample) throws ArchiveRefused {
        return AuditedFixtures.of(Samples.folder(sample)).orElseThrow();
    }

    private static Set<Integer> broken(Screen screen) {
        return ScreenRules.check(screen).stream().map(ScreenRules.Violation::rule).collect(Collectors.toSet());
    }

    private static Screen changed(Screen screen, List<Diagnosis> diagnoses, List<PlanStep> plan) {
        Answers right = screen.answers();
        Triage triage = new Triage(diagnoses, plan, right.triage().examined(), List.of(), Optional.empty(), List.of(), Map.of(),
                Map.of(), Optional.empty(), List.of());
        return new Screen(screen.copies(), screen.options(), screen.input(), screen.report(),
            new Answers(right.headline(), right.worst(), right.clusters(), right.shared(), triage, List.of(),
                    false));
    }
}
