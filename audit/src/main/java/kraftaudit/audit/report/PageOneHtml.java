package kraftaudit.audit.report;

import java.util.ArrayList;
import java.util.List;
import kraftaudit.audit.AuditReport;
import kraftaudit.audit.ClusterReport;
import kraftaudit.audit.Diagnosis;
import kraftaudit.audit.Severity;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.answers.Answers;
import kraftaudit.audit.answers.ClusterAnswers;
import kraftaudit.audit.casefile.AccessSentences;
import kraftaudit.audit.casefile.ClusterCase;
import kraftaudit.audit.casefile.QuorumSentences;
import kraftaudit.audit.quorum.QuorumLine;
import kraftaudit.audit.quorum.QuorumLines;
import kraftaudit.audit.quorum.QuorumRow;
import kraftaudit.audit.rules.Rules;
import kraftaudit.audit.words.Names;

/** The first page of the HTML report, for a reader who may read nothing else. It prints what others have concluded. */
final class PageOneHtml {
    /** What fits on the page. The rest follows on the next. */
    private static final int ROWS = 5;
    private static final int FURTHER_DIAGNOSES = 3;
    private static final int CAPTURES = 4;

    private final HtmlPage page;
    private final AuditReport report;
    private final Answers answers;
    private final List<ClusterCase> clusters;

    PageOneHtml(HtmlPage page, AuditReport report, Answers answers, List<ClusterCase> clusters) {
        this.page = page;
        this.report = report;
        this.answers = answers;
        this.clusters = clusters;
    }

    static String name(ClusterReport cluster) {
        return cluster.clusterId().isEmpty() ? "cluster of unknown id" : cluster.clusterId();
    }

    /** A different shape for each severity, for readers who see no colours. */
    static String sign(Severity severity) {
        return switch (severity) {
            case VIOLATION -> "■";
            case IRREGULAR -> "▲";
            case NOTE -> "●";
        };
    }

    /** @param inFolder whether the report is part of a case folder */
    void write(CaseFile caseFile, boolean inFolder) {
        page.open("header");
        page.element("h1", "Audit of a Kafka cluster's metadata log");
        page.element("p", "Apache Kafka records its configuration and access rules in a log, on which a few servers must "
            + "agree. These are the voters, also called controllers; every server, or node, has a number. This audit read "
            + "copies of their files, without access to the running cluster.");
        page.facts(scope(caseFile));
        result();
        for (int i = 0; i < clusters.size(); i++) {
            cluster(i);
        }
        if (inFolder) {
            page.element("h3", "How to check this folder");
            page.prose("`kraft-audit verify FOLDER COPIES` names every file that was changed, removed or added, in this folder "
                + "and in the copies; topic data is compared only by its length and its end. "
                + "Add `--manifest-sha256` with the hash that the examiner noted, to rule out that all of it "
                + "was rewritten. Without that program, run `sha256sum -c manifest.sha256` in this folder, and "
                + "`sha256sum -c FOLDER/evidence.sha256` in the folder of the copies.");
        }
        page.table("signatures", List.of(List.of("", "name", "date", "signature"),
            List.of("Examined by", caseFile.examiner().orElse(""), "", ""), List.of("Reviewed by", "", "", "")), List.of(),
                List.of());
        page.close("header");
    }

    private List<List<String>> scope(CaseFile caseFile) {
        List<List<String>> facts = new ArrayList<>();
        caseFile.name().ifPresent(name -> facts.add(List.of("Case", name)));
        caseFile.examiner().ifPresent(examiner -> facts.add(List.of("Examiner", examiner)));
        caseFile.date().ifPresent(date -> facts.add(List.of("Date", date.toString())));
        List<String> captures = caseFile.captures();
        if (!captures.isEmpty()) {
            facts.add(List.of("Evidence", captures.size() <= CAPTURES ? String.join(", ", captures)
                : captures.get(0) + " and " + (captures.size() - 1) + " more, up to " + captures.get(captures.size() - 1)));
        }
        facts.add(List.of("Audited with", Product.THIS.name() + " " + Product.THIS.version() + ", " + Rules.ALL.size()
            + " rules" + (caseFile.options().isEmpty() ? "" : ", " + String.join(" ", caseFile.options()))
            + ". Times that end in Z are UTC."));
        return facts;
    }

    private void result() {
        List<Diagnosis> diagnoses = answers.triage().diagnoses();
        page.open("div", "verdict " + answers.tone().map(Severity::word).orElse("good"));
        page.open("p").inline("strong", answers.tone().map(PageOneHtml::sign).orElse("✓") + " Result: "
            + answers.triage().urgency().map(urgency -> meaning(urgency) + " ").orElse(""))
            .text(answers.lead()).close("p");
        if (clusters.stream().anyMatch(cluster -> new QuorumSentences(cluster).notCovered().isPresent())) {
            page.open("p", "also").text("The copies do not cover the whole period. The result says nothing about the times "
                + "under \"Not covered\".").close("p");
        }
        List<Diagnosis> further = diagnoses.stream().skip(1).limit(FURTHER_DIAGNOSES).toList();
        for (Diagnosis diagnosis : further) {
            page.open("p", "also").inline("strong", diagnosis.urgency().label() + ": ").text(diagnosis.summary()).close("p");
        }
        int more = diagnoses.size() - 1 - further.size();
        if (more > 0 || !answers.triage().plan().isEmpty()) {
            page.open("p", "also").text("The next page has " + (more > 0 ? more + " more, " : "") + "the causes"
                + (answers.triage().plan().isEmpty() ? "." : " and what to do.")).close("p");
        }
        page.close("div");
    }

    /** What it says about the whole capture that its most urgent diagnosis has this urgency. */
    private static String meaning(Urgency urgency) {
        return switch (urgency) {
            case ACT_NOW -> "action is needed now.";
            case LOST -> "something was lost.";
            case DOWN -> "part of the cluster does not work.";
            case AT_RISK -> "something needs attention.";
            case OVER -> "there was trouble, and it is over.";
            case UNCERTAIN -> "no problem is known, but something is uncertain.";
        };
    }

    private void cluster(int index) {
        ClusterCase cluster = clusters.get(index);
        ClusterAnswers answered = answers.clusters().get(index);
        QuorumSentences sentences = new QuorumSentences(cluster);
        page.element("h2", Words.cluster(answered.clusterId()));
        List<List<String>> facts = new ArrayList<>();
        facts.add(List.of("Period", sentences.period()));
        sentences.notCovered().ifPresent(times -> facts.add(List.of("Not covered", times)));
        facts.add(List.of("Committed voters", sentences.voters()));
        facts.add(List.of("Cluster id check", sentences.clusterId()));
        facts.addAll(AccessSentences.brief(cluster.access()));
        facts.add(List.of("Findings", answered.findings().isEmpty() ? "none" : AnswersText.counts(answered.findings())));
        facts.addAll(AnswersText.examined(answers, index));
        page.facts(facts);

        List<QuorumLine> lines = QuorumLines.all(cluster.table());
        List<QuorumLine> latest = latest(lines);
        HistoryHtml.lines(page, latest);
        if (latest.size() < lines.size()) {
            page.open("p").link("#table", "All " + Names.number(lines.size()) + " rows follow under \"The whole table\".")
                .close("p");
        }
    }

    /** The lines of page one. Those from before a new cluster had a metadata.version are left out, unless they show trouble. */
    static List<QuorumLine> latest(List<QuorumLine> lines) {
        int first = Math.max(0, lines.size() - ROWS);
        while (first < lines.size() - 1 && isBootstrap(lines.get(first))) {
            first++;
        }
        return lines.subList(first, lines.size());
    }

    private static boolean isBootstrap(QuorumLine line) {
        return !line.isTrouble() && line.row().flatMap(QuorumRow::facts)
            .filter(facts -> facts.level().isEmpty() && facts.required().isPresent()).isPresent();
    }
}
