package kraftaudit.audit.redact;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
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
import kraftaudit.reader.capture.FileNames;
import kraftaudit.reader.identity.FileReading;
import kraftaudit.reader.identity.ServerSettings;
import kraftaudit.reader.node.NodeCopies;
import kraftaudit.reader.settings.Caveats;
import kraftaudit.reader.settings.ComparableSettings;
import kraftaudit.reader.settings.Launch;
import kraftaudit.reader.settings.Shape;
import kraftaudit.reader.stored.RedactionMarks;

/**
 * Writes the settings of each node as a properties file. Harmless keys keep their values, Kafka's other keys get placeholders,
 * and the rest is left out. Of a Compose file, a manifest or an env file, only the harmless keys remain.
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
    void copyAll(Capture capture, List<CapturedFile> files) throws IOException, OutputRefused {
        for (FileReading<ServerSettings> reading : NodeCopies.settingsAmong(files)) {
            CapturedFile file = reading.file();
            if (reading.value().isEmpty()) {
                markAsNotCopied(file, reading.oddities().get(0).found());
                continue;
            }
            ServerSettings settings = reading.value().get();
            copy.write(file.path(), name(file, settings), text(file, settings));
            if (settings.launch().filter(Launch::isContainer).isPresent()) {
                markAsNotCopied(file, "a redacted copy has only Kafka's settings from it, and nothing about its containers");
            }
        }
        // A text log can quote a password from any file, such as a JAAS file. These are guesses, so ordinary words do not count.
        Masker.settingsOf(capture).forEach((name, text) -> Masker.secretsIn(text).stream()
            .filter(value -> !Removals.isOrdinary(value) && !removals.knows(value))
            .forEach(value -> removals.remove(value, new Subject(Kind.IN_FILE, name), name)));
    }

    /** Reports then name the file among what they did not examine. */
    private void markAsNotCopied(CapturedFile file, String reason) throws OutputRefused {
        if (!copy.has(file.name())) {
            copy.add(file.name(), RedactionMarks.NO_SETTINGS + reason + "\n");
        }
    }

    /** A name by which the file is still recognised when it is no PATH of its own. */
    private String name(CapturedFile file, ServerSettings settings) {
        if (settings.launch().isEmpty() && FileNames.isSettings(file.ownName()) && file.name().endsWith(".properties")) {
            return file.name();
        }
        String stem = file.name().substring(0, file.name().lastIndexOf('/') + 1) + "node-" + settings.nodeId().orElse(0);
        String name = stem + ".properties";
        for (int number = 2; copy.has(name) || Files.exists(file.path().resolveSibling(copy.path(name).getFileName()));
                number++) {
            name = stem + "-" + number + ".properties";
        }
        return name;
    }

    private String text(CapturedFile file, ServerSettings settings) throws IOException {
        SortedMap<String, String> values = new TreeMap<>(settings.values());
        String head = settings.form() == ServerSettings.Form.COLLECTED || !settings.overriddenIn().isEmpty() ? HARMLESS_KEYS : "";
        if (settings.launch().isPresent()) {
            Launch launch = settings.launch().get();
            head = launch.whole() && launch.caveats().equals(Caveats.NONE) ? HARMLESS_KEYS : RedactionMarks.SOME_SETTINGS + "\n";
            launch.caveats().assumed().forEach(key -> values.replace(key, Shape.UNKNOWN));
        } else {
            written(file).forEach((key, value) -> add(file, key, value.trim(), values));
        }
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
