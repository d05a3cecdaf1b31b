package kraftaudit.audit.timing;

import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.Function;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;

/**
 * Finds the leaders whose clocks disagree with those of other nodes. That shows in two ways: most text logs are shifted against
 * the leader's records, or the times of the records go back at an election. The files do not say which clock was right.
 */
final class LeaderClocks {
    private static final long TOLERANCE_MS = Witness.TOLERANCE_MS;

    private final List<Term> terms;
    private final List<Witness> witnesses;
    private final Function<Integer, OptionalInt> leaders;

    /** An epoch, with the times of its first and its last record. */
    private record Term(int epoch, long first, long last) {
    }

    LeaderClocks(CaptureHistory cluster, Branch branch, List<Witness> witnesses, Function<Integer, OptionalInt> leaders) {
        this.witnesses = witnesses;
        this.leaders = leaders;
        Map<Integer, Term> byEpoch = new TreeMap<>();
        branch.copies().stream().flatMap(name -> cluster.copy(name).stream()).flatMap(copy -> copy.epochs().stream())
            .filter(span -> span.firstTimestamp() >= 0)
            .forEach(span -> byEpoch.merge(span.epoch(), new Term(span.epoch(), span.firstTimestamp(), span.lastTimestamp()),
                (one, other) -> new Term(one.epoch(), Math.min(one.first(), other.first()), Math.max(one.last(), other.last()))));
        terms = List.copyOf(byEpoch.values());
    }

    /** The widest skew of the leaders that can have led at a time. */
    Skew at(long time) {
        Skew widest = Skew.NONE;
        for (int i = 0; i < terms.size(); i++) {
            Term term = terms.get(i);
            if (term.first() - Witness.NEAR_MS <= time && time <= term.last() + Witness.NEAR_MS) {
                Skew skew = byElections(i).orWider(byTextLogs(term.epoch(), time));
                boolean canHaveLed = term.first() - skew.ahead() <= time && time <= term.last() + skew.behind();
                widest = canHaveLed ? widest.orWider(skew) : widest;
            }
        }
        return widest;
    }

    /** The time without a leader hides a part of the difference, so this is only its minimum. */
    private Skew byElections(int index) {
        Term term = terms.get(index);
        long beforeNext = index + 1 < terms.size() ? term.last() - terms.get(index + 1).first() : 0;
        long afterPrevious = index > 0 ? terms.get(index - 1).last() - term.first() : 0;
        return new Skew(beyondTolerance(beforeNext), beyondTolerance(afterPrevious));
    }

    private static long beyondTolerance(long difference) {
        return difference > TOLERANCE_MS && difference <= Witness.NEAR_MS ? difference : 0;
    }

    /** Early lines can only come from a clock. Late ones count if several nodes are late by the same amount. */
    private Skew byTextLogs(int epoch, long time) {
        OptionalInt leader = leaders.apply(epoch);
        List<Long> lags = witnesses.stream().filter(witness -> !leader.equals(OptionalInt.of(witness.node())))
            .flatMap(witness -> witness.lag(epoch, time).stream().boxed()).sorted().toList();
        long withLeader = 1 + lags.stream().filter(lag -> Math.abs(lag) <= TOLERANCE_MS).count();
        List<Long> early = lags.stream().filter(lag -> lag < -TOLERANCE_MS).toList();
        List<Long> late = lags.stream().filter(lag -> lag > TOLERANCE_MS).toList();
        long equallyLate = late.stream().filter(lag -> lag - late.get(0) <= TOLERANCE_MS).count();
        long ahead = early.size() >= withLeader ? TOLERANCE_MS - early.get(0) : 0;
        long behind = equallyLate > withLeader ? late.get(0) : 0;
        return new Skew(ahead, behind);
    }
}
