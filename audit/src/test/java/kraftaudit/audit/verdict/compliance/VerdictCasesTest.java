package kraftaudit.audit.verdict.compliance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kraftaudit.audit.PackedCaptures;
import kraftaudit.audit.cli.ExitCode;
import kraftaudit.audit.cli.Ran;
import kraftaudit.written.Captures;
import kraftaudit.written.Samples;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Verdicts on real clusters of a realistic age, and on copies that lack evidence. Each note says what really happened. */
class VerdictCasesTest {
    private static final String LOG = "__cluster_metadata-0/";

    @TempDir
    private Path folder;

    private static Ran run(String command, Path copies) {
        return Ran.run(Stream.concat(Stream.of(command.split(" +")), Stream.of(copies.toString())).toArray(String[]::new));
    }

    private static void assertSays(String words, Ran ran) {
        assertTrue((ran.flat() + ran.err()).contains(words), ran.out() + ran.err());
    }

    private static String result(String control, String options, Path copies) throws Exception {
        return run("check --format csv " + options, copies).csv().stream().filter(row -> row.get("control").equals(control))
            .findFirst().orElseThrow().get("result");
    }

    /** Only the leader's log names the epoch of a change. It was written at 07:34:55, and controller 3 took over at 07:35:24. */
    @Slow
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4})
    void aLostChangeIsOpenUntilTheNextElectionWhicheverLogIsMissing(int node) throws Exception {
        Captures.unpack(Path.of("src/test/causes/leader-and-voter-frozen.tar.xz"), folder);
        Files.delete(folder.resolve("node" + node + "/server.log"));
        assertEquals("FAIL", result("changes-completed", "--since 07:35:00 --until 07:35:10", folder));
        assertEquals("PASS", result("changes-completed", "--since 07:35:30 --until 07:35:40", folder));
    }

    @Slow
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        zeroed-segments-pass        | ''                            | files-intact      | INCOMPLETE | Replace node2
        cut-segments-pass           | ''                            | files-intact      | INCOMPLETE | Replace node3
        reformatted-3-all-stray     | --since 2026-10-01            | one-history       | FAIL       | was wiped
        wiped-cluster-passes        | --since 2026-10-01            | one-history       | INCOMPLETE | 2026-12-26T18:27:46Z
        short-retention             | --since 100 --until 200       | voters-known      | INCOMPLETE | up to offset 200
        short-retention             | --since 0                     | voters-known      | INCOMPLETE | were taken before
        reconfiguration             | --since 10 --until 2026-12-31 | one-history       | INCOMPLETE | to 2026-12-31 23:59:59Z
        stale-copy-makes-majority   | --expect-voters 1,3,5         | expected-voters   | INCOMPLETE | Copy controllers 3 and 5
        old-copy-counts-as-recent   | ''                            | one-history       | INCOMPLETE | copy of controller 2
        static-followers-pass       | --expect-voters 1,2,4         | expected-voters   | INCOMPLETE | controller 2, the leader
        static-followers-pass       | ''                            | changes-completed | INCOMPLETE | voters are unknown
        expected-without-leader     | --expect-voters 1,3,5         | expected-voters   | INCOMPLETE | Copy controller 5
        unreadable-voter-list       | --expect-voters 1,2,3         | expected-voters   | INCOMPLETE | settings of node 2
        expected-voter-has-new-disk | --expect-voters 1,2,3         | expected-voters   | FAIL       | remove-controller
        retired-leader              | ''                            | changes-completed | INCOMPLETE | node 11001 has another
        static-leader-list-ignored  | ''                            | changes-completed | INCOMPLETE | nodes 1 and 4 have another
        clone-same-node-id          | ''                            | one-history       | FAIL       | acted as controller 1
        static-change-unlisted      | --static-voters 1,2,4         | voters-known      | INCOMPLETE | files contradict
        aged-static                 | --static-voters 7,8,9         | voters-known      | INCOMPLETE | files contradict
        cut-text-logs-pass          | ''                            | changes-completed | INCOMPLETE | Add its later files
        old-fault-fails-later-period | ''                           | voters-known      | FAIL       | 2026-12-30 08:22:36Z
        lost-change-given-up        | ''                            | changes-completed | FAIL       | --accept add-4-at-
        lost-change-given-up  | --since 00:10:16 --until 00:10:18   | changes-completed | FAIL       | --accept add-4-at-
        aged-log-wiped              | ''                            | one-history       | INCOMPLETE | the log was wiped
        standalone-in-text-log      | --since 12:09:00              | one-history       | FAIL       | led a second metadata log
        static-shrunk               | --since 2026-12-30T13:16:50Z  | one-history       | INCOMPLETE | the others lack
        aged-log-wiped              | --since 273                   | one-history       | INCOMPLETE | the log was wiped
        aged-log-wiped              | --since 2027-01-01T07:30Z     | one-history       | INCOMPLETE | the log was wiped
        cluster-id-not-persisted    | ''                          | cluster-id-recorded | INCOMPLETE | meta.properties of node1
        """)
    void nothingPassesWithoutEvidence(String name, String options, String control, String result, String words) throws Exception {
        assertEquals(result, result(control, options, PackedCaptures.named(name)));
        assertSays(words, run("check " + options, PackedCaptures.named(name)));
    }

    /** Its last change is seconds old, and no text log shows the commit. */
    @Slow
    @Test
    void anOldFaultDoesNotFailALaterPeriod() {
        Ran ran = run("check --since -10s", PackedCaptures.named("old-fault-fails-later-period"));
        assertSays("INCOMPLETE Nothing proves that the voters 1, 2, 4 were committed", ran);
        assertSays("Outside the period: The list of voters", ran);
    }

    @Slow
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        aged-static                  | --expect-voters 1,2,3          | The voters were 1, 2, 3.
        static-after-retention       | ''                             | The voters were 1, 2, 3.
        static-leader-list-ignored   | --until 23:58:00               | Outside the period: A change of controller
        static-change-unlisted       | ''                             | 1 voter change: 1 committed.
        static-change-unlisted       | --static-voters 1,2,3          | The voters were 1, 2, 4 at the end.
        before-oldest-checkpoint     | --expect-voters 2,3,4 --accept unwitnessed=known | The period leaves out the first
        level-before-upgrade-unknown | --expect-voters 1,2            | No record is needed
        gap-within-one-epoch         | ''                             | The copies cover 69.2% of the period
        usual-upgrade-fails          | ''                             | The quorum is still static.
        confluent-feature-name       | ''                             | this release of Confluent Server
        later-capture-spoils-period  | --until 2027-01-01T00:03:50    | of the 3 voters has the same log.
        old-fault-fails-later-period | --until 10                     | Outside the period: The list of voters
        index-newer-than-segment     | --accept unwitnessed=known     | No record is damaged
        retry-after-period           | --since 00:10:30 --until 00:11:20 | at 2027-01-01 00:11:32Z, outside the period
        cut-text-logs-pass           | --accept unwitnessed=known     | statements by the operator
        voter-changes                | ''                             | was repeated successfully
        static-shrunk                | --since 2026-12-30T13:17:01Z   | Outside the period: The log of node1
        standalone-in-text-log       | --until 12:07:00               | Outside the period: Controller 1 led a second
        aged-log-wiped               | --since 2027-01-01T07:31:03Z   | Outside the period: Unless a clock was set back
        aged-log-wiped               | --until 2027-01-01T07:30:46Z   | Outside the period: Unless a clock was set back
        mv-4.5-without-cluster-id    | --profile none                 | relies on 1 statement by the operator
        """)
    void aHealthyPeriodPasses(String name, String options, String words) {
        Ran ran = run("check " + options, PackedCaptures.named(name));
        assertEquals(0, ran.code(), ran.out() + ran.err());
        assertSays(words, ran);
    }

    @Slow
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        static-leader-list-ignored | voters                 | Committed voters: 1, 2, 3
        aged-static                | voters                 | 0 to 770 before the oldest copied record
        static-followers-pass      | voters                 | Committed voters: unknown
        static-change-unlisted     | voters --changes       | from 1, 2, 3 to 1, 2, 4
        static-change-unlisted     | voters --at 400        | : 1, 2, 3 (
        gap-within-one-epoch       | voters --changes       | the static voters cannot have changed
        aged-log-wiped             | audit                  | AT RISK Unless a clock was set back, the log was wiped
        aged-log-wiped             | check                  | 07:28:58Z to 2027-01-01 07:31:28Z
        aged-log-wiped             | check --until 2027-01-01T07:31:20Z | 07:28:58Z to 2027-01-01 07:31:20Z
        aged-log-wiped             | voters                 | the possible wipe at 2027-01-01 07:31:03Z
        aged-log-wiped             | describe               | the possible wipe at 2027-01-01 07:31:03Z
        aged-log-wiped             | incidents              | was wiped, and began again at 2027-01-01 07:31:03Z
        partial-wipe               | voters                 | has 2 histories that share no record
        short-retention            | check --since -3M      | could mean months or minutes
        cluster-id-at-upgrade      | check --profile none   | these files contain a ClusterIdRecord
        cluster-id-other-numbers   | check --profile none   | these files contain a ClusterIdRecord
        """)
    void otherAnswersFollowTheSameEvidence(String name, String command, String words) {
        assertSays(words, run(command, PackedCaptures.named(name)));
    }

    /** LogLoader removes such a file at a start, without reading it. */
    @Test
    void damageInADeletedSegmentDoesNotEndangerARestart() throws Exception {
        Samples.copy(PackedCaptures.named("aged-static").resolve("aged-static"), folder);
        damageFirstBatch(folder.resolve("node3/data/" + LOG + "00000000000000000770.log.deleted"));
        Ran ran = run("audit --details", folder);
        assertSays("damaged batch", ran);
        assertFalse(ran.flat().contains("a restart of Kafka drops"), ran.out());
        assertFalse(run("audit", folder).flat().contains("Do not restart"));
        damageFirstBatch(folder.resolve("node3/data/" + LOG + "00000000000000000980.log"));
        assertSays("Do not restart", run("audit", folder));
    }

    private static void damageFirstBatch(Path segment) throws IOException {
        byte[] bytes = Files.readAllBytes(segment);
        bytes[65] ^= 1;
        Files.write(segment, bytes);
    }

    /** Controller 1 was formatted with --standalone, and then appended the records of the other two to its own. */
    @Test
    void aLogThatJoinsTwoHistoriesDoesNotCondemnTheCheckpointsOfOthers() {
        Ran ran = run("audit", PackedCaptures.named("joined-log-is-oldest"));
        assertSays("Keep all checkpoints", ran);
        assertFalse(ran.flat().contains(".checkpoint from controller 1"), ran.out());
    }

    /** That copy of controller 1 is from 12:31:54. The controller got another disk, and was a voter again at 12:32:19. */
    @Test
    void aCopyOfAnEarlierDiskDoesNotCondemnTheVoterOfToday() {
        Ran ran = run("audit", PackedCaptures.named("joined-log-is-oldest"));
        assertSays("the files were just copied earlier", ran);
        assertFalse(ran.flat().contains("remove-controller"), ran.out());
    }

    @Test
    void aDestroyedFileDoesNotExcuseAVoterThatCannotVote() throws Exception {
        Samples.copy(PackedCaptures.named("new-disk-without-leader"), folder);
        Files.writeString(folder.resolve("node2/data/" + LOG + "leader-epoch-checkpoint"), "");
        assertEquals("FAIL", result("expected-voters", "--expect-voters 1,2,3", folder));
    }

    @Test
    void anEmptiedSegmentDoesNotCountInTheNextOne() throws Exception {
        Samples.copy(PackedCaptures.named("backup-series").resolve("1-before"), folder);
        Files.writeString(folder.resolve("node2/data/" + LOG + "00000000000000000399.log"), "");
        assertEquals("FAIL", result("files-intact", "--since 440", folder));
        assertEquals("PASS", result("files-intact", "--since 460", folder));
    }

    /** KafkaRaftClient completes a fetched snapshot first, and then truncates the log to it. */
    @ParameterizedTest
    @CsvSource({"'0;0;', PASS", "'0;1;1 0;', INCOMPLETE"})
    void anEmptyLogBeforeACheckpointIsWholeIfItNeverHadAnEpoch(String epochs, String expected) throws Exception {
        Samples.copy(PackedCaptures.named("before-oldest-checkpoint"), folder);
        Path log = folder.resolve("node3/data/" + LOG);
        for (String name : log.toFile().list((parent, file) -> file.startsWith("0") && !file.contains("720-"))) {
            Files.delete(log.resolve(name));
        }
        Files.createFile(log.resolve("00000000000000000000.log"));
        Files.writeString(log.resolve("leader-epoch-checkpoint"), epochs.replace(';', '\n'));
        assertEquals(expected, result("files-intact", "", folder));
    }

    @Test
    void aMissingLastSegmentDoesNotCountBeforeItsFirstRecord() throws Exception {
        Samples.copy(PackedCaptures.named("before-oldest-checkpoint"), folder);
        Files.delete(folder.resolve("node3/data/" + LOG + "00000000000000000645.log"));
        assertEquals("PASS", result("files-intact", "--since 600 --until 640", folder));
        assertEquals("INCOMPLETE", result("files-intact", "--since 600 --until 650", folder));
    }

    @Test
    void aBrokersDiskShowsAWipeEvenIfItsIdentityIsDestroyed() throws Exception {
        Path all = PackedCaptures.named("reformatted-1-one-copy-left");
        Path copies = new TrialCopies(all, folder).without(List.of(all.resolve("node11/data"), all.resolve("node12/data1")));
        Files.writeString(copies.resolve("node12/data2/meta.properties"), "destroyed");
        assertEquals("FAIL", result("one-history", "", copies));
    }

    @Test
    void aDateCanHaveAZone() throws Exception {
        Ran ran = Ran.run("check", PackedCaptures.named("snapshots").toString(), "--since", "2026-11-29 Europe/Berlin",
            "--format", "csv");
        assertEquals("2026-11-28T23:00:00.000Z", ran.csv().get(0).get("from"));
    }

    /** The copy has lost the times of its files. A start leaves a producer snapshot at the end of the log. */
    @Test
    void theListOfALeaderThatMayHaveRestartedNeedsAStatement() throws Exception {
        Samples.copy(PackedCaptures.named("aged-static").resolve("aged-static"), folder);
        assertEquals("PASS", result("voters-known", "", folder));
        Files.createFile(folder.resolve("node1/data/" + LOG + "00000000000000001030.snapshot"));
        assertEquals("INCOMPLETE", result("voters-known", "", folder));
        Ran stated = run("check --static-voters 1,2,3", folder);
        assertSays("PASS Every control that applies passed for the time that the copies hold, which begins at 20", stated);
        assertSays("This relies on 1 statement", stated);
        assertSays("1, 2, 3 (stated by the operator)", run("voters --static-voters 1,2,3", folder));
    }

    @Test
    void aMissingSnapshotDoesNotConfirmAListByItself() throws Exception {
        Samples.copy(PackedCaptures.named("aged-static").resolve("aged-static"), folder);
        Path state = folder.resolve("node1/data/" + LOG + "quorum-state");
        Files.writeString(state, Files.readString(state).replace("\"voterId\":3", "\"voterId\":4"));
        Files.delete(folder.resolve("node2/data/" + LOG + "quorum-state"));
        Files.delete(folder.resolve("node3/data/" + LOG + "quorum-state"));
        assertEquals("INCOMPLETE", result("expected-voters", "--expect-voters 1,2,4", folder));
    }

    @Test
    void aNewListThatNoLeaderHasUsedIsAnOpenChange() throws Exception {
        Samples.copy(PackedCaptures.named("static-after-retention"), folder);
        for (int node = 1; node <= 3; node++) {
            Path state = folder.resolve("node" + node + "/data/" + LOG + "quorum-state");
            Files.writeString(state, Files.readString(state).replace("\"voterId\":3", "\"voterId\":4"));
        }
        assertEquals("INCOMPLETE", result("changes-completed", "", folder));
        assertSays("Committed voters: 1, 2, 3", run("voters", folder));
    }

    @Test
    void equalDisksInOneArchiveAreStillTwoMachines() throws Exception {
        Path copies = new TrialCopies(PackedCaptures.named("twin-without-majority"), folder).without(List.of());
        assertEquals("FAIL", result("one-history", "", TrialCopies.archive(copies)));
    }

    @Test
    void aCaseFolderTakesAPeriodBeyondTheLog() {
        assertSays("Compliance verdict: INCOMPLETE.", Ran.run("audit", "--since=5000", "--until=6000", "--output",
            folder.resolve("case").toString(), PackedCaptures.named("reconfiguration").toString()));
    }

    @Test
    void theOnlyLogCanBeEmpty() throws Exception {
        Samples.copy(PackedCaptures.named("reconfiguration").resolve("node1"), folder);
        Files.write(folder.resolve(LOG + "00000000000000000000.log"), new byte[0]);
        Files.write(folder.resolve(LOG + "00000000000000000000.index"), new byte[0]);
        assertEquals(ExitCode.INPUT, run("check", folder).code());
        for (Path file : TrialCopies.evidenceIn(folder)) {
            Files.write(file, new byte[0]);
        }
        assertSays("INCOMPLETE Every copied segment and checkpoint is empty.", run("check", folder));
    }

    @Test
    void aSegmentWithoutItsFirstBatchIsNotWhole() throws Exception {
        Samples.copy(PackedCaptures.named("short-retention"), folder);
        Path segment = folder.resolve("node2/" + LOG + "00000000000000000280.log");
        byte[] bytes = Files.readAllBytes(segment);
        Files.write(segment, Arrays.copyOfRange(bytes, 12 + ByteBuffer.wrap(bytes).getInt(8), bytes.length));
        assertEquals("INCOMPLETE", result("files-intact", "", folder));
    }

    @Test
    void aVoterLineThatCannotBeReadIsIncomplete() throws Exception {
        Samples.copy(PackedCaptures.named("voter-changes").resolve("voter-changes"), folder);
        Path log = folder.resolve("node2/logs/server.log");
        Files.writeString(log, Files.readString(log).replaceAll("(?m)^(.{1000}).+", "$1"));
        assertEquals("INCOMPLETE", result("changes-completed", "", folder));
    }

    @Test
    void anIdThatWasComparedWithNothingIsIncompleteInTheHistoryToo() throws Exception {
        Path segment = Files.copy(
            PackedCaptures.named("cluster-id-at-upgrade").resolve("node1/" + LOG + "00000000000000000000.log"),
            folder.resolve("00000000000000000000.log"));
        assertEquals("INCOMPLETE", result("cluster-id-recorded", "", segment));
        assertEquals(List.of("NOT_APPLICABLE", "INCOMPLETE"), run("check --history --format csv", segment).csv().stream()
            .map(row -> row.get("cluster_id_check")).distinct().toList());
    }

    @Test
    void anEmptyListOfEpochsIsNoBetterThanAMissingOne() throws Exception {
        Samples.copy(PackedCaptures.named("reconfiguration"), folder);
        assertEquals("PASS", result("files-intact", "", folder));
        Files.write(folder.resolve("node2/" + LOG + "leader-epoch-checkpoint"), new byte[0]);
        assertEquals("INCOMPLETE", result("files-intact", "", folder));
    }

    @Test
    void oneNodeWithANewLogPreventsAPass() throws Exception {
        for (String node : List.of("day2/node1", "day1/node2", "day1/node3")) {
            Samples.copy(PackedCaptures.named("aged-log-wiped").resolve(node), folder.resolve(node));
        }
        assertEquals("INCOMPLETE", result("one-history", "", folder));
        assertEquals("INCOMPLETE", result("one-history", "--since 2027-01-01T07:31:03Z", folder));
    }

    @Test
    void aWrongStatementIsNotAnOpenChange() {
        assertFalse(run("check --static-voters 7,8,9", PackedCaptures.named("aged-static")).flat().contains("is not finished"));
    }

    @Test
    void oneTimeOfUnknownVotersIsOneReason() {
        String screen = run("check", PackedCaptures.named("static-followers-pass")).flat();
        assertEquals(1, Pattern.compile("unknown from \\S+ \\S+Z to \\S+Z").matcher(screen).results().map(found -> found.group())
            .distinct().count(), screen);
    }

    @Test
    void deletedSegmentsDoNotStandInForAZeroedLog() throws Exception {
        Samples.copy(PackedCaptures.named("old-copy-counts-as-recent"), folder);
        Path segment = folder.resolve("node1/data/" + LOG + "00000000000000000309.log");
        Files.write(segment, new byte[(int) Files.size(segment)]);
        assertEquals("INCOMPLETE", result("files-intact", "--since 2027-01-01T00:00:56Z --until 2027-01-01T00:02:24Z", folder));
    }
}
