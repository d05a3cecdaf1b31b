package kraftaudit.replay.account.faults;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import kraftaudit.replay.account.facts.VoterStep;
import kraftaudit.replay.account.facts.When;
import kraftaudit.replay.account.nodes.Interval;
import kraftaudit.replay.account.nodes.Term;
import kraftaudit.replay.account.nodes.Terms;

/** Who led the quorum when, among which voters, and in which times it may have committed nothing. */
public final class Leadership {
    /** Followers give up a silent leader after two seconds, and it resigns a second later. This adds some slack. */
    public static final long PATIENCE_MS = 5_000;
    /** A new leader starts its timeouts when it has loaded the log, which is a little after its election. */
    private static final long ACTIVATION_MS = 2_000;

    private final Terms terms;
    private final NavigableMap<Long, VoterStep> voters = new TreeMap<>();
    /** From when until when, without overlap. */
    private final NavigableMap<Long, Long> unsteady = new TreeMap<>();

    /** @param heldUp the times in which a leader's writes waited */
    public Leadership(List<Term> terms, List<VoterStep> steps, List<Interval> heldUp) {
        // A record can have any number as its timestamp.
        this.terms = new Terms(terms.stream().filter(term -> When.isKnown(term.elected()) && When.isKnown(term.last()))
            .sorted(Comparator.comparingLong(Term::elected)).toList());
        steps.forEach(step -> voters.put(step.time(), step));
        Stream<Interval> gaps = terms().stream().filter(term -> term.successor().isPresent() && !term.wasHandedOver())
            .map(term -> new Interval(term.last() - PATIENCE_MS, term.successor().getAsLong()));
        Stream.concat(gaps, heldUp.stream()).sorted(Comparator.comparingLong(Interval::first)).forEach(this::addUnsteady);
    }

    private void addUnsteady(Interval time) {
        boolean goesOn = !unsteady.isEmpty() && unsteady.lastEntry().getValue() >= time.first();
        unsteady.merge(goesOn ? unsteady.lastKey() : time.first(), time.last(), Math::max);
    }

    public List<Term> terms() {
        return terms.all();
    }

    /** See {@link Terms#at}. */
    public Optional<Term> at(long time) {
        return terms.at(time);
    }

    /** See {@link Terms#during}. */
    List<Term> during(long from, long until) {
        return terms.during(from, Math.max(from, until));
    }

    /** {@link When#NEVER} if there is none. */
    public long nextElection(long from) {
        return terms.next(from).map(Term::elected).orElse(When.NEVER);
    }

    /** Empty if they are unknown. */
    public List<Integer> votersAt(long time) {
        return Optional.ofNullable(voters.floorEntry(time)).map(step -> step.getValue().after())
            .orElseGet(() -> voters.isEmpty() ? List.of() : voters.firstEntry().getValue().before());
    }

    /** The changes of the voters in a period. */
    public List<VoterStep> changes(Interval period) {
        return voters.subMap(period.first(), true, Math.max(period.first(), period.last()), true).values().stream()
            .filter(step -> !step.before().isEmpty()).toList();
    }

    /** Whether nothing shows that commits were late or absent in a period. */
    boolean isSteady(long from, long until) {
        Map.Entry<Long, Long> last = unsteady.floorEntry(until);
        return last == null || last.getValue() < from;
    }

    /**
     * The earliest moment from which it can have taken until a time to notice something. While nothing is committed, nothing is
     * noticed, and each new leader begins its timeouts again.
     */
    public long before(long noticed, long timeout) {
        long earliest = noticed - timeout;
        for (Map.Entry<Long, Long> gap : unsteady.headMap(noticed, true).reversed().entrySet()) {
            if (gap.getValue() + ACTIVATION_MS < earliest) {
                break;
            }
            earliest = Math.min(earliest, gap.getKey() - timeout);
        }
        return earliest;
    }

    /** Whether the leader at a time wrote anything later. */
    public boolean wroteAfter(long time) {
        return at(time).filter(term -> term.last() > time).isPresent();
    }

    /** Whether a node led from before a time, and kept its majority for longer than it can without one. */
    boolean ledThrough(int node, long time) {
        return at(time).filter(term -> term.leader() == node && term.last() - time > PATIENCE_MS).isPresent();
    }
}
