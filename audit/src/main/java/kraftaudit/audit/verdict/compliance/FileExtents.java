package kraftaudit.audit.verdict.compliance;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import kraftaudit.audit.verdict.table.Extent;
import kraftaudit.reader.batch.Region;
import kraftaudit.reader.batch.Run;
import kraftaudit.reader.batch.Scan;
import kraftaudit.reader.capture.FileNames;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.MissingRecords;

/** Which part of the history each copy, segment and checkpoint holds, or would hold if it were intact. */
final class FileExtents {
    private final Map<String, Extent> byCopy = new HashMap<>();
    private final Map<String, Extent> byFile = new HashMap<>();

    FileExtents(CaptureHistory cluster) {
        for (CopyHistory copy : cluster.copies()) {
            List<Scan> segments = copy.scan().segments();
            // Kafka's .deleted segments only count beside a live one. Without a record there, the whole copy is in doubt.
            boolean hasLiveRecord = !copy.held().isEmpty() && copy.scan().keptSegments().stream()
                .flatMap(segment -> segment.regions().stream()).anyMatch(Run.class::isInstance);
            long start = hasLiveRecord ? start(segments.getFirst()) : Long.MIN_VALUE;
            long end = endsWithItsLog(copy, cluster) ? copy.held().endOffset()
                : laterCopies(copy, cluster).filter(later -> endsWithItsLog(later, cluster))
                    .mapToLong(later -> later.held().endOffset()).findFirst().orElse(Long.MAX_VALUE);
            Extent all = Extent.of(start, cluster.series().isCurrent(copy.id().name()) ? Long.MAX_VALUE : end);
            byCopy.put(copy.id().name(), all);
            copy.scan().bootstraps().forEach(file -> byFile.put(file.file().name(), all));
            for (int i = 0; i < segments.size(); i++) {
                long next = i + 1 < segments.size() ? start(segments.get(i + 1)) : end;
                byFile.put(segments.get(i).file().name(), Extent.of(hasLiveRecord ? start(segments.get(i)) : start, next));
            }
            // A checkpoint has the state for the records after it. The oldest one is also the only source for those before it.
            List<Scan> checkpoints = copy.scan().checkpoints();
            for (int i = 0; i < checkpoints.size(); i++) {
                long own = start(checkpoints.get(i));
                long next = i + 1 < checkpoints.size() ? start(checkpoints.get(i + 1)) : Math.max(own, all.last());
                byFile.put(checkpoints.get(i).file().name(), Extent.of(i == 0 ? Math.min(start, own) : own, next));
            }
        }
    }

    private static long start(Scan file) {
        return file.file().offset().orElse(0);
    }

    private static boolean endsWithItsLog(CopyHistory copy, CaptureHistory cluster) {
        if (copy.held().isEmpty() || !copy.scan().readWholeLog()) {
            return false;
        }
        List<Region> last = copy.scan().segments().getLast().regions();
        return !last.isEmpty() && last.getLast() instanceof Run && !MissingRecords.of(copy, cluster.copies()).atEnd()
            && copy.checkpoints().stream().allMatch(checkpoint -> checkpoint.id().endOffset() <= copy.held().endOffset());
    }

    /** The copies of the same node that were taken after one, the oldest first. */
    static Stream<CopyHistory> laterCopies(CopyHistory copy, CaptureHistory cluster) {
        return cluster.series().of(copy.id().nodeId().orElse(-1)).stream().dropWhile(other -> other != copy).skip(1)
            .filter(later -> cluster.series().areOfTwoTimes(copy, later));
    }

    Extent ofCopy(String name) {
        return byCopy.getOrDefault(name, Extent.ALWAYS);
    }

    /** Empty unless it is a segment or a checkpoint. */
    Optional<Extent> ofFile(String name) {
        return Optional.ofNullable(byFile.get(name));
    }

    /** A file that the node had, but that its copy lacks in part or completely. It lasts until the next file of its kind. */
    Extent ofUncopied(CopyHistory copy, String name) {
        OptionalLong offset = FileNames.offset(name);
        Extent all = ofCopy(copy.id().name());
        if (offset.isEmpty() || copy.held().isEmpty()) {
            return all;
        }
        List<Scan> sameKind = name.contains(".checkpoint") ? copy.scan().checkpoints() : copy.scan().segments();
        long next = sameKind.stream().mapToLong(FileExtents::start).filter(start -> start > offset.getAsLong()).min()
            .orElse(all.last());
        return Extent.of(offset.getAsLong(), next);
    }
}
