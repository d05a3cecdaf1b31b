package kraftaudit.audit.collect;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.cli.Ran;
import kraftaudit.audit.facts.lineage.Views;
import kraftaudit.reader.collect.Collector;
import kraftaudit.reader.collect.Notice;
import kraftaudit.replay.WrittenCopies;
import kraftaudit.written.WrittenLog;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** What real collectors rule out without any text log. The written logs have a record a second, and 1 leads until second 9. */
class CollectorWitnessTest {
    private static final String DYNAMIC = "static 1 2 3; lead 1 + kraft 1 + voters 1 2 3; mv 21; noop 6";
    private static final String ELECTED = DYNAMIC + "; lead 2 epoch 2 by 2 3; noop 12";
    private static final String STATIC = "static 1 2 3; lead 1; mv 21; controller 2; broker 4 epoch 3; noop 6";
    /** The pause lasts from second 9 to second 70. */
    private static final String RESTARTED = STATIC + "; wait 60; lead 2; controller 2 process 2; noop 12";

    @TempDir
    private Path folder;
    private final Map<Integer, Collector> collectors = new HashMap<>();

    /** Stands in for Kafka's process, and holds the lock of a log directory until it is killed. */
    static final class Locker {
        private Locker() {
        }

        public static void main(String[] arguments) throws IOException {
            Path file = Path.of(arguments[0]);
            try (FileChannel lock = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                System.out.println(lock.lock().isValid());
                System.in.read();
            }
        }
    }

    @AfterEach
    void endCollectors() throws IOException {
        for (Collector collector : collectors.values()) {
            collector.close();
        }
        collectors.clear();
    }

    /** The second round finds the old leader with these further records, and in this state. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ''             | state=-1:2 | PASS
        ; noop 2       | state=-1:2 | PASS
        ; voters 1 2   | state=-1:2 | FAIL
        ''             | state=2:2  | INCOMPLETE election-at-10
        ''             | state=-1:3 | INCOMPLETE election-at-10
        ''             | state=1:1  | INCOMPLETE election-at-10
        ; noop 2       | state=1:1  | INCOMPLETE election-at-10
        """)
    void onlyALookBetweenTheEndOfATermAndTheNextLeaderCounts(String tail, String state, String verdict) throws Exception {
        round(8, DYNAMIC, "123");
        round(20, DYNAMIC + tail, "1 " + state);
        round(22, ELECTED, "123");

        assertEquals(verdict, verdict(evidence()));
    }

    @Test
    void theEndOfATermDoesNotCountWithoutItsRecords() throws Exception {
        round(8, DYNAMIC, "123");
        round(10, DYNAMIC + "; voters 1 2", "1 state=-1:2");
        round(22, ELECTED, "123");

        assertEquals("INCOMPLETE election-at-10", verdict(withoutTails()));
    }

    @Test
    void aFollowersCollectorIsNoWitness() throws Exception {
        round(8, DYNAMIC, "123");
        round(10, DYNAMIC, "23 state=-1:2");
        round(22, ELECTED, "123");

        assertEquals("INCOMPLETE election-at-10", verdict(evidence()));
    }

    @Test
    void aRedactedCopyKeepsTheWitness() throws Exception {
        round(8, DYNAMIC, "123");
        round(10, DYNAMIC, "1 state=-1:2");
        round(22, ELECTED, "123");
        Path redacted = folder.resolve("redacted");

        assertEquals(0, Ran.run("redact", evidence().toString(), "--output", redacted.toString()).code());
        assertEquals("PASS", verdict(redacted));
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aStateThatEndsBetweenTwoRoundsIsSeen() throws Exception {
        round(6, DYNAMIC, "123");
        collectors.get(1).watchElections();
        round(8, DYNAMIC, "123");
        Path state = Path.of("node1/__cluster_metadata-0/quorum-state");
        Files.move(WrittenCopies.write(folder.resolve("next"), DYNAMIC, "1 state=-1:2").resolve(state),
            folder.resolve("live").resolve(state), StandardCopyOption.ATOMIC_MOVE);
        Thread.sleep(2000);
        round(22, ELECTED, "123");

        assertEquals("PASS", verdict(evidence()));
    }

    /** A process that is still there may be frozen, and write again when it wakes up. */
    @ParameterizedTest
    @EnabledOnOs(OS.LINUX)
    @CsvSource({"true, PASS", "false, INCOMPLETE election-at-10"})
    void aTermAlsoEndsWithItsProcess(boolean isKilled, String verdict) throws Exception {
        Path lock = WrittenCopies.write(folder.resolve("live"), DYNAMIC, "1").resolve("node1/.lock");
        Process kafka = new ProcessBuilder(ProcessHandle.current().info().command().orElseThrow(), "-cp",
            System.getProperty("java.class.path"), Locker.class.getName(), lock.toString()).start();
        try {
            assertEquals("true", kafka.inputReader().readLine());
            round(8, DYNAMIC, "123");
            if (isKilled) {
                kafka.destroyForcibly().waitFor();
            }
            round(20, DYNAMIC, "1");
        } finally {
            kafka.destroyForcibly();
        }
        round(22, ELECTED, "123");

        assertEquals(verdict, verdict(evidence()));
    }

    /** The collectors of these nodes make a round at every step, except in the time that they are away. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        12  | 2  | 0  | 0  | PASS
        123 | 2  | 30 | 36 | PASS
        1   | 2  | 0  | 0  | INCOMPLETE blackout-at-10
        123 | 2  | 0  | 12 | INCOMPLETE blackout-at-10
        123 | 2  | 10 | 60 | INCOMPLETE blackout-at-10
        123 | 2  | 30 | 42 | INCOMPLETE blackout-at-10
        123 | 2  | 56 | 84 | INCOMPLETE blackout-at-10
        123 | 30 | 0  | 0  | INCOMPLETE blackout-at-10
        """)
    void aMajorityHasToWatchABlackoutWithoutInterruption(String nodes, int step, int awayFrom, int awayUntil, String verdict)
            throws Exception {
        for (int second = 8; second <= 70; second += step) {
            if (second < awayFrom || second >= awayUntil) {
                round(second, STATIC, nodes);
            } else {
                endCollectors();
            }
        }
        round(Math.max(72, awayUntil), RESTARTED, "123");

        assertEquals(verdict, verdict(evidence()));
    }

    @Test
    void aWatchDoesNotCountWithoutTheRecordsThatWereRolledBack() throws Exception {
        for (int second = 8; second <= 70; second += 6) {
            round(second, second > 10 && second < 50 ? STATIC + "; noop " + (second - 10) : STATIC, "123");
        }
        round(72, RESTARTED, "123");

        assertTrue(verdict(evidence()).startsWith("FAIL"));
        assertEquals("INCOMPLETE blackout-at-10", verdict(withoutTails()));
    }

    /** Gives the nodes a log, as {@link WrittenCopies} describes it, and lets their collectors make a round. */
    private void round(int second, String log, String copies) throws Exception {
        Path live = WrittenCopies.write(folder.resolve("live"), log, copies);
        for (int node : copies.split(" ")[0].chars().map(Character::getNumericValue).toArray()) {
            if (!collectors.containsKey(node)) {
                collectors.put(node, new Collector(evidence().resolve("host" + node), List.of(live.resolve("node" + node)),
                    Optional.empty(), Optional.of(0L)));
            }
            assertEquals(List.of(), collectors.get(node).follow(Instant.ofEpochMilli(WrittenLog.START).plusSeconds(second))
                .stream().filter(notice -> notice.kind() != Notice.Kind.EVENT).toList());
        }
    }

    private Path evidence() {
        return folder.resolve("evidence");
    }

    /** The growing copies alone, so that no journal shows what is missing. */
    private Path[] withoutTails() throws IOException {
        try (Stream<Path> files = Files.walk(evidence())) {
            return files.filter(file -> file.getFileName().toString().endsWith("Z")).sorted().toArray(Path[]::new);
        }
    }

    /** With the ids of the moments that have no witness. */
    private static String verdict(Path... copies) throws Exception {
        JsonNode check = new Views(List.of(copies)).json("check");
        String ids = Pattern.compile("(election|blackout)-at-\\d+").matcher(check.findValuesAsString("evidence").toString())
            .results().map(MatchResult::group).collect(Collectors.joining(" "));
        return (check.path("verdict").asString() + " " + ids).strip();
    }
}
