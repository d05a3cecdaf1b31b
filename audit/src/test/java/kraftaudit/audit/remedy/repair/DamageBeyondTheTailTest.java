package kraftaudit.audit.remedy.repair;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kraftaudit.Inside;
import kraftaudit.KraftAudit;
import kraftaudit.audit.cli.CommandLineTool;
import kraftaudit.audit.cli.Ran;
import kraftaudit.audit.cli.Terminal;
import kraftaudit.audit.print.Shell;
import kraftaudit.replay.plan.crash.ClusterAtEnd;
import kraftaudit.replay.plan.crash.Repair;
import kraftaudit.replay.plan.crash.RepairBatch;
import kraftaudit.replay.plan.crash.RepairPlanner;
import kraftaudit.replay.plan.crash.Step;
import kraftaudit.written.Captures;
import kraftaudit.written.Samples;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * Crashes of real Kafka with faults beyond a short tail. The expected offsets come from what the clients were told and from
 * kafka-dump-log.sh.
 */
class DamageBeyondTheTailTest {
    private static final String METADATA = "data/__cluster_metadata-0/00000000000000000000.log";

    @TempDir
    private Path folder;

    private static Path crash(String name) {
        return Path.of("src/test/crashes", name + ".tar.xz");
    }

    private static String plan(Path capture, String... options) {
        return Ran.run(Stream.concat(Stream.of("plan", capture.toString()), Stream.of(options)).toArray(String[]::new)).flat();
    }

    private static Repair repair(Path capture, String... lossAccepted) throws Exception {
        try (KraftAudit audit = KraftAudit.read(capture)) {
            ClusterAtEnd cluster = RestartModel.of(Inside.report(audit).clusters().get(0).analysis()).cluster();
            return RepairPlanner.plan(cluster.acceptingLossIn(Set.of(lossAccepted)), List.of(), Set.of());
        }
    }

    private static void has(String said, String... parts) {
        Stream.of(parts).forEach(part -> assertTrue(said.contains(part), "no \"" + part + "\" in: " + said));
    }

    /** Half of these files kept their length and end in zeros. */
    @Test
    void theLengthOfAFileProvesNothingAfterACrash() {
        String said = plan(crash("collect-and-zeros"));
        has(said, "On nodes 1, 2 and 3: Leave Kafka stopped", "kraft-audit collect LOG_DIRECTORY");
        assertFalse(said.contains("Start node"), said);
    }

    /** The brokers' metadata logs end up to 21 seconds before the controller's. A plain start lost 98 messages. */
    @Slow
    @Test
    void brokersThatLostTheEndOfTheirMetadataLogsStillCrashedTogether() {
        has(plan(crash("broker-metadata-tails")), "If brokers 1, 2 and 3 are down, do not start them yet",
            "complete replica as leader in 12 partitions", "Start controller 7 and brokers 1, 2 and 3");
    }

    /** Node 2's ledger-0 has 0-55 and 64-79, and node 3's ledger-2 has 0-47 and 62-79. Only node 1 has all of ledger-2. */
    @Slow
    @Test
    void aReplicaWithAGapIsCutThereUnlessItEndsLastAndNobodyAcceptsTheLoss() throws Exception {
        assertEquals(List.of(2), repair(crash("gap-before-last-segment")).batch().elections().get("ledger-0").isr());
        Repair repair = repair(crash("gap-before-last-segment"), "ledger-0");
        assertEquals(List.of(1), repair.batch().elections().get("ledger-2").isr());
        assertEquals(List.of(2), repair.batch().elections().get("ledger-3").isr());
        assertEquals(Set.of(1, 3), Set.copyOf(repair.batch().elections().get("ledger-0").isr()));
        assertTrue(repair.rescues().containsAll(List.of(new Step.Cut(2, "ledger-0", "node2/data/ledger-0", 56),
            new Step.Cut(3, "ledger-2", "node3/data/ledger-2", 48))), repair.rescues()::toString);
        has(plan(crash("gap-before-last-segment")), "ledger-0 offsets 56 to 63");
        String table = Ran.run("partitions", "--format=csv", crash("gap-before-last-segment").toString()).out();
        assertTrue(table.matches("(?s).*,ledger-0,2,node.,ledger-0,\\d+,80,\\d+,true,.*"), table);
    }

    /** Node 3's orders-0 lacks 172 and 173. No replica of events-0 has 158 to 173, but they lie behind a hole. */
    @Slow
    @Test
    void twoHalfReplicasLoseNothingThatCanBeSaved() throws Exception {
        assertTrue(repair(crash("two-half-replicas")).rescues().stream().anyMatch(step -> step instanceof Step.Cut cut
            && cut.node() == 3 && cut.partition().equals("orders-0") && cut.from() == 172));
        String said = plan(crash("two-half-replicas"));
        has(said, "events-0 offsets 158 to 173");
        assertFalse(said.contains("LOST"), said);
    }

    @Slow
    @Test
    void kafka3LogsNoWarningButStillShowsALoss() {
        has(Ran.run("audit", "--details", crash("restarted-before-the-copy").toString()).flat(), "events-2 offsets 426 to 465");
    }

    @Test
    void anOpenTransactionIsNamedAndTheOnlyControllerIsStarted() {
        has(plan(crash("commit-marker-lost")), "payments-1 each end with an unfinished transaction", "Start controller 7 and "
            + "brokers 1, 2, 3 and 4");
    }

    /** Broker 13 is the last known leader of four offline partitions, and its disk is empty. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anEmptyLastLeaderIsNeitherFormattedNorStarted(boolean inImage) throws IOException {
        Captures.unpack(crash("image-formats-itself"), folder);
        if (!inImage) {
            Files.writeString(folder.resolve("node13/server.properties"), "node.id=13\nprocess.roles=broker\nlog.dirs=/k/data\n");
            Files.delete(folder.resolve("node13/env"));
        }
        String said = plan(folder);
        has(said, "Do not start broker 13 yet", inImage ? "the container image will format it" : "is empty and not formatted");
        assertFalse(said.contains("Start broker") || said.contains("kafka-storage.sh"), said);
    }

    @Test
    void aDirectoryThatIsOnlyForMetadataServesNoPartition() throws Exception {
        Captures.unpack(crash("replica-into-metadata-dir"), folder);
        Samples.copy(folder.resolve("node11/data/invoices-0"), folder.resolve("node13/metadata/invoices-0"));
        has(Ran.run("partitions", "--stopped", "--topic", "invoices", folder.toString()).flat(), "broker 13 UNUSED",
            "Make Kafka elect the most complete replica");
        JsonNode diagnosis = new ObjectMapper().readTree(Ran.run("plan", "--stopped", "--format=json", folder.toString()).out())
            .get("diagnoses").get(0);
        has(diagnosis.get("summary").asString() + diagnosis.get("partitions"), "starting Kafka can destroy", "invoices-0");
    }

    @Test
    void aControllerOfADynamicQuorumGetsAFormatCommandThatKafkaAccepts() {
        has(plan(crash("jbod-format-flags"), "--stopped"),
            "--cluster-id _PmkTccWaRrNq6G4qRJkZQ --ignore-formatted --no-initial-controllers");
    }

    /** With retention.bytes, real Kafka deleted 10 of the 13 remote segments. */
    @Test
    void aTieredTopicIsLimitedOnlyLocally() {
        has(Ran.run("disk", crash("tiered-limit").toString()).flat(), "--add-config local.retention.bytes=\"$BYTES\"");
    }

    private void copy(String capture) throws IOException {
        Samples.copy(Captures.folder(capture), folder);
    }

    /** As retention leaves an idle partition: one empty segment, named after the end offset. */
    private void expire(String partition, long end) throws IOException {
        Path epochs = folder.resolve(partition).resolve("leader-epoch-checkpoint");
        List<String> lines = Files.readAllLines(epochs);
        try (Stream<Path> files = Files.list(epochs.getParent())) {
            for (Path file : files.filter(path -> path.getFileName().toString().startsWith("0")).toList()) {
                Files.delete(file);
            }
        }
        Files.createFile(epochs.resolveSibling("%020d.log".formatted(end)));
        Files.writeString(epochs, "0\n1\n" + lines.get(lines.size() - 1).split(" ")[0] + " " + end + "\n");
    }

    @Test
    void aLogThatRetentionHasEmptiedCanBeTheBest() throws IOException {
        copy("stale-survivor");
        expire("node2/data/orders-2", 23);
        expire("node3/data/orders-2", 23);
        has(Ran.run("partitions", "--details", "--topic", "orders-2", folder.toString()).flat(), "best replica on broker 3");
        expire("node1/data/orders-2", 5);
        has(Ran.run("recover", "--voters", "1", "--plan", folder.toString()).flat(), "lets only the complete replicas of");
    }

    /** The topic profiles is compacted, so Kafka never deletes the first segment of one of its logs. */
    @Slow
    @Test
    void aCompactedLogWithoutItsFirstSegmentIsFetchedAgainOnRequest() throws Exception {
        Captures.unpack(Path.of("../samples/emergencies/power-loss.tar.xz"), folder);
        Files.delete(folder.resolve("node3/data/profiles-1/00000000000000000000.log"));
        assertEquals(List.of(3), repair(folder).batch().elections().get("profiles-1").isr(), "it ends last");
        Repair repair = repair(folder, "profiles-1");
        assertFalse(repair.batch().elections().get("profiles-1").isr().contains(3), repair::toString);
        assertTrue(repair.rescues().contains(new Step.Cut(3, "profiles-1", "node3/data/profiles-1", 0)), repair::toString);
    }

    /** Node 3 has the longest profiles-1. Compaction can shorten a segment, but not in the middle of a batch. */
    @Slow
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void onlyAGapThatCompactionDoesNotExplainLeavesAChoice(boolean torn) throws Exception {
        Captures.unpack(Path.of("../samples/emergencies/power-loss.tar.xz"), folder);
        Path segment = folder.resolve("node3/data/profiles-1/00000000000000000000.log");
        byte[] bytes = Files.readAllBytes(segment);
        int firstBatch = 12 + ByteBuffer.wrap(bytes).getInt(8);
        Files.write(segment, Arrays.copyOf(bytes, torn ? firstBatch + 70 : firstBatch));
        if (!torn) {
            // The cleaner replaces the indexes together with the segment.
            Files.write(segment.resolveSibling("00000000000000000000.timeindex"), new byte[0]);
            assertTrue(repair(folder).batch().elections().get("profiles-1").isr().contains(3), "it may have been cleaned");
            for (String node : List.of("node1", "node3")) {
                Files.writeString(folder.resolve(node).resolve("data/cleaner-offset-checkpoint"), "");
            }
        }
        Repair repair = repair(folder);
        assertEquals(List.of(3), repair.batch().elections().get("profiles-1").isr());
        assertEquals(torn, repair.choices().stream().anyMatch(choice -> choice.partition().equals("profiles-1")));
    }

    @Slow
    @Test
    void aRecoveryPutsNoLogInPlaceWhileTheNodesAreHeld() throws IOException {
        Captures.unpack(crash("broker-metadata-tails"), folder.resolve("copies"));
        Files.move(folder.resolve("copies/node3"), folder.resolve("not copied"));
        String said = Ran.run("recover", "--stopped", "--voters", "7", "--plan", folder.resolve("copies").toString()).flat();
        has(said, "Leave Kafka stopped", "kraft-audit collect LOG_DIRECTORY");
        assertFalse(said.contains("Put the new metadata log in place"), said);
    }

    @Slow
    @Test
    void aRecoveryListsTheOffsetsThatItSaves() throws IOException {
        Ran.run("recover", "--voters", "1,2,3", "--accept-loss", "--output", folder.resolve("out").toString(),
            crash("two-half-replicas").toString());
        has(Files.readString(folder.resolve("out/offsets.csv")), ",events-0,SAVED,", ",158,173");
        String script = Files.readString(folder.resolve("out/fix.sh"));
        List<String> awaited = Pattern.compile("(?m)^  must_have_done \\d+ (\\S+)").matcher(script).results()
            .map(found -> "note_done " + found.group(1)).toList();
        assertFalse(awaited.isEmpty(), script);
        has(script, awaited.toArray(String[]::new));
    }

    @Slow
    @Test
    void theQuorumIsRecoveredIfMostMetadataLogsAreCutShort() throws IOException {
        Captures.unpack(Path.of("../samples/emergencies/power-loss.tar.xz"), folder);
        for (String node : List.of("node2", "node3")) {
            Path log = folder.resolve(node).resolve(METADATA);
            Files.write(log, Arrays.copyOf(Files.readAllBytes(log), 20_000));
        }
        String said = plan(folder);
        has(said, "--voters 1,2,3 --plan", "How to bring back the quorum");
        assertTrue(said.matches(".*Put the new metadata log in place.*Verify the repair.*Start nodes 1, 2 and 3.*"), said);
        assertFalse(said.contains("Once the other voters have a leader") || said.contains("Start node 1 if"), said);
    }

    @Test
    void aShortReplicaWithASecondDefectDoesNotLead() throws Exception {
        copy("power-loss-before");
        Path epochs = folder.resolve("node1/data/clicks-0/leader-epoch-checkpoint");
        Files.write(epochs, new byte[(int) Files.size(epochs)]);
        Files.move(folder.resolve("node2/data/profiles-0"), folder.resolve("gone"));
        RepairBatch batch = repair(folder).batch();
        assertFalse(batch.elections().get("clicks-0").isr().contains(1), batch::toString);
        assertFalse(batch.elections().get("profiles-0").isr().contains(2), batch::toString);
    }

    @Slow
    @ParameterizedTest
    @CsvSource({"power-loss-before,node3,24870,1 and 2", "short-tail-before,node1,18937,2 and 3"})
    void theOtherVotersFormAQuorumWithoutADamagedOne(String capture, String node, int position, String others)
        throws IOException {
        copy(capture);
        byte[] log = Files.readAllBytes(folder.resolve(node).resolve(METADATA));
        log[position] ^= 1;
        Files.write(folder.resolve(node).resolve(METADATA), log);
        has(plan(folder, "--stopped"), "move __cluster_metadata-0 out of the log directory",
            "Make Kafka elect the most complete replica", "On nodes " + others + ": Unblock the controllers",
            "Start nodes " + others);
    }

    @Slow
    @ParameterizedTest
    @ValueSource(strings = {"gap-before-last-segment", "two-half-replicas"})
    @DisabledOnOs(OS.WINDOWS)
    void verifiedArchivesGiveTheRepairOfTheWholeDirectories(String name, @TempDir Path archives) throws Exception {
        Captures.unpack(crash(name), folder);
        collect(archives);
        assertEquals(summaries(folder), summaries(archives));
    }

    /** Real Kafka took the log directory offline for such a file. A shell does not see zeros when it reads one. */
    @Slow
    @ParameterizedTest
    @ValueSource(ints = {0, 4})
    @DisabledOnOs(OS.WINDOWS)
    void verifiedArchivesShowZerosInASmallFile(int soundBytes, @TempDir Path archives) throws Exception {
        Captures.unpack(crash("two-half-replicas"), folder);
        Path epochs = folder.resolve("node1/data/orders-0/leader-epoch-checkpoint");
        byte[] bytes = Files.readAllBytes(epochs);
        Arrays.fill(bytes, soundBytes, bytes.length, (byte) 0);
        Files.write(epochs, bytes);
        collect(archives);
        has(plan(archives, "--stopped"), "Move the damaged files away");
        assertEquals(summaries(folder), summaries(archives));
    }

    @Slow
    @Test
    @DisabledOnOs(OS.WINDOWS)
    void theScriptAndTheProgramListFoldersAlike(@TempDir Path archives) throws Exception {
        Captures.unpack(crash("two-half-replicas"), folder);
        Files.write(folder.resolve("node1/data/orders-0/leader-epoch-checkpoint"), new byte[8]);
        collect(archives);
        Files.writeString(archives.resolve("collect.sh"), Ran.run("collect").out());
        String listing = "tar -xOf %s --wildcards '*partitions.txt' | grep -Ev '^(verified|flaw|head|tail) '";
        assertEquals(0, Shell.run("sh", archives, Map.of("NODE", folder.resolve("node1").toString()),
            "sh collect.sh \"$NODE\" >script.tar && " + listing.formatted("script.tar") + " >script && "
                + listing.formatted("node1.tar") + " >program").code());
        assertEquals(Files.readString(archives.resolve("script")), Files.readString(archives.resolve("program")));
    }

    /** No page of either segment has reached the disk, although their names say where the log ended. */
    @Test
    void emptySegmentsHoldNoMessages() throws Exception {
        Captures.unpack(crash("restored-without-a-sign"), folder);
        Path log = folder.resolve("node12/data/orders-1");
        try (Stream<Path> segments = Files.list(log)) {
            for (Path segment : segments.filter(file -> file.toString().endsWith(".log")).toList()) {
                Files.write(segment, new byte[0]);
            }
        }
        Files.write(folder.resolve("node11/data/orders-1/00000000000000000183.log"), new byte[0]);
        assertEquals(List.of(11), repair(folder).batch().elections().get("orders-1").isr());
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void theArchiveOfANewDiskLiftsTheHold(@TempDir Path archives) throws Exception {
        Captures.unpack(crash("restored-without-a-sign"), folder);
        Files.move(folder.resolve("node13"), archives.resolve("lost"));
        Path disk = Files.createDirectories(archives.resolve("new/data"));
        Path settings = Files.writeString(archives.resolve("server.properties"), "node.id=13\nprocess.roles=broker\nlog.dirs="
            + disk);
        has(plan(folder, "--stopped"), "On broker 13: Copy the whole log directories, by hand or with this command, and add them "
            + "to a new audit");
        collect(folder.resolve("node13.tar"), disk, settings);
        has(plan(folder, "--stopped"), "Make Kafka elect the most complete replica", "Start controller 1 and brokers 11 and 12",
            "Start broker 13");
    }

    @Slow
    @Test
    @DisabledOnOs(OS.WINDOWS)
    void verifiedArchivesShowTheLossOfAnUncleanElection(@TempDir Path archives) throws Exception {
        Captures.unpack(Samples.all().resolve("emergencies/unclean-election.tar.xz"), folder);
        for (String node : List.of("node1", "node11", "node12", "node13")) {
            assertEquals(0, collect(archives.resolve(node + ".tar"), folder.resolve(node)));
        }
        has(plan(archives), "and 13, in any order:", "also saves the messages", "LOST",
            "committed offsets. You can still save a copy from node13");
    }

    @Test
    void theFolderOfAnEarlierTopicIsSavedAndHoldsNoBrokerBack() throws IOException {
        copy("power-loss-before");
        Files.writeString(folder.resolve("node1/data/orders-3/partition.metadata"), "version: 0\ntopic_id: " + "A".repeat(20)
            + "ZQ");
        String said = plan(folder, "--stopped");
        has(said, "On node 1: Save the folders that have an unknown topic id", "Start nodes 1, 2 and 3");
    }

    /** Kafka 3.9 logged that events-2 was truncated from 466 to 426. */
    @Slow
    @Test
    void aLossThatOnlyTextLogsShowIsTroubleForItsPartition() {
        has(Ran.run("partitions", "--topic", "events-2", crash("restarted-before-the-copy").toString()).flat(), "1 with problems",
            "offsets 426 to 465");
    }

    private void collect(Path archives) throws IOException {
        for (String node : List.of("node1", "node2", "node3")) {
            assertEquals(0, collect(archives.resolve(node + ".tar"), folder.resolve(node)));
        }
    }

    private static int collect(Path archive, Path... paths) throws IOException {
        String[] arguments = Stream.concat(Stream.of("collect"), Stream.of(paths).map(Path::toString)).toArray(String[]::new);
        try (OutputStream out = Files.newOutputStream(archive)) {
            return CommandLineTool.run(arguments, out, new PrintWriter(new StringWriter()), Terminal.NONE);
        }
    }

    /** The diagnoses about messages, and the steps. */
    private static List<String> summaries(Path capture) throws IOException {
        JsonNode answer = new ObjectMapper().readTree(Ran.run("plan", "--stopped", "--format=json", capture.toString()).out());
        List<String> lines = new ArrayList<>(answer.get("plan").findValuesAsString("text"));
        for (JsonNode diagnosis : answer.get("diagnoses")) {
            if (diagnosis.get("rules").toString().contains("\"N")) {
                lines.add(diagnosis.get("summary").asString() + diagnosis.get("cause").asString() + diagnosis.get("partitions"));
            }
        }
        // An archive names its files by their whole path on the node.
        return lines.stream().map(line -> line.replaceAll("node\\d\\.tar\\S*?(?=node\\d/)", "")).toList();
    }
}
