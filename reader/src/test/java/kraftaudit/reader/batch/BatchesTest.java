package kraftaudit.reader.batch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import kraftaudit.reader.capture.CaptureFinder;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.capture.FileKind;
import kraftaudit.reader.directory.Reader;
import kraftaudit.reader.event.Event;
import kraftaudit.reader.event.RecordAt;
import kraftaudit.reader.event.Remark;
import kraftaudit.reader.record.DecodedRecord;
import kraftaudit.reader.record.Decoder;
import kraftaudit.written.Damaging;
import kraftaudit.written.DataValues;
import kraftaudit.written.Slow;
import kraftaudit.written.WrittenBatch;
import kraftaudit.written.WrittenLog;
import org.apache.kafka.common.record.internal.FileLogInputStream.FileChannelRecordBatch;
import org.apache.kafka.common.record.internal.FileRecords;
import org.apache.kafka.common.record.internal.Record;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares batches and records with Kafka's own reader, in ranges and from a given position on. {@link Scans} compares them
 * with every scan.
 */
class BatchesTest {
    private static final long TIME = 1_795_983_200_000L;
    private static final WrittenLog LOG = WrittenLog.of("lead 1; noop 2; noop + topic orders + noop; lead 2; noop");

    @TempDir
    private Path folder;

    private static Batches over(byte[] bytes) {
        String name = "00000000000000000000.log";
        ByteBuffer direct = ByteBuffer.allocateDirect(bytes.length).put(bytes).flip();
        return new Batches(new CapturedFile(Path.of(name), name, FileKind.SEGMENT, bytes.length, ""), direct.asReadOnlyBuffer(),
            0);
    }

    static List<Path> samples() {
        return Scans.samples();
    }

    /** Only sound batches are compared here, because Kafka's reader does not check most of what can be wrong. */
    @Slow
    @ParameterizedTest
    @MethodSource("samples")
    void asKafkaReadsThem(Path file) throws IOException {
        FileKind kind = file.toString().endsWith(".log") ? FileKind.SEGMENT : FileKind.CHECKPOINT;
        Batches batches = Batches.open(new CapturedFile(file, file.getFileName().toString(), kind, Files.size(file), ""));
        try (FileRecords records = FileRecords.open(file.toFile(), false)) {
            for (FileChannelRecordBatch kafka : records.batches()) {
                if (!kafka.isValid()) {
                    return;
                }
                assertTrue(batches.nextBatch());
                assertEquals(kafka.position(), batches.batchPosition());
                assertEquals(kafka.sizeInBytes(), batches.batchLength());
                assertEquals(kafka.nextOffset(), batches.endOffset());
                assertEquals(kafka.partitionLeaderEpoch(), batches.epoch());
                assertEquals(kafka.isControlBatch(), batches.isControl());
                for (Record record : kafka) {
                    assertTrue(batches.nextRecord());
                    assertEquals(record.offset(), batches.offset());
                    assertEquals(record.timestamp(), batches.timestamp());
                    assertEquals(record.sizeInBytes(), batches.length());
                    assertEquals(record.valueSize(), batches.value().remaining());
                }
                assertFalse(batches.nextRecord());
            }
        }
    }

    /** Two records with swapped offset deltas: as in KRaft, every reader counts the offsets and ignores the deltas. */
    @Test
    void oneRecordAtOneOffsetForEveryReader() throws IOException {
        byte[] batch = kraftaudit.written.Batches.data(0, 1, TIME, DataValues.begin("first"), DataValues.metadataVersion(21));
        int second = 62 + batch[61] / 2;
        byte[] swapped = Damaging.checksummed(Damaging.set(Damaging.set(batch, 64, 2), second + 3, 0), 0);
        Path log = Files.write(folder.resolve("00000000000000000000.log"), swapped);
        Scan scan = Scans.file(log);

        assertEquals(2, scan.remarkCounts().get(Remark.Kind.OFFSET_DELTA), "there is a remark about it");
        assertEquals(List.of(0L, 1L), List.of(Scans.events(scan, Event.BeginTransaction.class).get(0).at().offset(),
            Scans.events(scan, Event.FeatureLevel.class).get(0).at().offset()));
        RecordDetails details = new RecordDetails(Scans.SCHEMAS, Scans.PROFILE);
        assertEquals("BEGIN_TRANSACTION_RECORD", details.atOffset(List.of(scan), 0).orElseThrow().type());
        assertEquals("FEATURE_LEVEL_RECORD", details.atOffset(List.of(scan), 1).orElseThrow().type());
        assertEquals(1, details.atPosition(scan, second).orElseThrow().offset().orElseThrow());
        for (Batches batches : List.of(over(swapped), Batches.open(scan, 1, 2))) {
            assertTrue(batches.nextBatch());
            while (batches.nextRecord()) {
                assertEquals(batches.offset() == 0 ? 23 : 12, batches.key());
            }
        }
    }

    // ---- ranges of a scanned file ----

    private Scan scan(byte[] segment) throws Exception {
        Path node = LOG.node("id", 1, 1).segment(0, segment).write(folder.resolve("node1"));
        return Reader.read(CaptureFinder.find(List.of(node)), Scans.SCHEMAS, Scans.PROFILE, 1, Optional.empty(), Optional.empty())
            .get(0).segments().get(0);
    }

    private static List<Batch> batches(Scan scan, long from, long to) throws IOException {
        List<Batch> found = new ArrayList<>();
        Batches batches = Batches.open(scan, from, to);
        while (batches.nextBatch()) {
            found.add(batches.batch());
        }
        return found;
    }

    private static List<RecordAt> records(Scan scan, long from, long to) throws IOException {
        List<RecordAt> found = new ArrayList<>();
        Batches batches = Batches.open(scan, from, to);
        while (batches.nextBatch()) {
            while (batches.nextRecord()) {
                found.add(batches.at());
            }
        }
        return found;
    }

    @Test
    void everyBatchAsItWasWritten() throws Exception {
        List<Batch> found = batches(scan(LOG.bytes()), 0, Long.MAX_VALUE);
        assertEquals(LOG.batches().stream().map(WrittenBatch::baseOffset).toList(),
            found.stream().map(Batch::baseOffset).toList());
        assertEquals(LOG.batches().stream().map(WrittenBatch::endOffset).toList(), found.stream().map(Batch::endOffset).toList());
        assertEquals(List.of(1, 1, 1, 1, 2, 2), found.stream().map(Batch::epoch).toList());
        assertEquals(WrittenLog.START + 3000, found.get(3).maxTimestamp());
        assertTrue(found.get(1).sameContent(found.get(1)));
        assertFalse(found.get(1).sameContent(found.get(2)));
    }

    @Test
    void thoseThatHoldAnOffsetOfTheRange() throws Exception {
        Scan scan = scan(LOG.bytes());
        assertEquals(List.of(3L), batches(scan, 4, 5).stream().map(Batch::baseOffset).toList());
        assertEquals(List.of(2L, 3L), batches(scan, 2, 4).stream().map(Batch::baseOffset).toList());
        assertEquals(List.of(), batches(scan, 8, 99));
        assertEquals(List.of(2L, 3L, 4L, 5L, 6L), records(scan, 2, 7).stream().map(RecordAt::offset).toList());
        assertEquals(List.of(3L, 3L), records(scan, 4, 6).stream().map(RecordAt::baseOffset).toList());
    }

    @Test
    void damageIsLeftOut() throws Exception {
        byte[] bytes = LOG.bytes();
        Scan scan = scan(Damaging.flip(bytes, bytes.length - 1, 1));
        assertEquals(List.of(0L, 1L, 2L, 3L, 6L), batches(scan, 0, 99).stream().map(Batch::baseOffset).toList());
    }

    @Test
    void whatARecordHoldsAndWhere() throws Exception {
        Scan scan = scan(LOG.bytes());
        Batches batches = Batches.open(scan, 4, 5);
        assertTrue(batches.nextBatch() && batches.nextRecord());
        DecodedRecord values = new DecodedRecord();
        assertEquals(Decoder.Outcome.DECODED, batches.decode(new Decoder(Scans.SCHEMAS, false), values));
        int name = values.field(DecodedRecord.ROOT, "name");
        assertEquals("orders", values.text(name));
        byte[] bytes = Files.readAllBytes(scan.file().path());
        assertEquals("orders", new String(bytes, (int) values.position(name),
            (int) (values.endPosition(name) - values.position(name)),
            StandardCharsets.UTF_8));
        assertFalse(batches.nextRecord() || batches.nextBatch());
    }

    @Test
    void aFileThatIsNoLongerTheSame() throws Exception {
        Scan scan = scan(LOG.bytes());
        byte[] bytes = Files.readAllBytes(scan.file().path());
        Files.write(scan.file().path(), Arrays.copyOf(bytes, bytes.length - 20));
        assertThrows(IOException.class, () -> records(scan, 0, 99));
        Files.write(scan.file().path(), new byte[bytes.length]);
        assertThrows(IOException.class, () -> records(scan, 0, 99));
        Files.delete(scan.file().path());
        assertEquals("no such file or folder", assertThrows(IOException.class, () -> records(scan, 0, 99)).getMessage());
    }

    // ---- from a given position on ----

    @Test
    void everyOffsetAndPositionIsFound() throws IOException {
        for (long offset = 0; offset < 60; offset++) {
            Batches batches = over(Scans.log());
            batches.skipToOffset(offset);
            assertTrue(batches.nextBatch());
            assertTrue(batches.baseOffset() <= offset && offset < batches.endOffset(), offset + " in " + batches.batch());
        }
        for (int position = 0; position < 4586; position++) {
            Batches batches = over(Scans.log());
            batches.skipToPosition(position);
            assertTrue(batches.nextBatch());
            assertTrue(batches.batchPosition() <= position && position < batches.position(), position + " in " + batches.batch());
        }
    }

    /** With any damage, reading from an offset on finds the same batches as reading everything. */
    @Test
    void skippingInDamagedFiles() throws IOException {
        Random random = new Random(11);
        for (int round = 0; round < 3000; round++) {
            byte[] bytes = Scans.log();
            for (int i = random.nextInt(3); i >= 0; i--) {
                bytes = Damaging.flip(bytes, random.nextInt(bytes.length), 1 << random.nextInt(8));
            }
            long offset = random.nextInt(61);
            List<Integer> whole = positions(over(bytes), offset);
            Batches batches = over(bytes);
            batches.skipToOffset(offset);
            assertEquals(whole, positions(batches, offset), () -> "offset " + offset);
        }
    }

    /** Positions of the sound batches that hold this offset or later ones. */
    private static List<Integer> positions(Batches batches, long offset) throws IOException {
        List<Integer> positions = new ArrayList<>();
        Optional<Region> region = Optional.empty();
        do {
            while (batches.nextBatch()) {
                if (batches.endOffset() > offset && batches.baseOffset() < 1000) {
                    positions.add(batches.batchPosition());
                }
            }
            region = batches.nextRegion();
        } while (region.isPresent());
        return positions;
    }

    @Test
    void saysWhichOffsetFollows() throws IOException {
        Batches batches = over(Damaging.set(Scans.log(), 4007, 1));
        assertEquals(OptionalLong.of(0), batches.nextOffset());
        while (batches.nextBatch()) {
            assertEquals(OptionalLong.of(batches.endOffset()), batches.nextOffset());
        }
        assertEquals(3938, batches.position());
        assertEquals(OptionalLong.of(51), batches.nextOffset());
        assertEquals(72, batches.nextRegion().orElseThrow().length());
        assertEquals(OptionalLong.of(52), batches.nextOffset());
        assertTrue(batches.nextBatch());
        assertEquals(4010, batches.batchPosition());
    }

    @Test
    void whatCannotBeOpenedSaysWhyWithoutItsPath() {
        CapturedFile gone = new CapturedFile(Path.of("/nowhere/at/all"), "a.log", FileKind.SEGMENT, 0, "");
        assertEquals("no such file or folder", assertThrows(IOException.class, () -> Batches.open(gone)).getMessage());
    }
}
