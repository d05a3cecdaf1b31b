package kraftaudit.audit.views.timeline.drawing;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import kraftaudit.audit.views.timeline.Group;

/**
 * Where the rows of a picture are; this does not depend on the part of the axis in view.
 *
 * @param lines  headings and rows, from top to bottom
 * @param height of all of them together, in pixels
 */
public record Layout(List<Line> lines, double height) {
    private static final double HEADING = 22;
    private static final double FOLDED = 10;
    /** Width of the heading of a closed group, and how many of them fit below the names of the rows. */
    private static final double CLOSED = 64;
    private static final int BESIDE = 3;

    public Layout {
        lines = List.copyOf(lines);
    }

    /**
     * A heading or a row.
     *
     * @param row    empty for a heading
     * @param left   left edge; the headings of closed groups are side by side below all rows
     * @param right  right edge
     * @param folded for a row, whether it is only a narrow strip; for a heading, whether its rows are hidden
     * @param pinned whether it is pinned to the top
     */
    public record Line(Group group, Optional<Row> row, double left, double right, double y, double height, boolean folded,
                       boolean pinned) {
    }

    /**
     * How the user has arranged the rows.
     *
     * @param pinned keys of the rows pinned to the top, in this order
     * @param order  keys of rows in the order wanted; the others follow in their own order. A row stays in its group
     * @param folded keys of folded rows and names of folded groups
     * @param hidden keys of the rows that are left out
     */
    public record Choice(List<String> pinned, List<String> order, Set<String> folded, Set<String> hidden) {
        /** Every row in its usual place, with levels and records folded. */
        public static final Choice DEFAULT =
            new Choice(List.of(), List.of(), Set.of(Group.LEVELS.name(), Group.RECORDS.name()), Set.of());

        public Choice {
            pinned = List.copyOf(pinned);
            order = List.copyOf(order);
            folded = Set.copyOf(folded);
            hidden = Set.copyOf(hidden);
        }
    }

    /** Lays out rows as the user has arranged them, with the groups in a given order. */
    public static Layout of(List<Row> rows, Choice choice, Comparator<Group> groups) {
        List<Line> lines = new ArrayList<>();
        double y = 0;
        for (String key : choice.pinned()) {
            for (Row row : rows) {
                if (row.key().equals(key)) {
                    y = add(lines, row, y, choice, true);
                }
            }
        }
        List<Row> ordered = new ArrayList<>(rows);
        ordered.sort(Comparator.comparing(Row::group, groups).thenComparingInt(row -> rank(choice, row)));
        Set<Group> closed = EnumSet.noneOf(Group.class);
        Group group = null;
        for (Row row : ordered) {
            if (choice.hidden().contains(row.key()) || choice.pinned().contains(row.key())) {
                continue;
            }
            boolean heading = row.group() != Group.FINDINGS && row.group() != Group.QUORUM;
            if (heading && choice.folded().contains(row.group().name())) {
                closed.add(row.group());
                continue;
            }
            if (row.group() != group && heading) {
                lines.add(new Line(row.group(), Optional.empty(), 0, Double.MAX_VALUE, y, HEADING, false, false));
                y += HEADING;
            }
            group = row.group();
            y = add(lines, row, y, choice, false);
        }
        int beside = 0;
        for (Group its : closed) {
            double left = beside % BESIDE * CLOSED;
            lines.add(new Line(its, Optional.empty(), left, left + CLOSED, y, HEADING, true, false));
            beside++;
            if (beside % BESIDE == 0 || beside == closed.size()) {
                y += HEADING;
            }
        }
        return new Layout(lines, y);
    }

    /** The same without the sign of a pin on some rows: it is only for those that the user has pinned. */
    public Layout withoutPins(Collection<String> keys) {
        return new Layout(lines.stream().map(line -> line.row().filter(row -> keys.contains(row.key())).isEmpty() ? line
            : new Line(line.group, line.row, line.left, line.right, line.y, line.height, line.folded, false)).toList(), height);
    }

    private static int rank(Choice choice, Row row) {
        int at = choice.order().indexOf(row.key());
        return at < 0 ? Integer.MAX_VALUE : at;
    }

    private static double add(List<Line> lines, Row row, double y, Choice choice, boolean pinned) {
        boolean folded = choice.folded().contains(row.key());
        double height = folded ? FOLDED : row.height();
        lines.add(new Line(row.group(), Optional.of(row), 0, Double.MAX_VALUE, y, height, folded, pinned));
        return y + height;
    }

    /** The line at a place in pixels. */
    public Optional<Line> at(double x, double y) {
        return lines.stream().filter(line -> y >= line.y() && y < line.y() + line.height()
            && x >= line.left() && x < line.right()).findFirst();
    }
}
