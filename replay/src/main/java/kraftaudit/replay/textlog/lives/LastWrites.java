package kraftaudit.replay.textlog.lives;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kraftaudit.reader.settings.SettingValues;
import kraftaudit.reader.text.Stamp;
import kraftaudit.replay.copy.traces.RaftMessage;
import kraftaudit.replay.copy.traces.RaftMessage.Applied;

/** What one run shows of the last writes of a leader. They are in no copy once that leader has truncated them. */
final class LastWrites {
    private static final List<String> ENDS = List.of("Renouncing the leadership", "In the new epoch ");
    static final List<String> OPENINGS = Stream.concat(ENDS.stream(), Stream.of("Replayed TopicRecord", "Replayed ConfigRecord",
        "Replayed RemoveTopicRecord")).toList();
    private static final String NAME = "([A-Za-z0-9._-]{0,249})";
    private static final Pattern APPLIED = Pattern.compile("Replayed (?:(Remove)?TopicRecord for topic " + NAME + " "
        + "|ConfigRecord for ConfigResource\\(type=(\\w+), name='" + NAME + "'\\) which \\w+ configuration (\\S{1,200}))");
    private static final Pattern LED = Pattern.compile(" from Leader\\(.*? epoch=([0-9]{1,9}),");
    private static final Pattern LOG_END = Pattern.compile("endOffset=Optional\\[LogOffsetMetadata\\(offset=([0-9]{1,18})");
    /** So many different topics and settings are kept from before each change of the leader. */
    private static final int LATEST = 50;

    private final List<TimedLines.Seen> seen = new ArrayList<>(0);
    private final Map<RaftMessage, TimedLines.Seen> latest = new LinkedHashMap<>();

    /** @param from where the text of the entry begins, after its context */
    void accept(String text, int from, Stamp stamp, long line) {
        if (RaftMessages.isTransition(text, from) && text.contains(" from Leader(")) {
            Matcher led = LED.matcher(text);
            OptionalLong end = LOG_END.matcher(text).results().mapToLong(one -> Long.parseLong(one.group(1))).max();
            if (led.find() && end.isPresent()) {
                seen.add(new TimedLines.Seen(stamp, line, new RaftMessage.Wrote(Integer.parseInt(led.group(1)),
                        end.getAsLong())));
            }
        } else if (text.startsWith("[QuorumController id=")) {
            Matcher applied = APPLIED.matcher(text).region(from, text.length());
            if (applied.lookingAt()) {
                add(new TimedLines.Seen(stamp, line, message(applied)));
            } else if (ENDS.stream().anyMatch(words -> text.startsWith(words, from))) {
                seen.addAll(latest.values());
                latest.clear();
            }
        }
    }

    private void add(TimedLines.Seen one) {
        latest.remove(one.message());
        latest.put(one.message(), one);
        if (latest.size() > LATEST) {
            latest.remove(latest.keySet().iterator().next());
        }
    }

    private static Applied message(Matcher line) {
        if (line.group(2) != null) {
            return new Applied(line.group(1) == null ? Applied.What.CREATED : Applied.What.DELETED, line.group(2), "");
        }
        return new Applied(Applied.What.SETTING, line.group(3).equals("TOPIC") ? line.group(4) : "",
            SettingValues.isKnownKey(line.group(5)) ? line.group(5) : "");
    }

    Stream<TimedLines.Seen> lines() {
        return Stream.concat(seen.stream(), latest.values().stream());
    }
}
