package kraftaudit.audit.print;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.commonmark.node.Heading;
import org.commonmark.node.Node;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.html.HtmlRenderer;
import org.commonmark.renderer.text.TextContentRenderer;

/** Builds an HTML page. All text is escaped, since a log may hold anything. */
public final class HtmlPage {
    /** A table with at most this many columns needs no labels on a phone. */
    private static final int NARROW = 3;
    private static final int LONGEST_FOOTER = 90;

    private final StringBuilder html = new StringBuilder(1 << 16);
    private final Map<String, String> sections = new LinkedHashMap<>();

    /** @param footer for each printed page */
    public HtmlPage begin(String title, String footer) {
        html.append("<!DOCTYPE html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\"/>\n"
            + "<meta http-equiv=\"Content-Security-Policy\" content=\"default-src 'none'; style-src 'unsafe-inline'\"/>\n"
            + "<meta name=\"viewport\" content=\"width=device-width\"/>\n<title>").append(escaped(title))
            .append("</title>\n<style>\n")
            .append(Bundled.text(HtmlPage.class, "report.css"))
            .append("@page { @bottom-left { content: \"").append(inStyle(footer))
            .append("\"; font: 8pt sans-serif; } }\n")
            .append("</style>\n</head>\n<body>\n");
        return this;
    }

    /** A cluster id can be any text, so only harmless characters get into the style sheet. */
    private static String inStyle(String text) {
        String harmless = text.replaceAll("[^A-Za-z0-9 ,._-]", "?");
        return harmless.length() <= LONGEST_FOOTER ? harmless : harmless.substring(0, LONGEST_FOOTER) + "...";
    }

    /** The whole document. */
    public String end() {
        return html.append("</body>\n</html>\n").toString();
    }

    /** Escapes text for the content of an element or a quoted attribute. */
    public static String escaped(String text) {
        return Escape.text(text).replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;").replace("\"", "&quot;")
            .replace("'", "&#39;");
    }

    public HtmlPage open(String element) {
        return open(element, "");
    }

    public HtmlPage open(String element, String classes) {
        return open(element, classes, "");
    }

    public HtmlPage open(String element, String classes, String id) {
        html.append('<').append(element);
        attribute("class", classes);
        attribute("id", id);
        html.append(">\n");
        return this;
    }

    private void attribute(String name, String value) {
        if (!value.isEmpty()) {
            html.append(' ').append(name).append("=\"").append(escaped(value)).append('"');
        }
    }

    public HtmlPage close(String element) {
        html.append("</").append(element).append(">\n");
        return this;
    }

    public HtmlPage text(String text) {
        html.append(escaped(text));
        return this;
    }

    public HtmlPage element(String element, String text) {
        inline(element, text);
        html.append('\n');
        return this;
    }

    /** An element within a line. */
    public HtmlPage inline(String element, String text) {
        html.append('<').append(element).append('>').append(escaped(text)).append("</").append(element).append('>');
        return this;
    }

    /** A paragraph, in which text between backticks is shown as code. */
    public HtmlPage prose(String text) {
        return raw("<p>").coded(text).close("p");
    }

    /** A sentence of ours, in which text between backticks is shown as code. */
    public HtmlPage coded(String text) {
        return raw(escaped(text).replaceAll("`([^`]+)`", "<code>$1</code>"));
    }

    /** Text in which no line ends after the hyphens of an option. */
    public HtmlPage withOptions(String text) {
        return raw(escaped(text).replaceAll("(?<= )--[a-z][a-z-]*", "<span style=\"white-space: nowrap\">$0</span>"));
    }

    /** Opens an element of which only some lines are printed; the caller closes it. A screen shows all of it. */
    public HtmlPage clamped(String element, int lines) {
        return raw("<" + element + " class=\"clamped\" style=\"--lines: " + lines + "\">");
    }

    public HtmlPage link(String to, String text) {
        html.append("<a");
        attribute("href", to);
        html.append('>').append(escaped(text)).append("</a>");
        return this;
    }

    HtmlPage item(String to, String text) {
        html.append("<li>");
        link(to, text);
        return close("li");
    }

    /** Opens a section with a heading; the caller closes it. */
    public HtmlPage section(String id, String heading) {
        sections.put(id, heading);
        return open("section", "", id).element("h2", heading);
    }

    /** Adds markup without escaping it. */
    public HtmlPage raw(String markup) {
        html.append(markup);
        return this;
    }

    /**
     * @param rows  the first is the header
     * @param links link targets for the first cell of each row after the header; no link if empty or missing
     */
    public HtmlPage table(List<List<String>> rows, List<String> links) {
        return table("", rows, links, List.of());
    }

    /**
     * @param tableClass with {@code prose}, the cells are sentences that can name commands
     * @param rowClasses for each row after the header; none if missing
     */
    public HtmlPage table(String tableClass, List<List<String>> rows, List<String> links, List<String> rowClasses) {
        open("table", tableClass);
        html.append("<thead><tr>");
        rows.get(0).forEach(cell -> html.append("<th scope=\"col\">").append(escaped(cell)).append("</th>"));
        html.append("</tr></thead>\n<tbody>\n");
        for (int i = 1; i < rows.size(); i++) {
            html.append("<tr");
            attribute("class", i - 1 < rowClasses.size() ? rowClasses.get(i - 1) : "");
            html.append('>');
            String link = i - 1 < links.size() ? links.get(i - 1) : "";
            for (int j = 0; j < rows.get(i).size(); j++) {
                // A phone shows each row as a card, so the cells of a wide table need their column name.
                html.append("<td");
                attribute("title", j > 0 && rows.get(0).size() > NARROW ? rows.get(0).get(j) : "");
                html.append('>');
                if (j == 0 && !link.isEmpty()) {
                    link(link, rows.get(i).get(j));
                } else if (tableClass.contains("prose")) {
                    coded(rows.get(i).get(j));
                } else {
                    text(rows.get(i).get(j));
                }
                html.append("</td>");
            }
            html.append("</tr>\n");
        }
        html.append("</tbody>\n</table>\n");
        return this;
    }

    /** A list of names and values. */
    public HtmlPage facts(List<List<String>> facts) {
        html.append("<dl>\n");
        facts.forEach(fact -> html.append("<dt>").append(escaped(fact.get(0))).append("</dt><dd>").append(escaped(fact.get(1)))
            .append("</dd>\n"));
        html.append("</dl>\n");
        return this;
    }

    /** Renders what stands under one heading of a Markdown page, without the heading. */
    public HtmlPage markdownSection(String markdown, String heading) {
        HtmlRenderer renderer = HtmlRenderer.builder().escapeHtml(true).build();
        TextContentRenderer plain = TextContentRenderer.builder().build();
        boolean inside = false;
        for (Node node = Parser.builder().build().parse(markdown).getFirstChild(); node != null; node = node.getNext()) {
            if (node instanceof Heading) {
                inside = heading.equals(plain.render(node).strip());
            } else if (inside) {
                renderer.render(node, html);
            }
        }
        return this;
    }

    /** The place that has been reached, for {@link #contentsAt}. */
    public int mark() {
        return html.length();
    }

    /** Inserts links to all sections. */
    public void contentsAt(int mark) {
        HtmlPage contents = new HtmlPage().open("nav").open("ul");
        sections.forEach((id, heading) -> contents.item("#" + id, heading));
        html.insert(mark, contents.close("ul").close("nav").html);
    }

    /** The text so far, without markup. */
    public String words() {
        return html.substring(html.indexOf("<body>")).replaceAll("<[^>]*>", " ");
    }
}
