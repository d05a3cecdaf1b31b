package kraftaudit.audit.output.redact;

import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import kraftaudit.audit.views.loglines.KnownText;
import kraftaudit.reader.text.Entry;
import kraftaudit.reader.text.Level;
import kraftaudit.reader.text.LogRewriter;
import kraftaudit.replay.textlog.Field;
import kraftaudit.replay.textlog.catalogue.Catalogue;
import kraftaudit.replay.textlog.lives.KnownEntries;

/** Decides what the copy keeps of one writer's lines: the known words of Kafka's entries and stack traces. */
final class LogEditor implements LogRewriter.Editor {
    private static final String REQUEST = "Completed request:";

    /** The JVM names an option that it refuses before its error, and any other cause in the line after this one. */
    private static final String VM_FAILED = "Error occurred during initialization of VM";
    private static final Pattern REFUSED_OPTION = Pattern.compile("Unrecognized (?:VM )?option|Improperly specified VM option"
        + "|Invalid \\w+ (?:heap|stack|metaspace) size|Error opening zip file|Error: VM option|Missing \\+/- setting");

    private final Placeholders placeholders;
    private final PlainLines plainLines;
    private final KnownText known;
    private State state = State.OUTSIDE;
    private boolean isOfPlugin;

    private enum State {
        /** In a message whose logger has not been printed yet. */
        IN_MESSAGE,
        /** After a first line with its logger. Some layouts print the logger first, so indented lines can follow. */
        AFTER_LOGGER,
        /** Before the line that says why the JVM could not start. */
        BEFORE_CAUSE,
        /** In an entry that is left out, together with its stack trace. */
        LEFT_OUT,
        OUTSIDE
    }

    LogEditor(Placeholders placeholders, PlainLines plainLines) {
        this.placeholders = placeholders;
        this.plainLines = plainLines;
        known = new KnownText(placeholders.words, placeholders);
    }

    @Override
    public String entry(long line, Entry.Origin origin, Level level, String logger, String message, boolean isWhole) {
        placeholders.line = line;
        isOfPlugin = Plugins.haveLogged(origin, level, logger, message);
        boolean isRequest = message.startsWith(REQUEST);
        if (isRequest || !level.isAtLeast(Level.INFO) && !KnownEntries.isKnown(message, level)) {
            state = State.LEFT_OUT;
            Optional<Catalogue.Match> request = isRequest ? KnownEntries.match(message, level) : Optional.empty();
            return known.line(request.map(match -> request(match.fields()))
                .orElseGet(() -> (isOfPlugin ? "" : KnownEntries.contextOfNode(message)) + LogRewriter.MARKER));
        }
        state = logger.isEmpty() ? State.IN_MESSAGE : State.AFTER_LOGGER;
        if (origin == Entry.Origin.JVM && message.startsWith(VM_FAILED)) {
            state = State.BEFORE_CAUSE;
        }
        known.endValue();
        return isOfPlugin ? LogRewriter.MARKER : plainLines.message(message, logger, known);
    }

    /** The request log has whole requests, of which reports only use this much. */
    private static String request(Map<Field, String> fields) {
        return REQUEST + "{\"requestApiKeyName\":\"" + fields.get(Field.REQUEST) + "\",\"securityProtocol\":\"\",\"principal\":\""
            + fields.get(Field.PRINCIPAL) + "\",\"request\":\"" + LogRewriter.MARKER + "\"}";
    }

    @Override
    public String exception(long line, String type, String message) {
        placeholders.line = line;
        String kept = frame(type);
        if (kept == null || message.isEmpty()) {
            return kept;
        }
        boolean isForeign = isOfPlugin || Plugins.own(type.substring(type.lastIndexOf(' ') + 1).strip());
        return kept + (isForeign ? ": " + LogRewriter.MARKER
            : placeholders.inException(withoutLengths(known.exception(type, message))));
    }

    @Override
    public String frame(String text) {
        if (state == State.LEFT_OUT) {
            return null;
        }
        state = State.OUTSIDE;
        return plainLines.code(text, known);
    }

    @Override
    public String margin(String text) {
        return plainLines.margin(text, known);
    }

    @Override
    public String logger(String text) {
        return plainLines.code(text, known);
    }

    @Override
    public String other(long line, String text, boolean hasLogger) {
        placeholders.line = line;
        if (state == State.LEFT_OUT) {
            return null;
        }
        if (state == State.BEFORE_CAUSE || !known.isInValue() && REFUSED_OPTION.matcher(text).lookingAt()) {
            state = State.OUTSIDE;
            return line(text);
        }
        boolean continues = known.isInValue() || text.startsWith("\t") || hasLogger && state == State.IN_MESSAGE;
        boolean isOutside = state == State.OUTSIDE || !continues;
        state = isOutside || hasLogger ? State.OUTSIDE : state;
        if (text.isBlank()) {
            return text;
        }
        placeholders.lacksOtherText |= isOutside;
        return isOutside || isOfPlugin ? null : further(text);
    }

    private String further(String text) {
        if (KnownText.isOfDump(text)) {
            return known.lineOfDump(text);
        }
        return known.isInValue() ? null : line(text);
    }

    private String line(String text) {
        return withoutLengths(known.line(text));
    }

    private static String withoutLengths(String masked) {
        return Lengths.in(masked, "").zeroed(masked);
    }
}
