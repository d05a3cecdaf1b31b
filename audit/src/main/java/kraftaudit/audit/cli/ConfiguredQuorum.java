package kraftaudit.audit.cli;

import java.util.List;
import java.util.Optional;
import kraftaudit.audit.print.Names;
import kraftaudit.reader.identity.ServerSettings;

/**
 * The quorum that the settings of one cluster describe.
 *
 * @param controllers the listed voters of a static quorum, or those controllers of a dynamic one whose settings are here
 */
record ConfiguredQuorum(boolean isDynamic, List<Integer> controllers) {
    /** Empty unless all nodes agree. */
    static Optional<ConfiguredQuorum> of(List<ServerSettings> nodes) {
        if (nodes.stream().allMatch(ConfiguredQuorum::isDynamic)) {
            return Optional.of(new ConfiguredQuorum(true, nodes.stream().filter(ServerSettings::isController)
                .flatMapToInt(node -> node.nodeId().stream()).distinct().sorted().boxed().toList()));
        }
        List<List<Integer>> lists = nodes.stream().map(ServerSettings::voterIds).distinct().toList();
        if (lists.size() > 1 || lists.get(0).isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new ConfiguredQuorum(false, lists.get(0)));
    }

    static boolean isDynamic(ServerSettings node) {
        return node.has("controller.quorum.bootstrap.servers") && node.leavesAtDefault("controller.quorum.voters");
    }

    String description() {
        String members = controllers.isEmpty() ? "" : " with " + Names.nodes("controller", controllers);
        return isDynamic ? "These settings are for a dynamic quorum" + members + ", which needs Kafka 3.9 or later."
            : "These settings are for a static quorum" + members + ".";
    }

    String howToFormat() {
        String format = "A new node must also be formatted with kafka-storage.sh and the cluster's id, unless its container "
            + "image does that.";
        if (!isDynamic || controllers.isEmpty()) {
            return format;
        }
        return format + " For a new cluster, give all controllers the same --initial-controllers, or give only the first one "
            + "--standalone. A controller that joins an existing quorum needs --no-initial-controllers.";
    }
}
