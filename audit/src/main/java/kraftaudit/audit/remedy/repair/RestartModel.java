package kraftaudit.audit.remedy.repair;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntPredicate;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.audit.facts.replicas.Outlook;
import kraftaudit.audit.facts.replicas.Replica;
import kraftaudit.audit.facts.replicas.Replicas;
import kraftaudit.replay.account.nodes.QuorumAtEnd;
import kraftaudit.replay.plan.crash.ClusterAtEnd;
import kraftaudit.replay.plan.crash.Leadership;
import kraftaudit.replay.state.Entity;
import kraftaudit.replay.state.Kind;

/**
 * A capture as the model of a restart sees it.
 *
 * @param cluster has only the partitions that a start can affect
 * @param outlooks of those partitions, by name
 * @param best    empty if no copy has a metadata log that can be continued
 */
public record RestartModel(ClusterAtEnd cluster, Map<String, Outlook> outlooks, Optional<BestLog> best) {
    private static final RestartModel NONE = new RestartModel(ClusterAtEnd.UNKNOWN, Map.of(), Optional.empty());

    /** @param assumedCrashed whether to take a node for crashed, although nothing shows it */
    public static RestartModel of(Analysis analysis, QuorumAtEnd quorum, List<Integer> nodeIds, IntPredicate assumedCrashed) {
        if (analysis.end().isEmpty() || isRecoveryWithoutFolders(analysis)) {
            return NONE;
        }
        boolean anyDown = nodeIds.stream()
            .anyMatch(id -> assumedCrashed.test(id) || analysis.replicas().liveness(id).mayBeDown());
        if (!anyDown && stuck(analysis).isEmpty()) {
            return NONE;
        }
        return new RestartModelBuilder(analysis, quorum, assumedCrashed).build(nodeIds);
    }

    /** The plan of such a recovery says itself what it cannot protect. */
    private static boolean isRecoveryWithoutFolders(Analysis analysis) {
        Replicas replicas = analysis.replicas();
        return analysis.recovery().isPresent() && !replicas.areExamined()
            && replicas.nodes().stream().noneMatch(copy -> copy.blank() || copy.isUnformatted());
    }

    /** The partitions in which Kafka never elects a leader again by itself. */
    public static List<Entity> stuck(Analysis analysis) {
        return analysis.derived(Stuck.class, Stuck::of).partitions();
    }

    private record Stuck(List<Entity> partitions) {
        static Stuck of(Analysis analysis) {
            Replicas replicas = analysis.replicas();
            return new Stuck(analysis.end().stream()
                .flatMap(end -> end.entities(Kind.PARTITION, partition -> isStuck(replicas, partition))).toList());
        }
    }

    static boolean isStuck(Replicas replicas, Entity partition) {
        return partition.partitionState().isrCount() == 0
            && replicas.leadership(partition).filter(Leadership::isStuck).isPresent();
    }

    /** The folder that the model knows by its place. */
    public Replica folder(String partition, int broker, String place) {
        return outlooks.get(partition).replicas().stream()
            .filter(replica -> replica.broker() == broker && replica.folder().isPresent() && replica.place().equals(place))
            .findFirst().orElseThrow();
    }

    /** The cluster as the model of a restart sees it. Worked out once for each analysis. */
    public static RestartModel of(Analysis analysis) {
        return analysis.derived(RestartModel.class, any -> of(analysis, List.of()));
    }

    /** @param alsoCrashed nodes to take for crashed, although nothing shows it */
    public static RestartModel of(Analysis analysis, List<Integer> alsoCrashed) {
        Nodes nodes = Nodes.of(analysis);
        return of(analysis, nodes.quorum(), nodes.all(), alsoCrashed::contains);
    }
}
