package kraftaudit.audit.facts.nodes;

import java.util.List;
import java.util.Optional;
import kraftaudit.audit.print.Names;
import kraftaudit.replay.account.nodes.NodeEnd;
import kraftaudit.replay.cluster.Broker;

/** People stop nodes in order to copy them, so that is no diagnosis. But an all-clear must not suggest that they are running. */
public final class DownNodes {
    private DownNodes() {
    }

    /** Empty if no voter and no registered broker is down. */
    public static Optional<String> sentence(List<NodeTable.NodeAtEnd> nodes) {
        List<NodeTable.NodeAtEnd> members = nodes.stream().filter(DownNodes::isMember).toList();
        List<Integer> down = members.stream().filter(node -> NodeEnd.State.valueOf(node.state()) == NodeEnd.State.DOWN)
            .map(NodeTable.NodeAtEnd::node).sorted().toList();
        if (down.isEmpty()) {
            return Optional.empty();
        }
        if (down.size() == members.size()) {
            return Optional.of("All nodes are stopped.");
        }
        List<Integer> ids = down.stream().distinct().toList();
        return Optional.of((ids.size() == 1 ? "Node " : "Nodes ") + Nodes.listed(ids) + Names.verb(ids.size(), "is", "are")
            + " stopped.");
    }

    private static boolean isMember(NodeTable.NodeAtEnd node) {
        return NodeEnd.Vote.valueOf(node.quorum()) != NodeEnd.Vote.NONE
            || Broker.Phase.valueOf(node.broker()) != Broker.Phase.UNREGISTERED;
    }
}
