package kraftaudit.audit.views.timeline.drawing;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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
    /** The headings of closed groups stand side by side, in lines of this width. */
    private static final double CLOSED_WIDTH = 800;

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
        /** Every row in its usual place, with all groups folded. The rows on top of the picture belong to none. */
        public static final Choice DEFAULT = new Choice(List.of(), List.of(),
            Stream.of(Group.values()).map(Group::name).collect(Collectors.toSet()), Set.of());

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
            if (choice.folded().contains(row.group().name())) {
                closed.add(row.group());
                continue;
            }
            if (row.group() != group) {
                lines.add(new Line(row.group(), Optional.empty(), 0, Double.MAX_VALUE, y, HEADING, false, false));
                y += HEADING;
            }
            group = row.group();
            y = add(lines, row, y, choice, false);
        }
        double left = 0;
        for (Group its : closed) {
            double width = Math.ceil(Widths.of(its.folded(), Picture.LABEL_SIZE)) + 28;
            y += left + width > CLOSED_WIDTH ? HEADING : 0;
            left = left + width > CLOSED_WIDTH ? 0 : left;
            lines.add(new Line(its, Optional.empty(), left, left + width, y, HEADING, true, false));
            left += width;
        }
        return new Layout(lines, y + (closed.isEmpty() ? 0 : HEADING));
    }

    /** Only some of the lines at the top, or all but some at the bottom. */
    public Layout only(Predicate<Line> wanted) {
        List<Line> kept = lines.stream().filter(wanted).toList();
        return new Layout(kept, kept.stream().mapToDouble(line -> line.y() + line.height()).max().orElse(0));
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
