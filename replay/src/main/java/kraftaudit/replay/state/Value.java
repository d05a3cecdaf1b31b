package kraftaudit.replay.state;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import kraftaudit.reader.identity.DirectoryId;

/** A value of an attribute. {@code toString} gives what people read; {@code equals} also tells secrets apart. */
public sealed interface Value {
    /** No value: the attribute is not there. */
    Value NONE = Missing.NONE;
    /** Unknown, because that part of the log is not in the capture. */
    Value UNKNOWN = Missing.UNKNOWN;

    /** Whether there is a value, and it is known. */
    default boolean isGiven() {
        return !(this instanceof Missing);
    }

    /** Stands for a missing value. An empty text is a value. */
    enum Missing implements Value {
        NONE, UNKNOWN;

        @Override
        public String toString() {
            return this == NONE ? "" : "unknown";
        }
    }

    /** Words, names, true and false. */
    record Text(String text) implements Value {
        @Override
        public String toString() {
            return text;
        }
    }

    /** A whole number. */
    record Number(long number) implements Value {
        @Override
        public String toString() {
            return Long.toString(number);
        }
    }

    /** Several names. */
    record Names(List<String> names) implements Value {
        public Names {
            names = List.copyOf(names);
        }

        @Override
        public String toString() {
            return String.join(", ", names);
        }
    }

    /** Ids of log directories. */
    record Directories(List<DirectoryId> ids) implements Value {
        public Directories {
            ids = List.copyOf(ids);
        }

        @Override
        public String toString() {
            return ids.stream().map(DirectoryId::toString).collect(Collectors.joining(", "));
        }
    }

    /**
     * Something that must not be shown.
     *
     * @param shown  the part that may be shown
     * @param digest tells it apart from other secrets
     */
    record Secret(String shown, String digest) implements Value {
        @Override
        public String toString() {
            return shown;
        }
    }

    /** Node ids in the order of the record. */
    final class Ids implements Value {
        /** Up to three ids are kept in fields: a large cluster has millions of such lists. */
        private final int count;
        private final int first;
        private final int second;
        private final int third;
        /** All ids if there are more; otherwise null. */
        private final int[] many;

        Ids(int... ids) {
            this(ids, ids.length);
        }

        /** Copies the first ids of an array. */
        Ids(int[] ids, int count) {
            this.count = count;
            this.first = count > 0 ? ids[0] : 0;
            this.second = count > 1 ? ids[1] : 0;
            this.third = count > 2 ? ids[2] : 0;
            this.many = count > 3 ? Arrays.copyOf(ids, count) : null;
        }

        /** How many there are. */
        public int count() {
            return count;
        }

        /** Whether a node is among them. */
        public boolean has(int id) {
            for (int i = 0; i < count; i++) {
                if (get(i) == id) {
                    return true;
                }
            }
            return false;
        }

        /** All ids. */
        public IntStream stream() {
            return IntStream.range(0, count).map(this::get);
        }

        int[] toArray() {
            return many == null ? Arrays.copyOf(new int[] {first, second, third}, count) : many.clone();
        }

        /** The id at an index. */
        public int get(int index) {
            if (index < 0 || index >= count) {
                throw new ArrayIndexOutOfBoundsException(index);
            }
            return index == 0 ? first : index == 1 ? second : index == 2 ? third : many[index];
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Ids that && count == that.count && first == that.first && second == that.second
                && third == that.third && (many == null || Arrays.equals(many, that.many));
        }

        @Override
        public int hashCode() {
            return ((count * 131 + first) * 131 + second) * 131 + third;
        }

        /** {@code none} when empty: an empty set of in-sync replicas is a value like any other. */
        @Override
        public String toString() {
            if (count == 0) {
                return "none";
            }
            StringBuilder text = new StringBuilder();
            for (int i = 0; i < count; i++) {
                text.append(text.length() == 0 ? "" : ", ").append(get(i));
            }
            return text.toString();
        }
    }
}
