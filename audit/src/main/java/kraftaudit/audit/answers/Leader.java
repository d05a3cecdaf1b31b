package kraftaudit.audit.answers;

import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import kraftaudit.reader.event.Event;
import kraftaudit.reader.event.Place;
import kraftaudit.reader.identity.QuorumState;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.LogState;

/**
 * The leader of an epoch, and what names it.
 *
 * @param id        node id
 * @param epoch     the epoch
 * @param offset    of its LeaderChange record; empty if only a quorum-state names it, which shows that it was elected, but not
 *                  that it wrote anything
 * @param timestamp of that record, milliseconds since 1970; -1 is none
 * @param copy      name of the copy that shows it
 * @param place     the record, or the quorum-state
 */
public record Leader(int id, int epoch, OptionalLong offset, long timestamp, String copy, Place place) {
    /** The leader of an epoch: by the LeaderChange record of a branch, or by any copy's quorum-state. */
    public static Optional<Leader> of(CaptureHistory history, Branch branch, int epoch) {
        return Optional.ofNullable(all(history, branch).get(epoch));
    }

    /** The known leader of each epoch. A LeaderChange record takes precedence over a quorum-state. */
    public static Map<Integer, Leader> all(CaptureHistory history, Branch branch) {
        Map<Integer, Leader> leaders = new HashMap<>();
        for (LogState.Sourced sourced : branch.state().events().of(Event.LeaderChange.class)) {
            Event.LeaderChange change = (Event.LeaderChange) sourced.event();
            leaders.putIfAbsent(change.at().epoch(), new Leader(change.leaderId(), change.at().epoch(),
                OptionalLong.of(change.at().offset()), change.at().timestamp(), sourced.copy(), change.at().place()));
        }
        history.copies().forEach(copy -> named(copy).ifPresent(leader -> leaders.putIfAbsent(leader.epoch(), leader)));
        return leaders;
    }

    /** The first leader of a later epoch that wrote to a branch. */
    public static Optional<Leader> after(CaptureHistory history, Branch branch, int epoch) {
        return all(history, branch).values().stream().filter(leader -> leader.epoch() > epoch && leader.offset().isPresent())
            .min(Comparator.comparingInt(Leader::epoch));
    }

    /** The leader that a copy's quorum-state names. */
    public static Optional<Leader> named(CopyHistory copy) {
        Optional<QuorumState> state = copy.scan().quorumState().flatMap(file -> file.value());
        OptionalInt id = state.map(QuorumState::leaderId).orElse(OptionalInt.empty());
        if (id.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new Leader(id.getAsInt(), state.get().leaderEpoch(), OptionalLong.empty(), -1, copy.id().name(),
            new Place(copy.scan().quorumState().get().file().name(), 0, 0)));
    }
}
