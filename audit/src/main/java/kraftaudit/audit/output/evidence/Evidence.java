package kraftaudit.audit.output.evidence;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;
import kraftaudit.audit.facts.Witnessed;
import kraftaudit.audit.print.CsvForm;
import kraftaudit.audit.print.Quote;
import kraftaudit.audit.print.Rows;
import kraftaudit.audit.print.Table;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.capture.FileKind;
import kraftaudit.reader.capture.FileState;

/** The files that an audit was given, also those in partition folders, each with what was read of it. */
public final class Evidence {
    public static final String TABLE = "evidence.csv";
    public static final String CHECKSUMS = "evidence.sha256";
    public static final Table<Entry> COLUMNS = Table.<Entry>empty()
        .with("name", entry -> entry.file().name(), "The path of the file, below the folder that was audited.")
        .with("kind", Entry::kind, "The type of file, such as SEGMENT.")
        .with("read", Entry::reading, "How much of it the audit reads, such as WHOLE or NOTHING. After a crash, BATCH_HEADERS "
            + "includes the checksums of the last batches.")
        .with("length", entry -> entry.file().length(), "Its size in bytes.")
        .with("sha256", entry -> entry.file().sha256(), "Its SHA-256 hash.")
        .with("hashed_from", entry -> entry.file().sha256().map(any -> entry.file().hashedFrom()),
            "The first byte that the hash covers. Only the end of a partition's newest segment is hashed.");
    /** The {@code kind} of a file in a partition folder. */
    static final String PARTITION_FILE = "PARTITION_FILE";

    private final List<Entry> entries = new ArrayList<>();

    public record Entry(EvidenceFile file, String kind, Reading reading, Path path) {
    }

    /** @param witnessed the files of a capture that was read with hashes */
    public Evidence(Witnessed witnessed) {
        for (int i = 0; i < witnessed.files().size(); i++) {
            CapturedFile file = witnessed.files().get(i);
            EvidenceFile identified = EvidenceFile.of(file.name(), witnessed.before().get(i));
            entries.add(new Entry(identified, file.kind().name(), Reading.of(file), file.path()));
            if (file.kind() == FileKind.TOPIC_DIRECTORY) {
                PartitionFiles.of(file).forEach((name, inner) -> entries.add(
                    new Entry(inner, PARTITION_FILE, Reading.inPartitionFolder(name), file.path().resolve(name))));
            }
        }
    }

    /** Writes {@link #TABLE}, in parts. */
    public void table(CsvForm form, Consumer<String> out) {
        Rows<Entry> rows = Rows.csv(out, form, COLUMNS);
        rows.addAll(entries.stream());
        rows.flush();
    }

    /**
     * Writes {@link #CHECKSUMS} for {@code sha256sum -c}. It names the files as they lie on disk, so an archive stands for its
     * contents. The names are relative to the PATH if that is one folder, and otherwise to the folder that holds all PATHs.
     *
     * @param archives the PATHs that are archives
     */
    public void checksums(List<Path> paths, Map<Path, FileState> archives, Consumer<String> out) throws IOException {
        List<Path> onDisk = paths.stream().filter(Files::exists).toList();
        if (onDisk.isEmpty()) {
            return;
        }
        Path base = base(onDisk.stream().map(path -> path.toAbsolutePath().normalize()).toList());
        SortedMap<String, String> hashes = new TreeMap<>();
        for (Path given : onDisk) {
            Path named = base.relativize(given.toAbsolutePath().normalize());
            if (archives.containsKey(given)) {
                archives.get(given).sha256().ifPresent(hash -> hashes.put(slashed(named), hash));
                continue;
            }
            Path real = given.toRealPath();
            entries.stream().filter(entry -> entry.file().isHashedWhole() && entry.path().startsWith(real)).forEach(entry ->
                hashes.put(slashed(named.resolve(real.relativize(entry.path()))), entry.file().sha256().orElseThrow()));
        }
        // sha256sum has no escape for most control characters, and would print them to the terminal.
        if (hashes.keySet().removeIf(name -> name.codePoints().anyMatch(Quote::isHidden))) {
            out.accept("# Files with control characters in their names are left out. kraft-audit verify checks them.\n");
        }
        hashes.forEach((name, hash) -> out.accept(line(hash, name)));
    }

    private static Path base(List<Path> paths) {
        Path base = paths.size() == 1 && Files.isDirectory(paths.get(0)) ? paths.get(0) : paths.get(0).getParent();
        for (Path path : paths) {
            while (base != null && !path.startsWith(base)) {
                base = base.getParent();
            }
        }
        return base == null ? paths.get(0).getRoot() : base;
    }

    private static String slashed(Path path) {
        return StreamSupport.stream(path.spliterator(), false).map(Path::toString).collect(Collectors.joining("/"));
    }

    /** sha256sum marks a line with a backslash if the name in it is escaped. It would take {@code -} for standard input. */
    private static String line(String hash, String name) {
        String escaped = name.replace("\\", "\\\\");
        return (escaped.equals(name) ? "" : "\\") + hash + "  " + (name.equals("-") ? "./-" : escaped) + "\n";
    }
}
