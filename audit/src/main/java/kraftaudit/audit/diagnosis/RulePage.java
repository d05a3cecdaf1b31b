package kraftaudit.audit.diagnosis;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kraftaudit.audit.Rule;
import kraftaudit.audit.Severity;
import kraftaudit.audit.advice.Action;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.replay.nodes.CauseKind;

/**
 * The page of a rule, which also says how its findings are treated if they bring no assessment of their own.
 *
 * <p>By default a note is no diagnosis, any other finding is {@link Urgency#AT_RISK}, and "What to do" is a
 * {@link Action.Type#FOLLOW_UP} on the finding's node. A line such as {@code <!-- VIOLATION=LOST HOLD ALL_NODES -->} changes
 * that.
 *
 * @param text      the Markdown without that line
 * @param urgencies for findings of each severity
 * @param allNodes  whether the action is for all nodes of the cluster
 * @param settledByRecovery whether a recovery of the quorum removes the cause, although the rule is not about the metadata log
 * @param cause     the kind of cause that all its findings have, from a word such as {@code CAUSE=SETTING}
 */
public record RulePage(String text, Map<Severity, Urgency> urgencies, Action.Type action, boolean allNodes,
    boolean settledByRecovery, CauseKind cause) {
    private static final Pattern SETTINGS = Pattern.compile("(?m)^<!-- (.*) -->\\n");
    /** That of a word which is capitalised only because it comes first. */
    private static final Pattern FIRST_CAPITAL = Pattern.compile("^(?!Kafka|ZooKeeper)[A-Z](?=[a-z]*[ ,])");
    /** A blank line, or the next step of a list. */
    private static final Pattern PARAGRAPH = Pattern.compile("\n\n|\n(?=[0-9]+\\. )");

    /** A rule without a page gets the defaults and an empty text. */
    public static RulePage of(Rule rule) {
        String page = read(rule.id());
        Map<Severity, Urgency> urgencies = new EnumMap<>(Map.of(Severity.VIOLATION, Urgency.AT_RISK, Severity.IRREGULAR,
            Urgency.AT_RISK));
        Action.Type action = Action.Type.FOLLOW_UP;
        boolean allNodes = false;
        boolean settled = false;
        CauseKind cause = CauseKind.NOT_SHOWN;
        Matcher settings = SETTINGS.matcher(page);
        for (String word : settings.find() ? settings.group(1).split(" ") : new String[0]) {
            String[] pair = word.split("=");
            if (pair[0].equals("CAUSE")) {
                cause = CauseKind.valueOf(pair[1]);
            } else if (pair.length == 2) {
                urgencies.put(Severity.valueOf(pair[0]), Urgency.valueOf(pair[1]));
            } else if (word.equals("ALL_NODES")) {
                allNodes = true;
            } else if (word.equals("SETTLED_BY_RECOVERY")) {
                settled = true;
            } else {
                action = Action.Type.valueOf(word);
            }
        }
        return new RulePage(settings.replaceFirst(""), Map.copyOf(urgencies), action, allNodes, settled, cause);
    }

    private static String read(String id) {
        try (InputStream in = RulePage.class.getResourceAsStream("/kraftaudit/audit/rules/pages/" + id + ".md")) {
            return in == null ? "" : new String(in.readAllBytes(), StandardCharsets.UTF_8).replace("\r\n", "\n");
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    /** The first paragraph of "What breaks it", as a reason; empty if the page has none. */
    List<String> causes() {
        return section("What breaks it").stream().limit(1).map(causes -> "What can cause this: "
            + FIRST_CAPITAL.matcher(causes).replaceFirst(letter -> letter.group().toLowerCase(Locale.ROOT))).toList();
    }

    /** The paragraphs or list items below a heading, each on one line. */
    public List<String> section(String heading) {
        String mark = "\n## " + heading + "\n";
        int from = text.indexOf(mark);
        if (from < 0) {
            return List.of();
        }
        int to = text.indexOf("\n## ", from + 1);
        String section = text.substring(from + mark.length(), to < 0 ? text.length() : to).strip();
        return PARAGRAPH.splitAsStream(section).map(paragraph -> paragraph.replaceAll("\\s+", " ")).toList();
    }
}
