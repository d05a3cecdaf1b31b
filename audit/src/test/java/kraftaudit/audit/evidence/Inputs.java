package kraftaudit.audit.evidence;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kraftaudit.audit.cli.Ran;
import kraftaudit.written.Captures;
import org.apache.commons.csv.CSVRecord;
import tools.jackson.databind.JsonNode;

/** The captures in {@code src/test/evidence}, and what operators do to them. */
final class Inputs {
    private Inputs() {
    }

    static Path unpack(String name, Path folder) throws IOException {
        Captures.unpack(Path.of("src/test/evidence", name + ".tar.xz"), folder);
        return folder.resolve(name);
    }

    static void keepLines(Path copies, Predicate<String> kept) throws IOException {
        for (Path log : Reduction.logsOf(List.of(copies))) {
            Files.write(log, Files.readAllLines(log).stream().filter(kept).toList());
        }
    }

    /** The position of the first entry at a time of day or later. */
    static int firstEntryFrom(String time, String log) {
        return Pattern.compile("(?m)^\\[[0-9-]{10} ([0-9:]{8})").matcher(log).results()
            .filter(entry -> entry.group(1).compareTo(time) >= 0).mapToInt(MatchResult::start).findFirst().orElseThrow();
    }

    /** The archives that the script of {@code collect} writes by default. */
    static Path collected(Path copies) throws Exception {
        Path script = Files.writeString(copies.resolveSibling("collect.sh"), Ran.run("collect").out());
        Path archives = Files.createDirectory(copies.resolveSibling("archives"));
        try (Stream<Path> nodes = Files.list(copies)) {
            for (Path node : nodes.filter(Files::isDirectory).toList()) {
                assertEquals(0, new ProcessBuilder("sh", script.toString(), node.toString())
                    .redirectOutput(archives.resolve(node.getFileName() + ".tar").toFile())
                    .redirectError(ProcessBuilder.Redirect.DISCARD).start().waitFor());
            }
        }
        return archives;
    }

    static JsonNode json(Path copies, String command, String... options) throws Exception {
        return TypedAnswers.json(copies, Stream.concat(Stream.of(command), Stream.of(options)).toArray(String[]::new));
    }

    static List<CSVRecord> csv(Path file) throws Exception {
        return new Ran(0, Files.readString(file), "").csv();
    }
}
