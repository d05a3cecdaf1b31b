package kraftaudit.audit.output.evidence;

import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.output.evidence.Difference.Change;
import kraftaudit.audit.output.evidence.Difference.Part;
import kraftaudit.audit.print.Escape;
import kraftaudit.reader.capture.Capture;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.capture.FileKind;
import kraftaudit.reader.capture.FileState;
import kraftaudit.reader.collect.Seal;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;

/**
 * Compares copies with the evidence that a case folder lists. They may have been moved, packed or unpacked since the audit.
 *
 * @param hashed     number of files whose whole content was compared
 * @param partly     number of files that were compared by their length, and perhaps their end
 * @param unrecorded number of files about which the case folder knows only the folder that holds them
 */
record EvidenceCheck(long hashed, long partly, long unrecorded, List<Difference> differences) {
    static final EvidenceCheck NONE = new EvidenceCheck(0, 0, 0, List.of());

    static EvidenceCheck of(Path folder, StoredManifest manifest, Capture capture) {
        List<EvidenceFile> recorded = new ArrayList<>();
        manifest.files().forEach(file -> recorded.add(file.named(Escape.text(file.name()))));
        boolean listsPartitionFiles = manifest.outputs().stream().anyMatch(output -> output.name().equals(Evidence.TABLE));
        if (listsPartitionFiles) {
            recorded.addAll(partitionFiles(folder.resolve(Evidence.TABLE)));
        }
        List<CapturedFile> seen = capture.files();
        List<EvidenceFile> found = seen.parallelStream().flatMap(EvidenceCheck::identify)
            .map(file -> file.named(Escape.text(file.name()))).toList();
        Set<String> seals = seen.stream().filter(Seal::isSeal).map(file -> Escape.text(file.name())).collect(Collectors.toSet());
        return compare(new Alignment(recorded, found), seals);
    }

    private static Stream<EvidenceFile> identify(CapturedFile file) {
        Stream<EvidenceFile> itself = Stream.of(EvidenceFile.of(file.name(), FileState.hashed(file.path())));
        return file.kind() == FileKind.TOPIC_DIRECTORY ? Stream.concat(itself, PartitionFiles.of(file).values().stream())
            : itself;
    }

    /** A table that was changed or removed is reported by the check of the folder. */
    private static List<EvidenceFile> partitionFiles(Path table) {
        List<EvidenceFile> files = new ArrayList<>();
        CSVFormat format = CSVFormat.RFC4180.builder().setHeader().get();
        if (!Files.isRegularFile(table)) {
            return files;
        }
        try (Reader in = Files.newBufferedReader(table); CSVParser rows = format.parse(in)) {
            for (CSVRecord row : rows) {
                if (row.get("kind").equals(Evidence.PARTITION_FILE)) {
                    // The quote keeps a spreadsheet from taking the name for a formula.
                    files.add(new EvidenceFile(row.get("name").replaceFirst("^'(?=[=+@-])", ""), number(row.get("length")),
                        Optional.of(row.get("sha256")).filter(hash -> !hash.isEmpty()),
                        number(row.get("hashed_from")).orElse(0)));
                }
            }
            return files;
        } catch (IOException | UncheckedIOException | IllegalArgumentException malformed) {
            return List.of();
        }
    }

    private static OptionalLong number(String cell) {
        return cell.isEmpty() ? OptionalLong.empty() : OptionalLong.of(Long.parseLong(cell));
    }

    /** @param seals a collector can add these to a finished month after the audit, which changes no evidence */
    private static EvidenceCheck compare(Alignment aligned, Set<String> seals) {
        SortedMap<String, EvidenceFile> recorded = aligned.recorded();
        SortedMap<String, EvidenceFile> found = aligned.found();
        List<Difference> differences = new ArrayList<>();
        long hashed = 0;
        long partly = 0;
        // Folders that the audit listed without entering them, and archives that it did not unpack.
        Set<String> closed = new HashSet<>();
        for (Map.Entry<String, EvidenceFile> entry : recorded.entrySet()) {
            String key = entry.getKey();
            EvidenceFile file = entry.getValue();
            if (!hasFilesBelow(recorded, key)) {
                closed.add(key);
            }
            if (!found.containsKey(key)) {
                if (!hasFilesBelow(found, key) && !hasFilesBelow(recorded, key)) {
                    differences.add(new Difference(Part.EVIDENCE, Change.REMOVED, file.name(), ""));
                }
                continue;
            }
            FolderCheck.compare(Part.EVIDENCE, file, found.get(key)).ifPresent(differences::add);
            hashed += file.isHashedWhole() ? 1 : 0;
            partly += !file.isHashedWhole() && file.length().isPresent() ? 1 : 0;
        }
        long unrecorded = 0;
        for (Map.Entry<String, EvidenceFile> entry : found.entrySet()) {
            String key = entry.getKey();
            if (recorded.containsKey(key) || hasFilesBelow(found, key) || hasFilesBelow(recorded, key)) {
                continue;
            }
            if (Alignment.folders(key).anyMatch(closed::contains)) {
                unrecorded++;
            } else if (!seals.contains(entry.getValue().name())) {
                differences.add(new Difference(Part.EVIDENCE, Change.ADDED, entry.getValue().name(), ""));
            }
        }
        differences.sort(Comparator.comparing(Difference::name));
        return new EvidenceCheck(hashed, partly, unrecorded, differences);
    }

    private static boolean hasFilesBelow(SortedMap<String, EvidenceFile> files, String key) {
        return !files.subMap(key + "/", key + "0").isEmpty();
    }
}
