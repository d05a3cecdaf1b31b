package kraftaudit.audit.views.timeline;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import kraftaudit.audit.rules.controllers.Shortfall;
import kraftaudit.reader.batch.Sorted;
import kraftaudit.replay.LogClock;

/**
 * One line of the picture: items of the same sort, by offset. They may overlap. Finding the items in a range, or the one with
 * the greatest weight, takes only the logarithm of their number, both by offset and by time.
 */
public final class Lane {
    /** Number of items that one entry of the next coarser level stands for. */
    private static final int FAN = 32;

    private final Subject subject;
    private final String row;
    private final String name;
    private final String detail;
    private final String copy;
    private final Clock clock;
    private final List<Item> items;
    private final Map<Item, Figure> figures;
    private final List<Figure> figuresByOffset;
    private final Optional<LogChart> chart;
    private final Order byOffset;
    private final Order byTime;
    /** The bars of every second set of voters, in the order of time. */
    private final Set<Item> shaded;

    /**
     * @param row    lanes with the same row are drawn over each other
     * @param name   as in the CSV
     * @param detail second, smaller text beside the name of the row
     * @param copy   name of the copy; empty if the lane is about the cluster
     * @param clock  for items without a timestamp
     */
    public Lane(Subject subject, String row, String name, String detail, String copy, Clock clock, List<Item> items) {
        this(subject, row, name, detail, copy, clock, items, Map.of(), Optional.empty());
    }

    /** A lane whose items all have a figure of the same type. */
    public Lane(Subject subject, String row, String name, String detail, Clock clock, Map<Item, Figure> figures) {
        this(subject, row, name, detail, "", clock, List.copyOf(figures.keySet()), figures, Optional.empty());
    }

    /** A lane that pictures show as a chart, and tables as its items. */
    public Lane(Subject subject, String name, String detail, Clock clock, List<Item> items, LogChart chart) {
        this(subject, name, name, detail, "", clock, items, Map.of(), Optional.of(chart));
    }

    private Lane(Subject subject, String row, String name, String detail, String copy, Clock clock, List<Item> items,
                 Map<Item, Figure> figures, Optional<LogChart> chart) {
        this.figures = figures;
        this.chart = chart;
        this.subject = subject;
        this.row = row;
        this.name = name;
        this.detail = detail;
        this.copy = copy;
        this.clock = clock;
        List<Item> sorted = new ArrayList<>(items);
        // If two begin together, the longer one comes first so that it is drawn below the other.
        sorted.sort(Comparator.comparingLong(Item::offsetFrom)
            .thenComparing(Comparator.comparingLong(Item::offsetTo).reversed()));
        this.items = List.copyOf(sorted);
        this.figuresByOffset = hasFigures() ? sorted.stream().flatMap(item -> figure(item).stream()).toList() : List.of();
        this.byOffset = new Order(this, Axis.OFFSET);
        this.byTime = new Order(this, Axis.TIME);
        this.shaded = subject.is(Subject.Type.VOTER_SETS) ? everySecondSet(byTime) : Set.of();
    }

    private static Set<Item> everySecondSet(Order order) {
        Set<Item> bars = new HashSet<>();
        OptionalInt previous = OptionalInt.empty();
        boolean isSecond = false;
        for (Item item : order.items) {
            if (item.fact() instanceof Fact.Voters voters && Look.of(item, 0) == Look.VOTERS) {
                isSecond ^= previous.orElse(voters.number()) != voters.number();
                previous = OptionalInt.of(voters.number());
                if (isSecond) {
                    bars.add(item);
                }
            }
        }
        return bars;
    }

    public Lane mapped(UnaryOperator<Item> change) {
        return new Lane(subject, row, name, detail, copy, clock, items.stream().map(change).toList());
    }

    /** Replaces each item by any number of others, which get its figure. */
    public Lane replacing(Function<Item, Stream<Item>> parts, UnaryOperator<Figure> change, Clock other) {
        List<Item> all = new ArrayList<>();
        Map<Item, Figure> theirs = new HashMap<>();
        items.forEach(item -> parts.apply(item).forEach(part -> {
            all.add(part);
            figure(item).ifPresent(figure -> theirs.put(part, change.apply(figure)));
        }));
        return new Lane(subject, row, name, detail, copy, other, all, theirs, chart);
    }

    /** With the items of another lane of the same sort. */
    public Lane plus(Lane more) {
        Map<Item, Figure> both = new HashMap<>(figures);
        both.putAll(more.figures);
        return new Lane(subject, row, name, detail, copy, clock, Stream.concat(items.stream(), more.items.stream()).toList(),
            both, chart);
    }

    public Lane filtered(Predicate<Item> wanted) {
        List<Item> kept = items.stream().filter(wanted).toList();
        return kept.size() == items.size() ? this : new Lane(subject, row, name, detail, copy, clock, kept, figures, chart);
    }

    /** Whether it is a lane of the leader, a controller, the voter changes, the cluster id check or the incidents. */
    public boolean hasFigures() {
        return !figures.isEmpty();
    }

    /** The value behind an item of such a lane. */
    public Optional<Figure> figure(Item item) {
        return hasFigures() ? Optional.ofNullable(figures.get(item)) : Optional.empty();
    }

    /** The values behind its items, in their order. */
    public List<Figure> figures() {
        return figuresByOffset;
    }

    public boolean shows(Class<? extends Figure> type) {
        return hasFigures() && type.isInstance(figures.values().iterator().next());
    }

    public Optional<LogChart> chart() {
        return chart;
    }

    /** The heading above it. */
    public Group group() {
        return subject.group();
    }

    /** What it is about. */
    public Subject subject() {
        return subject;
    }

    /** Name of the row; lanes with the same row are drawn over each other. */
    public String row() {
        return row;
    }

    /** Name of the lane, as in the CSV. */
    public String name() {
        return name;
    }

    /** Second, smaller text beside the name of the row; may be empty. */
    public String detail() {
        return detail;
    }

    /** Name of the copy; empty if the lane is about the cluster. */
    public String copy() {
        return copy;
    }

    /** The times of the offsets on this lane's branch. */
    public Clock clock() {
        return clock;
    }

    /** All items, by offset. */
    public List<Item> items() {
        return items;
    }

    /** Index in {@link #items} of the first item that begins at or after an offset; the number of items if there is none. */
    public int firstAt(long offset) {
        return Sorted.first(items.size(), i -> items.get(i).offsetFrom() >= offset);
    }

    /**
     * Index in {@link #items} of this very item, or else of the first one equal to it, or else -1. Fast as long as only a few
     * items begin at the same offset.
     */
    public int indexOf(Item item) {
        int equal = -1;
        for (int i = firstAt(item.offsetFrom()); i < items.size() && items.get(i).offsetFrom() == item.offsetFrom(); i++) {
            if (items.get(i) == item) {
                return i;
            }
            equal = equal < 0 && items.get(i).equals(item) ? i : equal;
        }
        return equal;
    }

    /**
     * Index of the lane that contains this very item, or else of the first one with an equal item, as voters of one set may
     * have, or else -1.
     */
    public static int indexOf(List<Lane> lanes, Item item) {
        int equal = -1;
        for (int i = 0; i < lanes.size(); i++) {
            int at = lanes.get(i).indexOf(item);
            if (at >= 0 && lanes.get(i).items().get(at) == item) {
                return i;
            }
            equal = equal < 0 && at >= 0 ? i : equal;
        }
        return equal;
    }

    /** What is broken in the cluster, and not in the bytes of a copy, has the strongest look. */
    public Look look(Item item, int index) {
        if (item.kind() == Kind.VOTERS && shaded.contains(item)) {
            return Look.NEXT_VOTERS;
        }
        return item.kind().isFailure() && group() != Group.COPIES ? Look.LEADERLESS : Look.drawn(item, index);
    }

    /** The offset of a lost change now belongs to the next leader. Its mark stands just before that leader's first record. */
    private double drawnAt(Item item, long offset) {
        if (item.kind() == Kind.VOTER_CHANGE && figures.get(item) instanceof ChangeFigure mark) {
            return mark.shortfall().flatMap(Shortfall::tail).map(tail -> tail.offset() - 0.5).orElse((double) offset);
        }
        return offset;
    }

    /** Where an item begins on an axis. */
    public double from(Item item, Axis axis) {
        return axis == Axis.OFFSET ? drawnAt(item, item.offsetFrom())
            : LogClock.isTime(item.timestampFrom()) ? item.timestampFrom() : clock.timeAt(item.offsetFrom());
    }

    /** Where an item ends on an axis; never before it begins. */
    public double to(Item item, Axis axis) {
        double to = axis == Axis.OFFSET ? drawnAt(item, item.offsetTo())
            : LogClock.isTime(item.timestampTo()) ? item.timestampTo() : clock.timeAt(item.offsetTo());
        return Math.max(to, from(item, axis));
    }

    /** The items by where they begin on an axis. */
    public Order order(Axis axis) {
        return axis == Axis.OFFSET ? byOffset : byTime;
    }

    /** Every item that overlaps {@code [from, to]} on an axis, in the order of that axis. */
    public List<Item> between(Axis axis, double from, double to) {
        List<Item> found = new ArrayList<>();
        Order order = order(axis);
        for (int i = order.nextReaching(0, from); i < order.count() && order.from(i) <= to; i = order.nextReaching(i + 1, from)) {
            found.add(order.item(i));
        }
        return found;
    }

    /** Items by where they begin on one axis, with fast look-ups. */
    public static final class Order {
        private final Item[] items;
        /** Empty unless the lane has figures. Looking one up by its item would take too long for each frame. */
        private final Figure[] figures;
        private final Symbol[] symbols;
        private final double[] from;
        private final double[] to;
        /** The greatest end in each block, in each block of blocks, and so on. */
        private final double[][] reaches;
        /** The greatest weight in each block, in each block of blocks, and so on. */
        private final byte[][] weights;

        Order(Lane lane, Axis axis) {
            items = lane.items.stream().filter(Item::isPlaced).toArray(Item[]::new);
            if (axis == Axis.TIME || lane.shows(ChangeFigure.class)) {
                Arrays.sort(items, Comparator.comparingDouble((Item item) -> lane.from(item, axis))
                    .thenComparing(Comparator.comparingDouble((Item item) -> lane.to(item, axis)).reversed()));
            }
            figures = lane.hasFigures() ? Arrays.stream(items).map(lane.figures::get).toArray(Figure[]::new) : new Figure[0];
            symbols = Arrays.stream(figures).map(Figure::symbol).toArray(Symbol[]::new);
            from = new double[items.length];
            to = new double[items.length];
            byte[] weight = new byte[items.length];
            for (int i = 0; i < items.length; i++) {
                from[i] = lane.from(items[i], axis);
                to[i] = lane.to(items[i], axis);
                weight[i] = (byte) items[i].weight();
            }
            List<byte[]> levels = new ArrayList<>(List.of(weight));
            List<double[]> ends = new ArrayList<>(List.of(to));
            while (levels.get(levels.size() - 1).length > FAN) {
                levels.add(coarser(levels.get(levels.size() - 1)));
                ends.add(coarser(ends.get(ends.size() - 1)));
            }
            weights = levels.toArray(byte[][]::new);
            reaches = ends.toArray(double[][]::new);
        }

        private static byte[] coarser(byte[] fine) {
            byte[] coarse = new byte[(fine.length + FAN - 1) / FAN];
            for (int i = 0; i < fine.length; i++) {
                coarse[i / FAN] = (byte) Math.max(coarse[i / FAN], fine[i]);
            }
            return coarse;
        }

        private static double[] coarser(double[] fine) {
            double[] coarse = new double[(fine.length + FAN - 1) / FAN];
            Arrays.fill(coarse, Double.NEGATIVE_INFINITY);
            for (int i = 0; i < fine.length; i++) {
                coarse[i / FAN] = Math.max(coarse[i / FAN], fine[i]);
            }
            return coarse;
        }

        public int count() {
            return items.length;
        }

        public Item item(int index) {
            return items[index];
        }

        public Figure figure(int index) {
            return figures[index];
        }

        public Symbol symbol(int index) {
            return symbols[index];
        }

        public double from(int index) {
            return from[index];
        }

        public double to(int index) {
            return to[index];
        }

        /** Index of the first item at or after {@code start} that ends at or after a place; {@link #count} if there is none. */
        public int nextReaching(int start, double place) {
            int i = start;
            while (i < items.length) {
                int level = 0;
                int size = 1;
                while (level + 1 < reaches.length && i % (size * FAN) == 0) {
                    level++;
                    size *= FAN;
                }
                while (level > 0 && reaches[level][i / size] >= place) {
                    level--;
                    size /= FAN;
                }
                if (level == 0 && reaches[0][i] >= place) {
                    return i;
                }
                i += size;
            }
            return items.length;
        }

        /** Index of the first item at or after {@code start} that begins at or after a place. It is usually close by. */
        public int firstFrom(int start, double place) {
            int first = start;
            int step = 1;
            while (step > 0) {
                if (first + step <= from.length && from[first + step - 1] < place) {
                    first += step;
                    step *= 2;
                } else {
                    step /= 2;
                }
            }
            return first;
        }

        /** Index of the first item with the greatest weight in {@code [start, end)}; {@code start} if the range is empty. */
        public int heaviest(int start, int end) {
            int best = start;
            int weight = -1;
            int i = start;
            while (i < end) {
                int level = 0;
                int size = 1;
                while (level + 1 < weights.length && i % (size * FAN) == 0 && i + size * FAN <= end) {
                    level++;
                    size *= FAN;
                }
                if (weights[level][i / size] > weight) {
                    weight = weights[level][i / size];
                    best = first(level, i / size, weight);
                }
                i += size;
            }
            return best;
        }

        private int first(int level, int index, int weight) {
            int at = index;
            for (int l = level; l > 0; l--) {
                int child = at * FAN;
                while (weights[l - 1][child] != weight) {
                    child++;
                }
                at = child;
            }
            return at;
        }
    }

    /** One lane for the logs of several copies on one branch. It covers what they cover together. */
    public static Lane together(List<Lane> logs) {
        Lane first = logs.get(0);
        List<Item> items = new ArrayList<>();
        Comparator<Item> longestFirst = Comparator.comparingLong(Item::offsetFrom).thenComparingLong(item -> -item.offsetTo());
        long covered = Long.MIN_VALUE;
        for (Item item : logs.stream().flatMap(log -> log.items.stream()).sorted(longestFirst).toList()) {
            if (item.offsetTo() > covered) {
                items.add(item);
                covered = item.offsetTo();
            }
        }
        return new Lane(first.subject, first.row, first.name, first.detail, first.copy, first.clock, items);
    }
}
