package kraftaudit.replay.copy.order;

import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.capture.FileKind;
import kraftaudit.reader.collect.CollectedNotes;
import kraftaudit.reader.collect.Months;
import kraftaudit.reader.identity.CopyNotes;
import kraftaudit.reader.identity.FileReading;
import kraftaudit.reader.identity.QuorumState;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.EpochSpan;
import kraftaudit.replay.copy.traces.EmptiedVoters;

/**
 * What the files of one copy say about its time. Times are in milliseconds since 1970.
 *
 * @param followedSince when a collector began this copy; empty for the copy of a disk
 * @param stamp         the date in the name of its folder
 */
public record CopyDates(CopyHistory copy, Optional<CopyNotes> notes, Optional<Instant> followedSince, Optional<String> stamp) {
    public static CopyDates of(CopyHistory copy) {
        return new CopyDates(copy, copy.scan().copyNotes().flatMap(FileReading::value), CollectedNotes.followedSince(copy.scan()),
            Labels.stamp(copy.id().label()));
    }

    /** A collected folder lags behind its disk, and shows neither the partitions nor that the disk still exists. */
    public static boolean isDisk(CopyHistory copy) {
        return CollectedNotes.followedSince(copy.scan()).isEmpty();
    }

    /** The time of the newest record of a copy; empty if it has none. */
    public static OptionalLong lastWritten(CopyHistory copy) {
        return copy.epochs().stream().mapToLong(EpochSpan::lastTimestamp).max();
    }

    /** When {@code collect} last looked at the node. */
    public Optional<Instant> noted() {
        return notes.map(CopyNotes::from);
    }

    /** Whether one collector made both copies, from the same log directory. It can have moved to another host in between. */
    public boolean isOfSameCollector(CopyDates other) {
        return isCollected() && other.isCollected() && notes.map(CopyNotes::folder).equals(other.notes.map(CopyNotes::folder))
            && Months.nodeFolder(copy.id().label()).equals(Months.nodeFolder(other.copy.id().label()));
    }

    String name() {
        return copy.id().name();
    }

    boolean isCollected() {
        return followedSince.isPresent();
    }

    /** The latest time at which the disk is known to have existed; -1 if the files show none. */
    long lastSign() {
        return Math.max(lastWritten(copy).orElse(-1), EmptiedVoters.formatted(copy));
    }

    boolean hasPartitions() {
        return copy.scan().directory().files().stream().map(CapturedFile::kind).anyMatch(
            kind -> kind == FileKind.TOPIC_DIRECTORY || kind == FileKind.PARTITION_LISTING || kind == FileKind.BROKER_CHECKPOINT);
    }

    int epoch() {
        int stored = copy.quorumState().map(QuorumState::leaderEpoch).orElse(-1);
        return Math.max(ledEpoch(), stored);
    }

    int ledEpoch() {
        return lastLed().map(EpochSpan::epoch).orElse(copy.held().lastEpoch().orElse(-1));
    }

    long ledEnd() {
        return lastLed().map(EpochSpan::endOffset).orElse(copy.held().endOffset());
    }

    /** The epoch of a repair has no leader. It shows no progress, because the quorum can go on without it in lower epochs. */
    private Optional<EpochSpan> lastLed() {
        return copy.epochs().stream().filter(span -> span.leaderChange().isPresent() || !span.startIsHere())
            .reduce((earlier, later) -> later);
    }
}
