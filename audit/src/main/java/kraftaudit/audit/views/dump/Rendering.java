package kraftaudit.audit.views.dump;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import kraftaudit.reader.batch.Batches;
import kraftaudit.reader.batch.RecordPayload;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.record.JsonText;
import kraftaudit.replay.Status;

/**
 * Renders sound batches to bytes of output. There are only a few renderings. Each is used again and again, by one thread at a
 * time.
 */
final class Rendering implements Runnable {
    /** Arrays that have grown beyond this are not kept. */
    private static final int LARGEST_KEPT = 8 << 20;

    private final DumpOptions options;
    private final Lines lines;
    private final RecordPayload payload;
    private JsonText out = new JsonText();

    private Batches batches;
    private Wanted wanted;
    private Optional<CommitStatus> commits = Optional.empty();
    private Optional<Status> status = Optional.empty();
    private Stretches.SoundBatches stretch;
    private long limit = Long.MAX_VALUE;
    private long shown;

    Rendering(DumpOptions options) {
        this.options = options;
        this.lines = Lines.of(options);
        this.payload = new RecordPayload(options.schemas(), options.profile(), options.showSecrets());
    }

    /** Prepares for the batches of a file. */
    void open(Batches ofFile, CapturedFile file, Wanted inFile, Optional<CommitStatus> ofCopy) {
        batches = ofFile;
        payload.of(ofFile);
        lines.enter(file);
        wanted = inFile;
        commits = ofCopy;
    }

    /** Prepares the next {@link #run}, which renders these batches and shows at most this many records. */
    void prepare(Stretches.SoundBatches sound, long most) {
        stretch = sound;
        limit = most;
    }

    /** The output of the last run. */
    JsonText out() {
        return out;
    }

    /** Number of records shown by the last run. */
    long shown() {
        return shown;
    }

    @Override
    public void run() {
        out = out.raw().length() > LARGEST_KEPT ? new JsonText() : out;
        out.raw().setLength(0);
        shown = 0;
        try {
            batches();
        } catch (IOException changed) {
            throw new UncheckedIOException(changed);
        }
    }

    private void batches() throws IOException {
        batches.within(stretch.position(), stretch.end());
        Lines.BatchPlace place = new Lines.BatchPlace(stretch.expectedOffset(), stretch.epochBefore(), stretch.resumes());
        long endOffset = 0;
        int epoch = 0;
        while (shown < limit && batches.nextBatch()) {
            if (batches.batchPosition() > stretch.position()) {
                place = batches.baseOffset() == endOffset && batches.epoch() >= epoch ? Lines.BatchPlace.USUAL
                    : new Lines.BatchPlace(OptionalLong.of(endOffset), OptionalInt.of(epoch), false);
            }
            endOffset = batches.endOffset();
            epoch = batches.epoch();
            batch(place);
        }
    }

    private void batch(Lines.BatchPlace place) throws IOException {
        if (!wanted.batch(batches)) {
            return;
        }
        boolean batchShown = place.resumes() || wanted.rows(RowType.BATCH);
        if (batchShown) {
            lines.batch(out, batches, place);
        }
        boolean all = wanted.everyRecord() && !options.status() && !options.committed();
        while (shown < limit && batches.nextRecord()) {
            if (all || wanted.record(batches, this::hasNotes) && committed()) {
                if (!batchShown) {
                    batchShown = true;
                    lines.batch(out, batches, place);
                }
                lines.record(out, payload, status);
                shown++;
            }
        }
    }

    /** Only decoding a record shows whether it has notes. */
    private boolean hasNotes() {
        int length = out.raw().length();
        payload.decode(out);
        out.raw().setLength(length);
        return !lines.notes(payload).isEmpty();
    }

    /** Looks up the record's commit status if it was asked for. Returns false if the record is to be left out. */
    private boolean committed() {
        if (options.status() && commits.isPresent()) {
            status = Optional.of(commits.get().of(batches.offset(), batches.epoch()));
        } else {
            status = Optional.empty();
        }
        return !options.committed() || status.isPresent() && status.get() == Status.PROVEN
            && commits.orElseThrow().isCommitted(batches.offset(), batches.epoch());
    }
}
