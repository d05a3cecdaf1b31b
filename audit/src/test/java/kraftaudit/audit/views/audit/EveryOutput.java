package kraftaudit.audit.views.audit;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import kraftaudit.audit.cli.CliAccess;
import kraftaudit.audit.cli.ExitCode;
import kraftaudit.audit.cli.Ran;
import picocli.CommandLine.Model.OptionSpec;

/** What every command that reads a capture prints in each of its formats, and the files of the case folder. */
final class EveryOutput {
    private static final Map<String, List<String>> VARIANTS = Map.of("recover", List.of("--voters 1 --plan",
        "--voters 1 --plan --before 6"), "dump", List.of("", "--hex"), "audit", List.of("", "--details"),
        "changes", List.of("", "--outages"));

    private EveryOutput() {
    }

    /** By command line or name of the file. */
    static Map<String, String> of(Path capture, Path caseFolder) throws IOException {
        Map<String, String> outputs = new TreeMap<>();
        CliAccess.allCommands().getSubcommands().forEach((name, command) -> {
            OptionSpec formats = command.getCommandSpec().findOption("--format");
            boolean hasInput = !name.equals("logs") || Ran.run("logs", capture.toString()).code() == ExitCode.NOTHING;
            if (formats != null && hasInput && command.getCommandSpec().findOption("--stopped") != null) {
                formats.completionCandidates().forEach(format -> VARIANTS.getOrDefault(name, List.of("")).forEach(variant -> {
                    String line = name + " " + variant + " --format " + format;
                    Ran ran = Ran.run(Stream.concat(Stream.of(line.split(" +")), Stream.of(capture.toString()))
                        .toArray(String[]::new));
                    assertTrue(ran.code() < ExitCode.INPUT, line + ": " + ran.err());
                    outputs.put(line, ran.out() + ran.err());
                }));
            }
        });
        Ran.run("audit", "--output", caseFolder.toString(), capture.toString());
        try (Stream<Path> files = Files.walk(caseFolder)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                outputs.put(caseFolder.relativize(file).toString(), Files.readString(file));
            }
        }
        assertTrue(outputs.size() > 30 && outputs.containsKey("report.html"), outputs.keySet()::toString);
        return outputs;
    }
}
