package kraftaudit.reader.node;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.identity.FileReading;
import kraftaudit.reader.identity.IdentityFiles;

/** The offset checkpoints of one log directory, by file name. Partitions have names such as {@code orders-3}. */
public record OffsetCheckpoints(SortedMap<String, FileReading<Map<String, Long>>> files) {
    /** The only one that a broker does not read while it starts. */
    public static final String OF_CLEANER = "cleaner-offset-checkpoint";

    static OffsetCheckpoints read(List<CapturedFile> checkpoints) {
        SortedMap<String, FileReading<Map<String, Long>>> files = new TreeMap<>();
        checkpoints.forEach(file -> files.put(file.ownName(), IdentityFiles.offsets(file)));
        return new OffsetCheckpoints(Collections.unmodifiableSortedMap(files));
    }

    public OptionalLong highWatermark(String partition) {
        return offset("replication-offset-checkpoint", partition);
    }

    /** 0 if none is noted. */
    public long recoveryPoint(String partition) {
        return offset("recovery-point-offset-checkpoint", partition).orElse(0);
    }

    /** 0 if none is noted. */
    public long logStart(String partition) {
        return offset("log-start-offset-checkpoint", partition).orElse(0);
    }

    /** The offset below which the log has been compacted; 0 if none is noted. */
    public long cleanedUpTo(String partition) {
        return offset(OF_CLEANER, partition).orElse(0);
    }

    private OptionalLong offset(String file, String partition) {
        Long offset = files.containsKey(file) ? files.get(file).value().orElse(Map.of()).get(partition) : null;
        return offset == null || offset < 0 ? OptionalLong.empty() : OptionalLong.of(offset);
    }
}
