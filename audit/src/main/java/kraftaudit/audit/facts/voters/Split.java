package kraftaudit.audit.facts.voters;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.lineage.BreakWords;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Names;
import kraftaudit.reader.event.Event;
import kraftaudit.reader.event.VoterKey;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.lineage.Break;
import kraftaudit.replay.quorum.QuorumHistory;

/**
 * Two quorums that committed different records.
 *
 * @param offset of the first record that differs
 */
public record Split(long offset, Side main, Side other) {
    /**
     * @param controllers those whose copy holds the side's records, and those without such a copy that elected its last leader
     * @param brokers     the other nodes whose copy holds them
     */
    public record Side(Branch branch, List<Integer> controllers, List<Integer> brokers) {
        /** Such as {@code controllers 1 and 2}; the names of its copies if no controller is known. */
        public String name() {
            return controllers.isEmpty() ? English.and(branch.holders()) : Names.controllers(controllers);
        }
    }

    public static List<Split> all(CaptureHistory cluster) {
        return cluster.branches().stream().flatMap(branch -> of(cluster, branch).stream()).toList();
    }

    /** A sentence for each split. Two logs of the same controllers are named by their break, and not by their copies. */
    public static List<String> sentences(Analysis analysis) {
        List<String> splits = all(analysis.cluster()).stream().map(Split::sentence).toList();
        return analysis.lineage().doubt().filter(event -> event.kind() == Break.Kind.CLONE && !splits.isEmpty())
            .or(() -> succession(analysis)).map(event -> List.of(BreakWords.sentence(event))).orElse(splits);
    }

    /** The restore, wipe or new setup, if the only two sides are the logs before and after it. */
    public static Optional<Break> succession(Analysis analysis) {
        return analysis.lineage().behindConflict(analysis.cluster());
    }

    /** Empty unless the branch is proven beyond the offset at which it leaves the main one. */
    public static Optional<Split> of(CaptureHistory cluster, Branch branch) {
        if (!QuorumHistory.isSideOfSplit(cluster, branch)) {
            return Optional.empty();
        }
        long fork = branch.forkOffset().orElseThrow();
        Branch main = cluster.main().orElseThrow();
        return Optional.of(new Split(fork, side(cluster, main, branch, fork), side(cluster, branch, main, fork)));
    }

    private static Side side(CaptureHistory cluster, Branch own, Branch opposite, long fork) {
        Set<Integer> opponents = holders(cluster, opposite, fork);
        SortedSet<Integer> nodes = holders(cluster, own, fork);
        elections(own).reduce((first, last) -> last).filter(election -> election.at().offset() >= fork).stream()
            .flatMap(election -> election.grantingVoters().stream()).map(VoterKey::id).filter(id -> !opponents.contains(id))
            .forEach(nodes::add);
        Set<Integer> voters = Stream.of(own, opposite).flatMap(Split::votersEver).collect(Collectors.toSet());
        return new Side(own, nodes.stream().filter(voters::contains).toList(),
            nodes.stream().filter(id -> !voters.contains(id)).toList());
    }

    private static SortedSet<Integer> holders(CaptureHistory cluster, Branch branch, long fork) {
        return cluster.named(branch.holders())
            .filter(copy -> copy.held().endOffset() > fork).flatMapToInt(copy -> copy.id().nodeId().stream()).boxed()
            .collect(Collectors.toCollection(TreeSet::new));
    }

    private static Stream<Event.LeaderChange> elections(Branch branch) {
        return branch.state().elections();
    }

    private static Stream<Integer> votersEver(Branch branch) {
        return Stream.concat(elections(branch).flatMap(election -> election.voters().stream()).map(VoterKey::id),
            branch.spans().stream().flatMap(span -> span.voters().stream()).flatMap(voters -> voters.ids().stream()));
    }

    /** It is not so if one controller wrote both histories, as it does when it is restored from an older disk. */
    public boolean isBetweenControllers() {
        return !other.controllers().isEmpty() && !main.controllers().isEmpty()
            && Collections.disjoint(other.controllers(), main.controllers());
    }

    /** Such as {@code controllers 1 and 2 against 3, 4 and 5}, or else the names of the copies. */
    public String sides() {
        return isBetweenControllers() ? other.name() + " against " + English.and(main.controllers())
            : English.and(other.branch().holders()) + " against " + English.and(main.branch().holders());
    }

    public String sentence() {
        return (isBetweenControllers() ? "The quorum has split: " : "The metadata log has split into two histories: ") + sides()
            + ".";
    }
}
