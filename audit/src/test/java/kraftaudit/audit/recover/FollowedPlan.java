package kraftaudit.audit.recover;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Collectors;

/**
 * A person who knows nothing about KRaft and does what PLAN.md says: pastes each block of commands on the machine that the step
 * is about, and copies each block of settings into that node's file.
 */
final class FollowedPlan {
    private final RealCluster cluster;
    /** Blocks of indented lines by the title of the step. */
    private final Map<String, List<String>> blocks = new LinkedHashMap<>();

    FollowedPlan(RealCluster cluster, Path plan) throws Exception {
        this.cluster = cluster;
        String title = "";
        List<String> block = new ArrayList<>();
        for (String line : Files.readAllLines(plan)) {
            if (line.startsWith("## ")) {
                title = line.replaceFirst("## (\\d+\\. )?", "");
            }
            if (line.startsWith("    ")) {
                block.add(line.substring(4));
            } else if (!block.isEmpty()) {
                blocks.computeIfAbsent(title, t -> new ArrayList<>()).add(String.join("\n", block));
                block.clear();
            }
        }
    }

    private List<String> step(String title) {
        return blocks.entrySet().stream().filter(step -> step.getKey().startsWith(title)).findFirst()
            .orElseThrow(() -> new IllegalStateException("no step '" + title + "' among " + blocks.keySet())).getValue();
    }

    void stop(List<Integer> nodes) throws Exception {
        for (int node : nodes) {
            cluster.run(node, step("Stop every controller").get(0));
        }
    }

    /** From the new logs to a leader. */
    void startVoters(List<Integer> voters) throws Exception {
        Iterator<String> places = step("Put the new metadata log in place").iterator();
        for (int i = 0; i < voters.size(); i++) {
            String block = places.next();
            if (block.contains("has to print")) {
                for (String line : block.split("\n")) {
                    String printed = cluster.run(voters.get(i), line).strip();
                    if (!line.endsWith("has to print " + printed)) {
                        throw new IllegalStateException("node " + voters.get(i) + " printed " + printed + " for " + line);
                    }
                }
                block = places.next();
            }
            cluster.run(voters.get(i), block);
            set(voters.get(i), step("Check the settings").get(i));
        }
        String[] commands = step("Start ").get(0).split("\n");
        for (int node : voters) {
            cluster.run(node, commands[0]);
        }
        // Waits before it asks, since each attempt takes a process.
        cluster.quorum("127.0.0.1:" + cluster.port(voters.get(0)));
        RealCluster.patiently("a leader", () -> {
            String answer = cluster.run(voters.get(0), commands[1]);
            if (!answer.matches("(?s).*LeaderId: +\\d.*HighWatermark: +\\d.*")) {
                throw new IllegalStateException(answer);
            }
            return answer;
        });
    }

    void restartBrokers(List<Integer> brokers) throws Exception {
        List<String> step = step("Restart the brokers");
        for (int node : brokers) {
            set(node, step.get(0));
            cluster.run(node, step.get(1));
        }
    }

    void addControllers(List<Integer> nodes) throws Exception {
        String quorum = step("Check the settings").get(0).lines().filter(line -> line.startsWith("controller."))
            .collect(Collectors.joining("\n"));
        String address = quorum.replaceFirst("(?s).*(127.0.0.1:\\d+).*", "$1");
        for (int node : nodes) {
            set(node, quorum);
            boolean there = Files.exists(cluster.data(node));
            boolean keepsPartitions = there && cluster.brokers().contains(node);
            List<String> lines = step("Add further controllers").get(keepsPartitions ? 1 : 0).lines().toList();
            // The first line is only for nodes with an old directory. The last one has to be repeated until it succeeds.
            cluster.run(node, String.join("\n", lines.subList(there ? 0 : 1, lines.size() - 1)));
            RealCluster.patiently("controller " + node + " catching up", () -> cluster.quorum(address).observers().stream()
                .filter(observer -> observer.replicaId() == node && observer.logEndOffset() > 0).findAny().orElseThrow());
            RealCluster.patiently("adding controller " + node, () -> cluster.run(node, lines.get(lines.size() - 1)));
        }
    }

    /** @param added the controllers that joined */
    void tellEveryone(List<Integer> added, List<Integer> nodes) throws Exception {
        List<String> step = step("Tell every node");
        String setting = step.get(0);
        for (int node : added) {
            setting = setting.replaceFirst("HOST:PORT", "127.0.0.1:" + cluster.port(node));
        }
        for (int node : nodes) {
            set(node, setting);
            cluster.run(node, step.get(1));
        }
    }

    /** The nodes get their former settings and files; the caller starts them. */
    void goBack(List<Integer> nodes) throws Exception {
        stop(nodes);
        for (int node : nodes) {
            cluster.configure(node);
            cluster.run(node, step("How to go back").get(0));
        }
    }

    private void set(int node, String lines) throws Exception {
        Properties settings = cluster.settings(node);
        for (String line : lines.split("\n")) {
            if (!line.startsWith("#")) {
                settings.put(line.substring(0, line.indexOf('=')), line.substring(line.indexOf('=') + 1));
            }
        }
        // What the plan says in words: one of the two.
        if (lines.contains("controller.quorum.bootstrap.servers=")) {
            settings.remove("controller.quorum.voters");
        }
        cluster.write(node, settings);
    }
}
