package kraftaudit.reader.collect;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;
import kraftaudit.reader.collect.Notice.Kind;

/**
 * Chooses which of Kafka's checkpoints a copy gets. One that is too large, or that only Kafka's account can read, is reported
 * and does not keep the records from being collected.
 */
final class CheckpointKeeper {
    /** Kafka writes one every hour, and a daily run should not miss the next one by a few minutes. */
    private static final Duration INTERVAL = Duration.ofHours(23);
    static final String BOOTSTRAP = "bootstrap.checkpoint";

    private final Destination destination;
    private final Consumer<Notice> notices;
    private final ObjLongConsumer<Path> damage;

    /** @param damage gets each damaged checkpoint of Kafka, with the position */
    CheckpointKeeper(Destination destination, Consumer<Notice> notices, ObjLongConsumer<Path> damage) {
        this.destination = destination;
        this.notices = notices;
        this.damage = damage;
    }

    /** With the oldest checkpoint, the state is known for as much of the log as possible. A log from offset 0 needs none. */
    void keepFirst(CollectedCopy copy, LogListing log, long upTo) throws IOException {
        Path bootstrap = log.folder().resolveSibling(BOOTSTRAP);
        if (Files.exists(bootstrap) && !Files.exists(copy.directory().resolve(BOOTSTRAP))) {
            try {
                destination.copy(bootstrap, 0, copy.directory().resolve(BOOTSTRAP));
            } catch (AccessDeniedException failure) {
                notices.accept(Notice.failure(bootstrap, failure));
            }
        }
        if (!copy.hasCheckpoint()) {
            keep(copy, Optional.ofNullable(log.checkpoints().ceilingEntry(copy.startOffset()))
                .filter(oldest -> oldest.getKey() <= (copy.startOffset() == 0 ? 0 : upTo)).map(Map.Entry::getValue));
        }
    }

    void keepDaily(CollectedCopy copy, LogListing log) throws IOException {
        Optional<Path> newer = copy.newerCheckpoint(log, copy.endOffset());
        if (newer.isPresent()
            && Files.getLastModifiedTime(newer.get()).toInstant().isAfter(copy.lastCheckpointTime().plus(INTERVAL))) {
            keep(copy, newer);
        }
    }

    /** An excerpt begins at the newest checkpoint, so this keeps it small. */
    void keepNewest(CollectedCopy copy, LogListing log, long upTo) throws IOException {
        keep(copy, copy.newerCheckpoint(log, upTo));
    }

    private void keep(CollectedCopy copy, Optional<Path> checkpoint) throws IOException {
        if (checkpoint.isPresent()) {
            try {
                Chunk.firstDamage(copy.addCheckpoint(checkpoint.get())).ifPresent(at -> damage.accept(checkpoint.get(), at));
            } catch (AccessDeniedException failure) {
                notices.accept(Notice.failure(checkpoint.get(), failure));
            } catch (Space.NoRoom full) {
                notices.accept(new Notice(Kind.FAILURE, checkpoint.get() + ": too large for the free space in "
                    + destination.root() + "; enlarge the volume, or move old months away"));
            }
        }
    }
}
