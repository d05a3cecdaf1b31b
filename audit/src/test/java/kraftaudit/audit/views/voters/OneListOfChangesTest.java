package kraftaudit.audit.views.voters;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import kraftaudit.Inside;
import kraftaudit.KraftAudit;
import kraftaudit.audit.cli.Ran;
import kraftaudit.audit.verdict.answers.LastChange;
import kraftaudit.written.Captures;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The audit says the same about a voter change as {@code voters}. The outcomes are those that the live quorums reported. */
class OneListOfChangesTest {
    private static Path capture(String name) {
        return Captures.unpacked(Path.of("src/test", name + ".tar.xz"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        voters/changes-after-retention        | adds 5    | lost at offset 41; only the text logs show it
        voters/lost-upgrade-unnamed           | adds 4    | a later change: upgrading to a dynamic quorum, lost at offset 157
        histories/restore-only-in-check       | removes 1 | committed at offset 465, then undone
        verdicts/level-before-upgrade-unknown | removes 3 | committed; written at offset 354
        """)
    void theLastChangeTakesTheTextLogsIntoAccount(String name, String answer, String reason) throws Exception {
        try (KraftAudit copies = KraftAudit.read(capture(name))) {
            LastChange last = Inside.answers(copies).clusters().get(0).lastChange();
            assertEquals(answer, last.answer());
            assertTrue(last.reason().contains(reason), last.reason());
        }
    }

    @Test
    void theDetailsListAChangeWhoseRecordIsGone() {
        String details = Ran.run("audit", "--details", capture("voters/changes-after-retention").toString()).flat();
        assertTrue(details.contains("removed controller 1 at 2026-12-30 09:42:25Z (committed, by the text logs)"), details);
    }

    /** Controller 2 wrote the change, and was copied before it learned that controller 1 had taken over. */
    @ParameterizedTest
    @ValueSource(strings = {"audit", "audit --details", "voters", "voters --details"})
    void aCopiedChangeIsNotUndecidedOnceTextLogsShowItsLoss(String command) {
        Path copies = capture("voters/lost-addition-healed").resolve("lost-addition-healed");
        Stream<String> files = Stream.of("during/node2/data", "during/node4/data", "after/node1/logs", "after/node2/logs",
            "after/node3/logs", "after/node4/logs").map(name -> copies.resolve(name).toString());
        String text = Ran.run(Stream.concat(Stream.of(command.split(" ")), files).toArray(String[]::new)).flat();
        assertTrue(text.contains("the quorum continued without it"), text);
        for (String wrong : List.of("may not have been committed.", "4 is undecided", "The change is on", "2 took over")) {
            assertFalse(text.contains(wrong), wrong + " in " + text);
        }
    }
}
