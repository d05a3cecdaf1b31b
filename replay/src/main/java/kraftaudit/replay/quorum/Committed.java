package kraftaudit.replay.quorum;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import kraftaudit.replay.quorum.timing.TimeBasis;
import kraftaudit.replay.quorum.watermark.Certainty;
import kraftaudit.replay.quorum.watermark.VoterAnswer;

/**
 * The committed voters of a moment.
 *
 * @param candidates each set of node ids that they can have been, the oldest first. A definite answer has exactly one
 * @param source     the record, checkpoint or static list that names the last of them, with its proofs
 * @param timeBasis  for a time, the weakest evidence that the answer needs; empty if no copied record changes the voters before
 *                   it
 * @param since      for the present, by when their change had taken effect; empty if no copy has its record
 */
public record Committed(Certainty certainty, List<List<Integer>> candidates, Optional<VoterAnswer> source,
    Optional<TimeBasis> timeBasis, List<Proviso> provisos, OptionalLong since) {
    public Committed {
        candidates = List.copyOf(candidates);
        provisos = List.copyOf(provisos);
    }

    static Committed unknown(Certainty certainty, List<Proviso> why) {
        return new Committed(certainty, List.of(), Optional.empty(), Optional.empty(), why, OptionalLong.empty());
    }

    /** The voters, unless there are several candidates or none. */
    public Optional<List<Integer>> voters() {
        return candidates.size() == 1 ? Optional.of(candidates.get(0)) : Optional.empty();
    }

    /** For the present: the last voters that are known to have been committed, although a later change may have been too. */
    public Optional<List<Integer>> lastKnown() {
        return candidates.stream().findFirst();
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

    Committed inEffectBy(long time) {
        return new Committed(certainty, candidates, source, timeBasis, provisos, OptionalLong.of(time));
    }

    Committed with(List<Proviso> more) {
        return new Committed(certainty, candidates, source, timeBasis, Stream.concat(provisos.stream(), more.stream()).toList(),
            since);
    }
}
