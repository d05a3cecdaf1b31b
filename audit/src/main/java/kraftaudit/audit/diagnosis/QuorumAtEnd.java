package kraftaudit.audit.diagnosis;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import kraftaudit.audit.advice.Action;
import kraftaudit.audit.analysis.Analysis;
import kraftaudit.reader.identity.FileReading;
import kraftaudit.reader.identity.QuorumState;
import kraftaudit.reader.identity.ServerSettings;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.replay.crash.Liveness;
import kraftaudit.replay.health.Episode;

/**
 * Whether the quorum can have a leader at the end of the capture.
 *
 * @param voters      node ids of the last voters; empty if they are unknown
 * @param down        voters that are down, or show signs of it
 * @param campaigning voters that know no leader, in an epoch above that of every record
 * @param forgetful   voters whose disk has no metadata log, or an older one than they had: they can vote against what they once
 *                    acknowledged
 * @param epoch       the highest epoch in a quorum-state of those
 * @param lastEpoch   the epoch of the last record; 0 if there is none
 */
public record QuorumAtEnd(List<Integer> voters, List<Integer> down, List<Integer> campaigning, List<Integer> forgetful,
    int epoch, int lastEpoch) {
    /** The step before the start of the forgetful voters. */
    public static final Action WAIT_FOR_LEADER = Action.of(Action.Type.WAIT, "Wait until the quorum has a leader, which "
        + "`kafka-metadata-quorum.sh describe --status` shows.");

    /** A quorum that a recovery has just set up. */
    static QuorumAtEnd recovered(List<Integer> voters) {
        return new QuorumAtEnd(voters, List.of(), List.of(), List.of(), 0, 0);
    }

    public static QuorumAtEnd of(Analysis analysis) {
        return analysis.derived(QuorumAtEnd.class, QuorumAtEnd::examine);
    }

    private static QuorumAtEnd examine(Analysis analysis) {
        if (analysis.recovery().isPresent()) {
            return recovered(analysis.recovery().get().voters());
        }
        List<CopyHistory> copies = analysis.cluster().series().current();
        int lastEpoch = Math.max(0, analysis.last().epoch());
        int ledEpoch = copies.stream().flatMap(copy -> state(copy).stream()).filter(state -> state.leaderId().isPresent())
            .mapToInt(QuorumState::leaderEpoch).max().orElse(0);
        List<Integer> voters = voters(analysis, copies);
        SortedSet<Integer> campaigning = new TreeSet<>();
        int epoch = lastEpoch;
        for (CopyHistory copy : copies) {
            int id = copy.id().nodeId().orElse(-1);
            int own = state(copy).map(QuorumState::leaderEpoch).orElse(0);
            if (voters.contains(id) && own > Math.max(lastEpoch, ledEpoch)) {
                campaigning.add(id);
                epoch = Math.max(epoch, own);
            }
        }
        List<Integer> down = voters.stream().filter(id -> isDown(analysis, id)).toList();
        List<Integer> forgetful = voters.stream()
            .filter(id -> hasNoLog(analysis, id) || analysis.replicas().liveness(id) == Liveness.OLDER_DISK).toList();
        return new QuorumAtEnd(voters, down, List.copyOf(campaigning), forgetful, epoch, lastEpoch);
    }

    /** Whether a node's log directories are here, and none of them has a metadata log, although the quorum has written one. */
    public static boolean hasNoLog(Analysis analysis, int node) {
        boolean formatted = analysis.cluster().others().stream()
            .anyMatch(other -> other.id().nodeId().equals(OptionalInt.of(node)));
        boolean here = formatted || analysis.nodes().stream().anyMatch(copy -> copy.id() == node);
        return analysis.last().offset() >= 0 && here
            && analysis.cluster().copies().stream().noneMatch(copy -> copy.id().nodeId().equals(OptionalInt.of(node)))
            && analysis.nodes().stream().noneMatch(copy -> copy.id() == node && copy.disks().get(0).hasMetadataLog());
    }

    /** Ending with a crash is a reason for caution, but no sign of its own. */
    private static boolean isDown(Analysis analysis, int voter) {
        Liveness liveness = analysis.replicas().liveness(voter);
        boolean stoppedFollowing = analysis.unplanned().stream()
            .flatMap(incident -> incident.of(Episode.Type.VOTER_DOWN).stream()).anyMatch(episode -> episode.node() == voter);
        return liveness.isKnownDown() || liveness == Liveness.LOST_TAIL || stoppedFollowing && liveness != Liveness.RUNNING;
    }

    private static Optional<QuorumState> state(CopyHistory copy) {
        return copy.scan().quorumState().flatMap(FileReading::value);
    }

    /** From the log, or else from what a node that has no log yet knows. */
    private static List<Integer> voters(Analysis analysis, List<CopyHistory> copies) {
        Stream<Collection<Integer>> logged = analysis.cluster().main().stream()
            .flatMap(main -> main.spans().stream().reduce((first, last) -> last).stream())
            .flatMap(span -> span.voters().stream()).map(VoterSet::ids);
        Stream<Collection<Integer>> noted = copies.stream().flatMap(copy -> state(copy).stream()).map(QuorumState::currentVoters);
        Stream<Collection<Integer>> formatted = copies.stream().flatMap(copy -> copy.state().voters().at(0).value().stream())
            .map(VoterSet::ids);
        Stream<Collection<Integer>> configured = analysis.settings().values().stream().map(ServerSettings::voterIds);
        return Stream.of(logged, noted, formatted, configured).flatMap(sets -> sets).filter(ids -> !ids.isEmpty()).findFirst()
            .map(ids -> ids.stream().distinct().sorted().toList()).orElse(List.of());
    }

    /** Whether a majority remains without some nodes. It does if the voters are unknown. */
    public boolean worksWithout(Collection<Integer> nodes) {
        return voters.isEmpty() || voters.stream().filter(id -> !nodes.contains(id)).count() > voters.size() / 2;
    }

    public boolean hasNoLeader() {
        return !worksWithout(Stream.concat(down.stream(), campaigning.stream()).toList());
    }

    /** Whether a majority of the voters fails to elect a leader, although nothing shows that they are down. */
    public boolean electionsFail() {
        return epoch > lastEpoch + 1 && campaigning.stream().filter(id -> !down.contains(id)).count() > voters.size() / 2;
    }
}
