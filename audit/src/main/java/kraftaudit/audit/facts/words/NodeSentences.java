package kraftaudit.audit.facts.words;

import java.util.ArrayList;
import java.util.List;
import kraftaudit.replay.state.Action;
import kraftaudit.replay.state.Brokers;
import kraftaudit.replay.state.Change;
import kraftaudit.replay.state.Difference;
import kraftaudit.replay.state.Value;

/** Changes of nodes and of the cluster as a whole, in words. */
final class NodeSentences {
    private NodeSentences() {
    }

    static String cluster(Difference difference) {
        return switch (difference.attribute()) {
            case "quorumLeader" -> "controller " + difference.after() + " leads the quorum"
                + (difference.before().isGiven() ? ", before it was " + difference.before() : "");
            case "voters" -> ChangeSentences.step("voters of the quorum", difference);
            case "nextProducerId" -> ChangeSentences.step("next producer id", difference);
            case "clusterId" -> ChangeSentences.step("cluster id", difference);
            case "zkMigrationState" -> ChangeSentences.step("migration from ZooKeeper", difference);
            default -> ChangeSentences.step(difference.attribute(), difference);
        };
    }

    static String node(Change change) {
        String node = change.entity().kind() + " " + change.entity().name();
        if (change.action() == Action.DELETED) {
            return node + " unregistered";
        }
        if (change.action() == Action.CREATED || change.has("incarnationId")) {
            Value endpoints = change.of("endPoints").after();
            return node + (!change.of("incarnationId").before().isGiven() ? " registered" : " restarted and registered again")
                + (endpoints.isGiven() ? " at " + endpoints : "") + (change.has("fenced") && isTrue(change.of("fenced"))
                ? ", fenced for now" : "");
        }
        List<String> parts = new ArrayList<>();
        for (Difference difference : change.differences()) {
            parts.add(switch (difference.attribute()) {
                case "fenced" -> isTrue(difference) ? "fenced" : "unfenced";
                case "inControlledShutdown" -> isTrue(difference) ? "began a controlled shutdown"
                    : "ended its controlled shutdown";
                case "logDirs" -> ChangeSentences.step("log directories", difference);
                case "cordonedLogDirs" -> !difference.before().isGiven() && !difference.after().isGiven()
                    ? "has no cordoned log directory" : ChangeSentences.step("cordoned log directories", difference);
                default -> ChangeSentences.step(difference.attribute(), difference);
            });
        }
        return node + " " + String.join("; ", parts);
    }

    private static boolean isTrue(Difference difference) {
        return Brokers.TRUE.equals(difference.after());
    }
}
