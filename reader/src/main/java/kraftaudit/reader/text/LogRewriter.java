package kraftaudit.reader.text;

import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Writes a text log again with only the parts that {@link EntryReader} understands, as an {@link Editor} changes them. Each line
 * keeps its number. An export of a log system becomes a plain log, and an entry in JSON keeps only its usual fields.
 */
public final class LogRewriter {
    /** Stands for text that was left out. */
    public static final String MARKER = "(left out)";

    private static final int MOST_WRITERS = 10_000;
    private static final int LONGEST_WHOLE = Lines.LONGEST - Lines.LONGEST / 16;
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSS");

    private final Supplier<Editor> editors;
    private final Consumer<String> out;
    private final Map<Writer, Stream> streams = new HashMap<>();
    private final UsualHeads usualHeads = new UsualHeads();
    private Stream current;
    private Layout layout;
    private long number;
    private long written;

    /** Decides about the lines of one writer, in their order. Where a method returns null, the line becomes a marker. */
    public interface Editor {
        /**
         * The first line of an entry's message, without time, level and logger. It never returns null.
         *
         * @param isWhole whether the message is known to have no further line
         */
        String entry(long line, Entry.Origin origin, Level level, String logger, String message, boolean isWhole);

        /** The first line of an exception, up to the end of its class and from there on. */
        String exception(long line, String type, String message);

        String frame(String text);

        /** What a wrapper or a layout has put before a message. It never returns null. */
        String margin(String text);

        /** A logger, and what else a layout has put after a message. It never returns null. */
        String logger(String text);

        /** Any other line that is not blank, without the logger if it ends with one. */
        String other(long line, String text, boolean hasLogger);
    }

    /** @param parts the beginning of a line that a container runtime has split */
    private record Stream(Writer writer, Editor editor, StringBuilder parts) {
    }

    private LogRewriter(Supplier<Editor> editors, Consumer<String> out) {
        this.editors = editors;
        this.out = out;
        current = stream(Writer.PLAIN);
    }

    /**
     * @param out takes each line without its line break
     * @throws IOException if the log cannot be read to its end, after the whole lines before that were written
     */
    public static void rewrite(InputStream log, Supplier<Editor> editors, Consumer<String> out) throws IOException {
        Peeked in = new Peeked(log, Export.SAMPLE);
        Optional<Export> export = Export.of(in.beginning());
        LogRewriter rewriter = new LogRewriter(editors, out);
        if (export.isPresent()) {
            rewriter.rewrite(export.get(), export.get().open(in));
        } else {
            rewriter.rewrite(new Lines(in));
        }
    }

    /** Whether the file is in the form of a log system, such as CSV or a web page. This reads its beginning. */
    public static boolean isExport(InputStream log) throws IOException {
        return Export.of(log.readNBytes(Export.SAMPLE)).isPresent();
    }

    /** Fast path only: writes the next lines as long as they have Kafka's own layout, and returns the one after them. */
    private String afterUsual(Lines lines) throws IOException {
        while (current.writer() == Writer.PLAIN && current.parts().length() == 0) {
            int start = lines.position();
            Head head = lines.nextUsual(usualHeads);
            if (head == null) {
                break;
            }
            number = lines.number();
            int length = lines.position() - start - 1;
            out.accept(length < LONGEST_WHOLE ? usual(head, lines.part(start, UsualHeads.textAt(head.level())))
                : edited(withoutCutEnd(lines.part(start, length))));
        }
        return lines.next();
    }

    private String usual(Head head, String margin) {
        Editor editor = current.editor();
        String message = editor.entry(number, head.origin(), head.level(), head.logger(), head.text(), true);
        return editor.margin(margin) + message + " (" + editor.logger(head.logger()) + ")";
    }

    private void rewrite(Lines lines) throws IOException {
        for (String line = afterUsual(lines); line != null; line = afterUsual(lines)) {
            number = lines.number();
            Wrapped wrapped = Wrapped.of(line);
            if (wrapped.writer().host().isEmpty()) {
                out.accept(rewrapped(line, wrapped));
                continue;
            }
            List<String> ofSyslog = new ArrayList<>();
            wrapped.lines().forEach(one -> ofSyslog.add(edited(one)));
            out.accept(wrapper(line, wrapped) + String.join("#012", ofSyslog).replace("\t", "#011"));
        }
    }

    private void rewrite(Export export, Line.Source lines) throws IOException {
        layout = export.layout().orElse(null);
        for (Line line = lines.next(); line != null;) {
            number = line.number();
            for (; !export.isNewestFirst() && written < number - 1; written++) {
                out.accept("");
            }
            List<Wrapped> entry = new ArrayList<>(line.wrapped().lines());
            for (line = lines.next(); line != null && line.number() == number && head(line.text()) == null; line = lines.next()) {
                entry.add(line.wrapped());
            }
            writeRecord(entry);
        }
    }

    /** An entry that had several lines in one line of the export is written as JSON, so that later lines keep their numbers. */
    private void writeRecord(List<Wrapped> entry) {
        Head head = entry.size() > 1 ? head(entry.get(0).text()) : null;
        if (head == null || head.origin() != Entry.Origin.LOGGER || !head.rest().isEmpty()) {
            entry.forEach(one -> out.accept(rewrapped("", one)));
            written += entry.size();
            return;
        }
        select(entry.get(0).writer());
        out.accept(wrapper("", entry.get(0)) + asJson(new Head(head.origin(), head.stamp(), head.level(), head.logger(),
            head.text(), entry.stream().skip(1).map(Wrapped::text).toList())));
        written++;
    }

    private Stream stream(Writer writer) {
        if (streams.size() == MOST_WRITERS) {
            streams.clear();
        }
        return streams.computeIfAbsent(writer, any -> new Stream(writer, editors.get(), new StringBuilder()));
    }

    private String rewrapped(String line, Wrapped wrapped) {
        String text = edited(wrapped);
        return wrapped.text().length() == line.length() ? text : wrapper(line, wrapped) + text;
    }

    private String wrapper(String line, Wrapped wrapped) {
        return current.editor().margin(prefix(line, wrapped));
    }

    /** What stood before the text. A wrapper that was more than a prefix gets the form of a container runtime or a journal. */
    private String prefix(String line, Wrapped wrapped) {
        if (!line.startsWith("{") && !line.isEmpty() && line.endsWith(wrapped.text())) {
            return Wrapped.withoutColours(line.substring(0, line.length() - wrapped.text().length()));
        }
        Writer writer = current.writer();
        Stamp stamp = wrapped.stamp();
        String time = stamp.hasOffset() ? TIME.format(Instant.ofEpochMilli(stamp.utc()).atOffset(ZoneOffset.UTC)) + "Z " : "";
        if (!writer.host().isEmpty()) {
            // The reader ignores a time without a year.
            return "%s%s %s[%s]: ".formatted(time.isEmpty() ? "Jan  1 00:00:00 " : time, writer.host(), writer.name(),
                writer.pid());
        }
        String name = writer.name().replaceAll("[^\\w.@-]", "_").replaceFirst("^[_.@-]", "0$0");
        String ofRuntime = wrapped.partial() ? "stdout P " : "stdout F ";
        return (name.isEmpty() ? "" : name + " | ") + (time.isEmpty() ? "" : time + ofRuntime);
    }

    private void select(Writer writer) {
        boolean isSame = writer == current.writer() || writer == Wrapped.SAME_WRITER || layout != null && writer == Writer.PLAIN;
        current = isSame ? current : stream(writer);
    }

    private String edited(Wrapped wrapped) {
        select(wrapped.writer());
        StringBuilder parts = current.parts();
        if (!wrapped.partial() && parts.length() == 0) {
            return edited(withoutCutEnd(wrapped.text()));
        }
        parts.append(parts.length() < Lines.LONGEST || !wrapped.partial() ? wrapped.text() : "");
        if (wrapped.partial()) {
            return "";
        }
        String whole = parts.toString();
        parts.setLength(0);
        return edited(withoutCutEnd(whole));
    }

    /** A long line may have lost its middle, so its end could be a value without its key. */
    private String withoutCutEnd(String text) {
        if (text.length() < LONGEST_WHOLE) {
            return text;
        }
        int logger = Heads.loggerAtEnd(text);
        return text.substring(0, Lines.LONGEST / 2) + " " + MARKER + (logger < 0 ? "" : text.substring(logger - 1));
    }

    private String edited(String text) {
        Head head = text.startsWith("\t") ? null : head(text);
        if (head == null) {
            return continued(text);
        }
        if (text.stripLeading().startsWith("{") && (layout == null || layout.parse(text) == null)) {
            return asJson(head);
        }
        int from = head.origin() == Entry.Origin.LOGGER && head.rest().isEmpty() ? lastIndexOf(head.text(), text) : -1;
        if (from < 0) {
            return current.editor().entry(number, head.origin(), head.level(), head.logger(), text, false);
        }
        int end = from + head.text().length();
        boolean isWhole = !head.logger().isEmpty() && text.indexOf(head.logger(), end) >= 0;
        String message = current.editor().entry(number, head.origin(), head.level(), head.logger(), head.text(), isWhole);
        return current.editor().margin(text.substring(0, from)) + message + current.editor().logger(text.substring(end));
    }

    /** Only the search forwards is fast, and a message is nearly always in its line only once. */
    private static int lastIndexOf(String message, String line) {
        int first = line.indexOf(message);
        return line.indexOf(message, first + 1) < 0 ? first : line.lastIndexOf(message);
    }

    private Head head(String text) {
        Head head = layout == null ? null : layout.parse(text);
        String withoutMargin = text.stripLeading();
        if (head == null) {
            head = withoutMargin.startsWith("{") ? JsonLayout.parse(withoutMargin) : Heads.parse(withoutMargin);
        }
        return head == null ? ForeignLines.parse(current.writer(), text) : head;
    }

    private String asJson(Head head) {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        Stamp stamp = head.stamp();
        if (stamp.isKnown()) {
            String zone = stamp.hasOffset() ? ZoneOffset.ofTotalSeconds(stamp.offsetSeconds()).getId() : "";
            json.put("@timestamp", TIME.format(LocalDateTime.ofInstant(Instant.ofEpochMilli(stamp.written()), ZoneOffset.UTC))
                + zone);
        }
        StringBuilder message = new StringBuilder(current.editor().entry(number, head.origin(), head.level(), head.logger(),
            head.text(), head.rest().isEmpty()));
        head.rest().forEach(further -> message.append('\n').append(continued(further)));
        return json.put("level", head.level().name()).put("logger", current.editor().logger(head.logger()))
            .put("message", message.toString()).toString();
    }

    /** A marker is indented like its line, so that it continues an entry only if that did. */
    private String continued(String text) {
        Editor editor = current.editor();
        if (text.isBlank()) {
            return text;
        }
        if (Thrown.isFrame(text)) {
            return Objects.requireNonNullElse(editor.frame(text), "\t" + MARKER);
        }
        int message = Thrown.startOfMessage(text);
        if (message >= 0) {
            return Objects.requireNonNullElse(editor.exception(number, text.substring(0, message), text.substring(message)),
                "\t" + MARKER);
        }
        int logger = Heads.loggerAtEnd(text);
        boolean hasLogger = logger > 0 && Part.isQualifiedLogger(Heads.loggerFrom(text, logger).replace("$", ""));
        String before = hasLogger ? text.substring(0, logger - 1) : text;
        String kept = editor.other(number, before, hasLogger);
        return (kept == null ? marker(before) : kept) + editor.logger(text.substring(before.length()));
    }

    /** An unread line about the quorum keeps a verdict from passing, and the progress of a script is expected. */
    private static String marker(String text) {
        String indent = text.substring(0, text.length() - text.stripLeading().length());
        if (QuorumPhrases.areIn(text)) {
            return indent + MARKER + " [RaftManager ...]";
        }
        return indent + (ScriptLines.isRoutine(text) ? "+ " : "") + MARKER;
    }
}
