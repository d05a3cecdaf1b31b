package kraftaudit.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A capture, during and after copying. Live nodes continue to run while their files are copied. */
final class Copies {
    enum Kind {
        /** The node that was elected last. */
        LAST_LEADER,
        /** A majority of the nodes that consider themselves voters. */
        MAJORITY_LIVE,
        /** Every node, all of them stopped. */
        ALL_STOPPED,
        /** Some nodes, all of them stopped. The others are missing. */
        SOME_STOPPED,
        /** Some nodes. */
        SOME,
        /** Two captures given together, so the same node can be in it twice, from two moments. */
        TWO_TIMES
    }

    private static final int UNSEEN = 1000;

    final Kind kind;
    final List<NodeCopy> nodes = new ArrayList<>();
    /** The captures that it consists of, oldest first; empty if it is of one time. */
    final List<Copies> times = new ArrayList<>();
    /** The step at which the last file was copied. */
    int taken;
    /** Logs and voter sets of all controllers at that step, copied or not. */
    List<Permanence.CopyId> all = List.of();
    private Optional<Optional<Lineage>> permanent = Optional.empty();

    Copies(Kind kind, List<Node> nodes) {
        this.kind = kind;
        nodes.forEach(node -> this.nodes.add(new NodeCopy(node)));
    }

    /** What no continuation can lose; see {@link Permanence}. Computed on first use. */
    Optional<Lineage> permanent() {
        if (permanent.isEmpty()) {
            permanent = Optional.of(Permanence.of(all));
        }
        return permanent.get();
    }

    /**
     * What cannot be lost in any continuation of any history that leaves the same files. Instead of a lost record, or after
     * its last one, a leader may have added a voter that nobody copied. This matters if the set had an even number of voters.
     * Then everything else can happen as it did, because half of the old voters and the new one are a majority exactly where
     * more than half of the old ones are.
     */
    Optional<Lineage> permanentWhoeverIsUnseen(Truth truth) {
        Optional<Lineage> least = permanent();
        boolean changing = all.stream().map(r -> r.votersBelow(r.log().end()).memberships()).distinct().count() > 1;
        if (changing) {
            least = shorter(least, Permanence.withPartialFetches(all));
        }
        List<Truth.Addable> unseen = new ArrayList<>(truth.addable());
        unseen.addAll(truth.addableNext(all));
        for (Truth.Addable addable : unseen) {
            Lineage log = addable.log();
            boolean gone = all.stream().noneMatch(r -> r.log().lineage().has(log.end() - 1, log.lastEpoch()));
            if (gone && addable.set().members().size() % 2 == 0) {
                List<Permanence.CopyId> more = new ArrayList<>(all);
                Voters.Member added = new Voters.Member(UNSEEN, 1, 0);
                more.add(new Permanence.CopyId(UNSEEN, 1, Log.of(log, addable.set(), addable.set().with(added)),
                    all.get(0).fixed()));
                least = shorter(least, Permanence.of(more));
            }
        }
        return least;
    }

    private static Optional<Lineage> shorter(Optional<Lineage> one, Optional<Lineage> other) {
        return one.isEmpty() || other.isPresent() && other.get().end() < one.get().end() ? other : one;
    }

    boolean patched() {
        return nodes.stream().anyMatch(NodeCopy::patched);
    }

    boolean stopped() {
        return kind == Kind.ALL_STOPPED || kind == Kind.SOME_STOPPED
            || kind == Kind.TWO_TIMES && times.stream().allMatch(time -> time.kind == Kind.ALL_STOPPED);
    }

    /** The folder of a copy. Captures of several times have a folder each. */
    String label(int index) {
        NodeCopy copy = nodes.get(index);
        return times.stream().filter(time -> time.nodes.contains(copy)).map(time -> "time" + times.indexOf(time) + "/")
            .findFirst().orElse("") + index + "-node" + copy.node.id;
    }

    /** Whether it has every disk that a controller ever had, and all nodes were stopped. */
    boolean isWholeAndStopped() {
        return kind == Kind.ALL_STOPPED && all.stream().allMatch(controller -> controller.generation() == 1);
    }

    /** This capture together with an earlier one. */
    Copies with(Copies earlier) {
        Copies both = new Copies(Kind.TWO_TIMES, List.of());
        both.nodes.addAll(earlier.nodes);
        both.nodes.addAll(nodes);
        for (Copies part : List.of(earlier, this)) {
            both.times.addAll(part.times.isEmpty() ? List.of(part) : part.times);
        }
        both.taken = taken;
        both.all = all;
        return both;
    }

    boolean complete() {
        return nodes.stream().allMatch(NodeCopy::complete);
    }

    /** Copies one more file of some node. If the node was replaced in the meantime, its copy ends there. */
    void takeOne(Cluster cluster) {
        Optional<NodeCopy> next = cluster.any(nodes.stream().filter(n -> !n.complete()).toList());
        next.ifPresent(copy -> copy.take(cluster.step));
        if (complete()) {
            taken = cluster.step;
            all = cluster.nodes.stream().filter(n -> n.controller)
                    .map(n -> new Permanence.CopyId(n.id, n.generation, n.log.copy(), cluster.fixed)).toList();
        }
    }

    /** The copies of a voter. */
    List<NodeCopy> copiesOf(Voters.Member member, boolean byId) {
        return nodes.stream().filter(c -> c.node.controller && c.node.id == member.id()
                && (byId || c.node.generation == member.generation())).toList();
    }

    /**
     * Whether no voter in the latest set of a copied log is missing. A voter is missing, for example, if its disk was
     * replaced and its id returned.
     */
    boolean everyVoterIsHere() {
        return all.stream().map(r -> r.votersBelow(r.log().end())).allMatch(set -> set.members().stream()
                .allMatch(m -> !copiesOf(m, set.fixed()).isEmpty()));
    }

    /** The static configuration, as in the quorum-state of the copies. */
    Optional<Voters> fixed() {
        return all.stream().map(Permanence.CopyId::fixed).findFirst();
    }
}
