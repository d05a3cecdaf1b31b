package kraftaudit.replay.lineage;

import java.io.IOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.reader.batch.Batches;
import kraftaudit.reader.batch.Scan;
import kraftaudit.reader.directory.DirectoryScan;
import kraftaudit.reader.event.RecordAt;
import kraftaudit.reader.identity.DirectoryId;
import kraftaudit.reader.node.NodeCopies;
import kraftaudit.reader.record.Cursor;
import kraftaudit.reader.record.Malformed;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.Status;
import kraftaudit.replay.copy.CopyHistory;

/**
 * A topic of a lost tail that has a partition folder. A broker only acts on committed records, so the tail was committed up to
 * the record of that topic.
 */
record CreatedTopic(RecordAt at, String folder) {
    private static final int TOPIC_RECORD = 2;

    /** The last one on a branch beside the main one. */
    static Optional<CreatedTopic> lastOn(Branch tail, CaptureHistory history) {
        Map<DirectoryId, RecordAt> topics = new HashMap<>();
        tail.copies().stream().limit(1).flatMap(name -> history.copy(name).stream())
            .flatMap(longest -> longest.scan().segments().stream())
            .forEach(segment -> topics.putAll(topicsIn(segment, tail.forkOffset().orElseThrow())));
        topics.values().removeIf(at -> history.status(at.offset(), at.epoch()) != Status.LOST);
        if (topics.isEmpty()) {
            return Optional.empty();
        }
        List<DirectoryScan> disks = Stream.concat(history.series().current().stream().map(CopyHistory::scan),
            history.others().stream().map(CaptureHistory.OtherDirectory::scan)).toList();
        return NodeCopies.of(disks, List.of()).nodes().stream().flatMap(node -> node.disks().stream())
            .flatMap(disk -> disk.contents().folders().stream())
            .flatMap(folder -> folder.topicId().map(topics::get).map(at -> new CreatedTopic(at, folder.file().name())).stream())
            .max(Comparator.comparingLong(topic -> topic.at().offset()));
    }

    /** Other rules report a file or a record that cannot be read. */
    private static Map<DirectoryId, RecordAt> topicsIn(Scan segment, long from) {
        Map<DirectoryId, RecordAt> topics = new HashMap<>();
        try {
            Batches records = Batches.open(segment, from, Long.MAX_VALUE).withoutNoOps();
            while (records.nextBatch()) {
                while (records.nextRecord()) {
                    if (records.key() == TOPIC_RECORD) {
                        topics.put(topicId(records.message()), records.at());
                    }
                }
            }
            return topics;
        } catch (IOException | Malformed unreadable) {
            return Map.of();
        }
    }

    /** A TopicRecord has the name and then the id. */
    private static DirectoryId topicId(Cursor message) {
        message.skip(message.uvarint("name") - 1, "name");
        int id = message.index();
        message.skip(2 * Long.BYTES, "topicId");
        return new DirectoryId(Cursor.int64(message.bytes(), id), Cursor.int64(message.bytes(), id + Long.BYTES));
    }
}
