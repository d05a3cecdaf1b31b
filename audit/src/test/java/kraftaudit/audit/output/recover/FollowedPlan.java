package kraftaudit.audit.output.recover;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import kraftaudit.audit.output.recover.PrintedPlan.Step;

/**
 * A person who knows nothing about KRaft and does what PLAN.md says: runs each command on the machines that its step names, and
 * copies each block of settings into those nodes' files.
 */
final class FollowedPlan {

    private static final String REJOIN = "Only then start";

    private final RealCluster cluster;
    private final PrintedPlan plan;

    FollowedPlan(RealCluster cluster, Path plan) throws Exception {
        this.cluster = cluster;
        this.plan = PrintedPlan.read(plan);
    }

    private void follow(Step step, List<Integer> nodes) throws Exception {
        for (int node : nodes) {
            if (!step.nodes().contains(node)) {
                continue;
            }
            Properties settings = cluster.settings(node);
            PrintedPlan.apply(step, settings);
            cluster.write(node, settings);
            boolean verifies = step.text().contains("Verify the repair");
            String command = verifies ? "sh \"$RECOVERED/fix.sh\" " + step.number() + " >> verified.txt" : step.command();
            cluster.run(node, command.replace("verified.txt", "\"$RECOVERED.verified\""));
        }
    }

    /** The steps from stopping the nodes to a leader. */
    void startVoters(List<Integer> voters) throws Exception {
        Step last = plan.step("Wait until the quorum has a leader");
        assertEquals(voters, plan.step("Start ").nodes());
        for (Step step : plan.steps().subList(0, last.number())) {
            follow(step, cluster.nodes());
        }
    }

    void restartBrokers(List<Integer> brokers) throws Exception {
        assertTrue(plan.step(REJOIN).nodes().containsAll(brokers));
        follow(plan.step(REJOIN), brokers);
    }

    void addControllers(List<Integer> nodes) throws Exception {
        restartBrokers(nodes);
        follow(plan.step("a voter again"), nodes);
    }

    void tellEveryone(List<Integer> nodes) throws Exception {
        follow(plan.step("List all controllers"), nodes);
    }

    /**
     * Stops all nodes and gives them their former files.
     *
     * @param written whether clients have written since the recovery, so that the script has to refuse at first
     */
    void goBack(boolean written) throws Exception {
        boolean refused = false;
        for (int node : cluster.nodes()) {
            RealCluster.Result stopped = cluster.tryToRun(node, PrintedPlan.back("stop"));
            refused |= stopped.output().contains("going back is not safe any more");
            assertTrue(refused || stopped.code() == 0, stopped::output);
        }
        assertEquals(written, refused);
        cluster.withoutIdempotence();
        for (int node : cluster.nodes()) {
            cluster.run(node, (written ? "ACCEPT_LOSS=yes " : "") + PrintedPlan.back("restore"));
        }
    }

    void startAsBefore(List<Integer> nodes) throws Exception {
        for (int node : nodes) {
            cluster.configure(node);
            cluster.run(node, PrintedPlan.back("start"));
        }
    }
}
