package kraftaudit.gui;

import java.util.Optional;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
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
        fact("Committed voters", committed.map(span -> QuorumWords.voters(span) + " ("
            + span.status().map(EntryWords::word).orElse("by configuration") + ")").orElse("unknown"), false);
        Optional<QuorumRow> row = explorer.quorumAt(h).filter(its -> its.facts().isPresent());
        fact("Cluster id record", row.map(QuorumWords::check).orElse("not examined"),
            row.flatMap(QuorumRow::facts).filter(known -> known.check().fails()).isPresent());
    }

    private String place(long h) {
        if (h <= 0) {
            return h == ClusterViewModel.NONE ? "No moment chosen" : "Before the first record";
        }
        String time = Digits.clock(model);
        return "At " + (time.isEmpty() ? "" : time + ", ") + "offset " + Digits.grouped(h - 1) + model.statusAtCursor()
            .filter(status -> status != Status.PROVEN).map(status -> ", " + EntryWords.word(status)).orElse("");
    }

    private void fact(String question, String answer, boolean fails) {
        HBox both = new HBox(6, FactGrid.text(question, "small"), FactGrid.text(answer, fails ? "alarm" : "answer"));
        both.setAlignment(Pos.CENTER_LEFT);
        facts.getChildren().add(both);
    }
}
