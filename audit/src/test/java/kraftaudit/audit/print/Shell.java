package kraftaudit.audit.print;

import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** A script that has run in a real shell, with both of its outputs. */
public record Shell(int code, String printed) {
    /** The shells that this machine has. */
    public static Stream<String> all() {
        return Stream.of("sh", "bash", "zsh").filter(name -> find(name).isPresent());
    }

    /** A program on the PATH. */
    public static Optional<Path> find(String name) {
        return Stream.of(System.getenv("PATH").split(":")).map(bin -> Path.of(bin, name)).filter(Files::isExecutable).findFirst();
    }

    /** Runs a script in a folder, with only these variables and the PATH. */
    public static Shell run(String shell, Path folder, Map<String, String> variables, String script) throws Exception {
        ProcessBuilder builder = new ProcessBuilder(shell).directory(folder.toFile()).redirectErrorStream(true);
        builder.environment().keySet().retainAll(Set.of("PATH"));
        builder.environment().putAll(variables);
        Process process = builder.start();
        try (OutputStream in = process.getOutputStream()) {
            in.write((script + "\n").getBytes(StandardCharsets.UTF_8));
        }
        String printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Shell(process.waitFor(), printed);
    }
}
