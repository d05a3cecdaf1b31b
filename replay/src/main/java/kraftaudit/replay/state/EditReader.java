package kraftaudit.replay.state;

import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import kraftaudit.reader.batch.Batches;
import kraftaudit.reader.record.DecodedRecord;
import kraftaudit.reader.record.Decoder;
import kraftaudit.reader.record.Schemas;
import kraftaudit.replay.copy.CheckpointFacts;

/** Turns the records of logs and checkpoints into edits. Not thread-safe. */
final class EditReader {
    /** The controller splits a larger decision into batches of this many records. */
    static final int SPLIT = 10_000;

    private final Schemas schemas;
    private final RecordTypes types;
    private final Decoder decoder;
    private final KnownRecords known;
    private final DecodedRecord values = new DecodedRecord();
    private final PartitionBytes bytes = new PartitionBytes();
    private final PartitionEdit partition = new PartitionEdit();
    private boolean thorough;

    /** @param repeated about how many records will come again */
    EditReader(Schemas schemas, RecordTypes types, long repeated) {
        this.schemas = schemas;
        this.types = types;
        this.decoder = new Decoder(schemas, false);
        this.known = new KnownRecords(repeated);
    }

    /** Decodes every record. The result must be the same. */
    void readThoroughly() {
        thorough = true;
    }

    void log(Batches in, Uncounted uncounted, Edit.Sink sink) throws IOException {
        Source source = new Source(in, null);
        while (in.nextBatch()) {
            while (in.nextRecord()) {
                if (in.isControl() || !uncounted.has(in.offset())) {
                    record(in, source, sink);
                }
            }
            if (in.count() != SPLIT && uncounted.visibleEnd(in.endOffset()) == in.endOffset()) {
                sink.decided();
            }
        }
    }

    /** @param origin what all its values get */
    ClusterState checkpoint(CheckpointFacts checkpoint, Origin origin) throws IOException {
        ClusterState state = new ClusterState(false);
        checkpoint(checkpoint, origin, new StateEditor(state, Change.Listener.NONE, fault -> { }));
        return state;
    }

    /** False if the checkpoint differs from the state, or may do so. */
    boolean agrees(CheckpointFacts checkpoint, ClusterState state, Set<String> ignored) throws IOException {
        Agreement agreement = new Agreement(state, ignored);
        checkpoint(checkpoint, StateFold.origin(checkpoint), agreement);
        return agreement.holds();
    }

    private void checkpoint(CheckpointFacts checkpoint, Origin origin, Edit.Sink sink) throws IOException {
        Batches in = Batches.open(checkpoint.scan().orElseThrow(), 0, Long.MAX_VALUE);
        Source source = new Source(in, origin);
        while (in.nextBatch()) {
            while (in.nextRecord()) {
                record(in, source, sink);
            }
        }
    }

    private void record(Batches in, Source source, Edit.Sink sink) {
        RecordTypes.RecordType type = in.key() == Batches.NO_KEY ? null : types.of(in.key());
        if (type == null) {
            sink.unreadable(in.key() == Batches.NO_KEY ? "record without a type" : "record type " + in.key(),
                in.key() == Batches.NO_KEY, source);
        } else if (type.effect() == RecordTypes.Effect.PARTITION) {
            if (!thorough && bytes.read(in, partition) || decodePartition(in, source, sink)) {
                sink.edit(partition, source);
            }
        } else if (type.effect() != RecordTypes.Effect.NONE) {
            Edit edit = thorough || in.fault().isPresent() ? null : known.find(in);
            if (edit == null && decode(in, source, sink)) {
                edit = type.edit(values);
                known.keep(in, edit);
            }
            if (edit != null) {
                sink.edit(edit, source);
            }
        }
    }

    private boolean decodePartition(Batches in, Source source, Edit.Sink sink) {
        boolean decodes = decode(in, source, sink);
        if (decodes) {
            Partitions.read(values, in.key() == Partitions.CREATE, partition);
        }
        return decodes;
    }

    private boolean decode(Batches in, Source source, Edit.Sink sink) {
        values.clear();
        if (in.decode(decoder, values) == Decoder.Outcome.DECODED) {
            return true;
        }
        // Several drafts claim the key of the profile, so a record that does not fit may be of another type.
        Optional<String> type = schemas.typeName(in.key()).filter(name -> !types.isOfProfile(in.key()));
        sink.unreadable(type.orElse("record type " + in.key()), type.isPresent(), source);
        return false;
    }
}
