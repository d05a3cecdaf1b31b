package kraftaudit.audit.screen;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import kraftaudit.audit.PackedCaptures;
import kraftaudit.audit.cli.Ran;
import kraftaudit.audit.verdict.diagnosis.Audits;
import kraftaudit.written.Batches;
import kraftaudit.written.Captures;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each side has messages that the other lacks. The note in the archive says what was done to the clusters. */
@Slow
class SideChoiceTest {
    static final String TWIN = "node-from-twin-cluster";
    private static final String SMOKE = "smoke-topics-outvote-data";

    static Path capture(String name) {
        return Captures.unpacked(Path.of("src/test/resources/two-sides.tar.xz")).resolve(name);
    }

    private static Ran run(String name, String command) {
        return Ran.onLoaded(Stream.concat(Stream.of(command.split(" ")), Stream.of(capture(name).toString()))
            .toArray(String[]::new));
    }

    @ParameterizedTest
    @ValueSource(strings = {TWIN, SMOKE})
    void theLawsHold(String name) throws Exception {
        Screen screen = AuditedFixtures.of(capture(name)).orElseThrow();

        assertEquals(List.of(), new SideLaw(screen).violations());
        assertEquals(List.of(), ScreenRules.check(screen));
    }

    @Test
    void theAuditShowsBothSidesAndLeavesTheMajorityRunning() throws Exception {
        Audits.assertInOrder(run(TWIN, "audit").flat(), "no side is the default > side messages bytes age topics > node 1 30 > "
            + "other-run > nodes 2 and 3 60 > this-run > On node 1: Keep Kafka stopped > --from=node1 > --from=node2", "Stop");
        Audits.assertInOrder(run(SMOKE, "audit").flat(), "node 11 156 13 kB > payments > nodes 1 and 12 2 > smoke-a and smoke-b "
            + "> --from=node11 > --from=node1", "Stop");
    }

    @Test
    void thePlanForTheMajorityOnlyFormatsTheOddNode() throws Exception {
        List<String> changes = run(TWIN, "plan --from=node2 --format=json").json().path("plan").valueStream()
            .filter(step -> !List.of("CHECK", "WAIT").contains(step.path("action").asString()))
            .map(step -> step.path("action").asString() + step.path("nodes")).toList();

        assertEquals(List.of("SHUT_DOWN[1]", "REPAIR_FILES[1]", "REPAIR_FILES[1]", "START[1]"), changes);
        Audits.assertInOrder(run(SMOKE, "plan --from=node1").flat(), "topic payments, which the plan gives up > On node 11, "
            + "while it is stopped > Format > Start node 11", "kraft-audit recover");
    }

    @Test
    void theOtherSideHasAWholeRecovery() {
        Audits.assertInOrder(run(TWIN, "plan --from=node1").flat(), "Stop nodes 2 and 3 > --from=node1 --voters 1,2,3 "
            + "--accept-loss --output > from the log of node1 > Save the folders > How to go back", "no side is the default");
        Audits.assertInOrder(run(SMOKE, "plan --from=node11").flat(), "from the log of node11 > smoke-a and smoke-b > "
            + "How to go back", "no side is the default");
    }

    @Test
    void topicsThatARecoveryGaveUpAreNoRisk(@TempDir Path folder) throws Exception {
        Path recovered = Captures.unpacked(Path.of("src/test/resources/side-given-up.tar.xz"));
        Audits.assertInOrder(Ran.run("audit", "--running", recovered.toString()).flat(), "given up in the recovery", "AT RISK");

        // Messages from after the recovery show that something else has lost their topic.
        PackedCaptures.copy(recovered, folder);
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.filter(one -> one.toString().matches(".*-stray/0+\\.\\w+")).toList()) {
                Files.write(file, file.toString().endsWith(".log") ? Batches.data(0, 0, 1_800_000_000_000L, new byte[] {1})
                    : new byte[0]);
            }
        }
        Audits.assertInOrder(Ran.run("audit", "--running", folder.toString()).flat(), "AT RISK > has renamed", "given up in");
    }

    @Test
    void aNodeThatWasNotCopiedStaysOnItsSide(@TempDir Path folder) throws Exception {
        Reduced twin = Reduced.of(capture(TWIN), folder).without("kafka3/.*");

        Audits.assertInOrder(twin.run("audit --running=2,3").flat(), "node 2 at least 60 > node 1: Keep Kafka stopped", "Stop");
        Audits.assertInOrder(twin.run("plan --from=node1").flat(), "Copy node 3 first > On node 3: Copy", "Stop");
        Audits.assertInOrder(twin.run("plan --from=node1 --voters 1,2,3").flat(), "no safe plan > Node 3 last had", "Stop");
        Audits.assertInOrder(twin.run("plan --from=node2").flat(), "On node 1, while it is stopped > Format", "recover");
    }

    @Test
    void theNameOfACopyComesBeforeThatOfAFolder(@TempDir Path folder) throws Exception {
        Reduced twin = Reduced.of(capture(TWIN), folder);
        for (String move : List.of("kafka1 node2", "kafka2 node1", "kafka3 node3")) {
            Files.move(folder.resolve(move.split(" ")[0]), folder.resolve(move.split(" ")[1]));
        }
        Ran plan = twin.run("plan --from=node2");
        Ran recover = twin.run("recover --from=node2 --voters 2,3 --plan");

        Audits.assertHas(plan.flat(), "topic other-run, which the plan gives up");
        Audits.assertHas(recover.flat(), "from the log of node2 up to offset 88");
        Audits.assertHas(plan.err(), "--from=node2 means the copy in node1/data", "The copy in node2/data is named node1.");
        assertEquals(plan.err(), recover.err());
        Audits.assertHas(twin.run("plan --from=" + folder.resolve("node2")).flat(), "from the log of node1 up to offset 42");
    }

    @Test
    void compareSaysThatEitherSideLosesMessages() {
        Audits.assertInOrder(run(TWIN, "compare").flat(), "node1 voter 1 42 the messages that only the other side has > "
            + "node2 voter 1 88 the messages", "nothing that another copy holds");
    }

    @Test
    void noCommandChoosesByItself() {
        Ran refused = run(SMOKE, "recover --voters 1 --plan");

        assertEquals(2, refused.code());
        Audits.assertInOrder(refused.err(), "--from=node11 > 156 messages in payments > --from=node1 > 2 messages", "Exception");
        Audits.assertInOrder(run(TWIN, "plan --voters 1,2,3").flat(), "no safe plan > add --from", "kafka-storage.sh");
        Audits.assertInOrder(run(SMOKE, "compare").flat(), "there is no default", "Stop controller");
        Audits.assertHas(run(TWIN, "plan --from=node7").err(), "no copy is named node7; there are node1, node2, node3");
    }
}
