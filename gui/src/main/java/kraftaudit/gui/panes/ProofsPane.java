package kraftaudit.gui.panes;

import java.util.List;
import java.util.function.Consumer;
import javafx.collections.ListChangeListener;
import javafx.scene.control.ScrollPane;
import kraftaudit.audit.facts.Locator;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.verdict.table.QuorumWords;
import kraftaudit.audit.views.audit.ProofText;
import kraftaudit.gui.model.ClusterViewModel;
import kraftaudit.gui.model.Session;
import kraftaudit.gui.widgets.Paragraphs;
import kraftaudit.gui.widgets.Sheets;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.Status;
import kraftaudit.replay.proof.Proof;

/** The notes at the cursor, and what proves the last record before it. It says nothing about the voters or the high watermark. */
public final class ProofsPane extends ScrollPane {
    private final ClusterViewModel model;
    private final Consumer<Locator> show;

    /** @param show shows the record at a place */
    public ProofsPane(ClusterViewModel model, Consumer<Locator> show) {
        this.model = model;
        this.show = show;
        setId("proofs");
        setAccessibleText("Proofs of the record at the cursor");
        Sheets.readable(this);
        model.cursor().addListener((of, old, now) -> fill());
        model.notes().addListener((ListChangeListener<Session.Note>) change -> fill());
        visibleProperty().addListener((of, old, now) -> fill());
    }

    private void fill() {
        if (!isVisible()) {
            return;
        }
        Paragraphs out = new Paragraphs();
        out.getStyleClass().add("summary");
        long offset = model.cursor().get() - 1;
        model.notes().stream().filter(note -> note.offset() == offset + 1).forEach(note -> out.text(note.text(), "note"));
        CaptureHistory cluster = model.report().cluster();
        List<Branch> holding = cluster.branches().stream().filter(branch -> branch.held().epochAt(offset).isPresent())
            .filter(branch -> branch.isMain() || offset >= branch.forkOffset().orElse(0)).toList();
        for (Branch branch : holding) {
            String whose = holding.size() > 1 || !branch.isMain() ? " " + QuorumWords.whose(cluster, branch) : "";
            Status status = cluster.status(offset, branch.held().epochAt(offset).getAsInt());
            out.text("The record at offset " + Names.number(offset) + whose + " is " + Names.status(status) + ".", "strong");
            branch.proofsOf(offset).forEach(proof -> proof(out, proof));
            branch.copies().stream().limit(1).map(copy -> Locator.offset(copy, offset))
                .forEach(place -> out.link("Show the record " + place.text(), () -> show.accept(place)));
        }
        if (holding.isEmpty()) {
            out.text("No copy has the record before the cursor.", "small");
        }
        setContent(out);
    }

    /** Its sentence links to the record that it is about. */
    private void proof(Paragraphs out, Proof proof) {
        String sentence = ProofText.sentence(proof);
        proof.evidence().stream().findFirst().ifPresentOrElse(evidence -> {
            String file = evidence.place().file();
            out.link(sentence, () -> show.accept(new Locator(evidence.copy(), evidence.offset().orElse(-1),
                file.substring(file.lastIndexOf('/') + 1), evidence.place().position())));
        }, () -> out.text(sentence));
    }
}
