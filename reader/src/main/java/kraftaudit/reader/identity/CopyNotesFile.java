package kraftaudit.reader.identity;

import java.io.BufferedReader;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import kraftaudit.reader.identity.SmallFile.Refused;

/**
 * Reads the notes that the script of {@code kraft-audit collect} adds to each log directory. Three header lines are followed
 * by the state before copying, a line for each file that was read, and the state after copying. {@code collect.sh} writes
 * them.
 */
final class CopyNotesFile {
    private static final String FIRST_LINE = "kraft-audit collect 1";

    private String host = "";
    private String folder = "";
    private Optional<Instant> followedSince = Optional.empty();
    private final List<Instant> looks = new ArrayList<>();
    private final List<String> locks = new ArrayList<>();
    private final List<SortedMap<String, Long>> files = new ArrayList<>();
    private final List<String> read = new ArrayList<>();
    private final List<String> failed = new ArrayList<>();

    private CopyNotesFile() {
    }

    static CopyNotes decode(SmallFile file) throws Refused {
        CopyNotesFile notes = new CopyNotesFile();
        try (BufferedReader lines = file.lines()) {
            String first = lines.readLine();
            if (!FIRST_LINE.equals(first)) {
                throw new Refused("", FIRST_LINE, String.valueOf(first));
            }
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                notes.take(line);
            }
        } catch (IOException notUtf8) {
            throw new Refused("", "UTF-8", "other bytes");
        } catch (DateTimeException | IndexOutOfBoundsException | NumberFormatException malformed) {
            throw new Refused("", "notes of kraft-audit collect", String.valueOf(malformed.getMessage()));
        }
        return notes.value(file);
    }

    private void take(String line) {
        String[] words = line.split(" ", 4);
        switch (words[0]) {
            case "host" -> host = line.substring("host ".length());
            case "directory" -> folder = line.substring("directory ".length());
            case "" -> state(line, words);
            default -> read.add(line.replaceFirst(" read \\S+$", ""));
        }
    }

    private void state(String line, String[] words) {
        switch (words[1]) {
            case "at" -> {
                looks.add(Instant.parse(words[2]));
                files.add(new TreeMap<>());
            }
            case "failed" -> failed.add(line.substring(" failed ".length()));
            case "followed-since" -> followedSince = Optional.of(Instant.parse(words[2]));
            case "lock" -> locks.add(line);
            case "file" -> files.get(files.size() - 1).put(words[3], Long.parseLong(words[2]));
            default -> {
                // A later version of the script may write more.
            }
        }
    }

    private CopyNotes value(SmallFile file) throws Refused {
        if (looks.size() != 2 || locks.size() != 2) {
            throw new Refused("", "the state before and after the copy", looks.size() + " of them");
        }
        CopyNotes.Kafka kafka = locks.stream().anyMatch(lock -> lock.startsWith(" lock held")) ? CopyNotes.Kafka.RUNNING
            : locks.stream().allMatch(" lock free"::equals) ? CopyNotes.Kafka.STOPPED : CopyNotes.Kafka.UNKNOWN;
        int quorumState = read.indexOf("/__cluster_metadata-0/quorum-state");
        boolean inOrder = quorumState >= 0 && read.stream().skip(quorumState).noneMatch(name -> name.endsWith(".log"));
        file.says("host", host);
        file.says("directory", folder);
        file.says("kafka", kafka.name().toLowerCase(Locale.ROOT));
        followedSince.ifPresent(time -> file.says("followed-since", time.toString()));
        return new CopyNotes(host, folder, looks.get(0), looks.get(1), kafka, inOrder, files.get(0), files.get(1),
            read.stream().map(name -> name.substring(name.lastIndexOf('/') + 1)).toList(), failed);
    }
}
