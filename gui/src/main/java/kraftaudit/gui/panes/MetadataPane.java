package kraftaudit.gui.panes;

import java.io.IOException;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.Executor;
import javafx.application.Platform;
import javafx.beans.Observable;
import javafx.scene.control.TextArea;
import javafx.scene.control.TextField;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.words.ChangeSentences;
import kraftaudit.audit.print.Style;
import kraftaudit.audit.views.changes.KnownMoment;
import kraftaudit.audit.views.changes.MissingLog;
import kraftaudit.audit.views.changes.StateText;
import kraftaudit.audit.views.changes.Wanted;
import kraftaudit.gui.explore.MomentAnswer;
import kraftaudit.gui.explore.SelectedMoment;
import kraftaudit.gui.model.ClusterViewModel;
import kraftaudit.gui.selection.Exploration;
import kraftaudit.gui.widgets.Sheets;
import kraftaudit.reader.capture.SystemReason;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.state.Change;
import kraftaudit.replay.state.Entity;
import kraftaudit.replay.state.Origin;
import kraftaudit.replay.state.StateFold;

/** The metadata at the cursor, as the command {@code state} prints it. With a pin: the difference between the two moments. */
public final class MetadataPane extends VBox {
    private static final int MOST = 1000;
    /** Longer texts, in characters, are cut off. */
    private static final int LONGEST = 200_000;

    private final Exploration exploration;
    private final ClusterViewModel model;
    private final Executor background;
    private final TextField search = new TextField();
    private final TextArea text = Sheets.text("metadata-text", "");
    private long asked;

    public MetadataPane(Exploration exploration, Executor background) {
        super(6);
        this.exploration = exploration;
        model = exploration.model();
        this.background = background;
        setId("metadata");
        getStyleClass().add("metadata-pane");
        search.setId("metadata-search");
        search.setPromptText("Topic, broker, user or config");
        search.setAccessibleText("Show only entries that contain this text");
        text.setAccessibleText("Metadata at the cursor");
        text.setPrefSize(USE_COMPUTED_SIZE, USE_COMPUTED_SIZE);
        setVgrow(text, Priority.ALWAYS);
        getChildren().addAll(search, text);
        for (Observable of : new Observable[] {exploration.answer(), model.pin(), search.textProperty(), visibleProperty()}) {
            of.addListener(any -> fill());
        }
    }

    /** Reads the log up to the cursor in the background. The result is dropped if the cursor has moved in the meantime. */
    private void fill() {
        MomentAnswer answer = exploration.answer().get();
        if (!isVisible()) {
            return;
        }
        long question = ++asked;
        long h = model.cursor().get();
        Optional<SelectedMoment> pin = model.pin().get().filter(pinned -> !pinned.equals(model.lastingMoment()));
        Optional<SelectedMoment.HighWatermark> other = model.inOtherLog().get();
        String words = search.getText().strip();
        Optional<Branch> branch = model.branchAtCursor();
        background.execute(() -> {
            String found;
            try {
                found = pin.isEmpty() ? state(answer, branch.filter(its -> !its.isMain()), h, words)
                    : sincePin(pin.get(), other.orElse(new SelectedMoment.HighWatermark(h)), branch, words);
            } catch (IOException unreadable) {
                found = "The log cannot be read any more: " + SystemReason.of(unreadable);
            }
            String shown = found;
            Platform.runLater(() -> {
                if (question == asked) {
                    text.setText(shown);
                }
            });
        });
    }

    private static StateFold at(Analysis generation, Optional<Branch> branch, long end) throws IOException {
        StateFold fold = generation.replay(branch.orElseThrow(() -> new IOException("no copy has a log")), true);
        fold.advance(end, Change.Listener.NONE);
        return fold;
    }

    /** @param aside the branch of the selection, if it is not the main one. Its state is that of the records up to the cursor */
    private static String state(MomentAnswer answer, Optional<Branch> aside, long cursor, String words) throws IOException {
        CaptureHistory cluster = answer.generation().cluster();
        Optional<Branch> branch = aside.filter(cluster.branches()::contains);
        KnownMoment known = branch.isEmpty() ? KnownMoment.committed(answer.generation(), answer.moment().asOption())
            : new KnownMoment(cursor, OptionalLong.empty(), Optional.empty(),
                answer.on(branch).filter(own -> own.branch().equals(branch)).map(own -> own.highWatermark().atLeast())
                    .orElse(branch.get().forkOffset().orElse(0)));
        StringBuilder out = new StringBuilder();
        StateText text = new StateText(cluster, part -> out.append(out.length() < LONGEST ? part : ""), Style.PLAIN, false,
            known.committedEnd());
        String doubts = known.instead().map(sentences -> sentences + "\n\n").orElse("");
        Optional<String> wanted = Optional.of(words).filter(some -> !some.isEmpty());
        try (StateFold fold = at(answer.generation(), branch.or(cluster::main), known.highWatermark())) {
            doubts += MissingLog.doubted(fold.state()).map(doubted -> String.join(" ",
                MissingLog.sentences(cluster, 0, known.highWatermark())) + " " + doubted + "\n\n").orElse("");
            text.write(fold.state(),
                new Wanted(Set.of(), wanted.map(some -> "*" + some + "*"), OptionalInt.empty(), Optional.empty()));
            if (wanted.isPresent()) {
                text.write(fold.state(), new Wanted(Set.of(), Optional.empty(), OptionalInt.empty(), wanted));
            }
        }
        return doubts + (out.length() == 0 ? "nothing" : out.length() < LONGEST ? out.toString().strip()
            : out + "\n\n… and more. Search to see the rest.");
    }

    private String sincePin(SelectedMoment pin, SelectedMoment.HighWatermark cursor, Optional<Branch> shown, String words)
        throws IOException {
        MomentAnswer then = MomentAnswer.of(pin, model.report().analysis());
        Optional<SelectedMoment.HighWatermark> pinned = pin instanceof SelectedMoment.HighWatermark given ? Optional.of(given)
            : then.on(shown).map(answer -> model.otherLogs().in(then.generation(), answer.highWatermark().logEnd()));
        Optional<Analysis> log = pinned.filter(its -> its.generation().equals(cursor.generation()))
            .flatMap(model.otherLogs()::logOf);
        if (log.isEmpty()) {
            return "No log has both the pinned moment and the selected one. Press P twice to remove the pin.";
        }
        long at = pinned.get().value();
        return difference(log.get(), cursor.generation().isEmpty() ? shown : log.get().cluster().main(),
            Math.min(at, cursor.value()), Math.max(at, cursor.value()), words);
    }

    private static String difference(Analysis log, Optional<Branch> branch, long from, long to, String words)
        throws IOException {
        StringBuilder out = new StringBuilder("Changes from offset " + (from - 1) + " to offset " + (to - 1) + ":\n\n");
        int[] count = {0};
        try (StateFold before = at(log, branch, from); StateFold after = at(log, branch, to)) {
            before.state().differences(after.state(), new Origin(to - 1, -1, -1, false), change -> {
                if (has(change.entity(), words) && count[0]++ < MOST) {
                    out.append("  ").append(ChangeSentences.of(change)).append('\n');
                }
            });
        }
        return out + (count[0] == 0 ? "  nothing" : more(count[0]));
    }

    private static String more(int count) {
        return count > MOST ? "\n\n" + (count - MOST) + " more. Search to see the rest." : "";
    }

    private static boolean has(Entity entity, String given) {
        String words = given.toLowerCase(Locale.ROOT);
        boolean found = words.isEmpty() || entity.name().toLowerCase(Locale.ROOT).contains(words);
        for (int i = 0; !found && i < entity.size(); i++) {
            found = (entity.attribute(i) + " " + entity.value(i)).toLowerCase(Locale.ROOT).contains(words);
        }
        return found;
    }
}
