package kraftaudit.reader.identity;

import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kraftaudit.reader.settings.HarmlessKeys;
import kraftaudit.reader.text.ByteOrderMarks;

/** Reads the text of a properties file as Kafka does. */
final class SettingsText {
    /** A line that begins with the name of a setting. A host name is followed by a port instead. */
    private static final Pattern SETTING = Pattern.compile("[ \\t\\f]*([a-z][\\w-]*(?:\\.[\\w-]+)+)[ \\t]*(?:=|:(?![0-9])| "
        + "\\S).*");

    private SettingsText() {
    }

    /**
     * Every setting, secret or not.
     *
     * @param file gets what is odd about the text
     */
    static Map<String, String> read(String text, SmallFile file) throws SmallFile.Refused {
        if (ByteOrderMarks.of(file.bytes()).isPresent() && SETTING.matcher(text.lines().findFirst().orElse("")).matches()) {
            file.wrong("", "no byte order mark", "a byte order mark, which Kafka takes for a part of the first key");
        }
        return properties(withoutSwallowedLines(text, file));
    }

    /** After a backslash that was left at the end of a line, the next setting would become a part of a harmless value. */
    private static String withoutSwallowedLines(String text, SmallFile file) {
        List<String> lines = new ArrayList<>();
        boolean continued = false;
        boolean swallowing = false;
        String key = "";
        for (String line : text.lines().toList()) {
            if (!continued) {
                key = line.strip().split("[ \\t\\f=:]", 2)[0];
            }
            Matcher setting = SETTING.matcher(line);
            if (continued && !swallowing && setting.matches() && HarmlessKeys.contains(key)) {
                file.wrong(key, "no backslash at its end", "a backslash at the end of " + key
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
