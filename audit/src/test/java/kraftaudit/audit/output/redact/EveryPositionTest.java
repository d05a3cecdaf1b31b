package kraftaudit.audit.output.redact;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kraftaudit.written.Batches;
import kraftaudit.written.Captures;
import kraftaudit.written.DataValues;
import kraftaudit.written.Slow;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A new random secret is put at every position of real lines, settings and records, and none may stay. A word inside a path or a
 * host name is a part of that name, so into such values the secret comes with its key, as when two lines are joined.
 */
@Slow
class EveryPositionTest {
    private static final int LENGTH = 12;
    private static final String DIGITS = "0123456789";
    private static final String SMALL = "abcdefghijklmnopqrstuvwxyz";
    private static final String LETTERS = SMALL + "ABCDEFGHIJKLMNOPQRSTUVWXYZ";
    private static final List<String> FORMS = List.of("%s", " %s ", "'%s'", "=%s", ":%s@", "/%s/", ".%s.", "(%s)");
    private static final String WITH_KEY = "ssl.key.password=%s";
    private static final List<String> TYPED = List.of("num.io.threads=8", "log.cleanup.policy=compact,delete",
        "ssl.keystore.type=PKCS12", "listener.name.ext.ssl.enabled.protocols=TLSv1.3", "auto.create.topics.enable=false",
        "sasl.enabled.mechanisms=PLAIN", "ssl.key.password=a b", "rsm.config.storage.access=a");
    private static final List<String> NAMES = List.of("ssl.keystore.location=/etc/kafka/k.p12", "log.dirs=/var/lib/kafka",
        "advertised.listeners=EXT://kafka-1.acme.example:9092", "sasl.oauthbearer.jwks.endpoint.url=https://idp.example/keys");

    @TempDir
    private Path folder;
    private final Random random = new Random(7);
    /** The text into which each secret was put. */
    private final Map<String, String> planted = new HashMap<>();

    private String letters(String alphabet, int count) {
        return random.ints(count, 0, alphabet.length()).mapToObj(at -> alphabet.substring(at, at + 1))
            .collect(Collectors.joining());
    }

    /** Like a generated password, it has digits among its letters. */
    private String generated() {
        return letters(LETTERS + DIGITS, 4) + letters(LETTERS, 1) + letters(DIGITS, 1) + letters(SMALL, 1)
            + letters(LETTERS + DIGITS, LENGTH - 7);
    }

    private String planted(String text, int at, String form, String secret) {
        String changed = text.substring(0, at) + form.formatted(secret) + text.substring(at);
        planted.put(secret, changed);
        return changed;
    }

    private Stream<String> atEveryPosition(String text, List<String> forms) {
        return IntStream.rangeClosed(0, text.length())
            .mapToObj(at -> planted(text, at, forms.get(random.nextInt(forms.size())), generated()));
    }

    private void assertNoneIn(String output) {
        Set<String> left = new HashSet<>();
        for (int at = 0; at + LENGTH <= output.length(); at++) {
            left.add(planted.get(output.substring(at, at + LENGTH)));
        }
        left.remove(null);
        assertEquals(List.of(), left.stream().sorted().limit(20).toList(), left.size() + " of " + planted.size() + " stay");
    }

    private String copyOf(Path original) throws IOException {
        String screen = Run.redact(original, folder.resolve("copy")).out();
        return screen + Run.contents(folder.resolve("copy"));
    }

    /** One line of each kind, by the line that has to come before it. */
    private static Map<String, String> linesOf(String capture) throws IOException {
        Map<String, String> lines = new LinkedHashMap<>();
        Set<String> kinds = new HashSet<>();
        String entry = "";
        for (Map.Entry<String, String> file : Run.contents(Captures.unpacked(Path.of("src/test/logs/reproduced", capture)))
                .entrySet()) {
            for (String line : file.getKey().endsWith("server.log") ? file.getValue().lines().toList() : List.<String>of()) {
                entry = line.startsWith("[2") ? line + "\n" : entry;
                if (kinds.add(line.replaceAll("[0-9]+", "0"))) {
                    lines.put(line, line.startsWith("[2") ? "" : entry);
                }
            }
        }
        return lines;
    }

    @ParameterizedTest
    @CsvSource({"wrong-password.tar.xz, due to invalid credentials with SASL mechanism SCRAM-SHA-",
        "temporary-directory-read-only.tar.xz, at org.apache.kafka.storage.internals.log.LocalLog.maybeHandleIOException("})
    void inEntriesAndStackTraces(String capture, String readable) throws IOException {
        StringBuilder log = new StringBuilder();
        linesOf(capture).forEach((line, before) -> {
            log.append(before).append(line).append('\n');
            atEveryPosition(line, line.matches("\t\\S+ = .*") ? List.of(WITH_KEY) : FORMS)
                .forEach(changed -> log.append(before).append(changed).append('\n'));
        });
        Files.writeString(Files.createDirectory(folder.resolve("original")).resolve("server.log"), log);

        String copy = copyOf(folder.resolve("original"));
        assertNoneIn(copy);
        assertTrue(planted.size() > 20_000, "secrets: " + planted.size());
        assertTrue(copy.contains(readable), readable);
    }

    /** It is made like a name, so only the words around it can tell that it is none. */
    @Test
    void aSecretOfSmallLettersInAMessage() throws IOException {
        String failed = PlantedNode.line("Encountered fatal fault: caught exception").replace("INFO", "ERROR");
        String message = "The OAuth configuration option contains a URL (https://idp/token) that is malformed: Error at index 0";
        StringBuilder log = new StringBuilder();
        for (int at = 0; at <= message.length(); at++) {
            for (String form : FORMS.subList(0, 4)) {
                log.append(PlantedNode.line(planted(message, at, form, letters(SMALL, LENGTH)))).append(failed)
                    .append("java.io.IOException: ").append(planted(message, at, form, letters(SMALL, LENGTH))).append('\n');
            }
        }
        Files.writeString(Files.createDirectory(folder.resolve("original")).resolve("server.log"), log);

        assertNoneIn(copyOf(folder.resolve("original")));
    }

    private List<String> settings() {
        return Stream.concat(TYPED.stream().flatMap(setting -> atEveryPosition(setting, FORMS.subList(0, 4))),
            NAMES.stream().flatMap(setting -> atEveryPosition(setting, List.of(WITH_KEY))))
            .filter(setting -> !setting.matches("listener\\.name\\.\\w{13,}\\..*")).toList();
    }

    @Test
    void inSettingsFiles() throws IOException {
        List<String> settings = settings();
        for (int node = 0; node < settings.size(); node++) {
            Files.writeString(Files.createDirectories(folder.resolve("original/node" + node)).resolve("server.properties"),
                "node.id=" + node + "\nprocess.roles=broker\n" + settings.get(node) + "\n");
        }

        assertNoneIn(copyOf(folder.resolve("original")));
    }

    @Test
    void inTheSettingsThatReportsTakeFromALog() throws IOException {
        List<String> values = atEveryPosition("PLAIN, GSSAPI", FORMS).toList();
        for (int node = 0; node < values.size(); node++) {
            Files.writeString(Files.createDirectories(folder.resolve("original/node" + node)).resolve("server.log"),
                PlantedNode.line("[BrokerServer id=" + node + "] Starting broker")
                    + "[2026-12-30 07:28:56,000] INFO KafkaConfig values: \n\tnode.id = " + node + "\n\tprocess.roles = [broker]"
                    + "\n\tsasl.enabled.mechanisms = [" + values.get(node) + "]\n (kafka.server.KafkaConfig)\n");
        }

        String printed = Run.of("logs", "--details", folder.resolve("original")).out();
        assertNoneIn(printed);
        assertTrue(printed.contains("sasl.enabled.mechanisms="), printed);
    }

    @Test
    void inRecords() throws IOException {
        List<byte[]> records = new ArrayList<>();
        settings().forEach(setting -> records.add(PlantedNode.config(setting.split("=", 2)[0], setting.split("=", 2)[1])));
        for (byte[] record : List.of(DataValues.topic("orders", new Uuid(3, 3)), PlantedNode.config("retention.ms", "5"),
                DataValues.registerBroker(1, 5, new Uuid(4, 4), true), DataValues.clusterId(77, "a"), DataValues.noOp())) {
            atEveryPosition(new String(record, StandardCharsets.ISO_8859_1), List.of("%s"))
                .forEach(changed -> records.add(changed.getBytes(StandardCharsets.ISO_8859_1)));
        }
        Path original = PlantedNode.empty().segment(0, Batches.data(0, 1, PlantedNode.TIME, records.toArray(byte[][]::new)))
            .write(folder.resolve("original"));

        assertNoneIn(copyOf(original));
        for (String command : List.of("dump", "dump --hex --format json", "state", "changes", "audit --details")) {
            String printed = Run.of(Stream.concat(Stream.of(command.split(" ")), Stream.of(original)).toArray()).out();
            assertNoneIn(printed);
            assertEquals(List.of(), planted.keySet().stream().filter(secret -> printed.contains(inHex(secret))).toList(),
                command);
        }
    }

    private static String inHex(String text) {
        return HexFormat.of().formatHex(text.getBytes(StandardCharsets.UTF_8));
    }
}
