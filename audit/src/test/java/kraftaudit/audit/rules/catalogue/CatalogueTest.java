package kraftaudit.audit.rules.catalogue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.rules.Family;
import kraftaudit.audit.rules.Rule;
import kraftaudit.audit.rules.RuleId;
import org.junit.jupiter.api.Test;

/** The table of rules is sorted, and every rule has its page. */
class CatalogueTest {
    private static final List<String> SECTIONS =
        List.of("## What it means", "## What Kafka does", "## What breaks it", "## What to do", "## Example");

    @Test
    void rowsAreSortedAndUnique() {
        List<String> ids = Rules.ALL.stream().map(Rule::id).toList();
        assertEquals(ids.size(), new HashSet<>(ids).size());
        assertEquals(Rules.ALL.stream().sorted(Comparator.comparing(Rule::family).thenComparing(Rule::id)).map(Rule::id).toList(),
            ids);
        assertTrue(Stream.of(Family.values()).allMatch(f -> Rules.ALL.stream().anyMatch(r -> r.family() == f)));
    }

    @Test
    void titlesAreOneLineWithoutAFullStop() {
        for (Rule rule : Rules.ALL) {
            assertFalse(rule.title().isBlank() || rule.title().endsWith(".") || rule.title().contains("\n"), rule.title());
            assertTrue(rule.title().length() <= 100, rule.title());
            assertTrue(Character.isUpperCase(rule.title().charAt(0)) || rule.title().startsWith("metadata.version")
                || rule.title().startsWith("kraft.version"),
                rule.title());
        }
    }

    @Test
    void explanationsNameRulesAndNeverGoInACircle() {
        Set<String> open = Rules.ALL.stream().map(Rule::id).collect(Collectors.toSet());
        Rules.ALL.forEach(rule -> assertTrue(open.containsAll(RuleId.names(rule.explainedBy())), rule.id()));
        // Take away the rules that nothing left explains. A circle would stay.
        while (open.removeIf(id -> Rules.find(id).orElseThrow().explainedBy().stream().map(RuleId::name)
                .noneMatch(open::contains))) {
            assertTrue(open.size() < Rules.ALL.size());
        }
        assertEquals(Set.of(), open);
    }

    @Test
    void everyRuleHasItsPageAndEveryPageItsRule() throws IOException, URISyntaxException {
        Path folder = Path.of(Rules.class.getResource("/kraftaudit/audit/rules/pages").toURI());
        Set<String> pages;
        try (Stream<Path> files = Files.list(folder)) {
            pages = files.map(f -> f.getFileName().toString()).collect(Collectors.toCollection(TreeSet::new));
        }
        assertEquals(Rules.ALL.stream().map(r -> r.id() + ".md").collect(Collectors.toCollection(TreeSet::new)), pages);
        for (Rule rule : Rules.ALL) {
            String page = Files.readString(folder.resolve(rule.id() + ".md"));
            assertEquals("# " + rule.id() + " " + rule.title(), page.lines().findFirst().orElse(""));
            List<String> headings = page.lines().filter(l -> l.startsWith("## ")).toList();
            assertEquals(SECTIONS, headings, rule.id());
            for (String section : List.of(page.split("\n## ")).subList(1, SECTIONS.size() + 1)) {
                assertTrue(section.lines().skip(1).anyMatch(l -> !l.isBlank()), rule.id() + ": empty section " + section);
            }
        }
    }
}
