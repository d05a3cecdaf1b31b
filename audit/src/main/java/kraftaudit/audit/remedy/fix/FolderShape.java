package kraftaudit.audit.remedy.fix;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import kraftaudit.reader.folder.LogRecovery;
import kraftaudit.reader.folder.RecoveredLog;
import kraftaudit.reader.folder.SegmentHeaders;

/**
 * A partition folder as a plan knows it. A plan has no messages, so the node verifies the checksums of the batches again, and
 * has to find the same offsets, epochs and damage as the audit.
 *
 * @param segments a checksum of the base offsets of all segments
 * @param last     the last segment that has any bytes, with {@code lastLength} of them
 * @param from     the segment from which on batches are verified; {@link #UNKNOWN} if the copy only gave the lengths of files
 * @param end      where Kafka's recovery would end the log
 * @param batches  a checksum of all that this recovery finds; {@link #UNKNOWN} if the copy only gave the end
 */
public record FolderShape(long segments, long last, long lastLength, long from, long end, long batches) {
    public static final long UNKNOWN = -1;

    /** Of a folder whose batches were not read. */
    public static FolderShape of(List<Long> segments, long last, long lastLength) {
        return new FolderShape(checksum(segments.toString()), last, lastLength, UNKNOWN, UNKNOWN, UNKNOWN);
    }

    public FolderShape endingAt(long offset) {
        return new FolderShape(segments, last, lastLength, last, offset, UNKNOWN);
    }

    public FolderShape with(RecoveredLog log) {
        // Whether a gap is torn depends on the indexes, which a copy need not have.
        RecoveredLog ofSegments = new RecoveredLog(log.verifiedFrom(), log.end(), log.lastEpoch(), log.kept(), log.behindHole(),
            log.gaps(), List.of(), log.hole(), log.openTransactions());
        return new FolderShape(segments, last, lastLength, log.verifiedFrom(), log.end(), checksum(ofSegments.words()));
    }

    static long checksum(String text) {
        CRC32C checksum = new CRC32C();
        checksum.update(text.getBytes(StandardCharsets.UTF_8));
        return checksum.getValue();
    }

    static FolderShape parse(String word) {
        long[] numbers = Stream.of(word.split(":")).mapToLong(Long::parseLong).toArray();
        return new FolderShape(numbers[0], numbers[1], numbers[2], numbers[3], numbers[4], numbers[5]);
    }

    /** As an argument of the program. */
    public String word() {
        return LongStream.of(segments, last, lastLength, from, end, batches).mapToObj(Long::toString)
            .collect(Collectors.joining(":"));
    }

    boolean fits(Path folder) throws IOException {
        return Files.isDirectory(folder) && fits(new LogFolder(folder).segments(), any -> folder);
    }

    /** @param folderOf where the segment with a base offset lies */
    boolean fits(List<Long> bases, LongFunction<Path> folderOf) throws IOException {
        FolderShape found = of(bases, 0, 0);
        for (long base : bases) {
            long length = Files.size(SegmentHeaders.file(folderOf.apply(base), base));
            found = length > 0 ? of(bases, base, length) : found;
        }
        if (from == UNKNOWN || found.segments != segments) {
            return equals(found);
        }
        RecoveredLog log = LogRecovery.of(folderOf, bases, from);
        return equals(batches == UNKNOWN ? found.endingAt(log.end()) : found.with(log));
    }
}
