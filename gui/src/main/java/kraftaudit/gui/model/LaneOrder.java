package kraftaudit.gui.model;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import kraftaudit.audit.views.timeline.drawing.Layout;
import kraftaudit.audit.views.timeline.drawing.Row;

/** Folds, hides, pins and moves the lanes of a model. */
public record LaneOrder(ClusterViewModel model) {
    private Layout.Choice choice() {
        return model.choice().get();
    }

    boolean isFolded(String key) {
        return choice().folded().contains(key);
    }

    public boolean isHidden(Row row) {
        return choice().hidden().contains(row.key());
    }

    /** Folds or unfolds a row, or all rows below a heading. */
    public void fold(Layout.Line line) {
        if (line.row().filter(Row::isOfPartitions).isPresent()) {
            model.unfolded().set(model.unfolded().get().toggled(line.row().get().name()));
            return;
        }
        String key = line.row().map(Row::key).orElse(line.group().name());
        model.choice().set(new Layout.Choice(choice().pinned(), choice().order(), with(choice().folded(), key, !isFolded(key)),
            choice().hidden()));
    }

    public void hide(Row row, boolean hide) {
        model.choice().set(new Layout.Choice(choice().pinned(), choice().order(), choice().folded(),
            with(choice().hidden(), row.key(), hide)));
    }

    private static Set<String> with(Set<String> keys, String key, boolean in) {
        Set<String> changed = new HashSet<>(keys);
        if (in) {
            changed.add(key);
        } else {
            changed.remove(key);
        }
        return changed;
    }

    /** Pins a row to the top, below other pinned rows, or unpins it. */
    public void pin(Row row) {
        List<String> pinned = new ArrayList<>(choice().pinned());
        if (!pinned.remove(row.key())) {
            pinned.add(row.key());
        }
        model.choice().set(new Layout.Choice(pinned, choice().order(), choice().folded(), choice().hidden()));
    }

    /** Moves a row up or down within its group. */
    public void move(Row row, int by) {
        List<String> keys = keys();
        int at = keys.indexOf(row.key());
        int to = at + by;
        if (at >= 0 && to >= 0 && to < keys.size() && keys.get(to).startsWith(row.group() + "/")) {
            keys.remove(at);
            keys.add(to, row.key());
            order(keys);
        }
    }

    /** Moves a row to the place of another row in its group. */
    public void drop(Row row, Row target) {
        if (!target.equals(row) && target.group() == row.group()) {
            List<String> keys = keys();
            int to = keys.indexOf(target.key());
            if (keys.remove(row.key()) && to >= 0) {
                keys.add(Math.min(to, keys.size()), row.key());
                order(keys);
            }
        }
    }

    private List<String> keys() {
        return new ArrayList<>(model.layout().get().lines().stream().filter(line -> !line.pinned()
            || line.row().filter(row -> !model.isAnswer(row) && !choice().pinned().contains(row.key())).isPresent())
            .flatMap(line -> line.row().stream()).map(Row::key).toList());
    }

    private void order(List<String> keys) {
        model.choice().set(new Layout.Choice(choice().pinned(), keys, choice().folded(), choice().hidden()));
    }

    /** Shows all rows in their usual order. */
    public void reset() {
        model.arrangeAsUsual();
    }
}
