package kraftaudit.audit.views.logs;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import kraftaudit.audit.cli.InProcess;
import kraftaudit.written.Captures;
import kraftaudit.written.Samples;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** A capture whose text logs a test can change. */
record LoggedCapture(Path folder) {
    /** @param name such as {@code voters/removal-stalls}, below the folder of the fixtures */
    static LoggedCapture of(String name, String inside) {
        Path archive = Samples.all().resolveSibling("audit/src/test/" + name + ".tar.xz");
        return new LoggedCapture(Captures.unpacked(archive).resolve(inside));
    }

    /** A copy in which the text of each server.log and pod.log is changed. Their rotated files and GC logs are left out. */
    LoggedCapture with(Path to, UnaryOperator<String> change) throws IOException {
        try (Stream<Path> all = Files.walk(folder)) {
            for (Path from : all.toList()) {
                String name = from.getFileName().toString();
                Path file = to.resolve(folder.relativize(from).toString());
                if (name.equals("server.log") || name.equals("pod.log")) {
                    Files.writeString(file, change.apply(Files.readString(from)));
                } else if (!name.matches("(controller|kafkaServer-gc)\\.log.*|server\\.log\\.2.*")) {
                    Files.copy(from, file, StandardCopyOption.COPY_ATTRIBUTES);
                }
            }
        }
        return new LoggedCapture(to);
    }

    /** What a command prints, on one line. */
    String run(String... command) {
        StringWriter out = new StringWriter();
        InProcess.run(Stream.concat(Stream.of(command), Stream.of(folder.toString())).toArray(String[]::new),
            new PrintWriter(out), new PrintWriter(new StringWriter()));
        return out.toString().replaceAll("\\s+", " ");
    }

    JsonNode changes() throws IOException {
        return new ObjectMapper().readTree(run("voters", "--changes", "--format", "json")).path("changes");
    }
}
