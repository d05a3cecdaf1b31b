package kraftaudit.gui;

import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import javafx.application.Platform;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.collections.ListChangeListener;
import javafx.geometry.Insets;
import javafx.scene.control.Button;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.Tab;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import kraftaudit.audit.answers.ComplianceRequest;
import kraftaudit.audit.facts.Locator;
import kraftaudit.audit.facts.Severity;
import kraftaudit.audit.facts.lineage.BreakWords;
import kraftaudit.audit.facts.lineage.Generations;
import kraftaudit.audit.rules.ClusterReport;
import kraftaudit.audit.verdict.answers.PartitionLeaders;
import kraftaudit.audit.verdict.compliance.Acceptable;
import kraftaudit.audit.verdict.compliance.LostChanges;
import kraftaudit.audit.views.timeline.drawing.Palette;
import kraftaudit.gui.explore.ChosenPeriod;
import kraftaudit.gui.explore.Explorer;
import kraftaudit.gui.model.Session;
import kraftaudit.gui.model.Statement;
import kraftaudit.gui.model.Work;
import kraftaudit.gui.panes.TextLogsView;
import kraftaudit.gui.selection.Verdicts;
import kraftaudit.gui.sheets.SheetHost;
import kraftaudit.gui.widgets.Action;
import kraftaudit.gui.widgets.CanvasPen;
import kraftaudit.gui.widgets.Controls;
import kraftaudit.gui.widgets.Problem;
import kraftaudit.gui.widgets.WindowServices;
import kraftaudit.replay.quorum.changes.QuorumChange;
import kraftaudit.replay.quorum.changes.QuorumChanges;

/** The tab of one capture. It shows the progress of loading, then one of the clusters or why loading failed. */
final class CaptureTab extends Tab implements SheetHost.Tab {
    private final Consumer<Action> run;
    private final BorderPane content = new BorderPane();
    private final ReadOnlyObjectWrapper<Optional<CaptureView>> view = new ReadOnlyObjectWrapper<>(Optional.empty());
    private final ComboBox<String> clusters = new ComboBox<>();
    private final KeptWork kept;
    private final Map<String, String> drafts = new HashMap<>();
    /** The work that is being loaded, until the copies turn out to be of the cluster that it is about. */
    private Optional<KeptWork.Resumed> resumed = Optional.empty();
    /** All that the user has stated, also about other copies of the cluster. */
    private List<Statement> statements = List.of();
    private List<Path> paths;
    private WindowServices services;
    private Runnable whenShown = () -> { };
    private Palette palette = Palette.LIGHT;
    private double textScale = 1;
    private Optional<Loading> loading = Optional.empty();
    private Optional<Loading.Loaded> loaded = Optional.empty();
    private Optional<Session> session = Optional.empty();
    private Optional<Locator> at = Optional.empty();
    private Optional<CaptureView.Kept> selection = Optional.empty();

    /** @param run runs the action that was chosen in a menu */
    CaptureTab(List<Path> paths, WindowServices services, Consumer<Action> run) {
        this.paths = paths;
        this.services = services;
        this.run = run;
        kept = new KeptWork(paths, services);
        setContent(content);
        clusters.setId("clusters");
        clusters.setAccessibleText("Cluster");
        clusters.getSelectionModel().selectedIndexProperty().addListener((of, old, now) -> {
            if (now.intValue() >= 0) {
                cluster(now.intValue());
            }
        });
    }

    private static String name(Path path) {
        Path last = path.toAbsolutePath().normalize().getFileName();
        return CanvasPen.printable(last == null ? path.toString() : last.toString());
    }

    @Override
    public List<Path> paths() {
        return paths;
    }

    /** The view, once there is one. */
    ReadOnlyObjectProperty<Optional<CaptureView>> view() {
        return view.getReadOnlyProperty();
    }

    boolean isLoading() {
        return loading.isPresent();
    }

    // ---- loading ----

    /** Without a session, it goes on with the work that was done on these PATHs before. */
    void open(Optional<Locator> place, Optional<Session> with) {
        resumed = with.isPresent() ? Optional.empty() : kept.saved();
        resumed.ifPresent(earlier -> {
            paths = earlier.paths();
            statements = earlier.work().statements();
            Map<String, String> reasons = new HashMap<>();
            statements.forEach(statement -> reasons.put(statement.id(), statement.reason()));
            services = earlier.reading().asking(asked(earlier.work().question(), services.verdict()).withAccepted(reasons));
        });
        load(place, with);
    }

    @Override
    public Map<String, String> drafts() {
        return drafts;
    }

    @Override
    public boolean hasWork() {
        return view.get().flatMap(this::work).isPresent();
    }

    private Optional<Work> work(CaptureView shown) {
        return loaded.flatMap(all -> kept.of(paths, services, shown.question(), statements, all));
    }

    @Override
    public List<Statement> unusedStatements() {
        return loaded.stream().flatMap(all -> statements.stream().filter(statement -> !statement.fits(all.acceptable())))
            .toList();
    }

    @Override
    public void discard(Statement unused) {
        statements = statements.stream().filter(statement -> !statement.equals(unused)).toList();
        view.get().ifPresent(shown -> kept.save(work(shown)));
    }

    @Override
    public void startOver(Runnable then) {
        kept.save(Optional.empty());
        drafts.clear();
        services.status().accept("Your period, added files and statements were dropped.");
        whenShown = then;
        loadAsGiven();
    }

    private void loadAsGiven() {
        resumed = Optional.empty();
        statements = List.of();
        paths = kept.opened();
        services = kept.given().asking(ComplianceRequest.DEFAULT);
        load(at, Optional.empty());
    }

    /** Loads the capture, then shows a place or restores a session. */
    void load(Optional<Locator> place, Optional<Session> with) {
        setText(paths.stream().map(CaptureTab::name).collect(Collectors.joining(", ")));
        at = place;
        session = with;
        loading.ifPresent(Loading::giveUp);
        forget();
        view.set(Optional.empty());
        with.ifPresent(saved -> services = services.asking(asked(saved.question(), services.verdict())));
        statements = statements.stream().map(Statement::forOtherCopies).toList();
        Loading next = new Loading(paths, services, with.isEmpty() && resumed.isEmpty(), statements);
        VBox box = next.shown("Loading " + getText(), this::cancel);
        box.setId("loading");
        content.setTop(null);
        content.setCenter(box);
        loading = Optional.of(next);
        next.setOnSucceeded(e -> ended(next, () -> show(next.getValue())));
        next.setOnFailed(e -> ended(next, () -> resumed.ifPresentOrElse(
            _ -> dropResumed("the copies could not be loaded with them"), () -> problem(next.problem()))));
        next.start();
    }

    /** The command line counts before a session. */
    private ComplianceRequest asked(Session.Question saved, ComplianceRequest given) {
        ComplianceRequest request = given.withAccepted(given.accepted().isEmpty() ? saved.accepted() : given.accepted())
            .withExpectedVoters(given.expectedVoters().isEmpty() ? saved.expectedVoters() : given.expectedVoters());
        if (given.since().isPresent() || given.until().isPresent()) {
            return request;
        }
        try {
            return new ChosenPeriod(saved.since(), saved.until()).in(request, ZoneOffset.UTC, LocalDate.now(ZoneOffset.UTC));
        } catch (IllegalArgumentException unreadable) {
            services.status().accept("The period of the session was not used: " + unreadable.getMessage());
            return request;
        }
    }

    /** Ignores a load that a later one has replaced. */
    private void ended(Loading which, Runnable then) {
        if (loading.filter(latest -> latest == which).isPresent()) {
            loading = Optional.empty();
            then.run();
        }
    }

    /** Loads the capture again and keeps the view, the selection, the pin and the notes. */
    void reload() {
        Optional<Session> current = view.get().map(v -> v.session(paths, clusters.getSelectionModel().getSelectedIndex()));
        selection = view.get().map(CaptureView::kept).or(() -> selection);
        load(Optional.empty(), current.or(() -> session));
    }

    @Override
    public WindowServices services() {
        return services;
    }

    /** Audits the capture again, with other flags for the state of its nodes. */
    void nodes(List<String> flags) {
        services = services.nodes(flags);
        reload();
    }

    /** Audits other files, or reads them in another way. The period and the statements stay. */
    @Override
    public void reload(List<Path> others, WindowServices reading, Runnable then) {
        paths = List.copyOf(others);
        services = reading;
        whenShown = () -> {
            view.get().ifPresent(shown -> kept.save(work(shown)));
            then.run();
        };
        reload();
    }

    void cancel() {
        if (loading.isPresent()) {
            loading.get().giveUp();
            loading = Optional.empty();
            problem(new Problem("Loading was cancelled", "The capture was not changed. Load it again, or close this tab.", ""));
        }
    }

    /** Stops loading and deletes unpacked archives after the tab was closed. */
    void closed() {
        loading.ifPresent(Loading::giveUp);
        loading = Optional.empty();
        forget();
    }

    private void forget() {
        view.get().ifPresent(CaptureView::close);
        loaded.ifPresent(l -> l.archives().close());
        loaded = Optional.empty();
    }

    private void problem(Problem problem) {
        Button again = Controls.button("Load again", () -> load(at, session));
        content.setTop(null);
        content.setCenter(problem.shown(again));
    }

    private void dropResumed(String why) {
        services.status().accept("Your earlier period and statements were not restored, because " + why + ".");
        loadAsGiven();
    }

    private void show(Loading.Loaded result) {
        loaded = Optional.of(result);
        if (resumed.isPresent()) {
            if (!resumed.get().isAbout(result)) {
                dropResumed("they were about other copies");
                return;
            }
            services.status().accept(resumed.get().report(!unusedStatements().isEmpty()));
            resumed = Optional.empty();
        }
        Map<String, String> needed = new HashMap<>(result.reasons());
        needed.keySet().removeIf(id -> LostChanges.unknownId(ComplianceRequest.DEFAULT.withAccepted(Map.of(id, "")),
            result.acceptable().stream().map(Acceptable::id)).isPresent());
        statements = Statement.updated(statements, needed, result.acceptable());
        services = services.of(result.answers()).asking(services.verdict().withAccepted(needed));
        if (result.clusters().isEmpty() && !result.capture().textLogs().files().isEmpty()) {
            content.setCenter(new TextLogsView(result.capture(), services));
            return;
        }
        if (result.clusters().isEmpty()) {
            problem(new Problem("No copy holds a metadata log",
                "The files found are listed by: kraft-audit audit " + paths.stream().map(Path::toString)
                .collect(Collectors.joining(" ")), ""));
            return;
        }
        List<String> names = result.choices().stream().map(Explorer::report).map(CaptureTab::named).toList();
        clusters.getSelectionModel().clearSelection();
        clusters.getItems().setAll(names);
        clusters.getSelectionModel().select(session.map(s -> SavedChoice.of(s, result)).orElse(0));
        if (result.clusters().size() > 1 || clusterIndex() > 0) {
            offerLogs();
        }
    }

    /** Shows the chooser, which also has each log that a restore or a wipe has replaced. */
    void offerLogs() {
        if (clusters.getItems().size() > 1 && view.get().isPresent()) {
            Label cluster = new Label("Cluster");
            cluster.setMinWidth(Region.USE_PREF_SIZE);
            HBox choose = Controls.row(8, cluster, clusters);
            choose.setPadding(new Insets(4, 12, 4, 12));
            content.setTop(choose);
        }
    }

    /** The name of a cluster in the chooser: how bad it is, its copies and its id. */
    private static String named(ClusterReport cluster) {
        if (cluster.analysis().generations().size() > 1) {
            return CanvasPen.printable(cluster.clusterId() + BreakWords.which(cluster.analysis()));
        }
        String copies = cluster.cluster().copies().stream().map(copy -> copy.id().name()).collect(Collectors.joining(", "));
        List<String> found = new ArrayList<>();
        if (QuorumChanges.of(cluster.analysis().quorum()).all().stream()
            .anyMatch(QuorumChange::isLost)) {
            found.add("lost voter change");
        }
        if (PartitionLeaders.of(cluster.analysis()).isMissing()) {
            found.add("partitions without leader");
        }
        for (Severity severity : Severity.values()) {
            long count = cluster.findings().stream().filter(finding -> finding.severity() == severity).count();
            if (count > 0) {
                found.add(count + " " + severity.word() + (count == 1 || severity == Severity.IRREGULAR ? "" : "s"));
            }
        }
        return CanvasPen.printable((found.isEmpty() ? "no findings" : String.join(", ", found)) + "  ·  " + copies + "  ·  "
            + (cluster.clusterId().isEmpty() ? "cluster id unknown" : cluster.clusterId()));
    }

    /** Restores the notes that were written about this cluster before, and saves every change to them. */
    private void keepNotes(CaptureView next, int index) {
        Explorer shown = loaded.orElseThrow().choices().get(index);
        String clusterId = shown.timeline().clusterId() + Generations.key(shown.analysis());
        try {
            // Notes that name no generation show in each one, until it has notes of its own.
            boolean hasOwn = !services.notes().with(List.of(), kept.opened(), clusterId).isEmpty();
            next.model().setNotes(services.notes().with(next.model().notes(), kept.opened(),
                hasOwn ? clusterId : shown.timeline().clusterId()));
        } catch (IOException unreadable) {
            services.status().accept("Earlier notes could not be read: " + unreadable.getMessage());
        }
        next.model().notes().addListener((ListChangeListener<Session.Note>) change -> {
            try {
                services.notes().write(next.session(kept.opened(), index), clusterId);
            } catch (IOException refused) {
                services.status().accept("Notes could not be saved; save the session instead (Ctrl+S): " + refused.getMessage());
            }
        });
    }

    /** The period, the expected voters and the statements stay when the user reloads the capture or chooses another cluster. */
    private void keepQuestion(CaptureView shown) {
        Verdicts verdicts = shown.exploration().verdicts();
        verdicts.shown().addListener((_, _, now) -> {
            services = services.asking(now.request());
            loaded.ifPresent(all -> statements = Statement.updated(statements, now.request().accepted(), all.acceptable()));
            kept.save(work(shown));
        });
        Runnable then = whenShown;
        whenShown = () -> { };
        if (verdicts.shown().get().request().equals(services.verdict())) {
            Platform.runLater(then);
        } else {
            verdicts.ask(services.verdict(), then, services.status());
        }
    }

    private void cluster(int index) {
        Loading.Loaded all = loaded.orElseThrow();
        view.get().ifPresent(CaptureView::close);
        int present = all.clusters().size();
        CaptureView next = index < present ? new CaptureView(all, index, paths, services, run)
            : new CaptureView(all.earlier().get(index - present), 0, paths, services, run);
        next.theme(palette);
        next.timeline().textScale(textScale);
        content.setCenter(next);
        Optional<Session> restored = session.filter(s -> SavedChoice.of(s, all) == index);
        if (restored.isPresent()) {
            next.restore(restored.get());
            selection.ifPresent(next::restore);
        } else {
            next.begin(at);
        }
        keepNotes(next, index);
        keepQuestion(next);
        selection = Optional.empty();
        session = Optional.empty();
        at = Optional.empty();
        view.set(Optional.of(next));
        // A small capture is loaded before the tab is part of the window, and until then the timeline cannot have the focus.
        next.timeline().sceneProperty().addListener(any -> Platform.runLater(next.timeline()::requestFocus));
        Platform.runLater(next.timeline()::requestFocus);
    }

    int clusterIndex() {
        return Math.max(0, clusters.getSelectionModel().getSelectedIndex());
    }

    void theme(Palette next) {
        palette = next;
        view.get().ifPresent(v -> v.theme(next));
    }

    void textScale(double scale) {
        textScale = scale;
        view.get().ifPresent(v -> v.timeline().textScale(scale));
    }
}
