package kraftaudit.audit.remedy.repair;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kraftaudit.audit.cli.Ran;
import kraftaudit.written.Captures;
import kraftaudit.written.Slow;
import org.apache.kafka.common.errors.CorruptRecordException;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A power loss can leave pages of zeros in a log. Here they hit orders-3 on broker 2, which is its best replica otherwise. */
class LogHoleTest {
    private static final int PAGE = 4096;
    private static final Pattern END = Pattern.compile("node2/data/orders-3: epoch \\d+, end (\\d+)");

    @TempDir
    private Path capture;
    private Path segment;

    @BeforeEach
    void unpack() throws IOException {
        Captures.unpack(Path.of("../samples/emergencies/power-loss.tar.xz"), capture);
        try (Stream<Path> files = Files.walk(capture)) {
            segment = files.filter(file -> file.endsWith("node2/data/orders-3/00000000000000000000.log")).findAny().orElseThrow();
        }
    }

    /** The segment has seven full pages and a part of the eighth. */
    @Slow
    @ParameterizedTest
    @CsvSource({"1,1,true", "2,3,true", "5,1,true", "6,1,true", "6,2,false", "7,1,false"})
    void theLogEndsWhereKafkaCutsIt(int page, int pages, boolean goesOn) throws IOException {
        assertCutAt(endAfterRecovery(zero(page, pages)), goesOn);
    }

    private void assertCutAt(long expected, boolean goesOn) {
        String said = Ran.run("partitions", "--stopped", "--topic", "orders-3", capture.toString()).flat();
        // Only this replica goes on to offset 741.
        assertEquals(goesOn, said.matches(".*saves a copy of those: [^.]*orders-3 offsets [^.;]*741.*"), said);
        Matcher end = END.matcher(said);
        assertEquals(expected, end.find() ? Long.parseLong(end.group(1)) : 0, said);
    }

    /** Zeros can begin at any byte of a header. Some make it look like that of an old message, or like a sound one. */
    @Slow
    @ParameterizedTest
    @ValueSource(ints = {-1, 0, 4, 8, 11, 12, 16, 17, 24, 40, 60, 70})
    void zerosThatBeginWithinOneOfTheLastHeaders(int within) throws IOException {
        byte[] bytes = Files.readAllBytes(segment);
        int batch = lateBatch(bytes);
        Arrays.fill(bytes, batch + within, batch + 700, (byte) 0);
        Files.write(segment, bytes);
        assertCutAt(endAfterRecovery(bytes), true);
        // The same just after Kafka has begun a new segment.
        Files.createFile(segment.resolveSibling("00000000000000000742.log"));
        assertCutAt(endAfterRecovery(bytes), true);
    }

    @Slow
    @Test
    void zerosThatLeaveEveryHeaderAsItIs() throws IOException {
        byte[] bytes = Files.readAllBytes(segment);
        int batch = lateBatch(bytes);
        Arrays.fill(bytes, batch + 61, batch + 70, (byte) 0);
        Files.write(segment, bytes);
        assertCutAt(endAfterRecovery(bytes), true);
    }

    @Test
    void aReplicaWithAHoleDoesNotLeadAndItsEndIsSaved() throws IOException {
        zero(1, 1);
        String said = Ran.run("partitions", "--stopped", "--topic", "orders-3", capture.toString()).flat();
        assertTrue(said.contains("best replica on broker 1"), said);
        assertTrue(said.contains("saves the messages that Kafka would discard") && said.contains("orders-3 offsets 596 to 741"),
            said);
        assertFalse(said.matches(".*LOST [^.]*orders-3.*"), "what can still be saved is not lost: " + said);
    }

    @Test
    void theScriptSavesTheFolderAndSaysWhatItIsCalled(@TempDir Path out) throws IOException {
        zero(1, 1);
        Path folder = out.resolve("second try");
        String said = Ran.run("partitions", "--stopped", "--output", folder.toString(), capture.toString()).flat();
        assertTrue(said.contains("Its commands call this folder fix"), said);
        assertTrue(Files.readString(folder.resolve("fix.sh")).contains("save orders-3 596 "));
    }

    @Slow
    @Test
    void aHoleInAnEarlierCaptureGetsNoAllClearAfterTheStart(@TempDir Path before) throws IOException {
        Captures.unpack(Path.of("src/test/packed/power-loss-before.tar.xz"), before);
        segment = before.resolve("node2/data/orders-3/00000000000000000000.log");
        String after = Captures.folder("power-loss-after").toString();
        assertFalse(Ran.run("audit", "--details", before.toString(), after).flat().contains("behind a hole"));
        zero(5, 1);
        String said = Ran.run("audit", "--details", before.toString(), after).flat();
        assertTrue(said.contains("In an earlier capture, batches of orders-3 lie behind a hole"), said);
    }

    @Test
    void aPreallocatedSegmentHasNoHole() throws IOException {
        Files.write(segment, Arrays.copyOf(Files.readAllBytes(segment), 2 << 20));
        String said = Ran.run("partitions", "--stopped", "--topic", "orders-3", capture.toString()).flat();
        assertTrue(said.contains("best replica on broker 2"), said);
        assertFalse(said.contains("a hole"), said);
    }

    /** The position of a batch behind the last one that the index names. */
    private static int lateBatch(byte[] bytes) {
        int batch = 0;
        while (batch < bytes.length - 1500) {
            batch += 12 + ByteBuffer.wrap(bytes).getInt(batch + 8);
        }
        return batch;
    }

    private byte[] zero(int page, int pages) throws IOException {
        byte[] bytes = Files.readAllBytes(segment);
        Arrays.fill(bytes, page * PAGE, Math.min(bytes.length, (page + pages) * PAGE), (byte) 0);
        Files.write(segment, bytes);
        return bytes;
    }

    /** As {@code LogSegment.recover} finds it. */
    private static long endAfterRecovery(byte[] bytes) {
        long end = 0;
        try {
            for (RecordBatch batch : MemoryRecords.readableRecords(ByteBuffer.wrap(bytes)).batches()) {
                batch.ensureValid();
                end = batch.nextOffset();
            }
            throw new AssertionError("the zeros have done no harm");
        } catch (CorruptRecordException cut) {
            return end;
        }
    }
}
