package kraftaudit.audit.redact;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import kraftaudit.audit.loglines.Author;
import kraftaudit.audit.loglines.Lookalikes;
import kraftaudit.audit.loglines.PrintedSettings;
import kraftaudit.audit.redact.PlainEntries.Plain;
import kraftaudit.reader.text.Entry;
import kraftaudit.reader.text.Level;
import kraftaudit.reader.text.LogRewriter;
import kraftaudit.replay.catalogue.Catalogue;
import kraftaudit.replay.cluster.Field;
import kraftaudit.replay.lives.KnownEntries;

/** Decides what the copy keeps of one writer's lines: Kafka's entries and stack traces, without the values of settings. */
final class LogEditor implements LogRewriter.Editor, PrintedSettings.Hider {
    /** Compared with the copy, these numbers would show how long the removed values were, or allow testing a guess. */
    private static final Pattern POSITION = Pattern.compile("(?<=relativePositionInSegment=|(?:stored|computed) crc = )[0-9]+");
    private static final Pattern POSITION_OR_SIZE = Pattern.compile("(?=[0-9])(?:" + POSITION
        + "|(?i)(?<=(?:\\bsize|sizeInBytes|snapshotSize|\\bposition)[= (]{1,2})[0-9]+"
        + "|\\b[0-9]+(?= (?:of at least [0-9]+ )?bytes))");
    private static final int LONGEST_REMEMBERED = 2_000;
    private static final String REQUEST = "Completed request:";

    private final String file;
    private final Removals removals;
    private final LineKinds kinds;
    private final PlainEntries plainEntries;
    private final PrintedSettings settings = new PrintedSettings(this);
    private State state = State.OUTSIDE;
    private Author author = Author.KAFKA;
    private long number;
    private boolean isInKey;

    private enum State {
        /** In a message whose logger has not been printed yet. */
        IN_MESSAGE,
        /** After a first line with its logger. Some layouts print the logger first, so indented lines can follow. */
        AFTER_LOGGER,
        /** In an entry that is left out, together with its stack trace. */
        LEFT_OUT,
        OUTSIDE
    }

    LogEditor(String file, Removals removals, LineKinds kinds, PlainEntries plainEntries) {
        this.plainEntries = plainEntries;
        this.file = file;
        this.removals = removals;
        this.kinds = kinds;
    }

    @Override
    public String entry(long line, Entry.Origin origin, Level level, String logger, String message, boolean isWhole) {
        number = line;
        isInKey = Lookalikes.isInKeyAfter(message, false);
        boolean isRequest = message.startsWith(REQUEST);
        if (isRequest || !level.isAtLeast(Level.INFO) && !KnownEntries.isKnown(message, level)) {
            state = State.LEFT_OUT;
            begin(Author.KAFKA);
            kinds.leftOutDetails(file, line);
            Optional<Catalogue.Match> request = isRequest ? KnownEntries.match(message, level) : Optional.empty();
            return request.map(match -> request(match.fields()))
                .orElseGet(() -> settings.first(KnownEntries.contextOfNode(message), true) + LogRewriter.MARKER);
        }
        state = logger.isEmpty() ? State.IN_MESSAGE : State.AFTER_LOGGER;
        long fingerprint = PlainEntries.fingerprint(level, logger, message);
        Plain plain = settings.isInValue() || !isWhole ? null : plainEntries.get(fingerprint);
        if (plain != null) {
            begin(plain.author());
            plain.kind().count++;
            return withZeros(message, plain.lengths());
        }
        begin(Author.of(origin, level, logger, message));
        String masked = noted(message, settings.first(message, isWhole));
        LineKinds.Kind kind = kinds.kept(author, level, logger, masked, file, line);
        List<MatchResult> lengths = lengthsIn(masked, logger);
        if (isWhole && masked.equals(message) && message.length() < LONGEST_REMEMBERED) {
            plainEntries.add(new Plain(fingerprint, author, kind, lengths));
        }
        return withZeros(masked, lengths);
    }

    private void begin(Author ofEntry) {
        author = ofEntry;
        settings.writtenBy(ofEntry);
    }

    private String noted(String original, String masked) {
        kinds.hasMasked |= !masked.equals(original);
        return masked;
    }

    /** The request log has whole requests, of which reports only use this much. */
    private static String request(Map<Field, String> fields) {
        return REQUEST + "{\"requestApiKeyName\":\"" + fields.get(Field.REQUEST) + "\",\"securityProtocol\":\"\",\"principal\":\""
            + fields.get(Field.PRINCIPAL) + "\",\"request\":\"" + LogRewriter.MARKER + "\"}";
    }

    @Override
    public String exception(long line, String text) {
        number = line;
        isInKey = Lookalikes.isInKeyAfter(text, false);
        settings.writtenBy(author.ofException(text));
        return keepsFrame() ? withoutLengths(noted(text, settings.first(text, false))) : null;
    }

    @Override
    public boolean keepsFrame() {
        state = state == State.LEFT_OUT ? state : State.OUTSIDE;
        return state != State.LEFT_OUT;
    }

    @Override
    public String other(long line, String text, boolean hasLogger) {
        number = line;
        if (state == State.LEFT_OUT) {
            return null;
        }
        boolean continues = settings.isInValue() || text.startsWith("\t") || hasLogger && state == State.IN_MESSAGE;
        if (state == State.OUTSIDE || !continues) {
            state = State.OUTSIDE;
            if (!text.isBlank()) {
                kinds.leftOutText(file, line);
            }
            return text.isBlank() ? text : null;
        }
        state = hasLogger ? State.OUTSIDE : state;
        String masked = settings.next(text, hasLogger);
        boolean wasInKey = isInKey;
        isInKey = Lookalikes.isInKeyAfter(text, wasInKey);
        return withoutLengths(noted(text, wasInKey ? LogRewriter.MARKER : masked));
    }

    @Override
    public String value(String key, String value, boolean isInDump) {
        boolean isOfPlugin = settings.author() == Author.PLUGIN && !isInDump;
        return removals.placeholderInLog(value).orElseGet(() -> isOfPlugin
            ? removals.removeFromPlugin(key, value, file + ":" + number)
            : removals.removeFromLog(key, value, isInDump, file + ":" + number));
    }

    @Override
    public String lookalike(Lookalikes.Kind kind, String secret) {
        return removals.placeholderInLog(secret).orElseGet(() -> removals.removeLookalike(kind, secret, file + ":" + number));
    }

    @Override
    public String rest(String key, String line) {
        if (removals.kindOf(key, line).isSecret() && !removals.knows(line.strip())) {
            value(key, line, false);
        }
        // A single word in brackets would be read as the logger that ends the entry.
        return LogRewriter.MARKER;
    }

    @Override
    public String partOfUrl(String key, String part) {
        return removals.placeholderInLog(part).orElseGet(() ->
            removals.removeFromUrl(part, key.isEmpty() ? "a text log" : key, file + ":" + number));
    }

    private static String withoutLengths(String text) {
        return withZeros(text, lengthsIn(text, ""));
    }

    private static List<MatchResult> lengthsIn(String text, String logger) {
        boolean mayHaveSize = text.contains("ize") || text.contains("osition") || text.contains(" bytes");
        if (mayHaveSize && (isOfMetadataLog(text) || isOfMetadataLog(logger))) {
            return POSITION_OR_SIZE.matcher(text).results().toList();
        }
        return text.contains("InSegment=") || text.contains(" crc = ") ? POSITION.matcher(text).results().toList() : List.of();
    }

    /** The numbers become 0, so that the line is still understood. */
    private static String withZeros(String text, List<MatchResult> numbers) {
        StringBuilder changed = new StringBuilder();
        int done = 0;
        for (MatchResult number : numbers) {
            changed.append(text, done, number.start()).append('0');
            done = number.end();
        }
        return done == 0 ? text : changed + text.substring(done);
    }

    private static boolean isOfMetadataLog(String text) {
        return text.contains("__cluster_metadata") || text.contains("RaftManager") || text.contains("napshot");
    }
}
