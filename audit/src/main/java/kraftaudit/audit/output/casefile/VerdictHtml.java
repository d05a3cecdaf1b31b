package kraftaudit.audit.output.casefile;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.HtmlPage;
import kraftaudit.audit.print.LineBudget;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.verdict.compliance.ClusterVerdict;
import kraftaudit.audit.verdict.compliance.Decision;
import kraftaudit.audit.verdict.table.CoverageSentences;
import kraftaudit.reader.collect.RedactedCopy;

/** The report of {@code check}. Page one is what an auditor signs, and the later pages have the evidence. No text is cut. */
final class VerdictHtml {
    private static final String NOT_JUDGED = "Availability is not judged, so an outage in this picture does not affect the "
        + "verdict.";

    private final HtmlPage page = new HtmlPage();
    private final List<ClusterVerdict> verdicts;
    private final CaseFile caseFile;

    VerdictHtml(List<ClusterVerdict> verdicts, CaseFile caseFile) {
        this.verdicts = verdicts;
        this.caseFile = caseFile;
    }

    /** @param evidence the SHA-256 of the list of evidence */
    String document(Optional<String> picture, String evidence) {
        String ids = English.list(verdicts.stream().map(verdict -> PageOneHtml.name(verdict.history().cluster())).toList());
        page.begin(caseFile.name().map(name -> name + ": ").orElse("") + "KRaft compliance report for " + ids,
            "Report on " + ids + caseFile.date().map(date -> ", " + date).orElse(""));
        page.open("header", "flowing").element("h1", "Compliance report on a Kafka controller quorum");
        verdicts.stream().flatMap(verdict -> verdict.history().cluster().cluster().copies().stream())
            .flatMap(copy -> RedactedCopy.notice(copy.scan().directory()).stream()).findFirst()
            .ifPresent(notice -> page.element("p", notice));
        verdicts.forEach(this::summary);
        picture.ifPresent(svg -> {
            page.open("figure").raw(CoverageBar.svg(verdicts.get(0).history().coverage()).orElse("")).raw(svg);
            page.open("figcaption", "small").text(NOT_JUDGED + CoverageSentences.notDrawn(verdicts.get(0).history().coverage())
                .map(" "::concat).orElse("")).close("figcaption").close("figure");
            if (verdicts.get(0).history().parts().size() > 1) {
                page.open("p", "small").text("The cluster had more than one metadata log, and the picture shows one of them. "
                    + "The history of the quorum has them all.").close("p");
            }
        });
        page.facts(PageOneHtml.particulars(caseFile));
        page.open("div", "whole").open("p", "small").text("Kafka records its configuration in a metadata log, on which a "
            + "majority of its controllers, the voters, must agree. The signatures attest that this report was produced from the "
            + "listed copies of their files, for this period and with any statements shown above. They do not attest that the "
            + "cluster was available, or that its topic data is intact.").close("p");
        PageOneHtml.signatures(page, caseFile, Optional.of(evidence));
        page.close("div").close("header");
        section("history", "The history of the quorum", this::history);
        section("controls", "The controls in detail", verdict -> ControlsHtml.full(page, verdict.decision()));
        section("copies", "The copies", verdict -> verdict.history().cluster().analysis().generations()
            .forEach(generation -> CopiesHtml.write(page, generation.cluster())));
        page.section("files", "How to check this folder").prose("`controls.csv`, `quorum-history.csv` and `witnesses.csv` have "
            + "the results, the history and the witnesses for a spreadsheet. `evidence.csv` lists every file that was examined. "
            + "`kraft-audit verify FOLDER "
            + "COPIES` names each file that was changed, removed or added since, in this folder or in the copies. Add "
            + "`--manifest-sha256` with the hash that the examiner noted, to rule out that the whole folder was rewritten.")
            .close("section");
        return page.end();
    }

    private void summary(ClusterVerdict verdict) {
        Decision decision = verdict.decision();
        QuorumSentences sentences = new QuorumSentences(verdict.history());
        page.element("h2", Names.cluster(verdict.compliance().clusterId())).open("dl");
        entries("Period", List.of(sentences.period()));
        entries("Not covered", sentences.notCovered().stream().toList());
        entries("Text logs", verdict.history().blindSpot().stream().toList());
        page.close("dl");
        ControlsHtml.verdict(page, List.of(decision), new LineBudget());
        ControlsHtml.brief(page, decision, new LineBudget());
        page.open("dl");
        entries("Statements", decision.statements().isEmpty() ? List.of("The operator made none.")
            : Stream.concat(decision.statements().stream(), Stream.of("A statement is not evidence.")).toList());
        entries("Notes", decision.briefNotes());
        entries("Next steps", verdict.compliance().nextSteps().stream().map(step -> step.replace("`", "")).toList());
        page.close("dl");
    }

    private void entries(String name, List<String> paragraphs) {
        for (int i = 0; i < paragraphs.size(); i++) {
            page.inline("dt", i == 0 ? name : "").raw("<dd>").withOptions(paragraphs.get(i)).close("dd");
        }
    }

    private void section(String id, String heading, Consumer<ClusterVerdict> content) {
        page.section(id, heading);
        for (ClusterVerdict verdict : verdicts) {
            if (verdicts.size() > 1) {
                page.element("h3", Names.cluster(verdict.compliance().clusterId()));
            }
            content.accept(verdict);
        }
        page.close("section");
    }

    private void history(ClusterVerdict verdict) {
        page.prose("A high watermark is a position in the metadata log, up to which the voters had committed its records.");
        HistoryHtml.lines(page, verdict.lines());
        HistoryHtml.changes(page, verdict.history(), verdict.history().allChanges());
        verdict.compliance().notes().stream().filter(note -> !verdict.decision().briefNotes().contains(note))
            .forEach(note -> page.element("p", note));
        CoverageSentences.all(verdict.history()).forEach(page::prose);
    }
}
