package kraftaudit.reader.identity;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads as much of YAML as the {@code data} of a ConfigMap needs: a block of keys with text in any of the five styles. */
final class YamlData {
    private static final Pattern DATA = Pattern.compile("([ -]*)data:\\s*(#.*)?");
    private static final Pattern ENTRY = Pattern.compile(" *([\"']?)([\\w.-]+)\\1 *:(?:\\s+(.*))?");
    private static final Pattern BLOCK = Pattern.compile("([|>])[1-9+-]{0,2}\\s*(#.*)?");
    /** The letters that may follow a backslash, and what each stands for. */
    private static final String ESCAPES = "0abt\tnvfre \"/\\N_LP";
    private static final String ESCAPED = "\0\7\b\t\t\n\13\f\r\33 \"/\\\205\240\u2028\u2029";

    private YamlData() {
    }

    /** The entries of all ConfigMaps in the text. Empty if one is malformed, as a template of Helm can be. */
    static Optional<List<Map.Entry<String, String>>> read(String yaml) {
        List<String> lines = yaml.lines().toList();
        List<Map.Entry<String, String>> entries = new ArrayList<>();
        try {
            for (int at = 0; at < lines.size(); at++) {
                Matcher data = DATA.matcher(lines.get(at));
                if (data.matches()) {
                    List<String> block = below(lines, at, data.group(1).length());
                    entries.addAll(entries(block));
                    at += block.size();
                }
            }
        } catch (IllegalArgumentException | IndexOutOfBoundsException malformed) {
            return Optional.empty();
        }
        return Optional.of(entries);
    }

    private static int indent(String line) {
        return line.length() - line.stripLeading().length();
    }

    private static boolean saysNothing(String line) {
        return line.isBlank() || line.stripLeading().startsWith("#");
    }

    /** The lines that belong to a key. */
    private static List<String> below(List<String> lines, int key, int indent) {
        int end = key + 1;
        while (end < lines.size() && (saysNothing(lines.get(end)) || indent(lines.get(end)) > indent)) {
            end++;
        }
        if (end < lines.size() && lines.get(end).stripLeading().startsWith("{{")) {
            throw new IllegalArgumentException("a template decides how the block goes on");
        }
        return lines.subList(key + 1, end);
    }

    private static List<Map.Entry<String, String>> entries(List<String> lines) {
        List<Map.Entry<String, String>> entries = new ArrayList<>();
        for (int at = 0; at < lines.size(); at++) {
            if (saysNothing(lines.get(at))) {
                continue;
            }
            Matcher entry = ENTRY.matcher(lines.get(at));
            if (!entry.matches()) {
                throw new IllegalArgumentException("not a key");
            }
            List<String> more = below(lines, at, indent(lines.get(at)));
            entries.add(Map.entry(entry.group(2), text(entry.group(3) == null ? "" : entry.group(3), more)));
            at += more.size();
        }
        return entries;
    }

    private static String text(String first, List<String> more) {
        Matcher block = BLOCK.matcher(first);
        if (block.matches()) {
            int indent = more.stream().filter(line -> !saysNothing(line)).mapToInt(YamlData::indent).min().orElse(0);
            List<String> lines = more.stream().map(line -> line.substring(Math.min(indent, indent(line)))).toList();
            return block.group(1).equals("|") ? String.join("\n", lines) : folded(lines, false);
        }
        List<String> lines = new ArrayList<>(List.of(first));
        more.forEach(line -> lines.add(line.stripLeading()));
        String start = String.join("", lines);
        if (start.startsWith("\"")) {
            return doubleQuoted(folded(lines, true).strip());
        }
        if (start.startsWith("'")) {
            return singleQuoted(folded(lines, false).strip());
        }
        return folded(lines.stream().map(line -> line.replaceFirst("(^|\\s)#.*", "")).toList(), false).strip();
    }

    /** A line break becomes a space and an empty line a line break. Breaks around an indented line stay. */
    private static String folded(List<String> lines, boolean hasEscapes) {
        StringBuilder text = new StringBuilder();
        for (int at = 0; at < lines.size(); at++) {
            String line = lines.get(at);
            String next = at + 1 < lines.size() ? lines.get(at + 1) : "";
            if (line.isBlank()) {
                text.append('\n');
            } else if (hasEscapes && SettingsText.isContinued(line)) {
                text.append(line, 0, line.length() - 1);
            } else if (next.isBlank()) {
                text.append(line);
            } else {
                text.append(line).append(indent(line) > 0 || indent(next) > 0 ? '\n' : ' ');
            }
        }
        return text.toString();
    }

    private static String singleQuoted(String quoted) {
        int end = quoted.indexOf('\'', 1);
        while (end > 0 && quoted.startsWith("''", end)) {
            end = quoted.indexOf('\'', end + 2);
        }
        return quoted.substring(1, end).replace("''", "'");
    }

    private static String doubleQuoted(String quoted) {
        StringBuilder text = new StringBuilder();
        for (int at = 1; quoted.charAt(at) != '"'; at++) {
            if (quoted.charAt(at) != '\\') {
                text.append(quoted.charAt(at));
                continue;
            }
            char escape = quoted.charAt(++at);
            int digits = switch (escape) {
                case 'x' -> 2;
                case 'u' -> 4;
                case 'U' -> 8;
                default -> 0;
            };
            if (digits == 0) {
                text.append(ESCAPED.charAt(ESCAPES.indexOf(escape)));
            } else {
                text.appendCodePoint(HexFormat.fromHexDigits(quoted, at + 1, at + 1 + digits));
                at += digits;
            }
        }
        return text.toString();
    }
}
