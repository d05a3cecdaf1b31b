package kraftaudit.reader.deployment;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.capture.FileKind;
import kraftaudit.reader.settings.Shape;
import kraftaudit.reader.text.ByteOrderMarks;

/** The files that a Compose project refers to. Nothing outside the PATHs is opened, and no link is followed. */
public final class InputFiles {
    private final Map<Path, CapturedFile> byPath = new HashMap<>();
    private final Map<Path, Optional<Text>> texts = new HashMap<>();
    private final Function<CapturedFile, Optional<byte[]>> reader;

    /** @param name that of its file in reports */
    record Text(String name, String content, boolean isUtf16) {
        static Text of(String name, byte[] bytes) {
            boolean isUtf16 = ByteOrderMarks.of(bytes).orElse(StandardCharsets.UTF_8) != StandardCharsets.UTF_8;
            return new Text(name, ByteOrderMarks.decode(bytes), isUtf16);
        }
    }

    public InputFiles(List<CapturedFile> files, Function<CapturedFile, Optional<byte[]>> reader) {
        files.forEach(file -> byPath.put(file.path().normalize(), file));
        this.reader = reader;
    }

    Optional<Text> read(Path path) {
        return texts.computeIfAbsent(path.normalize(), normal -> find(normal)
            .flatMap(file -> reader.apply(file).map(bytes -> Text.of(file.name(), bytes))));
    }

    /** A folder with nothing of Kafka's in it is listed as one entry. */
    private Optional<CapturedFile> find(Path path) {
        Path listed = path;
        while (listed != null && !byPath.containsKey(listed)) {
            listed = listed.getParent();
        }
        if (listed == null || byPath.get(listed).kind() == FileKind.SYMBOLIC_LINK || !Files.isRegularFile(path)) {
            return Optional.empty();
        }
        StringBuilder name = new StringBuilder(byPath.get(listed).name());
        for (int depth = listed.getNameCount(); depth < path.getNameCount(); depth++) {
            listed = listed.resolve(path.getName(depth));
            if (Files.isSymbolicLink(listed)) {
                return Optional.empty();
            }
            name.append('/').append(listed.getFileName());
        }
        return Optional.of(new CapturedFile(path, name.toString(), FileKind.SERVER_SETTINGS, 0, ""));
    }

    /** Empty if the path is not known, or is in somebody's home. */
    static Optional<Path> resolve(Path folder, String path) {
        try {
            boolean isKnown = !path.contains(Shape.UNKNOWN) && !path.startsWith("~");
            return isKnown ? Optional.of(folder.resolve(path).normalize()) : Optional.empty();
        } catch (InvalidPathException impossible) {
            return Optional.empty();
        }
    }
}
