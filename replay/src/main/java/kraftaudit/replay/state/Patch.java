package kraftaudit.replay.state;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** What a record says about an entity: attributes with their new values, in the order of the record. */
final class Patch {
    private final boolean replaces;
    private String[] names = new String[4];
    private Value[] values = new Value[4];
    private int size;
    /** The last result, from the second on: a node that restarts again and again repeats its record on the same values. */
    private Step last;
    private boolean used;

    /** @param replaces whether attributes that are not set here are removed */
    Patch(boolean replaces) {
        this.replaces = replaces;
    }

    Patch set(String attribute, Value value) {
        if (size == names.length) {
            names = Arrays.copyOf(names, 2 * size);
            values = Arrays.copyOf(values, 2 * size);
        }
        names[size] = attribute;
        values[size++] = value;
        return this;
    }

    /** The value that it gives an attribute, or null. */
    Value get(String attribute) {
        int index = names().indexOf(attribute);
        return index < 0 ? null : values[index];
    }

    String firstName() {
        return names[0];
    }

    /** The attributes that it sets. */
    List<String> names() {
        return Arrays.asList(names).subList(0, size);
    }

    /**
     * The effect of a patch on certain values.
     *
     * @param from        for each attribute afterwards, its index before; -1 if this patch has set its value
     * @param differences in the order of the record, followed by what a replacement removes
     */
    record Step(Values before, Values after, int[] from, List<Difference> differences) {
    }

    /** Applies the patch. Equal values give the same step again. */
    Step on(Values before) {
        if (last != null && (last.before() == before || last.before().equals(before))) {
            return last;
        }
        Step step = step(before);
        last = used ? step : null;
        used = true;
        return step;
    }

    /** Whether it would leave these values as they are. */
    boolean fits(Values before) {
        for (int i = 0; i < size; i++) {
            if (!values[i].equals(before.get(names[i]))) {
                return false;
            }
        }
        for (int i = 0; replaces && i < before.names.length; i++) {
            if (before.values[i] != Value.NONE && get(before.names[i]) == null) {
                return false;
            }
        }
        return true;
    }

    private Step step(Values before) {
        Draft draft = new Draft(before, size, replaces ? Value.NONE : before.unset);
        for (int i = 0; i < size; i++) {
            draft.set(names[i], values[i]);
        }
        for (int i = 0; replaces && i < before.names.length; i++) {
            if (!names().contains(before.names[i])) {
                draft.set(before.names[i], Value.NONE);
            }
        }
        return draft.step();
    }

    /** Values that are being changed. */
    private static final class Draft {
        private final Values before;
        /** The value of all other attributes afterwards. */
        private final Value unset;
        private final String[] names;
        private final Value[] values;
        private final int[] from;
        private final List<Difference> differences = new ArrayList<>();
        private int size;

        Draft(Values before, int more, Value unset) {
            this.unset = unset;
            this.before = before;
            this.size = before.names.length;
            this.names = Arrays.copyOf(before.names, size + more);
            this.values = Arrays.copyOf(before.values, size + more);
            this.from = new int[size + more];
            for (int i = 0; i < size; i++) {
                from[i] = i;
            }
        }

        void set(String attribute, Value value) {
            int index = Values.indexOf(attribute, names, size);
            Value old = index < 0 ? before.unset : values[index];
            if (value == unset ? index < 0 : old.equals(value)) {
                return;
            }
            if (old != value) {
                differences.add(new Difference(attribute, old, value));
            }
            if (value == unset) {
                move(index + 1, index);
                size--;
                return;
            }
            if (index < 0) {
                index = -1 - index;
                move(index, index + 1);
                size++;
                names[index] = attribute;
            }
            values[index] = value;
            from[index] = -1;
        }

        private void move(int source, int target) {
            System.arraycopy(names, source, names, target, size - source);
            System.arraycopy(values, source, values, target, size - source);
            System.arraycopy(from, source, from, target, size - source);
        }

        Step step() {
            if (differences.isEmpty() && unset == before.unset) {
                return new Step(before, before, Arrays.copyOf(from, size), List.of());
            }
            boolean same = size == before.names.length && Arrays.equals(names, 0, size, before.names, 0, size);
            Values after = size == 0 ? unset == Value.NONE ? Values.NONE : Values.UNKNOWN
                : new Values(same ? before.names : Arrays.copyOf(names, size), Arrays.copyOf(values, size), unset);
            return new Step(before, after, Arrays.copyOf(from, size), List.copyOf(differences));
        }
    }
}
