package kraftaudit.audit.report;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.ClusterReport;
import kraftaudit.audit.Diagnosis;
import kraftaudit.audit.English;
import kraftaudit.audit.Severity;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.answers.Answers;
import kraftaudit.audit.answers.FindingLine;
import kraftaudit.audit.casefile.AccessSentences;
import kraftaudit.audit.casefile.ClusterCase;
import kraftaudit.audit.casefile.QuorumSentences;
import kraftaudit.audit.evidence.Evidence;
import kraftaudit.audit.quorum.Excerpt;
import kraftaudit.audit.quorum.QuorumLines;
import kraftaudit.audit.quorum.rows.ClusterIdWords;
import kraftaudit.audit.quorum.rows.QuorumRow;
import kraftaudit.audit.rules.Rules;
import kraftaudit.audit.words.Names;

/**
 * The first page of the HTML report, for a reader who may read nothing else. It prints what others have concluded.
 *
 * <p>It is one printed page for any input: every text has a limit of lines, and the limits add up to less than the page. A text
 * that may be longer is repeated later. The room that is left goes to further diagnoses, and then to the table.
 */
final class PageOneHtml {
    private static final int ROWS = 5;
    private static final int FURTHER_DIAGNOSES = 20;
    private static final int CAPTURES = 4;
    private static final int CLUSTERS = 7;
    /** A longer name would make the row of its signature higher. */
    private static final int SIGNER = 24;
    /** Letters that are sure to fit on a line of ordinary text. Other scripts than Latin take twice the room. */
    private static final int LETTERS = 75;
    private static final String VOTERS = "Committed voters";
    private static final String CLUSTER_ID = "Cluster id check";

    /**
     * @param lines how many of them are printed on page one
     * @param ours  whether it is a sentence of ours, which can name a command, rather than the names that users gave
     */
    private record Entry(String name, String text, int lines, boolean ours) {
        boolean mayBeCut() {
            return text.codePoints().map(letter -> letter < 0x250 ? 1 : 2).sum() > lines * LETTERS;
        }
    }

    private final HtmlPage page;
    private final Answers answers;
    private final List<ClusterCase> clusters;
    private final List<Entry> cut = new ArrayList<>();

    PageOneHtml(HtmlPage page, Answers answers, List<ClusterCase> clusters) {
        this.page = page;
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

    /**
     * @param inFolder whether the report is part of a case folder
     * @param evidence the SHA-256 of that folder's list of evidence
     */
    void write(CaseFile caseFile, boolean inFolder, Optional<String> evidence) {
        boolean single = clusters.size() == 1;
        page.open("header").element("h1", "Audit of a Kafka cluster's metadata log");
        page.clamped("h2", 1).text(single ? Words.cluster(clusters.get(0).report().clusterId())
            : Names.count(clusters.size(), "cluster")).close("h2");
        page.open("div", "checks");
        limited(single ? checks(clusters.get(0)) : checksOfEach());
        page.close("div");
        result();
        if (single) {
            limited(facts(0));
        }
        page.open("div", "spare").open("p", "small").link("#table", single ? "Committed voters at every high watermark (the "
            + "full table is on a later page)" : "The tables of committed voters are on the next pages.").close("p");
        if (single) {
            page.open("div");
            Excerpt excerpt = Excerpt.of(QuorumLines.ofVoters(clusters.get(0).table()), ROWS);
            excerpt.omission().ifPresent(sentence -> page.open("p", "small").text(sentence).close("p"));
            HistoryHtml.lines(page, excerpt.shown());
            page.close("div");
        }
        page.close("div");
        limited(scope(caseFile));
        page.open("p", "small").coded("Kafka records its configuration and access rules in a log, on which a few nodes must "
            + "agree: the voters, also called controllers. This audit read copies of their files, not the running cluster."
            + (inFolder ? " `kraft-audit verify` checks that this folder and the copies are unchanged." : "")).close("p");
        evidence.ifPresent(hash -> page.open("p", "small").text("SHA-256 of the list of evidence (" + Evidence.TABLE + "): ")
            .inline("code", hash).close("p"));
        String signer = caseFile.examiner().filter(name -> name.length() <= SIGNER).orElse("");
        page.table("signatures", List.of(List.of("", "name", "date", "signature"), List.of("Examined by", signer, "", ""),
            List.of("Reviewed by", "", "", "")), List.of(), List.of());
        page.close("header");
    }

    /** What page one has no room for: the texts that it may have cut, and the facts of each of several clusters. */
    void writeRest() {
        if (!cut.isEmpty()) {
            page.section("in-full", "The longer entries of page one in full");
            entries(cut, false);
            page.close("section");
        }
        for (int i = 0; clusters.size() > 1 && i < clusters.size(); i++) {
            page.element("h2", Words.cluster(clusters.get(i).report().clusterId()));
            entries(Stream.concat(checks(clusters.get(i)).stream(), facts(i).stream()).toList(), false);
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
                page.clamped("dd", entry.lines());
            } else {
                page.open("dd");
            }
            (entry.ours() ? page.coded(entry.text()) : page.text(entry.text())).close("dd");
        }
        page.close("dl");
    }

    private static List<Entry> checks(ClusterCase cluster) {
        QuorumSentences sentences = new QuorumSentences(cluster);
        return List.of(new Entry(VOTERS, sentences.voters(), 5, true), new Entry(CLUSTER_ID, sentences.clusterId(), 4, true));
    }

    /** Those that fail a check come first. */
    private List<Entry> checksOfEach() {
        List<Entry> entries = new ArrayList<>();
        clusters.stream().sorted(Comparator.comparing(cluster -> !fails(cluster))).limit(CLUSTERS)
            .forEach(cluster -> entries.add(new Entry("Cluster", nameAmongOthers(cluster.report()) + ". " + CLUSTER_ID + ": "
                + ClusterIdWords.result(cluster.table()) + ". " + VOTERS + ": " + new QuorumSentences(cluster).voters(), 4,
                false)));
        if (clusters.size() > 1) {
            entries.add(new Entry("More", "The next pages have the period, the changes of access and the findings of "
                + (clusters.size() > CLUSTERS ? "all " + clusters.size() + " clusters, with their checks." : "each cluster."), 2,
                true));
        }
        return entries;
    }

    /** Two histories can have the same cluster id. */
    private String nameAmongOthers(ClusterReport cluster) {
        boolean shared = clusters.stream().filter(other -> name(other.report()).equals(name(cluster))).count() > 1;
        return !shared ? name(cluster)
            : name(cluster) + ", as in " + Names.some(cluster.cluster().copies().stream().map(copy -> copy.id().name()));
    }

    private static boolean fails(ClusterCase cluster) {
        return ClusterIdWords.fails(cluster.table())
            || cluster.table().rows().stream().anyMatch(row -> row.result() == QuorumRow.Result.FAIL);
    }

    private List<Entry> facts(int index) {
        QuorumSentences sentences = new QuorumSentences(clusters.get(index));
        List<FindingLine> findings = answers.clusters().get(index).findings();
        List<Entry> facts = new ArrayList<>();
        facts.add(new Entry("Period", sentences.period(), 3, true));
        sentences.notCovered().ifPresent(times -> facts.add(new Entry("Not covered", times, 3, true)));
        add(facts, AccessSentences.brief(clusters.get(index).access()), false, List.of(4, 2, 2, 1));
        facts.add(new Entry("Findings", findings.isEmpty() ? "none" : AnswersText.counts(findings), 1, true));
        add(facts, AnswersText.examined(answers, index), true, List.of(2, 3, 1));
        return facts;
    }

    /** @param lines the limit of each row that there can be */
    private static void add(List<Entry> entries, List<List<String>> rows, boolean ours, List<Integer> lines) {
        for (int i = 0; i < rows.size(); i++) {
            entries.add(new Entry(rows.get(i).get(0), rows.get(i).get(1), lines.get(i), ours));
        }
    }

    private static List<Entry> scope(CaseFile caseFile) {
        List<Entry> facts = new ArrayList<>();
        caseFile.name().ifPresent(name -> facts.add(new Entry("Case", name, 1, false)));
        caseFile.examiner().ifPresent(examiner -> facts.add(new Entry("Examiner", examiner, 1, false)));
        caseFile.date().ifPresent(date -> facts.add(new Entry("Date", date.toString(), 1, false)));
        List<String> captures = caseFile.captures();
        if (!captures.isEmpty()) {
            facts.add(new Entry("Evidence", captures.size() <= CAPTURES ? String.join(", ", captures)
                : captures.get(0) + " and " + (captures.size() - 1) + " more, up to " + captures.get(captures.size() - 1), 1,
                false));
        }
        facts.add(new Entry("Audited with", Product.THIS.name() + " " + Product.THIS.version() + ", " + Rules.ALL.size()
            + " rules" + (caseFile.options().isEmpty() ? "" : ", " + String.join(" ", caseFile.options()))
            + ". Times that end in Z are UTC.", 2, false));
        return facts;
    }

    /** The next page has every diagnosis in full. */
    private void result() {
        List<Diagnosis> diagnoses = answers.triage().diagnoses();
        page.open("div", "verdict " + answers.tone().map(Severity::word).orElse("good"));
        page.clamped("p", 3).inline("strong", answers.tone().map(PageOneHtml::sign).orElse("✓") + " Result: "
            + answers.triage().urgency().map(urgency -> meaning(urgency, diagnoses) + " ").orElse(""))
            .coded(answers.lead()).close("p");
        if (diagnoses.isEmpty()) {
            Stream.of(new Entry("Result", answers.lead(), 3, true)).filter(Entry::mayBeCut).forEach(cut::add);
        }
        page.clamped("p", 1).text(coverage()).close("p");
        page.open("div", "also");
        for (Diagnosis diagnosis : diagnoses.stream().skip(1).limit(FURTHER_DIAGNOSES).toList()) {
            page.open("p").inline("strong", diagnosis.urgency().label() + ": ").coded(diagnosis.summary()).close("p");
        }
        page.close("div");
        if (diagnoses.size() > 1 || !answers.triage().plan().isEmpty()) {
            page.clamped("p", 1).text(counts(diagnoses) + "The next page has the causes"
                + (answers.triage().plan().isEmpty() ? "." : " and what to do.")).close("p");
        }
        page.close("div");
    }

    /** True however many of them the printed page has room for. */
    private static String counts(List<Diagnosis> diagnoses) {
        Map<Urgency, Long> counts = diagnoses.stream()
            .collect(Collectors.groupingBy(Diagnosis::urgency, LinkedHashMap::new, Collectors.counting()));
        return diagnoses.size() < 2 ? "" : "In all: "
            + English.list(counts.entrySet().stream().map(same -> same.getValue() + " " + same.getKey().label()).toList()) + ". ";
    }

    private String coverage() {
        List<String> shares = clusters.stream().flatMap(cluster -> new QuorumSentences(cluster).share().stream()).toList();
        if (shares.isEmpty()) {
            return "The copies cover the whole period.";
        }
        return "The copies cover " + (clusters.size() == 1 ? shares.get(0) : "only a part")
            + " of the period. The result says nothing about the times that are not covered.";
    }

    /** What it says about the whole capture that its most urgent diagnosis has this urgency. */
    private static String meaning(Urgency urgency, List<Diagnosis> all) {
        if (!urgency.isPressing() && all.stream().anyMatch(other -> other.urgency() != urgency)) {
            return "there was trouble, and something is still uncertain.";
        }
        return switch (urgency) {
            case ACT_NOW -> "action is needed now.";
            case LOST -> "something was lost.";
            case DOWN -> "part of the cluster does not work.";
            case AT_RISK -> "something needs attention.";
            case OVER -> "there was trouble, and it is over.";
            case UNCERTAIN -> "something is uncertain.";
        };
    }
}
