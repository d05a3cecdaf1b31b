package kraftaudit.audit.output.casefile;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.StringReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import kraftaudit.audit.Pipe;
import kraftaudit.audit.answers.ComplianceRequest;
import kraftaudit.audit.facts.CaptureLoader;
import kraftaudit.audit.print.Escape;
import kraftaudit.audit.rules.AuditReport;
import kraftaudit.audit.rules.Finding;
import kraftaudit.audit.rules.catalogue.Rules;
import kraftaudit.audit.verdict.compliance.ComplianceCheck;
import kraftaudit.audit.views.timeline.lanes.TimelineBuilder;
import kraftaudit.written.Sampled;
import kraftaudit.written.Samples;
import kraftaudit.written.WrittenLog;
import org.apache.commons.io.function.Uncheck;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.w3c.dom.NodeList;
import org.xml.sax.InputSource;

/** The HTML report. It is well-formed XML, so a parser can read it. */
public class AuditHtmlTest {
    @TempDir
    Path folder;

    private static AuditReport report(Path path) throws Exception {
        return Rules.check(CaptureLoader.load(List.of(path), Pipe.Settings.defaults()));
    }

    private static List<Element> elements(String html) throws Exception {
        NodeList all = DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(new InputSource(new StringReader(html)))
            .getElementsByTagName("*");
        List<Element> elements = new ArrayList<>();
        for (int i = 0; i < all.getLength(); i++) {
            elements.add((Element) all.item(i));
        }
        return elements;
    }

    /** Nothing runs, nothing is fetched, and every link leads to something. */
    private static void assertSelfContained(List<Element> elements) {
        Set<String> ids = new HashSet<>();
        for (Element element : elements) {
            assertFalse(Set.of("script", "link", "img", "iframe", "object", "embed", "base", "form")
                .contains(element.getTagName()), element.getTagName());
            for (int i = 0; i < element.getAttributes().getLength(); i++) {
                Node attribute = element.getAttributes().item(i);
                assertFalse(attribute.getNodeName().startsWith("on"), attribute.getNodeName());
                assertTrue(attribute.getNodeName().startsWith("xmlns") || !attribute.getNodeValue().contains("://")
                    || !attribute.getNodeName().matches("(.*:)?href|src|style|fill"), attribute::toString);
            }
            String id = element.getAttribute("id");
            assertTrue(id.isEmpty() || ids.add(id), "a second element with id " + id);
        }
        for (Element element : elements) {
            if (element.getTagName().equals("a")) {
                assertTrue(ids.contains(element.getAttribute("href").substring(1)), element.getAttribute("href"));
            }
        }
    }

    @Sampled
    @ParameterizedTest
    @MethodSource("kraftaudit.written.Samples#share")
    void samples(String sample) throws Exception {
        AuditReport report = report(Samples.all().resolve(sample));
        String html = render(report, new CaseFile(Optional.empty(), Optional.empty(), List.of(), Optional.empty(), List.of()));
        List<Element> elements = elements(html);
        assertSelfContained(elements);
        assertFalse(html.replaceAll("(?s)<(pre|svg).*?</\\1>", "").contains("`"), "commands are set as code");
        List<Element> articles = elements.stream().filter(e -> e.getAttribute("id").startsWith("finding-")).toList();
        List<Finding> findings = report.clusters().size() == 1 ? report.findings()
            : Stream.concat(report.clusters().stream().flatMap(c -> c.findings().stream()), report.sharedFindings().stream())
            .toList();
        assertEquals(findings.size(), articles.size());
        for (int i = 0; i < findings.size(); i++) {
            String text = articles.get(i).getTextContent();
            assertTrue(text.contains(Escape.text(findings.get(i).message()).replace("`", ""))
                && text.contains(findings.get(i).severity().name()), text);
        }
        assertEquals(1, elements.stream().filter(e -> e.getTagName().equals("svg") && !e.getParentNode().getParentNode()
            .getNodeName().equals("article")).count());
    }

    /** The report by itself, without a case folder. */
    public static String render(AuditReport report, CaseFile caseFile) {
        List<ClusterCase> clusters = Uncheck.get(() -> ComplianceCheck.all(report, ComplianceRequest.DEFAULT)).stream()
            .map(verdict -> ClusterCase.of(verdict.history().cluster(), verdict, Optional.empty())).toList();
        return AuditHtml.ofCaseFolder(report, report.clusters().stream().map(TimelineBuilder::ofLog).toList(), caseFile,
            List.of(),
            clusters, Set.of(), Optional.empty());
    }

    /** The first page names the case and has the answers; the details follow. */
    @Test
    void theCaseFirstAndTheDetailsLast() throws Exception {
        CaseFile caseFile = new CaseFile(Optional.of("Case 42 <b>"), Optional.of("A. Turing"), List.of("incident-42.tar.gz"),
            Optional.empty(), List.of());
        String html = render(report(Samples.folder("lost-voter-change")), caseFile);
        List<String> order = List.of("<dt>Period</dt>", "Verdict: ", "was lost", "class=\"controls\"", "<dt>Incidents</dt>",
            "Case 42 &lt;b&gt;</dd>", "A. Turing</dd>", "incident-42.tar.gz</dd>", ">signature</th>", "</table>\n</header>",
            "If you still want that voter change", "6 notes",
            "id=\"timeline\"", ">held</th>", "id=\"finding-1\"", "id=\"terms\"");
        int at = 0;
        for (String part : order) {
            assertTrue(html.indexOf(part, at) >= at, part);
            at = html.indexOf(part, at);
        }
        assertFalse(html.contains(Rules.find("F01").orElseThrow().title()), "a rule that held is only counted");
    }

    /** Text from a log stays text. */
    @Test
    void hostileNames() throws Exception {
        String hostile = "<script>alert('x')</script>\"&amp;\\u202e";
        WrittenLog log = WrittenLog.of("lead 1 + kraft 1 + voters 1 2; begin + mv 33 + end; noop 2");
        log.node(hostile, 1, 1).write(folder.resolve("a<b onload=x>/n1"));
        log.node("other", 2, 1).write(folder.resolve("a<b onload=x>/n2"));
        String html = render(report(folder), new CaseFile(Optional.empty(), Optional.empty(), List.of(), Optional.empty(),
                List.of()));
        assertSelfContained(elements(html));
        assertFalse(html.contains("<script") || html.contains("<b onload") || html.indexOf('\u202e') >= 0, html);
        assertTrue(html.contains("&lt;script&gt;alert(&#39;x&#39;)&lt;/script&gt;&quot;&amp;amp;\\u202e"), html);
    }
}
