package kraftaudit.gui.model;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import kraftaudit.reader.text.Jackson;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The settings that the window remembers. They are not important enough for an error message, so reading and writing never fail.
 *
 * @param recent    PATHs that were open together, the latest first
 * @param dark      whether the dark theme was chosen
 * @param textScale size of the text; 1 is the usual size
 * @param caseName  that of the last export
 * @param examiner  that of the last export
 */
public record Remembered(List<List<Path>> recent, boolean dark, double textScale, String caseName, String examiner) {
    /** The settings of the first start. */
    public static final Remembered NOTHING = new Remembered(List.of(), false, 1, "", "");
    private static final int MOST = 12;

    public Remembered {
        recent = recent.stream().limit(MOST).map(List::copyOf).toList();
        textScale = textScale >= 0.5 && textScale <= 3 ? textScale : 1;
    }

    /** A copy with these PATHs as the latest. */
    public Remembered opened(List<Path> paths) {
        List<Path> absolute = paths.stream().map(p -> p.toAbsolutePath().normalize()).toList();
        List<List<Path>> all = new ArrayList<>(List.of(absolute));
        recent.stream().filter(r -> !r.equals(absolute)).forEach(all::add);
        return new Remembered(all, dark, textScale, caseName, examiner);
    }

    public Remembered looking(boolean isDark, double scale) {
        return new Remembered(recent, isDark, scale, caseName, examiner);
    }

    public Remembered signing(String name, String by) {
        return new Remembered(recent, dark, textScale, name, by);
    }

    /** The file in the user's folder for settings. */
    public static Path file(Map<String, String> environment, Path home) {
        String settings = environment.getOrDefault("XDG_CONFIG_HOME", environment.getOrDefault("APPDATA", ""));
        return (settings.isEmpty() ? home.resolve(".config") : Path.of(settings)).resolve("kraft-audit").resolve("window.json");
    }

    /** Reads the settings, or returns {@link #NOTHING} if that fails. */
    public static Remembered read(Path file) {
        try {
            JsonNode json = Jackson.MAPPER.readTree(new String(Files.readAllBytes(file), StandardCharsets.UTF_8));
            List<List<Path>> recent = new ArrayList<>();
            for (JsonNode together : json.path("recent")) {
                List<Path> paths = new ArrayList<>();
                for (JsonNode path : together) {
                    paths.add(Path.of(path.asString("")));
                }
                recent.add(paths);
            }
            return new Remembered(recent, json.path("dark").asBoolean(false), json.path("textScale").asDouble(1),
                json.path("case").asString(""), json.path("examiner").asString(""));
        } catch (IOException | RuntimeException gone) {
            return NOTHING;
        }
    }

    /** Writes the settings, if possible. */
    public void write(Path file) {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        ArrayNode all = json.putArray("recent");
        recent.forEach(together -> {
            ArrayNode paths = all.addArray();
            together.forEach(path -> paths.add(path.toString()));
        });
        json.put("dark", dark).put("textScale", textScale).put("case", caseName).put("examiner", examiner);
        try {
            Files.createDirectories(file.toAbsolutePath().getParent());
            Output.write(file, (json + "\n").getBytes(StandardCharsets.UTF_8), List.of());
        } catch (IOException | RuntimeException refused) {
            // The next start uses the settings of the first one.
        }
    }
}
