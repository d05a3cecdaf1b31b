package kraftaudit.reader.node;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.identity.DirectoryId;
import kraftaudit.reader.identity.LeaderEpochs;

/**
 * One folder of a partition.
 *
 * @param topicId       from partition.metadata
 * @param epochs        from leader-epoch-checkpoint
 * @param segments      base offsets, ascending
 * @param highWatermark from replication-offset-checkpoint: a lower bound
 * @param tail          the last segment that is not empty; empty if there is none, or it was not read
 */
public record PartitionFolder(CapturedFile file, FolderName name, Optional<DirectoryId> topicId,
    List<LeaderEpochs.Start> epochs, List<Long> segments, Extent log, OptionalLong highWatermark, List<Flaw> flaws,
    Optional<Tail> tail) {
    public PartitionFolder {
        epochs = List.copyOf(epochs);
        segments = List.copyOf(segments);
        flaws = List.copyOf(flaws);
    }

    /** A segment by its base offset, and its length in bytes. */
    public record Tail(long base, long length) {
    }

    /**
     * The offsets that a folder holds.
     *
     * @param exact     whether batch headers gave the end; otherwise the end and the epoch are lower bounds
     * @param lastEpoch leader epoch of the last batch, or -1
     */
    public record Extent(long start, long end, boolean exact, int lastEpoch) {
        public boolean hasRecords() {
            return end > start;
        }
    }

    /** Something wrong with one file of the folder, or with the folder itself if the name is empty. */
    public record Flaw(Type type, String file, long position) {
        /** What is wrong. */
        public enum Type {
            /** The system did not let us read it, or it is a link. */
            UNREAD,
            /** Kafka cannot parse this small file. */
            MALFORMED,
            /** The segment ends within a batch, or in zeros. */
            TORN,
            BAD_HEADER,
            /** A time index ends in zeros, and Kafka will not recover its segment. */
            UNTRIMMED_INDEX,
            /** This small file is in UTF-16, which Kafka cannot read. Copying can cause that, so it was read as text. */
            UTF_16,
            /** This small file is also malformed, and begins with a byte order mark. */
            BYTE_ORDER_MARK,
            /** After a crash, the batches of this segment break off here, although the log goes on. Kafka cuts it here. */
            HOLE
        }
    }

    public boolean has(Flaw.Type type) {
        return !flaws.isEmpty() && flaws.stream().anyMatch(flaw -> flaw.type() == type);
    }
}
