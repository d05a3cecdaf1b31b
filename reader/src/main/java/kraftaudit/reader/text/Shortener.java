package kraftaudit.reader.text;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;

/**
 * Turns the lines of a text log into those of a {@link ShortLog}, exactly as the function {@code shortened} of collect's script
 * does. Where the time of an entry matters and its message does not, it writes the entry with only its time, node and logger.
 */
public final class Shortener {
    /** The beginning of a line up to the tens of its minutes. It goes back when summer time ends. */
    private static final int CLOCK = 16;

    private final StringBuilder out = new StringBuilder();
    /** The kept lines that can still turn out to be part of an id that a client chose. */
    private final List<String> held = new ArrayList<>();
    /** The characters that such an id can still have; negative outside of its reach. */
    private int reach = -1;
    /** The first line of the current entry. */
    private String entry = "";
    /** Kafka's latest entry, and whether its time has been kept. */
    private String latest = "";
    private boolean isLatestKept = true;
    private boolean isFatal;

    /** Takes the next lines, and returns those of the short log that are certain by now. */
    public String add(String lines) {
        lines.replace("\0", "").lines().forEach(this::accept);
        String certain = out.toString();
        out.setLength(0);
        return certain;
    }

    /** Returns the rest of the short log, which ends with the time of Kafka's last entry. */
    public String finish() {
        keepLatest();
        release(false);
        return add("");
    }

    private void accept(String line) {
        boolean endsId = reach >= 0 && ShortLog.COORDINATOR_LOGGER.isIn(line);
        boolean isEntry = ShortLog.ENTRY.isIn(line);
        reach -= reach >= 0 ? line.length() - (isEntry ? ShortLog.HEAD : 0) : 0;
        if (isEntry) {
            begin(line);
        } else if (!latest.isEmpty() && ShortLog.OF_JVM.isIn(line)) {
            keepLatest();
            held.add(part(ShortLog.OF_JVM, line).orElseThrow());
        } else if (ShortLog.ABOUT_VOTERS.isIn(line)) {
            held.add(LogRewriter.MARKER + " [RaftManager ...]");
        }
        part(ShortLog.CAUSE, isFatal ? line : "").ifPresent(held::add);
        keepSettings(line);
        if (endsId || reach < 0) {
            release(endsId);
        }
        if (part(ShortLog.COORDINATOR, line).filter(context -> context.endsWith("]")).isPresent()) {
            reach = Entry.LONGEST_CLIENT_TEXT;
        }
    }

    private void keepSettings(String line) {
        if (!entry.isEmpty() && line.contains("controller.")) {
            ShortLog.SETTING.pattern().matcher(line).results().forEach(setting -> {
                keepLatest();
                held.add(time(entry) + " INFO " + setting.group() + " (" + ShortLog.OWN_LOGGER + ")");
            });
        }
    }

    private void begin(String line) {
        entry = line;
        boolean isOfCoordinator = ShortLog.COORDINATOR.isIn(line);
        boolean isKept = !isOfCoordinator && ShortLog.KEPT.isIn(line);
        isFatal = !isOfCoordinator && ShortLog.FATAL_ENTRY.isIn(line);
        Optional<String> applied = part(ShortLog.APPLIED, !isOfCoordinator && line.contains("] Replayed ") ? line : "");
        if (!isKept && !isFatal && !ShortLog.OF_KAFKA.isIn(line)) {
            return;
        }
        boolean isFirst = latest.isEmpty() || line.substring(0, CLOCK).compareTo(latest.substring(0, CLOCK)) < 0;
        if (isFirst || isKept && ShortLog.START.isIn(line)) {
            keepLatest();
        }
        latest = line;
        isLatestKept = isKept || isFatal || applied.isPresent();
        hold(line, isKept, applied);
        if (isFirst) {
            keepLatest();
        }
    }

    private void hold(String line, boolean isKept, Optional<String> applied) {
        if (isFatal) {
            held.add(cut(line, "ERROR", part(ShortLog.FATAL, line).orElseThrow() + " "));
        } else if (isKept) {
            held.add(line);
        } else {
            applied.ifPresent(record -> held.add(cut(line, "INFO", record + " ")));
        }
    }

    private void keepLatest() {
        if (!isLatestKept) {
            held.add(cut(latest, "INFO", ""));
        }
        isLatestKept = true;
    }

    private void release(boolean mayBeForged) {
        for (String line : held) {
            if (mayBeForged && ShortLog.ENTRY.isIn(line)) {
                out.append(time(line)).append(" INFO A client could have written the next entry (")
                    .append(ShortLog.DOUBT_LOGGER).append(")\n");
            }
            out.append(line).append('\n');
        }
        held.clear();
    }

    private static String cut(String line, String level, String words) {
        return time(line) + " " + level + " " + part(ShortLog.NODE, line).orElse("[Kafka]") + " " + words + LogRewriter.MARKER
            + part(ShortLog.LOGGER, line).orElse(" (" + ShortLog.OWN_LOGGER + ")");
    }

    private static String time(String line) {
        return ShortLog.TIME.pattern().matcher(part(ShortLog.ENTRY, line).orElseThrow()).results().map(MatchResult::group)
            .reduce((earlier, later) -> later).map(time -> "[" + time + "]").orElseThrow();
    }

    private static Optional<String> part(ShortLog wanted, String line) {
        return wanted.pattern().matcher(line).results().findFirst().map(MatchResult::group);
    }
}
