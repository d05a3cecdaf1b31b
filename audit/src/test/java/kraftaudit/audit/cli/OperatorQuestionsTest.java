package kraftaudit.audit.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import kraftaudit.written.Samples;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Questions that an operator asked, where the answer could be taken for the opposite of the truth. */
class OperatorQuestionsTest {
    private static final String LOST = Samples.folder("lost-voter-change").toString();
    private static final String TROUBLE = Samples.folder("night-of-trouble").toString();

    /** The set with 4 was only written; the other copies show that it was lost. */
    @Test
    void votersThatWereOnlyWrittenComeWithTheLastKnownOnes() {
        String answer = Ran.run("voters", "--at", "end", LOST + "/node1").flat();
        assertTrue(answer.matches(".*Latest committed voters: 1, 2, 3 \\(as of [^)]*last known; a change to 1, 2, 3, 4.*"),
            answer);
        assertTrue(answer.startsWith("Committed voters at high watermark 58: 1, 2, 3, 4 (undecided)"), answer);
    }

    @Test
    void timesBehindTheLogAreNotAnsweredInSilence() {
        for (String command : new String[] {"voters", "describe"}) {
            assertTrue(Ran.run(command, "--at", "2027-01-01", LOST).err().contains("The log ends at 2026-11-29"), command);
        }
    }

    /** Three partitions of {@code about.md} were given to replicas that were not in sync. */
    @Test
    void uncleanLeadersComeFirst() {
        Ran ran = Ran.run("changes", "--outages", TROUBLE);
        assertTrue(ran.flat().contains("got an unclean leader (`partitions` counts the lost messages): metrics-0."), ran.out());
        assertTrue(ran.flat().contains("ended: got an unclean leader, 13"), ran.out());
    }

    /** {@code --until 09:08} takes in the minute, as {@code --at 09:08} does. */
    @Test
    void oneMinuteIsTheSamePeriodHoweverItIsGiven() {
        Ran at = Ran.run("changes", "--at", "09:08", "--format", "csv", TROUBLE);
        assertTrue(at.lines().size() > 5, at.out());
        assertEquals(at.out(), Ran.run("changes", "--since", "09:08", "--until", "09:08", "--format", "csv", TROUBLE).out());
        assertTrue(Ran.run("changes", "--at", "09:08", TROUBLE).lines().get(0).contains("from 2026-12-17 09:08:00Z"));
    }

    @Test
    void anEmptyStateSaysWhatThatMeans() {
        assertTrue(Ran.run("state", "--kind", "acl", "--name", "metrics", TROUBLE).flat()
            .contains("allow.everyone.if.no.acl.found"));
        assertTrue(Ran.run("state", "--name", "ordrs", TROUBLE).flat().contains("no topic 'ordrs'; did you mean orders?"));
    }

    /** Two clusters with one id: a finding about the whole capture decides what its rows say. */
    @Test
    void theSummaryOfManyCapturesDoesNotContradictItself(@TempDir Path folder) throws IOException {
        for (String sample : new String[] {"later-batch", "at-format"}) {
            Path from = Samples.folder("made/" + sample);
            try (Stream<Path> files = Files.walk(from)) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    Path to = folder.resolve("capture").resolve(sample).resolve(from.relativize(file).toString());
                    Files.createDirectories(to.getParent());
                    Files.copy(file, to);
                }
            }
        }
        String summary = Ran.run("audit", "--each", folder.toString()).flat();
        assertTrue(summary.contains("2 clusters: 2 VIOLATION"), summary);
        assertFalse(summary.contains("No problem found"), summary);
    }

    @Test
    void aPlaceThatIsNotThereIsNamedAsItWasGiven() {
        assertEquals("kraft-audit: offset=999: nothing is there\n", Ran.run("dump", LOST, "999").err());
    }

    @Test
    void wordsOfReportsAreExplained() {
        for (String word : new String[] {"fenced", "dead branch", "main branch", "zero checkpoint", "in other sets", "exposed",
            "diverge", "silences", "lane", "truncates"}) {
            assertEquals(0, Ran.run("explain", word).code(), word);
        }
        assertTrue(Ran.run("explain", "committed").flat().startsWith("A metadata record is committed once"));
    }

    @Test
    void anUnusedHighWatermarkIsNamedOnTheFirstScreen() {
        assertTrue(Ran.run("audit", "--details", LOST).flat().contains("in epoch 3, add --high-watermark 70@3"));
        assertTrue(Ran.run("audit", "--high-watermark", "9999", LOST).flat()
            .contains("--high-watermark 9999 was not used: no copy holds record 9998"));
        assertTrue(Ran.run("audit", "--high-watermark", "70@1", LOST).flat()
            .contains("--high-watermark 70@1 was not used: record 69 is of epoch "));
        assertFalse(Ran.run("audit", "--high-watermark", "70", LOST).flat().contains("was not used"));
    }
}
