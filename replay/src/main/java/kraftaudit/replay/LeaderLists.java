package kraftaudit.replay;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import kraftaudit.reader.batch.Scan;
import kraftaudit.reader.capture.FileKind;
import kraftaudit.reader.collect.CollectedNotes;
import kraftaudit.reader.event.Event;
import kraftaudit.reader.identity.QuorumState;
import kraftaudit.replay.branch.StaticVoterFinder;
import kraftaudit.replay.copy.CheckpointFacts;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.EpochRange;
import kraftaudit.replay.copy.traces.StaticList;
import kraftaudit.replay.copy.traces.StaticList.Basis;
import kraftaudit.replay.copy.traces.StrayElection;
import kraftaudit.replay.proof.Quorum;

/**
 * Finds the static voters of each epoch. Only the leader's list counts, because the leader alone decides what is committed, and
 * each follower can run with another list. A leader that restarts resigns, so its list cannot change within the epoch.
 */
public record LeaderLists(CaptureHistory history, Branch branch) {
    /** Zip archives round the times of files to this. */
    private static final long FILE_TIME_MS = 2000;

    /** The best source for each epoch that has one. */
    Map<Integer, StaticList> byEpoch() {
        Map<Integer, StaticList> lists = new HashMap<>();
        for (CopyHistory copy : history.copies()) {
            copy.quorumState().filter(state -> isLeadersOwn(state, copy)).ifPresent(state -> stored(state, copy)
                .ifPresent(list -> lists.merge(state.leaderEpoch(), list, LeaderLists::better)));
        }
        branch.loggedLists().forEach((epoch, list) -> lists.merge(epoch, list,
            (stored, logged) -> stored.ids().equals(logged.ids()) ? better(stored, logged) : logged));
        stated().ifPresent(list -> branch.held().ranges().stream().map(EpochRange::epoch).filter(epoch -> fits(list, epoch))
            .forEach(epoch -> lists.merge(epoch, list, LeaderLists::better)));
        List<Event.LeaderChange> elections = branch.state().elections().toList();
        for (Event.LeaderChange election : elections) {
            lists.put(election.at().epoch(), new StaticList(StaticVoterFinder.listed(election), Basis.ELECTION,
                "voters listed in the LeaderChange record at " + election.at().offset()));
        }
        if (elections.size() > 1 && !StaticVoterFinder.listed(elections.get(0)).equals(StaticVoterFinder.listed(elections.get(1)))
            && StrayElection.mayBe(elections.get(0), history.copies())) {
            lists.remove(elections.get(0).at().epoch());
        }
        return lists;
    }

    Optional<StaticList> stated() {
        return Optional.of(history.options().staticVoters()).filter(ids -> !ids.isEmpty())
            .map(ids -> new StaticList(ids, Basis.OPERATOR, "--static-voters"));
    }

    private static StaticList better(StaticList first, StaticList second) {
        return first.basis() == Basis.LAST_START ? second : first;
    }

    /** A stated list must include the leader, and some node that is still in the epoch must have stored it. */
    private boolean fits(StaticList stated, int epoch) {
        List<QuorumState> states = statesOf(epoch);
        List<QuorumState> possible = states.stream().filter(state -> !StaticVoterFinder.omitsItsLeader(state)).toList();
        return states.stream().flatMapToInt(state -> state.leaderId().stream()).allMatch(stated.ids()::contains)
            && (possible.isEmpty() || possible.stream().anyMatch(state -> has(state, stated.ids())));
    }

    private List<QuorumState> statesOf(int epoch) {
        return history.copies().stream().flatMap(copy -> copy.quorumState().stream())
            .filter(state -> state.leaderEpoch() == epoch && !state.currentVoters().isEmpty()).toList();
    }

    /** How many of the listed voters were copied in the same epoch. */
    private long votersIn(QuorumState state) {
        return history.copies().stream()
            .filter(copy -> copy.quorumState().filter(own -> own.leaderEpoch() == state.leaderEpoch()).isPresent())
            .flatMapToInt(copy -> copy.id().nodeId().stream()).distinct().filter(state.currentVoters()::contains).count();
    }

    private static boolean has(QuorumState state, Collection<Integer> ids) {
        return Set.copyOf(state.currentVoters()).equals(Set.copyOf(ids));
    }

    private static boolean isLeadersOwn(QuorumState state, CopyHistory copy) {
        return state.leaderId().equals(copy.id().nodeId()) && state.leaderId().stream().anyMatch(state.currentVoters()::contains);
    }

    /** Every start writes the list of that day beside the old epoch, and it stays there until the next election. */
    private Optional<StaticList> stored(QuorumState state, CopyHistory leader) {
        List<Integer> ids = state.currentVoters();
        // Only a checkpoint shows all controllers that have ever registered.
        Set<Integer> registered = leader.checkpoints().stream().anyMatch(CheckpointFacts::usable)
            ? Quorum.registeredControllers(List.of(leader)) : Set.of();
        boolean hadNoMajority = !registered.isEmpty() && ids.stream().filter(registered::contains).count() <= ids.size() / 2;
        if (hadNoMajority) {
            return Optional.empty();
        }
        String source = "currentVoters in quorum-state of " + leader.id().name();
        boolean isOnlyController = ids.size() == 1 && has(state, registered);
        boolean undisputed = statesOf(state.leaderEpoch()).stream().allMatch(other -> has(other, ids));
        boolean isCorroborated = undisputed && votersIn(state) > ids.size() / 2
            && (registered.isEmpty() || registered.containsAll(ids));
        if (isOnlyController || wasStillLeading(leader, state.leaderEpoch(), isCorroborated)) {
            return Optional.of(new StaticList(ids, Basis.LEADER, source));
        }
        return undisputed ? Optional.of(new StaticList(ids, Basis.LAST_START, source)) : Optional.empty();
    }

    /**
     * Whether the process that led the epoch wrote the copied quorum-state. A later record of that epoch shows this. So do the
     * producer snapshots, because Kafka writes one at the end of the log when it stops, and when it recovers the log at a start.
     *
     * @param isCorroborated whether the other files agree with the list. Without that, a snapshot may just not have been copied
     */
    private boolean wasStillLeading(CopyHistory leader, int epoch, boolean isCorroborated) {
        if (!leader.held().lastEpoch().equals(OptionalInt.of(epoch))) {
            return false;
        }
        long end = leader.held().endOffset();
        OptionalLong lastSnapshot = leader.scan().directory().files().stream()
            .filter(file -> file.kind() == FileKind.PRODUCER_SNAPSHOT).flatMapToLong(file -> file.offset().stream()).max();
        boolean hasNotRestarted = isCorroborated && lastSnapshot.isPresent() && lastSnapshot.getAsLong() < end;
        boolean wroteAfterCopy = leader.held().firstBreak().isEmpty() && lastSnapshot.orElse(end) <= end
            && branch.held().endOfEpoch(epoch, branch.held().endOffset()) > end;
        return hasNotRestarted || wroteAfterCopy || quorumStateWritten(leader).isPresent();
    }

    /** When a node last wrote its quorum-state, if that was before its last record. */
    public static OptionalLong quorumStateWritten(CopyHistory copy) {
        List<Scan> segments = copy.scan().segments();
        if (copy.epochs().isEmpty() || copy.scan().quorumState().isEmpty()) {
            return OptionalLong.empty();
        }
        long lastRecord = copy.epochs().getLast().lastTimestamp();
        try {
            Optional<Instant> noted = CollectedNotes.quorumStateWritten(copy.scan());
            long state = noted.isPresent() ? noted.get().toEpochMilli()
                : Files.getLastModifiedTime(copy.scan().quorumState().get().file().path()).toMillis();
            // Copying can give the files any time, so quorum-state has to be older than the last segment too.
            long segment = noted.isPresent() ? lastRecord
                : Files.getLastModifiedTime(segments.getLast().file().path()).toMillis();
            return state + FILE_TIME_MS < Math.min(lastRecord, segment) ? OptionalLong.of(state) : OptionalLong.empty();
        } catch (IOException noTimes) {
            return OptionalLong.empty();
        }
    }
}
