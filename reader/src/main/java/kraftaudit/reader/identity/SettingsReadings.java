package kraftaudit.reader.identity;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.deployment.Deployments;
import kraftaudit.reader.deployment.Described;
import kraftaudit.reader.deployment.InputFiles;
import kraftaudit.reader.deployment.NotReadable;
import kraftaudit.reader.identity.ServerSettings.Form;
import kraftaudit.reader.settings.ComparableSettings;
import kraftaudit.reader.settings.HarmlessKeys;
import kraftaudit.reader.settings.Launch;
import kraftaudit.reader.settings.RedactedNodes;
import kraftaudit.reader.settings.SettingValues;
import kraftaudit.reader.settings.Shape;
import kraftaudit.reader.stored.RedactionMarks;
import kraftaudit.reader.stored.StoredFiles;
import kraftaudit.reader.text.ByteOrderMarks;

/** The settings of each node in a set of files: properties files, env files, Compose files and manifests. */
final class SettingsReadings {
    private static final String MARK_OF_COLLECT = "# kraft-audit collect: settings 2";
    private static final String EXPECTED = "the settings of a node";

    private SettingsReadings() {
    }

    /** One reading for each node, and one for each file that cannot be read. */
    static List<FileReading<ServerSettings>> of(List<CapturedFile> files, List<CapturedFile> around) {
        List<CapturedFile> originals = files.stream()
            .filter(file -> !RedactionMarks.firstLine(file.path()).startsWith(RedactionMarks.SETTINGS)).toList();
        Deployments deployments = new Deployments(originals,
            new InputFiles(Stream.concat(around.stream(), files.stream()).toList(), SettingsReadings::bytes));
        return files.stream().filter(file -> !deployments.isPartOfAnother(file.name()))
            .flatMap(file -> of(file, deployments).stream()).toList();
    }

    /** Empty if the file is too long or cannot be read, which its own reading reports. */
    private static Optional<byte[]> bytes(CapturedFile file) {
        try (InputStream in = StoredFiles.open(file.path())) {
            return Optional.of(in.readNBytes(SmallFile.LONGEST + 1)).filter(bytes -> bytes.length <= SmallFile.LONGEST);
        } catch (IOException unreadable) {
            return Optional.empty();
        }
    }

    private static List<FileReading<ServerSettings>> of(CapturedFile file, Deployments deployments) {
        if (file.length() > SmallFile.LONGEST && !file.name().endsWith(".properties")) {
            return List.of(refused(file, "more than 4 MiB; give only Kafka's part of it"));
        }
        if (file.length() > SmallFile.LONGEST) {
            return List.of(SmallFile.notRead(file, EXPECTED, "more than 4 MiB"));
        }
        String firstLine = RedactionMarks.firstLine(file.path());
        if (firstLine.startsWith(RedactionMarks.NO_SETTINGS)) {
            return List.of(refused(file, firstLine.substring(RedactionMarks.NO_SETTINGS.length())));
        }
        if (firstLine.equals(RedactionMarks.NODES)) {
            return redacted(file);
        }
        try {
            return deployments.nodes(file.name()).map(nodes -> nodes.stream().map(node -> described(file, node)).toList())
                .orElseGet(() -> List.of(SmallFile.read(file, small -> properties(file, small))));
        } catch (NotReadable why) {
            return List.of(refused(file, why.getMessage()));
        }
    }

    private static List<FileReading<ServerSettings>> redacted(CapturedFile file) {
        Optional<List<RedactedNodes.Node>> nodes = bytes(file).map(bytes -> new String(bytes, StandardCharsets.UTF_8))
            .flatMap(text -> RedactedNodes.read(text.substring(text.indexOf('\n') + 1)));
        if (nodes.isEmpty()) {
            return List.of(refused(file, "a damaged file of a redacted copy"));
        }
        return nodes.get().stream().map(node -> SmallFile.read(file, new byte[0], small -> new ServerSettings(kept(node.values()),
            node.hasFile() ? Form.FILE : Form.VARIABLES, Collections.emptySortedMap(), Optional.of(node.launch()),
            comparable(node.values())))).toList();
    }

    static FileReading<ServerSettings> refused(CapturedFile file, String found) {
        return new FileReading<>(file, Optional.empty(),
            List.of(new FileReading.Oddity(FileReading.Kind.UNREADABLE, OptionalInt.empty(), "", EXPECTED, found)),
            Collections.emptySortedMap());
    }

    private static ServerSettings properties(CapturedFile file, SmallFile small) throws SmallFile.Refused {
        // Kafka reads it as Latin-1.
        String text = ByteOrderMarks.of(small.bytes()).isPresent() ? ByteOrderMarks.decode(small.bytes())
            : new String(small.bytes(), StandardCharsets.ISO_8859_1);
        Form form = Form.FILE;
        if (text.startsWith(MARK_OF_COLLECT)) {
            form = Form.COLLECTED;
        } else if (Files.exists(file.path().resolveSibling("kraft-audit-collect.txt"))) {
            form = Form.COLLECTED_EARLIER;
        }
        text.lines().filter(line -> line.startsWith(RedactionMarks.FAULT)).map(line -> line.split("\t", -1))
            .filter(parts -> parts.length == 4).forEach(parts -> small.wrong(parts[1], parts[2], parts[3]));
        Map<String, String> written = SettingsText.read(text, small);
        return new ServerSettings(kept(written), form, Collections.emptySortedMap(), Optional.empty(), comparable(written));
    }

    /** Kafka never reads the file itself, so its encoding does not matter. */
    private static FileReading<ServerSettings> described(CapturedFile file, Described node) {
        return SmallFile.read(file, new byte[0], small -> {
            Map<String, String> written = new HashMap<>(SettingsText.read(node.properties(), small));
            SortedMap<String, String> values = kept(written);
            SortedMap<String, String> variables = kept(node.variables());
            // Whatever completes a template can replace any placeholder in it, and so can a script that is not known.
            if (!node.launch().whole()) {
                values.replaceAll(SettingsReadings::unknownIfWithheld);
            }
            if (node.launch().isContainer() && node.launch().image() == Launch.Image.OTHER) {
                variables.replaceAll(SettingsReadings::unknownIfWithheld);
            }
            values.putAll(variables);
            written.putAll(node.variables());
            return new ServerSettings(values, node.properties().isEmpty() ? Form.VARIABLES : Form.FILE,
                Collections.emptySortedMap(), Optional.of(node.launch()), comparable(written));
        });
    }

    private static ComparableSettings comparable(Map<String, String> written) {
        return ComparableSettings.of(written, Set.of(), HarmlessKeys::contains);
    }

    private static String unknownIfWithheld(String key, String value) {
        return Shape.isWithheld(value) ? Shape.UNKNOWN : value;
    }

    private static SortedMap<String, String> kept(Map<String, String> settings) {
        SortedMap<String, String> kept = new TreeMap<>(settings);
        kept.keySet().removeIf(key -> !HarmlessKeys.contains(key));
        kept.replaceAll((key, value) -> SettingValues.kept(key, settings));
        return kept;
    }
}
