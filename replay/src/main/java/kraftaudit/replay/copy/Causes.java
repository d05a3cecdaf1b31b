package kraftaudit.replay.copy;

import kraftaudit.reader.event.Place;
import kraftaudit.reader.event.RecordAt;

/** Creates the {@link Cause} of a step from each kind of evidence. */
final class Causes {
    private static final Place NOWHERE = new Place("", 0, 0);

    private Causes() {
    }

    static Cause record(LogState.Sourced record) {
        return ofRecord(Cause.Kind.RECORD, record);
    }

    static Cause undecodable(LogState.Sourced record) {
        return ofRecord(Cause.Kind.UNKNOWN, record);
    }

    static Cause checkpoint(CheckpointFacts checkpoint) {
        return new Cause(Cause.Kind.CHECKPOINT, checkpoint.copy(), wholeFile(checkpoint), checkpoint.id().endOffset() - 1,
            checkpoint.id().epoch(), checkpoint.timestamp());
    }

    static Cause zeroCheckpoint(CheckpointFacts checkpoint) {
        return new Cause(Cause.Kind.ZERO_CHECKPOINT, checkpoint.copy(), wholeFile(checkpoint), -1, 0, checkpoint.timestamp());
    }

    static Cause logBegin() {
        return new Cause(Cause.Kind.LOG_BEGIN, "", NOWHERE, -1, -1, -1);
    }

    static Cause missingFrom(long offset) {
        return new Cause(Cause.Kind.UNKNOWN, "", NOWHERE, offset, -1, -1);
    }

    private static Cause ofRecord(Cause.Kind kind, LogState.Sourced record) {
        RecordAt at = record.event().at();
        return new Cause(kind, record.copy(), at.place(), at.offset(), at.epoch(), at.timestamp());
    }

    private static Place wholeFile(CheckpointFacts checkpoint) {
        return new Place(checkpoint.file().name(), 0, checkpoint.file().length());
    }
}
