package kraftaudit.gui;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.equivalentTo;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.AccessTarget;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.library.Architectures.LayeredArchitecture;
import java.util.ArrayList;
import java.util.List;
import kraftaudit.KraftAudit;
import kraftaudit.audit.answers.Reconfiguration;
import kraftaudit.audit.facts.voters.Reconfigurations;
import kraftaudit.gui.panes.ProofsPane;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.VoterSpan;
import kraftaudit.replay.proof.Proof;
import kraftaudit.replay.quorum.QuorumAnswer.HighWatermark;
import kraftaudit.replay.quorum.changes.Transition;
import kraftaudit.replay.quorum.timing.CommitTimes;
import kraftaudit.replay.quorum.timing.Stalls;
import kraftaudit.replay.quorum.watermark.Bounds;
import kraftaudit.replay.quorum.watermark.ChangeVerdict;
import kraftaudit.replay.quorum.watermark.ChangeVerdicts;
import kraftaudit.replay.quorum.watermark.VoterAnswer;
import kraftaudit.replay.quorum.watermark.Watermarks;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** The layers of {@code docs/architecture.md}. There are no exceptions. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ArchitectureTest {
    /** The highest first. */
    private static final List<DescribedPredicate<JavaClass>> LAYERS = List.of(
        in("kraftaudit.gui.."),
        in("kraftaudit", "kraftaudit.audit.cli.."),
        in("kraftaudit.audit.output.."),
        in("kraftaudit.audit.views.."),
        in("kraftaudit.audit.verdict.."),
        in("kraftaudit.audit.rules.."),
        in("kraftaudit.audit.remedy.."),
        in("kraftaudit.audit.facts.."),
        in("kraftaudit.audit.print"),
        in("kraftaudit.audit", "kraftaudit.audit.analysis", "kraftaudit.audit.answers"),
        in("kraftaudit.replay.account", "kraftaudit.replay.account.faults", "kraftaudit.replay.account.facts"),
        in("kraftaudit.replay.quorum.."),
        in("kraftaudit.replay.lineage"),
        in("kraftaudit.replay.access"),
        in("kraftaudit.replay.health", "kraftaudit.replay.account.nodes"),
        in("kraftaudit.replay.plan.."),
        in("kraftaudit.replay.textlog..", "kraftaudit.replay.cluster"),
        in("kraftaudit.replay.state"),
        in("kraftaudit.replay"),
        in("kraftaudit.replay.proof"),
        in("kraftaudit.replay.branch"),
        in("kraftaudit.replay.copy.."),
        in("kraftaudit.reader.."));

    private final JavaClasses product = new ClassFileImporter()
        .withImportOption(location -> !location.contains("/test-classes/") && !location.contains("-tests.jar"))
        .importPackages("kraftaudit");

    private static DescribedPredicate<JavaClass> in(String... packages) {
        return JavaClass.Predicates.resideInAnyPackage(packages);
    }

    @Test
    void everyClassIsInALayerAndUsesOnlyThoseBelow() {
        LayeredArchitecture rule = layeredArchitecture().consideringAllDependencies()
            .ensureAllClassesAreContainedInArchitecture();
        List<String> above = new ArrayList<>();
        for (DescribedPredicate<JavaClass> layer : LAYERS) {
            String name = layer.getDescription();
            above.add(name);
            rule = rule.layer(name).definedBy(layer).whereLayer(name).mayOnlyBeAccessedByLayers(above.toArray(String[]::new));
        }
        rule.check(product);
    }

    @Test
    void noPackagesFormACircle() {
        slices().matching("kraftaudit.(**)").should().beFreeOfCycles().check(product);
    }

    /** The history of nodes and the model of a restart work on plain values, so that a simulation can drive them. */
    @Test
    void theModelsReadNoFile() {
        noClasses().that(in("kraftaudit.replay.plan.crash..", "kraftaudit.replay.account.nodes..",
            "kraftaudit.replay.plan.members.."))
            .should().dependOnClassesThat(in("java.io..", "java.nio..", "kraftaudit.reader.capture..")).check(product);
    }

    /** The window and the picture only format the answers of {@code replay.quorum}. One page lists the proofs of a record. */
    @Test
    void noViewDecidesTheVotersOrTheHighWatermark() {
        DescribedPredicate<JavaClass> views = in("kraftaudit.gui..", "kraftaudit.audit.views.timeline..",
            "kraftaudit.audit.views.describe").and(not(equivalentTo(ProofsPane.class)));
        noClasses().that(views).should().dependOnClassesThat(equivalentTo(CommitTimes.class).or(belongToAnyOf(VoterAnswer.class,
            Watermarks.class, ChangeVerdicts.class, Bounds.class))).check(product);
        noClasses().that(views).should().accessTargetWhere(asksTheLog("status.+|.*[pP]roven.*|exposedEnd|firmEnd|spans.*"))
            .check(product);

        // The lanes and `describe` list proofs, spans and stalls, so that nothing that draws needs to know them.
        DescribedPredicate<JavaClass> drawing = views.and(not(in("kraftaudit.audit.views.timeline",
            "kraftaudit.audit.views.timeline.lanes", "kraftaudit.audit.views.describe")));
        noClasses().that(drawing).should().dependOnClassesThat()
            .belongToAnyOf(Proof.class, VoterSpan.class, ChangeVerdict.class, Stalls.class).check(product);
        noClasses().that(drawing).should().accessTargetWhere(asksTheLog("status|proofs.*")).check(product);
    }

    private static DescribedPredicate<JavaAccess<?>> asksTheLog(String methods) {
        return DescribedPredicate.describe("it asks the log for " + methods, access -> access.getName().matches(methods)
            && (access.getTargetOwner().isEquivalentTo(Branch.class)
                || access.getTargetOwner().isEquivalentTo(CaptureHistory.class)));
    }

    /** Everything else gets the range from {@code HighWatermarks}, or as a part of an answer. */
    @Test
    void onlyTheCoreMakesARangeOfTheHighWatermark() {
        DescribedPredicate<JavaClass> outside = not(in("kraftaudit.replay.quorum.."));
        noClasses().that(outside).should().dependOnClassesThat().belongToAnyOf(Bounds.Range.class).check(product);
        noClasses().that(outside).should().accessTargetWhere(DescribedPredicate.describe("it makes or asks for a range",
            access -> access.getName().equals("<init>") && access.getTargetOwner().isEquivalentTo(HighWatermark.class)
                || access.getTargetOwner().isEquivalentTo(Bounds.class)
                || access.getTarget() instanceof AccessTarget.CodeUnitAccessTarget method
                    && method.getRawReturnType().isEquivalentTo(Bounds.Range.class))).check(product);
    }

    /** {@code QuorumChange} is the model. The library has a form with words, and some reports list the copied records. */
    @Test
    void aVoterChangeHasOneModel() {
        noClasses().that(not(belongToAnyOf(KraftAudit.class, Reconfiguration.class, Reconfigurations.class)))
            .should().dependOnClassesThat().belongToAnyOf(Reconfiguration.class, Reconfigurations.class).check(product);
        noClasses().that(in("kraftaudit.gui..", "kraftaudit.audit.views.timeline..", "kraftaudit.audit.output..",
            "kraftaudit.audit.verdict.compliance..")).should().dependOnClassesThat().belongToAnyOf(Transition.class)
            .check(product);
    }
}
