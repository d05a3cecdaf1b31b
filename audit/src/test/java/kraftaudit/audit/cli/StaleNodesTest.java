package kraftaudit.audit.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Controllers 1 and 3 were restored, and controller 2 stayed off with the lost log. Starting it halted the other two. */
class StaleNodesTest {
    private static Views views(String folders) {
        Path capture = Path.of(CollectedBesideDisksTest.history("restore-starts-stale-voter"));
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
    void itCanStillBeRemoved() throws Exception {
        assertEquals(Set.of(), views("evidence").nodesIn("plan --voters 1,3", Set.of("HOLD")));
        assertEquals(List.of("remove-controller"), views("evidence").json("plan --voters 1,3").findValues("commands").stream()
            .flatMap(commands -> Stream.of(commands.toString().split(" "))).filter(word -> word.endsWith("-controller"))
            .filter(word -> word.startsWith("remove")).toList());
    }
}
