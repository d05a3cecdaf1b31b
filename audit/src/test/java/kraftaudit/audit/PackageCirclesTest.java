package kraftaudit.audit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.syntax.ArchRuleDefinition;
import com.tngtech.archunit.library.dependencies.SliceRule;
import com.tngtech.archunit.library.dependencies.SlicesRuleDefinition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** No packages of the product depend on each other in a circle, or against the layers of the manual. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Slow
class PackageCirclesTest {
    /** Released classes and deprecated forwarders that point the wrong way, and cannot move. Do not add to them. */
    private static final List<String> RELEASED = List.of("Audit PartitionLeaders", "ClusterReport PartitionLeaders",
        "Audit Rules", "Finding Rules",
        "LogScan Hashes", "CaptureFinder NothingFound", "RemarkList Scan");

    private final JavaClasses product = new ClassFileImporter()
        .withImportOption(location -> isOfProduct(location.asURI().toString())).importPackages("kraftaudit");

    @Test
    void thereIsNoNewCircle() {
        SliceRule rule = SlicesRuleDefinition.slices().matching("kraftaudit.(**)").should().beFreeOfCycles();
        for (String edge : RELEASED) {
            rule = rule.ignoreDependency(inFile(edge.split(" ")[0]), inFile(edge.split(" ")[1]));
        }
        rule.check(product);
    }

    @Test
    void theLayersAreThoseOfTheManual() throws IOException {
        Map<String, Integer> layers = layers();
        assertEquals(new TreeSet<>(product.stream().map(JavaClass::getPackageName).toList()), layers.keySet(),
            "the packages in docs/architecture.md");
        Set<String> wrongWay = new TreeSet<>();
        for (JavaClass user : product) {
            for (Dependency dependency : user.getDirectDependenciesFromSelf()) {
                JavaClass used = dependency.getTargetClass().getBaseComponentType();
                if (layers.getOrDefault(used.getPackageName(), 0) > layers.get(user.getPackageName())) {
                    wrongWay.add(file(user) + " " + file(used));
                }
            }
        }
        RELEASED.forEach(wrongWay::remove);
        assertEquals(Set.of(), wrongWay, "classes that use a later layer");
    }

    /** The line of the manual on which each package stands. */
    private static Map<String, Integer> layers() throws IOException {
        Map<String, Integer> layers = new TreeMap<>();
        List<String> lines = Files.readAllLines(Path.of("../docs/architecture.md"));
        for (int line = lines.indexOf("| module | layer | packages |") + 2; lines.get(line).startsWith("|"); line++) {
            List<String> names = Pattern.compile("`(.+?)`").matcher(lines.get(line)).results().map(at -> at.group(1)).toList();
            String module = "kraftaudit." + names.get(0);
            Map<String, String> roots = Map.of(names.get(0), module, "kraftaudit", "kraftaudit");
            for (String name : names.subList(1, names.size())) {
                layers.put(roots.getOrDefault(name, module + "." + name), line);
            }
        }
        return layers;
    }

    @Test
    void theClassesOnTheWayToTheAnswersExist() throws IOException {
        List<String> names = Pattern.compile("(?m)^\\| `([a-z.]+[A-Z]\\w+)`")
            .matcher(Files.readString(Path.of("../docs/architecture.md"))).results().map(at -> at.group(1)).toList();
        assertTrue(names.contains("replay.copy.ControlRecordStateMachine"), names::toString);
        names.forEach(name -> assertTrue(product.contain("kraftaudit." + name), name));
    }

    private static String file(JavaClass type) {
        return type.getName().replaceAll(".*\\.|\\$.*", "");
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
            .check(product.that(JavaClass.Predicates.resideInAnyPackage("kraftaudit.audit.rules..", "kraftaudit.audit.start..")));
    }

    /** Diagnoses, starts, repairs, recoveries and plans build on the answer, and never the other way round. */
    @Test
    void theAnswerDoesNotUseTheTools() {
        Set<String> reached = new TreeSet<>();
        Deque<String> next = new ArrayDeque<>(List.of("kraftaudit.audit.moment"));
        while (!next.isEmpty()) {
            String name = next.poll();
            if (product.containPackage(name) && reached.add(name)) {
                product.getPackage(name).getClasses().stream().flatMap(user -> user.getDirectDependenciesFromSelf().stream())
                    .filter(use -> !RELEASED.contains(file(use.getOriginClass()) + " " + file(use.getTargetClass())))
                    .forEach(use -> next.add(use.getTargetClass().getBaseComponentType().getPackageName()));
            }
        }
        assertTrue(reached.contains("kraftaudit.replay.lineage"), reached::toString);
        reached.retainAll(Stream.of("diagnosis", "rules", "start", "repair", "fix", "recover", "members", "answers", "compare")
            .map(tool -> "kraftaudit.audit." + tool).toList());
        assertEquals(Set.of(), reached, "packages that the answer uses, directly or through others");
    }

    /** The history of nodes and the model of a restart work on plain values, so that a simulation can drive them. */
    @Test
    void theModelsReadNoFile() {
        ArchRuleDefinition.noClasses().should().dependOnClassesThat()
            .resideInAnyPackage("java.io..", "java.nio..", "kraftaudit.audit..", "kraftaudit.reader.capture..")
            .check(product.that(JavaClass.Predicates.resideInAnyPackage("kraftaudit.replay.crash..", "kraftaudit.replay.nodes..",
                "kraftaudit.replay.members..")));
    }
}
