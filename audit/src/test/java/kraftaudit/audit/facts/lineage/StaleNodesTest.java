package kraftaudit.audit.facts.lineage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kraftaudit.audit.PackedCaptures;
import kraftaudit.audit.cli.Ran;
import kraftaudit.audit.views.logs.WrittenServerLog;
import kraftaudit.replay.WrittenCopies;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Controllers 1 and 3 were restored, and controller 2 stayed off with the lost log. Starting it halted the other two. */
class StaleNodesTest {
    private static Views views(String folders) {
        Path capture = Path.of(PackedCaptures.history("restore-starts-stale-voter"));
        return new Views(Stream.of(folders.split(" ")).map(capture::resolve).toList());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        evidence                      | plan
        evidence                      | audit
        evidence                      | plan --stopped=2
        evidence                      | audit --since 2027-01-02T19:23:00Z
        evidence                      | plan --voters 1,2,3
        evidence/host1 evidence/host3 | plan
        before now                    | plan
        before now                    | plan --stopped=2
        before now                    | plan --voters 1,2,3
        """)
    void theVoterThatWasNotSeenSinceTheRestoreIsHeld(String folders, String command) throws Exception {
        assertEquals(Set.of(), views(folders).started(command));
        assertEquals(Set.of(2), views(folders).nodesIn(command, Set.of("HOLD")));
    }

    @Test
    void itsOnlySettingsFileIsNotSaidToDifferFromAnother() {
        String capture = PackedCaptures.history("restore-starts-stale-voter");
        String said = Ran.run("audit", capture + "/before", capture + "/now").flat();
        assertTrue(said.contains("settings of controller 2 since the restore"), said);
        assertFalse(said.contains("node2/server.properties"), said);
    }

    /** The power failed at 19:22:24. The restored logs end with the backup, which says nothing about that time. */
    @Test
    void theRestoredNodesAreNotSaidToHaveDiedBeforeThePowerFailed() {
        String said = Ran.run("audit", PackedCaptures.history("restore-starts-stale-voter") + "/evidence").flat();
        List<String> bounds = Pattern.compile("was killed at or before 2027-01-02 ([0-9:]+)Z").matcher(said).results()
            .map(bound -> bound.group(1)).toList();
        assertEquals(List.of(true, true), bounds.stream().map(time -> time.compareTo("19:22:24") >= 0).toList(), said);
    }

    @Test
    void itCanStillBeRemoved() throws Exception {
        assertEquals(Set.of(), views("evidence").nodesIn("plan --voters 1,3", Set.of("HOLD")));
        assertEquals(List.of("remove-controller"), views("evidence").json("plan --voters 1,3").findValues("commands").stream()
            .flatMap(commands -> Stream.of(commands.toString().split(" "))).filter(word -> word.endsWith("-controller"))
            .filter(word -> word.startsWith("remove")).toList());
    }

    /** Controller 2 has only the past that both logs share, so its copy can be of any time. */
    @ParameterizedTest
    @CsvSource({"in=old, true", "in=now, true", "in=now notes=free:200, false"})
    void aCopyWithoutADateDoesNotShowThePresentDisk(String copy, boolean isHeld, @TempDir Path folder) throws Exception {
        WrittenCopies.write(folder, "lead 1 + kraft 1 + voters 1 2 3; mv 21; noop 6 / noop 9 / wait 100; lead 3 by 1 3; noop 40",
            "13 a in=before; 13 b in=now; 2 " + copy);
        Views views = new Views(List.of(folder));

        assertEquals(isHeld ? Set.of() : Set.of(2), views.started("plan --stopped=2"));
        assertEquals(isHeld ? Set.of(2) : Set.of(), views.nodesIn("plan --stopped=2", Set.of("HOLD")));
    }

    /** Only a text log shows that controller 3 led a lower epoch after a higher one, and its time zone is unknown. */
    @Test
    void aRestoreWithoutADateAlsoHoldsTheVoter(@TempDir Path folder) throws Exception {
        WrittenCopies.write(folder, "lead 1 + kraft 1 + voters 1 2 3; mv 21; noop 6; wait 100; lead 3 by 1 3; noop 40", "13");
        new WrittenServerLog(3).zoneless().leads("22:13:40", 5).commits("22:13:41", 20, 5)
            .raft("22:15:08", "Reading KRaft snapshot and log as part of the initialization").leads("22:15:10", 2)
            .write(folder.resolve("node3"));
        Views views = new Views(List.of(folder));

        assertEquals(Set.of(), views.started("plan --stopped=2"));
        assertEquals(Set.of(2), views.nodesIn("plan --stopped=2", Set.of("HOLD")));
    }

    @ParameterizedTest
    @CsvSource({"RESTORE, RESTORE", "WIPE, ''"})
    void theKindOfTheBreakCanBeAskedFor(String kind, String expected) throws Exception {
        Ran ran = Ran.run("incidents", "--format=csv", "--kind", kind,
            PackedCaptures.history("restore-starts-stale-voter") + "/evidence");
        assertEquals(0, ran.code(), ran.err());
        assertEquals(expected, String.join(" ", ran.csv().stream().map(row -> row.get("kind")).toList()));
    }
}
