package kraftaudit.reader.collect;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import kraftaudit.reader.batch.BatchHeader;
import kraftaudit.reader.folder.SoundBatches;

/** The last record of a log, with the time of its batch. */
public record NewestRecord(long offset, Instant time) {
    static NewestRecord of(Path segment, SoundBatches.Batch batch) throws IOException {
        byte[] header = Chunk.read(segment, batch.position(), BatchHeader.LENGTH);
        if (header.length < BatchHeader.LENGTH) {
            throw new FileSystemException(segment.toString(), null, "it was truncated while it was read");
        }
        return of(batch, header);
    }

    static NewestRecord of(SoundBatches.Batch batch, byte[] header) {
        return new NewestRecord(batch.end() - 1, Instant.ofEpochMilli(BatchHeader.baseTimestamp(ByteBuffer.wrap(header), 0)));
    }

    /** Reads the whole of the last segment that has a record. */
    static Optional<NewestRecord> in(LogListing log) throws IOException {
        for (long base : log.segments().descendingKeySet()) {
            Optional<SoundBatches.Batch> last = Optional.empty();
            try (SoundBatches batches = new SoundBatches(log.segment(base), base)) {
                for (Optional<SoundBatches.Batch> next = batches.next(); next.isPresent(); next = batches.next()) {
                    last = next;
                }
            }
            if (last.isPresent()) {
                return Optional.of(of(log.segment(base), last.get()));
            }
        }
        return Optional.empty();
    }

    static NewestRecord parse(String text) {
        String[] words = text.split(" ");
        return new NewestRecord(Long.parseLong(words[0]), Instant.parse(words[words.length - 1]));
    }

    String text() {
        return offset + " " + time;
    }
}
