package kraftaudit.gui;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import kraftaudit.audit.facts.voters.AnswerWords;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.verdict.table.QuorumWords;
import kraftaudit.gui.model.ClusterViewModel;
import kraftaudit.replay.Status;
import kraftaudit.replay.quorum.QuorumAnswer;
import kraftaudit.replay.quorum.clusterid.ClusterIdCheck;
import kraftaudit.replay.quorum.watermark.Certainty;

/** The answer for the cursor, below the timeline: a sentence on the committed voters, and a line with the rest. */
final class CursorStrip extends GridPane {
    private final Exploration exploration;
    private final ClusterViewModel model;
    private final Label sentence = FactGrid.text("", "answer");
    /** They have the whole width, so that they seldom wrap and move the tabs below them. */
    private final VBox details = new VBox();

    /** @param buttons actions for the moment under the cursor */
    CursorStrip(Exploration exploration, Button... buttons) {
        this.exploration = exploration;
        model = exploration.model();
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
        model.cursor().addListener((of, old, now) -> refill.ask());
        model.selected().addListener((of, old, now) -> refill.ask());
        model.askedTime().addListener((of, old, now) -> refill.ask());
        model.viewport().addListener((of, old, now) -> {
            if (old.axis() != now.axis()) {
                refill.ask();
            }
        });
        exploration.then().addListener((of, old, now) -> refill.ask());
        fill();
    }

    private void fill() {
        details.getChildren().clear();
        if (model.askedTime().get().isPresent()) {
            atTime();
        } else if (model.cursor().get() == ClusterViewModel.NONE) {
            withoutDetails("Click in the timeline to see who the committed voters were.");
        } else {
            long cursor = model.cursor().get();
            boolean isLost = model.statusAtCursor().equals(Optional.of(Status.LOST));
            // A record that had to wait for a majority was committed later than it was written.
            OptionalLong delayed = exploration.voterChanges().delayed(cursor - 1, model.cursorTime());
            boolean waits = !isLost && exploration.answers().stallAt(cursor).isPresent();
            String time = delayed.isEmpty() || isLost || waits ? Digits.clock(model)
                : "not before " + Digits.clock(delayed.getAsLong());
            String place = "At high watermark " + Names.number(cursor);
            if (isLost || waits) {
                place = "At the " + (isLost ? "lost" : "waiting") + " record at offset " + Names.number(cursor - 1);
            }
            answer(place + (time.isEmpty() ? "" : ", " + time), exploration.answers().at(cursor), "unknown");
        }
    }

    /** The answer for a time is read from the files, and follows the cursor a moment later. */
    private void atTime() {
        Optional<CursorAnswers.Then> then = exploration.then().get().filter(known -> known.time() == model.cursorTime());
        if (then.isEmpty()) {
            withoutDetails("At " + Digits.clock(model));
            return;
        }
        answer("At " + Digits.clock(model), then.get().answers(), then.get().otherwise());
    }

    private void answer(String moment, List<QuorumAnswer> answers, String otherwise) {
        if (answers.isEmpty()) {
            withoutDetails(moment + ", the committed voters are " + otherwise + ".");
            return;
        }
        QuorumAnswer first = answers.get(0);
        if (answers.size() == 1) {
            say(moment + ", the " + voters(answers, first, AnswerWords.withCertainty(first)));
        } else {
            say(moment + ", there were " + answers.size() + " logs.");
            answers.forEach(answer -> line("The " + voters(answers, answer, AnswerWords.withReason(answer))
                + AnswerWords.highWatermark(answer).map(range -> " " + range).orElse(""), "small"));
        }
        if (answers.stream().anyMatch(answer -> answer.certainty() == Certainty.SPLIT)) {
            sentence.getStyleClass().add("alarm");
        }
        String check = exploration.explorer().quorumAt(first.highWatermark().atMost()).stream()
            .filter(row -> row.clusterIdResult() == first.clusterIdCheck()).findFirst().map(QuorumWords::check)
            .orElse("not examined");
        Stream<Optional<String>> ofOnlyLog = answers.size() > 1 ? Stream.empty()
            : Stream.of(AnswerWords.provisos(first), AnswerWords.changeBriefly(first), AnswerWords.highWatermark(first));
        Optional<String> checked = Optional.of("Cluster id check: " + check + ".")
            .filter(any -> exploration.explorer().checksClusterId());
        String rest = Stream.concat(ofOnlyLog, Stream.of(checked)).flatMap(Optional::stream).collect(Collectors.joining(" "));
        line(rest, first.clusterIdCheck() == ClusterIdCheck.Result.FAIL ? "alarm" : "small");
    }

    private String voters(List<QuorumAnswer> answers, QuorumAnswer answer, String words) {
        return "committed voters" + StatePane.whose(model, answers, answer) + " were " + words + ".";
    }

    private void withoutDetails(String words) {
        say(words);
        line("", "small");
    }

    private void say(String words) {
        sentence.setText(CanvasPen.printable(words));
        sentence.getStyleClass().remove("alarm");
    }

    private void line(String words, String style) {
        details.getChildren().add(FactGrid.text(words, style));
    }
}
