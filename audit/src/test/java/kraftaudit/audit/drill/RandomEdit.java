package kraftaudit.audit.drill;

import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One slip in a node's files. It knows Kafka's own list of settings, and nothing of what kraft-audit looks for.
 *
 * @param file  below the node's folder
 * @param value empty if the key is removed
 */
record RandomEdit(String file, String key, Optional<String> value) {

    private static final String SETTINGS = "server.properties";
    private static final Pattern PORT = Pattern.compile("(?<=127\\.0\\.0\\.1:)[0-9]+");
    /** With their defaults, a node would use addresses and folders that are not the campaign's. */
    private static final Set<String> NEVER_REMOVED = Set.of("listeners", "log.dirs");
    private static final int TO_UNUSED_PORT = 50;

    /**
     * One in ten edits changes an id, four a setting of the file, and five any setting.
     *
     * @param all what Kafka printed at its start, defaults included
     */
    static RandomEdit draw(Random random, SortedMap<String, String> ids, SortedMap<String, String> set,
            SortedMap<String, String> all) {
        int kind = random.nextInt(10);
        if (kind == 0) {
            String key = pick(random, ids.keySet().stream().filter(name -> name.endsWith(".id")).toList());
            return new RandomEdit("data/meta.properties", key, Optional.of("7" + ids.get(key).substring(1)));
        }
        String key = pick(random, List.copyOf((kind < 5 ? set : all).keySet()));
        if (set.containsKey(key) && !NEVER_REMOVED.contains(key) && random.nextInt(5) == 0) {
            return new RandomEdit(SETTINGS, key, Optional.empty());
        }
        return new RandomEdit(SETTINGS, key, Optional.of(changed(random, set.getOrDefault(key, all.get(key)))));
    }

    private static String changed(Random random, String value) {
        if (value.matches("true|false")) {
            return Boolean.toString(value.equals("false"));
        }
        if (value.matches("-?[0-9.]+")) {
            return pick(random, Stream.of("0", "1", "-1", value + "000", value + "s").filter(one -> !one.equals(value)).toList());
        }
        if (PORT.matcher(value).find()) {
            return value.contains("://") && random.nextBoolean() ? value.substring(1)
                : PORT.matcher(value).replaceAll(port -> Integer.toString(Integer.parseInt(port.group()) + TO_UNUSED_PORT));
        }
        if (value.contains(",") && random.nextBoolean()) {
            return value.substring(value.indexOf(',') + 1);
        }
        return value.isEmpty() || value.equals("null") ? "mistaken" : value.substring(0, value.length() - 1);
    }

    private static String pick(Random random, List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    String applyTo(String text) {
        return Stream.concat(text.lines().filter(line -> !line.startsWith(key + "=")), value.map(now -> key + "=" + now).stream())
            .collect(Collectors.joining("\n", "", "\n"));
    }
}
