package kraftaudit.reader.identity;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import kraftaudit.reader.capture.LogDirectory;

/**
 * What the script of {@code kraft-audit collect} noted about a log directory while it copied it.
 *
 * @param host                 name of the machine
 * @param folder               the log directory on that machine
 * @param from                 just before the first file was read, by that machine's clock
 * @param to                   just after the last file was read
 * @param kafka                whether a Kafka process was using the directory
 * @param logBeforeQuorumState whether every segment was read before quorum-state
 * @param before               length in bytes of each file of the metadata log before copying, by name
 * @param after                the same after copying
 * @param read                 own names of the files that were copied
 * @param failed               paths on that machine of the files and folders that could not be copied
 */
public record CopyNotes(String host, String folder, Instant from, Instant to, Kafka kafka, boolean logBeforeQuorumState,
                        SortedMap<String, Long> before, SortedMap<String, Long> after, List<String> read,
                        List<String> failed) {
    public CopyNotes {
        before = Collections.unmodifiableSortedMap(new TreeMap<>(before));
        after = Collections.unmodifiableSortedMap(new TreeMap<>(after));
        read = List.copyOf(read);
        failed = List.copyOf(failed);
    }

    /** Own names of the files and folders that the node had, and that a copy lacks in whole or in part; sorted. */
    public List<String> lacking(LogDirectory copy) {
        Map<String, Long> here = new HashMap<>();
        copy.files().forEach(file -> here.merge(file.ownName(), file.length(), Math::max));
        Set<String> lacking = new TreeSet<>();
        failed.forEach(path -> lacking.add(path.substring(path.lastIndexOf('/') + 1)));
        read.stream().filter(name -> !here.containsKey(name)).forEach(lacking::add);
        before.forEach((name, length) -> {
            // Small files are replaced, and can be of any length in between.
            long least = name.endsWith(".log") || name.endsWith(".checkpoint") ? Math.min(length, after.getOrDefault(name, 0L))
                : 0;
            boolean wanted = after.containsKey(name) && !name.endsWith("index") && !name.startsWith(".");
            if (wanted && here.getOrDefault(name, -1L) < least) {
                lacking.add(name);
            }
        });
        return List.copyOf(lacking);
    }

    /** Whether a Kafka process held the lock of a log directory. */
    public enum Kafka {
        RUNNING, STOPPED,
        /** A lock held in another container is invisible. */
        UNKNOWN
    }

    /** Whether it is known if Kafka was running. */
    public boolean sawKafka() {
        return kafka != Kafka.UNKNOWN;
    }

    /** Segments and checkpoints that became shorter or were deleted while the files were read. */
    public List<Loss> losses() {
        List<Loss> losses = new ArrayList<>();
        before.forEach((name, length) -> {
            long now = after.getOrDefault(name, 0L);
            if ((name.endsWith(".log") || name.endsWith(".checkpoint")) && now < length) {
                losses.add(new Loss(name, length, now));
            }
        });
        return losses;
    }

    /**
     * @param file   name in the folder of the metadata log
     * @param before length in bytes before copying
     * @param after  length in bytes after copying, 0 for a deleted file
     */
    public record Loss(String file, long before, long after) {
    }
}
