package kraftaudit.gui;

import atlantafx.base.theme.PrimerDark;
import atlantafx.base.theme.PrimerLight;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javafx.application.Application;
import javafx.application.Platform;
import javafx.collections.ListChangeListener;
import javafx.css.PseudoClass;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.Tab;
import javafx.scene.control.TabPane;
import javafx.scene.input.DragEvent;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseEvent;
import javafx.scene.input.TransferMode;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import javafx.stage.DirectoryChooser;
import javafx.stage.FileChooser;
import javafx.stage.Window;
import kraftaudit.audit.Pipe;
import kraftaudit.audit.answers.ComplianceRequest;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.facts.Locator;
import kraftaudit.audit.print.Zone;
import kraftaudit.audit.rules.AuditReport;
import kraftaudit.audit.views.timeline.Axis;
import kraftaudit.audit.views.timeline.drawing.Palette;
import kraftaudit.gui.exports.CaseFolder;
import kraftaudit.gui.exports.Export;
import kraftaudit.gui.model.KeptNotes;
import kraftaudit.gui.model.Output;
import kraftaudit.gui.model.Remembered;
import kraftaudit.gui.model.Session;
import kraftaudit.gui.sheets.CaseSheet;
import kraftaudit.gui.sheets.ComplianceSheet;
import kraftaudit.gui.sheets.FolderSheet;
import kraftaudit.gui.sheets.Help;
import kraftaudit.gui.sheets.PeriodSheet;
import kraftaudit.gui.sheets.SheetHost;
import kraftaudit.gui.widgets.Controls;
import kraftaudit.gui.widgets.Problem;
import kraftaudit.gui.widgets.Sheets;
import kraftaudit.gui.widgets.WindowServices;
import kraftaudit.reader.archive.ArchiveLimits;
import kraftaudit.reader.threads.SecondThread;

/** The content of the window: the tool bar, a tab for each capture, the status line, and sheets on top. */
final class MainWindow extends StackPane implements SheetHost.Window {
    /** Set on the tabs while there is only one. The title of the window names it, which saves a line. */
    private static final PseudoClass SINGLE = PseudoClass.getPseudoClass("single");
    private final WindowServices services;
    private final Sheets sheets = new Sheets();
    private final Path memory;
    private final Executor background = worker("look up");
    private final Executor queries = worker("query");
    private final BorderPane root = new BorderPane();
    private final TabPane tabs = new TabPane();
    private final Label status = Controls.label("", "status");
    private final ToolBarPane tools;
    private Remembered remembered;
    private Palette palette;

    /** See {@link WindowServices}. */
    MainWindow(Pipe.Settings settings, List<String> options, ArchiveLimits limits, Function<CaptureInput, AuditReport> audit,
               Path memory) {
        this.memory = memory;
        services = new WindowServices(settings, options, limits, audit, new KeptNotes(memory.resolveSibling("notes")), sheets,
            status::setText, (name, content) -> save(name, file -> write(file, content)), background, queries,
            ComplianceRequest.DEFAULT, false);
        remembered = Remembered.read(memory);
        palette = remembered.dark() ? Palette.DARK : Palette.LIGHT;
        tools = new ToolBarPane(this, queries);
        getStylesheets().add(MainWindow.class.getResource("window.css").toExternalForm());
        getStyleClass().add("window");
        tabs.setId("captures");
        tabs.setAccessibleText("Captures");
        tabs.setTabClosingPolicy(TabPane.TabClosingPolicy.ALL_TABS);
        tabs.getSelectionModel().selectedItemProperty().addListener((of, old, now) -> {
            tools.follow(view());
            status.setText("");
        });
        tabs.getTabs().addListener((ListChangeListener<Tab>) change -> {
            while (change.next()) {
                change.getRemoved().forEach(tab -> ((CaptureTab) tab).closed());
            }
            tabs.pseudoClassStateChanged(SINGLE, tabs.getTabs().size() == 1);
            root.setCenter(tabs.getTabs().isEmpty() ? Welcome.of(this) : tabs);
        });
        status.setId("status");
        status.setMaxWidth(Double.MAX_VALUE);
        status.setWrapText(true);
        status.visibleProperty().bind(status.textProperty().isNotEmpty());
        status.managedProperty().bind(status.visibleProperty());
        root.setTop(tools);
        root.setCenter(Welcome.of(this));
        root.setBottom(status);
        getChildren().addAll(root, sheets.pane());
        setOnDragOver(e -> {
            if (e.getDragboard().hasFiles()) {
                e.acceptTransferModes(TransferMode.COPY);
            }
        });
        setOnDragDropped(this::dropped);
        addEventFilter(KeyEvent.KEY_PRESSED, e -> pseudoClassStateChanged(Controls.KEYS, true));
        addEventFilter(MouseEvent.MOUSE_PRESSED, e -> pseudoClassStateChanged(Controls.KEYS, false));
        addEventFilter(KeyEvent.KEY_PRESSED, new Keyboard(this)::press);
        applyTheme();
        applyTextScale();
    }

    /** Runs work in order on one thread, with times in the zone of the window. */
    private static Executor worker(String name) {
        ExecutorService thread = Executors.newSingleThreadExecutor(SecondThread.daemons(name));
        return work -> {
            ZoneId zone = Zone.current();
            thread.execute(() -> {
                Zone.enter(zone);
                work.run();
            });
        };
    }

    // ---- opening ----

    /** Opens a capture in a tab of its own. */
    CaptureTab open(List<Path> paths, Optional<Locator> at, Optional<Session> session) {
        return open(paths, at, session, ComplianceRequest.DEFAULT);
    }

    CaptureTab open(List<Path> paths, Optional<Locator> at, Optional<Session> session, ComplianceRequest verdict) {
        CaptureTab tab = new CaptureTab(paths, services.asking(verdict), action -> Actions.run(action, this));
        tab.theme(palette);
        tab.textScale(remembered.textScale());
        tab.view().addListener((of, old, now) -> tools.follow(view()));
        tabs.getTabs().add(tab);
        tabs.getSelectionModel().select(tab);
        remember(remembered.opened(paths));
        tab.open(at, session);
        return tab;
    }

    /** Opens a session file and the captures that it names. */
    void openSession(Path file) {
        session(Optional.of(file)).ifPresent(session -> open(session.paths(), Optional.empty(), Optional.of(session)));
    }

    /** Reads a session file. If that fails, a sheet says why and the window goes on without it. */
    Optional<Session> session(Optional<Path> file) {
        try {
            return file.isPresent() ? Optional.of(Session.read(file.get())) : Optional.empty();
        } catch (IOException refused) {
            tell(new Problem("The session could not be opened", refused.getMessage()
                + ".\nA session is a file that this window saved with Ctrl+S; the capture itself opens with Ctrl+O.", ""));
            return Optional.empty();
        }
    }

    void openFolder() {
        chooseFolder(folder -> open(List.of(folder), Optional.empty(), Optional.empty()));
    }

    @Override
    public void chooseFolder(Consumer<Path> chosen) {
        if (System.getProperty("os.name").equals("Linux")) {
            new FolderSheet(sheets, chosen).show(lastFolder().map(File::toPath).orElse(Path.of("")));
            return;
        }
        DirectoryChooser chooser = new DirectoryChooser();
        chooser.setTitle("Choose a folder");
        lastFolder().ifPresent(chooser::setInitialDirectory);
        Optional.ofNullable(chooser.showDialog(window())).map(File::toPath).ifPresent(chosen);
    }

    void openFiles() {
        Optional.of(chooseFiles()).filter(files -> !files.isEmpty())
            .ifPresent(files -> open(files, Optional.empty(), Optional.empty()));
    }

    /** Empty if the user cancels. */
    @Override
    public List<Path> chooseFiles() {
        FileChooser chooser = new FileChooser();
        chooser.setTitle("Open segments, checkpoints, text logs or archives");
        lastFolder().ifPresent(chooser::setInitialDirectory);
        return Stream.ofNullable(chooser.showOpenMultipleDialog(window())).flatMap(List::stream).map(File::toPath).toList();
    }

    void openSession() {
        FileChooser chooser = new FileChooser();
        chooser.setTitle("Open a session");
        Optional.ofNullable(chooser.showOpenDialog(window())).ifPresent(file -> openSession(file.toPath()));
    }

    /** The folder that the capture opened last is in. */
    private Optional<File> lastFolder() {
        return remembered.recent().stream().flatMap(List::stream).findFirst().map(Path::getParent).map(Path::toFile)
            .filter(File::isDirectory);
    }

    private void dropped(DragEvent e) {
        e.setDropCompleted(dropped(e.getDragboard().getFiles()));
        e.consume();
    }

    /** Opens dropped files and folders in one tab, or a dropped session file. Returns whether anything was dropped. */
    boolean dropped(List<File> files) {
        if (files.size() == 1 && Session.isSession(files.get(0).toPath())) {
            openSession(files.get(0).toPath());
        } else if (!files.isEmpty()) {
            open(files.stream().map(File::toPath).toList(), Optional.empty(), Optional.empty());
        }
        return !files.isEmpty();
    }

    private Window window() {
        return getScene().getWindow();
    }

    // ---- what is open ----

    Optional<CaptureTab> tab() {
        return Optional.ofNullable((CaptureTab) tabs.getSelectionModel().getSelectedItem());
    }

    Optional<CaptureView> view() {
        return tab().flatMap(t -> t.view().get());
    }

    @Override
    public Remembered remembered() {
        return remembered;
    }

    @Override
    public void remember(Remembered now) {
        remembered = now;
        remembered.write(memory);
        tools.recent(now.recent());
    }

    void reload() {
        tab().ifPresent(CaptureTab::reload);
    }

    // ---- saving ----

    /** Asks for a name and writes an export there. */
    void export(Export export) {
        view().ifPresent(view -> save((export == Export.HTML ? "post-mortem." : "timeline.") + export.extension(), file ->
            export(export, file)));
    }

    /** Writes an export. */
    void export(Export export, Path file) {
        view().ifPresent(view -> write(file, export.of(view, palette)));
    }

    /** The sheet for a case folder of what is open. */
    Optional<CaseSheet> caseSheet() {
        return tab().flatMap(tab -> view().map(view -> new CaseSheet(this, tab, view)));
    }

    @Override
    public void exportCase(CaseFolder.Content content) {
        caseSheet().ifPresent(sheet -> sheet.show(content));
    }

    void choosePeriod() {
        view().ifPresent(view -> new PeriodSheet(view.exploration(), sheets, sheets::close).show());
    }

    @Override
    public void showVerdict() {
        tab().ifPresent(tab -> view().ifPresent(view -> new ComplianceSheet(this, tab, view).show()));
    }

    /** Asks for a name and writes the session there. */
    void saveSession() {
        view().ifPresent(view -> save("session.json", this::saveSession));
    }

    /** Writes the session. */
    void saveSession(Path file) {
        tab().ifPresent(tab -> view().ifPresent(
            view -> write(file, view.session(tab.paths().stream().map(p -> p.toAbsolutePath().normalize()).toList(),
            tab.clusterIndex()).toJson())));
    }

    private void save(String name, Consumer<Path> write) {
        FileChooser chooser = new FileChooser();
        chooser.setTitle("Save");
        chooser.setInitialFileName(name);
        Optional.ofNullable(chooser.showSaveDialog(window())).ifPresent(file -> write.accept(file.toPath()));
    }

    /** Makes the content outside of the window's thread. */
    void write(Path file, Supplier<byte[]> content) {
        background.execute(() -> {
            byte[] made = content.get();
            Platform.runLater(() -> write(file, made));
        });
    }

    private void write(Path file, byte[] content) {
        try {
            Output.write(file, content, tab().map(CaptureTab::paths).orElse(List.of()));
            status.setText("Saved " + file);
        } catch (IOException refused) {
            tell(new Problem("Nothing was written", refused.getMessage() + ".\nSave it again under another name.", ""));
        }
    }

    /** Shows a problem on a sheet; what is open stays open. */
    @Override
    public void tell(Problem problem) {
        Button close = Controls.button("Close", sheets::close);
        close.setDefaultButton(true);
        close.setCancelButton(true);
        VBox sheet = problem.shown(close);
        sheet.setId("told");
        sheets.show(sheet, close);
    }

    // ---- looks ----

    /** Shows times in a zone. The sentences of the audit contain times, so every capture is loaded again. */
    void zone(ZoneId zone) {
        if (!zone.equals(Zone.current())) {
            Zone.enter(zone);
            tabs.getTabs().forEach(tab -> ((CaptureTab) tab).reload());
            tools.follow(view());
        }
    }

    Palette palette() {
        return palette;
    }

    void theme(Palette next) {
        palette = next;
        applyTheme();
        remember(remembered.looking(next == Palette.DARK, remembered.textScale()));
    }

    private void applyTheme() {
        Application.setUserAgentStylesheet(palette == Palette.DARK ? new PrimerDark().getUserAgentStylesheet()
            : new PrimerLight().getUserAgentStylesheet());
        getStyleClass().removeAll("light", "dark");
        getStyleClass().add(palette == Palette.DARK ? "dark" : "light");
        tabs.getTabs().forEach(tab -> ((CaptureTab) tab).theme(palette));
    }

    /** Scales text and everything around it; 1 is the usual size. */
    void textScale(double scale) {
        remember(remembered.looking(remembered.dark(), scale));
        applyTextScale();
    }

    private void applyTextScale() {
        setStyle(String.format(Locale.ROOT, "-fx-font-size: %.1fpx;", 13 * remembered.textScale()));
        tabs.getTabs().forEach(tab -> ((CaptureTab) tab).textScale(remembered.textScale()));
    }

    // ---- help ----

    void showHelp() {
        Help.show(sheets, palette);
    }

    @Override
    public Sheets sheets() {
        return sheets;
    }

    // ---- tabs ----

    void closeTab() {
        tab().ifPresent(tabs.getTabs()::remove);
    }

    void nextTab(int by) {
        if (!tabs.getTabs().isEmpty()) {
            tabs.getSelectionModel().select(Math.floorMod(tabs.getSelectionModel().getSelectedIndex() + by,
                tabs.getTabs().size()));
        }
    }

    /** Moves the keyboard focus back to the timeline, for example after a search. */
    void toTimeline() {
        view().ifPresent(view -> view.timeline().requestFocus());
    }

    void axis(Axis axis) {
        view().ifPresent(view -> view.model().axis(axis));
    }

    ToolBarPane tools() {
        return tools;
    }

    TabPane tabs() {
        return tabs;
    }
}
