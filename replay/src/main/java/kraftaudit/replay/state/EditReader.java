package kraftaudit.replay.state;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.LongConsumer;
import kraftaudit.reader.batch.Batches;
import kraftaudit.reader.batch.Scan;
import kraftaudit.reader.record.DecodedRecord;
import kraftaudit.reader.record.Decoder;
import kraftaudit.reader.record.RecordSchema;
import kraftaudit.reader.record.Schemas;
import kraftaudit.replay.copy.CheckpointFacts;
import kraftaudit.replay.state.Unexamined.Reason;

/** Turns the records of logs and checkpoints into edits. Not thread-safe. */
final class EditReader {
    /** The controller splits a larger decision into batches of this many records. */
    static final int SPLIT = 10_000;
    /** Progress is reported every this many offsets. */
    private static final long STRIDE = 1 << 14;

    private final Schemas schemas;
    private final RecordTypes types;
    private final Decoder decoder;
    private final long room;
    private final boolean readsPartitions;
    private final DecodedRecord values = new DecodedRecord();
    private final PartitionBytes bytes = new PartitionBytes();
    private final EditQueue queue;
    private KnownRecords known;
    /** By the numbers of the known records; null for partitions. */
    private Edit[] edits;
    private boolean thorough;

    /** @param checkpointLength of the newest checkpoint, in bytes */
    EditReader(Schemas schemas, RecordTypes types, long checkpointLength, EditQueue queue) {
        this.schemas = schemas;
        this.types = types;
        this.readsPartitions = types.of(Partitions.CHANGE).effect() == RecordTypes.Effect.PARTITION;
        this.decoder = new Decoder(schemas, false);
        this.room = Math.min(2 * checkpointLength + (1 << 20), Math.min(1 << 29, Runtime.getRuntime().maxMemory() / 24));
        this.queue = queue;
        forget();
    }

    private void forget() {
        known = new KnownRecords(room);
        edits = new Edit[1 << 8];
    }

    /** Decodes every record. The result must be the same. */
    void readThoroughly() {
        thorough = true;
    }

    /** @param reached gets the offset that was reached, now and then */
    void log(Batches in, Uncounted uncounted, Edit.Sink sink, LongConsumer reached) throws IOException {
        Source source = new Source(null);
        long reported = 0;
        queue.begin(sink);
        while (in.nextBatch()) {
            if (in.baseOffset() - reported >= STRIDE) {
                reported = in.baseOffset();
                reached.accept(reported);
            }
            while (in.nextRecord()) {
                if (!in.isControl() && uncounted.has(in.offset())) {
                    continue;
                }
                if (in.key() == Partitions.CHANGE && readsPartitions && !thorough && bytes.readPlain(in, queue.changes())) {
                    source.moveTo(in);
                    queue.added(source);
                } else {
                    record(in, source, queue);
                }
            }
            if (in.count() != SPLIT && uncounted.visibleEnd(in.endOffset()) == in.endOffset()) {
                queue.decided();
            }
        }
        queue.finish();
    }

    /** @param origin what all its values get */
    ClusterState checkpoint(CheckpointFacts checkpoint, Origin origin) throws IOException {
        ClusterState state = new ClusterState(false);
        if (readsPartitions) {
            state.makeRoom(checkpoint.scan().orElseThrow().recordCounts().getOrDefault(Partitions.CREATE, 0L).intValue());
        }
        queue.begin(new StateEditor(state, Change.Listener.NONE, fault -> { }));
        Batches in = Batches.open(checkpoint.scan().orElseThrow(), 0, Long.MAX_VALUE);
        Source source = new Source(origin);
        while (in.nextBatch()) {
            while (in.nextRecord()) {
                record(in, source, queue);
            }
        }
        queue.finish();
        return state;
    }

    /**
     * Passes on the records at the offsets {@code [from, to)} of a checkpoint.
     *
     * @param length about how many bytes they have
     * @throws UncheckedIOException if the file cannot be read any more
     */
    void match(Scan checkpoint, long from, long to, long length, Matches matches) {
        if (known.isFull()) {
            forget();
            matches.forget();
        }
        known.makeRoom(length);
        Source unused = new Source(null);
        try {
            Batches in = Batches.open(checkpoint, from, to);
            while (in.nextBatch()) {
                while (in.nextRecord()) {
                    if (!matches.takes(numberOf(in))) {
                        record(in, unused, matches);
                    }
                }
            }
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    private int numberOf(Batches in) {
        return thorough || in.fault().isPresent() ? KnownRecords.NONE : known.numberOf(in);
    }

    private void record(Batches in, Source source, Edit.Sink sink) {
        RecordTypes.RecordType type = in.key() == Batches.NO_KEY ? null : types.of(in.key());
        source.moveTo(in);
        boolean ofPartition = type != null && type.effect() == RecordTypes.Effect.PARTITION;
        PartitionEdit partition = ofPartition && !thorough ? bytes.read(in) : null;
        if (partition != null) {
            sink.edit(partition, source);
        } else if (type == null || type.effect() != RecordTypes.Effect.NONE) {
            other(in, type, source, sink);
        }
    }

    /** @param type null if it is unknown */
    private void other(Batches in, RecordTypes.RecordType type, Source source, Edit.Sink sink) {
        if (type == null && in.key() != Batches.NO_KEY && schemas.isOnlyInJar(in.key())) {
            decode(in, source, sink);
        } else if (type == null) {
            sink.unexamined(in.key() == Batches.NO_KEY ? new Unexamined("record without a type", Reason.DAMAGED)
                : new Unexamined("record type " + in.key(), Reason.UNKNOWN_TYPE), source);
        } else if (type.effect() == RecordTypes.Effect.PARTITION) {
            if (decode(in, source, sink)) {
                sink.edit(Partitions.read(values, in.key() == Partitions.CREATE), source);
            }
        } else {
            int number = numberOf(in);
            Edit edit = number != KnownRecords.NONE && number < edits.length ? edits[number] : null;
            if (edit == null && decode(in, source, sink)) {
                edit = type.edit(values);
                keep(decoder.layout().newFields.isEmpty() ? number : KnownRecords.NONE, edit);
            }
            if (edit != null) {
                sink.edit(edit, source);
            }
        }
    }

    private void keep(int number, Edit edit) {
        if (number >= edits.length) {
            edits = Arrays.copyOf(edits, 2 * number);
        }
        if (number != KnownRecords.NONE) {
            edits[number] = edit;
        }
    }

    private boolean decode(Batches in, Source source, Edit.Sink sink) {
        values.clear();
        Decoder.Outcome outcome = in.decode(decoder, values);
        if (outcome == Decoder.Outcome.DECODED) {
            RecordSchema layout = decoder.layout();
            if (!layout.isUnderstood || !layout.newFields.isEmpty()) {
                Unexamined.of(schemas.typeName(in.key()).orElseThrow(), layout, values)
                    .ifPresent(record -> sink.unexamined(record, source));
            }
            return layout.isUnderstood;
        }
        // Several drafts claim the key of the profile, so a record that does not fit may be of another type.
        Optional<String> type = schemas.typeName(in.key()).filter(name -> !types.isOfProfile(in.key()));
        // A jar may be of a slightly different build, so only a known layout shows damage.
        boolean isDamaged = outcome == Decoder.Outcome.UNDECODABLE && !schemas.isOnlyInJar(in.key());
        Reason reason = isDamaged ? Reason.DAMAGED : Reason.UNKNOWN_VERSION;
        sink.unexamined(new Unexamined(type.orElse("record type " + in.key()), type.isPresent() ? reason : Reason.UNKNOWN_TYPE),
            source);
        return false;
    }
}
