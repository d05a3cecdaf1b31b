package kraftaudit.reader.batch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.capture.FileKind;
import kraftaudit.reader.record.Decoder;
import kraftaudit.reader.record.JsonText;
import kraftaudit.written.Batches;
import kraftaudit.written.Control;
import kraftaudit.written.Damaging;
import kraftaudit.written.DataValues;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;

/** The contents of unusual records, and the notes about them. */
class RecordPayloadTest {
    private static final long TIME = 1_795_983_200_000L;

    private kraftaudit.reader.batch.Batches record;

    private RecordPayload only(byte[] batch) throws IOException {
        String name = "00000000000000000000.log";
        ByteBuffer direct = ByteBuffer.allocateDirect(batch.length).put(batch).flip();
        record = new kraftaudit.reader.batch.Batches(new CapturedFile(Path.of(name), name, FileKind.SEGMENT, batch.length, ""),
            direct.asReadOnlyBuffer(), 0);
        assertTrue(record.nextBatch());
        assertEquals(batch.length, record.position());
        RecordPayload reader = new RecordPayload(Scans.SCHEMAS, Scans.PROFILE, false);
        reader.of(record);
        return reader;
    }

    private static String payload(RecordPayload reader) {
        JsonText out = new JsonText();
        assertEquals(Decoder.Outcome.DECODED, reader.decode(out));
        return out.toString();
    }

    @Test
    void recordsWithKeysHeadersAndTimesOfTheirOwn() throws IOException {
        byte[] level = DataValues.metadataVersion(21);
        byte[] batch = Batches.batch(0, 1, TIME, false, org.apache.kafka.common.compress.Compression.NONE, List.of(
            new SimpleRecord(TIME, null, level),
            new SimpleRecord(TIME + 300, null, level),
            new SimpleRecord(TIME, new byte[] {1, 2}, level),
            new SimpleRecord(TIME, null, level, new Header[] {new RecordHeader("k", new byte[] {0}),
            new RecordHeader("l", null)}),
            new SimpleRecord(TIME, null, new byte[0]),
            new SimpleRecord(TIME, (byte[]) null, (byte[]) null),
            new SimpleRecord(TIME, null, level)));
        RecordPayload reader = only(batch);
        List<List<String>> notes = List.of(List.of(), List.of("timestampDelta is 300, not 0"),
            List.of("the record has a key of 2 bytes"),
            List.of("the record has 2 headers"));
        for (List<String> note : notes) {
            assertTrue(record.nextRecord());
            assertEquals("{\"name\":\"metadata.version\",\"featureLevel\":21}", payload(reader));
            assertEquals(note, reader.notes());
            assertEquals(note.equals(notes.get(1)) ? TIME + 300 : TIME, record.timestamp());
        }
        for (String found : List.of("0 bytes", "null")) {
            assertTrue(record.nextRecord());
            assertEquals(kraftaudit.reader.batch.Batches.NO_KEY, record.key());
            assertEquals(Decoder.Outcome.UNDECODABLE, reader.decode(new JsonText()));
            assertEquals(found, record.fault().orElseThrow().found());
        }
        assertTrue(record.nextRecord());
        assertEquals("{\"name\":\"metadata.version\",\"featureLevel\":21}", payload(reader));
        assertEquals(batch.length, record.recordPosition() + record.length());
        assertFalse(record.nextRecord());
    }

    /** Records around the limits of one-byte and two-byte lengths, and more records than one byte can count. */
    @Test
    void recordsOfManyLengths() throws IOException {
        List<SimpleRecord> records = new ArrayList<>();
        for (int length = 0; length < 300; length++) {
            records.add(new SimpleRecord(TIME, null, DataValues.topic("x".repeat(length),
                new org.apache.kafka.common.Uuid(1, length))));
        }
        records.add(new SimpleRecord(TIME, null, DataValues.topic("x".repeat(20_000), new org.apache.kafka.common.Uuid(1, 2))));
        RecordPayload reader = only(Batches.batch(0, 1, TIME, false, org.apache.kafka.common.compress.Compression.NONE, records));
        int count = 0;
        while (record.nextRecord()) {
            assertEquals(count, record.offset());
            assertTrue(payload(reader).startsWith("{\"name\":\"" + "x".repeat(count == 300 ? 20_000 : count) + "\","));
            assertEquals(List.of(), reader.notes());
            count++;
        }
        assertEquals(301, count);
    }

    /** Batches and records that are longer than the window, and longer than any that Kafka writes. */
    @Test
    void recordsLongerThanTheWindow() throws IOException {
        byte[] large = new byte[3 << 20];
        byte[] value = DataValues.hex("01840400");
        System.arraycopy(value, 0, large, 0, value.length);
        byte[] huge = new byte[Decoder.LONGEST_VALUE + 100];
        huge[0] = 1;
        huge[1] = 2;
        List<SimpleRecord> records = new ArrayList<>();
        for (byte[] each : List.of(DataValues.noOp(), large, DataValues.noOp(), huge, DataValues.noOp())) {
            records.add(new SimpleRecord(TIME, null, each));
        }
        RecordPayload reader = only(Batches.batch(0, 1, TIME, false, org.apache.kafka.common.compress.Compression.NONE, records));
        assertTrue(record.nextRecord());
        assertEquals("{}", payload(reader));
        assertTrue(record.nextRecord());
        assertEquals(516, record.key());
        assertEquals(Decoder.Outcome.UNKNOWN_TYPE, reader.decode(new JsonText()));
        assertEquals((3 << 20) - 4, record.messageLength());
        assertTrue(record.nextRecord());
        assertEquals("{}", payload(reader));
        assertTrue(record.nextRecord());
        assertEquals(Decoder.Outcome.UNDECODABLE, reader.decode(new JsonText()));
        assertEquals("at most " + Decoder.LONGEST_VALUE + " bytes", record.fault().orElseThrow().expected());
        assertEquals((Decoder.LONGEST_VALUE + 97) + " bytes", record.fault().orElseThrow().found());
        assertTrue(record.nextRecord());
        assertEquals("{}", payload(reader));
        assertFalse(record.nextRecord());
    }

    /** A length that takes more bytes than necessary leads to the same record, and the value ends where its length says. */
    @Test
    void lengthsInMoreBytesThanTheyNeed() throws IOException {
        // Length 11 in two bytes, value length 4 in two bytes: 0x8e 0x01 would be 71, so the padding byte is 0x00.
        byte[] batch = Batches.data(0, 1, TIME, DataValues.hex("0114000000"));
        byte[] shorter = Damaging.edit(batch, bytes -> bytes.put(61, (byte) 0x16).put(66, (byte) 0x88).put(67, (byte) 0x00)
            .put(68, (byte) 1)
            .put(69, (byte) 0x14).put(70, (byte) 0).put(71, (byte) 0).put(72, (byte) 0));
        RecordPayload reader = only(Damaging.checksummed(shorter, 0));
        assertTrue(record.nextRecord());
        assertEquals("{}", payload(reader));
        assertEquals(20, record.key());
    }

    /** Numbers before a message in a form that Kafka reads but does not write. */
    @Test
    void framesInMoreBytesThanTheyNeed() throws IOException {
        byte[] batch = Batches.data(0, 1, TIME, DataValues.hex("01 14 00 00"), DataValues.hex("8100 14 00 00"),
            DataValues.hex("01 948000 00 00"),
            DataValues.hex("01 14 8000 00"), DataValues.hex("81808000 9400 80808080 00 00"), DataValues.hex("01 8404 00 ff"),
            DataValues.hex("01 848400 00 ff"));
        RecordPayload reader = only(batch);
        List<List<String>> notes = List.of(List.of(), List.of("frame version takes 2 bytes where 1 would do"),
            List.of("api key takes 3 bytes where 1 would do"), List.of("version takes 2 bytes where 1 would do"),
            List.of("frame version takes 4 bytes where 1 would do", "api key takes 2 bytes where 1 would do",
            "version takes 5 bytes where 1 would do"));
        for (List<String> note : notes) {
            assertTrue(record.nextRecord());
            assertEquals("{}", payload(reader));
            assertEquals(20, record.key());
            assertEquals(note, reader.notes());
        }
        for (List<String> note : List.of(List.<String>of(), List.of("api key takes 3 bytes where 2 would do"))) {
            assertTrue(record.nextRecord());
            assertEquals(Decoder.Outcome.UNKNOWN_TYPE, reader.decode(new JsonText()));
            assertEquals(516, record.key());
            assertEquals(note, reader.notes());
        }
    }

    @Test
    void controlRecordsSayWhatIsOddAboutTheirKeys() throws IOException {
        byte[] batch = Batches.control(0, 1, TIME, Control.kraftVersion(1),
            Control.raw(DataValues.hex("0001 0005 ff"), DataValues.hex("0000 0001 00")),
            Control.raw(DataValues.hex("0000"), DataValues.hex("00")), Control.raw(5, DataValues.hex("0003 0001 00 aa")));
        RecordPayload reader = only(batch);
        assertTrue(record.nextRecord());
        assertEquals("{\"version\":0,\"kRaftVersion\":1}", payload(reader));
        assertEquals(List.of(), reader.notes());
        assertTrue(record.nextRecord());
        payload(reader);
        assertEquals(List.of("the key has 5 bytes, not 4", "the key's version is 1, not 0"), reader.notes());
        assertTrue(record.nextRecord());
        assertEquals(Decoder.Outcome.UNDECODABLE, reader.decode(new JsonText()));
        assertTrue(record.nextRecord());
        payload(reader);
        assertEquals(List.of("version 3 is unknown, read as version 0, 1 byte left"), reader.notes());
    }
}
