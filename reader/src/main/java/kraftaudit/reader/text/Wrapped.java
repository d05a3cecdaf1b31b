package kraftaudit.reader.text;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * A line without what Compose, Docker, Kubernetes, journald, syslog or a quoting mail program put around it.
 *
 * @param stamp   the wrapper's time, if it has a year and a zone
 * @param partial whether the next line of the same writer continues this one
 */
record Wrapped(Writer writer, Stamp stamp, String text, boolean partial) {
    /** In place of a writer, for a line that continues the one before it. It is compared by identity. */
    static final Writer SAME_WRITER = new Writer("", "", -1);

    private static final Pattern COLOUR = Pattern.compile("\u001b\\[[0-9;]{0,20}[mK]");
    private static final Pattern CONTAINER =
        Pattern.compile("([A-Za-z0-9][\\w.@-]{0,200}+) ++\\|(?: |$)|\\[(pod/[\\w./-]{1,300}+)\\](?: |$)");
    private static final Pattern CRI = Pattern.compile("std(?:out|err) ([FP])(?: |$)");
    private static final String PROGRAM = "([\\w.-]{1,255}+) ([\\w./@()-]{1,255}+)(?:\\[([0-9]{1,10})\\])?:(?: |$)";
    private static final Pattern AFTER_ISO_TIME = Pattern.compile(PROGRAM);
    private static final Pattern SYSLOG =
        Pattern.compile("\\p{L}{3,4}\\.? [ 0-9]?[0-9] [0-9]{2}:[0-9]{2}:[0-9]{2}(?:\\.[0-9]{1,9})? " + PROGRAM);
    private static final Pattern QUOTES = Pattern.compile("(?:> ?){1,8}+(?!>)");
    /** How rsyslog writes a tab and a line break. */
    private static final String ESCAPED_TAB = "#011";
    private static final String ESCAPED_BREAK = "#012";

    static Wrapped of(String raw) {
        if (raw.startsWith("[2") || raw.startsWith("\t") || raw.isEmpty()) {
            return new Wrapped(Writer.PLAIN, Stamp.NONE, raw, false);
        }
        String line = withoutColours(raw);
        if (line.startsWith("{")) {
            return ofJson(line);
        }
        if (line.startsWith(">")) {
            Matcher quotes = QUOTES.matcher(line);
            return quotes.lookingAt() ? of(line.substring(quotes.end())) : new Wrapped(Writer.PLAIN, Stamp.NONE, line, false);
        }
        if (line.startsWith(" ")) {
            return new Wrapped(Writer.PLAIN, Stamp.NONE, line, false);
        }
        Matcher container = CONTAINER.matcher(line);
        if (container.lookingAt()) {
            String name = container.group(1) == null ? container.group(2) : container.group(1);
            return afterName(new Writer("", name, 0), line.substring(container.end()));
        }
        Matcher syslog = SYSLOG.matcher(line);
        return syslog.lookingAt() ? ofJournal(syslog, Stamp.NONE, line) : afterName(Writer.PLAIN, line);
    }

    /** The lines of an entry that rsyslog wrote as one. In a JSON layout, a client's text must not begin a line. */
    List<Wrapped> lines() {
        if (partial || text.startsWith("{") || !text.contains(ESCAPED_BREAK) && !text.startsWith(ESCAPED_TAB)) {
            return List.of(this);
        }
        return Stream.of(text.split("(#015)?" + ESCAPED_BREAK))
            .map(line -> new Wrapped(writer, stamp, line.replace(ESCAPED_TAB, "\t"), false)).toList();
    }

    static String withoutColours(String line) {
        return line.indexOf('\u001b') < 0 ? line : COLOUR.matcher(line).replaceAll("");
    }

    private static Wrapped afterName(Writer writer, String line) {
        Stamp stamp = Stamp.parse(line, 0);
        boolean endsAtSpace = stamp.end() == line.length() || line.startsWith(" ", stamp.end());
        if (!stamp.isKnown() || !endsAtSpace) {
            return new Wrapped(writer, Stamp.NONE, line, false);
        }
        if (!stamp.hasOffset()) {
            return new Wrapped(writer, Stamp.NONE, withoutViewersTime(writer, line, stamp.end() + 1), false);
        }
        String rest = line.substring(Math.min(line.length(), stamp.end() + 1));
        Matcher cri = CRI.matcher(rest);
        if (cri.lookingAt()) {
            return new Wrapped(writer, stamp, rest.substring(cri.end()), cri.group(1).equals("P"));
        }
        // Container runtimes give nanoseconds. With fewer digits, the time may be the logger's own or the journal's.
        boolean ofRuntime = stamp.end() > "2026-12-01T02:13:07.123456Z".length() && line.charAt(stamp.end() - 1) == 'Z';
        if (!ofRuntime && Heads.parse(line) != null) {
            return new Wrapped(writer, Stamp.NONE, line, false);
        }
        Matcher journal = AFTER_ISO_TIME.matcher(rest);
        if (!ofRuntime && !rest.startsWith("Caused by:") && journal.lookingAt()) {
            return ofJournal(journal, stamp, rest);
        }
        return new Wrapped(writer, stamp, rest, false);
    }

    /** Docker Desktop puts the viewer's local time before every line, with or without a bar. It tells nothing about the node. */
    private static String withoutViewersTime(Writer writer, String line, int from) {
        if (Level.at(line, from) != null) {
            return line;
        }
        String rest = line.substring(Math.min(line.length(), line.startsWith("| ", from) ? from + 2 : from));
        boolean ownsTime = !Heads.beginsWithTime(rest, 0)
            && (Heads.parse(line) != null || ForeignLines.parse(writer, line) != null);
        return ownsTime ? line : rest;
    }

    private static Wrapped ofJournal(Matcher program, Stamp stamp, String line) {
        long pid = program.group(3) == null ? 0 : Long.parseLong(program.group(3));
        String text = line.substring(program.end());
        return new Wrapped(new Writer(program.group(1), program.group(2), pid), stamp,
            text.startsWith(ESCAPED_TAB) ? "\t" + text.substring(ESCAPED_TAB.length()) : text, false);
    }

    /** Docker's json-file driver and {@code journalctl -o json}. Any other object may be an entry in a JSON layout. */
    private static Wrapped ofJson(String line) {
        boolean candidate = line.contains("\"log\":") || line.contains("\"MESSAGE\"");
        JsonNode object = candidate ? JsonLayout.object(line) : null;
        if (object != null && object.path("log").isString()) {
            String text = object.get("log").asString("");
            Stamp stamp = Stamp.parse(object.path("time").asString(""), 0);
            boolean partial = !text.endsWith("\n") && text.length() >= 1 << 13;
            return new Wrapped(Writer.PLAIN, stamp.hasOffset() ? stamp : Stamp.NONE, partial ? text : text.stripTrailing(),
                partial);
        }
        if (object != null && object.path("MESSAGE").isString()) {
            Writer writer = new Writer(object.path("_HOSTNAME").asString(""), object.path("SYSLOG_IDENTIFIER").asString(""),
                object.path("_PID").asLong(0));
            return new Wrapped(writer, JsonLayout.ofEpoch(object.path("__REALTIME_TIMESTAMP").asLong(0) / 1000),
                object.get("MESSAGE").asString(""), false);
        }
        return new Wrapped(Writer.PLAIN, Stamp.NONE, line, false);
    }
}
