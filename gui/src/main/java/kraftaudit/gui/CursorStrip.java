package kraftaudit.gui;

import java.util.Optional;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import kraftaudit.audit.answers.ClusterIdSpan;
import kraftaudit.audit.explore.Explorer;
import kraftaudit.audit.quorum.QuorumRow;
import kraftaudit.audit.quorum.QuorumWords;
import kraftaudit.gui.model.ClusterViewModel;
import kraftaudit.replay.Status;
import kraftaudit.replay.VoterSpan;

/** One line below the timeline: where the cursor is, and the committed voters and the check of the cluster id there. */
final class CursorStrip extends HBox {
    private final Explorer explorer;
    private final ClusterViewModel model;
    private final FlowPane facts = new FlowPane(18, 0);

    /** @param buttons actions for the moment under the cursor */
    CursorStrip(Explorer explorer, ClusterViewModel model, Button... buttons) {
        this.explorer = explorer;
        this.model = model;
        setId("cursor");
        getStyleClass().add("cursor-strip");
        setMinHeight(USE_PREF_SIZE);
        facts.setAlignment(Pos.CENTER_LEFT);
        setHgrow(facts, Priority.ALWAYS);
        getChildren().add(facts);
        getChildren().addAll(buttons);
        model.cursor().addListener((of, old, now) -> fill());
        model.selected().addListener((of, old, now) -> fill());
        fill();
    }

    private void fill() {
        long h = model.cursor().get();
        facts.getChildren().setAll(FactGrid.text(place(h), "answer"));
        if (h == ClusterViewModel.NONE) {
            return;
        }
        Optional<VoterSpan> committed = StatePane.committed(model, h);
        Optional<QuorumRow> row = explorer.quorumAt(h);
        boolean split = row.flatMap(QuorumRow::facts).filter(QuorumRow.Facts::disputed).isPresent();
        fact("Committed voters", committed.map(span -> QuorumWords.voters(span) + " ("
            + (split ? "split" : span.status().map(EntryWords::word).orElse("by configuration")) + ")").orElse("unknown"), split);
        fact("Cluster id check", row.map(QuorumWords::check).orElse("not examined"),
            row.filter(its -> its.clusterIdResult() == ClusterIdSpan.Result.FAIL).isPresent());
    }

    private String place(long h) {
        if (h <= 0) {
            return h == ClusterViewModel.NONE ? "No moment chosen" : "Before the first record";
        }
        String time = Digits.clock(model);
        return "High watermark " + Digits.grouped(h) + (time.isEmpty() ? "" : ", " + time) + model.statusAtCursor()
            .filter(status -> status != Status.PROVEN).map(status -> ", " + EntryWords.word(status)).orElse("");
    }

    private void fact(String question, String answer, boolean fails) {
        HBox both = new HBox(6, FactGrid.text(question, "small"), FactGrid.text(answer, fails ? "alarm" : "answer"));
        both.setAlignment(Pos.CENTER_LEFT);
        facts.getChildren().add(both);
    }
}
