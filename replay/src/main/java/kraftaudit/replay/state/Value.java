package kraftaudit.replay.state;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import kraftaudit.reader.identity.DirectoryId;

/**
 * A value of an attribute. {@code toString} gives what people read; {@code equals} also tells secrets apart. It is written out
 * because the generated method costs a short run some milliseconds.
 */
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

        @Override
        public boolean equals(Object other) {
            return other instanceof Text that && text.equals(that.text);
        }

        @Override
        public int hashCode() {
            return text.hashCode();
        }
    }

    /** A whole number. */
    record Number(long number) implements Value {
        @Override
        public String toString() {
            return Long.toString(number);
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Number that && number == that.number;
        }

        @Override
        public int hashCode() {
            return Long.hashCode(number);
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

        @Override
        public boolean equals(Object other) {
            return other instanceof Names that && names.equals(that.names);
        }

        @Override
        public int hashCode() {
            return names.hashCode();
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

        @Override
        public boolean equals(Object other) {
            return other instanceof Directories that && ids.equals(that.ids);
        }

        @Override
        public int hashCode() {
            return ids.hashCode();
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

        @Override
        public boolean equals(Object other) {
            return other instanceof Secret that && shown.equals(that.shown) && digest.equals(that.digest);
        }

        @Override
        public int hashCode() {
            return digest.hashCode();
        }
    }

    /** Node ids in the order of the record. */
    final class Ids implements Value {
        private final int[] ids;

        Ids(int... ids) {
            this.ids = ids;
        }

        /** How many there are. */
        public int count() {
            return ids.length;
        }

        /** Whether a node is among them. */
        public boolean has(int id) {
            for (int one : ids) {
                if (one == id) {
                    return true;
                }
            }
            return false;
        }

        /** All ids. */
        public IntStream stream() {
            return Arrays.stream(ids);
        }

        /** The id at an index. */
        public int get(int index) {
            return ids[index];
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Ids that && Arrays.equals(ids, that.ids);
        }

        @Override
        public int hashCode() {
            return Arrays.hashCode(ids);
        }

        /** {@code none} when empty: an empty set of in-sync replicas is a value like any other. */
        @Override
        public String toString() {
            if (ids.length == 0) {
                return "none";
            }
            StringBuilder text = new StringBuilder();
            for (int id : ids) {
                text.append(text.length() == 0 ? "" : ", ").append(id);
            }
            return text.toString();
        }
    }
}
