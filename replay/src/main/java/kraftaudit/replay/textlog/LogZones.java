package kraftaudit.replay.textlog;

import java.time.ZoneId;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The time zones of text logs, as the user gives them. A zone is only used if the log does not contradict it.
 *
 * @param all    of every node that is not in {@code byNode}
 * @param byNode by node id
 */
public record LogZones(Optional<ZoneId> all, Map<Integer, ZoneId> byNode) {
    /** Every zone has to come from the logs. */
    public static final LogZones NONE = new LogZones(Optional.empty(), Map.of());

    public LogZones {
        byNode = Map.copyOf(byNode);
    }

    /** The zone that was given for a node. */
    public Optional<ZoneId> of(OptionalInt nodeId) {
        return nodeId.isPresent() && byNode.containsKey(nodeId.getAsInt()) ? Optional.of(byNode.get(nodeId.getAsInt())) : all;
    }
}
