package kraftaudit.replay.plan.crash;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * A set of records of one partition. An offset and the leader epoch of its batch identify a record, so two branches can both
 * have one at the same offset.
 */
public record Offsets(List<Stretch> stretches) {
    public static final Offsets NONE = new Offsets(List.of());
    /** The epoch of a stretch for which the files show none. It matches every epoch. */
    public static final int ANY_EPOCH = -1;
    private static final Comparator<Stretch> IN_ORDER = Comparator.comparingInt(Stretch::epoch).thenComparingLong(Stretch::from);

    public Offsets {
        stretches = isJoined(stretches) ? List.copyOf(stretches) : joined(stretches);
    }

    /** The offsets {@code [from, to)}, written in one leader epoch. */
    public record Stretch(int epoch, long from, long to) {
        private boolean overlaps(Stretch other) {
            return from < other.to && other.from < to;
        }

        private boolean isApartBefore(Stretch other) {
            return epoch < other.epoch || epoch == other.epoch && to < other.from;
        }

        private boolean hasEpochOf(Stretch other) {
            return epoch == other.epoch || epoch == ANY_EPOCH || other.epoch == ANY_EPOCH;
        }
    }

    /** The records at some offsets, whichever branch they belong to. */
    public static Offsets between(long from, long to) {
        return new Offsets(List.of(new Stretch(ANY_EPOCH, from, to)));
    }

    private static boolean isJoined(List<Stretch> stretches) {
        for (int i = 0; i < stretches.size(); i++) {
            Stretch next = stretches.get(i);
            if (next.from() >= next.to() || i > 0 && !stretches.get(i - 1).isApartBefore(next)) {
                return false;
            }
        }
        return true;
    }

    private static List<Stretch> joined(List<Stretch> stretches) {
        List<Stretch> sorted = new ArrayList<>(stretches);
        sorted.removeIf(stretch -> stretch.from() >= stretch.to());
        sorted.sort(IN_ORDER);
        List<Stretch> joined = new ArrayList<>();
        for (Stretch next : sorted) {
            Stretch last = joined.isEmpty() ? null : joined.getLast();
            if (last != null && last.epoch() == next.epoch() && next.from() <= last.to()) {
                joined.set(joined.size() - 1, new Stretch(last.epoch(), last.from(), Math.max(last.to(), next.to())));
            } else {
                joined.add(next);
            }
        }
        return List.copyOf(joined);
    }

    public boolean isEmpty() {
        return stretches.isEmpty();
    }

    public Offsets plus(Offsets other) {
        if (other.isEmpty()) {
            return this;
        }
        List<Stretch> both = new ArrayList<>(stretches);
        both.addAll(other.stretches);
        return new Offsets(both);
    }

    public Offsets minus(Offsets other) {
        if (isEmpty() || other.isEmpty()) {
            return this;
        }
        List<Stretch> left = stretches;
        for (Stretch taken : other.stretches) {
            List<Stretch> rest = new ArrayList<>();
            for (Stretch own : left) {
                if (own.overlaps(taken) && own.hasEpochOf(taken)) {
                    if (own.from() < taken.from()) {
                        rest.add(new Stretch(own.epoch(), own.from(), taken.from()));
                    }
                    if (taken.to() < own.to()) {
                        rest.add(new Stretch(own.epoch(), taken.to(), own.to()));
                    }
                } else {
                    rest.add(own);
                }
            }
            left = rest;
        }
        return left.isEmpty() ? NONE : new Offsets(left);
    }

    /** The records that the other set has too. */
    public Offsets sharedWith(Offsets other) {
        return minus(minus(other));
    }

    public Offsets from(long offset) {
        return minus(between(0, offset));
    }

    public Offsets below(long offset) {
        return minus(between(offset, Long.MAX_VALUE));
    }

    /** Whether the other set has a different record at one of these offsets. */
    public boolean conflictsWith(Offsets other) {
        return stretches.stream()
            .anyMatch(own -> other.stretches.stream().anyMatch(theirs -> own.overlaps(theirs) && !own.hasEpochOf(theirs)));
    }

    /** The same offsets without their epochs: ascending stretches that do not touch each other. */
    public Offsets plain() {
        return new Offsets(stretches.stream().map(stretch -> new Stretch(ANY_EPOCH, stretch.from(), stretch.to())).toList());
    }

    public long count() {
        return stretches.stream().mapToLong(stretch -> stretch.to() - stretch.from()).sum();
    }

    /** The offset after the highest one; 0 for an empty set. */
    long end() {
        return stretches.stream().mapToLong(Stretch::to).max().orElse(0);
    }

    /** The lowest offset of a set that is not empty. */
    public long first() {
        return stretches.stream().mapToLong(Stretch::from).min().orElseThrow();
    }
}
