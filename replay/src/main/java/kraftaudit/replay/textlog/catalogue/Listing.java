package kraftaudit.replay.textlog.catalogue;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kraftaudit.replay.textlog.KnownMessage;
import kraftaudit.replay.textlog.Role;

/**
 * One paragraph of {@code messages.txt}, whose head explains the format.
 *
 * @param logged how the text of a log entry begins
 * @param thrown what the message of an exception contains
 * @param types  simple names of exceptions
 * @param hints  further text that people paste, such as a client's error; only {@code explain} uses it
 * @param unless ids of the entries that replace this one if a pasted text has them too
 * @param aboutRequest whether its exception is about what somebody asked for, and says nothing about the node
 * @param fix    the advice without the restart
 * @param background common causes and further advice, which no line of a log shows to apply
 * @param needsControllers whether a safe step depends on the files of all controllers
 */
public record Listing(KnownMessage known, List<Template> logged, List<Template> thrown, List<String> types, List<String> hints,
    List<String> unless, boolean aboutRequest, String fix, Restart restart, Optional<String> shows,
    List<String> traits, List<String> endedBy, String background, boolean needsControllers) {
    private static final String ASK_FOR_CONTROLLERS = "A safe step depends on the other controllers, so audit the log directory "
        + "and server.properties of each one together.";
    private static final Pattern RELEASES = Pattern.compile("(.*\\S) +@(other|[0-9.]*-[0-9.]*)");

    /** Which nodes have to restart after the fix. */
    public enum Restart {
        NONE(""), NODE(" Then restart the node."), ALL(" Then restart them.");

        private final String words;

        Restart(String words) {
            this.words = words;
        }
    }

    static Listing parse(String paragraph) {
        List<String> lines = paragraph.replaceAll("\\R {4,}", " ").lines().map(String::strip).toList();
        String[] head = lines.get(0).split(" +");
        Optional<String[]> check = values(lines, "check").stream().findFirst().map(value -> value.split(" ", 2));
        Restart restart = values(lines, "restart").stream().map(which -> Restart.valueOf(which.toUpperCase(Locale.ROOT)))
            .findFirst().orElse(Restart.NONE);
        boolean needsControllers = text(lines, "needs").equals("controllers");
        String advice = (text(lines, "do") + (needsControllers ? " " + ASK_FOR_CONTROLLERS : "")).strip();
        KnownMessage known = new KnownMessage(head[0], Role.valueOf(head[1]), text(lines, "says"), text(lines, "means"),
            advice + restart.words, check.map(words -> words[0]), check.map(words -> words[1]),
            parts(lines, "after", " +"));
        return new Listing(known, templates(lines, "log"), templates(lines, "thrown"), parts(lines, "type", " +"),
            parts(lines, "also", " \\| "), parts(lines, "unless", " +"), text(lines, "about").equals("request"),
            text(lines, "do"), restart,
            values(lines, "shows").stream().findFirst(), parts(lines, "is", " +"), parts(lines, "ends", " +"),
            text(lines, "more"), needsControllers);
    }

    private static List<String> values(List<String> lines, String key) {
        return lines.stream().filter(line -> line.startsWith(key + " ")).map(line -> line.substring(key.length()).strip())
                .toList();
    }

    private static String text(List<String> lines, String key) {
        return String.join(" ", values(lines, key));
    }

    private static List<String> parts(List<String> lines, String key, String separator) {
        List<String> parts = values(lines, key).stream().flatMap(value -> List.of(value.split(separator)).stream()).toList();
        return List.copyOf(parts);
    }

    private static List<Template> templates(List<String> lines, String key) {
        List<Template> templates = new ArrayList<>();
        for (String value : values(lines, key)) {
            Matcher claim = RELEASES.matcher(value);
            templates.add(claim.matches() ? new Template(claim.group(1), claim.group(2)) : new Template(value, ""));
        }
        return List.copyOf(templates);
    }
}
