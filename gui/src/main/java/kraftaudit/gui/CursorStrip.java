package kraftaudit.gui;

import java.util.List;
import java.util.Optional;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import kraftaudit.audit.English;
import kraftaudit.audit.lineage.Generations;
import kraftaudit.audit.quorum.QuorumWords;
import kraftaudit.audit.quorum.rows.QuorumRow;
import kraftaudit.audit.watermarks.AnswerThen;
import kraftaudit.audit.watermarks.VoterAnswer;
import kraftaudit.audit.watermarks.Watermarks;
import kraftaudit.audit.words.Names;
import kraftaudit.gui.model.ClusterViewModel;
import kraftaudit.replay.Status;
import kraftaudit.replay.clusterid.ClusterIdCheck;

/** One line below the timeline: where the cursor is, and the committed voters and the check of the cluster id there. */
final class CursorStrip extends HBox {
    private final Exploration exploration;
    private final ClusterViewModel model;
    private final FlowPane facts = new FlowPane(18, 0);

    /** @param buttons actions for the moment under the cursor */
    CursorStrip(Exploration exploration, Button... buttons) {
        this.exploration = exploration;
        model = exploration.model();
        setId("cursor");
        getStyleClass().add("cursor-strip");
        setMinHeight(USE_PREF_SIZE);
        facts.setAlignment(Pos.CENTER_LEFT);
        facts.setMinWidth(0);
        setHgrow(facts, Priority.ALWAYS);
        getChildren().add(facts);
        getChildren().addAll(buttons);
        Soon refill = new Soon(this::fill);
        model.cursor().addListener((of, old, now) -> refill.ask());
        model.selected().addListener((of, old, now) -> refill.ask());
        model.askedTime().addListener((of, old, now) -> refill.ask());
        exploration.then().addListener((of, old, now) -> refill.ask());
        fill();
    }

    private void fill() {
        if (model.askedTime().get().isPresent()) {
            facts.getChildren().setAll(FactGrid.text(Digits.clock(model), "answer"));
            exploration.then().get().filter(then -> then.time() == model.cursorTime()).ifPresent(then -> atTime(then.answers()));
            return;
        }
        long h = model.cursor().get();
        boolean lost = model.statusAtCursor().equals(Optional.of(Status.LOST));
        facts.getChildren().setAll(FactGrid.text(place(h, lost), "answer"));
        if (h == ClusterViewModel.NONE) {
            return;
        }
        List<VoterAnswer> answers = StatePane.committed(model, h);
        answers.forEach(answer -> fact("Committed voters" + StatePane.whose(model, answers, answer), QuorumWords.answer(answer),
            answer.disputed()));
        long highWatermark = StatePane.highWatermark(model, h);
        answers.stream().limit(1)
            .flatMap(answer -> new Watermarks(model.report().cluster(), answer.branch()).inProgress(highWatermark).stream())
            .forEach(ids -> fact("Appended", English.list(ids), false));
        if (answers.isEmpty()) {
            fact("Committed voters", "unknown", false);
        }
        check(highWatermark);
    }

    /** Kafka does not store when its high watermark moved, so a time only has bounds. */
    private void atTime(List<AnswerThen> answers) {
        if (answers.isEmpty()) {
            boolean isEarlier = Generations.isOfEarlierLog(model.report().analysis(), model.cursorTime());
            fact("Committed voters", isEarlier ? "not in this log; choose the earlier one above"
                : "unknown, because no copy covers this time", false);
            return;
        }
        List<VoterAnswer> latest = answers.stream().map(AnswerThen::latest).toList();
        for (AnswerThen then : answers) {
            String least = then.atLeast() > 0 ? "between " + Names.number(then.atLeast()) + " and " : "at most ";
            fact("High watermark", least + Names.number(then.highWatermark()), false);
            fact("Committed voters" + StatePane.whose(model, latest, then.latest()), QuorumWords.answer(then),
                then.latest().disputed());
        }
        check(answers.get(0).highWatermark());
    }

    private void check(long highWatermark) {
        Optional<QuorumRow> row = exploration.explorer().quorumAt(highWatermark).stream().findFirst();
        fact("Cluster id check", row.map(QuorumWords::check).orElse("not examined"),
            row.filter(its -> its.clusterIdResult() == ClusterIdCheck.Result.FAIL).isPresent());
    }

    private String place(long h, boolean lost) {
        if (h <= 0) {
            return h == ClusterViewModel.NONE ? "No moment chosen" : "Before the first record";
        }
        String time = Digits.clock(model);
        return (lost ? "Lost record at offset " + Names.number(h - 1) : "High watermark " + Names.number(h))
            + (time.isEmpty() ? "" : ", " + time);
    }

    private void fact(String question, String answer, boolean fails) {
        HBox fact = Controls.row(6, FactGrid.text(question, "small"), FactGrid.text(answer, fails ? "alarm" : "answer"));
        fact.maxWidthProperty().bind(facts.widthProperty());
        facts.getChildren().add(fact);
    }
}
