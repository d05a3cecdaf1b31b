package kraftaudit.replay.branch;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;
import kraftaudit.reader.event.Event;
import kraftaudit.reader.identity.QuorumState;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.Steps;

/** Finds the voters of a static quorum, which the log does not record. */
public final class StaticVoterFinder {
    private StaticVoterFinder() {
    }

    /**
     * The voters of a static quorum, from the user, from quorum-state version 0, or from LeaderChange records. A leader lists
     * the voters that elected it. If another source disagrees with the last such record, it is from another time or wrong,
     * and then nothing is known about majorities.
     */
    public static StaticVoters of(BranchRecords branch, ReplayOptions options) {
        Optional<Event.LeaderChange> last = lastOfStatic(branch);
        List<Integer> stated = sorted(options.staticVoters().stream());
        boolean lacksElections = branch.held().startOffset() > 0 || !branch.held().gaps().isEmpty();
        boolean isAboutEarlierEpoch = lacksElections && last.filter(change -> !listed(change).equals(stated)).isPresent();
        if (!stated.isEmpty() && !isAboutEarlierEpoch) {
            return claimed(new StaticVoters.Claim(stated, "--static-voters"), last);
        }
        List<String> names = new ArrayList<>();
        TreeSet<List<Integer>> sets = new TreeSet<>(Comparator.comparing(Object::toString));
        for (CopyHistory copy : branch.on()) {
            copy.quorumState().filter(state -> !isOutdated(state, last)).map(q -> q.currentVoters()).filter(v -> !v.isEmpty())
                .ifPresent(voters -> {
                sets.add(sorted(voters.stream()));
                names.add(copy.id().name());
            });
        }
        if (sets.size() > 1) {
            return new StaticVoters(List.of(), "quorum-state of " + String.join(", ", names) + " disagree", false,
                Optional.empty());
        }
        if (sets.size() == 1) {
            names.sort(Comparator.naturalOrder());
            return claimed(new StaticVoters.Claim(sets.first(), "currentVoters in quorum-state of " + String.join(", ", names)),
                last);
        }
        return last.map(change -> new StaticVoters(listed(change),
            "voters listed in the LeaderChange record at " + change.at().offset(), true, Optional.empty()))
            .orElse(new StaticVoters(List.of(), "no quorum-state, no LeaderChange record and no --static-voters names them", true,
            Optional.empty()));
    }

    /** Whether a node stored its list before other voters held an election, as a controller that was taken out has. */
    private static boolean isOutdated(QuorumState state, Optional<Event.LeaderChange> last) {
        return last.filter(change -> state.leaderEpoch() < change.at().epoch()
            && !listed(change).equals(sorted(state.currentVoters().stream()))).isPresent();
    }

    public static boolean omitsItsLeader(QuorumState state) {
        return !state.currentVoters().isEmpty() && state.leaderId().stream().anyMatch(id -> !state.currentVoters().contains(id));
    }

    private static StaticVoters claimed(StaticVoters.Claim claim, Optional<Event.LeaderChange> last) {
        return last.filter(change -> !listed(change).equals(claim.ids()))
            .map(change -> new StaticVoters(List.of(),
            claim.source() + " and the LeaderChange record at " + change.at().offset() + " disagree", false, Optional.of(claim)))
            .orElse(new StaticVoters(claim.ids(), claim.source(), true, Optional.of(claim)));
    }

    private static Optional<Event.LeaderChange> lastOfStatic(BranchRecords branch) {
        return electionsOfStatic(branch).reduce((a, b) -> b);
    }

    /** The LeaderChange records of a branch that were written while kraft.version was 0, in the order of the log. */
    public static Stream<Event.LeaderChange> electionsOfStatic(BranchRecords branch) {
        Steps<Integer> levels = branch.state().kraftVersion();
        return branch.events().only(Event.LeaderChange.class)
            .filter(change -> levels.at(change.at().baseOffset() - 1).value().orElse(0) == 0);
    }

    public static List<Integer> listed(Event.LeaderChange change) {
        return sorted(change.voters().stream().map(v -> v.id()));
    }

    private static List<Integer> sorted(Stream<Integer> ids) {
        return ids.sorted().distinct().toList();
    }
}
