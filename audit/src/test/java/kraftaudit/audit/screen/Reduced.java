package kraftaudit.audit.screen;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import kraftaudit.audit.PackedCaptures;
import kraftaudit.audit.cli.Ran;

/** A copy of a capture, from which a test takes evidence away. Patterns match the whole path of a file in the capture. */
record Reduced(Path folder) {
    static Reduced of(Path capture, Path folder) throws IOException {
        PackedCaptures.copy(capture, folder);
        return new Reduced(folder);
    }

    Reduced without(String pattern) throws IOException {
        for (Path file : files(pattern)) {
            Files.delete(file);
        }
        try (Stream<Path> all = Files.walk(folder)) {
            // Only the empty folders go.
            all.filter(Files::isDirectory).toList().reversed().forEach(directory -> directory.toFile().delete());
        }
        return this;
    }

    Reduced emptying(String pattern) throws IOException {
        for (Path file : files(pattern)) {
            Files.write(file, new byte[0]);
        }
        return this;
    }

    /** Like {@code grep -i} on every text log. */
    Reduced keepingLinesWith(String word) throws IOException {
        for (Path file : files(".*/logs/.*")) {
            Files.write(file, Files.readAllLines(file).stream().filter(line -> line.matches("(?i).*" + word + ".*")).toList());
        }
        return this;
    }

    Ran run(String command) {
        return Ran.run(Stream.concat(Stream.of(command.split(" ")), Stream.of(folder.toString())).toArray(String[]::new));
    }

    private List<Path> files(String pattern) throws IOException {
        try (Stream<Path> all = Files.walk(folder)) {
            return all.filter(Files::isRegularFile)
                .filter(file -> folder.relativize(file).toString().replace('\\', '/').matches(pattern)).toList();
        }
    }
}
