package kraftaudit.gui.sheets;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.TextField;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;
import kraftaudit.audit.answers.Compliance;
import kraftaudit.audit.answers.ComplianceRequest;
import kraftaudit.audit.verdict.compliance.ComplianceWords;
import kraftaudit.audit.verdict.compliance.Decision;
import kraftaudit.audit.verdict.compliance.NextStep;
import kraftaudit.gui.explore.OpenMoments;
import kraftaudit.gui.explore.PeriodVerdict;
import kraftaudit.gui.exports.CaseFolder;
import kraftaudit.gui.selection.Exploration;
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

    public ComplianceSheet(SheetHost.Window window, SheetHost.Tab tab, SheetHost.View view) {
        exploration = view.exploration();
        sheets = window.sheets();
        export = () -> window.exportCase(CaseFolder.Content.CHECK);
        steps = new StepButtons(window, tab, view, problem);
    }

    public static String title(Decision decision) {
        return "Quorum history: " + ComplianceWords.word(decision.compliance().verdict());
    }

    public static String style(Compliance.Result result) {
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
        sheets.show("controls", title(verdict.decision()), page, period, write);
    }

    private void expect(String typed, Runnable next) {
        List<String> words = Stream.of(typed.split("[\\s,;]+")).filter(word -> !word.isEmpty()).toList();
        if (!words.stream().allMatch(word -> word.matches("[0-9]{1,9}")) || Set.copyOf(words).size() < words.size()) {
            problem.setText("Give each node id once, such as 1,2,3.");
            return;
        }
        ComplianceRequest old = exploration.verdicts().shown().get().request();
        ComplianceRequest request = old.withExpectedVoters(words.stream().map(Integer::valueOf).toList());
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
        out.add(new VBox(4, Paragraphs.coded("Next: " + steps.text(step), "plain"), steps.of(step)));
    }

    /** No button makes the statement for all moments. It comes from the command line, or from a saved session. */
    private static String accepted(String id) {
        return id.equals("unwitnessed") ? "You stated for every moment without a witness both that nothing was restored and "
            + "that no voter change was lost" : "You accepted " + id;
    }

    private void describe(PeriodVerdict verdict, Paragraphs out) {
        Decision decision = verdict.decision();
        Compliance compliance = decision.compliance();
        out.text(compliance.summary(), "strong");
        out.text("Period: " + decision.period() + ". Only these controls decide the verdict.", "small");
        decision.steps().forEach(step -> add(step, out));
        OpenMoments.of(verdict).forEach(open -> out.add(steps.of(open)));
        decision.periods().forEach(step -> add(step, out));
        new TreeMap<>(verdict.request().accepted()).forEach((id, reason) -> out.add(
            Controls.row(8, steps.withdrawal(id), Paragraphs.whole(accepted(id) + ": " + reason, "plain"))));
        compliance.notes().forEach(note -> out.text(note, "small"));
        decision.controls().forEach((control, judged) -> {
            Paragraphs text = new Paragraphs();
            text.setMinWidth(0);
            text.text(control.title(), "strong");
            text.text(judged.details());
            text.text(judged.firstEvidence().stream().filter(evidence -> !judged.details().contains(evidence))
                .collect(Collectors.joining("; ")), "small");
            Label result = Controls.label(ComplianceWords.word(judged.result()), "check-result", style(judged.result()));
            out.add(new HBox(result, text));
        });
    }
}
