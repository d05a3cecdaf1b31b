package kraftaudit.replay.copy;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import kraftaudit.reader.batch.Damage;
import kraftaudit.reader.batch.Region;
import kraftaudit.reader.batch.Run;
import kraftaudit.reader.batch.Scan;
import kraftaudit.reader.batch.Zeros;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.capture.FileKind;
import kraftaudit.reader.identity.FileReading;
import kraftaudit.reader.identity.LeaderEpochs;

/**
 * What the files beside a log show about records that its copy lacks.
 *
 * @param end    exclusive end of the copied log; -1 if there is no segment
 * @param after  what shows that the log went further; empty if nothing does
 * @param before what shows that it began earlier, by offset
 */
public record MissingRecords(long end, List<Trace> after, List<Trace> before) {
    public MissingRecords {
        after = List.copyOf(after);
        before = List.copyOf(before);
    }

    /** How much a trace says. */
    public enum Weight {
        /** The records are missing. */
        CERTAIN,
        /** A running node can have written them after its log was copied. */
        UNLESS_RUNNING,
        /** A crash or a truncation can leave the same trace. */
        LIKELY
    }

    /**
     * A file that shows how far a log has reached.
     *
     * @param name   what to call it in a sentence
     * @param offset -1 if it only shows that there was more
     */
    public record Trace(CapturedFile file, String name, long offset, Weight weight) {
        Trace(CapturedFile file, long offset, Weight weight) {
            this(file, file.ownName(), offset, weight);
        }
    }

    /** @param copies all copies of the cluster */
    public static MissingRecords of(CopyHistory copy, List<CopyHistory> copies) {
        long end = copy.scan().segments().isEmpty() ? -1 : end(copy.scan().segments());
        return new MissingRecords(end, traces(copies, copy, end), end < 0 ? List.of() : leftBehind(copy));
    }

    /** Whether the node's log may go beyond the copy. */
    public boolean atEnd() {
        return !after.isEmpty();
    }

    /** The offset that the log has reached at least; -1 if no trace names one. */
    public long reached() {
        return after.stream().mapToLong(Trace::offset).max().orElse(-1);
    }

    /** The last segment of a copy, if it ends in the middle of a batch. */
    public static Optional<Scan> torn(CopyHistory copy) {
        return copy.scan().segments().stream().reduce((first, last) -> last).filter(last -> !last.regions().isEmpty()
            && last.regions().get(last.regions().size() - 1) instanceof Damage damage && damage.reason() == Damage.Reason.TORN);
    }

    /** When Kafka deletes a segment, it renames the indexes too, and a moment later the checkpoints before the new start. */
    private static List<Trace> leftBehind(CopyHistory copy) {
        long start = number(copy.scan().segments().get(0).file());
        Set<Long> segments = segments(copy);
        return copy.scan().directory().files().stream().filter(file -> switch (file.kind()) {
            case OFFSET_INDEX, TIME_INDEX -> number(file) < start && !segments.contains(number(file));
            case CHECKPOINT -> number(file) < start;
            default -> false;
        }).map(file -> new Trace(file, number(file), file.kind() == FileKind.CHECKPOINT ? Weight.LIKELY : Weight.CERTAIN))
            .sorted(Comparator.comparingLong(Trace::offset)).toList();
    }

    /** Exclusive end of the last batch, sound or not. */
    private static long end(List<Scan> segments) {
        long end = -1;
        for (Scan segment : segments) {
            for (Region region : segment.regions()) {
                end = Math.max(end, switch (region) {
                    case Run run -> run.endOffset();
                    case Damage damage -> damage.endOffset().orElse(-1);
                    case Zeros _ -> -1;
                });
            }
        }
        return Math.max(end, number(segments.get(segments.size() - 1).file()));
    }

    /**
     * The files which show that a log went beyond an offset: those that Kafka writes together with a segment, if that segment
     * is missing.
     */
    private static List<Trace> traces(List<CopyHistory> copies, CopyHistory copy, long end) {
        List<Trace> traces = new ArrayList<>();
        Set<Long> segments = segments(copy);
        for (CapturedFile file : copy.scan().directory().files()) {
            switch (file.kind()) {
                // Created together with their segment, and named after the offset at which it begins.
                case OFFSET_INDEX, TIME_INDEX -> {
                    if (number(file) >= end && !segments.contains(number(file))) {
                        traces.add(new Trace(file, number(file), Weight.CERTAIN));
                    }
                }
                // State of the producers up to that offset. Written when a segment is full and when a node stops.
                case PRODUCER_SNAPSHOT -> {
                    if (number(file) > end) {
                        traces.add(new Trace(file, number(file), Weight.CERTAIN));
                    }
                }
                case CHECKPOINT, QUORUM_STATE, PARTITION_METADATA -> {
                    if (end < 0) {
                        traces.add(new Trace(file, file.kind() == FileKind.CHECKPOINT ? number(file) : -1, Weight.CERTAIN));
                    }
                }
                default -> { }
            }
        }
        copy.scan().leaderEpochs().ifPresent(reading -> lastStart(reading).ifPresent(last -> {
            if (last.startOffset() > end) {
                traces.add(new Trace(reading.file(), last.startOffset(), Weight.UNLESS_RUNNING));
            } else if (last.startOffset() == end && hadFirstRecord(copies, copy, last)) {
                traces.add(new Trace(reading.file(), end + 1, Weight.UNLESS_RUNNING));
            }
        }));
        copy.scan().indexEnd().filter(index -> index.endOffset() > end).ifPresent(index ->
            traces.add(new Trace(index.file(), index.endOffset(), index.closed() ? Weight.CERTAIN : Weight.LIKELY)));
        // A crash rarely cuts two nodes off at the same byte, but a limit on copying does.
        torn(copy).ifPresent(segment -> copies.stream().filter(other -> !other.id().nodeId().equals(copy.id().nodeId()))
            .filter(other -> torn(other).filter(theirs -> theirs.length() == segment.length()).isPresent()).findFirst()
            .ifPresent(other -> traces.add(new Trace(segment.file(), "a cut at the same byte as in " + other.id().name(), -1,
                Weight.LIKELY))));
        return traces;
    }

    /**
     * Whether a node had the first record of an epoch that it entered. A follower enters an epoch when it appends that record. A
     * leader does so before, but others can only have the record from it. A node that downloads a checkpoint enters an epoch
     * without a record.
     */
    private static boolean hadFirstRecord(List<CopyHistory> copies, CopyHistory copy, LeaderEpochs.Start epoch) {
        boolean followed = copy.id().nodeId().isPresent() && copy.quorumState()
            .filter(state -> state.leaderEpoch() == epoch.epoch() && state.leaderId().isPresent()
                && !state.leaderId().equals(copy.id().nodeId())).isPresent();
        return copy.checkpoints().stream().noneMatch(checkpoint -> checkpoint.id().endOffset() == epoch.startOffset())
            && (followed || copies.stream().anyMatch(other ->
            other.held().has(epoch.startOffset(), epoch.epoch())));
    }

    private static Set<Long> segments(CopyHistory copy) {
        return copy.scan().directory().files().stream().filter(file -> file.kind() == FileKind.SEGMENT
            || file.kind() == FileKind.SEGMENT_DELETED).map(MissingRecords::number).collect(Collectors.toSet());
    }

    private static Optional<LeaderEpochs.Start> lastStart(FileReading<LeaderEpochs> reading) {
        return reading.value().flatMap(epochs -> epochs.starts().stream()
            .max(Comparator.comparingLong(LeaderEpochs.Start::startOffset).thenComparingInt(LeaderEpochs.Start::epoch)));
    }

    private static long number(CapturedFile file) {
        return file.offset().orElse(-1);
    }
}
