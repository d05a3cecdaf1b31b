package kraftaudit.audit.facts.nodes;

import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.facts.trouble.LogWords;
import kraftaudit.replay.account.nodes.CauseKind;
import kraftaudit.replay.account.nodes.NodeEnd;

/** How a node is at the end, as a phrase without the node's name. */
public final class NodeWords {
    private static final String REGISTERED = "registered, but not serving yet";

    private NodeWords() {
    }

    /**
     * @param since    the words for the time, such as {@code " since 10:00:00Z"}
     * @param asMember what only the model of the quorum's members shows; may be empty
     */
    static String of(NodeEnd node, String since, String leadsSince, boolean quorumWorks, String asMember) {
        return switch (node.state()) {
            case UP -> up(node, leadsSince, quorumWorks, asMember);
            case STARTING -> "starting" + since + ": " + node.startup().map(LogWords::startup).orElse(REGISTERED)
                + (node.vote() == NodeEnd.Vote.STUCK ? "; " + vote(node, "") : "");
            case PERHAPS_STARTING -> "starting" + since + ", or down again: "
                + node.startup().map(startup -> "the text log ends while " + LogWords.phase(startup)).orElse(REGISTERED);
            case WAITING -> "waiting for a quorum";
            case UNHEARD -> unheard(node.cause()) + since;
            case BEHIND -> "running, but not fetching the metadata log" + since;
            case UNANSWERED -> "not answering" + since;
            case PERHAPS_DOWN -> "perhaps down after a crash";
            case NO_LOG -> "without a metadata log";
            case FAILED_START -> "down" + since + ", after a failed start";
            case HALTED -> "down" + since + ", after a fatal error";
            case DOWN -> down(node) + since;
            case NOT_SHOWN -> asMember.isEmpty() ? "state unknown" : asMember;
        };
    }

    private static String up(NodeEnd node, String leadsSince, boolean quorumWorks, String asMember) {
        boolean isOnlyBroker = node.vote() == NodeEnd.Vote.NONE && asMember.isEmpty();
        String online = isOnlyBroker ? "online" : "broker online";
        String broker = switch (node.broker()) {
            // Without a leader, nobody would have fenced it.
            case ONLINE -> quorumWorks ? online : online + " when the quorum last had a leader";
            case STARTING -> REGISTERED;
            case SHUTTING_DOWN -> "shutting down";
            case SHUT_DOWN, FENCED -> (node.vote() == NodeEnd.Vote.STUCK ? "" : "running, but ") + "fenced as a broker";
            case UNKNOWN -> "registered as a broker";
            case UNREGISTERED -> isOnlyBroker ? "observer" : "";
        };
        return Stream.of(node.vote() == NodeEnd.Vote.LEADS || asMember.isEmpty() ? vote(node, leadsSince) : "", asMember, broker)
            .filter(words -> !words.isEmpty()).collect(Collectors.joining("; "));
    }

    private static String vote(NodeEnd node, String leadsSince) {
        return switch (node.vote()) {
            case LEADS -> "leading" + leadsSince;
            case FOLLOWS -> "following";
            case NOT_SHOWN -> "unknown whether it follows the leader";
            case NO_LEADER -> "without a leader";
            case STUCK -> "running, but the metadata log does not grow";
            case OTHER_DISK -> "unable to vote with a new disk";
            case OTHER_SIDE -> "on the other metadata log";
            case NONE, AWAY -> "";
        };
    }

    private static String unheard(CauseKind cause) {
        return switch (cause) {
            case FROZEN -> "frozen";
            case SLOW_NETWORK -> "timing out";
            default -> "cut off";
        };
    }

    /** Kafka fences a broker that it does not hear, whether or not its process has ended. */
    private static String down(NodeEnd node) {
        return switch (node.cause()) {
            case STOPPED -> "stopped";
            case KILLED -> "killed, and down";
            case POWER_LOSS -> "down after a power loss";
            case DISK_REPLACED -> "down with an empty disk";
            default -> switch (node.broker()) {
                case SHUT_DOWN, SHUTTING_DOWN -> "stopped";
                case FENCED -> "out of contact with the quorum";
                default -> "down";
            };
        };
    }
}
