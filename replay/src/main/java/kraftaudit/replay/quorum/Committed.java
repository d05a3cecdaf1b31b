package kraftaudit.replay.quorum;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.replay.quorum.timing.TimeBasis;
import kraftaudit.replay.quorum.watermark.Certainty;
import kraftaudit.replay.quorum.watermark.CommitSign;
import kraftaudit.replay.quorum.watermark.VoterAnswer;

/**
 * The committed voters of a moment.
 *
 * @param candidates each set of node ids that they can have been, the oldest first. A definite answer has exactly one
 * @param source     the record, checkpoint or static list that names the last of them, with its proofs
 * @param timeBasis  for a time, the weakest evidence that the answer needs; empty if no copied record changes the voters before
 *                   it
 * @param since      for the present, when their change took effect; empty if no copy has its record
 */
public record Committed(Certainty certainty, List<List<Integer>> candidates, Optional<VoterAnswer> source,
    Optional<TimeBasis> timeBasis, List<Proviso> provisos, Optional<LastSet> since) {
    public Committed {
        candidates = List.copyOf(candidates);
        provisos = List.copyOf(provisos);
    }

    /** Without a time. */
    Committed(Certainty certainty, List<List<Integer>> candidates, Optional<VoterAnswer> source, List<Proviso> provisos) {
        this(certainty, candidates, source, Optional.empty(), provisos, Optional.empty());
    }

    /** When a change took effect, as closely as the files date it. */
    public record LastSet(Relation relation, long time) {
        /** How the moment of the change relates to the time. */
        public enum Relation {
            /** Within a few seconds before it. */
            AT,
            BY,
            AFTER
        }
    }

    static Committed unknown(Certainty certainty, List<Proviso> why) {
        return new Committed(certainty, List.of(), Optional.empty(), why);
    }

    /** The voters, unless there are several candidates or none. */
    public Optional<List<Integer>> voters() {
        return candidates.size() == 1 ? Optional.of(candidates.get(0)) : Optional.empty();
    }

    /** For the present: the last voters that are known to have been committed, although a later change may have been too. */
    public Optional<List<Integer>> lastKnown() {
        return candidates.stream().findFirst();
    }

    /** What shows that their change was committed, where no proof does. */
    public Optional<CommitSign> sign() {
        return source.flatMap(voters -> voters.verdict().sign());
    }

    /** Whether they are wrong if the node that wrote their checkpoint had missed a voter change. */
    public boolean isUnconfirmed() {
        return source.filter(VoterAnswer::isUnconfirmed).isPresent();
    }

    /** These voters, or those of a change that is open. */
    Committed or(List<List<Integer>> later) {
        List<List<Integer>> all = Stream.concat(Stream.of(candidates.get(0)), later.stream()).toList();
        return new Committed(Certainty.UNDECIDED, all, source, timeBasis, provisos, since);
    }

    public <T extends Proviso> Optional<T> proviso(Class<T> type) {
        return provisos.stream().filter(type::isInstance).map(type::cast).findFirst();
    }

    /** Voters whose commit is proven are not proven for a time that rests on something weaker. */
    Committed timedBy(Optional<TimeBasis> basis) {
        boolean isWeaker = certainty == Certainty.PROVEN && basis.orElse(TimeBasis.LATER_RECORD) != TimeBasis.LATER_RECORD;
        return new Committed(isWeaker ? Certainty.COMMITTED : certainty, candidates, source, basis, provisos, since);
    }

    Committed inEffect(LastSet.Relation relation, long time) {
        return new Committed(certainty, candidates, source, timeBasis, provisos, Optional.of(new LastSet(relation, time)));
    }

    Committed with(List<Proviso> more) {
        return new Committed(certainty, candidates, source, timeBasis, Stream.concat(provisos.stream(), more.stream()).toList(),
            since);
    }
}
