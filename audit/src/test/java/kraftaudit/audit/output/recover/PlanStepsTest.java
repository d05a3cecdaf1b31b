package kraftaudit.audit.output.recover;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import kraftaudit.audit.cli.InProcess;
import kraftaudit.audit.print.Shell;
import kraftaudit.written.Captures;
import kraftaudit.written.Samples;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Pastes the blocks of PLAN.md into real shells, on copies of samples and without Kafka. */
final class PlanStepsTest {
    private static final String LOG = "__cluster_metadata-0";
    private static final String PLACE = "Put the new";
    private static final String RELEASE = "Unblock the controllers";
    private static final String START = "Start ";
    private static final String TAKE_BACK = "Restore the original folder";
    private static final String REJOIN = "Only then start";

    @TempDir
    private Path folder;
    private PrintedPlan plan;
    private String shell = "sh";

    private void recover(String sample, String voters) throws Exception {
        Samples.copy(Captures.folder(sample), folder.resolve("the nodes"));
        Path start = Files.createDirectories(folder.resolve("bin")).resolve("kafka-server-start.sh");
        assertTrue(Files.writeString(start, "#!/bin/sh\necho started\n").toFile().setExecutable(true));
        StringWriter printed = new StringWriter();
        assertEquals(0, InProcess.run(new String[] {"recover", "--voters", voters, "--accept-loss", "--margin", "2010",
            "--output", folder + "/recovered", folder + "/the nodes"}, new PrintWriter(printed), new PrintWriter(printed)),
            printed::toString);
        plan = PrintedPlan.read(folder.resolve("recovered/PLAN.md"));
    }

    /** The variables of a node. The first directory has the metadata log. */
    private Map<String, String> node(int id, String... directories) throws IOException {
        List<String> all = Stream.of(directories).map(name -> folder + "/the nodes/" + name).toList();
        Path config = Files.writeString(folder.resolve(id + ".properties"),
            "node.id = " + id + "\r\nlog.dirs=" + String.join(", ", all) + "\r\n");
        return new HashMap<>(Map.of("KAFKA", folder.toString(), "CONFIG", config.toString(),
            "OLD", folder + "/set aside", "RECOVERED", folder + "/recovered"));
    }

    private void works(Map<String, String> node, String command) throws Exception {
        Shell ran = Shell.run("sh", folder, node, command.replace("sh \"", shell + " \""));
        assertEquals(0, ran.code(), ran.printed());
    }

    private void refuses(Map<String, String> node, String command, String why) throws Exception {
        Map<String, Integer> before = files("");
        Shell ran = Shell.run("sh", folder, node, command.replace("sh \"", shell + " \""));
        assertTrue(ran.code() != 0 && ran.printed().contains(why), ran + "\n" + command);
        assertEquals(before, files(""));
    }

    private Map<String, Integer> files(String below) throws IOException {
        Map<String, Integer> hashes = new TreeMap<>();
        try (Stream<Path> files = Files.walk(folder.resolve(below))) {
            for (Path file : files.filter(path -> Files.isRegularFile(path) && !path.endsWith(".lock")).toList()) {
                hashes.put(folder.resolve(below).relativize(file).toString(), Arrays.hashCode(Files.readAllBytes(file)));
            }
        }
        return hashes;
    }

    private String command(String words) {
        return plan.step(words).command();
    }

    @Slow
    @Test
    void theStartWaitsUntilEveryVoterHasTheNewLog() throws Exception {
        recover("static-3.9", "1,2");
        int number = plan.step("Verify the repair").number();
        String verify = "sh \"$RECOVERED/fix.sh\" " + number + " >> verified.txt";
        String verdict = "sh \"$RECOVERED/fix.sh\" verify-" + number + " < verified.txt";
        works(node(1, "node1"), command(PLACE));
        works(node(1, "node1"), verify);
        refuses(node(2, "node2"), verify.replace(" >> verified.txt", ""), "still the old metadata log");
        refuses(node(1, "node1"), verdict, "not verified on these nodes: 2");
        refuses(node(1, "node1"), command(RELEASE), "not verified on these nodes: 2");
        refuses(node(1, "node1"), command(START), "still blocked");
        works(node(2, "node2"), command(PLACE));
        works(node(2, "node2"), verify);
        changesNothing(node(1, "node1"), verdict, "The repair is complete");
        assertTrue(Files.exists(folder.resolve("the nodes/node1/" + LOG + "/0-REPAIR-IN-PROGRESS.log")));
        works(node(1, "node1"), command(RELEASE));
        assertEquals(files("recovered/node1/" + LOG), files("the nodes/node1/" + LOG));
        changesNothing(node(1, "node1"), command(RELEASE), "done before");
        changesNothing(node(1, "node1"), command(PLACE), "done before");
        works(node(1, "node1"), command(START));
        Files.delete(folder.resolve("the nodes/node2/" + LOG + "/00000000000000000000.log"));
        refuses(node(2, "node2"), command(PLACE), "has changed since it was put in place");
        refuses(node(2, "node2"), command(RELEASE), "has changed since it was put in place");
        works(node(2, "node2"), verify + " || :");
        refuses(node(1, "node1"), verdict, "not verified on these nodes: 2");
    }

    @Slow
    @Test
    void aVoterWhoseQuorumStateHasChangedIsNotReleased() throws Exception {
        recover("static-3.9", "1,2");
        works(node(1, "node1"), command(PLACE));
        Path state = folder.resolve("the nodes/node1/" + LOG + "/quorum-state");
        Files.writeString(state, Files.readString(state).replace("\"leaderId\":-1", "\"leaderId\":2"));
        refuses(node(1, "node1"), "sh \"$RECOVERED/fix.sh\" " + plan.step("Verify the repair").number(),
            "has changed since it was put in place");
    }

    @Slow
    @Test
    void aBlockedVoterGoesBack() throws Exception {
        recover("static-3.9", "1,2");
        Map<String, Integer> before = files("the nodes");
        works(node(1, "node1"), command(PLACE));
        works(node(1, "node1"), PrintedPlan.back("restore"));
        assertEquals(before, files("the nodes"));
    }

    static List<String> shells() {
        return List.of("sh", "bash");
    }

    @Slow
    @ParameterizedTest
    @MethodSource("shells")
    void aCombinedNodeGoesForwardAndBack(String name) throws Exception {
        shell = name;
        recover("combined-node", "1");
        Map<String, String> node = node(1, "node1/d1", "node1/d2");
        Map<String, Integer> before = files("the nodes");
        refuses(node, command(START), "still the old metadata log");
        for (int round = 0; round < 2; round++) {
            changesNothing(node, PrintedPlan.back("restore"), "was not changed");
            works(node, command(PLACE));
            assertEquals(files("recovered/node1/" + LOG), files("the nodes/node1/d1/" + LOG));
            changesNothing(node, command(PLACE), "done before");
            works(node, command(START));
            refuses(node(1, "node1/d2"), PrintedPlan.back("restore"), "did not come from");
            refuses(node(1, "node1/d1", "node1/d2"), PrintedPlan.back("start"), "is not back");
            for (String step : List.of("stop", "restore", "start")) {
                works(node, PrintedPlan.back(step));
            }
            assertEquals(before, files("the nodes"));
            assertTrue(files("set aside").values().containsAll(files("recovered/node1/" + LOG).values()));
        }
    }

    private void changesNothing(Map<String, String> node, String command, String words) throws Exception {
        Map<String, Integer> before = files("");
        Shell ran = Shell.run("sh", folder, node, command);
        assertTrue(ran.code() == 0 && ran.printed().contains(words), ran + "\n" + command);
        assertEquals(before, files(""));
    }

    @Slow
    @Test
    void goingBackIsRefusedOnceAPartitionHasTakenMessages() throws Exception {
        recover("reformatted-1-one-copy-left", "1");
        Map<String, String> node = node(12, "node12/data1", "node12/data2");
        refuses(node, command(REJOIN), "has not been done on this node");
        works(node, command(TAKE_BACK));
        works(node, command(REJOIN));
        changesNothing(node, PrintedPlan.back("stop"), "");
        Files.writeString(folder.resolve("the nodes/node12/data1/solo-1/00000000000000000000.log"), "more",
            StandardOpenOption.APPEND);
        refuses(node, PrintedPlan.back("stop"), "solo-1 has accepted messages");
        refuses(node, PrintedPlan.back("restore"), "solo-1 has accepted messages");
        works(node, "ACCEPT_LOSS=yes " + PrintedPlan.back("restore"));
    }

    @Slow
    @Test
    void aDryRunChangesNothingAndEveryStepNeedsItsVariables() throws Exception {
        recover("reformatted-1-one-copy-left", "1");
        Map<Integer, List<String>> disks = Map.of(1, List.of("node1/data"), 11, List.of("node11/data"), 12,
            List.of("node12/data1", "node12/data2"));
        for (String words : List.of("Stop ", PLACE, START, "Wait until", REJOIN)) {
            PrintedPlan.Step step = plan.step(words);
            int id = step.nodes().get(step.nodes().size() - 1);
            Map<String, String> node = node(id, disks.get(id).toArray(String[]::new));
            changesNothing(node, step.command().replace("fix.sh\" ", "fix.sh\" --dry-run "), "would");
            for (String variable : List.of("CONFIG", "OLD")) {
                refuses(node, variable + "= " + step.command(), variable);
            }
        }
    }

    @Slow
    @Test
    void whatALaterStepLacksIsFoundBeforeTheStop() throws Exception {
        recover("combined-node", "1");
        Map<String, String> node = node(1, "node1/d1", "node1/d2");
        node.put("STOP", "touch stopped");
        Path java = Files.createDirectories(folder.resolve("java11/bin")).resolve("java");
        assertTrue(Files.writeString(java, "#!/bin/sh\necho 'openjdk version \"11.0.2\"'\n").toFile().setExecutable(true));

        refuses(node, "KAFKA=$PWD/elsewhere " + command("Stop "), "set KAFKA");
        refuses(node, "JAVA_HOME=$PWD/java11 " + command("Stop "), "need Java 17");
        refuses(node, "OLD=$CONFIG/old " + command("Stop "), "cannot be written");
        works(node, "KAFKA= START=true " + command("Stop "));
        assertTrue(Files.exists(folder.resolve("stopped")));
    }

    @Slow
    @Test
    void aStepChecksWhatItReliesOn() throws Exception {
        recover("reconfiguration", "1,7=new:9093");
        String place = command(PLACE);
        refuses(node(2, "node2"), place, "Run it on a node that the step names");
        refuses(node(1, "node2"), place, "not a log directory of node 1");
        refuses(node(7, "node2"), place, "is not empty");
        works(node(7, "node7"), place);
        Files.delete(folder.resolve("the nodes/node7/" + LOG + "/0-REPAIR-IN-PROGRESS.log"));
        assertEquals(files("recovered/node7"), files("the nodes/node7"));
        Map<String, String> node = node(1, "node1");
        refuses(node, command(REJOIN), "Run it on a node that the step names");
        Path data = folder.resolve("the nodes/node1");
        refuses(node, "OLD='" + data + "/old' " + place, "inside a log directory");
        Files.writeString(data.resolve(".lock"), "");
        Files.writeString(data.resolve(LOG + "/00000000000000000000.log"), "more", StandardOpenOption.APPEND);
        refuses(node, place, "has changed");
        if (Files.exists(Path.of("/proc/self"))) {
            refuses(node, "exec 7<'" + data + "/.lock'\n" + place, "Kafka is running");
        }
        Files.delete(folder.resolve("recovered/node1/" + LOG + "/00000000000000000000.log"));
        refuses(node, place, "is incomplete");
    }

    @Slow
    @Test
    void aLogThatHasGrownIsRefusedWhenItsNodeStopsAndSoBeforeAnyLogIsReplaced() throws Exception {
        recover("static-3.9", "1,2");
        String stop = command("Make sure that none restarts automatically");
        works(node(1, "node1"), stop);
        works(node(2, "node2"), stop);
        Files.writeString(folder.resolve("the nodes/node2/" + LOG + "/00000000000000000000.log"), "more",
            StandardOpenOption.APPEND);

        refuses(node(2, "node2"), stop, "copy all nodes again");
        works(node(1, "node1"), command(PLACE));
        works(node(1, "node1"), stop);
    }

    /** A process that was killed has no command line any more while it still has its lock. */
    @Slow
    @Test
    void aStopWaitsUntilTheLockIsFree() throws Exception {
        recover("reconfiguration", "1");
        Path lock = Files.writeString(folder.resolve("the nodes/node1/.lock"), "");

        works(node(1, "node1"), "sh -c 'sleep 20; :' kafka.Kafka \"$CONFIG\" >/dev/null 2>&1 &\nsleep 3 7<'" + lock + "' &\n"
            + command("Make sure that none restarts automatically"));
    }

    @Slow
    @Test
    void noOrderOfStepsLosesAFile() throws Exception {
        recover("reformatted-1-one-copy-left", "1");
        List<Map<String, String>> nodes = List.of(node(1, "node1/data"), node(11, "node11/data"),
            node(12, "node12/data1", "node12/data2"));
        List<String> moving = List.of(command(PLACE), command(TAKE_BACK), command(REJOIN), PrintedPlan.back("restore"));
        Random random = new Random(1);
        List<Integer> missing = new ArrayList<>(files("the nodes").values());
        for (int i = 0; i < 40; i++) {
            Shell.run(shell, folder, nodes.get(random.nextInt(nodes.size())), moving.get(random.nextInt(moving.size())));
        }
        assertFalse(files("set aside").isEmpty());
        Stream.concat(files("the nodes").values().stream(), files("set aside").values().stream()).forEach(missing::remove);
        assertEquals(List.of(), missing);
    }

    @Slow
    @ParameterizedTest
    @ValueSource(strings = {"signups", "si"})
    void strayFoldersComeBackUnderTheNameOfTheirTopicAndWithoutTheirIndexes(String shortened) throws Exception {
        recover("reformatted-1-one-copy-left", "1");
        Map<String, String> node = node(12, "node12/data1", "node12/data2");
        works(node, command(TAKE_BACK));
        String ending = "-0.b2f928ac80334ce1a77a9df9133408f1-stray";
        Map<String, Integer> signups = files("the nodes/node12/data1/signups" + ending);
        assertTrue(signups.keySet().removeIf(file -> file.endsWith("index")));
        Path disk = folder.resolve("the nodes/node12/data1");
        Files.move(disk.resolve("signups" + ending), disk.resolve(shortened + ending));
        works(node, "cd 'the nodes/node12/data2'; mkdir signups-0; echo 'topic_id: another' >signups-0/partition.metadata");
        works(node, command(REJOIN));
        works(node, command(REJOIN));
        assertEquals(signups, files("the nodes/node12/data1/signups-0"));
        works(node, "grep another 'the nodes'/node12/data2/*-0.*-stray/partition.metadata");
    }

    static List<String> oddSettings() {
        return List.of("node.id=12\nlog.dirs=@/data1,@/data2\nlog.dir=@/data2",
            "node.id=12\nlog.dirs=@/data1,\\\n  @/data2", "node.id=12\nlog.dirs=@/data1,@/data2\nlog.dir=@/data1",
            "node.id=${env:NODE_ID}\nlog.dirs=@/data1,@/data2");
    }

    @Slow
    @ParameterizedTest
    @MethodSource("oddSettings")
    void settingsAreReadAsKafkaReadsThem(String settings) throws Exception {
        recover("reformatted-1-one-copy-left", "1");
        works(node(12, "node12/data1", "node12/data2"), command(TAKE_BACK));
        Map<String, String> node = node(12, "node12/data1");
        Files.writeString(Path.of(node.get("CONFIG")), settings.replace("@", folder + "/the nodes/node12"));
        works(node, "mv 'the nodes'/node12/data1/signups-0.*-stray 'the nodes/node12/data2/'\n" + command(REJOIN));
        assertTrue(Files.isDirectory(folder.resolve("the nodes/node12/data2/signups-0")));
        works(node, "! ls -d 'the nodes'/node12/data?/signups-0.*-stray");
    }

    @Slow
    @Test
    void aStaleSurvivorNeedsNoReplicaFromTheOthers() throws Exception {
        recover("stale-survivor", "1");
        Map<String, String> survivor = node(1, "node1/data");
        Map<String, Integer> partition = files("the nodes/node1/data/orders-0");
        works(survivor, command(PLACE));
        works(survivor, command(START));
        assertEquals(partition, files("the nodes/node1/data/orders-0"));
    }

    @Slow
    @Test
    void segmentsThatKafkaIsDeletingDoNotCount() throws Exception {
        recover("deleted-segments", "1");
        works(node(1, "node1"), command(PLACE));
    }

    @Slow
    @Test
    void aStartDoesNotEndAMigration() throws Exception {
        recover("migration-2-dual-write", "1");
        Map<String, String> node = node(1, "node1/data");
        works(node, command(PLACE));
        refuses(node, command(START), "would end the migration");
        works(node, "echo zookeeper.metadata.migration.enable=true >>\"$CONFIG\"\n" + command(START));
    }

    @Test
    void stopsOnlyTheNodeThatIsMeantAndSavesItsSettings() throws Exception {
        assumeTrue(Shell.find("ps").isPresent());
        recover("reconfiguration", "1");
        Map<String, String> node = node(1, "node1");
        Process meant = new ProcessBuilder("sh", "-c", "read line", "kafka.Kafka", node.get("CONFIG")).start();
        Process other = new ProcessBuilder("sh", "-c", "read line", "kafka.Kafka", node.get("CONFIG") + ".2").start();
        try {
            refuses(node, command(PLACE), "is running");
            works(node, command("Stop "));
            assertTrue(meant.waitFor(10, TimeUnit.SECONDS) && other.isAlive());
            works(node, "cmp \"$CONFIG\" \"$OLD\"/node1-*.properties");
        } finally {
            meant.destroy();
            other.destroy();
        }
    }
}
