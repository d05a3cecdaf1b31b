package kraftaudit.reader.text;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import kraftaudit.reader.threads.Relay;

/** Reads the entries of one text log. No line stops it, and its memory does not grow with the log. */
public final class EntryReader {
    /** Characters kept of a line. */
    public static final int LONGEST_LINE = Lines.LONGEST;
    /** A line of a dump of settings, the logger that ends the dump, or a stack frame. */
    private static final Pattern CONTINUATION = Pattern.compile("\\t[\\w.]+ =.*| \\([\\w.$]+\\)|\\tat .*");
    /** Writers whose entries can be open at the same time. */
    private static final int MOST_WRITERS = 64;
    /** Characters that are read before their entries go to the listener. */
    private static final int FULL_LOAD = 1 << 17;
    /** What an entry adds to a load besides its text. */
    private static final int ENTRY_WEIGHT = 200;

    private final Peeked in;
    private final int fullLoad;
    private final UsualHeads usualHeads = new UsualHeads();
    /** Empty as long as all lines are plain. */
    private final Map<Writer, Stream> streams = new LinkedHashMap<>();
    private Stream current = new Stream(Writer.PLAIN);
    /** Null until the form of the file is known. */
    private Step step;
    private List<Entry> load;
    private long weight;
    private boolean newestFirst;
    /** Null unless the file has an unusual one. */
    private Layout layout;
    private Optional<IOException> failure = Optional.empty();
    private long number;
    private long highestNumber;
    private long notUnderstood;
    private long unreadOfQuorum;
    /** A first line that is not understood can be the rest of one that was cut, unless it is the only one. */
    private boolean beginsWithUnread;
    private long shortened;
    /** The characters that a client's id can still have after a coordinator's entry in a file without named writers. */
    private int clientText;

    private EntryReader(InputStream in, int fullLoad) {
        this.in = new Peeked(in, Export.SAMPLE);
        this.fullLoad = fullLoad;
    }

    private interface Step {
        /** False at the end. */
        boolean readLine() throws IOException;
    }

    /**
     * What a file held besides its entries.
     *
     * @param notUnderstood lines that neither begin nor continue an entry
     * @param unreadOfQuorum those of them that the Raft client or the controller wrote
     * @param shortened     lines that were longer than {@link #LONGEST_LINE}
     * @param failure       why the file could not be read to its end
     * @param newestFirst   whether the file was turned around, so that the numbers of its lines fall
     */
    public record Tally(long lines, long notUnderstood, long unreadOfQuorum, long shortened, Optional<IOException> failure,
        boolean newestFirst) {
    }

    /**
     * Passes each entry to the listener. The entries of one writer come in the order in which it wrote them. In a long log, two
     * threads take turns to call the listener.
     */
    public static Tally read(InputStream in, Consumer<Entry> listener) {
        return read(in, listener, FULL_LOAD);
    }

    /** Whether a log can be read from any line on: it is in UTF-8, and no export of another tool. This reads its beginning. */
    public static boolean canBeReadInParts(InputStream in) throws IOException {
        byte[] beginning = in.readNBytes(Export.SAMPLE);
        String text = new String(beginning, StandardCharsets.ISO_8859_1);
        return text.indexOf('\n') >= 0 && text.indexOf('\0') < 0 && Export.of(beginning).isEmpty();
    }

    /** Reads a part of a log that {@link #canBeReadInParts}. Its form is known, and finding it again would take longer. */
    public static void readPart(InputStream in, Consumer<Entry> listener) throws IOException {
        EntryReader reader = new EntryReader(in, FULL_LOAD);
        reader.step = reader.openPlain();
        Relay.run(reader::fill, listener);
    }

    static Tally read(InputStream in, Consumer<Entry> listener, int fullLoad) {
        EntryReader reader = new EntryReader(in, fullLoad);
        Relay.run(reader::fill, listener);
        long lines = Math.max(reader.number, reader.highestNumber);
        long unreadOfQuorum = reader.unreadOfQuorum + (reader.beginsWithUnread && lines == 1 ? 1 : 0);
        return new Tally(lines, Math.min(lines, reader.notUnderstood), unreadOfQuorum, reader.shortened, reader.failure,
            reader.newestFirst);
    }

    /** False at the end. */
    private boolean fill(List<Entry> empty) {
        load = empty;
        weight = 0;
        try {
            step = step == null ? open() : step;
            while (step.readLine()) {
                if (weight >= fullLoad) {
                    return true;
                }
            }
        } catch (IOException unreadable) {
            failure = Optional.of(unreadable);
        }
        streams.values().forEach(Stream::end);
        current.end();
        return false;
    }

    private Step open() throws IOException {
        Optional<Export> export = Export.of(in.beginning());
        if (export.isEmpty()) {
            return openPlain();
        }
        newestFirst = export.get().isNewestFirst();
        layout = export.get().layout().orElse(null);
        Line.Source lines = export.get().open(in);
        return () -> readExported(lines);
    }

    private Step openPlain() throws IOException {
        Lines lines = new Lines(in);
        return () -> readPlain(lines);
    }

    private boolean readExported(Line.Source lines) throws IOException {
        Line line = lines.next();
        if (line == null) {
            return false;
        }
        number = line.number();
        highestNumber = Math.max(highestNumber, number);
        line.wrapped().lines().forEach(one -> accept(one, one.text().length()));
        return true;
    }

    private boolean readPlain(Lines lines) throws IOException {
        int start = lines.position();
        Head usual = current.takesUsualHead() ? lines.nextUsual(usualHeads) : null;
        if (usual != null) {
            number = lines.number();
            weight += lines.position() - start;
            clientText -= clientText > 0 ? lines.position() - start : 0;
            current.begin(usual, Stamp.NONE);
            acceptIndented(lines);
            return true;
        }
        String line = lines.next();
        if (line == null) {
            return false;
        }
        number = lines.number();
        shortened = lines.shortened();
        Wrapped wrapped = Wrapped.of(line);
        if (wrapped.writer().host().isEmpty()) {
            accept(wrapped, line.length());
        } else {
            acceptOfSyslog(wrapped.lines(), line.length());
        }
        acceptIndented(lines);
        return true;
    }

    private void acceptOfSyslog(List<Wrapped> lines, int length) {
        lines.forEach(one -> accept(one, length / lines.size()));
    }

    private void acceptIndented(Lines lines) {
        boolean continuable = current.writer == Writer.PLAIN && current.open != null && !current.open.isInClientText();
        String indented = continuable ? lines.indented() : null;
        if (indented != null) {
            current.addIndented(indented);
            weight += indented.length();
            number = lines.number();
        }
    }

    /** @param length that of the line in the file */
    private void accept(Wrapped line, int length) {
        weight += length;
        Wrapped wrapped = line;
        if (clientText > 0) {
            // The checks for forged lines follow one writer, so a client must not be able to pose as another.
            clientText -= length + 1;
            wrapped = new Wrapped(Writer.PLAIN, wrapped.stamp(), wrapped.text(), wrapped.partial());
        }
        // What looks like the name of a container can be part of a layout, which leaves stack traces bare.
        boolean isSameWriter = wrapped.writer() == current.writer || wrapped.writer() == Wrapped.SAME_WRITER
            || layout != null && wrapped.writer() == Writer.PLAIN;
        if (!isSameWriter && !wrapped.writer().equals(current.writer)) {
            streams.putIfAbsent(current.writer, current);
            if (streams.size() == MOST_WRITERS && !streams.containsKey(wrapped.writer())) {
                streams.remove(streams.keySet().iterator().next()).end();
            }
            // Inserting it again keeps the writer that has been silent for longest in front.
            Stream known = streams.remove(wrapped.writer());
            current = known == null ? new Stream(wrapped.writer()) : known;
            streams.put(current.writer, current);
        }
        current.accept(wrapped);
    }

    /** The lines of one writer. */
    private final class Stream {
        private final Writer writer;
        private final StringBuilder parts = new StringBuilder();
        private OpenEntry open;
        /** The spaces before every line of an excerpt that was pasted as a block of code. */
        private int margin;
        /** The lines before the first entry that end one whose beginning was cut off, as by tail or a rotation by size. */
        private int restOfEntry;

        Stream(Writer writer) {
            this.writer = writer;
        }

        void accept(Wrapped wrapped) {
            if (!wrapped.partial() && parts.length() == 0) {
                accept(wrapped.text(), wrapped.stamp());
                return;
            }
            if (parts.length() < LONGEST_LINE || !wrapped.partial()) {
                parts.append(wrapped.text());
            }
            if (!wrapped.partial()) {
                String whole = parts.toString();
                parts.setLength(0);
                accept(whole, wrapped.stamp());
            }
        }

        private String withoutMargin(String line) {
            int spaces = Heads.skipSpaces(line, 0);
            if (spaces > 0 && Heads.beginsWithTime(line, spaces) && Heads.parse(line.substring(spaces)) != null) {
                margin = spaces;
            } else if (spaces < margin && spaces < line.length()) {
                margin = 0;
            }
            return line.substring(Math.min(margin, spaces));
        }

        private void accept(String line, Stamp wrapper) {
            String text = withoutMargin(line);
            if (open != null && open.isInClientText()) {
                open.skipClientText(text);
                return;
            }
            if (text.startsWith("\t") && open != null) {
                addIndented(text);
                return;
            }
            Head head = layout == null ? null : layout.parse(text);
            if (head == null) {
                head = text.startsWith("{") ? JsonLayout.parse(text) : Heads.parse(text);
            }
            if (head == null) {
                head = ForeignLines.parse(writer, text);
            }
            boolean isOfQuorum = head == null ? QuorumPhrases.areIn(text)
                : !text.startsWith("[2") && QuorumPhrases.hasContextInside(head.text());
            if (isOfQuorum && head == null && number == 1) {
                beginsWithUnread = true;
            } else if (isOfQuorum) {
                unreadOfQuorum++;
            }
            notUnderstood += isOfQuorum && head != null ? 1 : 0;
            if (head == null && !isOfQuorum && open != null && open.add(text)) {
                return;
            }
            if (head == null && Thrown.parse(text.strip()).isPresent()) {
                head = new Head(Entry.Origin.JVM, Stamp.NONE, Level.ERROR, "", "", List.of(text.strip()));
            }
            if (head == null) {
                countUnread(text);
                head = open == null ? null : Heads.errorWithin(" " + text);
            }
            if (head != null) {
                begin(head, wrapper);
            }
        }

        private void countUnread(String text) {
            if (text.isBlank() || ScriptLines.isRoutine(text)) {
                return;
            }
            notUnderstood++;
            if (open == null && CONTINUATION.matcher(text).matches() && !QuorumPhrases.areIn(text)) {
                restOfEntry++;
            }
        }

        /** Only stack traces and settings are indented. An entry among them is not read. */
        void addIndented(String lines) {
            int unread = lines.contains(QuorumPhrases.RAFT_CLIENT) || QuorumPhrases.hasMessage(lines, 0) ? 1 : 0;
            unreadOfQuorum += unread;
            notUnderstood += unread;
            open.addIndented(lines);
        }

        /** Whether nothing before the next line changes how it is read. */
        boolean takesUsualHead() {
            return writer == Writer.PLAIN && margin == 0 && parts.length() == 0 && (open == null || !open.isInClientText());
        }

        void begin(Head head, Stamp wrapper) {
            if (writer == Writer.PLAIN && head.isOfCoordinator()) {
                clientText = Entry.LONGEST_CLIENT_TEXT;
            }
            notUnderstood -= restOfEntry;
            restOfEntry = 0;
            boolean afterClosedEntry = open != null && open.isClosed();
            close();
            open = new OpenEntry(writer, number, head, stamp(head.stamp(), wrapper), afterClosedEntry);
        }

        private Stamp stamp(Stamp own, Stamp wrapper) {
            if (!own.isKnown()) {
                return wrapper;
            }
            if (own.hasOffset() || !wrapper.hasOffset()) {
                return own;
            }
            return new Stamp(own.written(), Stamp.offsetBetween(own.written(), wrapper.utc()), own.end());
        }

        private void close() {
            if (open != null) {
                load.add(open.close());
                weight += ENTRY_WEIGHT;
                open = null;
            }
        }

        void end() {
            if (parts.length() > 0) {
                accept(new Wrapped(writer, Stamp.NONE, "", false));
            }
            close();
        }
    }
}
