package kraftaudit.gui.lanes;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import kraftaudit.audit.facts.lineage.BreakWords;
import kraftaudit.audit.facts.voters.AnswerWords;
import kraftaudit.audit.verdict.table.ClusterIdWords;
import kraftaudit.audit.verdict.table.QuorumRow;
import kraftaudit.audit.verdict.table.QuorumWords;
import kraftaudit.gui.explore.MomentAnswer;
import kraftaudit.gui.explore.SelectedMoment;
import kraftaudit.gui.selection.Exploration;
import kraftaudit.gui.widgets.CanvasPen;
import kraftaudit.gui.widgets.Controls;
import kraftaudit.gui.widgets.Digits;
import kraftaudit.gui.widgets.EntryWords;
import kraftaudit.gui.widgets.FactGrid;
import kraftaudit.gui.widgets.Soon;
import kraftaudit.replay.quorum.QuorumAnswer;
import kraftaudit.replay.quorum.clusterid.ClusterIdCheck;
import kraftaudit.replay.quorum.watermark.Certainty;

/** The answer for the selected moment, below the timeline: a sentence on the committed voters, and a line with the rest. */
public final class CursorStrip extends GridPane {
    private final Exploration exploration;
    private final Label sentence = FactGrid.text("", "answer");
    /** They have the whole width, so that they seldom wrap and move the tabs below them. */
    private final VBox details = new VBox();

    /** @param buttons actions for the moment under the cursor */
    public CursorStrip(Exploration exploration, Button... buttons) {
        this.exploration = exploration;
        setId("cursor");
        getStyleClass().add("cursor-strip");
        setMinHeight(USE_PREF_SIZE);
        sentence.setMaxWidth(Double.MAX_VALUE);
        sentence.setMinHeight(USE_PREF_SIZE);
        setHgrow(sentence, Priority.ALWAYS);
        HBox actions = Controls.row(0, buttons);
        actions.setMinWidth(USE_PREF_SIZE);
        add(sentence, 0, 0);
        add(details, 0, 1, 2, 1);
        add(actions, 1, 0);
        Soon refill = new Soon(this::fill);
        exploration.answer().addListener((of, old, now) -> refill.ask());
        fill();
    }

    private void fill() {
        details.getChildren().clear();
        MomentAnswer found = exploration.answer().get();
        String moment = "At " + Digits.moment(found.moment(), exploration.model().whole());
        List<QuorumAnswer> answers = found.answers();
        if (answers.isEmpty()) {
            say(moment);
            line(found.otherwise(), "small");
            return;
        }
        QuorumAnswer first = answers.get(0);
        Stream<Optional<String>> rest = Stream.of(AnswerWords.provisos(first), AnswerWords.changeBriefly(first)
            .filter(any -> first.asked() != QuorumAnswer.Asked.PRESENT), highWatermark(first));
        if (answers.size() == 1) {
            say(moment + ", the committed voters" + found.whose(first) + " were " + AnswerWords.withCertainty(first) + ".");
        } else {
            say(moment + ", there were " + answers.size() + " logs, with these committed voters:");
            answers.forEach(answer -> line(EntryWords.capital(found.whose(answer).strip()) + ": " + AnswerWords.withReason(answer)
                + "." + highWatermark(answer).map(range -> " " + range).orElse(""), "small"));
            rest = Stream.empty();
        }
        if (answers.stream().anyMatch(answer -> answer.certainty() == Certainty.SPLIT)) {
            sentence.getStyleClass().add("alarm");
        }
        Optional<String> undone = found.undoneBy().map(event -> "This was undone by " + BreakWords.name(event) + ".")
            .or(() -> whichLog(found));
        boolean fails = first.clusterIdCheck() == ClusterIdCheck.Result.FAIL;
        String words = Stream.concat(rest, Stream.of(undone, check(first).filter(_ -> !fails))).flatMap(Optional::stream)
            .collect(Collectors.joining(" "));
        if (answers.size() == 1 && !fails || !words.isEmpty()) {
            line(words, "small");
        }
        if (fails) {
            line(failure(first), "alarm");
        }
    }

    private Optional<QuorumRow> rowOf(QuorumAnswer answer) {
        return exploration.explorer().rowOf(answer).filter(its -> its.clusterIdResult() == answer.clusterIdCheck());
    }

    private String failure(QuorumAnswer answer) {
        return rowOf(answer).filter(row -> row.facts().isPresent()).flatMap(ClusterIdWords::why)
            .map(why -> "The cluster id check fails here: " + why + ".")
            .orElseGet(() -> AnswerWords.clusterIdCheck(answer));
    }

    private Optional<String> check(QuorumAnswer answer) {
        return Optional.of(rowOf(answer).map(its -> "Cluster id check: " + QuorumWords.check(its) + ".")
            .orElseGet(() -> AnswerWords.clusterIdCheck(answer))).filter(any -> exploration.explorer().checksClusterId());
    }

    private static Optional<String> highWatermark(QuorumAnswer answer) {
        if (answer.asked() == QuorumAnswer.Asked.PRESENT) {
            return answer.branch().map(any -> "The high watermark was " + AnswerWords.range(answer.highWatermark()) + ".");
        }
        return AnswerWords.highWatermark(answer);
    }

    private void say(String words) {
        sentence.setText(CanvasPen.printable(words));
        sentence.getStyleClass().remove("alarm");
    }

    private void line(String words, String style) {
        details.getChildren().add(FactGrid.text(words, style));
    }

    /** A high watermark can have occurred in several logs of the cluster. */
    private static Optional<String> whichLog(MomentAnswer found) {
        return Optional.of(BreakWords.which(found.generation()))
            .filter(which -> !which.isEmpty() && found.moment() instanceof SelectedMoment.HighWatermark)
            .map(which -> "This is the cluster's log" + which + ".");
    }
}
