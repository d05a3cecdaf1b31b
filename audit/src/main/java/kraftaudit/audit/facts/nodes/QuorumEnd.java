package kraftaudit.audit.facts.nodes;

import java.util.List;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.history.Histories;
import kraftaudit.replay.account.nodes.QuorumAtEnd;
import kraftaudit.replay.account.nodes.Term;
import kraftaudit.replay.health.Incident;
import kraftaudit.replay.plan.crash.Liveness;

/** Whether the quorum lacks a leader at the end, and in which way. A cluster that was stopped on purpose lacks none. */
public enum QuorumEnd {
    ELECTIONS_FAIL,
    VOTERS_DOWN,
    /** Only damaged files suggest that some of the voters are down. */
    VOTERS_PERHAPS_DOWN,
    DESERTED,
    /** A voter campaigns, and the files do not show what became of the others. */
    OPEN_ELECTION,
    /** The last leaders wrote nothing after their elections, although NoOps were due. */
    IDLE_LEADERS,
    NO_TROUBLE;

    private static final int IDLE_TERMS = 3;
    /** 3.3-IV1, from which a leader writes a NoOp twice a second. */
    private static final int FIRST_LEVEL_WITH_NO_OPS = 5;
    private static final long NO_OP_MS = 500;

    public static QuorumEnd of(Analysis analysis) {
        Nodes nodes = Nodes.of(analysis);
        QuorumAtEnd quorum = nodes.quorum();
        if (quorum.electionsFail()) {
            return ELECTIONS_FAIL;
        }
        if (quorum.hasNoLeader() && !isShutDown(analysis, nodes) && !quorum.down().isEmpty()) {
            boolean sure = quorum.down().stream().noneMatch(id -> nodes.liveness(id) == Liveness.LOST_TAIL);
            return sure ? VOTERS_DOWN : VOTERS_PERHAPS_DOWN;
        }
        if (quorum.isDeserted() && !wasShutDownInOrder(analysis, nodes)) {
            return DESERTED;
        }
        if (hasOpenElection(analysis, nodes) && !isShutDown(analysis, nodes)) {
            return OPEN_ELECTION;
        }
        return hasIdleLeaders(analysis) ? IDLE_LEADERS : NO_TROUBLE;
    }

    private static boolean hasIdleLeaders(Analysis analysis) {
        List<Term> terms = analysis.absences().terms();
        if (terms.size() < IDLE_TERMS) {
            return false;
        }
        int level = analysis.cluster().main().flatMap(main -> main.state().metadataVersion().at(analysis.last().offset()).value())
                .orElse(0);
        return level >= FIRST_LEVEL_WITH_NO_OPS && terms.subList(terms.size() - IDLE_TERMS, terms.size()).stream()
            .allMatch(term -> term.last() - term.elected() < NO_OP_MS && !term.wasHandedOver());
    }

    /** Whether the quorum is known to lack a leader. */
    public boolean isLeaderless() {
        return this == ELECTIONS_FAIL || this == VOTERS_DOWN || this == DESERTED;
    }

    /** The last controller to be stopped can begin an election, so a short one counts only while the cluster is running. */
    private static boolean hasOpenElection(Analysis analysis, Nodes nodes) {
        boolean isNeeded = Histories.of(analysis).isAnySeenRunning() && nodes.quorum().hasNoLeader()
            || nodes.brokers().stream().anyMatch(id -> !nodes.liveness(id).mayBeDown());
        // A voter that is cut off campaigns too, while the others go on writing.
        boolean endsWithLog = nodes.quorum().campaigning().stream().flatMap(id -> analysis.replicas().states().signs(id).stream())
            .anyMatch(copy -> analysis.last().timestamp() - copy.lastRecord() <= Histories.OUTLIVED_MS);
        return endsWithLog && (isNeeded || nodes.quorum().hasLongCampaign());
    }

    /** People stop all nodes to copy them, and controllers write no sign of a clean shutdown. */
    private static boolean isShutDown(Analysis analysis, Nodes nodes) {
        boolean stoppedToCopy = nodes.quorum().down().containsAll(nodes.quorum().voters()) && nodes.brokers().stream()
            .allMatch(id -> nodes.liveness(id) == Liveness.STOPPED_CLEANLY || nodes.liveness(id) == Liveness.UNKNOWN);
        return wasShutDownInOrder(analysis, nodes) || stoppedToCopy || analysis.cluster().options().stopped();
    }

    private static boolean wasShutDownInOrder(Analysis analysis, Nodes nodes) {
        boolean planned = analysis.whole().incidents().stream()
            .anyMatch(incident -> incident.type() == Incident.Type.FULL_SHUTDOWN && incident.lasts());
        boolean isStarting = nodes.brokers().stream().anyMatch(id -> nodes.liveness(id) == Liveness.RUNNING);
        boolean brokersStopped = planned && !isStarting || !nodes.brokers().isEmpty()
            && nodes.brokers().stream().allMatch(id -> nodes.liveness(id) == Liveness.STOPPED_CLEANLY);
        Histories histories = Histories.of(analysis);
        boolean voterFailed = histories.isAnySeenRunning()
            && nodes.quorum().voters().stream().anyMatch(id -> histories.chronicle().lasting(id).isPresent());
        return brokersStopped && !voterFailed;
    }
}
