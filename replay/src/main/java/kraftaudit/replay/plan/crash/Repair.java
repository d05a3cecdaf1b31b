package kraftaudit.replay.plan.crash;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How the nodes of a cluster can start without a loss, or why they cannot yet.
 *
 * @param controllers those that get the batch; empty if none is needed
 * @param cleared     the other nodes on which an earlier repair has left something
 * @param rescues     the {@link Step.Save}s and {@link Step.Cut}s
 * @param waiting     the partitions that stay offline, because their complete replicas are on nodes that are held back
 * @param choices     the partitions in which the operator can have another outcome, or has asked for it
 */
public record Repair(RepairBatch batch, List<Integer> controllers, List<Integer> cleared, List<Step> rescues,
    List<String> waiting, List<Choice> choices, Optional<Hold> hold) {
    /** A plain start is safe. */
    public static final Repair NONE = saving(List.of());

    public Repair {
        controllers = List.copyOf(controllers);
        cleared = List.copyOf(cleared);
        rescues = List.copyOf(rescues);
        waiting = List.copyOf(waiting);
        choices = List.copyOf(choices);
    }

    /** What stands in the way of a repair. */
    public enum Obstacle {
        /** The logs of these brokers were not examined, or not verified. */
        LOGS_UNKNOWN,
        /** These controllers run, so that their logs cannot get the batch. */
        CONTROLLERS_RUN,
        /** These nodes run without a quorum, so their copies may be out of date. */
        NODES_WAIT,
        /** Without these controllers, too few have a sound metadata log. */
        NO_MAJORITY,
        /** These nodes have seen more than the metadata knows. */
        METADATA_BEHIND
    }

    /**
     * @param nodes those that the obstacle is about
     * @param held  those that must not start
     */
    public record Hold(Obstacle obstacle, List<Integer> nodes, List<Integer> held) {
        public Hold {
            nodes = nodes.stream().distinct().sorted().toList();
            held = held.stream().distinct().sorted().toList();
        }
    }

    static Repair of(Hold hold) {
        return new Repair(RepairBatch.NONE, List.of(), List.of(), List.of(), List.of(), List.of(), Optional.of(hold));
    }

    static Repair saving(List<Step> saves) {
        return new Repair(RepairBatch.NONE, List.of(), List.of(), saves, List.of(), List.of(), Optional.empty());
    }

    public List<Step> saves() {
        return rescues.stream().filter(Step.Save.class::isInstance).toList();
    }

    /** They wait until the controllers are blocked. Otherwise Kafka could still elect a replica that we have shortened. */
    public List<Step> cuts() {
        return rescues.stream().filter(Step.Cut.class::isInstance).toList();
    }

    /** The nodes that are blocked until the whole repair is verified. */
    public List<Integer> blocked() {
        return Stream.concat(controllers.stream(), cleared.stream()).sorted().toList();
    }

    /** What is done to the metadata log of a node that is blocked, in this order. */
    public List<Step> onController(int node) {
        return List.of(new Step.Block(node), cleared.contains(node) ? new Step.TakeOut(node) : new Step.Install(node, batch));
    }

    /** The steps before the starts. Within a stage, the nodes can come in any order. */
    public List<List<Step>> stages() {
        return List.of(Stream.concat(blocked().stream().flatMap(id -> onController(id).stream()), saves().stream()).toList(),
            cuts(), blocked().stream().<Step>map(Step.Release::new).toList());
    }
}
