package kraftaudit.gui;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.scene.control.Button;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import kraftaudit.audit.moment.AnswerWords;
import kraftaudit.audit.moment.Certainty;
import kraftaudit.audit.moment.QuorumAnswer;
import kraftaudit.audit.quorum.QuorumWords;
import kraftaudit.audit.words.Names;
import kraftaudit.gui.model.ClusterViewModel;
import kraftaudit.replay.Status;
import kraftaudit.replay.clusterid.ClusterIdCheck;

/** The answer for the cursor, below the timeline: a sentence on the committed voters, and a line with the rest. */
final class CursorStrip extends HBox {
    private final Exploration exploration;
    private final ClusterViewModel model;
    private final VBox lines = new VBox();

    /** @param buttons actions for the moment under the cursor */
    CursorStrip(Exploration exploration, Button... buttons) {
        this.exploration = exploration;
        model = exploration.model();
        setId("cursor");
        getStyleClass().add("cursor-strip");
        setMinHeight(USE_PREF_SIZE);
        lines.setMinWidth(0);
        lines.setPrefWidth(0);
        setHgrow(lines, Priority.ALWAYS);
        getChildren().add(lines);
        getChildren().addAll(buttons);
        Soon refill = new Soon(this::fill);
        model.cursor().addListener((of, old, now) -> refill.ask());
        model.selected().addListener((of, old, now) -> refill.ask());
        model.askedTime().addListener((of, old, now) -> refill.ask());
        exploration.then().addListener((of, old, now) -> refill.ask());
        fill();
    }

    private void fill() {
        lines.getChildren().clear();
        if (model.askedTime().get().isPresent()) {
            atTime();
        } else if (model.cursor().get() == ClusterViewModel.NONE) {
            line("Click in the timeline to see who the committed voters were.", "answer");
        } else {
            long cursor = model.cursor().get();
            boolean isLost = model.statusAtCursor().equals(Optional.of(Status.LOST));
            String time = Digits.clock(model);
            String place = isLost ? "At the lost record at offset " + Names.number(cursor - 1)
                : "At high watermark " + Names.number(cursor);
            answer(place + (time.isEmpty() ? "" : ", " + time), exploration.answers().at(cursor), "unknown");
        }
    }

    /** The answer for a time is read from the files, and follows the cursor a moment later. */
    private void atTime() {
        Optional<CursorAnswers.Then> then = exploration.then().get().filter(known -> known.time() == model.cursorTime());
        if (then.isEmpty()) {
            line("At " + Digits.clock(model), "answer");
            line("", "small");
            return;
        }
        answer("At " + Digits.clock(model), then.get().answers(), then.get().otherwise());
    }

    private void answer(String moment, List<QuorumAnswer> answers, String otherwise) {
        if (answers.isEmpty()) {
            line(moment + ", the committed voters are " + otherwise + ".", "answer");
            line("", "small");
            return;
        }
        for (QuorumAnswer answer : answers) {
            line(moment + ", the committed voters" + StatePane.whose(model, answers, answer) + " were "
                + AnswerWords.withReason(answer) + ".", answer.certainty() == Certainty.SPLIT ? "alarm" : "answer");
        }
        QuorumAnswer first = answers.get(0);
        String check = exploration.explorer().quorumAt(first.highWatermark().atMost()).stream()
            .filter(row -> row.clusterIdResult() == first.clusterIdCheck()).findFirst().map(QuorumWords::check)
            .orElse("not examined");
        String details = Stream.of(AnswerWords.changeBriefly(first), AnswerWords.highWatermark(first),
            Optional.of("Cluster id check: " + check + ".")).flatMap(Optional::stream).collect(Collectors.joining(" "));
        line(details, first.clusterIdCheck() == ClusterIdCheck.Result.FAIL ? "alarm" : "small");
    }

    private void line(String words, String style) {
        lines.getChildren().add(FactGrid.text(words, style));
    }
}
