package kraftaudit.gui.widgets;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.Region;
import javafx.scene.text.Text;
import javafx.scene.text.TextFlow;
import org.commonmark.ext.gfm.tables.TableBlock;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.node.Code;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.HardLineBreak;
import org.commonmark.node.Heading;
import org.commonmark.node.HtmlBlock;
import org.commonmark.node.HtmlInline;
import org.commonmark.node.IndentedCodeBlock;
import org.commonmark.node.ListBlock;
import org.commonmark.node.Node;
import org.commonmark.node.OrderedList;
import org.commonmark.node.Paragraph;
import org.commonmark.node.SoftLineBreak;
import org.commonmark.node.StrongEmphasis;
import org.commonmark.parser.Parser;

/**
 * Shows Markdown as formatted text. A block of code, and code that ends a paragraph, get a button that copies them. Links and
 * HTML stay text.
 */
public final class Markdown {
    private static final Parser PARSER = Parser.builder().extensions(List.of(TablesExtension.create())).build();

    private Markdown() {
    }

    public static Paragraphs rendered(String markdown) {
        Paragraphs out = new Paragraphs();
        out.setSpacing(8);
        blocks(out, PARSER.parse(markdown));
        return out;
    }

    private static List<Node> children(Node parent) {
        return Stream.iterate(parent.getFirstChild(), Objects::nonNull, Node::getNext).toList();
    }

    private static void blocks(Paragraphs out, Node parent) {
        for (Node block : children(parent)) {
            if (block instanceof Heading) {
                out.add(flow(block, List.of("title")));
            } else if (block instanceof Paragraph && block.getLastChild() instanceof Code command) {
                command.unlink();
                out.add(flow(block, List.of()));
                out.command(command.getLiteral());
            } else if (block instanceof Paragraph) {
                out.add(flow(block, List.of()));
            } else if (block instanceof IndentedCodeBlock code) {
                out.command(code.getLiteral().stripTrailing());
            } else if (block instanceof FencedCodeBlock code) {
                out.command(code.getLiteral().stripTrailing());
            } else if (block instanceof HtmlBlock html) {
                html.getLiteral().lines().forEach(out::text);
            } else if (block instanceof ListBlock list) {
                list(out, list);
            } else if (block instanceof TableBlock) {
                out.add(table(block));
            } else {
                blocks(out, block);
            }
        }
    }

    private static void list(Paragraphs out, ListBlock list) {
        int number = list instanceof OrderedList ordered ? ordered.getMarkerStartNumber() : 0;
        for (Node item : children(list)) {
            blocks(out.item(list instanceof OrderedList ? number++ + "." : "•"), item);
        }
    }

    private static GridPane table(Node table) {
        GridPane grid = new GridPane();
        grid.setHgap(16);
        grid.setVgap(4);
        List<Node> rows = children(table).stream().flatMap(part -> children(part).stream()).toList();
        for (int row = 0; row < rows.size(); row++) {
            List<Node> cells = children(rows.get(row));
            for (int column = 0; column < cells.size(); column++) {
                TextFlow cell = flow(cells.get(column), row == 0 ? List.of("strong") : List.of());
                cell.setMinWidth(column < cells.size() - 1 ? Region.USE_PREF_SIZE : 0);
                grid.add(cell, column, row);
            }
        }
        return grid;
    }

    private static TextFlow flow(Node parent, List<String> styles) {
        TextFlow flow = new TextFlow();
        inline(flow, parent, styles);
        return flow;
    }

    private static void inline(TextFlow flow, Node parent, List<String> styles) {
        for (Node node : children(parent)) {
            if (node instanceof org.commonmark.node.Text text) {
                append(flow, text.getLiteral(), styles);
            } else if (node instanceof Code code) {
                append(flow, code.getLiteral(), with(styles, "mono"));
            } else if (node instanceof HtmlInline html) {
                append(flow, html.getLiteral(), styles);
            } else if (node instanceof SoftLineBreak || node instanceof HardLineBreak) {
                append(flow, " ", styles);
            } else {
                inline(flow, node, node instanceof StrongEmphasis ? with(styles, "strong") : styles);
            }
        }
    }

    private static List<String> with(List<String> styles, String style) {
        return Stream.concat(styles.stream(), Stream.of(style)).toList();
    }

    private static void append(TextFlow flow, String words, List<String> styles) {
        Text text = new Text(CanvasPen.printable(words));
        text.getStyleClass().addAll(with(styles, "words"));
        flow.getChildren().add(text);
    }
}
