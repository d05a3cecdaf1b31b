package kraftaudit.audit.rules.catalogue;

import java.util.List;
import java.util.Optional;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.history.QuorumSigns;
import kraftaudit.audit.facts.trouble.LogTrouble;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.Assessment;
import kraftaudit.replay.account.nodes.Blame;
import kraftaudit.replay.account.nodes.CauseKind;
import kraftaudit.replay.textlog.Field;
import kraftaudit.replay.textlog.LogEvent;

/**
 * A node of a static quorum that cannot connect to itself. Its broker calls its own controller at the address in the list of
 * voters, so no other node has a part in that.
 */
record UnreachableSelf(int node) {
    static Optional<UnreachableSelf> of(LogTrouble trouble, Analysis analysis) {
        return trouble.node().nodeId().stream().filter(_ -> QuorumSigns.isStatic(analysis.cluster()))
            .filter(id -> trouble.cause().filter(cause -> cause.is("NODE_UNREACHABLE")
                && cause.peer().equals(Optional.of(Integer.toString(id))) && isListed(cause, id, analysis)).isPresent())
            .mapToObj(UnreachableSelf::new).findFirst();
    }

    /** A broker also calls itself at its advertised listener. */
    private static boolean isListed(LogEvent call, int id, Analysis analysis) {
        String called = id + "@" + call.field(Field.ADDRESS).orElse("").replaceFirst("/[^/]*(?=:[0-9]+$)", "");
        return Optional.ofNullable(analysis.settings().get(id))
            .filter(settings -> settings.list("controller.quorum.voters").contains(called)).isPresent();
    }

    /** Replaces the usual reason, which is about another node. */
    Assessment explain(Assessment failure) {
        List<String> why = List.of("Node " + node + " calls its own controller at the address in controller.quorum.voters, and "
            + "that address does not reach it.");
        return new Assessment(failure.urgency(), failure.rootCauses(), failure.role(), failure.summary(), why, failure.time(),
            failure.nodes(), failure.partitions(), failure.evidence(), failure.actions(),
            Optional.of(new Blame(CauseKind.SETTING, List.of(node))), Optional.empty())
            .needs(Action.of(Action.Type.CHANGE_SETTING, List.of(node), "In controller.quorum.voters, give voter " + node
                + " an address that reaches this node while it starts. A load balancer, or a Kubernetes Service that only "
                + "routes to ready pods, does not."));
    }
}
