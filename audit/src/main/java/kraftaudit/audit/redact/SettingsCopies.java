package kraftaudit.audit.redact;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import kraftaudit.audit.files.OutputRefused;
import kraftaudit.audit.loglines.Masker;
import kraftaudit.audit.redact.Removals.Kind;
import kraftaudit.audit.redact.Removals.Subject;
import kraftaudit.reader.capture.ByteOrderMark;
import kraftaudit.reader.capture.Capture;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.capture.FileKind;
import kraftaudit.reader.identity.FileReading;
import kraftaudit.reader.identity.IdentityFiles;
import kraftaudit.reader.identity.ServerSettings;
import kraftaudit.reader.settings.ComparableSettings;
import kraftaudit.reader.settings.RedactedNodes;
import kraftaudit.reader.settings.Shape;
import kraftaudit.reader.stored.RedactionMarks;

/**
 * Copies the files with settings. In a properties file, harmless keys keep their values, Kafka's other keys get placeholders,
 * and the rest is left out. A Compose file, a manifest or an env file becomes {@link RedactedNodes}.
 */
final class SettingsCopies {
    /** Tells the reader that only the harmless keys were copied. */
    private static final String HARMLESS_KEYS = "# kraft-audit collect: settings 2\n";

    private final Copy copy;
    private final Removals removals;
    private final Map<String, String> dumpLines = new HashMap<>();

    SettingsCopies(Copy copy, Removals removals) {
        this.copy = copy;
        this.removals = removals;
    }

    /** How Kafka's dump of its settings shows each removed value, and how it has to show the placeholder. */
    Map<String, String> dumpLines() {
        return dumpLines;
    }

    /** @param files all of the capture's, because settings can refer to each other */
    void copyAll(Capture capture, List<CapturedFile> files, Set<String> clusterIds) throws IOException, OutputRefused {
        List<FileReading<ServerSettings>> readings = IdentityFiles.settingsOfNodes(files.stream()
            .filter(file -> file.kind() == FileKind.SERVER_SETTINGS && !file.onlyLooksLikeSettings()).toList(), files);
        RedactedNodes writer = new RedactedNodes(readings.stream().flatMap(reading -> reading.value().stream())
            .flatMap(settings -> settings.values().values().stream()).toList(), clusterIds);
        for (List<FileReading<ServerSettings>> ofFile : readings.stream()
                .collect(Collectors.groupingBy(FileReading::file, LinkedHashMap::new, Collectors.toList())).values()) {
            CapturedFile file = ofFile.get(0).file();
            List<ServerSettings> nodes = ofFile.stream().flatMap(reading -> reading.value().stream()).toList();
            byte[] text;
            if (nodes.isEmpty()) {
                // Reports then name the file among what they did not examine.
                text = (RedactionMarks.NO_SETTINGS + ofFile.get(0).oddities().get(0).found() + "\n").getBytes(UTF_8);
            } else if (nodes.get(0).launch().isPresent()) {
                text = (RedactionMarks.NODES + "\n" + writer.write(nodes.stream().map(SettingsCopies::node).toList()))
                    .getBytes(UTF_8);
            } else {
                text = properties(file, nodes.get(0)).getBytes(ISO_8859_1);
            }
            copy.write(file, (out, positions) -> out.write(text));
        }
        // A text log can quote a password from any file, such as a JAAS file. These are guesses, so ordinary words do not count.
        Masker.settingsOf(capture).forEach((name, text) -> Masker.secretsIn(text).stream()
            .filter(value -> !Removals.isOrdinary(value) && !removals.knows(value))
            .forEach(value -> removals.remove(value, new Subject(Kind.IN_FILE, name), name)));
    }

    /** The values of other keys become unknown, so that they are not taken for defaults. */
    private static RedactedNodes.Node node(ServerSettings settings) {
        Map<String, String> values = new HashMap<>(settings.values());
        settings.comparable().values().keySet().forEach(key -> values.putIfAbsent(key, Shape.UNKNOWN));
        return new RedactedNodes.Node(values, settings.form() == ServerSettings.Form.FILE, settings.launch().orElseThrow());
    }

    private String properties(CapturedFile file, ServerSettings settings) throws IOException {
        SortedMap<String, String> values = new TreeMap<>(settings.values());
        written(file).forEach((key, value) -> add(file, key, value.trim(), values));
        String head = settings.form() == ServerSettings.Form.COLLECTED ? HARMLESS_KEYS : RedactionMarks.SETTINGS + "settings\n";
        return head + values.entrySet().stream().map(one -> escaped(one.getKey()) + "=" + escaped(one.getValue()) + "\n")
            .collect(Collectors.joining());
    }

    private static SortedMap<String, String> written(CapturedFile file) throws IOException {
        byte[] bytes = Files.readAllBytes(file.path());
        Properties all = new Properties();
        try {
            all.load(new StringReader(ByteOrderMark.decode(bytes)));
        } catch (IllegalArgumentException malformedEscape) {
            // The reader has skipped that line, and so its keys are left out like unknown ones.
        }
        SortedMap<String, String> written = new TreeMap<>();
        all.stringPropertyNames().forEach(key -> written.put(key, all.getProperty(key)));
        return written;
    }

    private void add(CapturedFile file, String key, String value, Map<String, String> values) {
        if (values.containsKey(key)) {
            if (Shape.isWithheld(values.get(key)) && !Shape.isWithheld(value)) {
                removals.remove(value, new Subject(Kind.SETTING, "the unusual value of " + key), file.name());
            }
        } else if (!ComparableSettings.isDefined(key, any -> false)) {
            // A password on a line of its own reads as a key, so the summary does not name unknown keys either.
            String secret = value.isEmpty() ? key : value;
            Kind removed = value.isEmpty() ? Kind.SETTING : Removals.kindOfSetting(key);
            removals.remove(secret, new Subject(removed, "a key that Kafka does not define"), file.name());
        } else if (value.isEmpty() || ComparableSettings.isDefault(key, value)) {
            values.put(key, value);
        } else {
            String placeholder = removals.remove(value, new Subject(Removals.kindOfSetting(key), key), file.name());
            values.put(key, value.contains("${") || value.contains("{{") ? Shape.UNKNOWN : placeholder);
            dumpLines.put(Removals.asBytes(key + " = " + value), key + " = " + placeholder);
        }
    }

    private static String escaped(String text) {
        StringBuilder escaped = new StringBuilder();
        for (char next : text.toCharArray()) {
            if (next < ' ' || next > 0xff) {
                escaped.append(String.format("\\u%04x", (int) next));
            } else {
                escaped.append(next == '\\' ? "\\\\" : String.valueOf(next));
            }
        }
        return escaped.toString();
    }
}
