package kraftaudit.audit.facts.lineage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.PackedCaptures;
import kraftaudit.audit.cli.Ran;
import kraftaudit.replay.WrittenCopies;
import kraftaudit.written.Captures;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Copies from real clusters while some node still had the other log, alone and with earlier copies. See each truth.md. */
class UnfinishedBreaksTest {
    private static final String RESTORE = "restore-before-start";
    private static final String STANDALONE = "standalone-beside-earlier";
    private static final String QUIET = "restore-in-quiet-epoch";
    private static final String RECOVERED = "wipe-then-recovery";
    private static final String FOLLOWS = "wipe-broker-follows";

    static Ran run(String command, String capture, String folders) {
        return Ran.run(Stream.concat(Stream.of(command.split(" ")),
            Stream.of(folders.split(" ")).map(folder -> folder.contains("/") ? folder : capture + "/" + folder)
                .map(PackedCaptures::history)).toArray(String[]::new));
    }

    static List<String> steps(Ran audit) throws Exception {
        return audit.json().path("plan").valueStream().map(step -> step.path("action").asString() + " " + step.path("nodes"))
            .toList();
    }

    static void assertSays(String expected, Ran ran) {
        assertTrue(ran.flat().contains(expected), ran.out());
    }

    @Slow
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        audit --stopped | restored spare
        audit --stopped | restored spare collected-before
        audit           | before archived
        audit           | collected-before archived
        audit           | collected-restored
        """)
    void restoredDisksAreNotStarted(String command, String folders) throws Exception {
        assertSays("ACT NOW", run(command, RESTORE, folders));
        List<String> steps = steps(run(command + " --format json", RESTORE, folders));
        assertTrue(steps.get(0).startsWith("HOLD") && steps.stream().noneMatch(one -> one.startsWith("START")), steps::toString);
    }

    @Test
    void aFailedElectionAfterARestoreDoesNotFailTheTimeBeforeIt() {
        assertSays("PASS Every control", run("check --until 06:41:30", RESTORE, "collected-after"));
    }

    /** The voters were 1, 2 and 4 then. */
    @ParameterizedTest
    @ValueSource(strings = {"voters", "describe"})
    void anUndoneTimeHasNoProvenVoters(String command) {
        Ran ran = run(command + " --at 06:41:20", RESTORE, "after");
        assertSays("a part of the log that a restore undid", ran);
        assertFalse(ran.out().contains("proven"), ran.out());
    }

    @Test
    void checkSaysThatAHighWatermarkOccurredTwice() {
        assertTrue(run("check --at 78", RESTORE, "collected-after").err().contains("High watermark 78 occurred twice"));
    }

    @Slow
    @ParameterizedTest
    @ValueSource(strings = {"before during", "during collected"})
    void anEarlierCopyDoesNotChangeTheRepairOfAStandaloneController(String folders) throws Exception {
        assertSays("Controller 3 was formatted with --standalone", run("audit", STANDALONE, folders));
        assertEquals(steps(run("audit --format json", STANDALONE, "during")),
            steps(run("audit --format json", STANDALONE, folders)));
    }

    /** The collected folder shows that both disks were in one machine. The plan then also checks that this one has caught up. */
    @Test
    void aSingleEarlierCopyIsNoSecondMachine() throws Exception {
        List<String> repair = steps(run("audit --format json", STANDALONE, "during"));
        List<String> all = steps(run("audit --format json", STANDALONE, "during collected " + STANDALONE + "/before/node3"));
        assertEquals(0, Collections.indexOfSubList(all, repair), all::toString);
    }

    @Test
    void aSecondLogFailsOnlyTheTimeSinceItBegan() {
        assertTrue(run("check --until 06:47:18", STANDALONE, "collected").out().startsWith("PASS"));
        assertTrue(run("check --until 06:55:00", FOLLOWS, "before stopped").out().startsWith("PASS"));
        assertTrue(run("check --since 06:55:20", FOLLOWS, "before stopped").out().startsWith("FAIL"));
        assertTrue(run("check --since 06:48:00", STANDALONE, "collected").out().startsWith("FAIL"));
    }

    @Test
    void aHaltIsNotDatedAtTheNextStart() {
        Ran incidents = run("incidents", "standalone-repaired", "repaired");
        assertSays("node 3 halted at 2027-01-02 06:47:36Z", incidents);
        assertSays("Cause At 06:47:3", incidents);
    }

    @Slow
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        wipe-broker-halts   | after
        wipe-broker-halts   | before after
        wipe-broker-follows | stopped
        wipe-broker-follows | before stopped
        """)
    void aWipeIsOneEventWhileABrokerHasTheOldLog(String capture, String folders) throws Exception {
        for (String command : List.of("audit", "voters", "describe", "incidents", "check")) {
            String said = run(command, capture, folders).flat();
            assertTrue(said.contains("wipe"), said);
            assertFalse(said.matches(".*(split|SPLIT|for certain|Two unrelated).*"), said);
        }
        assertFalse(run("timeline --format csv", capture, folders).flat().matches(".*(quorum split|\\(split\\)).*"));
        assertEquals(1, run("audit --format json", capture, folders).json().path("diagnoses").valueStream()
            .filter(one -> one.path("summary").asString().contains("wiped")).count());
    }

    @ParameterizedTest
    @ValueSource(strings = {"following", "before following"})
    void theNewLogIsThePresentButNotTheOneToRecoverFrom(String folders) throws Exception {
        assertSays("Recover from the OLD log, not this one", run("audit", FOLLOWS, folders));
        assertEquals(List.of("_IQSWRdlQCmMk5FuIUBHAw"), run("describe --format csv", FOLLOWS, folders).csv().stream()
            .filter(row -> row.get("role").equalsIgnoreCase("leader")).map(row -> row.get("directory_id")).toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"before restored", "restored", "collected"})
    void nothingIsStartedThatWouldLoseWhatOnlyABrokerHas(String folders) throws Exception {
        List<String> steps = steps(run("audit --format json", QUIET, folders));
        assertTrue(steps.get(0).startsWith("HOLD") && steps.stream().noneMatch(one -> one.startsWith("START")), steps::toString);
    }

    @Slow
    @ParameterizedTest
    @CsvSource({"audit, after", "check, after", "audit, before after"})
    void theTopicsThatARestoreLostDoNotMakeItAWipe(String command, String folders) {
        Ran ran = run(command, QUIET, folders);
        assertSays("log went back", ran);
        assertFalse(ran.flat().matches(".*(wiped|formatted again).*"), ran.out());
    }

    @Slow
    @ParameterizedTest
    @CsvSource({"node8, wiped", "node8@wiped, before wiped", "node8, wiped collected", "node1@before/node1/data, before wiped"})
    void aRecoveryExpectsTheDisksAsTheWipeLeftThem(String source, String folders, @TempDir Path output) throws Exception {
        Path plan = output.resolve("plan");
        Ran ran = run("recover --voters 1,2,3 --accept-loss --from=" + source + " --output " + plan, RECOVERED, folders);
        assertEquals(0, ran.code(), ran.err());
        String text = Files.readString(plan.resolve("PLAN.md"));
        assertTrue(text.contains("STOP THE CONTROLLERS NOW") && !text.contains("expects a new, empty"), text);
        assertEquals(directoryId(Path.of(PackedCaptures.history(RECOVERED + "/wiped/node1/data"))),
            directoryId(plan.resolve("node1")));
    }

    @Test
    void restoredDisksNeedARecoveryToKeepWhatTheBrokerHas() {
        Ran ran = run("recover --from=node9 --voters 1,2,3 --plan", QUIET, "restored");
        assertSays("They start from the log of node9", ran);
        assertFalse(ran.out().contains("NEEDS NO RECOVERY"), ran.out());
    }

    @Test
    void aRecoveryExpectsTheRestoredDisksAndNotTheLongerOnesBeforeThem(@TempDir Path output) throws IOException {
        run("recover --from=node9@restored --voters 1,2,3 --output " + output.resolve("plan"), QUIET, "before restored");
        String segment = "00000000000000000000.log";
        Path log = Path.of(PackedCaptures.history(QUIET + "/restored/node1/data/__cluster_metadata-0"));
        String script = Files.readString(output.resolve("plan/fix.sh"));
        assertTrue(script.contains("must_have_segments " + segment + ":" + Files.size(log.resolve(segment))), script);
    }

    private static String directoryId(Path disk) throws IOException {
        return Files.readAllLines(disk.resolve("meta.properties")).stream().filter(line -> line.startsWith("directory.id"))
            .findFirst().orElseThrow();
    }

    @Slow
    @ParameterizedTest
    @ValueSource(strings = {"wiped wipe-recovered/recovered", "before wiped collected wipe-recovered/recovered"})
    void theLogOfAWipeIsOverAfterTheRecovery(String folders) {
        assertSays("LeaderId: 1 LeaderEpoch: 1002", run("describe", RECOVERED, folders));
        assertTrue(run("audit", RECOVERED, folders).out().startsWith("OVER"));
        assertTrue(run("check --since 07:24:45", RECOVERED, folders).out().startsWith("PASS"));
    }

    @Slow
    @ParameterizedTest
    @ValueSource(strings = {"wipe-recovered/recovered", "before wiped collected wipe-recovered/recovered"})
    void aWipeIsStillAWipeAfterTheRecovery(String folders) throws Exception {
        assertEquals(List.of("WIPE"), run("voters --table --format json", RECOVERED, folders).json().findPath("breaks")
            .findValuesAsString("kind"));
        assertSays("After a wipe at 2027-01-02 07:21:36Z, controllers 1, 2 and 3", run("incidents", RECOVERED, folders));
    }

    /** Both brokers halted when they met the new quorum, each with another exception. That quorum had a leader. */
    @Slow
    @Test
    void theHaltsAfterAWipeArePartOfIt() {
        Ran audit = run("audit", "wipe-recovered", "recovered");
        assertTrue(audit.flat().startsWith("OVER After a wipe"), audit.out());
        assertFalse(audit.flat().contains("On broker"), audit.out());
        Ran incidents = run("incidents", "wipe-recovered", "recovered");
        assertSays("1 incident.", incidents);
        assertSays("nodes 8 and 9 halted", incidents);
        assertFalse(run("incidents --format csv", "wipe-recovered", "recovered").flat().contains("no working leader"));
    }

    @ParameterizedTest
    @CsvSource({"a, b", "b, a"})
    void aPlainCopyOfTheSameStateDoesNotHideThatNodesAreDown(String archived, String plain, @TempDir Path folder) {
        WrittenCopies.write(folder, "lead 1 + kraft 1 + voters 1 2 3; mv 21; noop 6",
            "123 notes=free:200 in=" + archived + "; 123 in=" + plain);
        assertSays("Controllers 1, 2 and 3 down", Ran.run("audit", folder.toString()));
    }

    /** Controllers 2 and 3 refused to truncate their logs below their high watermark. */
    @Test
    void aNodeThatHaltedToKeepItsLogIsNotStarted() throws Exception {
        Path capture = Captures.unpacked(Path.of("src/test/verdicts/alone-series.tar.xz"));
        assertEquals(List.of("HOLD [2,3]", "CHECK [2,3]"), steps(Ran.run("audit", "--format=json", capture.toString())));
    }

    /** Controllers 1 and 2 split off, and 2 has rejoined the others since. */
    @Test
    void aControllerThatHasRejoinedIsNotStopped(@TempDir Path folder) throws Exception {
        WrittenCopies.write(folder, "static 1 2 3 4 5; lead 3; mv 21; noop 8 / static 1 2; lead 1; noop 5 / "
            + "lead 4 epoch 5 by 3 4 5; noop 30", "12 a in=day1; 1 a in=day2; 2345 b in=day2");
        assertEquals(List.of("STOP [1]"), steps(Ran.run("audit", "--format=json", folder.toString())).stream()
            .filter(step -> step.startsWith("STOP")).toList());
    }

    /** The archive of controller 1 has only the common past, so it does not show that the node has kept the earlier log. */
    @Test
    void anArchiveOfTheBackupDoesNotTurnARestoreIntoASplit() {
        assertSays("RESTORED", run("voters", RESTORE, Stream.of("after/node2", "after/node3", "before/node1", "archived",
            "collected-before").map(copy -> RESTORE + "/" + copy).collect(Collectors.joining(" "))));
    }

    /** No election or snapshot falls into the undone time. The leader logged its high watermark when it was stopped. */
    @Slow
    @ParameterizedTest
    @ValueSource(strings = {"after", "before after"})
    void theChangesThatOnlyABrokerHasKeptWereCommitted(String folders) {
        Ran incidents = run("incidents", QUIET, folders);
        assertSays("with these committed changes: topic undone created; ACL added", incidents);
        assertFalse(incidents.flat().contains("never committed"), incidents.out());
        assertSays("LeaderId: 3 LeaderEpoch: 3", run("describe", QUIET, folders));
    }

    @Slow
    @Test
    void aCaseFolderHasTheSameIncidentsAsTheCommand(@TempDir Path output) throws IOException {
        run("audit --output " + output.resolve("case"), RESTORE, "before after");
        assertEquals(run("incidents --format csv", RESTORE, "before after").out().replace("\uFEFF", "").lines().toList(),
            Files.readString(output.resolve("case/incidents.csv")).replace("\uFEFF", "").lines().toList());
    }

    /** Observer 5 has followed, and observer 6 still has the first log. */
    @Test
    void theLogAfterTwoWipesIsThePresent(@TempDir Path folder) {
        String setup = "lead 1 + kraft 1 + voters 1 2 3; mv 21; noop 6";
        WrittenCopies.write(folder, "/ " + setup + " / wait 100; " + setup + " / wait 200; " + setup,
            "1235 a in=day1; 123 b in=day2; 1235 c in=day3; 6 a in=day3");
        assertSays("this is the log since the wipe", Ran.run("voters", folder.toString()));
        assertSays("LeaderId: 1", Ran.run("describe", folder.toString()));
    }

    /** Plain copies have no date, so these controllers were either restored or copied at an earlier shutdown. */
    @Test
    void controllersThatMayBeHealthyAreNotStopped(@TempDir Path folder) throws Exception {
        WrittenCopies.write(folder, "lead 1 + kraft 1 + voters 1 2 3; mv 21; noop 6 / wait 100; lead 2; noop 9", "5 a; 123");
        List<String> steps = steps(Ran.run("audit", "--stopped", "--format=json", folder.toString()));
        assertTrue(steps.get(0).startsWith("HOLD"), steps::toString);
        assertTrue(steps.stream().noneMatch(one -> one.startsWith("STOP") || one.startsWith("START")), steps::toString);
    }

    /** The observer has an election from second 110. */
    @ParameterizedTest
    @CsvSource({"50, false", "200, true"})
    void controllersThatWereCopiedAtAnEarlierShutdownHaveLostNothing(int copied, boolean isLost, @TempDir Path folder) {
        WrittenCopies.write(folder, "lead 1 + kraft 1 + voters 1 2 3; mv 21; noop 6 / wait 100; lead 2; noop 9",
            "5 a notes=free:200; 123 notes=free:" + copied);
        Ran ran = Ran.run("audit", "--stopped", folder.toString());
        assertEquals(isLost, ran.flat().matches(".*(have lost metadata|went back to|records are missing|F14).*"), ran.out());
    }

    /** The text logs go on to the replacement of controller 3, which the restored disks lack. */
    @Slow
    @Test
    void theVotersOfRestoredDisksAreNotGivenAsTheLastWord() {
        assertSays("out of date, because a text log shows a later change", run("voters", RESTORE, "restored"));
        assertSays("UNCERTAIN The text logs show a voter change after the end", run("audit", RESTORE, "restored"));
        assertSays("a clone with the same addresses", run("audit", RESTORE, "before after"));
    }
}
