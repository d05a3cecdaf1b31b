package kraftaudit.gui.lanes;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.views.timeline.Axis;
import kraftaudit.audit.views.timeline.ChangeFigure;
import kraftaudit.audit.views.timeline.Item;
import kraftaudit.audit.views.timeline.Lane;
import kraftaudit.gui.model.ClusterViewModel;
import kraftaudit.gui.widgets.Action;
import kraftaudit.gui.widgets.Controls;
import kraftaudit.gui.widgets.Soon;
import org.kordamp.ikonli.feather.Feather;

/** Steps to the previous and the next voter change, and says at which one the selection is. */
public final class VoterSteps extends HBox {
    private final ClusterViewModel model;
    private final Consumer<Item> show;
    /** In the order of time. Those without any place come last. */
    private final List<Placed> changes = new ArrayList<>();
    private final Label count = Controls.label("", "small");
    private final Button previous = Controls.flat(Feather.CHEVRON_LEFT, Action.PREVIOUS_CHANGE.title(), () -> step(false));
    private final Button next = Controls.flat(Feather.CHEVRON_RIGHT, Action.NEXT_CHANGE.title(), () -> step(true));

    private record Placed(Item mark, double place) {
    }

    /** @param show selects a mark */
    public VoterSteps(ClusterViewModel model, Consumer<Item> show) {
        this.model = model;
        this.show = show;
        for (Lane lane : model.whole().lanes().stream().filter(Lane::hasFigures).toList()) {
            lane.items().stream().filter(item -> lane.figure(item).orElseThrow() instanceof ChangeFigure).forEach(mark ->
                changes.add(new Placed(mark, mark.isPlaced() ? lane.from(mark, axis()) : Double.POSITIVE_INFINITY)));
        }
        changes.sort(Comparator.comparingDouble(Placed::place).thenComparingLong(change -> change.mark().offsetFrom()));
        setId("voter-steps");
        getStyleClass().add("voter-steps");
        setMaxWidth(USE_PREF_SIZE);
        previous.setId("previous-change");
        next.setId("next-change");
        getChildren().addAll(changes.isEmpty() ? List.of() : List.of(previous, next, count));
        Soon update = new Soon(this::update);
        model.selected().addListener((of, old, now) -> update.ask());
        model.moment().addListener((of, old, now) -> update.ask());
        update();
    }

    private Axis axis() {
        return model.whole().hasTimes() ? Axis.TIME : Axis.OFFSET;
    }

    public void step(boolean forward) {
        neighbour(forward).ifPresent(show);
    }

    /** The index of the selected change; -1 if something else is selected. */
    private int selected() {
        return changes.stream().map(change -> Optional.of(change.mark())).toList().indexOf(model.selected().get());
    }

    /** From the selected change, or else from the cursor. */
    private Optional<Item> neighbour(boolean forward) {
        int selected = selected();
        if (selected >= 0) {
            return markAt(forward ? selected + 1 : selected - 1);
        }
        double cursor = axis() == Axis.TIME ? model.cursorTime() : model.cursor().get() - 1;
        int passed = (int) changes.stream().filter(change -> change.place() <= cursor).count();
        return markAt(forward ? passed : passed - 1);
    }

    private Optional<Item> markAt(int index) {
        return index < 0 || index >= changes.size() ? Optional.empty() : Optional.of(changes.get(index).mark());
    }

    private void update() {
        int selected = selected();
        count.setText(selected < 0 ? Names.count(changes.size(), "voter change")
            : "voter change " + (selected + 1) + " of " + changes.size());
        previous.setDisable(neighbour(false).isEmpty());
        next.setDisable(neighbour(true).isEmpty());
    }
}
