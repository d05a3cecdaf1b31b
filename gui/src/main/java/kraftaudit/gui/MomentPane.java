package kraftaudit.gui;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import javafx.collections.ListChangeListener;
import javafx.geometry.Insets;
import javafx.scene.Node;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import kraftaudit.audit.facts.Locator;
import kraftaudit.audit.facts.voters.AnswerWords;
import kraftaudit.audit.facts.voters.DifferenceWords;
import kraftaudit.audit.views.audit.ProofText;
import kraftaudit.audit.views.audit.VoterChangesText;
import kraftaudit.audit.views.audit.Words;
import kraftaudit.audit.views.timeline.Palette;
import kraftaudit.gui.model.ClusterViewModel;
import kraftaudit.gui.model.QuorumMoment;
import kraftaudit.gui.model.Session;
import kraftaudit.replay.Evidence;
import kraftaudit.replay.Proof;
import kraftaudit.replay.Status;
import kraftaudit.replay.VoterSpan;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.replay.quorum.QuorumAnswer;
import kraftaudit.replay.quorum.changes.VoterDifference;
import org.kordamp.ikonli.feather.Feather;
import org.kordamp.ikonli.javafx.FontIcon;

/** The quorum at the cursor: committed and appended voters, leader, levels and proofs, and what changed since the pin. */
final class MomentPane extends VBox {
    private final ClusterViewModel model;
    private final CursorAnswers quorum;
    private final Consumer<Locator> show;
    private final VBox body = new VBox(10);
    private Palette palette = Palette.LIGHT;

    /** @param show shows the record at a place */
    MomentPane(ClusterViewModel model, CursorAnswers quorum, Consumer<Locator> show) {
        this.model = model;
        this.quorum = quorum;
        this.show = show;
        getStyleClass().add("moment-pane");
        setId("moment");
        body.setPadding(new Insets(4, 12, 10, 12));
        ScrollPane scroll = new ScrollPane(body);
        scroll.setFitToWidth(true);
        scroll.setHbarPolicy(ScrollPane.ScrollBarPolicy.NEVER);
        VBox.setVgrow(scroll, Priority.ALWAYS);
        getChildren().add(scroll);
        model.cursor().addListener(any -> fill());
        model.pin().addListener(any -> fill());
        model.notes().addListener((ListChangeListener<Session.Note>) change -> fill());
        visibleProperty().addListener(any -> fill());
    }

    void theme(Palette next) {
        palette = next;
        fill();
    }

    private void fill() {
        if (!isVisible()) {
            return;
        }
        long h = model.cursor().get();
        body.getChildren().clear();
        if (h == ClusterViewModel.NONE) {
            body.getChildren().add(FactGrid.text("Click in the timeline to choose a moment. This page then shows the committed "
                + "and appended voters, the leader, and the proofs.", "small"));
            return;
        }
        model.notes().stream().filter(n -> n.offset() == h).forEach(n -> body.getChildren().add(noted(n)));
        QuorumMoment moment = QuorumMoment.of(model.report().cluster(), h);
        if (moment.branches().isEmpty()) {
            body.getChildren().add(FactGrid.text("No copy reaches high watermark " + h + ".", "small"));
        } else {
            body.getChildren().add(voters(moment));
        }
        for (QuorumMoment.OnBranch on : moment.branches()) {
            if (moment.branches().size() > 1 || !on.branch().main()) {
                body.getChildren().add(FactGrid.text(EntryWords.capital(VoterChangesText.named(on.branch())), "section"));
            }
            body.getChildren().add(branch(on, h));
        }
        long pinned = model.pin().get();
        if (pinned != ClusterViewModel.NONE && pinned != h) {
            body.getChildren().addAll(FactGrid.text("From the pin at " + pinned + " to " + h, "section"),
                compared(QuorumMoment.of(model.report().cluster(), pinned), moment));
        }
    }

    private static Node noted(Session.Note written) {
        Label words = FactGrid.text(written.text(), "plain");
        HBox box = new HBox(8, new FontIcon(Feather.EDIT_3), words);
        box.getStyleClass().add("note");
        return box;
    }

    // ---- who voted ----

    /** The committed voters, and the voters that the leader of each branch had appended. */
    private Node voters(QuorumMoment moment) {
        GridPane grid = FactGrid.grid();
        boolean several = moment.branches().size() > 1;
        QuorumMoment.OnBranch first = moment.branches().get(0);
        Optional<VoterSpan> span = first.committed();
        List<QuorumAnswer> answers = quorum.at(moment.highWatermark());
        answers.forEach(answer -> FactGrid.row(grid, "committed voters" + StatePane.whose(model, answers, answer),
            value(answer.committed().source().flatMap(source -> source.span().voters())),
            FactGrid.text(AnswerWords.reasonWithRecord(answer), "small")));
        for (QuorumMoment.OnBranch on : moment.branches()) {
            FactGrid.row(grid, several ? "appended, " + on.branch().copies().stream().sorted().collect(Collectors.joining(" "))
                : "appended voters", value(on.appended()), appended(on));
            Optional<VoterSet> from = span.flatMap(VoterSpan::voters);
            String change = difference(from, on.appended());
            FactGrid.wide(grid, "difference", !change.isEmpty() ? FactGrid.text(change, "alarm")
                : FactGrid.text(from.isPresent() && on.appended().isPresent() ? "none" : "unknown", "small"));
        }
        return grid;
    }

    // ---- one branch ----

    private Node branch(QuorumMoment.OnBranch on, long h) {
        GridPane grid = FactGrid.grid();
        FactGrid.row(grid, "leader, epoch", strong(on.leader().map(l -> Integer.toString(l.id())).orElse("unknown")
            + (on.epoch().isPresent() ? " in epoch " + on.epoch().getAsInt() : "")), new Label(""));
        FactGrid.wide(grid, "record below it", proofs(on, h));
        FactGrid.row(grid, "metadata.version", strong(on.levels().getOrDefault("metadata.version", "none")),
            FactGrid.text("kraft.version " + on.levels().get("kraft.version"), "small"));
        String others = on.levels().entrySet().stream()
            .filter(e -> !e.getKey().equals("metadata.version") && !e.getKey().equals("kraft.version"))
            .map(e -> e.getKey() + " " + e.getValue()).collect(Collectors.joining(", "));
        if (!others.isEmpty()) {
            FactGrid.wide(grid, "other features", FactGrid.text(others, "small"));
        }
        FactGrid.wide(grid, "cluster id record",
            FactGrid.text(on.clusterId().orElse("none"), on.clusterId().isPresent() ? "strong" : "small"));
        return grid;
    }

    private static Label strong(String words) {
        return FactGrid.text(words, "strong");
    }

    private static Label value(Optional<VoterSet> voters) {
        return strong(voters.map(Words::ids).orElse("unknown"));
    }

    private Node appended(QuorumMoment.OnBranch on) {
        if (on.appendedStatus().isEmpty()) {
            return new Label("");
        }
        return chip(on.appendedStatus().get(), on.appendedStatus().get()
            + (on.appendedAt().offset() < 0 ? " · from the zero checkpoint" : " · record at " + on.appendedAt().offset())
            + " on " + on.branch().copies().stream().sorted().collect(Collectors.joining(", ")));
    }

    private Node chip(Status status, String words) {
        Label label = FactGrid.text(words, "small");
        label.getStyleClass().add(status.name().toLowerCase(java.util.Locale.ROOT));
        HBox box = new HBox(6, Icons.status(status, palette), label);
        HBox.setHgrow(label, Priority.ALWAYS);
        return box;
    }

    /** Empty if the sets are equal, or one is unknown. */
    private static String difference(Optional<VoterSet> from, Optional<VoterSet> to) {
        return from.flatMap(before -> to.map(after -> VoterDifference.between(before, after)))
            .filter(change -> !change.isEmpty()).map(DifferenceWords::text).orElse("");
    }

    private Node proofs(QuorumMoment.OnBranch on, long h) {
        VBox box = new VBox(2);
        on.status().ifPresent(status -> box.getChildren().add(chip(status, "record " + (h - 1) + " is " + status)));
        for (Proof proof : on.proofs()) {
            box.getChildren().add(link(ProofText.sentence(proof), proof.evidence().stream().findFirst()));
        }
        if (on.proofs().isEmpty() && h > 0) {
            box.getChildren().add(FactGrid.text("nothing in these copies proves that it was committed", "small"));
        }
        if (h > 0 && !on.branch().copies().isEmpty()) {
            Locator at = Locator.offset(on.branch().copies().get(0), h - 1);
            box.getChildren().add(Controls.link("show " + at.text(), () -> show.accept(at)));
        }
        return box;
    }

    /** A sentence with a link to the record that it is about. */
    private Node link(String words, Optional<Evidence> evidence) {
        Hyperlink link = new Hyperlink(CanvasPen.printable(words));
        link.setWrapText(true);
        link.setMinWidth(0);
        link.getStyleClass().add("small");
        evidence.ifPresentOrElse(e -> link.setOnAction(a -> show.accept(new Locator(e.copy(), e.offset().orElse(-1),
            e.place().file().substring(e.place().file().lastIndexOf('/') + 1), e.place().position()))),
            () -> link.setDisable(true));
        return link;
    }

    // ---- two places ----

    private Node compared(QuorumMoment from, QuorumMoment to) {
        GridPane grid = FactGrid.grid();
        Optional<QuorumMoment.OnBranch> before = from.branches().stream().findFirst();
        Optional<QuorumMoment.OnBranch> after = to.branches().stream().findFirst();
        if (before.isEmpty() || after.isEmpty()) {
            return FactGrid.text("no copy reaches one of the two moments", "small");
        }
        Optional<VoterSet> old = before.get().committed().flatMap(VoterSpan::voters);
        Optional<VoterSet> now = after.get().committed().flatMap(VoterSpan::voters);
        String change = difference(old, now);
        FactGrid.row(grid, "committed voters", strong(change.isEmpty() ? "same" : change),
            FactGrid.text(old.map(Words::ids).orElse("unknown") + "  →  " + now.map(Words::ids).orElse("unknown"), "small"));
        FactGrid.row(grid, "leader, epoch", strong(led(before.get()).equals(led(after.get())) ? "same" : "changed"),
            FactGrid.text(led(before.get()) + "  →  " + led(after.get()), "small"));
        SortedMap<String, String> levels = new TreeMap<>(before.get().levels());
        levels.putAll(after.get().levels());
        for (Map.Entry<String, String> level : levels.entrySet()) {
            String was = before.get().levels().getOrDefault(level.getKey(), "none");
            String is = after.get().levels().getOrDefault(level.getKey(), "none");
            if (!was.equals(is)) {
                FactGrid.row(grid, level.getKey(), strong("changed"), FactGrid.text(was + "  →  " + is, "small"));
            }
        }
        FactGrid.row(grid, "records between", strong(Long.toString(Math.abs(to.highWatermark() - from.highWatermark()))),
            between(from.highWatermark(), to.highWatermark()));
        return grid;
    }

    private static String led(QuorumMoment.OnBranch on) {
        return on.leader().map(l -> Integer.toString(l.id())).orElse("unknown") + " in "
            + (on.epoch().isPresent() ? on.epoch().getAsInt() : "no epoch");
    }

    private Node between(long from, long to) {
        if (!model.whole().hasTimes()) {
            return new Label("");
        }
        double ms = Math.abs(model.whole().clock().timeAt(to) - model.whole().clock().timeAt(from));
        return FactGrid.text(String.format(java.util.Locale.ROOT, "%.3f s by the clocks of the leaders", ms / 1000), "small");
    }
}
