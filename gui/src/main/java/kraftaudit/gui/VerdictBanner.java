package kraftaudit.gui;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.Severity;
import kraftaudit.audit.facts.voters.AnswerWords;
import kraftaudit.audit.facts.words.CoverageWords;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.remedy.members.Members;
import kraftaudit.audit.rules.catalogue.Rules;
import kraftaudit.audit.rules.start.MemberRows;
import kraftaudit.audit.verdict.answers.Answer;
import kraftaudit.audit.verdict.answers.Answers;
import kraftaudit.audit.verdict.answers.ClusterAnswers;
import kraftaudit.audit.verdict.answers.CommittedVoters;
import kraftaudit.audit.verdict.answers.LastChange;
import kraftaudit.audit.verdict.answers.NodeAnswer;
import kraftaudit.audit.verdict.answers.PartitionLeaders;
import kraftaudit.audit.verdict.answers.Readiness;
import kraftaudit.audit.verdict.answers.RecoverFrom;
import kraftaudit.audit.verdict.answers.Undecided;
import kraftaudit.audit.verdict.diagnosis.Diagnosis;
import kraftaudit.audit.verdict.diagnosis.Sources;
import kraftaudit.audit.verdict.table.ClusterIdWords;
import kraftaudit.audit.verdict.table.CoverageSentences;
import kraftaudit.audit.verdict.table.HistoryCoverage;
import kraftaudit.audit.verdict.table.QuorumTable;
import kraftaudit.audit.views.timeline.Kind;
import kraftaudit.audit.views.timeline.Timeline;
import kraftaudit.gui.explore.Brief;
import kraftaudit.gui.explore.Explorer;
import kraftaudit.gui.explore.Story;
import kraftaudit.gui.selection.Exploration;
import kraftaudit.gui.widgets.CanvasPen;
import kraftaudit.gui.widgets.Controls;
import kraftaudit.gui.widgets.FactGrid;
import kraftaudit.gui.widgets.Paragraphs;
import kraftaudit.reader.collect.RedactedCopy;
import kraftaudit.replay.plan.members.Quorum;
import kraftaudit.replay.quorum.QuorumAnswer;
import kraftaudit.replay.quorum.QuorumHistory;

/**
 * The headline and the fields of what is selected, which is at first the most urgent diagnosis. That diagnosis always decides
 * the colour. The state at the end is always there, and what was examined is one click away.
 */
final class VerdictBanner extends VBox {
    /** In large type, more characters would take more than two lines from the timeline of a small window. */
    private static final int LONGEST_HEADLINE = 190;

    private final HBox headline = Controls.row(8);
    private final FieldCards cards = new FieldCards();

    /**
     * @param cluster the one that the window shows
     * @param differ  whether it matters which copy one takes
     * @param check   the verdict of {@code check}, which stands on the right
     */
    VerdictBanner(Answers answers, ClusterAnswers cluster, Exploration exploration, boolean differ, VerdictButtons check) {
        Optional<QuorumTable> table = exploration.explorer().table();
        Analysis analysis = exploration.explorer().analysis();
        Timeline timeline = exploration.model().whole();
        getStyleClass().addAll("verdict", tone(answers));
        setId("verdict");
        exploration.subject().subscribe(story -> show(story, answers, exploration.explorer()));
        FlowPane more = new FlowPane(20, 1);
        FlowPane facts = new FlowPane(20, 1, state(analysis));
        if (answers.isOfRedactedCopy()) {
            facts.getChildren().add(fact("Files", "a redacted copy", RedactedCopy.NOTICE));
        }
        QuorumAnswer present = QuorumHistory.of(analysis.quorum()).present();
        facts.getChildren().add(fact("Committed voters", AnswerWords.briefly(present), cluster.committedVoters().reason()));
        if (present.branch().isPresent()) {
            more.getChildren().add(fact("High watermark", AnswerWords.range(present.highWatermark()),
                AnswerWords.lowerBound(present.highWatermark()).orElse("This is its range at the end of the files.")));
        }
        // The timeline marks these in red, which an all-clear has to explain.
        long errors = !answers.isAllClear() ? 0 : timeline.lanes().stream().flatMap(lane -> lane.items().stream())
            .filter(item -> item.kind() == Kind.LOGGED_ERROR).count();
        if (errors > 0) {
            facts.getChildren().add(fact("Red marks", Names.count(errors, "logged error") + ", none ongoing",
                "The text logs have these errors. Nothing shows that one of them is still going on."));
        }
        boolean applies = cluster.kip1262().state() != Readiness.State.NOT_NEEDED;
        table.ifPresent(known -> facts.getChildren().add(fact("Cluster id check",
            applies ? ClusterIdWords.result(known) : cluster.kip1262().asCheck().answer(), ClusterIdWords.summary(known))));
        // The last records of a healthy cluster are never proven, and nobody has to choose among its copies.
        boolean isTroubled = answers.triage().urgency().filter(urgency -> urgency != Urgency.OVER).isPresent();
        cluster.all().stream().filter(answer -> isTroubled && (matters(answer) || differ && answer instanceof RecoverFrom))
            .forEach(answer -> facts.getChildren().addAll(facts(answer)));
        Optional<HistoryCoverage> covered = table.map(QuorumTable::coverage).filter(any -> !any.examined().isEmpty());
        covered.ifPresent(coverage -> (coverage.isComplete() ? more : facts).getChildren().add(fact(
            coverage.isComplete() ? "Covers" : "Covers " + CoverageSentences.share(coverage) + " of",
            Times.period(coverage.from(), coverage.until()),
            CoverageWords.sentence(cluster.overview().coverage()).orElse(cluster.overview().examined()))));
        Stream<String> examined = Sources.rows(answers.triage().examined().stream()
            .filter(one -> one.clusterId().equals(cluster.clusterId())).toList()).stream()
            .map(row -> row.get(0) + ": " + row.get(1) + ".");
        Region rest = new VBox(2, more, Paragraphs.coded(examined.collect(Collectors.joining(" ")), "plain"));
        facts.getChildren().add(more(rest));
        headline.setMinWidth(0);
        HBox.setHgrow(headline, Priority.ALWAYS);
        getChildren().addAll(Controls.row(12, headline, check), cards, facts, rest);
    }

    private void show(Story story, Answers answers, Explorer explorer) {
        Optional<Diagnosis> first = Brief.leading(answers.triage()).findFirst();
        Optional<Brief> own = Brief.of(story, explorer);
        Optional<Brief> brief = own.or(() -> first.filter(explorer.diagnoses()::contains)
            .flatMap(its -> Brief.of(explorer.stories().of(its), explorer)));
        Optional<Diagnosis> diagnosis = own.isPresent() ? story.diagnosis() : first;
        // The lead can add a doubt to the summary of the first diagnosis.
        String warning = answers.warning().filter(_ -> diagnosis.equals(first)).map(" "::concat).orElse("");
        String words = FactGrid.unmarked(brief.map(Brief::headline)
            .filter(text -> first.filter(its -> its.summary().equals(text)).isEmpty()).map(text -> text + warning)
            .orElse(answers.lead()));
        headline.getChildren().setAll(Paragraphs.whole(words, words.length() > LONGEST_HEADLINE ? "strong" : "headline"));
        diagnosis.ifPresent(its -> headline.getChildren().addFirst(Paragraphs.badge(its, explorer.analysis())));
        cards.show(brief.map(Brief::fields).orElse(List.of()));
    }

    /** One line with the leader, the voters that are up, and how many of them may fail. */
    private static Region state(Analysis analysis) {
        List<String> clauses = new ArrayList<>();
        Members.of(analysis).quorum().filter(quorum -> quorum.phase() != Quorum.Phase.SPLIT).ifPresent(quorum -> {
            quorum.leader().filter(any -> quorum.phase() == Quorum.Phase.LED)
                .ifPresent(leader -> clauses.add("controller " + leader + " leads"));
            List<Integer> up = quorum.shownToWork();
            clauses.add(up.isEmpty() ? "no voter is shown to be up"
                : Names.nodes("voter", up) + Names.verb(up.size(), "is", "are") + " up");
        });
        MemberRows.table(analysis).quorum().ifPresent(words -> clauses.add("quorum: " + words));
        HBox line = fact("At the end", clauses.isEmpty() ? "unknown" : String.join("  ·  ", clauses),
            "This is the state when the files end. They need not show what has happened since.");
        line.setId("end-state");
        return line;
    }

    /** A link that shows or hides the other sentences. */
    private static Hyperlink more(Region rest) {
        rest.setVisible(false);
        rest.managedProperty().bind(rest.visibleProperty());
        Hyperlink more = new Hyperlink("More");
        more.setId("more");
        more.getStyleClass().add("small");
        more.setOnAction(e -> {
            rest.setVisible(!rest.isVisible());
            more.setText(rest.isVisible() ? "Less" : "More");
            more.setVisited(false);
        });
        return more;
    }

    /** Whether somebody has to know it who has read the headline. The text report has all answers. */
    private static boolean matters(Answer answer) {
        return switch (answer) {
            case Undecided undecided -> !undecided.things().isEmpty();
            case PartitionLeaders leaders -> leaders.state() == PartitionLeaders.State.UNKNOWN;
            case CommittedVoters _, LastChange _, RecoverFrom _, Readiness _, NodeAnswer _ -> false;
        };
    }

    private static List<HBox> facts(Answer answer) {
        return switch (answer) {
            case Undecided undecided when undecided.rules().isEmpty() -> List.of();
            case Undecided undecided -> List.of(fact("These files cannot decide", Names.count(undecided.rules().size(), "check"),
                undecided.rules().stream().flatMap(id -> Rules.find(id).stream())
                    .map(rule -> rule.id() + ": " + rule.title() + ".").collect(Collectors.joining(" "))));
            // The plan of a recovery says what to do with it.
            case RecoverFrom _ -> List.of(fact("Most complete copy", answer.answer(), answer.reason()));
            case CommittedVoters _, LastChange _, PartitionLeaders _, Readiness _, NodeAnswer _ ->
                List.of(fact(answer.question(), answer.answer(), answer.reason()));
        };
    }

    private static HBox fact(String question, String answer, String reason) {
        Label name = Controls.label(question, "small");
        name.setMinWidth(USE_PREF_SIZE);
        Label words = Controls.label(CanvasPen.printable(answer), "answer");
        HBox both = new HBox(7, name, words);
        Tooltip.install(both, new Tooltip(CanvasPen.printable(FactGrid.unmarked(reason))));
        return both;
    }

    /** The style class for the colour. Green needs an all-clear; trouble that is over is calmer than trouble that lasts. */
    private static String tone(Answers answers) {
        if (answers.triage().urgency().filter(Paragraphs::isGrave).isPresent()) {
            return Severity.VIOLATION.word();
        }
        return answers.tone().filter(tone -> tone != Severity.NOTE).map(Severity::word).orElse(answers.isAllClear() ? "sound"
            : "open");
    }
}
