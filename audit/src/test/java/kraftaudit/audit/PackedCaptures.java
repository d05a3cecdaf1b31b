package kraftaudit.audit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import kraftaudit.written.Captures;

/** Finds and copies the packed captures that tests of several subjects use. */
public final class PackedCaptures {
    private PackedCaptures() {
    }

    public static String history(String name) {
        return Captures.unpacked(Path.of("src/test/histories", name.split("/")[0] + ".tar.xz")).resolveSibling(name).toString();
    }

    public static Path ofScreens(String name) {
        return Captures.unpacked(Path.of("src/test/screens", name + ".tar.xz"));
    }

    public static Path named(String name) {
        return Stream.of("src/test/verdicts", "src/test/members", "src/test/voters", "../samples")
            .map(home -> Path.of(home, name + ".tar.xz")).filter(Files::exists).findFirst().map(Captures::unpacked)
            .orElseGet(() -> Captures.folder(name));
    }

    public static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path target = to.resolve(from.relativize(file));
                Files.createDirectories(target.getParent());
                Files.write(target, Files.readAllBytes(file));
            }
        }
    }
}
