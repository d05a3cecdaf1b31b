package kraftaudit.gui;

import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javafx.geometry.Orientation;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.SplitPane;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import kraftaudit.audit.facts.Locator;
import kraftaudit.audit.facts.Lookup;
import kraftaudit.audit.facts.copies.Recovering;
import kraftaudit.audit.rules.AuditReport;
import kraftaudit.audit.rules.ClusterReport;
import kraftaudit.audit.rules.Rule;
import kraftaudit.audit.verdict.answers.Answers;
import kraftaudit.audit.verdict.answers.ClusterAnswers;
import kraftaudit.audit.verdict.answers.NextCommand;
import kraftaudit.audit.verdict.diagnosis.Triage;
import kraftaudit.audit.views.audit.RulesReport;
import kraftaudit.audit.views.timeline.Item;
import kraftaudit.audit.views.timeline.drawing.Palette;
import kraftaudit.gui.explore.Brief;
import kraftaudit.gui.explore.ChosenPeriod;
import kraftaudit.gui.explore.Explorer;
import kraftaudit.gui.explore.PeriodVerdict;
import kraftaudit.gui.explore.Scope;
import kraftaudit.gui.explore.Stories;
import kraftaudit.gui.explore.Story;
import kraftaudit.gui.exports.Exported;
import kraftaudit.gui.lanes.CursorStrip;
import kraftaudit.gui.lanes.Gestures;
import kraftaudit.gui.lanes.HoverCard;
import kraftaudit.gui.lanes.Legend;
import kraftaudit.gui.lanes.OverviewStrip;
import kraftaudit.gui.lanes.TimelinePane;
import kraftaudit.gui.lanes.VoterSteps;
import kraftaudit.gui.model.ClusterViewModel;
import kraftaudit.gui.model.Filter;
import kraftaudit.gui.model.Session;
import kraftaudit.gui.panes.AccessTable;
import kraftaudit.gui.panes.ChronologyTable;
import kraftaudit.gui.panes.CopiesTable;
import kraftaudit.gui.panes.DetailPane;
import kraftaudit.gui.panes.FindingsPane;
import kraftaudit.gui.panes.LinesAtCursor;
import kraftaudit.gui.panes.MetadataPane;
import kraftaudit.gui.panes.ProofsPane;
import kraftaudit.gui.panes.StatePane;
import kraftaudit.gui.panes.StorySummary;
import kraftaudit.gui.panes.Summaries;
import kraftaudit.gui.panes.SummaryPane;
import kraftaudit.gui.panes.Tables;
import kraftaudit.gui.panes.VotersTable;
import kraftaudit.gui.selection.Entries;
import kraftaudit.gui.selection.Exploration;
import kraftaudit.gui.selection.Verdicts;
import kraftaudit.gui.sheets.MomentActions;
import kraftaudit.gui.sheets.SheetHost;
import kraftaudit.gui.widgets.Action;
import kraftaudit.gui.widgets.CanvasPen;
import kraftaudit.gui.widgets.Controls;
import kraftaudit.gui.widgets.Drawer;
import kraftaudit.gui.widgets.FactGrid;
import kraftaudit.gui.widgets.Icons;
import kraftaudit.gui.widgets.Links;
import kraftaudit.gui.widgets.Markdown;
import kraftaudit.gui.widgets.Paragraphs;
import kraftaudit.gui.widgets.ProportionalSplit;
import kraftaudit.gui.widgets.Sheets;
import kraftaudit.gui.widgets.WindowServices;
import kraftaudit.replay.textlog.LogLine;
import org.kordamp.ikonli.feather.Feather;

/** The view of one cluster: the diagnoses and the details on the left, the timeline and the tables on the right. */
final class CaptureView extends BorderPane implements Links, SheetHost.View, Exported {
    /** The part of the right side that the timeline takes: usually, and while the tables are large. */
    private static final double TIMELINE = 0.68;
    private static final double SMALL_TIMELINE = 0.2;
    /** The pixels that the timeline uses besides its lanes: for the overview, the ruler, the legend and two more rows. */
    private static final double AROUND_LANES = 120;
    /** The pixels that both answers of a split need, with a few rows of the table below them. */
    private static final double TABLES_IN_SPLIT = 222;
    /** The part of the width for the diagnoses. On a small display, it leaves more than half of the window to the lanes. */
    private static final double DIAGNOSES = 0.23;

    private final AuditReport report;
    private final Triage triage;
    private final String lead;
    private final ClusterViewModel model;
    private final Exploration exploration;
    private final TimelinePane timeline;
    private final Gestures gestures;
    private final OverviewStrip overview;
    private final VoterSteps voterSteps;
    private final Legend legend;
    private final FindingsPane findings;
    private final StorySummary stories;
    private final SummaryPane summary;
    private final Tables tables;
    private final LinesAtCursor lines;
    private final Drawer drawer;
    private final ProportionalSplit right;
    private final RecordFinder records;
    private final WindowServices services;
    private final MomentActions actions;
    private final Consumer<Action> run;

    /**
     * @param index which of the clusters
     * @param run   runs the action that was chosen in a menu
     */
    CaptureView(Loading.Loaded loaded, int index, List<Path> paths, WindowServices services, Consumer<Action> run) {
        this.services = services;
        this.run = run;
        AuditReport whole = loaded.report();
        Answers answers = loaded.answers();
        triage = answers.triage();
        lead = FactGrid.unmarked(answers.lead());
        ClusterAnswers ofCluster = answers.clusters().get(index);
        Explorer explorer = loaded.clusters().get(index);
        ClusterReport cluster = explorer.report();
        model = new ClusterViewModel(cluster, explorer.timeline());
        actions = new MomentActions(explorer, model, services);
        exploration = new Exploration(explorer, model, services.queries(), new Verdicts(explorer, services.background()));
        report = new AuditReport(whole.capture(), whole.profile(), List.of(cluster), whole.shared(), whole.files());
        Lookup lookup = new Lookup(services.settings().withJarsOf(explorer.analysis().schemas(), whole.profile()));
        records = RecordFinder.of(explorer, model, lookup, services.background());
        timeline = new TimelinePane(model, new HoverCard(exploration));
        timeline.setId("timeline");
        gestures = new Gestures(timeline, run);
        overview = new OverviewStrip(model, timeline);
        overview.setId("overview");
        legend = new Legend(model);
        findings = new FindingsPane(new Entries(report, answers, exploration), gestures::fillWithSelection);
        String typed = NextCommand.paths(paths.stream().map(path -> path.toAbsolutePath().normalize()).toList(),
            services.options());
        stories = new StorySummary(exploration, triage, answers.nodeFacts(), typed, this);
        // The tables listen first, so that another thread finds their rows while this one writes the details.
        tables = new Tables(exploration, services, this);
        summary = new SummaryPane(new Summaries(exploration, answers, ofCluster, stories, this), exploration);
        lines = new LinesAtCursor(exploration, () -> drawer().open(Drawer.Section.LINES));
        Button describe = button(Feather.TERMINAL, Action.DESCRIBE, run);
        describe.setText("Describe quorum");
        describe.setMinWidth(USE_PREF_SIZE);
        drawer = new Drawer(new CursorStrip(exploration, describe,
            button(Feather.EDIT_3, Action.NOTE, run), button(Feather.MAP_PIN, Action.PIN, run),
            button(Feather.CHEVRONS_UP, Action.ENLARGE, run)), pages(ofCluster));
        records.followSelection();
        new TableChoice(exploration, drawer).followSelection();

        voterSteps = new VoterSteps(model, this::show);
        // The name of a scope stands in the same place.
        voterSteps.visibleProperty().bind(exploration.scope().isEqualTo(Scope.ALL));
        StackPane top = new StackPane(overview, voterSteps, scopeButton());
        top.setAlignment(Pos.CENTER_LEFT);
        VBox picture = new VBox(top, timeline, legend);
        VBox.setVgrow(timeline, Priority.ALWAYS);
        picture.setMinSize(0, 0);
        timeline.setMinSize(0, 0);
        right = new ProportionalSplit(Orientation.VERTICAL, TIMELINE, picture, drawer);
        boolean hasTwoAnswers = cluster.cluster().conflict();
        right.limitFirst(height -> Math.max(height / 2, Math.min(height - (hasTwoAnswers ? TABLES_IN_SPLIT : 0),
            (model.layout().get().height() + AROUND_LANES) * timeline.textScale())));
        SplitPane left = new ProportionalSplit(Orientation.VERTICAL, triage.diagnoses().size() > 1 ? 0.4 : 0.34, findings,
            summary);
        setTop(new VerdictBanner(answers, ofCluster, exploration, cluster.cluster().branches().size() > 1
            || Recovering.recovery(cluster.cluster()).ranking().stream().anyMatch(copy -> copy.lacksProven() > 0),
            new VerdictButtons(exploration.verdicts(), run)));
        // Otherwise each parent would measure the text of the banner again, in every layout.
        setMinSize(0, 0);
        setCenter(new ProportionalSplit(Orientation.HORIZONTAL, DIAGNOSES, left, right));
        exploration.readChanges();
    }

    private Map<Drawer.Section, Region> pages(ClusterAnswers answers) {
        Map<Drawer.Section, Region> pages = new EnumMap<>(Drawer.Section.class);
        pages.put(Drawer.Section.CHRONOLOGY, ChronologyTable.of(exploration, services, this));
        pages.put(Drawer.Section.VOTERS, VotersTable.of(exploration, services));
        pages.put(Drawer.Section.LINES, lines.page());
        pages.put(Drawer.Section.PARTITIONS, tables.partitions());
        pages.put(Drawer.Section.CHANGES, tables.changes());
        pages.put(Drawer.Section.LOGS, tables.logs());
        pages.put(Drawer.Section.COPIES, CopiesTable.of(exploration, answers.recoverFrom(), services));
        pages.put(Drawer.Section.ACCESS, AccessTable.of(exploration, services));
        pages.put(Drawer.Section.STATE, new StatePane(exploration, offset -> {
            exploration.tell(Story.after(offset));
            drawer.open(Drawer.Section.PARTITIONS);
        }));
        pages.put(Drawer.Section.METADATA, new MetadataPane(exploration, services.background()));
        pages.put(Drawer.Section.RECORD, records.details());
        pages.put(Drawer.Section.WHY, new ProofsPane(model, this::showRecord));
        return pages;
    }

    /** Names the scope above the names of the lanes. A click goes back to the whole cluster. */
    private Button scopeButton() {
        Button button = Icons.button(new Button(), Feather.X, Action.WHOLE_CLUSTER.title());
        button.setId("scope");
        button.setMnemonicParsing(false);
        button.getStyleClass().addAll("accent", "scope");
        button.textProperty().bind(exploration.scope().map(scope -> CanvasPen.printable(scope.words())));
        button.visibleProperty().bind(exploration.scope().isNotEqualTo(Scope.ALL));
        button.setOnAction(e -> exploration.narrow(Scope.ALL));
        return button;
    }

    private static Button button(Feather icon, Action action, Consumer<Action> run) {
        return Controls.flat(icon, action.title(), () -> run.accept(action));
    }

    /** The report on this cluster and on the capture as a whole. */
    AuditReport report() {
        return report;
    }

    @Override
    public WindowServices services() {
        return services;
    }

    @Override
    public List<String> captions() {
        Scope scope = exploration.excerpt().get().scope();
        List<String> filters = new ArrayList<>();
        if (!scope.isAll()) {
            filters.add("Only the history of " + scope.words() + " is shown.");
        }
        if (!model.filter().get().equals(Filter.ALL) || !model.choice().get().hidden().isEmpty()) {
            filters.add("Some lanes or marks are hidden.");
        }
        // The headline of the whole cluster has other counts than the lanes of one topic.
        Stream<String> headline = !scope.isAll() ? Stream.empty() : Stream.of(Brief.of(exploration.subject().get(),
            exploration.explorer()).map(brief -> FactGrid.unmarked(brief.headline())).orElse("In the whole capture: " + lead));
        return Stream.concat(headline, filters.stream()).toList();
    }

    ClusterViewModel model() {
        return model;
    }

    @Override
    public Exploration exploration() {
        return exploration;
    }

    MomentActions actions() {
        return actions;
    }

    Tables tables() {
        return tables;
    }

    LinesAtCursor lines() {
        return lines;
    }

    /** Stops the work for a view that is no longer shown. */
    void close() {
        exploration.close();
        lines.page().close();
    }

    FindingsPane findings() {
        return findings;
    }

    VoterSteps voterSteps() {
        return voterSteps;
    }

    Legend legend() {
        return legend;
    }

    @Override
    public TimelinePane timeline() {
        return timeline;
    }

    Gestures gestures() {
        return gestures;
    }

    OverviewStrip overview() {
        return overview;
    }

    DetailPane details() {
        return records.details();
    }

    Drawer drawer() {
        return drawer;
    }

    /** Shows a place if one was asked for, otherwise what matters most, or the end. */
    void begin(Optional<Locator> at) {
        if (at.isPresent()) {
            drawer.open(Drawer.Section.RECORD);
            show(at.get());
            model.beginHere();
            return;
        }
        Stories all = exploration.explorer().stories();
        Brief.leading(triage).filter(exploration.explorer().diagnoses()::contains).findFirst().map(all::of)
            .ifPresent(exploration::tell);
        if (!exploration.verdicts().shown().get().isOfEverything()) {
            exploration.showPeriod();
        }
        model.beginHere();
    }

    /**
     * What a view keeps besides its session when the capture is loaded again.
     *
     * @param diagnosis index of the selected one; -1 for none
     */
    record Kept(Scope scope, int diagnosis, Drawer.Section section) {
    }

    Kept kept() {
        int diagnosis = exploration.story().get().diagnosis().map(triage.diagnoses()::indexOf).orElse(-1);
        return new Kept(exploration.scope().get(), diagnosis, drawer.section());
    }

    void restore(Kept kept) {
        exploration.narrow(kept.scope());
        if (kept.diagnosis() >= 0 && kept.diagnosis() < triage.diagnoses().size()) {
            exploration.select(exploration.explorer().stories().of(triage.diagnoses().get(kept.diagnosis())));
        }
        drawer.open(kept.section());
    }

    /** Selects a mark. The scope is dropped if it hides the mark. */
    void show(Item mark) {
        if (model.lane(mark).isEmpty()) {
            exploration.narrow(Scope.ALL);
            model.narrow(model.whole());
        }
        model.show(mark);
    }

    @Override
    public void open(Drawer.Section section) {
        drawer.enter(section);
    }

    @Override
    public void record(Locator place) {
        exploration.goTo(place);
        showRecord(place);
    }

    @Override
    public void line(LogLine line) {
        lines.open(line);
        drawer.open(Drawer.Section.LINES);
    }

    @Override
    public void run(Action action) {
        run.accept(action);
    }

    @Override
    public void rule(Rule rule) {
        ScrollPane page = Sheets.page("rule-page", Markdown.rendered(RulesReport.page(rule).orElse(rule.title())));
        services.sheets().show("rule", "Rule " + rule.id(), page, page);
    }

    @Override
    public void plan() {
        Paragraphs steps = new Paragraphs();
        stories.steps(steps);
        ScrollPane page = Sheets.page("plan-page", steps);
        services.sheets().fit(page);
        services.sheets().show("plan", "What to do", page, page);
    }

    /** Gives the tables most of the height, or gives it back to the timeline. */
    void enlargeTables() {
        boolean large = right.getDividerPositions()[0] < (TIMELINE + SMALL_TIMELINE) / 2;
        right.setDividerPositions(large ? TIMELINE : SMALL_TIMELINE);
    }

    /** Shows the record at a place and puts the cursor right after it. A position in a file is looked up first. */
    void show(Locator locator) {
        records.goTo(locator);
    }

    /** Shows the record that a proof rests on. */
    private void showRecord(Locator locator) {
        drawer.open(Drawer.Section.RECORD);
        records.show(locator);
    }

    /** Moves the keyboard focus to the next pane: the list, the details, the timeline, the drawer. */
    void focusNextPane(int by) {
        List<Node> panes = List.of(findings, summary, timeline, drawer);
        int at = 0;
        for (Node node = getScene().getFocusOwner(); node != null; node = node.getParent()) {
            at = panes.contains(node) ? panes.indexOf(node) : at;
        }
        Node next = panes.get(Math.floorMod(at + by, panes.size()));
        if (next == drawer) {
            drawer.enter(drawer.section());
        } else {
            (next == timeline ? next : next.lookup(next == findings ? "#findings" : "#summary-scroll")).requestFocus();
        }
    }

    void theme(Palette palette) {
        timeline.theme(palette);
        overview.theme(palette);
        legend.theme(palette);
    }

    Session.Question question() {
        PeriodVerdict verdict = exploration.verdicts().shown().get();
        ChosenPeriod period = ChosenPeriod.of(verdict.period(), ZoneOffset.UTC);
        return new Session.Question(period.since(), period.until(), verdict.request().expectedVoters(),
            verdict.request().accepted());
    }

    Session session(List<Path> paths, int cluster) {
        Optional<LogLine> line = lines().page().selectedLine();
        String tab = drawer().section() == Drawer.Section.VOTERS ? "" : drawer().section().name();
        Session view = model.session(paths, cluster);
        return view.with(question()).with(new Session.Reading(view.reading().moment(), tab,
            line.map(LogLine::file).orElse(""), line.map(LogLine::number).orElse(0L)));
    }

    void restore(Session session) {
        model.restore(session);
        Session.Reading reading = session.reading();
        Stream.of(Drawer.Section.values()).filter(section -> section.name().equals(reading.tab())).forEach(drawer()::open);
        if (!reading.file().isEmpty() && reading.line() > 0) {
            lines().open(new LogLine(reading.file(), reading.line()));
        }
    }
}
