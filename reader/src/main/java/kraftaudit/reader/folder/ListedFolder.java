// Also compiled for Java 17, as part of a plan's fix.jar. Use no newer feature or API here.
package kraftaudit.reader.folder;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** What {@code collect.sh} noted about one folder. Each line begins with a word that says what it is. */
public final class ListedFolder {
    private final String name;
    private final Map<String, byte[]> smallFiles = new HashMap<>();
    private final List<String> unread = new ArrayList<>();
    private final List<File> files = new ArrayList<>();
    private final List<Flaw> flaws = new ArrayList<>();
    private final List<Owner> owners = new ArrayList<>();
    private final Map<Long, TimeEntry> firstEntries = new HashMap<>();
    private final Map<Long, TimeEntry> lastEntries = new HashMap<>();
    private Optional<Sums> sums = Optional.empty();
    private Optional<RecoveredLog> verified = Optional.empty();

    /** A segment, or one of the last two time indexes. */
    public record File(String name, long length) {
    }

    /**
     * One file for each owner and mode in the folder.
     *
     * @param mode as {@code ls} prints it
     * @param name {@code .} for the folder itself
     */
    public record Owner(String mode, long user, long group, String name) {
    }

    /** What {@code kraft-audit collect PATH} found wrong with a file. */
    public record Flaw(String type, String file, long position) {
    }

    /** The bytes of the files that are no segments. The indexes of the last segment are left out. */
    public record Sums(long indexes, long deleted, long cleaned, long other) {
    }

    public ListedFolder(String name) {
        this.name = name;
    }

    /**
     * Adds a line.
     *
     * @throws IllegalArgumentException  if a number is malformed
     * @throws IndexOutOfBoundsException if a word is missing
     */
    public void take(String word, String rest) {
        switch (word) {
            case "partition.metadata", "leader-epoch-checkpoint" -> smallFiles.put(word,
                rest.replace('|', '\n').getBytes(StandardCharsets.UTF_8));
            case "file" -> {
                String[] words = rest.split(" ");
                files.add(new File(words[1], length(words[0])));
            }
            case "owner" -> {
                String[] words = rest.split(" ");
                owners.add(new Owner(words[0], Long.parseLong(words[1]), Long.parseLong(words[2]), words[3]));
            }
            case "sums" -> {
                long[] bytes = Stream.of(rest.split(" ")).mapToLong(ListedFolder::length).toArray();
                sums = Optional.of(new Sums(bytes[0], bytes[1], bytes[2], bytes[3]));
            }
            case "verified" -> verified = Optional.of(RecoveredLog.of(rest));
            case "flaw" -> {
                String[] words = rest.split(" ", 3);
                flaws.add(new Flaw(words[0], words[2], length(words[1])));
            }
            case "unread" -> unread.add(rest);
            default -> {
                // A later version of the script may write more.
            }
        }
    }

    private static long length(String digits) {
        long length = Long.parseLong(digits);
        if (length < 0) {
            throw new IllegalArgumentException("a negative length");
        }
        return length;
    }

    void entry(boolean last, long base, TimeEntry entry) {
        (last ? lastEntries : firstEntries).put(base, entry);
    }

    public String name() {
        return name;
    }

    /** The content of partition.metadata and leader-epoch-checkpoint, by name. */
    public Map<String, byte[]> smallFiles() {
        return Collections.unmodifiableMap(smallFiles);
    }

    /** The files that could not be read. An empty name stands for the folder. */
    public List<String> unread() {
        return Collections.unmodifiableList(unread);
    }

    /** The segments come in the order of their names. */
    public List<File> files() {
        return Collections.unmodifiableList(files);
    }

    public List<Flaw> flaws() {
        return Collections.unmodifiableList(flaws);
    }

    public List<Owner> owners() {
        return Collections.unmodifiableList(owners);
    }

    /** Only {@code kraft-audit collect PATH} notes this; the script reads no segment. */
    public Optional<RecoveredLog> verified() {
        return verified;
    }

    /** Empty if an older version of the script wrote the listing. */
    public Optional<Sums> sums() {
        return sums;
    }

    /** The first entry of a segment's time index. It is only noted for the last segment. */
    public Optional<TimeEntry> firstEntry(long base) {
        return Optional.ofNullable(firstEntries.get(base));
    }

    public Optional<TimeEntry> lastEntry(long base) {
        return Optional.ofNullable(lastEntries.get(base));
    }

    /** Whether the time index of one of the last two segments has several entries, and ends in zeros. */
    public boolean endsInZeros(long base) {
        String index = SegmentHeaders.name(base, TimeEntry.ENDING);
        return lastEntry(base).filter(TimeEntry::isZero).isPresent()
            && files.stream().anyMatch(file -> file.name().equals(index) && file.length() > TimeEntry.LENGTH);
    }
}
