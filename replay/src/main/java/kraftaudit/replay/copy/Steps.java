package kraftaudit.replay.copy;

import java.util.List;
import java.util.stream.Stream;
import kraftaudit.reader.batch.Sorted;

/**
 * A value over log offsets: changes in ascending order, the first at offset -1, before the log. The value in force at high
 * watermark h is the value at offset {@code h - 1}.
 */
public record Steps<T>(List<Step<T>> steps) {
    public Steps {
        steps = List.copyOf(steps);
        if (steps.isEmpty() || steps.get(0).offset() != -1) {
            throw new IllegalArgumentException("the first step must be at -1");
        }
        for (int i = 1; i < steps.size(); i++) {
            if (steps.get(i).offset() <= steps.get(i - 1).offset()) {
                throw new IllegalArgumentException("step at " + steps.get(i).offset() + " after " + steps.get(i - 1).offset());
            }
        }
    }

    /** The step in force at a log offset. Offsets below -1 count as -1. */
    public Step<T> at(long offset) {
        return steps.get(Math.max(0, Sorted.first(steps.size(), i -> steps.get(i).offset() > offset) - 1));
    }

    /** The steps with offsets in {@code [from, to)}. */
    public List<Step<T>> within(long from, long to) {
        return steps.subList(firstAtOrAbove(from), firstAtOrAbove(Math.max(from, to)));
    }

    /** The values that it has had, in their order. */
    public Stream<T> values() {
        return steps.stream().flatMap(step -> step.value().stream());
    }

    private int firstAtOrAbove(long offset) {
        return Sorted.first(steps.size(), i -> steps.get(i).offset() >= offset);
    }
}
