package kraftaudit.gui;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import javafx.application.Platform;
import javafx.beans.value.ChangeListener;
import javafx.scene.control.Button;
import javafx.scene.control.CheckMenuItem;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.SeparatorMenuItem;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.ToggleGroup;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.StackPane;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.views.timeline.Axis;
import kraftaudit.audit.views.timeline.Group;
import kraftaudit.audit.views.timeline.Kind;
import kraftaudit.audit.views.timeline.drawing.Row;
import kraftaudit.audit.views.timeline.drawing.Viewport;
import kraftaudit.gui.exports.CaseFolder;
import kraftaudit.gui.exports.Export;
import kraftaudit.gui.model.ClusterViewModel;
import kraftaudit.gui.model.Filter;
import kraftaudit.gui.model.LaneOrder;
import kraftaudit.gui.widgets.Action;
import kraftaudit.gui.widgets.CanvasPen;
import kraftaudit.gui.widgets.Controls;
import kraftaudit.gui.widgets.Icons;
import kraftaudit.replay.Status;
import org.kordamp.ikonli.feather.Feather;

/**
 * The tool bar for the capture in the selected tab. It wraps in a narrow window. JavaFX's own ToolBar would overflow into a menu,
 * which can stop the layout of the whole window.
 */
final class ToolBarPane extends StackPane {
    private final MainWindow window;
    private final MenuButton open = Icons.button(new MenuButton(), Feather.FOLDER, "Open a capture");
    private final Menu recent = new Menu("Recent");
    private final Button reload = button(Action.RELOAD, Feather.REFRESH_CW);
    private final Button back = button(Action.BACK, Feather.ARROW_LEFT);
    private final Button forward = button(Action.FORWARD, Feather.ARROW_RIGHT);
    private final Button fit = button(Action.EVERYTHING, Feather.MAXIMIZE);
    private final ToggleButton byOffset = new ToggleButton("High watermark");
    private final ToggleButton byTime = new ToggleButton("Time");
    private final ToggleGroup axis = new ToggleGroup();
    private final MenuButton filter = Icons.button(new MenuButton("Filter"), Feather.FILTER,
        "Filter findings, commit statuses and voters");
    private final MenuButton lanes = Icons.button(new MenuButton("Lanes"), Feather.LAYERS, "Show or hide lanes");
    private final MenuButton export = Icons.button(new MenuButton("Export"), Feather.DOWNLOAD,
        "Export the view or the selection, or save the session (Ctrl+E)");
    private final Button theme = button(Action.THEME, Feather.MOON);
    private final Button help = button(Action.HELP, Feather.HELP_CIRCLE);
    private final SearchField search;
    private final ZoneMenu zone;
    private final StoppedSwitch stopped = new StoppedSwitch();
    private Optional<CaptureView> followed = Optional.empty();
    private final ChangeListener<Viewport> axisFollows = (of, old, now) ->
        axis.selectToggle(now.axis() == Axis.OFFSET ? byOffset : byTime);
    private final ChangeListener<Object> lanesFollow = (of, old, now) -> laneMenu();

    ToolBarPane(MainWindow window, Executor background) {
        this.window = window;
        search = new SearchField(() -> followed, this::found,
            window::toTimeline, background);
        zone = new ZoneMenu(window);
        open.getItems().setAll(List.of(item(Action.OPEN_FOLDER, "open-folder"), item(Action.OPEN_FILES, "open-files"),
            item(Action.OPEN_SESSION, "open-session"), recent));
        recent(window.remembered() == null ? List.of() : window.remembered().recent());
        byOffset.setId("by-offset");
        byTime.setId("by-time");
        byOffset.setAccessibleText("Axis by high watermark (T)");
        byTime.setAccessibleText("Axis by time (T)");
        byOffset.setToggleGroup(axis);
        byTime.setToggleGroup(axis);
        byOffset.getStyleClass().add("left-pill");
        byTime.getStyleClass().add("right-pill");
        byOffset.setOnAction(e -> choose(Axis.OFFSET));
        byTime.setOnAction(e -> choose(Axis.TIME));
        open.setId("open");
        filter.setId("filter");
        lanes.setId("lanes");
        export.setId("export");
        theme.setId("theme");
        export.getItems().setAll(java.util.stream.Stream.of(Export.values())
            .map(x -> item(x.words() + " …", "export-" + x.extension(), () -> window.export(x))).toList());
        export.getItems().add(item("The compliance report for the period …", "export-check",
            () -> window.exportCase(CaseFolder.Content.CHECK)));
        export.getItems().add(item("The whole audit of the period, as a case folder …", "export-case",
            () -> window.exportCase(CaseFolder.Content.AUDIT)));
        export.getItems().add(new SeparatorMenuItem());
        export.getItems().add(item(Action.SAVE, "save-session"));
        FlowPane controls = new FlowPane(open, reload, back, forward, fit, new HBox(byOffset, byTime), search, stopped, zone,
            filter, lanes, export, theme, help);
        controls.getStyleClass().add("container");
        getStyleClass().add("tool-bar");
        getChildren().add(controls);
        follow(Optional.empty());
    }

    private Button button(Action action, Feather icon) {
        return Controls.flat(icon, action.title(), () -> Actions.run(action, window));
    }

    private MenuItem item(Action action, String id) {
        return item(action.title(), id, () -> Actions.run(action, window));
    }

    private static MenuItem item(String text, String id, Runnable action) {
        MenuItem item = Controls.item(text, action);
        item.setId(id);
        return item;
    }

    static String names(List<Path> paths) {
        return CanvasPen.printable(paths.stream().map(Path::toString).collect(Collectors.joining(", ")));
    }

    void recent(List<List<Path>> all) {
        recent.getItems().setAll(all.stream()
            .map(paths -> item(names(paths), null, () -> window.open(paths, Optional.empty(), Optional.empty()))).toList());
        recent.setDisable(all.isEmpty());
    }

    private void choose(Axis to) {
        window.axis(to);
        followed.ifPresent(view -> axisFollows.changed(null, null, view.model().viewport().get()));
        window.toTimeline();
    }

    /** Shows the state of the selected capture, if one is loaded. */
    void follow(Optional<CaptureView> view) {
        followed.ifPresent(old -> {
            old.model().viewport().removeListener(axisFollows);
            old.model().choice().removeListener(lanesFollow);
        });
        followed = view;
        zone.follow(view);
        stopped.follow(window.tab());
        boolean none = view.isEmpty();
        List.of(fit, byOffset, byTime, search, filter, lanes, export).forEach(control -> control.setDisable(none));
        reload.setDisable(window.tab().isEmpty());
        back.disableProperty().unbind();
        forward.disableProperty().unbind();
        if (none) {
            back.setDisable(true);
            forward.setDisable(true);
            return;
        }
        ClusterViewModel model = view.get().model();
        back.disableProperty().bind(model.hasBack().not());
        forward.disableProperty().bind(model.hasForward().not());
        model.viewport().addListener(axisFollows);
        model.choice().addListener(lanesFollow);
        byTime.setDisable(!model.whole().hasTimes());
        axisFollows.changed(null, null, model.viewport().get());
        filterMenu();
        laneMenu();
    }

    void search() {
        if (!search.isDisabled()) {
            // Later, so that the character of the key does not end up in the field.
            Platform.runLater(() -> {
                search.requestFocus();
                search.selectAll();
            });
        }
    }

    private void found(Hit hit) {
        followed.ifPresent(view -> {
            hit.show().accept(view);
            window.toTimeline();
        });
    }

    void showExports() {
        export.show();
    }

    // ---- menus that depend on the capture ----

    private void filterMenu() {
        ClusterViewModel model = followed.orElseThrow().model();
        filter.getItems().clear();
        filter.getItems().add(item("By topic, partition, broker or principal … (/)", "by-scope", this::search));
        filter.getItems().add(heading("Findings"));
        for (Kind kind : List.of(Kind.VIOLATION, Kind.IRREGULAR, Kind.NOTE)) {
            filter.getItems().add(check(severity(kind), model.filter().get().severities().contains(kind),
                on -> model.filter().set(model.filter().get().with(kind, on))));
        }
        filter.getItems().add(heading("Commit status"));
        for (Status status : Status.values()) {
            filter.getItems().add(check(Names.status(status), model.filter().get().statuses().contains(status),
                on -> model.filter().set(model.filter().get().with(status, on))));
        }
        List<Integer> voters = Row.of(model.whole()).stream().flatMap(row -> row.voter().stream().boxed()).distinct().sorted()
            .toList();
        if (!voters.isEmpty()) {
            filter.getItems().add(heading("Controllers"));
        }
        for (int voter : voters) {
            filter.getItems().add(check(followed.orElseThrow().exploration().explorer().names().of(voter),
                !model.filter().get().without().contains(voter),
                on -> model.filter().set(model.filter().get().with(voter, on))));
        }
        filter.getItems().addAll(new SeparatorMenuItem(), item("Show everything", "no-filter", () -> {
            model.filter().set(Filter.ALL);
            Actions.run(Action.WHOLE_CLUSTER, window);
            filterMenu();
        }));
    }

    private static String severity(Kind kind) {
        return switch (kind) {
            case VIOLATION -> "violation of safety";
            case IRREGULAR -> "other problem";
            default -> kind.words();
        };
    }

    private void laneMenu() {
        ClusterViewModel model = followed.orElseThrow().model();
        LaneOrder order = new LaneOrder(model);
        lanes.getItems().clear();
        Group group = null;
        for (Row row : model.rows().stream().filter(any -> !model.isAnswer(any)).toList()) {
            if (row.group() != group) {
                lanes.getItems().add(heading(row.group().title()));
            }
            group = row.group();
            lanes.getItems().add(check(row.title() + (row.name().equals(row.title()) ? "" : "  " + row.detail()),
                !order.isHidden(row),
                on -> order.hide(row, !on)));
        }
        lanes.getItems().add(new SeparatorMenuItem());
        lanes.getItems().add(item(Action.ALL_LANES, "all-lanes"));
    }

    private static MenuItem heading(String words) {
        MenuItem heading = new MenuItem(words);
        heading.setDisable(true);
        heading.getStyleClass().add("menu-heading");
        return heading;
    }

    private static CheckMenuItem check(String words, boolean on, Consumer<Boolean> switched) {
        CheckMenuItem item = new CheckMenuItem(words);
        item.setMnemonicParsing(false);
        item.setSelected(on);
        item.selectedProperty().addListener((of, old, now) -> switched.accept(now));
        return item;
    }

    SearchField searchField() {
        return search;
    }
}
