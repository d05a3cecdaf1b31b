package kraftaudit.replay.state;

import java.util.AbstractList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Objects;
import java.util.RandomAccess;

/**
 * Changes of partitions, in the order of the log. A {@link RoutineChange} among them takes no new memory unless somebody asks for
 * it with {@link #get}. Not thread-safe.
 */
public final class PartitionChanges extends AbstractList<PartitionChange> implements RandomAccess {
    /** Null where a change is routine and was not asked for. */
    private PartitionChange[] whole = new PartitionChange[16];
    /** Used again after {@link #clear}. */
    private RoutineChange[] routine = new RoutineChange[whole.length];
    private int size;

    /** An empty list. */
    public PartitionChanges() {
    }

    @Override
    public boolean add(PartitionChange change) {
        makeRoom();
        whole[size++] = Objects.requireNonNull(change);
        return true;
    }

    @Override
    public void add(int index, PartitionChange change) {
        Objects.checkIndex(index, size + 1);
        add(change);
        Collections.rotate(subList(index, size), 1);
    }

    @Override
    public PartitionChange set(int index, PartitionChange change) {
        PartitionChange former = get(index);
        whole[index] = Objects.requireNonNull(change);
        return former;
    }

    @Override
    public PartitionChange remove(int index) {
        PartitionChange removed = get(index);
        Collections.rotate(subList(index, size), -1);
        whole[--size] = null;
        return removed;
    }

    /** Adds a change that the caller has to fill in. */
    RoutineChange addRoutine() {
        makeRoom();
        if (routine[size] == null) {
            routine[size] = new RoutineChange();
        }
        return routine[size++];
    }

    private void makeRoom() {
        if (size == whole.length) {
            whole = Arrays.copyOf(whole, 2 * size);
            routine = Arrays.copyOf(routine, whole.length);
        }
    }

    @Override
    public PartitionChange get(int index) {
        if (whole[Objects.checkIndex(index, size)] == null) {
            whole[index] = routine[index].whole();
        }
        return whole[index];
    }

    /** The change at an index, if it is at hand as a routine one; otherwise null. */
    public RoutineChange routine(int index) {
        return whole[Objects.checkIndex(index, size)] == null ? routine[index] : null;
    }

    @Override
    public int size() {
        return size;
    }

    @Override
    public void clear() {
        Arrays.fill(whole, 0, size, null);
        size = 0;
    }
}
