package kraftaudit.replay.lineage;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import kraftaudit.reader.directory.DirectoryScan;
import kraftaudit.reader.event.RecordAt;
import kraftaudit.reader.identity.DirectoryId;
import kraftaudit.reader.node.NodeCopies;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.Status;
import kraftaudit.replay.copy.CopyHistory;

/**
 * A topic that has a partition folder. A broker only acts on committed records, so the log was committed up to the record of that
 * topic.
 */
record CreatedTopic(RecordAt at, String folder) {
    /** The last one on a branch beside the main one. */
    static Optional<CreatedTopic> lastOn(Branch tail, CaptureHistory history) {
        return last(tail, tail.forkOffset().orElseThrow(), at -> history.status(at.offset(), at.epoch()) == Status.LOST, history);
    }

    /** The last one on the main branch, from an offset on. */
    static Optional<CreatedTopic> lastFrom(long offset, CaptureHistory history) {
        return history.main().flatMap(main -> last(main, offset, at -> at.offset() >= offset, history));
    }

    String source() {
        return "the partition folder " + folder;
    }

    private static Optional<CreatedTopic> last(Branch branch, long from, Predicate<RecordAt> isWanted, CaptureHistory history) {
        Map<DirectoryId, RecordAt> topics = new HashMap<>();
        history.named(branch.copies()).max(Comparator.comparingLong(copy -> copy.held().endOffset())).stream()
            .flatMap(longest -> longest.scan().segments().stream())
            .flatMap(segment -> TopicWrites.in(segment, from).writes().stream())
            .filter(write -> isWanted.test(write.at()))
            .forEach(write -> write.created().ifPresent(id -> topics.put(id, write.at())));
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
}
