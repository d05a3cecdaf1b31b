package kraftaudit.audit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kraftaudit.audit.output.casefile.Columns;
import kraftaudit.audit.output.evidence.VerificationText;
import kraftaudit.audit.print.Table;
import kraftaudit.audit.rules.Family;
import kraftaudit.audit.rules.Rule;
import kraftaudit.audit.rules.catalogue.Rules;
import kraftaudit.audit.views.audit.CapturesReport;
import kraftaudit.audit.views.audit.RulesReport;
import kraftaudit.audit.views.changes.OutageRow;
import kraftaudit.audit.views.compare.CompareCsv;
import kraftaudit.audit.views.describe.DescribeCsv;
import kraftaudit.audit.views.disk.DiskDocument;
import kraftaudit.audit.views.partitions.PartitionsDocument;
import kraftaudit.written.Samples;
import org.junit.jupiter.api.Test;

/** The documentation shows what the product does. {@code -Dgolden.rewrite=true} rewrites the generated parts. */
class DocumentationTest {
    private static final Path ROOT = Samples.all().toAbsolutePath().normalize().getParent();
    private static final Path README = ROOT.resolve("README.md");
    private static final Path RULES = ROOT.resolve("docs/rules.md");
    private static final String HEAD = "| rules | subject |\n|---|---|\n";
    private static final String COLUMNS = "\n\n| column | meaning |\n|---|---|\n";

    private static String table() {
        StringBuilder table = new StringBuilder(HEAD);
        for (Family family : Family.values()) {
            List<String> ids = Rules.ALL.stream().filter(rule -> rule.family() == family).map(Rule::id).sorted().toList();
            table.append("| " + ids.get(0).charAt(0) + " (" + ids.size() + " rules) | " + family.title() + " |\n");
        }
        return table.toString();
    }

    @Test
    void tableOfRules() throws IOException {
        String readme = Files.readString(RULES);
        int from = readme.indexOf(HEAD);
        assertTrue(from > 0, "docs/rules.md has a table of rules");
        int to = from;
        while (readme.startsWith("|", to)) {
            to = readme.indexOf('\n', to) + 1;
        }
        if (Boolean.getBoolean("golden.rewrite")) {
            Files.writeString(RULES, readme.substring(0, from) + table() + readme.substring(to));
            return;
        }
        assertEquals(table(), readme.substring(from, to));
    }

    @Test
    void thePageOfColumnsIsCurrent() throws IOException {
        StringBuilder page = new StringBuilder("""
            # Columns of the case folder

            <!-- DocumentationTest writes this page from the definitions of the tables. -->

            With `--format csv`, most commands print the table that is named after them. `audit` prints `outcomes.csv`,
            `check` prints `controls.csv` (`quorum-history.csv` with `--history`), `voters --table` prints `quorum.csv`, and
            `voters --changes` prints `voter-changes.csv`. [Formats](formats.md) has the other tables.

            All tables here but `evidence.csv` begin with `cluster_id`, from the meta.properties of the nodes.
            For a redacted copy, all end with `redaction_notice`.
            [Common columns](#common-columns) are explained once, at the end.
            """);
        Collection<List<String>> common = commonColumns();
        for (Columns.Section table : Columns.all()) {
            page.append("\n## ").append(String.join(", ", table.files())).append(COLUMNS);
            boolean ofCluster = table.columns().get(0).get(0).equals("cluster_id");
            assertEquals(!table.files().contains("evidence.csv"), ofCluster, table.files()::toString);
            columns(table).filter(column -> !common.contains(column)).forEach(column -> page.append(row(column)));
            List<String> names = columns(table).filter(common::contains).map(column -> "`" + column.get(0) + "`").toList();
            if (!names.isEmpty()) {
                page.append("| ").append(String.join(", ", names)).append(" | [Common columns](#common-columns) |\n");
            }
        }
        page.append("\n## Common columns").append(COLUMNS);
        common.forEach(column -> page.append(row(column)));
        GeneratedPage.check("columns.md", page.toString());
    }

    @Test
    void thePageOfFormatsHasTheHeadersOfTheOtherTables() throws IOException {
        Map<String, Table<?>> tables = Map.of("audit --each", CapturesReport.TABLE, "describe", DescribeCsv.TABLE,
            "compare", CompareCsv.TABLE, "changes --outages", OutageRow.TABLE, "verify", VerificationText.TABLE,
            "partitions", PartitionsDocument.TABLE, "disk", DiskDocument.TABLE, "rules", RulesReport.TABLE);
        String page = Files.readString(ROOT.resolve("docs/formats.md"));
        for (Map.Entry<String, Table<?>> table : tables.entrySet()) {
            String start = "`" + table.getKey() + "`: `";
            assertTrue(page.contains(start), start);
            page = page.replaceFirst(start + "[^`]*", start + String.join(",", table.getValue().header()));
        }
        GeneratedPage.check("formats.md", page);
    }

    /** For each name of a column, its most frequent meaning, if several tables share it. */
    private static Collection<List<String>> commonColumns() {
        List<List<String>> all = Columns.all().stream().flatMap(DocumentationTest::columns).toList();
        Map<String, List<String>> common = new TreeMap<>();
        for (List<String> column : all) {
            int uses = Collections.frequency(all, column);
            if (uses > 1) {
                common.merge(column.get(0), column, (known, next) -> uses > Collections.frequency(all, known) ? next : known);
            }
        }
        return common.values();
    }

    private static Stream<List<String>> columns(Columns.Section table) {
        return table.columns().stream().filter(column -> !column.get(0).equals("cluster_id"));
    }

    private static String row(List<String> column) {
        return "| `%s` | %s |\n".formatted(column.get(0), GeneratedPage.cell(column.get(1)));
    }

    @Test
    void theReadmeIsShort() throws IOException {
        assertTrue(Files.size(README) <= 8 << 10, "at most 8 KB, found " + Files.size(README));
    }

    /** Links to files of the project lead somewhere. */
    @Test
    void linksLeadSomewhere() throws IOException {
        Pattern link = Pattern.compile("\\]\\((?!https?:)([^)#]+)(#[^)]*)?\\)");
        List<Path> pages;
        try (Stream<Path> files = Files.walk(ROOT, 2)) {
            pages = files.filter(file -> file.toString().endsWith(".md")).toList();
        }
        assertTrue(pages.contains(RULES), pages::toString);
        for (Path page : pages) {
            for (String target : link.matcher(Files.readString(page)).results().map(found -> found.group(1)).toList()) {
                assertTrue(Files.exists(page.resolveSibling(target)), page.getFileName() + " links to " + target);
            }
        }
    }

    /** The files of the reading list exist, and an afternoon is enough to read them. */
    @Test
    void theReadingListIsShort() throws IOException {
        String readme = Files.readString(ROOT.resolve("docs/architecture.md"));
        String list = readme.substring(readme.indexOf("## From a PATH to a report"), readme.indexOf("## Adding things"));
        List<String> names = Pattern.compile("`([\\w/]*[A-Z]\\w+)`").matcher(list).results()
            .map((MatchResult found) -> found.group(1))
            .toList();
        assertTrue(names.size() > 10, names::toString);
        long lines = 0;
        for (String name : names) {
            lines += Files.readAllLines(ROOT.resolve("audit/src/main/java/kraftaudit/audit/" + name + ".java")).size();
        }
        assertTrue(lines < 3000, lines + " lines");
    }
}
