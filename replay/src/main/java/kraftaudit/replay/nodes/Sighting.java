package kraftaudit.replay.nodes;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import kraftaudit.reader.identity.CopyNotes;
import kraftaudit.reader.identity.FileReading;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.EpochSpan;
import kraftaudit.replay.state.Origin;

/**
 * What the newest copy of a node's metadata log shows about its process.
 *
 * @param last    its last record
 * @param process what {@code collect} saw, or the user says
 * @param noted   when {@code collect} began to copy it, in milliseconds since 1970; negative if it did not
 */
public record Sighting(Origin last, CopyNotes.Kafka process, long noted) {
    /** By node id. */
    static Map<Integer, Sighting> of(CaptureHistory history) {
        Map<Integer, Sighting> all = new TreeMap<>();
        for (CopyHistory copy : history.series().current()) {
            if (copy.id().nodeId().isPresent() && !copy.epochs().isEmpty()) {
                int node = copy.id().nodeId().getAsInt();
                all.merge(node, of(copy, history.options().wasStopped(node)),
                    (kept, other) -> kept.time() >= other.time() ? kept : other);
            }
        }
        return all;
    }

    private static Sighting of(CopyHistory copy, boolean saidStopped) {
        EpochSpan last = copy.epochs().get(copy.epochs().size() - 1);
        Optional<CopyNotes> notes = copy.scan().copyNotes().flatMap(FileReading::value);
        CopyNotes.Kafka process = notes.filter(CopyNotes::sawKafka).map(CopyNotes::kafka)
            .orElse(saidStopped ? CopyNotes.Kafka.STOPPED : CopyNotes.Kafka.UNKNOWN);
        return new Sighting(new Origin(copy.held().endOffset() - 1, last.epoch(), last.lastTimestamp(), false), process,
            notes.map(note -> note.from().toEpochMilli()).orElse(-1L));
    }

    long time() {
        return last.timestamp();
    }
}
