package kraftaudit.audit;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.syntax.ArchRuleDefinition;
import com.tngtech.archunit.library.dependencies.SliceRule;
import com.tngtech.archunit.library.dependencies.SlicesRuleDefinition;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** No packages of the product depend on each other in a circle. */
class PackageCirclesTest {
    /** Released classes and deprecated forwarders that point the wrong way, and cannot move. Do not add to them. */
    private static final List<String> RELEASED = List.of("Audit PartitionLeaders", "ClusterReport PartitionLeaders",
        "Audit Rules", "Finding Rules",
        "LogScan Hashes", "CaptureFinder NothingFound", "RemarkList Scan");

    @Test
    void thereIsNoNewCircle() {
        SliceRule rule = SlicesRuleDefinition.slices().matching("kraftaudit.(**)").should().beFreeOfCycles();
        for (String edge : RELEASED) {
            rule = rule.ignoreDependency(inFile(edge.split(" ")[0]), inFile(edge.split(" ")[1]));
        }
        rule.check(new ClassFileImporter().withImportOption(location -> isOfProduct(location.asURI().toString()))
            .importPackages("kraftaudit"));
    }

    private static DescribedPredicate<JavaClass> inFile(String name) {
        return DescribedPredicate.describe(name, type -> type.getName().split("\\$")[0].endsWith("." + name));
    }

    private static boolean isOfProduct(String classFile) {
        String source = classFile.replaceFirst(".*/kraftaudit/", "kraftaudit/").replaceFirst("(\\$.*|\\.class)$", ".java");
        return Stream.of("reader", "replay", "audit").anyMatch(module -> Files.exists(Path.of("..", module, "src/main/java",
            source)));
    }

    @Test
    void theRulesDoNotUseTheDiagnosesThatTheyFeed() {
        ArchRuleDefinition.noClasses().should().dependOnClassesThat().resideInAPackage("kraftaudit.audit.diagnosis")
            .check(new ClassFileImporter().withImportOption(location -> isOfProduct(location.asURI().toString()))
                .importPackages("kraftaudit.audit.rules", "kraftaudit.audit.start"));
    }

    /** The history of nodes and the model of a restart work on plain values, so that a simulation can drive them. */
    @Test
    void theModelsReadNoFile() {
        ArchRuleDefinition.noClasses().should().dependOnClassesThat()
            .resideInAnyPackage("java.io..", "java.nio..", "kraftaudit.audit..", "kraftaudit.reader.capture..")
            .check(new ClassFileImporter().withImportOption(location -> isOfProduct(location.asURI().toString()))
                .importPackages("kraftaudit.replay.crash", "kraftaudit.replay.nodes", "kraftaudit.replay.members"));
    }
}
