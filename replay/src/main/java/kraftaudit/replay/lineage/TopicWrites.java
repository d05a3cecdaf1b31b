package kraftaudit.replay.lineage;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kraftaudit.reader.batch.Batches;
import kraftaudit.reader.batch.Scan;
import kraftaudit.reader.event.RecordAt;
import kraftaudit.reader.identity.DirectoryId;
import kraftaudit.reader.record.Cursor;
import kraftaudit.reader.record.Malformed;
import kraftaudit.replay.copy.traces.RaftMessage.Applied;

/**
 * The records of a file that create a topic or change a setting, read without a replay. They also leave traces outside the log.
 *
 * @param isWhole false if the file or one of these records cannot be read. Other rules report that
 */
record TopicWrites(List<Write> writes, boolean isWhole) {
    private static final int TOPIC_RECORD = 2;
    private static final int CONFIG_RECORD = 4;
    private static final int TOPIC_RESOURCE = 2;

    /**
     * @param logged  what a controller logs when it applies the record
     * @param created the id of a new topic
     */
    record Write(RecordAt at, Applied logged, Optional<DirectoryId> created) {
    }

    static TopicWrites in(Scan file, long from) {
        List<Write> writes = new ArrayList<>();
        boolean isWhole = true;
        try {
            Batches records = Batches.open(file, from, Long.MAX_VALUE).withoutNoOps();
            while (records.nextBatch()) {
                while (records.nextRecord()) {
                    isWhole &= read(records, writes);
                }
            }
        } catch (IOException | Malformed unreadable) {
            isWhole = false;
        }
        return new TopicWrites(List.copyOf(writes), isWhole);
    }

    /** False if the record is malformed. */
    private static boolean read(Batches record, List<Write> into) {
        try {
            switch (record.key()) {
                case TOPIC_RECORD -> into.add(topic(record.at(), record.message()));
                case CONFIG_RECORD -> into.add(setting(record.at(), record.message()));
                default -> { }
            }
            return true;
        } catch (Malformed malformed) {
            return false;
        }
    }

    private static Write topic(RecordAt at, Cursor message) {
        String name = text(message, "name");
        int id = message.index();
        message.skip(2 * Long.BYTES, "topicId");
        return new Write(at, new Applied(Applied.What.CREATED, name, ""),
            Optional.of(new DirectoryId(Cursor.int64(message.bytes(), id), Cursor.int64(message.bytes(), id + Long.BYTES))));
    }

    private static Write setting(RecordAt at, Cursor message) {
        boolean isOfTopic = message.int8("resourceType") == TOPIC_RESOURCE;
        String resource = text(message, "resourceName");
        return new Write(at, new Applied(Applied.What.SETTING, isOfTopic ? resource : "", text(message, "name")),
            Optional.empty());
    }

    private static String text(Cursor message, String field) {
        int length = message.uvarint(field) - 1;
        int first = message.index();
        message.skip(length, field);
        return new String(message.bytes(), first, length, StandardCharsets.UTF_8);
    }
}
