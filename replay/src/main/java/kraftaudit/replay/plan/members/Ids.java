package kraftaudit.replay.plan.members;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Sets of node ids, as ascending lists. */
public final class Ids {
    private Ids() {
    }

    public static List<Integer> union(List<Integer> some, List<Integer> others) {
        return Stream.concat(some.stream(), others.stream()).distinct().sorted().toList();
    }

    public static List<Integer> minus(List<Integer> some, List<Integer> others) {
        return those(some, id -> !others.contains(id));
    }

    public static List<Integer> common(List<Integer> some, List<Integer> others) {
        return those(some, others::contains);
    }

    public static List<Integer> those(List<Integer> ids, Predicate<Integer> wanted) {
        List<Integer> left = new ArrayList<>(ids);
        left.removeIf(wanted.negate());
        return Collections.unmodifiableList(left);
    }
}
