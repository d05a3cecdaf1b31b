package kraftaudit.audit.output.casefile;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.answers.Compliance;
import kraftaudit.audit.facts.Severity;
import kraftaudit.audit.facts.words.StallWords;
import kraftaudit.audit.print.HtmlPage;
import kraftaudit.audit.print.LineBudget;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Product;
import kraftaudit.audit.rules.ClusterReport;
import kraftaudit.audit.verdict.answers.Answers;
import kraftaudit.audit.verdict.answers.FindingLine;
import kraftaudit.audit.verdict.compliance.ClusterVerdict;
import kraftaudit.audit.verdict.diagnosis.Diagnosis;
import kraftaudit.audit.verdict.table.Excerpt;
import kraftaudit.audit.verdict.table.QuorumLines;
import kraftaudit.audit.views.audit.AnswersText;

/**
 * The first page of the HTML report, for a reader who may read nothing else. It prints what others have concluded.
 *
 * <p>It is one printed page for any input: every text has a limit of lines, and the limits add up to less than the page. A text
 * that may be longer is repeated later. The room that is left goes to the picture, and then to the history.
 */
final class PageOneHtml {
    private static final int ROWS = 6;
    private static final int DIAGNOSES = 3;
    private static final int CAPTURES = 4;
    private static final int CLUSTERS = 7;
    /** A longer name would make the row of its signature higher. */
    private static final int SIGNER = 24;
    /** Letters that are sure to fit on a line of ordinary text. */
    private static final int LETTERS = 75;
    /**
     * @param lines how many of them are printed on page one
     * @param ours  whether it is a sentence of ours, which can name a command, rather than the names that users gave
     */
    private record Entry(String name, String text, int lines, boolean ours) {
        boolean mayBeCut() {
            return LineBudget.width(text) > lines * LETTERS;
        }
    }

    private final HtmlPage page;
    private final Answers answers;
    private final List<ClusterCase> clusters;
    private final List<Entry> cut = new ArrayList<>();
    private final LineBudget room = new LineBudget();

    PageOneHtml(HtmlPage page, Answers answers, List<ClusterCase> clusters) {
        this.page = page;
        this.answers = answers;
        this.clusters = clusters;
    }

    static String name(ClusterReport cluster) {
        return (cluster.clusterId().isEmpty() ? "cluster " : "") + Names.clusterId(cluster.clusterId());
    }

    /** A different shape for each severity, for readers who see no colours. */
    static String sign(Severity severity) {
        return switch (severity) {
            case VIOLATION -> "■";
            case IRREGULAR -> "▲";
            case NOTE -> "●";
        };
    }

    /**
     * @param inFolder whether the report is part of a case folder
     * @param evidence the SHA-256 of that folder's list of evidence
     * @param picture  the SVG of the quorum, if there is one cluster
     */
    void write(CaseFile caseFile, boolean inFolder, Optional<String> evidence, Optional<String> picture) {
        page.open("header").element("h1", answers.isOfRedactedCopy()
            ? "Audit of a redacted copy of Kafka's metadata log" : "Audit of a Kafka cluster's metadata log");
        if (clusters.size() == 1) {
            oneCluster(clusters.getFirst(), picture);
        } else {
            severalClusters();
        }
        limited(scope(caseFile));
        page.open("p", "small").coded("Kafka records its configuration and access rules in a log, on which a few nodes must "
            + "agree: the voters, also called controllers. This audit read copies of their files, not the running cluster."
            + (inFolder ? " An auditor needs only this page, `controls.csv`, `quorum-history.csv` and `witnesses.csv`. "
                + "`kraft-audit verify` "
                + "checks that this folder and the copies are unchanged." : "")).close("p");
        signatures(page, caseFile, evidence);
        page.close("header");
    }

    /** Who ran the audit, when, and on what. */
    static List<List<String>> particulars(CaseFile caseFile) {
        return scope(caseFile).stream().map(entry -> List.of(entry.name(), entry.text())).toList();
    }

    static void signatures(HtmlPage page, CaseFile caseFile, Optional<String> evidence) {
        evidence.ifPresent(hash -> page.open("p", "small").text("SHA-256 of the list of evidence (evidence.csv): ")
            .inline("code", hash).close("p"));
        String signer = caseFile.examiner().filter(name -> name.length() <= SIGNER).orElse("");
        page.table("signatures", List.of(List.of("", "name", "date", "signature"), List.of("Examined by", signer, "", ""),
            List.of("Reviewed by", "", "", "")), List.of(), List.of());
    }

    private void oneCluster(ClusterCase cluster, Optional<String> picture) {
        page.clamped("h2", 1).text(Names.cluster(cluster.report().clusterId())).close("h2");
        limited(period(cluster));
        ControlsHtml.verdict(page, List.of(cluster.verdict().decision()), room);
        ControlsHtml.brief(page, cluster.verdict().decision(), room);
        limited(stalls(cluster));
        page.open("div", "spare").open("p", "small")
            .link("#table", "The history of the quorum (the full table is on a later page)").close("p");
        picture.ifPresent(svg -> page.open("figure").raw(svg).close("figure"));
        page.open("div");
        Excerpt excerpt = Excerpt.of(QuorumLines.ofVoters(cluster.table()), ROWS);
        excerpt.omission().ifPresent(sentence -> page.open("p", "small").text(sentence).close("p"));
        HistoryHtml.briefLines(page, excerpt.shown());
        page.close("div").close("div");
        entries(incidents(), true);
        limited(access(cluster));
    }

    /** Those that fail come first, and those that pass last. */
    private void severalClusters() {
        page.clamped("h2", 1).text(Names.count(clusters.size(), "cluster")).close("h2");
        ControlsHtml.verdict(page, ClusterCase.counting(clusters).stream().map(ClusterVerdict::decision).toList(), room);
        limited(Stream.of(Compliance.Result.FAIL, Compliance.Result.INCOMPLETE, Compliance.Result.PASS)
            .flatMap(verdict -> clusters.stream().filter(cluster -> cluster.compliance().verdict() == verdict))
            .filter(cluster -> !cluster.verdict().beginsLater()).limit(CLUSTERS)
            .map(cluster -> new Entry(cluster.compliance().verdict().name(), "Cluster " + nameAmongOthers(cluster.report()) + ". "
                + cluster.compliance().summary(), 4, false)).toList());
        entries(incidents(), true);
        page.open("div", "spare").open("p", "small").link("#controls", "The next pages have the controls, the period and the "
            + "history of each cluster.").close("p").close("div");
    }

    /** What page one has no room for: the evidence of the controls, what was examined, and the texts that it may have cut. */
    void writeRest() {
        page.section("controls", "The controls in detail");
        for (int i = 0; i < clusters.size(); i++) {
            ClusterCase cluster = clusters.get(i);
            if (clusters.size() > 1) {
                page.element("h3", Names.cluster(cluster.report().clusterId()));
                entries(Stream.concat(period(cluster).stream(), access(cluster).stream()).toList(), false);
            }
            ControlsHtml.full(page, cluster.verdict().decision());
            cluster.compliance().notes().forEach(note -> page.element("p", note));
            entries(basis(i), false);
        }
        page.close("section");
        if (!cut.isEmpty()) {
            page.section("in-full", "The longer entries of page one in full");
            entries(cut, false);
            page.close("section");
        }
    }

    private void limited(List<Entry> entries) {
        entries.stream().filter(Entry::mayBeCut).forEach(cut::add);
        entries(entries, true);
    }

    private void entries(List<Entry> entries, boolean limited) {
        page.open("dl");
        for (Entry entry : entries) {
            page.inline("dt", entry.name());
            if (limited) {
                page.clamped("dd", room.linesFor(entry.text(), entry.lines(), LETTERS));
            } else {
                page.open("dd");
            }
            (entry.ours() ? page.coded(entry.text()) : page.text(entry.text())).close("dd");
        }
        page.close("dl");
    }

    /** Two histories can have the same cluster id. */
    private String nameAmongOthers(ClusterReport cluster) {
        boolean shared = clusters.stream().filter(other -> name(other.report()).equals(name(cluster))).count() > 1;
        return !shared ? name(cluster)
            : name(cluster) + ", as in " + Names.some(cluster.cluster().copies().stream().map(copy -> copy.id().name()));
    }

    private static List<Entry> period(ClusterCase cluster) {
        QuorumSentences sentences = new QuorumSentences(cluster.table());
        return Stream.concat(Stream.of(new Entry("Period", sentences.period(), 2, true)),
            sentences.notCovered().map(times -> new Entry("Not covered", times, 2, true)).stream()).toList();
    }

    private static List<Entry> stalls(ClusterCase cluster) {
        List<String> sentences = cluster.table().stalls().stream().map(StallWords::period).toList();
        return sentences.isEmpty() ? List.of() : List.of(new Entry("Stalled", String.join(" ", sentences), 3, true));
    }

    private static List<Entry> access(ClusterCase cluster) {
        List<Entry> entries = new ArrayList<>();
        add(entries, AccessSentences.brief(cluster.access()), false, List.of(3, 2, 2, 1));
        return entries;
    }

    private List<Entry> basis(int index) {
        QuorumSentences sentences = new QuorumSentences(clusters.get(index).table());
        List<FindingLine> findings = answers.clusters().get(index).findings();
        List<Entry> facts = new ArrayList<>(List.of(new Entry("Committed voters", sentences.voters(), 5, true),
            new Entry("Cluster id check", sentences.clusterId(), 4, true),
            new Entry("Findings", findings.isEmpty() ? "none" : AnswersText.counts(findings), 1, true)));
        add(facts, AnswersText.examined(answers, index), true, List.of(2, 3, 1));
        return facts;
    }

    /** @param lines the limit of each row that there can be */
    private static void add(List<Entry> entries, List<List<String>> rows, boolean ours, List<Integer> lines) {
        for (int i = 0; i < rows.size(); i++) {
            entries.add(new Entry(rows.get(i).getFirst(), rows.get(i).get(1), lines.get(i), ours));
        }
    }

    private static List<Entry> scope(CaseFile caseFile) {
        List<Entry> facts = new ArrayList<>();
        caseFile.name().ifPresent(name -> facts.add(new Entry("Case", name, 1, false)));
        caseFile.examiner().ifPresent(examiner -> facts.add(new Entry("Examiner", examiner, 1, false)));
        caseFile.date().ifPresent(date -> facts.add(new Entry("Date", date.toString(), 1, false)));
        List<String> captures = caseFile.captures();
        if (!captures.isEmpty()) {
            String names = captures.size() <= CAPTURES ? String.join(", ", captures)
                : captures.getFirst() + " and " + (captures.size() - 1) + " more, up to " + captures.getLast();
            facts.add(new Entry("Copies read from", names, 1, false));
        }
        facts.add(new Entry("Audited with", Product.THIS.name() + " " + Product.THIS.version()
            + (caseFile.options().isEmpty() ? "" : ", " + String.join(" ", caseFile.options()))
            + ". Times that end in Z are UTC.", 2, false));
        return facts;
    }

    /** The most urgent diagnoses of the audit. The next page has all of them in full. */
    private List<Entry> incidents() {
        List<Diagnosis> diagnoses = answers.triage().diagnoses();
        if (diagnoses.isEmpty()) {
            return List.of(new Entry("Incidents", answers.lead(), 4, true));
        }
        List<Entry> entries = new ArrayList<>();
        for (Diagnosis diagnosis : diagnoses.stream().limit(DIAGNOSES).toList()) {
            String text = state(diagnosis.urgency()) + ": " + diagnosis.summary();
            entries.add(entries.isEmpty() ? new Entry("Incidents", text, 2, true) : new Entry("", text, 1, true));
        }
        String all = diagnoses.size() > DIAGNOSES ? "all " + diagnoses.size() : "the details";
        entries.add(new Entry("", "The next page has " + all + ". Only the controls decide the verdict.", 1, true));
        return entries;
    }

    private static String state(Urgency urgency) {
        return switch (urgency) {
            case ACT_NOW -> "Action needed now";
            case LOST -> "Loss";
            case DOWN -> "Ongoing outage";
            case AT_RISK -> "At risk";
            case OVER -> "Resolved";
            case UNCERTAIN -> "Uncertain";
        };
    }
}
