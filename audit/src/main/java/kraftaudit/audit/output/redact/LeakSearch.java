package kraftaudit.audit.output.redact;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongConsumer;
import kraftaudit.reader.capture.Decompressed;
import kraftaudit.replay.textlog.catalogue.ValueFinder;

/** Reads files of the copy back, and searches their names and bytes for removed values. */
final class LeakSearch {
    static final int BLOCK = 1 << 16;
    /** Three bytes occur by chance in any large file. */
    private static final int SHORTEST = 4;

    private final ValueFinder finder;
    private final int overlap;

    private LeakSearch(Collection<String> spellings) {
        finder = new ValueFinder(spellings.stream().filter(spelling -> spelling.length() >= SHORTEST).toList());
        overlap = spellings.stream().mapToInt(String::length).max().orElse(0) + ValueFinder.DISTINCT;
    }

    /** Returns the values that each file has, for the files that have any. */
    static Map<String, Set<String>> in(Path folder, List<String> names, Collection<String> spellings, LongConsumer progress) {
        LeakSearch search = new LeakSearch(names.isEmpty() ? List.of() : spellings);
        List<Set<String>> byFile = names.parallelStream().map(name -> {
            Set<String> values = spellings.isEmpty() ? Set.of() : search.in(folder.resolve(name), name);
            progress.accept(folder.resolve(name).toFile().length());
            return values;
        }).toList();
        Map<String, Set<String>> found = new LinkedHashMap<>();
        for (int i = 0; i < names.size(); i++) {
            found.put(names.get(i), byFile.get(i));
        }
        found.values().removeIf(Set::isEmpty);
        return found;
    }

    private Set<String> in(Path file, String name) {
        Set<String> found = new LinkedHashSet<>();
        finder.forEachIn(Removals.asBytes(name), found::add);
        byte[] block = new byte[overlap + BLOCK + 1];
        int end = 0;
        try (InputStream in = Decompressed.of(Files.newInputStream(file))) {
            for (int count = in.read(block, 0, BLOCK); count >= 0; count = in.read(block, end, BLOCK)) {
                end += count;
                // A digit stands at each cut, so that a part of a word is not taken for a short value.
                block[end] = '0';
                finder.forEachIn(new String(block, 0, end + 1, StandardCharsets.ISO_8859_1), found::add);
                if (end > overlap) {
                    System.arraycopy(block, end - overlap, block, 0, overlap);
                    block[0] = '0';
                    end = overlap;
                }
            }
        } catch (EOFException cut) {
            // The copy of a compressed log that was cut is cut too.
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        finder.forEachIn(new String(block, 0, end, StandardCharsets.ISO_8859_1), found::add);
        return found;
    }
}
