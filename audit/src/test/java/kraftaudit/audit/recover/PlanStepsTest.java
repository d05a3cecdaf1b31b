package kraftaudit.audit.recover;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import kraftaudit.audit.Captures;
import kraftaudit.audit.cli.CommandLineTool;
import kraftaudit.audit.quote.Shell;
import kraftaudit.written.Samples;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Pastes the blocks of PLAN.md into real shells, on copies of samples and without Kafka. */
final class PlanStepsTest {
    private static final String LOG = "__cluster_metadata-0";
    private static final String PLACE = "Put the new";
    private static final String BACK = "How to go back";

    @TempDir
    private Path folder;
    private PlanBlocks plan;
    private String shell = "sh";

    private void recover(String sample, String voters) throws Exception {
        Samples.copy(Captures.folder(sample), folder.resolve("the nodes"));
        Path start = Files.createDirectories(folder.resolve("bin")).resolve("kafka-server-start.sh");
        assertTrue(Files.writeString(start, "#!/bin/sh\necho started\n").toFile().setExecutable(true));
        StringWriter printed = new StringWriter();
        assertEquals(0, CommandLineTool.run(new String[] {"recover", "--voters", voters, "--accept-loss", "--margin", "2010",
            "--output", folder + "/recovered", folder + "/the nodes"}, new PrintWriter(printed), new PrintWriter(printed)),
            printed::toString);
        plan = PlanBlocks.read(folder.resolve("recovered/PLAN.md"));
    }

    /** The variables of a node. The first directory has the metadata log. */
    private Map<String, String> node(int id, String... directories) throws IOException {
        List<String> all = Stream.of(directories).map(name -> folder + "/the nodes/" + name).toList();
        Path config = Files.writeString(folder.resolve(id + ".properties"),
            "node.id = " + id + "\r\nlog.dirs=" + String.join(", ", all) + "\r\n");
        return new HashMap<>(Map.of("KAFKA", folder.toString(), "CONFIG", config.toString(), "DATA", all.get(0),
            "OLD", folder + "/set aside", "RECOVERED", folder + "/recovered"));
    }

    private void works(Map<String, String> node, String block) throws Exception {
        Shell ran = Shell.run(shell, folder, node, block);
        assertEquals(0, ran.code(), ran.printed());
    }

    private void refuses(Map<String, String> node, String block, String why) throws Exception {
        Map<String, Integer> before = files("");
        Shell ran = Shell.run(shell, folder, node, block);
        assertTrue(ran.code() != 0 && ran.printed().contains(why), ran + "\n" + block);
        assertEquals(before, files(""));
    }

    private Map<String, Integer> files(String below) throws IOException {
        Map<String, Integer> hashes = new TreeMap<>();
        try (Stream<Path> files = Files.walk(folder.resolve(below))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                hashes.put(folder.resolve(below).relativize(file).toString(), Arrays.hashCode(Files.readAllBytes(file)));
            }
        }
        return hashes;
    }

    @ParameterizedTest
    @MethodSource("kraftaudit.audit.quote.Shell#all")
    void aCombinedNodeGoesForwardAndBack(String name) throws Exception {
        shell = name;
        recover("combined-node", "1");
        Map<String, String> node = node(1, "node1/d1", "node1/d2");
        Map<String, Integer> before = files("the nodes");
        refuses(node, plan.step("Start").get(0), "still the old metadata log");
        for (int round = 0; round < 2; round++) {
            refuses(node, plan.step(BACK).get(1), "nothing to put back");
            works(node, plan.step(PLACE).get(0));
            assertEquals(files("recovered/node1/" + LOG), files("the nodes/node1/d1/" + LOG));
            refuses(node, plan.step(PLACE).get(0), "done or begun before");
            works(node, plan.step("Start").get(0));
            refuses(node(1, "node1/d2"), plan.step(BACK).get(1), "did not come from");
            for (String block : plan.step(BACK)) {
                works(node, block);
            }
            assertEquals(before, files("the nodes"));
            assertTrue(files("set aside").values().containsAll(files("recovered/node1/" + LOG).values()));
        }
    }

    @Test
    void everyBlockNeedsItsVariables() throws Exception {
        recover("reformatted-1-one-copy-left", "1");
        for (String block : plan.acting()) {
            for (String variable : List.of("KAFKA", "CONFIG", "DATA", "OLD", "RECOVERED")) {
                Map<String, String> node = node(1, "node1/data");
                node.put(variable, "");
                if (block.contains("$" + variable)) {
                    refuses(node, block, variable);
                }
            }
        }
    }

    @Test
    void aBlockChecksWhatItReliesOn() throws Exception {
        recover("reconfiguration", "1,7=new:9093");
        String place = plan.step(PLACE).get(0);
        refuses(node(2, "node2"), place, "not for node 2");
        refuses(node(1, "node2"), place, "not a log directory of node 1");
        refuses(node(7, "node2"), plan.step(PLACE).get(1), "is not empty");
        works(node(7, "node7"), plan.step(PLACE).get(1));
        assertEquals(files("recovered/node7"), files("the nodes/node7"));
        Map<String, String> node = node(1, "node1");
        refuses(node, plan.step("Restart the brokers").get(2), "not for node 1");
        refuses(node, plan.step("Add further").get(0), "not for node 1");
        refuses(node, "OLD=$DATA/old\n" + place, "inside a log directory");
        works(node, "touch \"$DATA/.lock\"; echo more >>\"$DATA/" + LOG + "/00000000000000000000.log\"");
        refuses(node, place, "has changed");
        if (Files.exists(Path.of("/proc/self"))) {
            refuses(node, "exec 7<\"$DATA/.lock\"\n" + place, "Kafka runs on");
        }
        Files.delete(folder.resolve("recovered/node1/" + LOG + "/00000000000000000000.log"));
        refuses(node, place, "is incomplete");
    }

    @Test
    void noOrderOfBlocksLosesAFile() throws Exception {
        recover("reformatted-1-one-copy-left", "1");
        List<Map<String, String>> nodes = List.of(node(1, "node1/data"), node(11, "node11/data"),
            node(12, "node12/data1", "node12/data2"));
        List<String> moving = plan.acting().stream().filter(block -> block.contains("mv ")).toList();
        Random random = new Random(1);
        List<Integer> missing = new ArrayList<>(files("the nodes").values());
        for (int i = 0; i < 50; i++) {
            Shell.run(shell, folder, nodes.get(random.nextInt(nodes.size())), moving.get(random.nextInt(moving.size())));
        }
        assertFalse(files("set aside").isEmpty());
        Stream.concat(files("the nodes").values().stream(), files("set aside").values().stream()).forEach(missing::remove);
        assertEquals(List.of(), missing);
    }

    @ParameterizedTest
    @MethodSource("kraftaudit.audit.quote.Shell#all")
    void strayFoldersComeBackWithoutTheirIndexes(String name) throws Exception {
        shell = name;
        recover("reformatted-1-one-copy-left", "1");
        Map<String, String> node = node(12, "node12/data1", "node12/data2");
        Map<String, Integer> solo = files("the nodes/node12/data1/solo-1.be5e5253f1ee4aa2afedabaa348b3c07-stray");
        assertTrue(solo.keySet().removeIf(file -> file.endsWith("index")));
        works(node, "cd \"$DATA/../data2\"; mkdir solo-1; echo 'topic_id: another' >solo-1/partition.metadata");
        List<String> step = plan.step("Restart the brokers");
        works(node, step.get(2));
        refuses(node, step.get(4), "rename stray folders first");
        works(node, step.get(3));
        works(node, step.get(3));
        works(node, step.get(4));
        assertEquals(solo, files("the nodes/node12/data1/solo-1"));
        works(node, "grep another \"$DATA\"/../data2/solo-1.*-stray/partition.metadata");
    }

    @Test
    void segmentsThatKafkaIsDeletingDoNotCount() throws Exception {
        recover("deleted-segments", "1");
        works(node(1, "node1"), plan.step(PLACE).get(0));
    }

    @Test
    void aStartDoesNotEndAMigration() throws Exception {
        recover("migration-2-dual-write", "1");
        Map<String, String> node = node(1, "node1/data");
        works(node, plan.step(PLACE).get(0));
        refuses(node, plan.step("Start").get(0), "would end the migration");
        works(node, "echo zookeeper.metadata.migration.enable=true >>\"$CONFIG\"\n" + plan.step("Start").get(0));
    }

    /** Both processes are this test's own, and only look like Kafka. */
    @Test
    void stopsOnlyTheNodeThatIsMeant() throws Exception {
        assumeTrue(Shell.find("ps").isPresent());
        recover("reconfiguration", "1");
        Map<String, String> node = node(1, "node1");
        Process meant = new ProcessBuilder("sh", "-c", "read line", "kafka.Kafka", node.get("CONFIG")).start();
        Process other = new ProcessBuilder("sh", "-c", "read line", "kafka.Kafka", node.get("CONFIG") + ".2").start();
        try {
            refuses(node, plan.step(PLACE).get(0), "is running");
            works(node, plan.step("Stop").get(0));
            assertTrue(meant.waitFor(10, TimeUnit.SECONDS) && other.isAlive());
        } finally {
            meant.destroy();
            other.destroy();
        }
    }
}
