package kraftaudit.audit.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import kraftaudit.audit.answers.Compliance;
import kraftaudit.audit.answers.Compliance.Result;
import kraftaudit.audit.compliance.ComplianceWords;

/** The verdict and the controls in the HTML report. Each result has a sign of its own, for readers who see no colours. */
final class ControlsHtml {
    private ControlsHtml() {
    }

    static void verdict(HtmlPage page, List<Compliance> clusters) {
        Result verdict = Result.verdictOf(clusters.stream().map(Compliance::verdict).toList());
        page.open("div", "verdict " + style(verdict)).clamped("p", 2).inline("strong", "Verdict: " + signed(verdict))
            .text(" " + ComplianceWords.summary(clusters)).close("p").close("div");
    }

    /** For page one, where each control has at most two lines. */
    static void brief(HtmlPage page, Compliance compliance) {
        page.open("table", "controls").open("tbody");
        for (Compliance.Control control : compliance.controls()) {
            page.open("tr", style(control.result())).inline("td", signed(control.result())).inline("td", control.title());
            page.open("td").clamped("div", 2).text(control.details()).close("div").close("td").close("tr");
        }
        page.close("tbody").close("table");
    }

    static void full(HtmlPage page, Compliance compliance) {
        List<List<String>> rows = new ArrayList<>(List.of(List.of("result", "control", "details", "evidence")));
        compliance.controls().forEach(one -> rows.add(List.of(signed(one.result()), one.title(), one.details(), one.evidence())));
        page.table("changes", rows, List.of(), compliance.controls().stream().map(one -> style(one.result())).toList());
    }

    private static String style(Result result) {
        return result.name().toLowerCase(Locale.ROOT);
    }

    private static String signed(Result result) {
        String sign = switch (result) {
            case PASS -> "✓";
            case FAIL -> "■";
            case INCOMPLETE -> "▲";
            case NOT_APPLICABLE -> "–";
        };
        return sign + " " + ComplianceWords.word(result);
    }
}
