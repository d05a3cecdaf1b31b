package kraftaudit.replay.health;

import java.util.List;
import kraftaudit.replay.cluster.Broker;
import kraftaudit.replay.cluster.Coverage;
import kraftaudit.replay.state.Origin;

/**
 * The health of brokers and partitions along a branch.
 *
 * @param episodes      in the order in which they began
 * @param brokers       every change of a broker's phase, in the order of the log
 * @param counts        every change of the number of partitions in trouble
 * @param hasPartitions whether any partition was seen
 * @param assumedMinIsr whether some partition lacked replicas while nothing in the capture set its min ISR, so that 1 was assumed
 * @param holes         what the records leave unknown
 */
public record Health(List<Episode> episodes, List<BrokerPhase> brokers, List<Count> counts, boolean hasPartitions,
    boolean assumedMinIsr, List<Coverage.Hole> holes, Dependencies dependencies) {
    /** Nothing is known. */
    public static final Health NONE = new Health(List.of(), List.of(), List.of(), false, false, List.of(),
        new Dependencies(List.of()));

    public Health {
        episodes = List.copyOf(episodes);
        brokers = List.copyOf(brokers);
        counts = List.copyOf(counts);
        holes = List.copyOf(holes);
    }

    /**
     * A broker's phase from a record on.
     *
     * @param directories ids of the log directories that it had at that record; empty if they are unknown
     */
    public record BrokerPhase(int broker, Broker.Phase phase, Origin from, List<String> directories) {
    }

    /** The partitions in trouble from a record on. One without a leader is not also below min ISR. */
    public record Count(Origin from, int offline, int belowMinIsr) {
    }

    /** When a broker was last unfenced, in milliseconds since 1970; -1 if no record shows that. */
    public long lastUnfenced(int broker) {
        return brokers.stream().filter(one -> one.broker() == broker && one.phase() == Broker.Phase.ONLINE)
            .filter(one -> !one.from().checkpoint()).mapToLong(one -> one.from().timestamp()).max().orElse(-1);
    }
}
