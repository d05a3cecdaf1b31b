package kraftaudit.audit.drill;

import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Changes the settings of a machine as a step says, by its lines and by its sentences. */
record SettingsEditor(QuorumMachines machines) {
    private static final Pattern TEMPLATE = Pattern.compile("Begin with .*?settings of (?:another controller|\\w+ ([0-9]+))");
    private static final Pattern REMOVED = Pattern.compile("Remove `([a-z.]+)`");
    private static final Pattern ENTRIES = Pattern.compile("In `([a-z.]+)`, (delete any entry for|use) (.*?), and keep");
    private static final Pattern PRINCIPALS = Pattern.compile("Add the principals? of (.*?) to super.users");

    static boolean isSetting(String line) {
        return line.matches("[a-z.]+=\\S*");
    }

    static List<Integer> ids(String words) {
        return Pattern.compile("[0-9]+").matcher(words).results().map(id -> Integer.valueOf(id.group())).toList();
    }

    void edit(int node, String text, List<String> commands) throws Exception {
        if (!machines.present().contains(node)) {
            if (!commands.contains("node.id=" + node)) {
                return;
            }
            provide(node, text);
        }
        Properties settings = machines.settings(node);
        List<String> lines = new ArrayList<>(commands.stream().filter(SettingsEditor::isSetting).toList());
        REMOVED.matcher(text).results().forEach(key -> lines.add(key.group(1) + "="));
        ENTRIES.matcher(text).results().forEach(change -> lines.add(withEntries(settings, change)));
        PRINCIPALS.matcher(text).results().forEach(named -> lines.add("super.users=" + settings.get("super.users")
            + ids(named.group(1)).stream().map(id -> ";" + machines.shape().principal("node" + id))
                .collect(Collectors.joining())));
        String listener = settings.getProperty("controller.listener.names").split(",")[0];
        Pattern.compile("Set `([a-z.]+)` for the listener.* (\\S+) for " + listener).matcher(text).results()
            .forEach(list -> lines.add(list.group(1) + "=" + list.group(2)));
        machines.set(node, lines.toArray(String[]::new));
    }

    private void provide(int node, String text) throws Exception {
        Matcher template = TEMPLATE.matcher(text);
        if (template.find()) {
            machines.provideLike(node, template.group(1) == null ? machines.withRole("controller").get(0)
                : Integer.parseInt(template.group(1)));
        } else {
            machines.provide(node);
            machines.set(node, "process.roles=controller");
        }
    }

    private static String withEntries(Properties settings, MatchResult change) {
        List<String> named = List.of(change.group(3).split(", | and "));
        Stream<String> kept = Stream.of(settings.getProperty(change.group(1), "").split(","))
            .filter(entry -> !entry.isEmpty() && named.stream().noneMatch(one -> entry.startsWith(one.split(":")[0] + ":")));
        Stream<String> added = change.group(2).equals("use") ? named.stream() : Stream.empty();
        return change.group(1) + "=" + Stream.concat(kept, added).collect(Collectors.joining(","));
    }
}
