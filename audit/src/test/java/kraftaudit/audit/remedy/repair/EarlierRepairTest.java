package kraftaudit.audit.remedy.repair;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import kraftaudit.audit.PlanStep;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.cli.InProcess;
import kraftaudit.audit.remedy.Action.Type;
import kraftaudit.audit.verdict.diagnosis.Diagnosis;
import kraftaudit.replay.plan.crash.RepairBatch;
import kraftaudit.replay.plan.crash.Step;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Real clusters on which the repair of an earlier release went wrong. */
class EarlierRepairTest {
    @TempDir
    private Path folder;

    /** Kafka 4.1.0 left six partitions offline for good when their new ISR had two fenced brokers. */
    @Slow
    @Test
    void aFencedBrokerIsAloneInTheNewIsr() throws Exception {
        RepairBatch batch = Planned.stopped(Planned.unpack("offline-after-repair-4.1.0", folder).resolve("copies-1")).batch();
        assertEquals(Set.of(1), batch.elections().values().stream().map(election -> election.isr().size())
            .collect(Collectors.toSet()));
    }

    @Slow
    @Test
    void nodesThatKeptUncommittedRecordsFetchTheLogAgainFromCuredControllers() throws Exception {
        Planned planned = Planned.of(Planned.unpack("repair-hides-divergence", folder).resolve("after"));
        assertEquals(List.of(3, 7), planned.first().nodes());
        assertEquals(List.of(new Step.RestoreEpochs(8), new Step.RestoreEpochs(9)), planned.effects(Step.RestoreEpochs.class));
        assertEquals(List.of(3, 7), planned.nodes(Type.REFETCH_METADATA));
        assertEquals(List.of(), planned.nodes(Type.START));
        assertTrue(planned.triage().plan().stream().filter(step -> step.action().equals(Type.REFETCH_METADATA.name()))
            .flatMap(step -> step.commands().stream()).anyMatch(command -> command.endsWith("--stopped=3,7")));
    }

    @Slow
    @Test
    void anOvertakenRepairIsOneDiagnosis() throws Exception {
        Planned planned = Planned.stopped(Planned.unpack("loss-before-unclean-election", folder).resolve("copies"));
        assertEquals(List.of(Urgency.ACT_NOW), planned.triage().diagnoses().stream()
            .filter(diagnosis -> diagnosis.findings().stream().anyMatch(finding -> finding.ruleId().equals("R02")))
            .map(Diagnosis::urgency).toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"java.lang.NumberFormatException: For input string: \"0-REPAIR-IN-PROGRESS\"",
        "org.apache.kafka.common.KafkaException: Found directory /data/REPAIR-IN-PROGRESS.x5f, 'REPAIR-IN-PROGRESS.x5f' is not "
            + "in the form of topic-partition"})
    void aStartThatTheBlockRefusedIsKnown(String exception) throws Exception {
        Path log = Files.writeString(folder.resolve("server.log"), "[2026-12-29 07:37:34,880] ERROR Exiting Kafka due to fatal "
            + "exception during startup. (kafka.Kafka$)\n" + exception + "\n");
        PrintWriter nowhere = new PrintWriter(new StringWriter());
        StringWriter said = new StringWriter();
        InProcess.run(new String[] {"logs", "--format=json", log.toString()}, new PrintWriter(said), nowhere);
        assertTrue(said.toString().contains("BLOCKED_BY_REPAIR"), said::toString);
    }

    /** Without the former leader, no file shows what the election cost. */
    @Test
    void nobodyVouchesForMessagesThatAnUncleanElectionMayHaveCost() throws Exception {
        Path copies = Planned.unpack("loss-before-unclean-election", folder).resolve("copies");
        Files.move(copies.resolve("node2"), folder.resolve("node2"));
        StringWriter said = new StringWriter();
        InProcess.run(new String[] {"audit", "--details", copies.toString()}, new PrintWriter(said), new PrintWriter(said));
        assertTrue(Pattern.compile("(?i)N12 +undecided").matcher(said.toString()).find(), said::toString);
    }

    /** Broker 1 fetched the whole log, so Kafka itself wrote its file of epochs. */
    @Slow
    @Test
    void aControllerWithoutItsOlderEpochsIsAtRiskUntilItHasThemBack() throws Exception {
        Path after = Planned.unpack("repair-hides-divergence", folder).resolve("after");
        Files.move(after.resolve("node3"), folder.resolve("node3"));
        Files.move(after.resolve("node7"), folder.resolve("node7"));
        assertEquals(2, Planned.of(after).effects(Step.RestoreEpochs.class).size());
        String epochs = "data/__cluster_metadata-0/leader-epoch-checkpoint";
        assertTrue(Planned.of(after).triage().script().orElseThrow().contains(Files.readAllLines(after.resolve("node1/" + epochs))
            .stream().skip(2).limit(7).collect(Collectors.joining("' '"))));
        Files.copy(after.resolve("node1/" + epochs), after.resolve("node8/" + epochs), StandardCopyOption.REPLACE_EXISTING);
        assertEquals(List.of(new Step.RestoreEpochs(9)), Planned.of(after).effects(Step.RestoreEpochs.class));
    }

    /** These six partitions had no leader, no ISR, no ELR, and -1 as their last known leader. */
    @Slow
    @Test
    void partitionsThatNoBrokerMayLeadGetTheRepairOnceTheControllerIsStopped() throws Exception {
        Path after = Planned.unpack("offline-after-repair-4.1.0", folder).resolve("after");
        Planned running = Planned.of(after);
        assertEquals(6, running.first().partitions().size());
        assertEquals(List.of(7), running.nodes(Type.STOP));
        assertTrue(Planned.stopped(after).batch().elections().keySet().containsAll(running.first().partitions()));
    }

    @Slow
    @ParameterizedTest
    @CsvSource({"steps-node-by-node,1", "block-never-lifted,1", "repair-overtaken,7"})
    void whatTheQuorumWentOnWithoutIsTakenOutBeforeTheStart(String capture, int node) throws Exception {
        Planned planned = Planned.of(Planned.unpack(capture, folder).resolve("second"));
        assertEquals(List.of(new Step.Block(node), new Step.TakeOut(node), new Step.Release(node), new Step.Start(node)),
            planned.effects(Step.class).stream().filter(step -> step.node() == node && !(step instanceof Step.Save)).toList());
        assertTrue(planned.triage().diagnoses().stream().flatMap(diagnosis -> diagnosis.findings().stream())
            .noneMatch(finding -> finding.ruleId().equals("R06")), "no committed metadata was lost");
    }

    /** Kafka elected brokers that had lost these messages, and node 1 has some of them only behind holes. */
    @Test
    void messagesOfAnOvertakenNodeAreSavedAndALaterCopyOfItCountsAsTheNewer() throws Exception {
        Planned.unpack("overtaken-with-holes", folder);
        assertEquals(List.of("clicks-2", "orders-1", "orders-2"), Planned.of(folder.resolve("second")).effects(Step.Save.class)
            .stream().map(Step.Save::partition).sorted().toList());
        assertEquals(List.of(), Planned.of(folder).effects(Step.TakeOut.class));
    }

    /** The quorum committed other records from offset 107 on. */
    @Slow
    @Test
    @DisabledOnOs(OS.WINDOWS)
    void takingTheRepairOutLeavesTheLogThatTheQuorumContinued() throws Exception {
        Path copies = Planned.unpack("repair-overtaken", folder).resolve("second");
        assertFalse(follow(copies, copies, List.of(7)).contains("STOPPED"));
        Path log = Path.of("data/__cluster_metadata-0/00000000000000000000.log");
        Path own = copies.resolve("node7").resolve(log);
        assertEquals(Files.size(own), Files.mismatch(own, copies.resolve("node9").resolve(log)));
        assertEquals(List.of(), Planned.of(copies).effects(Step.Block.class));
    }

    /** Started after the first plan's all-clear, this cluster lost 298 acknowledged messages. */
    @Slow
    @Test
    @DisabledOnOs(OS.WINDOWS)
    void aPlanIsSpentOnceKafkaHasRunOnIt() throws Exception {
        Planned.unpack("old-plan-says-complete", folder);
        String said = follow(folder.resolve("crash"), folder.resolve("crash-2"), List.of(1, 2, 3));
        assertTrue(said.contains("the plan no longer applies") && !said.contains("The repair is complete"), said);
    }

    @Test
    void aHighWatermarkFromBeforeAnUncleanElectionProvesALoss() throws Exception {
        Path copies = Planned.unpack("loss-before-unclean-election", folder).resolve("copies");
        PrintWriter nowhere = new PrintWriter(new StringWriter());
        InProcess.run(new String[] {"plan", "--stopped", "-o", folder + "/fix", copies.toString()}, nowhere, nowhere);
        assertEquals(List.of("pay-1,LOST,,40,46"), Files.readAllLines(folder.resolve("fix/offsets.csv")).stream()
            .filter(row -> row.contains("pay-1,LOST")).map(row -> row.substring(row.indexOf("pay-1"))).toList());
    }

    @Test
    void aHighWatermarkOfTheNewLeaderProvesNoLossOnTheOldBranch() throws Exception {
        Planned planned = Planned.stopped(Planned.unpack("second-crash-after-unclean-election", folder));
        assertEquals(List.of("orders-1"),
            planned.with(Urgency.LOST).stream().flatMap(lost -> lost.partitions().stream()).toList());
    }

    @Slow
    @Test
    void plansForTheSameMetadataLogsHaveFoldersOfTheirOwn() throws Exception {
        Path copies = Planned.unpack("loss-before-unclean-election", folder).resolve("copies");
        List<String> names = new ArrayList<>(List.of(folderOf(Planned.of(copies)), folderOf(Planned.stopped(copies))));
        assertEquals(names.get(1), folderOf(Planned.stopped(copies)));
        Files.move(copies.resolve("node2/data/pay-0"), folder.resolve("pay-0"));
        names.add(folderOf(Planned.stopped(copies)));
        Files.write(copies.resolve("node2/data/pay-1/00000000000000000000.log"), new byte[0]);
        names.add(folderOf(Planned.stopped(copies)));
        assertEquals(names.size(), Set.copyOf(names).size(), names::toString);
    }

    @Test
    void aPlanBesideAnEarlierOneNamesAnotherFolderAlthoughTheCopiesShowNoRepair() throws Exception {
        Path copies = Planned.unpack("swap-file", folder.resolve("copies"));
        PrintWriter nowhere = new PrintWriter(new StringWriter());
        List<String> called = new ArrayList<>();
        for (String name : List.of("fix", "second")) {
            String[] arguments = {"plan", "--stopped", "-o", folder + "/" + name, copies.toString()};
            InProcess.run(arguments, nowhere, nowhere);
            Pattern.compile("sh (\\S+)/fix\\.sh").matcher(Files.readString(folder.resolve(name + "/PLAN.md"))).results()
                .map(found -> found.group(1)).distinct().forEach(called::add);
        }
        assertTrue(String.join(" ", called).matches("fix fix-[0-9a-f]{8}"), called::toString);
    }

    private static String folderOf(Planned planned) {
        return planned.triage().plan().stream().flatMap(step -> step.commands().stream())
            .flatMap(command -> Pattern.compile("fix-\\w+").matcher(command).results()).findFirst().orElseThrow().group();
    }

    /** Runs the script of the plan for some copies on nodes, and returns what it prints. */
    private String follow(Path copies, Path machines, List<Integer> nodes) throws Exception {
        PrintWriter nowhere = new PrintWriter(new StringWriter());
        InProcess.run(new String[] {"plan", "-o", folder + "/fix", copies.toString()}, nowhere, nowhere);
        StringBuilder shell = new StringBuilder();
        for (PlanStep step : Planned.of(copies).triage().plan()) {
            for (String command : step.commands().stream().filter(line -> line.contains("verified.txt")).toList()) {
                nodes.forEach(node -> shell.append("DATA=" + machines + "/node" + node + "/data "
                    + command.replace("/path/outside/log-dirs", folder + "/old").replaceFirst("fix-\\w+/", "fix/") + "\n"));
            }
        }
        Process process = new ProcessBuilder("sh", "-c", shell.toString()).directory(folder.toFile()).redirectErrorStream(true)
            .start();
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
}
