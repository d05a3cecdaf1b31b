package kraftaudit.reader.identity;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import kraftaudit.reader.identity.SmallFile.Refused;

/** Each key of a ConfigMap is a variable or a file of its own, and a node reads only one of the files. */
final class ConfigMap {
    private static final String EXPECTED = "a ConfigMap with the settings of one node";
    private static final Pattern YAML = Pattern.compile("(?m)^data:|^[ -]*kind: *[\"']?ConfigMap");
    private static final Pattern ONLY_IN_NODES = Pattern.compile("(?m)^\\s*(process\\.roles|node\\.id|broker\\.id)\\s*[=:]");
    private static final Pattern NAME = Pattern.compile("KAFKA_(?:CFG_)?([A-Z0-9_]++)|(?<![\\w.])([a-z][a-z0-9.]*+) *=");
    /** How the node's file is recognized, the surest way first. */
    private static final List<Predicate<Map.Entry<String, String>>> NODE_FILE = List.of(
        file -> file.getKey().matches("server\\.(properties|config)"),
        file -> file.getKey().matches("(kafka|broker|controller|strimzi)\\.(properties|config)"),
        file -> !file.getKey().endsWith(".sh") && ONLY_IN_NODES.matcher(file.getValue()).find());

    private ConfigMap() {
    }

    static boolean isOne(String text) {
        return isJson(text) || YAML.matcher(text).find();
    }

    private static boolean isJson(String text) {
        return text.stripLeading().startsWith("{") && !text.stripLeading().startsWith("{{");
    }

    /** The node's file, and the variables as lines. Empty if the ConfigMap is about something else. */
    static String settings(String text) throws Refused {
        List<Map.Entry<String, String>> data = isJson(text) ? fromJson(text) : YamlData.read(text).orElse(List.of());
        StringBuilder lines = new StringBuilder(nodeFile(data));
        for (Map.Entry<String, String> entry : data) {
            if (entry.getKey().matches("KAFKA_\\w+")) {
                lines.append('\n').append(entry.getKey()).append('=').append(entry.getValue().replace('\n', ' '));
            } else if (entry.getKey().matches("(.*\\.)?env")) {
                lines.append('\n').append(entry.getValue());
            }
        }
        String found = lines.toString();
        if (!mentionsSetting(found) && mentionsSetting(text.replace("\\n", "\n"))) {
            throw new Refused("", EXPECTED, "settings in a form or under a key that is not understood");
        }
        return found;
    }

    private static String nodeFile(List<Map.Entry<String, String>> data) throws Refused {
        for (Predicate<Map.Entry<String, String>> sign : NODE_FILE) {
            List<String> files = data.stream().filter(sign).map(Map.Entry::getValue).distinct().toList();
            if (files.size() > 1) {
                throw new Refused("", EXPECTED, "several files that a node could run with");
            }
            if (files.size() == 1) {
                return files.get(0);
            }
        }
        return "";
    }

    private static boolean mentionsSetting(String text) {
        return ONLY_IN_NODES.matcher(text).find() || NAME.matcher(text).results()
            .map(name -> name.group(1) == null ? name.group(2) : ImageVariables.key(name.group(1)))
            .anyMatch(HarmlessKeys::contains);
    }

    private static List<Map.Entry<String, String>> fromJson(String json) throws Refused {
        List<Map.Entry<String, String>> entries = new ArrayList<>();
        try {
            for (JsonNode data : new ObjectMapper().readTree(json).findValues("data")) {
                data.properties().forEach(entry -> entries.add(Map.entry(entry.getKey(), entry.getValue().asText())));
            }
        } catch (IOException malformed) {
            throw new Refused("", "Java properties or a ConfigMap", "malformed JSON");
        }
        return entries;
    }
}
