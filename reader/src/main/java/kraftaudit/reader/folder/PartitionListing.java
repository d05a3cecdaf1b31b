package kraftaudit.reader.folder;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.stored.StoredFiles;

/** Reads the listing of partition folders that {@code collect.sh} writes. */
public final class PartitionListing {
    private static final int LONGEST = 1 << 30;

    private final List<ListedFolder> folders = new ArrayList<>();
    private final Map<String, ListedFolder> byName = new HashMap<>();

    private PartitionListing() {
    }

    /** Empty if the listing is cut or malformed. */
    public static Optional<List<ListedFolder>> read(CapturedFile file) {
        PartitionListing listing = new PartitionListing();
        try (BufferedReader lines = new BufferedReader(new InputStreamReader(StoredFiles.open(file.path()),
            StandardCharsets.UTF_8))) {
            if (file.length() > LONGEST || !"kraft-audit partitions 1".equals(lines.readLine())) {
                return Optional.empty();
            }
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                if (line.equals("end")) {
                    return Optional.of(List.copyOf(listing.folders));
                }
                listing.take(line.split(" ", 2));
            }
            return Optional.empty();
        } catch (IOException | IllegalArgumentException | IndexOutOfBoundsException malformed) {
            return Optional.empty();
        }
    }

    private void take(String[] words) {
        if (words[0].equals("folder")) {
            ListedFolder folder = new ListedFolder(words[1]);
            folders.add(folder);
            byName.put(folder.name(), folder);
        } else if (words[0].equals("head") || words[0].equals("tail")) {
            entries(words[0].equals("tail"), words[1].split(" "));
        } else if (!folders.isEmpty()) {
            folders.get(folders.size() - 1).take(words[0], words[1]);
        }
    }

    /** One entry of each of several time indexes in hexadecimal digits, and then their paths, such as {@code ./t-0/NAME}. */
    private void entries(boolean last, String[] words) {
        ByteBuffer bytes = ByteBuffer.wrap(HexFormat.of().parseHex(words[0]));
        if (bytes.capacity() != (words.length - 1) * TimeEntry.LENGTH) {
            // Kafka deleted one of the files meanwhile, and nothing tells which.
            return;
        }
        for (int i = 1; i < words.length; i++) {
            String[] path = words[i].split("/");
            ListedFolder folder = byName.get(path[1]);
            TimeEntry entry = TimeEntry.of(bytes, (i - 1) * TimeEntry.LENGTH);
            if (folder != null) {
                SegmentHeaders.base(path[2], TimeEntry.ENDING).ifPresent(base -> folder.entry(last, base, entry));
            }
        }
    }
}
