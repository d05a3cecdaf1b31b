package kraftaudit.audit.verdict.compliance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.cli.Ran;
import kraftaudit.audit.facts.lineage.Views;
import kraftaudit.audit.views.logs.WrittenServerLog;
import kraftaudit.replay.WrittenCopies;
import kraftaudit.written.Captures;
import kraftaudit.written.Checkpoints;
import kraftaudit.written.DataValues;
import kraftaudit.written.Samples;
import kraftaudit.written.WrittenLog;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** A PASS needs a witness for each election and each blackout. The written logs begin at 22:13:20, with a record a second. */
class WitnessesTest {
    private static final String STATIC = "static 1 2 3; lead 1; mv 21; controller 2; broker 4 epoch 3; "
        + "unfence 4 epoch 3; noop 5; ";
    /** The next record has offset 10, and the time 22:13:30. */
    private static final String DYNAMIC = "static 1 2 3; lead 1 + kraft 1 + voters 1 2 3; mv 21; noop 6; ";
    private static final String STATEMENT = "unwitnessed=ticket 812";

    @TempDir
    private Path folder;

    /** The ids of the moments that keep the copies from passing. */
    private static String unwitnessed(Path copies, String options) throws Exception {
        JsonNode check = new Views(List.of(copies)).json(("check " + options).strip());
        String ids = Pattern.compile("(election|blackout)-at-\\d+").matcher(check.findValuesAsString("evidence").toString())
            .results().map(MatchResult::group).collect(Collectors.joining(" "));
        assertEquals(ids.isEmpty() ? "PASS" : "INCOMPLETE", check.path("verdict").asString(),
            () -> check.findValuesAsString("summary").get(0));
        return ids;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        wait 600; lead 2; controller 2 process 2; noop 40 | 123  | ''               | blackout-at-10
        wait 600; lead 2; controller 2 process 2; noop 40 | 123  | --since 22:23:35 | ''
        wait 600; lead 2; controller 2 process 2; noop 40 | 123  | --until 22:13:27 | ''
        wait 600; lead 2; controller 2 process 2; noop 3; wait 60; lead 3; noop 3 | 123 | '' | blackout-at-10 blackout-at-15
        wait 600; lead 2; noop 40                         | 123  | ''               | blackout-at-10
        wait 8; lead 2; controller 2 process 2; noop 40   | 123  | ''               | ''
        wait 9; lead 2; controller 2 process 2; noop 40   | 123  | ''               | blackout-at-10
        wait 600; lead 2; controller 2 process 2; noop 40 | 1234 | ''               | ''
        wait 600; lead 2; controller 2 process 2; broker 4 epoch 12; noop 40 | 1234 | '' | blackout-at-10
        wait 600; lead 2; noop 9; fence 4 epoch 3; noop 40 | 1234 | ''              | blackout-at-10
        wait 600; lead 2; wait 25; noop 9; fence 4 epoch 3; noop 40 | 1234 | ''     | blackout-at-10
        wait 600; lead 2; noop 20; lead 3; noop 20        | 1234 | ''               | blackout-at-10
        """)
    void aPauseIsABlackoutUnlessABrokerKeptItsSession(String log, String copies, String options, String ids) throws Exception {
        assertEquals(ids, unwitnessed(WrittenCopies.write(folder, STATIC + log, copies), options));
    }

    /** Broker 11 joins the next leader. The log stopped at offset 10, and the high watermark 3 is from 7 s before that. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        10 |          | ''
        9  |          | ''
        3  |          | blackout-at-10
           |          | blackout-at-10
        10 | 22:20:00 | blackout-at-10
        """)
    void aTextLogIsOnlyAWitnessIfItsNodeStillKnewWhereTheLogHadStopped(Long highWatermark, String restart, String ids)
        throws Exception {
        WrittenCopies.write(folder, STATIC + "wait 600; lead 2; controller 2 process 2; noop 60", "123");
        WrittenServerLog log = new WrittenServerLog(11).follows("22:13:25", 1, 1);
        if (restart != null) {
            log.raft(restart, "Reading KRaft snapshot and log as part of the initialization");
        }
        (highWatermark == null ? log.follows("22:23:31", 2, 2) : log.followsNext("22:23:31", 2, 2, highWatermark))
            .routine("22:24:20").write(folder.resolve("node11"));
        assertEquals(ids, unwitnessed(folder, ""));
    }

    /** Broker 11 followed an epoch 2 that a restore has undone. It was stopped before the epoch 2 of the copies began. */
    @Test
    void aNodeThatJoinedTheEpochBeforeItBeganIsNoWitness() throws Exception {
        WrittenCopies.write(folder, STATIC + "wait 600; lead 2; controller 2 process 2; noop 60", "123");
        new WrittenServerLog(11).follows("22:13:25", 1, 1).followsNext("22:14:00", 2, 2, 10).routine("22:20:00")
            .write(folder.resolve("node11"));
        assertEquals("blackout-at-10", unwitnessed(folder, ""));
    }

    /**
     * No copy has the offsets 10 to 39, and the leader is the same on both sides. The checkpoint after the gap has controller 2
     * and broker 4, each with its earlier registration or with a new one.
     */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        2 | 20 | false | noop 70                       | 1234 | blackout-at-40
        1 | 20 | false | noop 70                       | 1234 | blackout-at-40
        2 | 3  | false | noop 70                       | 1234 | ''
        2 | 3  | false | noop 70                       | 123  | blackout-at-40
        2 | 3  | false | noop 40                       | 1234 | blackout-at-40
        2 | 3  | true  | noop 70                       | 1234 | blackout-at-40
        2 | 3  | false | noop 35; fence 4 epoch 3; noop 35 | 1234 | blackout-at-40
        """)
    void aGapIsABlackoutUnlessABrokerKeptItsSession(int process, int brokerEpoch, boolean isFenced, String log, String nodes,
        String ids) throws Exception {
        writeWithGap(process, brokerEpoch, isFenced, log, nodes);
        assertEquals(ids, unwitnessed(folder, ""));
        assertEquals("", unwitnessed(folder, "--until 22:13:28") + unwitnessed(folder, "--since 22:14:00"));
    }

    @ParameterizedTest
    @CsvSource({"false, ''", "true, blackout-at-40"})
    void orAProcessLoggedCommitsOnBothSides(boolean restarts, String ids) throws Exception {
        writeWithGap(2, 20, false, "noop 70", "123");
        WrittenServerLog log = new WrittenServerLog(3).follows("22:13:20", 1, 1).commits("22:13:21", 1, 1).routine("22:13:35");
        (restarts ? log.follows("22:13:50", 1, 1) : log).line("22:14:05", "INFO", "[SnapshotGenerator id=3] Creating new KRaft "
            + "snapshot file snapshot 00000000000000000045-0000000001 because",
            "org.apache.kafka.image.publisher.SnapshotGenerator")
            .write(folder.resolve("after/node3"));
        assertEquals(ids, unwitnessed(folder, ""));
    }

    private void writeWithGap(int process, int brokerEpoch, boolean isFenced, String log, String nodes) throws Exception {
        long end = WrittenLog.of(STATIC + log).endOffset();
        WrittenCopies.write(folder, STATIC + log, "123 0-10 in=before; " + nodes + " 40-" + end + " in=after");
        long time = WrittenLog.START + 39_000;
        for (char node : nodes.toCharArray()) {
            Files.write(folder.resolve("after/node" + node + "/__cluster_metadata-0/" + Checkpoints.name(40, 1)),
                Checkpoints.fixed(1, time, time, DataValues.metadataVersion(21),
                    DataValues.registerController(2, new Uuid(3002, process), 33),
                    DataValues.registerBroker(4, brokerEpoch, new Uuid(1004, brokerEpoch + 1), isFenced)));
        }
    }

    /** The pause lasts from second 9 to second 610. A copy from its beginning can be the backup that was restored. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        123 notes=unknown:660 followed=5                | blackout-at-10
        123; 1 0-10 notes=free:605 in=before            | blackout-at-10
        123; 12 0-10 notes=free:605 in=before           | ''
        123; 123 0-10 notes=free:20 in=before           | blackout-at-10
        """)
    void aMajorityHasToBeWatchedUntilThePauseEnds(String copies, String ids) throws Exception {
        WrittenCopies.write(folder, STATIC + "wait 600; lead 2; controller 2 process 2; noop 40", copies);

        assertEquals(ids, unwitnessed(folder, ""));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        lead 2 epoch 2 by 2 3; noop 5  | 123                          | ''        | election-at-10
        lead 2 epoch 2 by 1 2; noop 5  | 123                          | ''        | ''
        lead 2 epoch 3 by 1 2; noop 5  | 123                          | ''        | election-at-10
        lead 2 epoch 2 by 2 3; noop 5  | 23                           | --stopped | election-at-10
        lead 2 epoch 2 by 2 3; noop 5  | 23; 1 0-10                   | ''        | election-at-10
        lead 2 epoch 2 by 2 3; noop 5  | 23; 1 0-10                   | --stopped | ''
        lead 2 epoch 2 by 2 3; noop 5  | 23; 1 0-10 notes=free:20     | ''        | ''
        lead 2 epoch 2 by 2 3; noop 70 | 23; 1 0-10 notes=held:9      | ''        | election-at-10
        lead 2 epoch 2 by 2 3; noop 70 | 23; 1 0-10                   | ''        | ''
        lead 2 epoch 2 by 2 3; noop 70 | 123; 1 0-10 notes=free:20 in=before | '' | ''
        lead 2 epoch 2 by 2 3; noop 70 | 123; 1 0-10 notes=held:20 in=before | '' | election-at-10
        lead 2 epoch 2 by 2 3; noop 70 | 23; 1 0-9                    | ''        | election-at-10
        lead 2 epoch 2 by 2 3; noop 5  | 23; 1 0-10 state=2:2         | --stopped | election-at-10
        lead 2 epoch 2 by 2 3; noop 5  | 23; 1 0-10 state=-1:2        | ''        | ''
        """)
    void anElectionNeedsTheVoteOrTheTailOfTheOldLeader(String log, String copies, String options, String ids) throws Exception {
        assertEquals(ids, unwitnessed(WrittenCopies.write(folder, DYNAMIC + log, copies), options));
    }

    /** The old leader is controller 1. With other voters than the log has kept, it had written a change whose line is missing. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        1 | 1, 2, 3 | ''
        1 | 1, 2    | election-at-10
        1 |         | election-at-10
        3 |         | election-at-10
        """)
    void onlyTheOldLeadersLastVotersCoverAnElection(int node, String lastVoters, String ids) throws Exception {
        WrittenCopies.write(folder, DYNAMIC + "lead 2 epoch 2 by 2 3; noop 12", "123");
        WrittenServerLog log = new WrittenServerLog(node);
        (node == 1 ? log.leads("22:13:20", 1) : log.follows("22:13:20", 1, 1)).readsVoters("22:13:20", 2, 1, 2, 3);
        (lastVoters == null ? log : log.resigns("22:13:30", 1, lastVoters, 10)).follows("22:13:31", 2, 2).routine("22:13:40")
            .write(folder.resolve("node" + node));
        assertEquals(ids, unwitnessed(folder, ""));
    }

    @Test
    void neitherAStaticQuorumNorAnOnlyVoterCanLoseAChange() throws Exception {
        assertEquals("", unwitnessed(WrittenCopies.write(folder.resolve("static"), STATIC + "lead 2 epoch 5 by 2 3; noop 5",
            "123"), ""));
        assertEquals("", unwitnessed(WrittenCopies.write(folder.resolve("alone"),
            "lead 1 + kraft 1 + voters 1; mv 21; noop 6; lead 1 epoch 3 by 1; noop 5", "1"), ""));
    }

    @Test
    void theNextStepNamesTheMissingFile() {
        WrittenCopies.write(folder, DYNAMIC + "lead 2 epoch 2 by 2 3; noop 5", "123");

        SeriesChecks.assertVerdict("INCOMPLETE", "Add server.log.2023-11-14-22 (the hour in UTC) of controller 1",
            Ran.run("check", folder.toString()));
    }

    @Test
    void everyFormatShowsTheStatementWithItsMoments() throws Exception {
        Path copies = WrittenCopies.write(folder.resolve("copies"), DYNAMIC + "wait 60; lead 2 epoch 2 by 2 3; noop 5", "123");
        Path report = folder.resolve("report");
        List<String> views = new ArrayList<>();
        for (String options : List.of("", "--history", "--format csv", "--history --format csv", "--format json",
            "--output " + report)) {
            Ran ran = Ran.run(Stream.concat(Stream.of(("check " + copies + " " + options).strip().split(" ")),
                Stream.of("--accept", STATEMENT)).toArray(String[]::new));
            assertEquals(0, ran.code(), ran.out() + ran.err());
            views.add(options.startsWith("--output") ? Files.readString(report.resolve("report.html")) : ran.flat());
        }
        for (String view : views) {
            assertTrue(view.contains("stated that no voter change was lost in the election at 2023-11-14 22:14:30Z"), view);
            assertTrue(view.contains("stated that nothing was restored from 2023-11-14 22:13:29Z to 22:14:30Z"), view);
            assertTrue(view.contains("ticket 812"), view);
        }
    }

    @Test
    void aStatementCanNameItsMoment() {
        String copies = WrittenCopies.write(folder, DYNAMIC + "lead 2 epoch 2 by 2 3; noop 5", "123").toString();

        SeriesChecks.assertVerdict("INCOMPLETE", "--accept election-at-10=REASON", Ran.run("check", copies));
        SeriesChecks.assertVerdict("PASS", "1 statement", Ran.run("check", copies, "--accept", "election-at-10=812"));
        assertEquals(2, Ran.run("check", copies, "--accept", "election-at-11=812").code());
    }

    @Test
    void theStatementDoesNotCoverAFaultThatTheFilesShow() {
        SeriesChecks.assertVerdict("FAIL", "was lost",
            Ran.run("check", Samples.folder("lost-voter-change").toString(), "--accept", STATEMENT));
    }

    /** Kafka's Raft client never committed this removal. Both followers got it, and the records after it, in their last fetch. */
    @Test
    void aChangeInTheLeadersLastSecondsDoesNotPass() throws Exception {
        TrialCopies all = new TrialCopies(Captures.unpacked(Path.of("src/test/verdicts/one-last-fetch.tar.xz")), folder);

        SeriesChecks.assertVerdict("INCOMPLETE", "Nothing proves that the voters 1, 3 were committed", Ran.run("check",
            all.without(all.textLogs()).toString(), "--stopped", "--expect-voters", "1,3", "--accept", STATEMENT));
    }

    @ParameterizedTest
    @CsvSource({"10, INCOMPLETE", "60, PASS"})
    void aHealthyChangePassesAMinuteLater(int seconds, String verdict) {
        WrittenCopies.write(folder, DYNAMIC + "voters 1 2; noop " + seconds, "123");

        SeriesChecks.assertVerdict(verdict, "1, 2", Ran.run("check", folder.toString(), "--expect-voters", "1,2"));
    }

    /** The checkpoint that shows the level is the first one after 17 minutes without records. */
    @Test
    void theVerdictSaysHowLittleOfTheLogItJudged() {
        Path copies = Captures.unpacked(Path.of("src/test/histories/clone-stops-production.tar.xz")).resolve("drill");

        SeriesChecks.assertVerdict("PASS", "PASS Every control that applies passed, but only for the last 1 min 25 s of the ",
            Ran.run("check", copies.toString(), "--accept", STATEMENT));
    }
}
