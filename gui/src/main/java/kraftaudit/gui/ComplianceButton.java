package kraftaudit.gui;

import java.util.Locale;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.HBox;
import kraftaudit.audit.answers.Compliance;
import kraftaudit.audit.compliance.ComplianceWords;
import kraftaudit.audit.compliance.Decision;
import org.kordamp.ikonli.feather.Feather;

/** The verdict of {@code check} in the header. A click shows its controls. */
final class ComplianceButton extends Button {
    ComplianceButton(Decision decision, Sheets sheets) {
        super("Quorum history: " + ComplianceWords.word(decision.compliance().verdict()));
        Compliance compliance = decision.compliance();
        setId("check");
        setMinWidth(USE_PREF_SIZE);
        getStyleClass().addAll("check-verdict", style(compliance.verdict()));
        Icons.button(this, switch (compliance.verdict()) {
            case PASS -> Feather.CHECK_CIRCLE;
            case FAIL -> Feather.X_OCTAGON;
            case INCOMPLETE, NOT_APPLICABLE -> Feather.ALERT_TRIANGLE;
        }, getText() + ". Show the controls of kraft-audit check");
        setOnAction(e -> {
            ScrollPane page = Sheets.page("controls-page", controls(decision));
            sheets.fit(page);
            sheets.show("controls", getText(), page, page);
        });
    }

    private static Paragraphs controls(Decision decision) {
        Compliance compliance = decision.compliance();
        Paragraphs out = new Paragraphs();
        out.setSpacing(12);
        out.text(compliance.summary(), "strong");
        out.text("Period: " + decision.period() + ". Only these controls decide the verdict.", "small");
        compliance.nextSteps().forEach(step -> out.text("Next: " + FactGrid.unmarked(step)));
        compliance.notes().forEach(note -> out.text(note, "small"));
        for (Compliance.Control control : compliance.controls()) {
            Paragraphs text = new Paragraphs();
            text.setMinWidth(0);
            text.text(control.title(), "strong");
            text.text(control.details());
            text.text(control.evidence(), "small");
            Label result = Controls.label(ComplianceWords.word(control.result()), "check-result", style(control.result()));
            out.add(new HBox(result, text));
        }
        return out;
    }

    private static String style(Compliance.Result result) {
        return "check-" + result.name().toLowerCase(Locale.ROOT);
    }
}
