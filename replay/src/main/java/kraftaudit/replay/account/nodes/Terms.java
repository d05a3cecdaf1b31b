package kraftaudit.replay.account.nodes;

import java.util.List;
import java.util.Optional;
import kraftaudit.reader.batch.Sorted;

/** The terms of the main branch, in order. They say when somebody could have missed a node. */
public record Terms(List<Term> all) {
    public Terms {
        all = List.copyOf(all);
    }

    /** The number of terms that had begun by a time. */
    int begunBy(long time) {
        return Sorted.first(all.size(), i -> all.get(i).elected() > time);
    }

    /** The last one that had begun by a time. It may have ended since. */
    public Optional<Term> at(long time) {
        int begun = begunBy(time);
        return begun == 0 ? Optional.empty() : Optional.of(all.get(begun - 1));
    }

    /** Those that had begun by the end of a period, from the last that had by its start. */
    public List<Term> during(long from, long until) {
        return all.subList(Math.max(0, begunBy(Math.min(from, until)) - 1), begunBy(until));
    }

    /** The first one that began at a time or later. */
    public Optional<Term> next(long time) {
        return all.subList(Sorted.first(all.size(), i -> all.get(i).elected() >= time), all.size()).stream().findFirst();
    }

    /** When a node next became the leader after a time; the largest value if it never did. */
    long electionOf(int node, long after) {
        return all.stream().skip(begunBy(after)).filter(term -> term.leader() == node).mapToLong(Term::elected).findFirst()
            .orElse(Long.MAX_VALUE);
    }

    /** When the last leader wrote its last record, or 0 if there has been no leader. */
    long end() {
        return all.isEmpty() ? 0 : all.getLast().last();
    }

    /** Whether the last leader wrote even when it was idle. */
    boolean isPaced() {
        return at(Long.MAX_VALUE).filter(Term::paced).isPresent();
    }

    /** @param session the time within which a silent broker is fenced */
    long earliestLeave(long fenced, long session) {
        long watchedUntil = fenced;
        for (int i = begunBy(fenced) - 1; i > 0 && watchedUntil - all.get(i).elected() <= session; i--) {
            watchedUntil = all.get(i - 1).last();
        }
        return watchedUntil - session;
    }

    /** The end of a time without a leader, if a moment is in that time or just before it. */
    Optional<Long> nextElection(long time) {
        return at(time).filter(term -> term.brokeOff() && term.last() - time <= NodeStates.SAME_MOMENT_MS)
            .map(term -> term.successor().orElseThrow());
    }
}
