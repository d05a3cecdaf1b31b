package kraftaudit.replay.state;

import java.util.Arrays;

/** The attributes of an entity at one moment. Immutable, so that partitions can share them. */
final class Values {
    /** No attribute has a value. */
    static final Values NONE = new Values(new String[0], new Value[0], Value.NONE);
    /** Nothing is known, because earlier records are missing. */
    static final Values UNKNOWN = new Values(new String[0], new Value[0], Value.UNKNOWN);

    /** Names of the attributes, sorted. */
    final String[] names;
    final Value[] values;
    /** The value of all other attributes. */
    final Value unset;

    Values(String[] names, Value[] values, Value unset) {
        this.names = names;
        this.values = values;
        this.unset = unset;
    }

    /** The index of an attribute; if it is not there, negative as in {@link Arrays#binarySearch(Object[], Object)}. */
    int indexOf(String attribute) {
        return indexOf(attribute, names, names.length);
    }

    /** The same for the first {@code size} names of an array. */
    static int indexOf(String attribute, String[] names, int size) {
        // Names are mostly constants, so comparing references usually finds them.
        for (int i = 0; i < size; i++) {
            if (names[i] == attribute) {
                return i;
            }
        }
        return Arrays.binarySearch(names, 0, size, attribute);
    }

    Value get(String attribute) {
        int index = indexOf(attribute);
        return index < 0 ? unset : values[index];
    }

    /** Whether it is certain that no attribute has a value. */
    boolean isEmpty() {
        return names.length == 0 && unset == Value.NONE;
    }

    @Override
    public boolean equals(Object other) {
        return this == other || other instanceof Values that && unset == that.unset && Arrays.equals(names, that.names)
            && Arrays.equals(values, that.values);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(values);
    }
}
