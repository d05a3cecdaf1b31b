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

/** Reads the records that create a topic or change a setting, without a replay. They also leave traces outside the log. */
final class TopicWrites {
    private static final int TOPIC_RECORD = 2;
    private static final int CONFIG_RECORD = 4;
    private static final int TOPIC_RESOURCE = 2;

    /**
     * @param logged  what a controller logs when it applies the record
     * @param created the id of a new topic
     */
    record Write(RecordAt at, Applied logged, Optional<DirectoryId> created) {
    }

    private TopicWrites() {
    }

    /** Empty if the file or one of these records cannot be read. Other rules report that. */
    static Optional<List<Write>> in(Scan file, long from) {
        List<Write> writes = new ArrayList<>();
        try {
            Batches records = Batches.open(file, from, Long.MAX_VALUE).withoutNoOps();
            while (records.nextBatch()) {
                while (records.nextRecord()) {
                    switch (records.key()) {
                        case TOPIC_RECORD -> writes.add(topic(records.at(), records.message()));
                        case CONFIG_RECORD -> writes.add(setting(records.at(), records.message()));
                        default -> { }
                    }
                }
            }
            return Optional.of(writes);
        } catch (IOException | Malformed unreadable) {
            return Optional.empty();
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
