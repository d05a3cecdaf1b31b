package kraftaudit.gui.sheets;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.TextField;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import kraftaudit.audit.answers.Compliance;
import kraftaudit.audit.answers.ComplianceRequest;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.verdict.compliance.ComplianceWords;
import kraftaudit.audit.verdict.compliance.Decision;
import kraftaudit.audit.verdict.compliance.NextStep;
import kraftaudit.gui.explore.Gap;
import kraftaudit.gui.explore.PeriodVerdict;
import kraftaudit.gui.exports.CaseFolder;
import kraftaudit.gui.model.Statement;
import kraftaudit.gui.selection.Exploration;
import kraftaudit.gui.text.NodeIds;
import kraftaudit.gui.widgets.Controls;
import kraftaudit.gui.widgets.Paragraphs;
import kraftaudit.gui.widgets.Sheets;

/** The verdict of {@code check} with its controls, and the ways to change the question and to export the answer. */
public final class ComplianceSheet {
    private final Exploration exploration;
    private final Sheets sheets;
    private final Runnable export;
    private final Label problem = Controls.label("", "check-fail");
    private final StepButtons steps;
    private final SheetHost.Window window;
    private final SheetHost.Tab tab;

    public ComplianceSheet(SheetHost.Window window, SheetHost.Tab tab, SheetHost.View view) {
        this.window = window;
        this.tab = tab;
        exploration = view.exploration();
        sheets = window.sheets();
        export = () -> window.exportCase(CaseFolder.Content.CHECK);
        steps = new StepButtons(window, tab, view, problem);
    }

    public static String title(Decision decision) {
        return "Quorum history: " + ComplianceWords.word(decision.compliance().verdict())
            + (decision.isByStatement() ? " by statement" : "");
    }

    public static String style(Decision decision) {
        return decision.isByStatement() ? "check-stated" : style(decision.compliance().verdict());
    }

    private static String style(Compliance.Result result) {
        return "check-" + result.name().toLowerCase(Locale.ROOT);
    }

    public void show() {
        PeriodVerdict verdict = exploration.verdicts().shown().get();
        TextField voters = new TextField(CaseFolder.voterList(verdict.request().expectedVoters()));
        voters.setPromptText("such as 1,2,3");
        voters.setPrefColumnCount(8);
        problem.setText("");
        problem.setId("voters-problem");
        Button check = Controls.button("Check", () -> expect(voters.getText(), this::show));
        voters.setOnAction(e -> check.fire());
        // Voters that were typed count, also if nobody pressed Check.
        Button period = Controls.button("Period: " + exploration.verdicts().period().words() + " …",
            () -> expect(voters.getText(), new PeriodSheet(exploration, sheets, this::show)::show));
        period.setId("choose-period");
        Button write = Controls.button("Export the report …", () -> expect(voters.getText(), export));
        write.setId("export-report");
        write.getStyleClass().add("accent");

        Paragraphs out = new Paragraphs();
        out.setSpacing(12);
        out.add(Controls.row(8, period, Controls.naming("Expected voters at its end", "expected-voters", voters), voters, check,
            problem));
        describe(verdict, out);
        ScrollPane page = Sheets.page("controls-page", out);
        sheets.fit(page);
        Button again = Controls.button("Start over …", this::askToStartOver);
        again.setVisible(tab.hasWork());
        sheets.show("controls", title(verdict.decision()), page, period, again, write);
    }

    private void askToStartOver() {
        Button drop = Controls.button("Start over", () -> {
            sheets.close();
            tab.startOver(window::showVerdict);
        });
        sheets.show("start-over", "Start over?",
            Paragraphs.whole("This drops the period, the added files and your statements. Your notes stay.", "plain"), null,
            drop);
    }

    private void expect(String typed, Runnable next) {
        Optional<List<Integer>> voters = NodeIds.read(typed);
        if (voters.isEmpty()) {
            problem.setText(NodeIds.EXPECTED);
            return;
        }
        ComplianceRequest old = exploration.verdicts().shown().get().request();
        ComplianceRequest request = old.withExpectedVoters(voters.get());
        if (request.equals(old)) {
            next.run();
            return;
        }
        exploration.verdicts().ask(request, () -> {
            if (problem.getScene() != null) {
                next.run();
            }
        }, problem::setText);
    }

    private void add(NextStep step, Paragraphs out) {
        out.add(new VBox(4, Paragraphs.coded(WindowAdvice.text(step.advice()), "plain"), steps.of(step)));
    }

    /** No button makes the statement for all moments. It comes from the command line, or from a saved session. */
    private static String accepted(String id) {
        return id.equals("unwitnessed") ? "You stated for every moment without a witness both that nothing was restored and "
            + "that no voter change was lost" : "You accepted " + id;
    }

    private HBox unused(Statement statement) {
        Button discard = Controls.button("Discard", () -> {
            tab.discard(statement);
            show();
        });
        discard.setMinWidth(Region.USE_PREF_SIZE);
        return Controls.row(8, discard, Paragraphs.whole("Your statement about " + statement.id()
            + Times.ifKnown(" at ", statement.times().stream().findFirst().orElse(-1L))
            + " does not apply to these copies, and is not in the report: " + statement.reason(), "plain"));
    }

    private void describe(PeriodVerdict verdict, Paragraphs out) {
        Decision decision = verdict.decision();
        out.text(WindowAdvice.text(decision.summary()), "strong");
        out.text("Period: " + decision.period() + ". Only these controls decide the verdict.", "small");
        List<Gap> gaps = Gap.of(verdict);
        verdict.history().flatMap(history -> CoverageBar.of(history.coverage(), gaps)).ifPresent(out::add);
        if (!gaps.isEmpty()) {
            out.add(new GapRows(steps, exploration.explorer().report().textLogs()).of(gaps));
        }
        Map<String, String> others = new TreeMap<>(verdict.request().accepted());
        gaps.stream().filter(Gap.Unwitnessed.class::isInstance).forEach(gap -> others.remove(((Gap.Unwitnessed) gap).id()));
        others.forEach((id, reason) ->
            out.add(Controls.row(8, steps.withdrawal(id), Paragraphs.whole(accepted(id) + ": " + reason, "plain"))));
        tab.unusedStatements().forEach(statement -> out.add(unused(statement)));
        steps.ofProfile().ifPresent(out::add);
        steps.ofStaticVoters().ifPresent(out::add);
        List<NextStep> further = decision.allSteps().stream().filter(step -> !StepButtons.isAboutGaps(step)).toList();
        if (further.size() < decision.allSteps().size()
            && further.stream().noneMatch(step -> step.ways().contains(NextStep.Way.CHANGE_FILES))) {
            out.add(steps.addFiles());
        }
        further.forEach(step -> add(step, out));
        decision.notes().forEach(note -> out.text(WindowAdvice.text(note), "small"));
        decision.controls().forEach((control, judged) -> {
            Paragraphs text = new Paragraphs();
            text.setMinWidth(0);
            text.text(control.title(), "strong");
            text.text(WindowAdvice.text(judged.reason()));
            text.text(judged.firstEvidence().stream().filter(evidence -> !judged.details().contains(evidence))
                .collect(Collectors.joining("; ")), "small");
            boolean isStated = decision.isByStatement(control);
            Label result = Controls.label(ComplianceWords.word(judged.result()) + (isStated ? "\nby statement" : ""),
                "check-result", isStated ? "check-stated" : style(judged.result()));
            out.add(new HBox(result, text));
        });
    }
}
