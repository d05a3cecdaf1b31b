package kraftaudit.audit.output.redact;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.output.OutputFolder;
import kraftaudit.audit.output.OutputRefused;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.collect.RedactedMonths;

/** The folder that is being written. A file has the name that reports give to its original, and the same time. */
final class Copy implements RedactedMonths.Target<OutputRefused> {
    private static final int BUFFER = 1 << 18;

    private final OutputFolder folder;
    private final String prefix;
    private final Map<Path, Written> byOriginal = new ConcurrentHashMap<>();
    private final Set<String> names = new TreeSet<>();

    private record Written(Path file, Positions positions) {
    }

    interface Content {
        /** @param positions if it leaves them empty, the whole file counts as replaced */
        void writeTo(OutputStream out, Positions positions) throws IOException;
    }

    /** @param prefix comes before every name */
    Copy(OutputFolder folder, String prefix) {
        this.folder = folder;
        this.prefix = prefix;
    }

    void write(CapturedFile original, Content content) throws OutputRefused, IOException {
        write(original.path(), original.name(), content);
    }

    void write(Path original, String name, Content content) throws OutputRefused, IOException {
        Positions positions = new Positions();
        long length = Files.size(original);
        makeRoom(inFolder(name));
        folder.write(inFolder(name), out -> {
            OutputStream buffered = new BufferedOutputStream(out, (int) Math.min(BUFFER, length + 1));
            content.writeTo(buffered, positions);
            buffered.flush();
        });
        Path file = path(name);
        if (!positions.isComplete()) {
            positions.replaced(0, length, Files.size(file));
            positions.endsAt(length);
        }
        Files.setLastModifiedTime(file, Files.getLastModifiedTime(original));
        byOriginal.put(original, new Written(file, positions));
    }

    @Override
    public void write(Path original, String name, String text) throws OutputRefused, IOException {
        write(original, name, (out, positions) -> out.write(text.getBytes(StandardCharsets.ISO_8859_1)));
    }

    /** Writes a file that has no original. */
    void add(String name, String text) throws OutputRefused, IOException {
        addAtTop(inFolder(name), text);
    }

    /** The same, for a name that is relative to the output folder. */
    void addAtTop(String name, String text) throws OutputRefused, IOException {
        makeRoom(name);
        folder.write(name, text);
    }

    /** Marks and text logs can be written a second time. */
    private synchronized void makeRoom(String name) throws IOException {
        if (!names.add(name)) {
            Files.delete(folder.unfinished().resolve(name));
        }
    }

    /** The output folder only knows files, so it gets one for a moment. */
    void addEmptyFolder(String name) throws OutputRefused, IOException {
        folder.write(inFolder(name + "/empty"), "");
        Files.delete(path(name + "/empty"));
    }

    boolean has(String name) {
        return Files.exists(path(name));
    }

    Path path(String name) {
        return folder.unfinished().resolve(inFolder(name));
    }

    /** The names of all files so far, relative to the output folder. */
    synchronized List<String> names() {
        return List.copyOf(names);
    }

    /** A name from an archive can have parts that lead out of the folder, or that this system cannot spell. */
    String inFolder(String name) {
        String inside = prefix + Stream.of(name.split("/")).map(part -> part.matches("\\.{0,2}") ? "_" : part.replace('\\', '_'))
            .collect(Collectors.joining("/"));
        try {
            return Path.of(inside).getRoot() == null ? inside : inside.replace(':', '_');
        } catch (InvalidPathException unspellable) {
            return inside.replaceAll("[^\\w./ -]", "_");
        }
    }

    @Override
    public Optional<Path> copyOf(Path original) {
        return Optional.ofNullable(byOriginal.get(original)).map(Written::file);
    }

    /** Of a file that the copy lacks, only whether it was empty remains. */
    @Override
    public long length(Path original, long noted) {
        Written written = byOriginal.get(original);
        return written == null ? Math.min(noted, 1) : written.positions().of(noted);
    }
}
