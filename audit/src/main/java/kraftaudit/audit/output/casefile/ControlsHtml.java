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
import kraftaudit.audit.verdict.compliance.Judgement;
import kraftaudit.audit.verdict.compliance.NextStep;

/** The verdict and the controls in the HTML report. Each result has a sign of its own, for readers who see no colours. */
final class ControlsHtml {
    private static final int MOST_MOMENTS = 12;

    private ControlsHtml() {
    }

    static void verdict(HtmlPage page, List<Decision> decisions, LineBudget room) {
        List<Compliance> clusters = decisions.stream().map(Decision::compliance).toList();
        Result verdict = Result.verdictOf(clusters.stream().map(Compliance::verdict).toList());
        String summary = ComplianceWords.summary(clusters);
        boolean isStated = verdict == Result.PASS && decisions.stream().anyMatch(Decision::isByStatement);
        page.open("div", "verdict " + style(verdict, isStated)).clamped("p", room.linesFor(summary, 2, 90))
            .inline("strong", "Verdict: " + signed(verdict, isStated)).text(" " + summary).close("p").close("div");
    }

    /** For page one. */
    static void brief(HtmlPage page, Decision decision, LineBudget room) {
        Iterator<String> reasons = ComplianceWords
            .withoutRepeats(decision.controls().values().stream().map(Judgement::details).toList()).iterator();
        page.open("table", "controls").open("thead").open("tr");
        List.of("result", "control and id", "reason").forEach(name -> page.raw("<th scope=\"col\">" + name + "</th>"));
        page.close("tr").close("thead").open("tbody");
        decision.controls().forEach((control, judgement) -> {
            String details = reasons.next();
            boolean isStated = decision.isByStatement(control);
            page.open("tr", style(judgement.result(), isStated)).inline("td", signed(judgement.result(), isStated));
            page.open("td").text(control.title() + " ").inline("small", control.id()).close("td");
            page.open("td").clamped("div", room.linesFor(details, 2, 65)).text(details).close("div")
                .close("td").close("tr");
        });
        page.close("tbody").close("table");
    }

    static void full(HtmlPage page, Decision decision) {
        decision.controls().forEach((control, judgement) -> {
            page.open("div", "whole control").element("h4", signed(judgement.result(), decision.isByStatement(control)) + ": "
                + control.title() + " (" + control.id() + ")").open("dl");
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

    private static String style(Result result, boolean isStated) {
        return isStated ? "stated" : result.name().toLowerCase(Locale.ROOT);
    }

    private static String signed(Result result, boolean isStated) {
        String sign = switch (result) {
            case PASS -> "✓";
            case FAIL -> "■";
            case INCOMPLETE -> "▲";
            case NOT_APPLICABLE -> "–";
        };
        return isStated ? "✎ " + ComplianceWords.word(result) + " by statement" : sign + " " + ComplianceWords.word(result);
    }
}
