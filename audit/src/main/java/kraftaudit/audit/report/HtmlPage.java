package kraftaudit.audit.report;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.commonmark.node.Heading;
import org.commonmark.node.Node;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.html.HtmlRenderer;
import org.commonmark.renderer.text.TextContentRenderer;

/** Builds an HTML page. All text is escaped, since a log may hold anything. */
final class HtmlPage {
    private static final String STYLE = """
        :root { color-scheme: light; }
        body { font: 15px/1.45 system-ui, "Segoe UI", "DejaVu Sans", Helvetica, Arial, sans-serif;
          color: #1a1a1a; background: #fff; max-width: 1140px; margin: 0 auto; padding: 1.5rem; }
        h1 { margin: 0; font-size: 1.7rem; }
        h2 { margin: 2.2rem 0 .6rem; border-bottom: 2px solid #1a1a1a; font-size: 1.3rem; }
        h3 { margin: 1.6rem 0 .5rem; font-size: 1.1rem; }
        h4 { margin: .2rem 0 .4rem; font-size: 1rem; }
        a { color: #0b4f8a; }
        p { margin: .4rem 0; }
        .small { font-size: .88em; color: #444; overflow-wrap: anywhere; }
        .also { font-size: .88em; }
        nav ul { display: flex; flex-wrap: wrap; gap: .2rem 1.2rem; list-style: none; margin: 1.6rem 0 0; padding: 0; }
        .verdict { font-size: 1.1em; padding: .3rem .8rem; border: 2px solid #1a1a1a; border-left-width: 12px; }
        .verdict.violation, article.violation { border-color: #a4132a; }
        .verdict.irregular, article.irregular { border-color: #94600a; }
        .verdict.good { border-color: #14682e; }
        article { border: 1px solid #777; border-left-width: 8px; padding: .5rem .8rem; margin: .6rem 0; }
        article.irregular { border-left-style: dashed; }
        article.note { border-left-style: dotted; }
        article.lasts { border-color: #bc4c00; background: #fff9ec; }
        table { border-collapse: collapse; width: 100%; margin: .5rem 0; }
        th, td { text-align: left; vertical-align: top; padding: .2rem .5rem; border: 1px solid #bbb; overflow-wrap: break-word; }
        td:last-child { overflow-wrap: anywhere; }
        th { background: #eee; }
        td:first-child { white-space: nowrap; }
        .open td:first-child { white-space: normal; width: 45%; }
        .access td:nth-child(2) { width: 13em; }
        .diagnoses td:nth-child(2) { width: 34%; }
        .central { font-size: .86em; }
        .central td:nth-child(2) { min-width: 6em; }
        .central td:nth-child(3) { font-weight: 600; }
        .central td:last-child { white-space: nowrap; }
        .central td:nth-child(4) { min-width: 11em; }
        tr.not_examined { background: #f0f0f0; font-style: italic; }
        tr.undecided { color: #7a4f00; }
        tr.fail { background: #fdecee; color: #a4132a; }
        dl { display: grid; grid-template-columns: max-content 1fr; gap: .1rem .8rem; margin: .4rem 0; }
        dt { font-weight: 600; }
        dd { margin: 0; overflow-wrap: anywhere; }
        pre { font: 13px/1.4 ui-monospace, "DejaVu Sans Mono", Menlo, Consolas, monospace;
          background: #f4f4f4; border: 1px solid #ccc; padding: .5rem; white-space: pre-wrap; overflow-wrap: anywhere; }
        code { font: 13px/1.4 ui-monospace, "DejaVu Sans Mono", Menlo, Consolas, monospace; background: #f4f4f4; }
        figure { margin: 0; overflow-x: auto; }
        svg { max-width: 100%; height: auto; }
        header dl { margin: .6rem 0; grid-template-columns: 10.2em minmax(0, 1fr); }
        header h2 { margin-top: .6rem; border: 0; }
        .checks { padding: 0 .8rem; margin: .6rem 0; border: 2px solid #1a1a1a; }
        @media screen and (max-width: 640px) {
          body { padding: .8rem; }
          thead { display: none; }
          tr { display: block; border: 1px solid #bbb; padding: .3rem .6rem; margin: .4rem 0; }
          th, td { display: block; border: 0; padding: .05rem 0; }
          td:first-child { font-weight: 600; white-space: normal; overflow-wrap: anywhere; }
          .open td:first-child, .access td:nth-child(2), .diagnoses td:nth-child(2) { width: auto; }
          td:empty { display: none; }
          td[title]::before { content: attr(title) ": "; color: #555; }
          dl { display: block; }
          dt { margin-top: .3rem; }
          figure svg { max-width: none; width: 900px; }
        }
        .signatures { table-layout: fixed; }
        .signatures td { height: 2.3em; vertical-align: middle; }
        .signatures th:nth-child(odd) { width: 8em; }
        @page { size: A4; margin: 12mm 12mm 15mm;
          @bottom-right { content: "Page " counter(page) " of " counter(pages); font: 8pt sans-serif; } }
        @media print {
          body { max-width: none; padding: 0; font-size: 9pt; line-height: 1.3; }
          h1 { font-size: 15pt; }
          h2 { font-size: 12pt; margin: 1.1rem 0 .3rem; }
          h3 { font-size: 10pt; margin: .7rem 0 .2rem; }
          h4 { font-size: 1em; }
          code { font-size: .92em; line-height: 1; }
          th, td { padding: .12rem .35rem; }
          header { break-after: page; height: 268mm; display: flex; flex-direction: column; overflow-wrap: anywhere; }
          header > * { flex: none; }
          header h2 { margin: .5rem 0 0; }
          header dl, header p, .checks { margin: .25rem 0; }
          .verdict { font-size: 1em; padding: .1rem .6rem; margin: .2rem 0; }
          .clamped { display: -webkit-box; -webkit-box-orient: vertical; -webkit-line-clamp: var(--lines); overflow: hidden; }
          /* What does not fit whole goes into a second column, which is not printed. */
          header .spare { flex: 1 1 0; min-height: 0; display: flex; flex-flow: column wrap; overflow: hidden; }
          .spare > * { width: 100%; }
          pre { font-size: 8pt; }
          nav { display: none; }
          article, tr, figure, .whole, .signatures { break-inside: avoid; }
          figure { overflow: visible; }
          svg { max-height: 235mm; }
          h2, h3, h4 { break-after: avoid; }
          .verdict, th, tr, article { print-color-adjust: exact; -webkit-print-color-adjust: exact; }
          a { color: inherit; text-decoration: none; }
        }
        """;

    /** A table with at most this many columns needs no labels on a phone. */
    private static final int NARROW = 3;

    private final StringBuilder html = new StringBuilder(1 << 16);
    private final Map<String, String> sections = new LinkedHashMap<>();

    /** @param date for the foot of each printed page; it must not need escaping */
    HtmlPage begin(String title, String date) {
        html.append("<!DOCTYPE html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\"/>\n"
            + "<meta http-equiv=\"Content-Security-Policy\" content=\"default-src 'none'; style-src 'unsafe-inline'\"/>\n"
            + "<meta name=\"viewport\" content=\"width=device-width\"/>\n<title>").append(escaped(title))
            .append("</title>\n<style>\n")
            .append(STYLE).append("@page { @bottom-left { content: \"").append(date).append("\"; font: 8pt sans-serif; } }\n")
            .append("</style>\n</head>\n<body>\n");
        return this;
    }

    /** The whole document. */
    String end() {
        return html.append("</body>\n</html>\n").toString();
    }

    /** Escapes text for the content of an element or a quoted attribute. */
    static String escaped(String text) {
        return Escape.text(text).replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;").replace("\"", "&quot;")
            .replace("'", "&#39;");
    }

    HtmlPage open(String element) {
        return open(element, "");
    }

    HtmlPage open(String element, String classes) {
        return open(element, classes, "");
    }

    HtmlPage open(String element, String classes, String id) {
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

    HtmlPage close(String element) {
        html.append("</").append(element).append(">\n");
        return this;
    }

    HtmlPage text(String text) {
        html.append(escaped(text));
        return this;
    }

    HtmlPage element(String element, String text) {
        inline(element, text);
        html.append('\n');
        return this;
    }

    /** An element within a line. */
    HtmlPage inline(String element, String text) {
        html.append('<').append(element).append('>').append(escaped(text)).append("</").append(element).append('>');
        return this;
    }

    /** A paragraph, in which text between backticks is shown as code. */
    HtmlPage prose(String text) {
        return raw("<p>").coded(text).close("p");
    }

    /** A sentence of ours, in which text between backticks is shown as code. */
    HtmlPage coded(String text) {
        return raw(escaped(text).replaceAll("`([^`]+)`", "<code>$1</code>"));
    }

    /** Opens an element of which only some lines are printed; the caller closes it. A screen shows all of it. */
    HtmlPage clamped(String element, int lines) {
        return raw("<" + element + " class=\"clamped\" style=\"--lines: " + lines + "\">");
    }

    HtmlPage link(String to, String text) {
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
    HtmlPage section(String id, String heading) {
        sections.put(id, heading);
        return open("section", "", id).element("h2", heading);
    }

    /** Adds markup without escaping it. */
    HtmlPage raw(String markup) {
        html.append(markup);
        return this;
    }

    /**
     * @param rows  the first is the header
     * @param links link targets for the first cell of each row after the header; no link if empty or missing
     */
    HtmlPage table(List<List<String>> rows, List<String> links) {
        return table("", rows, links, List.of());
    }

    /**
     * @param tableClass with {@code prose}, the cells are sentences that can name commands
     * @param rowClasses for each row after the header; none if missing
     */
    HtmlPage table(String tableClass, List<List<String>> rows, List<String> links, List<String> rowClasses) {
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
    HtmlPage facts(List<List<String>> facts) {
        html.append("<dl>\n");
        facts.forEach(fact -> html.append("<dt>").append(escaped(fact.get(0))).append("</dt><dd>").append(escaped(fact.get(1)))
            .append("</dd>\n"));
        html.append("</dl>\n");
        return this;
    }

    /** Renders what stands under one heading of a Markdown page, without the heading. */
    HtmlPage markdownSection(String markdown, String heading) {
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
    int mark() {
        return html.length();
    }

    /** Inserts links to all sections. */
    void contentsAt(int mark) {
        HtmlPage contents = new HtmlPage().open("nav").open("ul");
        sections.forEach((id, heading) -> contents.item("#" + id, heading));
        html.insert(mark, contents.close("ul").close("nav").html);
    }

    /** The text so far, without markup. */
    String words() {
        return html.substring(html.indexOf("<body>")).replaceAll("<[^>]*>", " ");
    }
}
