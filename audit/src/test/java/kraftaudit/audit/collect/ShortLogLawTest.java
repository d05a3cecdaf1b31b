package kraftaudit.audit.collect;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kraftaudit.audit.cli.Ran;
import kraftaudit.reader.capture.Decompressed;
import kraftaudit.reader.text.ShortLog;
import kraftaudit.reader.text.Shortener;
import kraftaudit.written.Captures;
import kraftaudit.written.Sampled;
import kraftaudit.written.Sweep;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Short text logs give the verdict and the voter changes of the whole ones, and mislead no other command. */
class ShortLogLawTest {
    private static final Pattern OF_QUORUM = Pattern.compile("(server|controller)\\.log.*|kafkaServer\\.out.*");
    private static final Pattern OTHER_LOG =
        Pattern.compile("(sta[tg]e-change|log-cleaner|kafka-authorizer|kafka-request|kafkaServer-gc)\\.log.*");
    /** Short logs name topics, and password_resets is one. */
    private static final Pattern USER = Pattern.compile("User:|[Pp]rincipal|password(?!_resets)|\\bCN=");
    private static final Pattern RESULT = Pattern.compile("^[0-9]+|\"(verdict|result|outcome)\":\"\\w+\"");
    private static final List<String> WORDS = List.of("summary", "details", "evidence", "next", "line");
    /**
     * One of its whole logs has only four lines of one kind, as a search would leave them. A short log is known to be no search,
     * and so dates the changes more closely.
     */
    private static final String LOOKS_FILTERED = "/rotated-logs-have-no-zone.tar.xz";
    private static final List<String> URGENCIES = List.of("ACT_NOW", "LOST", "DOWN", "AT_RISK");

    @TempDir
    Path folder;

    static Stream<String> captures() throws IOException {
        return Sweep.share(Captures.archives()).filter(Sweep.quarter(ShortLogLawTest.class))
            .filter(name -> name.matches(System.getProperty("captures", ".*")));
    }

    @Sampled
    @ParameterizedTest(name = "{0}")
    @MethodSource("captures")
    void shortLogsGiveTheSameAnswers(String archive) throws Exception {
        Path whole = Captures.unpacked(Path.of("..", archive));
        List<Path> files;
        try (Stream<Path> all = Files.walk(whole)) {
            files = all.sorted().toList();
        }
        if (files.stream().noneMatch(file -> is(OF_QUORUM, file))
            || files.stream().noneMatch(any -> any.endsWith("quorum-state"))) {
            return;
        }
        Path without = copy(whole, files, "without", false);
        Path shortened = copy(whole, files, "short", true);
        UnaryOperator<String> compared = archive.endsWith(LOOKS_FILTERED) ? ShortLogLawTest::results : json -> json;
        assertAll(archive, () -> assertEquals(compared.apply(typed(whole, "check")), compared.apply(typed(shortened, "check"))),
            () -> assertEquals(compared.apply(typed(whole, "voters", "--changes")),
                compared.apply(typed(shortened, "voters", "--changes"))),
            () -> auditIsNotMisled(audit(shortened), audit(whole), audit(without)));
    }

    private static String results(String json) {
        return RESULT.matcher(json).results().map(MatchResult::group).toList().toString();
    }

    /** Whatever the audit states, it also states with the whole logs or with none. */
    private static void auditIsNotMisled(JsonNode ofShort, JsonNode ofWhole, JsonNode ofNone) {
        Set<String> invented = claims(ofShort);
        invented.removeAll(claims(ofWhole));
        invented.removeAll(claims(ofNone));
        assertEquals(Set.of(), invented, "beside " + claims(ofWhole) + " and " + claims(ofNone));
        assertTrue(calmness(ofShort) <= Math.max(calmness(ofWhole), calmness(ofNone)), "it is calmer than both");
        assertTrue(calmness(ofShort) >= Math.min(calmness(ofWhole), calmness(ofNone)), "it is more alarmed than both");
    }

    private static Set<String> claims(JsonNode audit) {
        Set<String> claims = new TreeSet<>();
        for (JsonNode diagnosis : audit.path("diagnoses")) {
            if (!diagnosis.path("causeKind").asString().equals("NOT_SHOWN")) {
                diagnosis.path("causeNodes").forEach(node -> claims.add(diagnosis.path("causeKind").asString() + " " + node));
            }
        }
        return claims;
    }

    private static int calmness(JsonNode audit) {
        int first = URGENCIES.indexOf(audit.path("diagnoses").path(0).path("urgency").asString());
        return first < 0 ? URGENCIES.size() : first;
    }

    private static JsonNode audit(Path capture) throws Exception {
        return Ran.onLoaded("audit", "--format", "json", capture.toString()).json();
    }

    /** The exit code and the JSON without its sentences, which cite lines by their numbers. */
    private static String typed(Path capture, String... command) throws Exception {
        List<String> arguments = new ArrayList<>(List.of(command));
        arguments.addAll(List.of("--format", "json", capture.toString()));
        Ran ran = Ran.onLoaded(arguments.toArray(String[]::new));
        JsonNode json = ran.json();
        removeWords(json);
        return ran.code() + " " + json.toString().replaceAll("(\\.(log|out)[\\w.-]*):[0-9]+", "$1");
    }

    private static void removeWords(JsonNode json) {
        if (json instanceof ObjectNode object) {
            object.remove(WORDS);
        }
        json.forEach(ShortLogLawTest::removeWords);
    }

    private Path copy(Path whole, List<Path> files, String name, boolean withLogs) throws Exception {
        Path root = Files.createDirectories(folder.resolve(name)).resolve(whole.getFileName());
        for (Path file : files) {
            Path to = root.resolve(whole.relativize(file));
            if (Files.isDirectory(file)) {
                Files.createDirectories(to);
            } else if (!is(OF_QUORUM, file) && !is(OTHER_LOG, file)) {
                link(file, to);
            } else if (withLogs && is(OF_QUORUM, file)) {
                shorten(file, to);
            }
        }
        return root;
    }

    private static void link(Path file, Path to) throws IOException {
        try {
            Files.createLink(to, file);
        } catch (IOException otherFileSystem) {
            Files.setLastModifiedTime(Files.copy(file, to), Files.getLastModifiedTime(file));
        }
    }

    /** The script and the collector write the same lines, and none of them names a user. */
    private void shorten(Path file, Path to) throws Exception {
        byte[] content;
        try (InputStream in = Decompressed.of(Files.newInputStream(file))) {
            content = in.readAllBytes();
        }
        Shortener shortener = new Shortener();
        String lines = shortener.add(new String(content, StandardCharsets.ISO_8859_1)) + shortener.finish();
        String text = lines.isEmpty() ? "" : ShortLog.HEADER + "\n" + lines;
        assertEquals(List.of(), difference(text, byScript(content)), file.toString());
        lines.lines().forEach(line -> assertFalse(USER.matcher(line).find(), line));
        if (!text.isEmpty()) {
            Files.setLastModifiedTime(Files.writeString(to, text, StandardCharsets.ISO_8859_1), Files.getLastModifiedTime(file));
        }
    }

    private static List<String> difference(String one, String other) {
        List<String> ones = (one + "end").lines().toList();
        List<String> others = (other + "end").lines().toList();
        for (int i = 0; i < ones.size(); i++) {
            if (!ones.get(i).equals(others.get(i))) {
                return List.of(ones.get(i), others.get(i));
            }
        }
        return List.of();
    }

    private String byScript(byte[] content) throws Exception {
        Path script = folder.resolve("shortened.sh");
        if (Files.notExists(script)) {
            Files.writeString(script, Ran.run("collect").out()
                .replaceFirst("(?m)^collect \"\\$@\".*", "export LC_ALL=C; shortened"));
        }
        Process shell = new ProcessBuilder("sh", script.toString())
            .redirectInput(Files.write(folder.resolve("whole.txt"), content).toFile()).start();
        return new String(shell.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
    }

    private static boolean is(Pattern name, Path file) {
        return name.matcher(file.getFileName().toString()).matches() && Files.isRegularFile(file);
    }
}
