package kraftaudit.audit.output.redact;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import kraftaudit.audit.cli.InProcess;
import kraftaudit.reader.capture.Decompressed;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** A command, and what it printed. */
record Run(int code, String out, String err) {
    static Run of(Object... arguments) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int code = InProcess.run(Stream.of(arguments).map(String::valueOf).toArray(String[]::new), new PrintWriter(out),
            new PrintWriter(err));
        return new Run(code, out.toString(), err.toString());
    }

    /** Fails unless the copy is written. */
    static Run redact(Path original, Path copy, String... options) {
        Run run = of(Stream.concat(Stream.of("redact", original, "--output", copy), Stream.of(options)).toArray());
        assertEquals(0, run.code(), run.err());
        return run;
    }

    /** The text without its line breaks. */
    String words() {
        return out.replaceAll("\\s+", " ");
    }

    /** One for each document or line. */
    List<JsonNode> json() throws IOException {
        return new ObjectMapper().readerFor(JsonNode.class).<JsonNode>readValues(out).readAll();
    }

    /** The decompressed bytes of each file below a folder, as Latin-1. */
    static Map<String, String> contents(Path folder) throws IOException {
        Map<String, String> contents = new TreeMap<>();
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                contents.put(folder.relativize(file).toString(), content(file));
            }
        }
        return contents;
    }

    private static String content(Path file) throws IOException {
        StringBuilder text = new StringBuilder();
        byte[] block = new byte[1 << 12];
        try (InputStream in = Decompressed.of(Files.newInputStream(file))) {
            for (int count = in.read(block); count >= 0; count = in.read(block)) {
                text.append(new String(block, 0, count, StandardCharsets.ISO_8859_1));
            }
        } catch (EOFException cut) {
            text.append("(cut)");
        }
        return text.toString();
    }
}
