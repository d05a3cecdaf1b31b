package kraftaudit.gui.panes;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.collections.ListChangeListener;
import javafx.scene.control.ScrollPane;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.Locator;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.verdict.table.QuorumWords;
import kraftaudit.audit.views.audit.ProofText;
import kraftaudit.audit.views.timeline.ChangeFigure;
import kraftaudit.gui.explore.SelectedMoment;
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
        List.of(model.cursor(), model.moment(), model.selected(), model.inOtherLog())
            .forEach(followed -> followed.addListener(_ -> fill()));
        model.notes().addListener((ListChangeListener<Session.Note>) change -> fill());
        visibleProperty().addListener((of, old, now) -> fill());
    }

    private void fill() {
        if (!isVisible()) {
            return;
        }
        Paragraphs out = new Paragraphs();
        out.getStyleClass().add("summary");
        model.notes().stream().filter(note -> note.at().equals(model.lastingMoment()))
            .forEach(note -> out.text(note.text(), "note"));
        Optional<SelectedMoment.HighWatermark> other = model.inOtherLog().get();
        Optional<Analysis> log = other.isEmpty() ? Optional.of(model.report().analysis()) : model.otherLogs().logOf(other.get());
        changeWithoutRecord().ifPresentOrElse(mark -> lost(out, mark),
            () -> log.ifPresent(its -> record(out, its.cluster(),
                other.map(SelectedMoment.HighWatermark::value).orElse(model.cursor().get()) - 1)));
        setContent(out);
    }

    /** Another record has taken the offset of a change that every copy has truncated, and its proofs say nothing about it. */
    private Optional<ChangeFigure> changeWithoutRecord() {
        return model.selected().get().filter(item -> item.locator().isEmpty())
            .flatMap(item -> model.lane(item).flatMap(lane -> lane.figure(item))).filter(ChangeFigure.class::isInstance)
            .map(ChangeFigure.class::cast).filter(mark -> !mark.change().isCommitted());
    }

    private static void lost(Paragraphs out, ChangeFigure mark) {
        out.text(mark.title() + ". No copy has its record.", "strong");
        out.text(mark.evidence());
    }

    private void record(Paragraphs out, CaptureHistory cluster, long offset) {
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
