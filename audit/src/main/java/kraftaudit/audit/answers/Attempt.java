package kraftaudit.audit.answers;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import kraftaudit.audit.English;
import kraftaudit.audit.answers.Reconfiguration.Outcome;
import kraftaudit.audit.answers.Reconfiguration.Source;
import kraftaudit.reader.event.Voter;
import kraftaudit.replay.cluster.LogLine;

/**
 * A change of the voters as one source shows it.
 *
 * @param place  the offset of its record; for an aborted change, the offset of the voters in force
 * @param latest the time by which it had happened; {@link Long#MAX_VALUE} if nothing shows one
 */
record Attempt(long place, long latest, OptionalLong timestamp, OptionalInt epoch, Effect effect, Source source,
    Optional<LogLine> line, Fate fate) {
    /**
     * An outcome, with the texts of {@link Reconfiguration}.
     *
     * @param dropped whether it is known that the quorum went on without the change
     */
    record Fate(Outcome outcome, boolean dropped, String reason, String evidence) {
        Fate(Outcome outcome, String reason, String evidence) {
            this(outcome, outcome == Outcome.LOST, reason, evidence);
        }
    }

    /** What identifies a written change in all sources. A retry can get the offset of a lost change, but not its epoch. */
    record Identity(long offset, OptionalInt epoch, List<Integer> voters) {
    }

    Identity identity() {
        return new Identity(place, epoch, effect.after());
    }

    /** Of two views of one change, the other is only taken if it knows more. */
    Attempt orBetter(Attempt other) {
        boolean showsLoss = fate.outcome() == Outcome.UNDECIDED && !fate.dropped() && other.fate.outcome() == Outcome.LOST;
        boolean showsBefore = other.source == source && effect.before().isEmpty() && !other.effect.before().isEmpty();
        return showsLoss || showsBefore ? other : this;
    }

    /** @param meant its effect in the light of the earlier changes */
    Reconfiguration listed(Effect meant) {
        String address = meant.voter().filter(voter -> meant.kind() == Reconfiguration.Kind.NEW_ADDRESS)
            .map(voter -> "; the new address is " + English.and(voter.endpoints())).orElse("");
        return new Reconfiguration(timestamp, fate.outcome() == Outcome.ABORTED ? OptionalLong.empty() : OptionalLong.of(place),
            epoch, meant.kind(), meant.voter().stream().mapToInt(Voter::id).findFirst(),
            meant.voter().map(Voter::directoryId).filter(id -> !id.isZero()), meant.before(), meant.after(), fate.outcome(),
            source, meant.words(fate.outcome() == Outcome.COMMITTED), fate.reason(), fate.evidence() + address, line);
    }
}
