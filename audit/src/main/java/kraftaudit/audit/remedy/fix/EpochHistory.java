package kraftaudit.audit.remedy.fix;

import java.io.IOException;
import java.util.Optional;
import kraftaudit.reader.folder.SoundBatches;
import kraftaudit.reader.folder.SoundBatches.Batch;

/**
 * The file leader-epoch-checkpoint of a metadata log. A leader finds out from it where a follower has diverged. Kafka does not
 * build it again reliably: it recovers a segment without an index first, and then never adds a lower epoch.
 */
final class EpochHistory {
    static final String FILE = "leader-epoch-checkpoint";

    private EpochHistory() {
    }

    /** The text that Kafka writes for the segments of a folder. */
    static String of(LogFolder log) throws IOException {
        StringBuilder lines = new StringBuilder();
        int count = 0;
        int latest = -1;
        for (long base : log.segments()) {
            try (SoundBatches batches = new SoundBatches(log.segment(base), base)) {
                for (Optional<Batch> next = batches.next(); next.isPresent(); next = batches.next()) {
                    if (next.get().epoch() > latest) {
                        latest = next.get().epoch();
                        lines.append(latest).append(' ').append(next.get().offset()).append('\n');
                        count++;
                    }
                }
            }
        }
        return "0\n" + count + "\n" + lines;
    }
}
