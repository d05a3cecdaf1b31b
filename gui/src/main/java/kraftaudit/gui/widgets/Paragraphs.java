package kraftaudit.gui.widgets;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.input.Clipboard;
import javafx.scene.input.ClipboardContent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import javafx.scene.text.Text;
import javafx.scene.text.TextFlow;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.verdict.diagnosis.Diagnosis;
import kraftaudit.replay.quorum.QuorumHistory;
import org.kordamp.ikonli.feather.Feather;

/** A column of wrapping text, links and commands, written from top to bottom. All text is shown as text. */
public final class Paragraphs extends VBox {
    /** A long list shows this many entries at first, and this many more at each click. */
    private static final int FIRST = 5;
    private static final int NEXT = 200;
    public static final String HAIR_SPACE = "\u200a";
    private static final Pattern LONG_PATH = Pattern.compile("(?<!\\S)(?=\\S{24})[^\\s/]*+/\\S*+");

    private final Map<String, Node> headings = new LinkedHashMap<>();

    public Paragraphs() {
        super(5);
    }

    /** The name of an urgency, in its colour. */
    public static Label badge(Diagnosis diagnosis, Analysis analysis) {
        Urgency urgency = diagnosis.urgency();
        if (urgency == Urgency.UNCERTAIN && QuorumHistory.of(analysis.quorum()).present().stall()
            .filter(stall -> diagnosis.time().equals(OptionalLong.of(stall.record().timestamp()))).isPresent()) {
            return badge("STALLED", "stalled");
        }
        return badge(urgency.label(), isGrave(urgency) ? "grave" : urgency.isPressing() ? "risky" : "calm");
    }

    private static Label badge(String words, String tone) {
        Label badge = Controls.label(words, "badge", tone);
        badge.setMinWidth(USE_PREF_SIZE);
        return badge;
    }

    /** Whether it is red, as on the command line. */
    public static boolean isGrave(Urgency urgency) {
        return urgency.compareTo(Urgency.DOWN) <= 0;
    }

    public static void copy(String text) {
        ClipboardContent content = new ClipboardContent();
        content.putString(text);
        Clipboard.getSystemClipboard().setContent(content);
    }

    /** The headings with their nodes, in order. */
    public Map<String, Node> headings() {
        return headings;
    }

    public void add(Node node) {
        getChildren().add(node);
    }

    public void heading(String words) {
        Label heading = whole(words, "section");
        headings.putIfAbsent(words, heading);
        add(heading);
    }

    public void text(String words) {
        text(words, "plain");
    }

    public void text(String words, String style) {
        if (!words.isEmpty()) {
            add(coded(words, style));
        }
    }

    /** Text as it is, for what users wrote. */
    public static Label whole(String words, String style) {
        Label label = FactGrid.text(words, style);
        label.setMinHeight(USE_PREF_SIZE);
        return label;
    }

    /** Text in which what stands between backticks is set as code. JavaFX styles and measures it faster than a label. */
    public static Region coded(String words, String style) {
        String printable = CanvasPen.printable(words);
        String[] split = printable.split("`", -1);
        boolean hasLoneBacktick = split.length % 2 == 0;
        String[] parts = hasLoneBacktick ? new String[] {printable} : split;
        TextFlow flow = new TextFlow();
        for (int i = 0; i < parts.length; i++) {
            Text part = new Text(i % 2 == 1 ? parts[i] : breakable(parts[i]));
            part.getStyleClass().addAll("words", style, i % 2 == 1 ? "mono" : "prose");
            flow.getChildren().add(part);
        }
        flow.setMinSize(0, USE_PREF_SIZE);
        return flow;
    }

    /** JavaFX only breaks a line at a space. Without one after each folder, it would break a long path inside a name. */
    private static String breakable(String words) {
        return LONG_PATH.matcher(words).replaceAll(path -> Matcher.quoteReplacement(path.group().replace("/", "/" + HAIR_SPACE)));
    }

    /** A name beside its value. Nothing is added for an empty value. */
    public void fact(String name, String value) {
        if (!value.isEmpty()) {
            Label label = whole(name, "small");
            label.getStyleClass().add("fact-name");
            add(new HBox(6, label, coded(value, "plain")));
        }
    }

    public void link(String words, Runnable action) {
        Hyperlink link = Controls.link(breakable(words), action);
        link.setWrapText(true);
        link.setMinSize(0, USE_PREF_SIZE);
        add(link);
    }

    /** Adds a numbered item, and returns the column for its content. */
    public Paragraphs item(String number) {
        Label label = Controls.label(number, "strong", "step-number");
        Paragraphs content = new Paragraphs();
        content.setMinWidth(0);
        HBox.setHgrow(content, Priority.ALWAYS);
        add(new HBox(2, label, content));
        return content;
    }

    /** Lines to type, with a button that copies them exactly. */
    public void command(String lines) {
        verbatim(lines, "Copy the command");
    }

    /** Lines in a box, with a button of this name that copies them. */
    public void verbatim(String lines, String copying) {
        Label text = whole("", "mono");
        text.setText(lines.lines().map(line -> CanvasPen.printable(line.replace("\t", "    ")))
            .collect(Collectors.joining("\n")));
        text.setMaxWidth(Double.MAX_VALUE);
        HBox.setHgrow(text, Priority.ALWAYS);
        Button copy = Icons.button(new Button(), Feather.COPY, copying);
        copy.getStyleClass().addAll("flat", "copy-command");
        copy.setMinWidth(USE_PREF_SIZE);
        copy.setOnAction(e -> {
            copy(lines);
            Icons.button(copy, Feather.CHECK, "Copied");
        });
        HBox box = new HBox(4, text, copy);
        box.getStyleClass().add("command");
        add(box);
    }

    /** The first elements of a list, and a link that shows more of them. */
    public <T> void list(List<T> elements, BiConsumer<Paragraphs, T> writer) {
        Paragraphs list = new Paragraphs();
        add(list);
        list.more(elements, 0, elements.size() <= FIRST + 2 ? elements.size() : FIRST, writer);
    }

    private <T> void more(List<T> elements, int from, int to, BiConsumer<Paragraphs, T> writer) {
        elements.subList(from, to).forEach(element -> writer.accept(this, element));
        int left = elements.size() - to;
        if (left > 0) {
            int at = getChildren().size();
            String count = Names.number(left);
            link(left <= NEXT ? "Show the other " + count : "Show " + NEXT + " more of " + count, () -> {
                getChildren().remove(at);
                more(elements, to, Math.min(elements.size(), to + NEXT), writer);
            });
        }
    }
}
