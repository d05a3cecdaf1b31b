package kraftaudit.replay.branch;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import kraftaudit.reader.event.Event;
import kraftaudit.reader.event.VoterKey;
import kraftaudit.replay.copy.Cause;
import kraftaudit.replay.copy.LogState;
import kraftaudit.replay.copy.Step;
import kraftaudit.replay.copy.VoterSet;

/**
 * A leader that won with the votes of a minority of the voters that its own log had before the election. Its
 * LeaderChange record looks sound, because it lists the set that the leader used.
 *
 * @param at      the LeaderChange record
 * @param inForce the voters record that should have been used
 * @param usedAt  offset of the older set that the leader used, if the log has it
 */
public record MinorityLeader(LogState.Sourced at, Step<VoterSet> inForce, long granted, Optional<Long> usedAt) {
    /** All such leaders in a log, in its order. */
    public static List<MinorityLeader> all(LogState log) {
        List<MinorityLeader> all = new ArrayList<>();
        for (LogState.Sourced sourced : log.events().of(Event.LeaderChange.class)) {
            of(log, sourced, (Event.LeaderChange) sourced.event()).ifPresent(all::add);
        }
        return all;
    }

    /** The last leader of a log, if it is such a leader. A later one with a majority made the log of the earlier its own. */
    public static Optional<MinorityLeader> last(LogState log) {
        return log.events().of(Event.LeaderChange.class).stream()
            .reduce((first, last) -> last).flatMap(last -> of(log, last, (Event.LeaderChange) last.event()));
    }

    /** Whether a LeaderChange record is that of such a leader. */
    public static Optional<MinorityLeader> of(LogState log, LogState.Sourced sourced, Event.LeaderChange change) {
        Step<VoterSet> step = log.voters().at(change.at().baseOffset() - 1);
        // A zero checkpoint belongs to one node, and the leader may have had another.
        if (step.value().isEmpty() || step.record().kind() == Cause.Kind.ZERO_CHECKPOINT) {
            return Optional.empty();
        }
        SortedSet<Integer> listed = change.voters().stream().map(VoterKey::id).collect(Collectors.toCollection(TreeSet::new));
        long granted = change.grantingVoters().stream().map(VoterKey::id).distinct().filter(step.value().get()::hasId).count();
        if (listed.equals(step.value().get().ids()) || granted >= step.value().get().majority()) {
            return Optional.empty();
        }
        Optional<Long> used = log.voters().steps().stream()
            .filter(s -> s.offset() < step.offset() && s.value().isPresent()
            && s.value().get().ids().equals(listed)).map(Step::offset).reduce((a, b) -> b);
        return Optional.of(new MinorityLeader(sourced, step, granted, used));
    }

    private Event.LeaderChange change() {
        return (Event.LeaderChange) at.event();
    }

    /** Who won with how many votes. */
    public String brief() {
        return "leader " + change().leaderId() + " of epoch " + change().at().epoch() + " was elected by " + granted + " of the "
            + inForce.value().orElseThrow().ids().size() + " voters";
    }

    /** Who won with how many votes, and why. */
    public String sentence() {
        return brief() + ", because it used the voters "
            + usedAt.map(offset -> "of offset " + offset).orElse("that its LeaderChange record lists")
            + " and not those of offset " + inForce.record().offset();
    }
}
