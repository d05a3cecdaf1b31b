package kraftaudit.audit.views.timeline.drawing;

import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.views.timeline.Axis;
import kraftaudit.audit.views.timeline.Fact;
import kraftaudit.audit.views.timeline.Item;
import kraftaudit.audit.views.timeline.Kind;
import kraftaudit.audit.views.timeline.Lane;
import kraftaudit.audit.views.timeline.Look;

/** Draws a row in plain characters, for terminals. One pixel of the viewport is one column here. */
public final class Strip {
    /** Stands where an epoch, a set of voters or a level follows another. */
    public static final char NEXT_VALUE = '|';

    private Strip() {
    }

    /**
     * The row, as long as the viewport is wide.
     *
     * @param used receives the looks that appear in the row
     */
    public static String of(Row row, Viewport viewport, Set<Look> used) {
        char[] cells = new char[(int) viewport.width()];
        Arrays.fill(cells, ' ');
        for (Lane lane : row.lanes()) {
            Lane.Order order = lane.order(viewport.axis());
            Bundles.of(lane, viewport, 1, (x1, x2, index, count) -> {
                Item item = order.item(index);
                Look look = item.planned() ? Look.STARTING_OR_STOPPING : Look.of(item, index);
                boolean covers = look == Look.STARTING_OR_STOPPING && cells[(int) Math.max(0, Math.min(cells.length - 1,
                    x1))] != ' ';
                if (look.sign != 0 && !covers) {
                    used.add(look == Look.LOST_CHANGE ? Look.NOTE : look);
                    draw(cells, x1, x2, item, look, count);
                }
            });
        }
        return new String(cells);
    }

    private static void draw(char[] cells, double x1, double x2, Item item, Look look, int count) {
        int from = Math.min(cells.length - 1, Math.max(0, (int) Math.floor(x1)));
        int to = look.form().isMark() ? from + 1 : Math.min(cells.length, Math.max(from + 1, (int) Math.ceil(x2 - 1e-9)));
        boolean epoch = look == Look.EPOCH || look == Look.NEXT_EPOCH;
        Arrays.fill(cells, from, to, (epoch ? Look.LEVEL : look).sign);
        boolean says = epoch || look == Look.LEVEL || look == Look.CLUSTER_ID || look == Look.VOTERS || look == Look.PENDING
            && item.kind() == Kind.VOTERS;
        if (!says) {
            return;
        }
        // Without this, a value that has no room for its label would pass for the one before it.
        if (from > 0 && cells[from - 1] != ' ') {
            cells[from] = NEXT_VALUE;
        }
        Stream.of(item.label().replace(" · ", ", "), brief(item))
            .filter(label -> count == 1 && label.length() + 2 <= to - from).findFirst()
            .ifPresent(label -> label.getChars(0, label.length(), cells, from + 1));
    }

    private static String brief(Item item) {
        return switch (item.fact()) {
            case Fact.Epoch epoch -> Integer.toString(epoch.epoch());
            case Fact.Voters voters -> voters.ids().stream().map(String::valueOf).collect(Collectors.joining(","));
            case Fact.None _, Fact.Changing _, Fact.Member _, Fact.Phase _, Fact.Partitions _, Fact.Found _, Fact.Proven _,
                Fact.Undone _ -> "";
        };
    }

    /** A ruler of round numbers, each of which begins at its own column. */
    public static String ruler(Viewport viewport) {
        char[] cells = new char[(int) viewport.width()];
        Arrays.fill(cells, ' ');
        int free = 0;
        for (Ticks.Tick tick : Ticks.of(viewport, viewport.axis() == Axis.OFFSET ? 8 : 14, ZoneOffset.UTC)) {
            int at = (int) Math.floor(viewport.x(tick.place()));
            String text = "|" + tick.text();
            if (at >= free && at + text.length() <= cells.length) {
                text.getChars(0, text.length(), cells, at);
                free = at + text.length() + 1;
            }
        }
        return new String(cells);
    }
}
