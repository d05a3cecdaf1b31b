package kraftaudit.audit.recover;

import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A person who knows nothing about KRaft and does what PLAN.md says: pastes each block of commands on the machine that the step
 * is about, and copies each block of settings into that node's file.
 */
final class FollowedPlan {
    private static final String BACK = "How to go back";
    private static final String GROW = "Add further controllers";
    private static final String STRAYS = "-stray";
    private static final String START = "kafka-server-start";

    private final RealCluster cluster;
    private final PlanBlocks blocks;
    /** The nodes whose files were changed. */
    private final Set<Integer> changed = new TreeSet<>();

    FollowedPlan(RealCluster cluster, Path plan) throws Exception {
        this.cluster = cluster;
        this.blocks = PlanBlocks.read(plan);
    }

    private void paste(int node, List<String> commands) throws Exception {
        for (String block : commands) {
            cluster.run(node, block);
        }
    }

    /** Steps 1 to 4: from stopping the nodes to a leader. */
    void startVoters(List<Integer> voters) throws Exception {
        String stop = blocks.byTitle().keySet().stream().filter(title -> title.startsWith("Stop")).findFirst().orElseThrow();
        for (int node : cluster.nodes()) {
            if (stop.matches(".*\\b" + node + "\\b.*")) {
                paste(node, blocks.step(stop));
            }
        }
        for (int i = 0; i < voters.size(); i++) {
            int node = voters.get(i);
            changed.add(node);
            cluster.run(node, blocks.step("Put the new").get(i));
            paste(node, cluster.brokers().contains(node) ? blocks.with("Put the new", STRAYS) : List.of());
            set(node, blocks.step("Check the settings").get(i));
        }
        for (int node : voters) {
            paste(node, blocks.with("Start ", START));
        }
        RealCluster.patiently("a leader", () -> {
            String answer = cluster.run(voters.get(0), blocks.step("Start ").get(1));
            if (!answer.matches("(?s).*(LeaderId: +\\d.*HighWatermark: +\\d|\"leaderId\":\\d).*")) {
                throw new IllegalStateException(answer);
            }
            return answer;
        });
    }

    void restartBrokers(List<Integer> brokers) throws Exception {
        List<String> step = blocks.step("Restart the brokers");
        for (int node : brokers) {
            changed.add(node);
            set(node, step.get(0));
            paste(node, step.subList(1, step.size() - 1));
        }
        RealCluster.patiently("the check of the brokers",
            () -> cluster.run(brokers.get(0), "set -e\n" + step.get(step.size() - 1)));
    }

    void addControllers(List<Integer> nodes) throws Exception {
        String quorum = blocks.step("Check the settings").get(0).lines().filter(line -> line.startsWith("controller."))
            .collect(Collectors.joining("\n"));
        for (int node : nodes) {
            changed.add(node);
            set(node, quorum);
            cluster.run(node, blocks.step(GROW).get(Files.exists(cluster.data(node)) ? 0 : 1));
            paste(node, blocks.with(GROW, STRAYS));
            paste(node, blocks.with(GROW, START));
            RealCluster.patiently("adding controller " + node,
                () -> cluster.run(node, blocks.with(GROW, "add-controller").get(0)));
        }
    }

    /** @param added the controllers that joined */
    void tellEveryone(List<Integer> added, List<Integer> nodes) throws Exception {
        List<String> step = blocks.step("Tell every node");
        String setting = step.get(0);
        for (int node : added) {
            setting = setting.replaceFirst("HOST:PORT", "127.0.0.1:" + cluster.port(node));
        }
        for (int node : nodes) {
            set(node, setting);
            paste(node, step.subList(1, step.size()));
        }
    }

    /** Stops all nodes and gives them their former files. */
    void goBack() throws Exception {
        // What the plan says in words.
        cluster.withoutIdempotence();
        for (int node : cluster.nodes()) {
            cluster.run(node, blocks.step(BACK).get(0));
        }
        for (int node : cluster.nodes()) {
            if (changed.remove(node)) {
                cluster.run(node, blocks.step(BACK).get(1));
            }
            if (!cluster.controllers().contains(node)) {
                cluster.run(node, blocks.step(BACK).get(2));
            }
            paste(node, cluster.brokers().contains(node) ? blocks.with(BACK, STRAYS) : List.of());
        }
    }

    void startAsBefore(List<Integer> nodes) throws Exception {
        for (int node : nodes) {
            cluster.configure(node);
            paste(node, blocks.with(BACK, START));
        }
    }

    private void set(int node, String lines) throws Exception {
        Properties settings = cluster.settings(node);
        settings.load(new StringReader(lines));
        // A comment says what to change within a value.
        Pattern.compile("(?m)^# (\\S+): .* are (\\S+)$").matcher(lines).results().forEach(said -> settings
            .computeIfPresent(said.group(1), (key, value) -> value.toString().replaceFirst("CONTROLLER://[^,]+", said.group(2))));
        // What the plan says in words: one of the two.
        if (lines.contains("controller.quorum.bootstrap.servers=")) {
            settings.remove("controller.quorum.voters");
        }
        cluster.write(node, settings);
    }
}
