package kraftaudit.audit.judge;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import kraftaudit.audit.judge.Truth.Stretch;

/** A state with a start and an end, each of which is only known as an interval. */
public interface Lasting {
    When from();

    /** Null if it has not ended. */
    When until();

    default When end() {
        return until() == null ? When.between(When.NEVER, When.NEVER) : until();
    }

    /** The time in which it may have held. */
    default When outer() {
        return When.between(from().first(), end().last());
    }

    /** The time in which it held for certain. Its length is negative if there is none. */
    default When inner() {
        return When.between(from().last(), end().first());
    }

    /** Joins those that may overlap or touch, and sorts them. */
    static List<Stretch> joined(Collection<? extends Lasting> states) {
        List<Stretch> joined = new ArrayList<>();
        for (Lasting next : states.stream().sorted(Comparator.comparingLong(state -> state.from().first())).toList()) {
            if (joined.isEmpty() || !joined.getLast().outer().meets(next.outer())) {
                joined.add(new Stretch(next.from(), next.until()));
            } else {
                Stretch last = joined.removeLast();
                joined.add(new Stretch(When.between(last.from().first(), Math.min(last.from().last(), next.from().last())),
                    last.until() == null || next.until() == null ? null : When.between(
                        Math.max(last.end().first(), next.end().first()), Math.max(last.end().last(), next.end().last()))));
            }
        }
        return joined;
    }
}
