package kraftaudit.replay.quorum.timing;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import kraftaudit.reader.event.VoterKey;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.copy.EpochSpan;

/**
 * Finds the leaders whose clocks disagree with those of other nodes. That shows in two ways: most text logs are shifted against
 * the leader's records, or the times of the records go back at an election. The files do not say which clock was right.
 */
final class LeaderClocks {
    private static final long TOLERANCE_MS = Witness.TOLERANCE_MS;

    private final List<Term> terms;
    /** The indexes of the terms that can have a skew at all. A picture asks for a time in each column of pixels. */
    private final int[] suspects;
    /** The nodes that voted for the leader, for each epoch whose election is copied. */
    private final Map<Integer, List<Integer>> electors = new HashMap<>();
    private final List<Witness> witnesses;
    private final Function<Integer, OptionalInt> leaders;

    /** An epoch, with the times of its first and its last record. */
    private record Term(int epoch, long first, long last) {
    }

    LeaderClocks(CaptureHistory cluster, Branch branch, List<Witness> witnesses, Function<Integer, OptionalInt> leaders) {
        this.witnesses = witnesses;
        this.leaders = leaders;
        Map<Integer, Term> byEpoch = new TreeMap<>();
        List<EpochSpan> spans = branch.copies().stream().flatMap(name -> cluster.copy(name).stream())
            .flatMap(copy -> copy.epochs().stream()).toList();
        spans.stream().filter(span -> span.firstTimestamp() >= 0)
            .forEach(span -> byEpoch.merge(span.epoch(), new Term(span.epoch(), span.firstTimestamp(), span.lastTimestamp()),
                (one, other) -> new Term(one.epoch(), Math.min(one.first(), other.first()), Math.max(one.last(), other.last()))));
        for (EpochSpan span : spans) {
            span.leaderChange().ifPresent(election ->
                electors.put(span.epoch(), election.grantingVoters().stream().map(VoterKey::id).toList()));
        }
        terms = List.copyOf(byEpoch.values());
        suspects = IntStream.range(0, terms.size()).filter(i -> byElections(i).widest() > 0
            || witnesses.stream().anyMatch(witness -> witness.isEverOutOfStep(terms.get(i).epoch()))).toArray();
    }

    /** The widest skew of the leaders that can have led at a time. */
    Skew at(long time) {
        Skew widest = Skew.NONE;
        for (int i : suspects) {
            Term term = terms.get(i);
            if (term.first() - Witness.NEAR_MS <= time && time <= term.last() + Witness.NEAR_MS) {
                Skew skew = byElections(i).orWider(byTextLogs(term.epoch(), time));
                boolean canHaveLed = term.first() - skew.ahead() <= time && time <= term.last() + skew.behind();
                widest = canHaveLed ? widest.orWider(skew) : widest;
            }
        }
        return widest;
    }

    /** For each leader near a time whose clock was behind most text logs, by how many milliseconds. */
    Map<Integer, Long> slowAt(long time) {
        Map<Integer, Long> slow = new TreeMap<>();
        for (Term term : terms) {
            if (term.first() - Witness.NEAR_MS <= time && time <= term.last() + Witness.NEAR_MS) {
                long behind = byTextLogs(term.epoch(), time).behind();
                leaders.apply(term.epoch()).stream().filter(any -> behind > 0)
                        .forEach(node -> slow.merge(node, behind, Math::min));
            }
        }
        return slow;
    }

    /** The earliest that the leader's clock can have shown at a time. It does not go back where a wider skew begins. */
    long earliestReading(long time, Skew skew) {
        long earliest = time - skew.behind();
        for (int i = 0; i < terms.size() && skew.behind() > 0; i++) {
            Term term = terms.get(i);
            if (Math.abs(term.first() - time) <= Witness.NEAR_MS) {
                long before = term.first() - byElections(i).orWider(byTextLogs(term.epoch(), time)).ahead() - 1;
                earliest = earliest < before && before < time ? Math.max(earliest, before - at(before).behind()) : earliest;
            }
        }
        return earliest;
    }

    Skew widest() {
        return IntStream.range(0, terms.size())
            .mapToObj(i -> byElections(i).orWider(byTextLogs(terms.get(i).epoch(), terms.get(i).first())))
            .reduce(Skew.NONE, Skew::orWider);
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

    /** Early lines can only come from a clock. Late ones count if several nodes are equally late, and one of them kept up. */
    private Skew byTextLogs(int epoch, long time) {
        OptionalInt leader = leaders.apply(epoch);
        long withLeader = 1;
        List<Long> early = new ArrayList<>();
        List<Long> late = new ArrayList<>();
        long clockAhead = Long.MAX_VALUE;
        for (Witness witness : witnesses) {
            OptionalLong lag = leader.equals(OptionalInt.of(witness.node())) ? OptionalLong.empty() : witness.lag(epoch, time);
            if (lag.isEmpty()) {
                continue;
            }
            if (lag.getAsLong() < -TOLERANCE_MS) {
                early.add(lag.getAsLong());
            } else if (lag.getAsLong() <= TOLERANCE_MS) {
                withLeader++;
            } else {
                late.add(lag.getAsLong());
                boolean mayHaveVoted = !electors.containsKey(epoch) || electors.get(epoch).contains(witness.node());
                if (witness.keptUp(epoch, mayHaveVoted)) {
                    clockAhead = Math.min(clockAhead, lag.getAsLong());
                }
            }
        }
        Collections.sort(early);
        long shown = clockAhead;
        List<Long> equallyLate = late.stream().filter(lag -> Math.abs(lag - shown) <= TOLERANCE_MS).sorted().toList();
        long ahead = early.size() >= withLeader ? TOLERANCE_MS - early.get(0) : 0;
        long behind = equallyLate.size() > withLeader ? equallyLate.get(0) : 0;
        return new Skew(ahead, behind);
    }
}
