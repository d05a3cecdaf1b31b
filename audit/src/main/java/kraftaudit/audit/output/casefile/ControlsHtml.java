package kraftaudit.audit.output.casefile;

import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import kraftaudit.audit.answers.Compliance;
import kraftaudit.audit.answers.Compliance.Result;
import kraftaudit.audit.print.HtmlPage;
import kraftaudit.audit.print.LineBudget;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.verdict.compliance.CheckedMoment;
import kraftaudit.audit.verdict.compliance.ComplianceWords;
import kraftaudit.audit.verdict.compliance.Decision;
import kraftaudit.audit.verdict.compliance.NextStep;

/** The verdict and the controls in the HTML report. Each result has a sign of its own, for readers who see no colours. */
final class ControlsHtml {
    private static final int MOST_MOMENTS = 12;

    private ControlsHtml() {
    }

    static void verdict(HtmlPage page, List<Compliance> clusters, LineBudget room) {
        Result verdict = Result.verdictOf(clusters.stream().map(Compliance::verdict).toList());
        String summary = ComplianceWords.summary(clusters);
        page.open("div", "verdict " + style(verdict)).clamped("p", room.linesFor(summary, 2, 90))
            .inline("strong", "Verdict: " + signed(verdict)).text(" " + summary).close("p").close("div");
    }

    /** For page one. */
    static void brief(HtmlPage page, Compliance compliance, LineBudget room) {
        Iterator<String> reasons = ComplianceWords
            .withoutRepeats(compliance.controls().stream().map(Compliance.Control::details).toList()).iterator();
        page.open("table", "controls").open("thead").open("tr");
        List.of("result", "control and id", "reason").forEach(name -> page.raw("<th scope=\"col\">" + name + "</th>"));
        page.close("tr").close("thead").open("tbody");
        for (Compliance.Control control : compliance.controls()) {
            String details = reasons.next();
            page.open("tr", style(control.result())).inline("td", signed(control.result()));
            page.open("td").text(control.title() + " ").inline("small", control.id()).close("td");
            page.open("td").clamped("div", room.linesFor(details, 2, 65)).text(details).close("div")
                .close("td").close("tr");
        }
        page.close("tbody").close("table");
    }

    static void full(HtmlPage page, Decision decision) {
        decision.controls().forEach((control, judgement) -> {
            page.open("div", "whole control").element("h4", signed(judgement.result()) + ": " + control.title() + " ("
                + control.id() + ")").open("dl");
            page.inline("dt", "Criterion").open("dd").coded(control.criterion()).close("dd");
            page.inline("dt", "Result").element("dd", judgement.details());
            List<String> evidence = judgement.firstEvidence();
            for (int i = 0; i < evidence.size(); i++) {
                page.inline("dt", i == 0 ? "Evidence" : "").element("dd", evidence.get(i));
            }
            if (judgement.preventsPass()) {
                page.inline("dt", "Remedy").open("dd").coded(judgement.next().map(NextStep::text).orElse(control.remedy()))
                    .close("dd");
            }
            page.close("dl").close("div");
        });
        witnesses(page, decision.moments());
    }

    /** The moments without a witness come first, because a long period has too many to list. */
    private static void witnesses(HtmlPage page, List<CheckedMoment> moments) {
        if (moments.isEmpty()) {
            return;
        }
        List<List<String>> rows = Stream.concat(Stream.of(List.of("id", "moment", "witness")), moments.stream()
            .sorted(Comparator.comparing(one -> one.moment().witness().isPresent())).limit(MOST_MOMENTS)
            .map(one -> List.of(one.moment().id(), one.name(), one.basis()))).toList();
        page.element("h4", "Witnesses").table(rows, List.of());
        if (moments.size() > MOST_MOMENTS) {
            page.prose("`witnesses.csv` lists all " + Names.number(moments.size()) + " moments.");
        }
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
