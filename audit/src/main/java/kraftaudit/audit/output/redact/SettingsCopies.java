package kraftaudit.audit.output.redact;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import kraftaudit.audit.facts.CaptureSecrets;
import kraftaudit.audit.output.OutputRefused;
import kraftaudit.audit.output.redact.Removals.Kind;
import kraftaudit.audit.output.redact.Removals.Subject;
import kraftaudit.audit.print.Suggestions;
import kraftaudit.reader.capture.Capture;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.capture.FileKind;
import kraftaudit.reader.deployment.Deployments;
import kraftaudit.reader.deployment.Described;
import kraftaudit.reader.deployment.NotReadable;
import kraftaudit.reader.identity.FileReading;
import kraftaudit.reader.identity.IdentityFiles;
import kraftaudit.reader.identity.ServerSettings;
import kraftaudit.reader.settings.ComparableSettings;
import kraftaudit.reader.settings.Definition;
import kraftaudit.reader.settings.Definitions;
import kraftaudit.reader.settings.RedactedNodes;
import kraftaudit.reader.settings.SettingKeys;
import kraftaudit.reader.settings.SettingValues;
import kraftaudit.reader.settings.Shape;
import kraftaudit.reader.stored.RedactionMarks;
import kraftaudit.reader.text.ByteOrderMarks;
import kraftaudit.replay.textlog.catalogue.Secret;

/**
 * Copies the files with settings. Harmless keys keep their values, other keys that may be shown get placeholders, and the rest
 * is left out. A Compose file, a manifest or an env file becomes {@link RedactedNodes}.
 */
final class SettingsCopies {
    /** Tells the reader that only the harmless keys were copied. */
    private static final String HARMLESS_KEYS = "# kraft-audit collect: settings 2\n";
    private static final int MOST_TYPOS = 2;
    private static final int MOST_NAMED = 100;
    /** The name of a variable or a setting at the start of a line, and its value. */
    private static final Pattern ASSIGNMENT = Pattern.compile("(?m)^[ \\t]*+(?:# ?)?(?:export |- )?(?:name: )?[\"']?"
        + "([A-Z][A-Z0-9]*+(?:_++[A-Z0-9]++){1,20}+|[a-z][a-z0-9_-]*+(?:\\.[a-z0-9_-]++){1,20}+)"
        + "(?:\\s++value)?[ \\t]*+[=:](.++)");

    private final Copy copy;
    private final Removals removals;
    /** By the name of each file that may have settings. */
    private Map<String, String> texts = Map.of();
    private final Map<String, Integer> searches = new HashMap<>();
    private final List<String> harmlessValues = new ArrayList<>();

    SettingsCopies(Copy copy, Removals removals) {
        this.copy = copy;
        this.removals = removals;
    }

    /**
     * Returns the values that the copy has.
     *
     * @param files all of the capture's, because settings can refer to each other
     */
    List<String> copyAll(Capture capture, List<CapturedFile> files, Set<String> clusterIds) throws IOException, OutputRefused {
        texts = CaptureSecrets.textsOf(capture);
        List<CapturedFile> used = files.stream()
            .filter(file -> file.kind() == FileKind.SERVER_SETTINGS && !file.onlyLooksLikeSettings()).toList();
        List<FileReading<ServerSettings>> readings = IdentityFiles.settingsOfNodes(used, files);
        Deployments deployments = CaptureSecrets.deployments(used, files);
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
                text = (RedactionMarks.NODES + "\n" + writer.write(nodes(file, nodes, deployments))).getBytes(UTF_8);
            } else {
                text = properties(ofFile.get(0)).getBytes(ISO_8859_1);
            }
            copy.write(file, (out, positions) -> out.write(text));
        }
        texts.forEach(this::removePasswords);
        return harmlessValues;
    }

    /** A text log can quote a password from any file, such as a JAAS file. */
    private void removePasswords(String file, String text) {
        for (Secret secret : CaptureSecrets.assignedIn(text)) {
            if (!isKnown(secret.text())) {
                String name = nameOf(secret.text(), file).orElse("a password in " + file);
                removals.removeText(secret.text(), new Subject(Kind.POSSIBLE, name), file, () -> List.of(secret));
            }
        }
    }

    /** A guess can end with the quote around a longer value. */
    private boolean isKnown(String guess) {
        return removals.knows(guess) || guess.matches(".*[\"']") && removals.knows(guess.substring(0, guess.length() - 1));
    }

    /** The name under which a file has a value, as the user wrote it. Each search reads the whole file, so they are limited. */
    private Optional<String> nameOf(String value, String file) {
        if (new Secret(value, false).reach() != Secret.Reach.EVERYWHERE || searches.merge(file, 1, Integer::sum) > MOST_NAMED) {
            return Optional.empty();
        }
        List<String> names = ASSIGNMENT.matcher(texts.getOrDefault(file, "")).results()
            .filter(one -> one.group(2).contains(value)).map(one -> Removals.shownKey(one.group(1))).toList();
        return names.isEmpty() ? Optional.empty() : Optional.of(String.join(" and ", names));
    }

    private List<RedactedNodes.Node> nodes(CapturedFile file, List<ServerSettings> nodes, Deployments deployments) {
        List<Described> described;
        try {
            described = deployments.nodes(file.name()).filter(all -> all.size() == nodes.size()).orElse(List.of());
        } catch (NotReadable changedMeanwhile) {
            described = List.of();
        }
        List<RedactedNodes.Node> copies = new ArrayList<>();
        for (ServerSettings settings : nodes) {
            Map<String, String> values = kept(file, settings,
                described.isEmpty() ? new TreeMap<>() : CaptureSecrets.written(described.get(copies.size())));
            // A key without a value would be taken for its default.
            settings.comparable().values().keySet().forEach(key -> values.putIfAbsent(key, Shape.UNKNOWN));
            copies.add(new RedactedNodes.Node(values, settings.form() == ServerSettings.Form.FILE,
                settings.launch().orElseThrow()));
        }
        return copies;
    }

    /** The copy is a clean file, so it names what would keep Kafka from reading the original, such as a byte order mark. */
    private String properties(FileReading<ServerSettings> reading) throws IOException {
        ServerSettings settings = reading.value().orElseThrow();
        StringBuilder text = new StringBuilder(settings.form() == ServerSettings.Form.COLLECTED ? HARMLESS_KEYS
            : RedactionMarks.SETTINGS + "settings\n");
        reading.oddities().stream().filter(oddity -> oddity.kind() == FileReading.Kind.WRONG).forEach(fault ->
            text.append(RedactionMarks.FAULT + String.join("\t", fault.field(), fault.expected(), fault.found()) + "\n"));
        kept(reading.file(), settings, CaptureSecrets.written(ByteOrderMarks.decode(Files.readAllBytes(reading.file().path()))))
            .forEach((key, value) -> text.append(escaped(key)).append('=').append(escaped(value)).append('\n'));
        return text.toString();
    }

    private SortedMap<String, String> kept(CapturedFile file, ServerSettings settings, SortedMap<String, String> written) {
        SortedMap<String, String> values = new TreeMap<>(settings.values());
        SortedMap<String, String> unknown = new TreeMap<>();
        written.forEach((key, value) -> {
            if (values.containsKey(key) || ComparableSettings.isDefined(key, any -> false)) {
                add(file.name(), key, value.trim(), values);
            } else {
                addUnknown(file.name(), key, value.trim(), unknown);
            }
        });
        values.replaceAll((key, value) -> shown(file.name(), key, value));
        values.putAll(unknown);
        return values;
    }

    private void add(String file, String key, String value, Map<String, String> values) {
        String read = values.get(key);
        if (read != null && Shape.isWithheld(read) && !Shape.isWithheld(value)) {
            removals.removeMisshapen(key, value, file);
        } else if (read == null && (value.contains("${") || value.contains("{{"))) {
            removals.removeSetting(key, value, key, file);
            values.put(key, Shape.UNKNOWN);
        } else if (read == null) {
            values.put(key, value);
        }
    }

    /** A mistyped key stays, so that the reader of the copy can spot it. */
    private void addUnknown(String file, String key, String value, Map<String, String> values) {
        // A password on a line of its own reads as a key.
        boolean isAlone = value.isEmpty() && !SettingValues.hasFormOfKey(key);
        String name = key.contains(".") ? Removals.shownKey(key) : nameOf(value, file).orElse(Removals.UNKNOWN_KEY);
        String placeholder =
            isAlone ? removals.removeSetting("", key, name, file) : removals.removeSetting(key, value, name, file);
        if (!value.isEmpty() && key.contains(".") && SettingValues.isKnownKey(key) || isMistyped(key)) {
            values.put(key, value.isEmpty() ? "" : placeholder);
        }
    }

    private static boolean isMistyped(String key) {
        String ofNode = SettingKeys.withoutListener(key);
        return Definitions.all().stream().map(Definition::name)
            .anyMatch(meant -> Math.abs(meant.length() - ofNode.length()) <= MOST_TYPOS
                && Suggestions.distance(meant, ofNode) <= MOST_TYPOS);
    }

    /** A reference has lost its content already. */
    private String shown(String file, String key, String value) {
        boolean isMark = value.isEmpty() || value.equals(Shape.UNKNOWN) || Shape.isWithheld(value);
        if (isMark || SettingValues.isHarmless(key, value.replace(Shape.UNKNOWN, "0"))) {
            harmlessValues.add(value);
            return value;
        }
        return removals.removeSetting(key, value, key, file);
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
