package kraftaudit.reader.identity;

import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kraftaudit.reader.capture.ByteOrderMark;

/**
 * The forms in which people keep the settings of a node: a properties file, the variables of an image, or a ConfigMap.
 *
 * @param settings every setting of the file, secret or not. The caller keeps the harmless ones
 */
record SettingsText(Map<String, String> settings, ServerSettings.Form form) {
    private static final String MARK_OF_COLLECT = "# kraft-audit collect: settings 2";

    /** A line that begins with the name of a setting. A host name is followed by a port instead. */
    private static final Pattern SETTING = Pattern.compile("[ \\t\\f]*([a-z][\\w-]*(?:\\.[\\w-]+)+)[ \\t]*(?:=|:(?![0-9])| "
        + "\\S).*");

    static SettingsText read(SmallFile file) throws SmallFile.Refused {
        boolean marked = ByteOrderMark.of(file.bytes()).isPresent();
        String text = marked ? ByteOrderMark.decode(file.bytes()) : new String(file.bytes(), StandardCharsets.ISO_8859_1);
        if (marked && SETTING.matcher(text.lines().findFirst().orElse("")).matches()) {
            file.wrong("", "no byte order mark", "a byte order mark, which Kafka takes for a part of the first key");
        }
        text = ConfigMap.isOne(text) ? ConfigMap.settings(text) : ImageVariables.onLines(text);
        Map<String, String> settings = properties(withoutSwallowedLines(text, file));
        // The images write the variables over what the file says.
        Map<String, String> variables = ImageVariables.settings(text);
        settings.putAll(variables);
        if (variables.keySet().stream().anyMatch(HarmlessKeys::contains)) {
            return new SettingsText(settings, ServerSettings.Form.VARIABLES);
        }
        return new SettingsText(settings, text.startsWith(MARK_OF_COLLECT) ? ServerSettings.Form.COLLECTED
            : ServerSettings.Form.FILE);
    }

    /** After a backslash that was left at the end of a line, the next setting would become a part of a harmless value. */
    private static String withoutSwallowedLines(String text, SmallFile file) {
        List<String> lines = new ArrayList<>();
        boolean continued = false;
        boolean swallowing = false;
        for (String line : text.lines().toList()) {
            Matcher setting = SETTING.matcher(line);
            if (continued && !swallowing && setting.matches() && HarmlessKeys.contains(currentKey(lines))) {
                file.wrong(currentKey(lines), "no backslash at its end", "a backslash at the end of " + currentKey(lines)
                    + ", which makes the next setting a part of its value");
                swallowing = true;
                // Kafka gets a value with something at its end, and so do the checks.
                lines.add("(next-line)");
            }
            boolean comment = !continued && line.stripLeading().matches("[#!].*");
            if (!swallowing) {
                lines.add(line);
            }
            continued = !comment && isContinued(line);
            swallowing &= continued;
        }
        return String.join("\n", lines);
    }

    static boolean isContinued(String line) {
        int backslashes = 0;
        while (backslashes < line.length() && line.charAt(line.length() - 1 - backslashes) == '\\') {
            backslashes++;
        }
        return backslashes % 2 == 1;
    }

    /** The key whose value the last of these lines continues. */
    private static String currentKey(List<String> lines) {
        int first = lines.size() - 1;
        while (first > 0 && isContinued(lines.get(first - 1)) && !lines.get(first - 1).stripLeading().matches("[#!].*")) {
            first--;
        }
        return lines.get(first).strip().split("[ \\t\\f=:]", 2)[0];
    }

    private static Map<String, String> properties(String text) throws SmallFile.Refused {
        Properties all = new Properties();
        try {
            all.load(new StringReader(text));
        } catch (IOException | IllegalArgumentException malformed) {
            throw new SmallFile.Refused("", "Java properties", "a malformed escape");
        }
        Map<String, String> settings = new HashMap<>();
        all.stringPropertyNames().forEach(key -> settings.put(key, all.getProperty(key)));
        return settings;
    }
}
