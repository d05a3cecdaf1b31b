package kraftaudit.replay.copy;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import kraftaudit.reader.batch.Damage;
import kraftaudit.reader.batch.Region;
import kraftaudit.reader.batch.Scan;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.capture.FileKind;
import kraftaudit.reader.directory.DirectoryScan;
import kraftaudit.reader.identity.FileReading;
import kraftaudit.reader.identity.LeaderEpochs;
import kraftaudit.reader.identity.QuorumState;

/**
 * One copy, replayed on its own.
 *
 * @param id          its name and identity
 * @param scan        everything read from it
 * @param held        the offsets that it holds, with their epochs
 * @param epochs      in the order of the log
 * @param state       from its own records, starting with its own checkpoints
 * @param checkpoints those with an end offset above 0, including {@code .part} and {@code .deleted} files, by id
 * @param bootstraps  the zero checkpoint and bootstrap.checkpoint, read like checkpoints
 */
public record CopyHistory(CopyId id, DirectoryScan scan, HeldOffsets held, List<EpochSpan> epochs, LogState state,
                             List<CheckpointFacts> checkpoints, List<CheckpointFacts> bootstraps) {
    public CopyHistory {
        epochs = List.copyOf(epochs);
        checkpoints = List.copyOf(checkpoints);
        bootstraps = List.copyOf(bootstraps);
    }

    /** All checkpoints, then the bootstrap files. */
    public List<CheckpointFacts> allCheckpoints() {
        return Stream.concat(checkpoints.stream(), bootstraps.stream()).toList();
    }

    /**
     * Exclusive end of the offsets used in its log, 0 if there are none. This includes batches directly after the held
     * offsets whose checksums pass but whose records cannot be read. Their contents are unknown, so proofs are based on what
     * is held, which ends before them.
     */
    public long endOffset() {
        long end = held.endOffset();
        for (Scan segment : scan.segments()) {
            for (Region region : segment.regions()) {
                if (region instanceof Damage damage && damage.checksumSound()
                    && damage.baseOffset().equals(OptionalLong.of(end))) {
                    end = damage.endOffset().orElse(end);
                }
            }
        }
        return end;
    }

    /** Hashes only the id; the history can be long. */
    @Override
    public int hashCode() {
        return id.hashCode();
    }

    /** The end offset of the newest checkpoint that Kafka could start from; 0 if there is none. */
    public long checkpointEnd() {
        return checkpoints.stream().filter(CheckpointFacts::startable).mapToLong(c -> c.id().endOffset()).max().orElse(0);
    }

    /** Empty if the file is missing, or Kafka would refuse it. */
    public Optional<QuorumState> quorumState() {
        return scan.quorumState().flatMap(FileReading::value);
    }

    /** The entries of leader-epoch-checkpoint; none if it is missing, or Kafka would refuse it. */
    public List<LeaderEpochs.Start> epochStarts() {
        return scan.leaderEpochs().flatMap(FileReading::value).map(LeaderEpochs::starts).orElse(List.of());
    }

    /** Whether it has a producer snapshot of its end. Kafka writes one when it shuts down, and when it starts after a crash. */
    public boolean wasClosedAtEnd() {
        OptionalLong end = OptionalLong.of(held().endOffset());
        List<FileKind> atEnd = scan().directory().files().stream().filter(file -> file.offset().equals(end))
            .map(CapturedFile::kind).toList();
        // A new segment begins with such a snapshot too.
        return atEnd.contains(FileKind.PRODUCER_SNAPSHOT) && !atEnd.contains(FileKind.SEGMENT);
    }
}
