package kraftaudit.reader.collect;

import static kraftaudit.reader.collect.CollectingHost.FIRST;
import static kraftaudit.reader.collect.CollectingHost.lines;
import static kraftaudit.reader.collect.CollectingHost.node;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import kraftaudit.written.Checkpoints;
import kraftaudit.written.Slow;
import kraftaudit.written.WrittenVoter;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a collector meets when nobody looks after it: a full disk, leftovers, and every kind of rotation. */
class UnattendedTest {
    private CollectingHost host;

    @BeforeEach
    void prepare(@TempDir Path folder) throws IOException {
        host = new CollectingHost(folder);
    }

    @Test
    void givesUpTextLogsFirstAndCatchesUpWhenThereIsRoom() throws Exception {
        host.diskBytes = 2 << 20;
        host.log("server.log", ("x".repeat(999) + "\n").repeat(3000));
        assertTrue(host.collect().contains("text logs are paused"));
        host.write("data", node(50));
        host.collect();
        assertEquals(50, host.collectedEnd());
        assertTrue(host.free() > host.diskBytes / 4);

        host.usedByOthers = host.free() - host.diskBytes / 4 - 100;
        long free = host.free();
        host.write("data", node(200));
        assertTrue(host.collect().contains("collecting is paused"));
        assertEquals(50, host.collectedEnd());
        assertEquals(free, host.free());

        host.diskBytes = 16 << 20;
        assertEquals("", host.collect());
        assertEquals(200, host.collectedEnd());
        assertEquals(lines(host.logs), lines(host.into));
        assertEquals(Optional.of(host.now), host.nodeStatus().problem().orElseThrow().until());
    }

    @Test
    void aCheckpointThatDoesNotFitLeavesRoomForTheRecords() throws Exception {
        host.keepFree = Optional.of(host.diskBytes - 100_000);
        host.write("data", node(50, 20).without(FIRST).checkpoint(22, 1, new byte[200_000]));
        assertTrue(host.collect().contains("checkpoint: too large"));
        assertEquals(50, host.collectedEnd());
        host.keepFree = Optional.empty();
        host.collect();
        assertEquals(Set.of(22L), LogListing.of(Months.copies(host.into.resolve("2023-11")).get(0)).checkpoints().keySet());
    }

    @Test
    void aSmallVolumeOfItsOwnStaysUsable() throws Exception {
        Space space = new Space(host.into, Optional.empty(), () -> 20L << 20, () -> 20L << 20);
        space.require(19 << 20);
        assertThrows(Space.NoRoom.class, () -> space.require((19 << 20) + 1));
    }

    @Test
    void warnsOnceOfASharedFileSystem() throws Exception {
        assertTrue(host.collect().contains("shares a file system with Kafka"));
        assertEquals("", host.collect());
    }

    @Test
    void followsOnlyTheDirectoryThatIsInUse() throws Exception {
        host.write("data.old", node(200));
        host.write("before-upgrade", node(5));
        host.collect();
        assertEquals(10, host.collectedEnd());
        assertEquals(1, Months.copies(host.into.resolve("2023-11")).size());
        assertEquals(List.of("first"), lines(host.into.resolve("2023-11/node1")));

        host.write("moved", node(150));
        host.collect();
        assertEquals(150, host.collectedEnd());
    }

    @Test
    void recordsWhyEachCopyBeganAndWhatWasMissed() throws Exception {
        host.collect();
        host.write("data", node(8));
        host.collect();
        host.write("data", node(50, 20).without(FIRST).checkpoint(22, 1, Checkpoints.fixed(1, 0, 0)));
        host.collect();
        assertEquals(List.of(new Journal.Gap(host.now, "node1", 8, 19)), host.status().gaps());
        host.write("data", node(5));
        host.collect();
        host.write("data", node(5).identity("kRaftAuditSampleClust0", 1, WrittenVoter.directory(1, 2)));
        host.collect();
        assertEquals(List.of("first-run", "truncated", "gap", "log-replaced", "new-disk"),
            Journal.read(host.into.resolve("2023-11")).copies().stream().map(Journal.Copy::reason).toList());
    }

    @Test
    void leavesOutTheHoleAfterCopytruncate() throws Exception {
        Path file = host.logs.resolve("kafkaServer.out");
        try (Collector collector = host.open()) {
            for (int day = 0; day < 3; day++) {
                Files.writeString(file, "\0".repeat(day * 10_000) + "day " + day + "\n");
                collector.collectLast(host.now);
            }
        }
        host.collect();
        assertEquals(List.of("day 0", "day 1", "day 2", "first"), lines(host.into));
    }

    @Slow
    @Test
    void keepsDatedLogsAndManyThatBeginAlike() throws Exception {
        host.log("server-2023-11-14-1.log", "dated\n");
        host.log("controller.2023-11-14.log", "also dated\n");
        for (int start = 0; start < 220; start++) {
            host.log("kafkaServer.out." + start, "SLF4J: multiple bindings\nstart " + start + "\n");
        }
        host.collect();
        assertEquals(lines(host.logs), lines(host.into));
    }
}
