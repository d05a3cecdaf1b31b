package kraftaudit.replay.textlog.lives;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import kraftaudit.replay.textlog.Role;

/**
 * Limits the bursts of one file. The end of a log matters most, so when the budget is used up, earlier repeats are joined to make
 * room. Only when that no longer helps do further entries lose their fields.
 */
final class EventBudget {
    /** Bursts that all files of a capture may have together. */
    private static final int SHARED = 100_000;
    private static final int FEWEST = 200;
    private static final int MOST = 20_000;
    /** Lines about the life of a process that each run may have outside the budget, and as many fatal ones. */
    private static final int RESERVED = 24;

    private final int size;
    /** The first entry of each kind keeps its fields, even after a flood of others. */
    private final Set<Burst.Key> kinds = new HashSet<>();
    private int used;
    private boolean joiningHelps = true;

    /** @param files how many files share the budget */
    EventBudget(int files) {
        size = Math.max(FEWEST, Math.min(MOST, SHARED / files));
    }

    /** Whether a run may have one more burst with all its fields. */
    boolean take(Run run, Burst.Key key, Role role, Collection<Run> runs) {
        if (role == Role.LIFE) {
            return run.lifeBursts++ < RESERVED;
        }
        if (role.isFatal()) {
            return run.fatalBursts++ < RESERVED;
        }
        if (used >= size && joiningHelps) {
            used = joinRepeats(runs);
            joiningHelps = used <= size * 3 / 4;
        }
        boolean firstOfKind = kinds.size() < FEWEST && kinds.add(key.kind());
        return used++ < size || firstOfKind;
    }

    /** A run was dropped. */
    void release(Run run) {
        used -= (int) run.bursts.stream().filter(burst -> !burst.isEssential()).count();
    }

    /** Returns how many bursts are left. Those of a run that failed stay apart, because they may explain the failure. */
    private static int joinRepeats(Collection<Run> runs) {
        Map<Burst.Key, Burst> earliest = new HashMap<>();
        Run previous = null;
        int left = 0;
        for (Run run : runs) {
            if (previous == null || !run.continues(previous)) {
                earliest.clear();
            }
            List<Burst> kept = new ArrayList<>();
            for (Burst burst : run.bursts) {
                boolean stays = burst.isEssential() || run.open.get(burst.key()) == burst;
                Burst earlier = stays ? null : earliest.putIfAbsent(burst.key(), burst);
                if (earlier == null) {
                    kept.add(burst);
                    left += burst.isEssential() ? 0 : 1;
                } else {
                    earlier.absorb(burst);
                }
            }
            run.bursts.clear();
            run.bursts.addAll(kept);
            previous = run;
        }
        return left;
    }
}
