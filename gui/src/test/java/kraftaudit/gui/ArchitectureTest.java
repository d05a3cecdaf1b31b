package kraftaudit.gui;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.library.Architectures.LayeredArchitecture;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import kraftaudit.gui.panes.ProofsPane;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.VoterSpan;
import kraftaudit.replay.proof.Proof;
import kraftaudit.replay.quorum.changes.Transition;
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
        in("kraftaudit.replay.quorum.."),
        in("kraftaudit.replay.lineage"),
        in("kraftaudit.replay.access"),
        in("kraftaudit.replay.health", "kraftaudit.replay.account.."),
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
        DescribedPredicate<JavaClass> views = in("kraftaudit.gui..", "kraftaudit.audit.views.timeline.drawing",
            "kraftaudit.audit.views.timeline.exports")
            .and(DescribedPredicate.not(JavaClass.Predicates.equivalentTo(ProofsPane.class)));
        noClasses().that(views).should().dependOnClassesThat().belongToAnyOf(Proof.class, VoterSpan.class, VoterAnswer.class,
            Watermarks.class, ChangeVerdicts.class, ChangeVerdict.class, Bounds.class, Stalls.class, Transition.class)
            .check(product);
        Pattern ofProofs = Pattern.compile("status.*|.*[pP]roven.*|proofs.*|exposedEnd|firmEnd|spans.*");
        noClasses().that(views).should().callMethodWhere(DescribedPredicate.describe("it asks what is proven",
            call -> (call.getTargetOwner().isEquivalentTo(Branch.class)
                    || call.getTargetOwner().isEquivalentTo(CaptureHistory.class))
                && ofProofs.matcher(call.getName()).matches())).check(product);
    }
}
