package kraftaudit.replay.account.nodes;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import kraftaudit.reader.identity.CopyNotes;
import kraftaudit.reader.identity.FileReading;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.EpochSpan;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.replay.state.Origin;

/**
 * What the newest copy of a node's metadata log shows about its process.
 *
 * @param last    its last record
 * @param process what {@code collect} saw, or the user says
 * @param noted   when {@code collect} began to copy it, in milliseconds since 1970; negative if it did not
 * @param wasClosed  whether Kafka shut down, or started again, after that record
 * @param isObserver whether the node is known to have no vote
 */
public record Sighting(Origin last, CopyNotes.Kafka process, long noted, boolean wasClosed, boolean isObserver) {
    /** By node id. */
    public static Map<Integer, Sighting> of(CaptureHistory history) {
        Map<Integer, Sighting> all = new TreeMap<>();
        Optional<VoterSet> voters = history.main().flatMap(Branch::lastVoters);
        for (CopyHistory copy : history.series().current()) {
            if (copy.id().nodeId().isPresent() && !copy.epochs().isEmpty()) {
                int node = copy.id().nodeId().getAsInt();
                boolean isObserver = voters.filter(set -> !set.ids().contains(node)).isPresent();
                all.merge(node, of(copy, history.options().wasStopped(node), isObserver),
                    (kept, other) -> kept.time() >= other.time() ? kept : other);
            }
        }
        return all;
    }

    private static Sighting of(CopyHistory copy, boolean saidStopped, boolean isObserver) {
        EpochSpan last = copy.epochs().getLast();
        Optional<CopyNotes> notes = copy.scan().copyNotes().flatMap(FileReading::value);
        CopyNotes.Kafka process = notes.filter(CopyNotes::sawKafka).map(CopyNotes::kafka)
            .orElse(saidStopped ? CopyNotes.Kafka.STOPPED : CopyNotes.Kafka.UNKNOWN);
        return new Sighting(new Origin(copy.held().endOffset() - 1, last.epoch(), last.lastTimestamp(), false), process,
            notes.map(note -> note.from().toEpochMilli()).orElse(-1L), copy.wasClosedAtEnd(), isObserver);
    }

    public boolean wasCopiedAfter(long time) {
        return noted > time;
    }

    /** Whether {@code collect} saw its process running after a time. */
    public boolean ranAfter(long time) {
        return process == CopyNotes.Kafka.RUNNING && wasCopiedAfter(time);
    }

    long time() {
        return last.timestamp();
    }
}
