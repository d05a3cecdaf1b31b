package kraftaudit.audit.remedy.members;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.history.QuorumSigns;
import kraftaudit.audit.facts.replicas.BrokerCopy;
import kraftaudit.audit.print.Names;

/** Which cluster id is the quorum's, and what the nodes hold that have another one. */
public final class OtherClusterIds {
    private final Analysis analysis;
    private final Machines machines;
    private final Optional<String> ofQuorum;

    OtherClusterIds(Analysis analysis, Machines machines) {
        this.analysis = analysis;
        this.machines = machines;
        List<String> all = analysis.cluster().clusterIds();
        ofQuorum = all.size() == 1 ? Optional.of(all.get(0)) : byVote();
    }

    /** Nodes with one history can have different ids. Only the voters that agreed on theirs can have gone on writing. */
    private Optional<String> byVote() {
        List<Integer> voters = QuorumSigns.atEnd(analysis).voters();
        List<Machine> holders = Rivals.machines(analysis).filter(one -> one.hasRecords() && idOf(one).isPresent()).toList();
        List<String> votes = holders.stream().filter(one -> voters.contains(one.copy().id()))
            .flatMap(one -> idOf(one).stream()).toList();
        return holders.stream().max(Comparator.comparingLong((Machine one) -> votes.stream().filter(idOf(one).get()::equals)
            .count()).thenComparingLong(Machine::logEnd)).flatMap(OtherClusterIds::idOf);
    }

    private static Optional<String> idOf(Machine machine) {
        return machine.copy().disks().get(0).clusterId();
    }

    /** Where no node has a record, it is the one that the plan gives to all. */
    public Optional<String> ofQuorum() {
        return ofQuorum;
    }

    /** The nodes that have another id. */
    public List<Integer> nodes() {
        return machines.ids().stream().filter(this::includes).toList();
    }

    public boolean includes(int node) {
        return ofQuorum.isPresent() && of(node).isPresent() && !of(node).equals(ofQuorum);
    }

    Optional<String> of(int node) {
        return machines.of(node).flatMap(OtherClusterIds::idOf);
    }

    /** Whether a node has another id, and a record or a partition that may be of another cluster. Its id must not be edited. */
    boolean hasData(int node) {
        return !wasEdited(node) && (hasPartitions(node) || includes(node) && machines.of(node).orElseThrow().hasRecords());
    }

    /**
     * Whether only the id of a node is wrong: all its records are this cluster's, and none of its partitions has a topic that the
     * cluster lacks. A format leaves no such log, so the id was edited, and can be put back.
     */
    public boolean wasEdited(int node) {
        return includes(node) && machines.of(node).filter(machine -> machine.history() == analysis && machine.hasRecords())
            .filter(machine -> machine.copy().folders().allMatch(folder -> folder.topicId()
                .flatMap(id -> analysis.end().flatMap(end -> end.topicWithId(id))).isPresent()))
            .flatMap(Machine::log).filter(log -> analysis.cluster().main().orElseThrow().copies().contains(log.id().name()))
            .isPresent();
    }

    /** Whether a node has another id, and the copies have partitions of it. */
    public boolean hasPartitions(int node) {
        return includes(node) && BrokerCopy.hasPartitions(machines.of(node).orElseThrow().copy());
    }

    /** Each id with its nodes, such as {@code A on nodes 1 and 2, B on node 3}. */
    public String all() {
        return machines.ids().stream().filter(node -> of(node).isPresent())
            .collect(Collectors.groupingBy(node -> of(node).get(), LinkedHashMap::new, Collectors.toList())).entrySet().stream()
            .map(same -> Names.clusterId(same.getKey()) + " on " + Names.nodes("node", same.getValue()))
            .collect(Collectors.joining(", "));
    }
}
