package kraftaudit.audit.output.casefile;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.account.Accounts;
import kraftaudit.audit.facts.account.LostWords;
import kraftaudit.audit.facts.lineage.BreakWords;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.audit.facts.voters.EffectWords;
import kraftaudit.audit.facts.voters.FateWords;
import kraftaudit.audit.print.HtmlPage;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.verdict.answers.Answers;
import kraftaudit.audit.verdict.diagnosis.Diagnosis;
import kraftaudit.audit.verdict.table.CoverageSentences;
import kraftaudit.audit.verdict.table.QuorumLine;
import kraftaudit.audit.verdict.table.QuorumLines;
import kraftaudit.audit.verdict.table.QuorumRow;
import kraftaudit.audit.verdict.table.QuorumTable;
import kraftaudit.audit.verdict.table.QuorumWords;
import kraftaudit.audit.views.audit.Words;
import kraftaudit.replay.account.facts.Loss;
import kraftaudit.replay.account.nodes.Interval;
import kraftaudit.replay.quorum.changes.QuorumChange;

/** The sections of the HTML report about what happened in the period. */
record HistoryHtml(HtmlPage page, Answers answers, List<ClusterCase> clusters) {
    private static final int TABLE_ROWS = 200;
    private static final int NOTES = 8;
    private static final int LOSSES = 50;
    private static final int ACCESS_CHANGES = 25;

    /** Lines of the central table, and why those that were examined did not pass. */
    static void lines(HtmlPage page, List<QuorumLine> lines) {
        List<List<String>> cells = new ArrayList<>(List.of(List.of("from", "high watermarks", "committed voters", "what changed",
            "outcome", "metadata.version", "cluster id check")));
        lines.forEach(line -> cells.add(List.of(Times.ifKnown(line.from()), line.highWatermarks(), line.voters(), line.change(),
            line.outcome(), line.level(), line.check())));
        page.table("central", cells, List.of(), styles(lines));
        lines.stream().flatMap(line -> line.row().stream())
            .filter(row -> row.result() == QuorumRow.Result.UNDECIDED || row.result() == QuorumRow.Result.FAIL)
            .map(row -> (row.result() == QuorumRow.Result.FAIL ? "Fails" : "Undecided") + " at "
                + Names.range(row.first().orElseThrow(), row.last().orElseThrow()) + ": " + QuorumWords.note(row) + ".")
            .limit(NOTES).forEach(note -> page.open("p", "small").text(note).close("p"));
    }

    /** For page one, where a control has the result of the cluster id check. */
    static void briefLines(HtmlPage page, List<QuorumLine> lines) {
        List<List<String>> cells = new ArrayList<>(List.of(List.of("from", "high watermarks", "voters", "what changed",
            "outcome")));
        lines.forEach(line -> cells.add(List.of(Times.ifKnown(line.from()), line.highWatermarks(), line.voters(), line.change(),
            line.outcome() + (line.row().filter(QuorumRow::failsByProfile).isPresent() ? "; cluster id " + line.check() : ""))));
        page.table("central", cells, List.of(), styles(lines));
    }

    private static List<String> styles(List<QuorumLine> lines) {
        return lines.stream().map(line -> line.row().map(QuorumRow::result)
            .orElse(line.isTrouble() ? QuorumRow.Result.FAIL : QuorumRow.Result.NOT_EXAMINED).name().toLowerCase(Locale.ROOT))
            .toList();
    }

    private void heading(ClusterCase cluster) {
        if (clusters.size() > 1) {
            page.element("h3", Words.cluster(cluster.report().cluster()));
        }
    }

    void table() {
        page.section("table", "Committed voters at every high watermark");
        for (ClusterCase cluster : clusters) {
            heading(cluster);
            List<QuorumLine> lines = QuorumLines.all(cluster.table());
            lines(page, lines.subList(0, Math.min(TABLE_ROWS, lines.size())));
            more(lines.size() - TABLE_ROWS, "quorum.csv has them all");
            List<QuorumChange> changes = cluster.table().allChanges();
            changes(page, cluster.table(), changes.subList(0, Math.min(TABLE_ROWS, changes.size())));
            more(changes.size() - TABLE_ROWS, "voter-changes.csv has them all");
            CoverageSentences.all(cluster.table()).forEach(page::prose);
        }
        page.close("section");
    }

    static void changes(HtmlPage page, QuorumTable history, List<QuorumChange> changes) {
        if (!changes.isEmpty()) {
            List<List<String>> rows = new ArrayList<>(List.of(List.of("time", "change", "voters", "outcome", "evidence")));
            changes.forEach(one -> rows.add(List.of(Times.ifKnown(one.timestamp().orElse(-1)),
                FateWords.summary(one), QuorumWords.voters(one),
                QuorumWords.outcome(one) + BreakWords.undone(history.undoing(one)),
                FateWords.evidence(one) + history.effectOf(one)
                    .map(effect -> ". It took effect " + EffectWords.withEvidence(effect, one.timestamp().orElse(-1)))
                    .orElse(""))));
            page.element("h3", "Every change of the voters");
            page.table("changes", rows, List.of(), List.of());
        }
    }

    private void more(int count, String where) {
        if (count > 0) {
            page.prose("There " + (count == 1 ? "is " : "are ") + Names.count(count, "more row") + "; " + where + ".");
        }
    }

    void incidents() {
        page.section("incidents", "Incidents and routine");
        for (int i = 0; i < clusters.size(); i++) {
            heading(clusters.get(i));
            IncidentsHtml.write(page, answers.clusters().get(i).overview(), clusters.get(i).report().analysis());
        }
        page.close("section");
    }

    void lostMessages() {
        page.section("losses", "Lost messages");
        for (ClusterCase cluster : clusters) {
            heading(cluster);
            Analysis analysis = cluster.report().analysis();
            List<Loss> counted = Accounts.of(analysis).losses().stream()
                .filter(loss -> !loss.partitions().isEmpty() && Interval.at(loss.time()).overlaps(analysis.times())).toList();
            List<List<String>> losses = diagnosed(cluster, counted);
            if (!counted.isEmpty()) {
                page.table(new LostWords(Nodes.of(analysis.whole()), -1).table(counted, LOSSES), List.of());
                more(counted.size() - LOSSES, "`kraft-audit incidents --format json` lists all");
                LostWords.meaning(counted).ifPresent(meaning -> page.element("p", meaning));
            } else if (losses.isEmpty()) {
                page.element("p", analysis.replicas().areExamined()
                    ? "The metadata log and the copied partition folders show no loss of messages."
                    : "The metadata log shows no event that is known to have lost messages. The partition folders, which hold "
                        + "the messages, were not examined.");
            }
            if (losses.isEmpty()) {
                continue;
            }
            List<List<String>> rows = new ArrayList<>(List.of(List.of("partition", "when", "cause", "messages")));
            rows.addAll(losses.subList(0, Math.min(LOSSES, losses.size())));
            page.table(rows, List.of());
            more(losses.size() - LOSSES, "`kraft-audit partitions` lists every partition");
        }
        page.close("section");
    }

    /** The other partitions that a diagnosis of loss or of imminent loss names, such as after a power loss. */
    private List<List<String>> diagnosed(ClusterCase cluster, List<Loss> counted) {
        List<List<String>> rows = new ArrayList<>();
        Set<String> listed = new HashSet<>();
        counted.stream().filter(Loss::isCertain).forEach(loss -> listed.addAll(loss.partitions()));
        for (Diagnosis diagnosis : answers.triage().diagnoses()) {
            boolean lost = diagnosis.urgency() == Urgency.LOST;
            if ((lost || diagnosis.urgency() == Urgency.ACT_NOW) && diagnosis.clusterId().equals(cluster.report().clusterId())) {
                String cause = "see the diagnosis " + diagnosis.urgency().label();
                diagnosis.partitions().stream().filter(listed::add).forEach(partition -> rows.add(List.of(partition,
                    Times.ifKnown(diagnosis.time().orElse(-1)), cause, lost ? "lost" : "at risk; they can still be saved")));
            }
        }
        rows.sort(Comparator.comparing(row -> row.get(0)));
        return rows;
    }

    void access() {
        page.section("access", "Access");
        for (ClusterCase cluster : clusters) {
            heading(cluster);
            AccessSummary access = cluster.access();
            page.element("p", AccessSentences.atEnd(access));
            if (access.changes().isEmpty()) {
                continue;
            }
            Set<String> newcomers = Set.copyOf(access.newcomers());
            List<AccessSummary.Change> shown = access.ranked().stream().limit(ACCESS_CHANGES).toList();
            List<List<String>> rows = new ArrayList<>(List.of(List.of("who", "when", "change")));
            for (AccessSummary.Change change : shown) {
                String who = change.principal().map(name -> name + (newcomers.contains(name) ? " (new)" : "")).orElse("unknown");
                rows.add(List.of(who, AccessSentences.when(change.change()), AccessSentences.what(change)));
            }
            page.table("access", rows, List.of(), List.of());
            more(access.changes().size() - ACCESS_CHANGES, "access-changes.csv has them all");
        }
        String legend = clusters.stream().allMatch(cluster -> cluster.access().changes().isEmpty()) ? ""
            : "The most powerful rights come first. \"New\" marks those who had no rule when the period began. ";
        page.open("p", "small").text(legend + "A right that was granted and revoked within a time that is not covered leaves no "
            + "trace. The log does not show who granted or used a right.").close("p");
        page.close("section");
    }
}
