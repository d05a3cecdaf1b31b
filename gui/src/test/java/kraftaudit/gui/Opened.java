package kraftaudit.gui;

import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Labeled;
import javafx.scene.control.ListView;
import javafx.scene.text.Text;
import javafx.stage.Stage;
import kraftaudit.audit.Pipe;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.print.Zone;
import kraftaudit.audit.rules.AuditReport;
import kraftaudit.audit.rules.catalogue.Rules;
import kraftaudit.audit.views.timeline.Group;
import kraftaudit.audit.views.timeline.Item;
import kraftaudit.audit.views.timeline.Kind;
import kraftaudit.audit.views.timeline.Lane;
import kraftaudit.audit.views.timeline.drawing.Layout;
import kraftaudit.gui.model.ClusterViewModel;
import kraftaudit.gui.panes.FindingsPane;
import kraftaudit.gui.widgets.Drawer;
import kraftaudit.gui.widgets.Entry;
import kraftaudit.gui.widgets.Paragraphs;
import kraftaudit.gui.widgets.RowTable;
import kraftaudit.reader.archive.ArchiveLimits;
import kraftaudit.written.Samples;
import org.testfx.util.WaitForAsyncUtils;

/** A window under test, with methods to use it and to read what it shows. They run on the thread of the window. */
final class Opened {
    private static final long PATIENCE = Long.getLong("patience", 120);

    private final Stage stage;
    private final MainWindow window;

    private Opened(Stage stage, MainWindow window) {
        this.stage = stage;
        this.window = window;
    }

    /** An empty window. Has to be called on the thread of the window. */
    static Opened empty(Stage stage, Path memory) {
        return empty(stage, memory, Rules::check, 1500, 880);
    }

    static Opened empty(Stage stage, Path memory, Function<CaptureInput, AuditReport> audit, double width, double height) {
        Zone.enter(ZoneOffset.UTC);
        MainWindow window = new MainWindow(Pipe.Settings.defaults(), List.of(), ArchiveLimits.DEFAULT, audit, memory);
        stage.setScene(new Scene(window, width, height));
        stage.show();
        return new Opened(stage, window);
    }

    MainWindow window() {
        return window;
    }

    Stage stage() {
        return stage;
    }

    // ---- doing ----

    /** Runs something on the window's thread and waits until the window has finished. */
    void run(Runnable work) {
        WaitForAsyncUtils.waitForAsyncFx(PATIENCE * 1000, work);
        settle();
    }

    <T> T get(Callable<T> question) {
        return WaitForAsyncUtils.waitForAsyncFx(PATIENCE * 1000, question);
    }

    void settle() {
        WaitForAsyncUtils.waitForFxEvents();
    }

    void until(Callable<Boolean> condition) {
        until(condition, () -> "");
    }

    /** @param said the message if the condition does not become true */
    void until(Callable<Boolean> condition, Callable<String> said) {
        try {
            WaitForAsyncUtils.waitFor(PATIENCE, TimeUnit.SECONDS, () -> get(condition));
        } catch (TimeoutException late) {
            throw new AssertionError("waited in vain: " + get(said), late);
        }
        settle();
    }

    Opened open(String... samples) {
        return open(List.of(samples).stream().map(s -> Samples.all().resolve(s)).toList());
    }

    Opened open(List<Path> paths) {
        CaptureTab tab = get(() -> window.open(paths, Optional.empty(), Optional.empty()));
        until(() -> tab.view().get().isPresent() || tab.getContent().lookup("#problem") != null);
        return this;
    }

    CaptureView view() {
        return get(() -> window.view().orElseThrow());
    }

    ClusterViewModel model() {
        return view().model();
    }

    /** Opens a page of the drawer. Hidden pages have no content. */
    Opened section(Drawer.Section section) {
        run(() -> window.view().ifPresent(view -> view.drawer().open(section)));
        return this;
    }

    // ---- asking ----

    /** The text of the page with the state at the cursor. */
    String state() {
        return section(Drawer.Section.STATE).words("state");
    }

    Node node(String id) {
        return get(() -> Optional.ofNullable(window.lookup("#" + id)).orElseThrow(() -> new AssertionError("no #" + id)));
    }

    boolean has(String id) {
        return get(() -> window.lookup("#" + id) != null);
    }

    /** All texts below a node, in the order of the scene. */
    String words(String id) {
        Node node = node(id);
        return get(() -> words(node));
    }

    /** Has to be called on the thread of the window. */
    static String words(Node node) {
        StringBuilder words = new StringBuilder();
        gather(node, words);
        return words.toString().replace(Paragraphs.HAIR_SPACE, "");
    }

    /** Waits until the texts below a node contain some words, and returns all of them. */
    String shows(String id, String wanted) {
        until(() -> window.lookup("#" + id) != null && words(window.lookup("#" + id)).contains(wanted),
            () -> wanted + " in " + words(window.lookup("#" + id)));
        return words(id);
    }

    /** All entries of the list on the left, in view or not. */
    List<Entry> entries() {
        ListView<?> list = (ListView<?>) node("findings");
        return get(() -> list.getItems().stream().map(Entry.class::cast).toList());
    }

    /** Opens every folder of that list. */
    void unfold() {
        FindingsPane pane = view().findings();
        entries().stream().filter(entry -> entry instanceof Entry.Folder folder && !folder.open())
            .forEach(folder -> run(() -> pane.activate(folder)));
    }

    /** Follows the link below a node whose text begins with some words. */
    void follow(String id, String beginning) {
        shows(id, beginning);
        run(() -> window.lookup("#" + id).lookupAll(".hyperlink").stream().map(Hyperlink.class::cast)
            .filter(link -> words(link).startsWith(beginning)).findFirst().orElseThrow().fire());
    }

    /** The rows of a table, once they answer the last question and meet a condition. */
    <T> List<T> rows(RowTable<T> table, Predicate<List<T>> ready) {
        until(() -> table.isCurrent() && ready.test(table.table().getItems()),
            () -> table.table().getItems().size() + " rows: " + words(table));
        return get(() -> List.copyOf(table.table().getItems()));
    }

    private static void gather(Node node, StringBuilder words) {
        if (node instanceof Labeled labeled && labeled.getText() != null) {
            words.append(labeled.getText()).append('\n');
        } else if (node instanceof Text text && !(node.getParent() instanceof Labeled)) {
            words.append(text.getText()).append('\n');
        }
        if (node instanceof javafx.scene.Parent parent) {
            parent.getChildrenUnmodifiable().forEach(child -> gather(child, words));
        }
    }

    Lane lane(String name) {
        return model().whole().lanes().stream().filter(l -> l.name().equals(name)).findFirst().orElseThrow();
    }

    /** The findings of all branches by offset. */
    List<Item> findings() {
        return model().whole().lanes().stream().filter(l -> l.name().equals("findings")).flatMap(l -> l.items().stream())
            .toList();
    }

    Item item(String lane, Kind kind) {
        return lane(lane).items().stream().filter(i -> i.kind() == kind).findFirst().orElseThrow();
    }

    /** Opens groups of lanes, with all the rows that another one stands for. */
    Opened unfold(Group... groups) {
        ClusterViewModel model = model();
        Set<String> folded = new HashSet<>(Layout.Choice.DEFAULT.folded());
        Stream.of(groups).map(Group::name).forEach(folded::remove);
        run(() -> model.choice().set(new Layout.Choice(List.of(), List.of(), folded, Set.of())));
        return this;
    }
}
