package kraftaudit.audit.facts.history;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.reader.identity.DirectoryId;
import kraftaudit.reader.identity.QuorumState;
import kraftaudit.reader.identity.ServerSettings;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.account.nodes.Absence;
import kraftaudit.replay.account.nodes.CauseKind;
import kraftaudit.replay.account.nodes.QuorumAtEnd;
import kraftaudit.replay.account.nodes.QuorumAtEnd.Ballot;
import kraftaudit.replay.account.nodes.QuorumAtEnd.Voter;
import kraftaudit.replay.account.nodes.Term;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.replay.copy.order.CopyDates;
import kraftaudit.replay.copy.traces.StaticList;
import kraftaudit.replay.health.Episode;
import kraftaudit.replay.lineage.Standings;

/** Reads what the copies show about the voters at the end. {@link QuorumAtEnd} draws the conclusions. */
public final class QuorumSigns {
    private QuorumSigns() {
    }

    /** Worked out once for each analysis. */
    public static QuorumAtEnd atEnd(Analysis analysis) {
        return analysis.derived(QuorumAtEnd.class, QuorumSigns::examine);
    }

    private static QuorumAtEnd examine(Analysis analysis) {
        if (analysis.recovery().isPresent()) {
            return QuorumAtEnd.recovered(analysis.recovery().get().voters());
        }
        List<CopyHistory> copies = analysis.cluster().series().current();
        List<Ballot> ballots = copies.stream().flatMap(copy -> copy.quorumState().stream()
            .map(state -> new Ballot(copy.id().nodeId().orElse(-1), state.leaderEpoch(), state.leaderId().isPresent(),
                CopyDates.lastWritten(copy).orElse(-1)))).toList();
        List<Integer> behind = analysis.whole().unplanned().stream()
            .flatMap(incident -> incident.nodes(Episode.Type.VOTER_DOWN).stream()).toList();
        List<Integer> ids = voters(analysis, copies);
        List<Integer> gone = gone(analysis, ids);
        List<Voter> voters = ids.stream().map(id -> new Voter(id, analysis.replicas().liveness(id), behind.contains(id),
            hasNoLog(analysis, id), gone.contains(id))).toList();
        List<Term> terms = analysis.cluster().branches().stream()
            .flatMap(branch -> Term.of(analysis.cluster(), branch).stream()).toList();
        return QuorumAtEnd.of(voters, ballots, terms, Math.max(0, analysis.last().epoch()));
    }

    /** Whether a node's log directories are here, and none of them has a metadata log, although the quorum has written one. */
    public static boolean hasNoLog(Analysis analysis, int node) {
        boolean formatted = analysis.cluster().others().stream()
            .anyMatch(other -> other.id().nodeId().equals(OptionalInt.of(node)));
        boolean here = formatted || !analysis.nodesWithId(node).isEmpty();
        return analysis.last().offset() >= 0 && here
            && analysis.cluster().series().of(node).stream().noneMatch(CopyDates::isDisk)
            && analysis.nodes().stream().noneMatch(copy -> copy.id() == node && copy.disks().get(0).hasMetadataLog());
    }

    /** The voters that were killed, froze or are cut off. If a majority is cut off, it may elect a leader of its own. */
    private static List<Integer> gone(Analysis analysis, List<Integer> voters) {
        List<Absence> failures = voters.stream().flatMap(id -> Histories.of(analysis).node(id).failure().stream())
            .filter(absence -> !absence.isCausedByLeader() && absence.cause() != CauseKind.SLOW_NETWORK).toList();
        long cutOff = failures.stream().filter(absence -> absence.cause() == CauseKind.CUT_OFF).count();
        return failures.stream().filter(absence -> absence.cause() != CauseKind.CUT_OFF || 2 * cutOff <= voters.size())
            .map(Absence::node).toList();
    }

    /** Whether the voters are known to be a setting at the end. Kafka's tools cannot add or remove such a voter. */
    public static boolean isStatic(CaptureHistory cluster) {
        return cluster.main().map(branch -> branch.state().kraftVersion().at(branch.held().endOffset()))
            .filter(step -> step.known() && step.value().orElse(0) == 0).isPresent();
    }

    /** Damage can hide the last voters, but kraft.version never goes down. */
    public static boolean wasEverDynamic(CaptureHistory cluster) {
        return cluster.main().stream().flatMap(main -> main.state().voters().steps().stream())
            .anyMatch(step -> step.value().isPresent());
    }

    /** The quorum-state of each node's newest copy. */
    public static Map<Integer, QuorumState> states(Analysis analysis) {
        Map<Integer, QuorumState> states = new TreeMap<>();
        analysis.cluster().series().current()
            .forEach(copy -> copy.quorumState().ifPresent(state -> copy.id().nodeId().ifPresent(id -> states.put(id, state))));
        return states;
    }

    /**
     * The last leader of a static quorum, if it was not copied, its election is no longer in the log, and no quorum-state lists
     * it as a voter. A start rewrites that list from the settings, so it then says nothing about the quorum.
     */
    public static Optional<Integer> unlistedLeader(Analysis analysis) {
        Map<Integer, QuorumState> states = states(analysis);
        Set<Integer> listed = states.values().stream().flatMap(state -> state.currentVoters().stream())
            .collect(Collectors.toSet());
        if (listed.isEmpty() || !isStatic(analysis.cluster())
            || analysis.cluster().main().orElseThrow().state().elections().findAny().isPresent()) {
            return Optional.empty();
        }
        return states.values().stream().filter(state -> state.leaderEpoch() == analysis.last().epoch())
            .flatMap(state -> state.leaderId().stream().boxed()).filter(id -> !listed.contains(id) && !states.containsKey(id))
            .findFirst();
    }

    /** The nodes whose quorum-state has a later epoch than their own metadata log. */
    public static Set<Integer> beyondOwnLog(Analysis analysis) {
        return analysis.cluster().series().current().stream()
            .filter(copy -> copy.quorumState().filter(state -> state.leaderEpoch() > copy.held().lastEpoch().orElse(0))
                    .isPresent())
            .flatMap(copy -> copy.id().nodeId().stream().boxed()).collect(Collectors.toSet());
    }

    /** The voters whose copies all have another directory id than the quorum knows. */
    public static Set<Integer> withOtherDisk(Analysis analysis) {
        Set<Integer> found = new TreeSet<>();
        Optional<VoterSet> last = analysis.cluster().main().flatMap(Branch::lastVoters);
        for (kraftaudit.reader.event.Voter voter : last.map(VoterSet::voters).orElse(List.of())) {
            List<Optional<DirectoryId>> disks = analysis.cluster().series().of(voter.id()).stream()
                .filter(copy -> !Standings.of(analysis.cluster(), copy).isOver()).map(copy -> copy.id().directoryId()).toList();
            boolean mayBeSame = disks.contains(Optional.of(voter.directoryId())) || disks.contains(Optional.<DirectoryId>empty());
            if (!voter.directoryId().isZero() && !disks.isEmpty() && !mayBeSame) {
                found.add(voter.id());
            }
        }
        return found;
    }

    /** From the log, or else from what a node that has no log yet knows. */
    private static List<Integer> voters(Analysis analysis, List<CopyHistory> copies) {
        if (unlistedLeader(analysis).isPresent()) {
            return List.of();
        }
        // While the static lists of the nodes differ, that of the last leader counts.
        boolean listsDiffer = isStatic(analysis.cluster()) && states(analysis).values().stream()
            .map(state -> Set.copyOf(state.currentVoters())).filter(ids -> !ids.isEmpty()).distinct().count() > 1;
        Stream<Collection<Integer>> elected = analysis.cluster().main().filter(any -> listsDiffer).stream()
            .flatMap(main -> Stream.ofNullable(analysis.cluster().staticLists(main).get(analysis.last().epoch())))
            .map(StaticList::ids);
        Stream<Collection<Integer>> logged = analysis.cluster().main().flatMap(Branch::lastVoters).stream().map(VoterSet::ids);
        Stream<Collection<Integer>> noted = copies.stream().flatMap(copy -> copy.quorumState().stream())
                .map(QuorumState::currentVoters);
        Stream<Collection<Integer>> formatted = copies.stream().flatMap(copy -> copy.state().voters().at(0).value().stream())
            .map(VoterSet::ids);
        Stream<Collection<Integer>> configured = analysis.settings().values().stream().map(ServerSettings::voterIds);
        return Stream.of(elected, logged, noted, formatted, configured).flatMap(sets -> sets).filter(ids -> !ids.isEmpty())
            .findFirst()
            .map(ids -> ids.stream().distinct().sorted().toList()).orElse(List.of());
    }
}
