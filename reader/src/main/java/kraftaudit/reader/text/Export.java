package kraftaudit.reader.text;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.regex.Pattern;

/** The form in which a log system, a terminal or a mail program has passed a log on. Its beginning shows that. */
final class Export {
    /** How many bytes are looked at. */
    static final int SAMPLE = 1 << 17;

    private static final Pattern OPENS_JSON = Pattern.compile("(?s)\\[?\\s*(\\{.*)?");

    /** Gets Kafka's lines out of a file. */
    private interface Unpacking {
        Line.Source open(InputStream in) throws IOException;
    }

    /** A way to get lines, with those that it gets out of the sample. */
    private record Tried(Unpacking unpacking, List<Line> lines) {
        static Tried on(byte[] sample, Unpacking unpacking) {
            return new Tried(unpacking, Export.lines(unpacking, sample));
        }

        Tried unwrapped(Function<String, Wrapped> unwrap) {
            List<Line> unwrapped = new ArrayList<>(lines.size());
            for (Line line : lines) {
                unwrapped.add(line.unwrapped(unwrap));
            }
            return new Tried(in -> unpacking.open(in).unwrapped(unwrap), unwrapped);
        }
    }

    private final Unpacking unpacking;
    private final boolean newestFirst;
    private final Optional<Layout> layout;

    private Export(Tried tried, Optional<Layout> layout) {
        unpacking = tried.unpacking();
        this.layout = layout;
        newestFirst = NewestFirst.isOrderOf(tried.lines(), this::stamp);
    }

    private Stamp stamp(Line line) {
        return layout.map(learnt -> learnt.parse(line.text())).map(Head::stamp).orElseGet(line::stamp);
    }

    /** Empty for a log that can be read line by line, in a usual layout and at most with a container runtime's wrapper. */
    static Optional<Export> of(byte[] sample) throws IOException {
        String text = Sniffer.text(sample);
        if (Base64Log.isIn(text)) {
            throw new IOException(Base64Log.ADVICE);
        }
        Tried asItIs = Tried.on(sample, Export::raw);
        List<Line> raw = asItIs.lines();
        boolean hasEntriesInside = hasEntriesInside(raw);
        // A JSON document can be a single line.
        boolean mayHaveRecords = raw.size() == 1 || hasEntriesInside || raw.stream().limit(2).anyMatch(Export::hasTag);
        Optional<Tried> records = mayHaveRecords ? ofRecords(raw, sample).map(one -> Tried.on(sample, one)) : Optional.empty();
        if (records.isPresent()) {
            return Optional.of(new Export(records.get(), Layout.learn(records.get().lines())));
        }
        Optional<Tried> special = ofLines(asItIs, hasEntriesInside, sample);
        Tried unpacked = special.orElseGet(() -> asItIs.unwrapped(Wrapped::of));
        Tried whole = asItIs.unwrapped(line -> new Wrapped(Writer.PLAIN, Stamp.NONE, Wrapped.withoutColours(line), false));
        if (Layout.isCutBy(whole.lines(), unpacked.lines())) {
            Optional<Layout> layout = Layout.learn(whole.lines());
            if (layout.isPresent()) {
                return Optional.of(new Export(whole, layout));
            }
        }
        Optional<Export> inField = isJson(unpacked.lines()) ? withLayoutInField(sample) : Optional.empty();
        if (inField.isPresent()) {
            return inField;
        }
        Optional<Unpacking> entries = text.indexOf('{') < 0 ? Optional.empty() : ofJsonEntries(raw, sample);
        if (entries.isPresent()) {
            return Optional.of(new Export(Tried.on(sample, entries.get()), Optional.empty()));
        }
        Export export = new Export(unpacked, Layout.learn(unpacked.lines()));
        boolean isPlain = special.isEmpty() && !export.newestFirst && export.layout.isEmpty();
        return isPlain ? Optional.empty() : Optional.of(export);
    }

    private static boolean isJson(List<Line> lines) {
        return lines.stream().limit(2).anyMatch(line -> line.text().stripLeading().startsWith("{")
            || line.text().startsWith("[{"));
    }

    /** A shipper's JSON around lines in a layout that has to be learnt. Most messages must have it, so no client can fake it. */
    private static Optional<Export> withLayoutInField(byte[] sample) throws IOException {
        Optional<String> field = JsonRecords.field(Lines.reader(new ByteArrayInputStream(sample)), Layout::surroundsMessage);
        if (field.isEmpty()) {
            return Optional.empty();
        }
        Tried records = Tried.on(sample, in -> new JsonRecords(Lines.reader(in), field.get()));
        return Layout.learn(records.lines()).map(layout -> new Export(records, Optional.of(layout)));
    }

    /** Empty for a JSON layout with one entry on each line and a single writer, which is read like any other layout. */
    private static Optional<Unpacking> ofJsonEntries(List<Line> raw, byte[] sample) throws IOException {
        if (raw.stream().limit(2).noneMatch(line -> OPENS_JSON.matcher(line.text().stripLeading()).matches())) {
            return Optional.empty();
        }
        List<Line> onOwnLines = raw.stream().filter(line -> line.text().startsWith("{") && line.head().isPresent()).toList();
        OptionalInt depth = JsonEntries.depth(text(sample));
        Unpacking streamed = in -> new JsonEntries(Lines.reader(in), depth.getAsInt());
        if (depth.isPresent() && lines(streamed, sample).stream().filter(line -> line.head().isPresent()).count()
            > onOwnLines.size()) {
            return Optional.of(streamed);
        }
        boolean hasWriters = onOwnLines.stream().map(line -> JsonEntries.ofLine(line.text()).writer()).distinct().count() > 1;
        return hasWriters ? Optional.of(in -> raw(in).unwrapped(JsonEntries::ofLine)) : Optional.empty();
    }

    private static String text(byte[] sample) throws IOException {
        StringWriter text = new StringWriter();
        Lines.reader(new ByteArrayInputStream(sample)).transferTo(text);
        return text.toString();
    }

    private static boolean hasTag(Line line) {
        return line.text().stripLeading().startsWith("<");
    }

    private static Optional<Unpacking> ofRecords(List<Line> raw, byte[] sample) throws IOException {
        String text = text(sample);
        if (PageRecords.isLog(text)) {
            return Optional.of(in -> new PageRecords(Lines.reader(in)));
        }
        Optional<String> field = JsonRecords.field(new StringReader(text), Records::beginsEntry);
        if (field.isPresent()) {
            return Optional.of(in -> new JsonRecords(Lines.reader(in), field.get()));
        }
        Optional<String> key = PairRecords.key(raw);
        if (key.isPresent()) {
            return Optional.of(in -> new PairRecords(raw(in), key.get()));
        }
        Optional<CsvRecords.Column> column = CsvRecords.column(text);
        if (column.isPresent()) {
            return Optional.of(in -> new CsvRecords(Lines.reader(in), column.get()));
        }
        return YamlRecords.field(text).map(name -> in -> new YamlRecords(Lines.reader(in), name));
    }

    private static Optional<Tried> ofLines(Tried raw, boolean rawHasEntriesInside, byte[] sample) {
        Optional<LineWidth> width = LineWidth.of(raw.lines());
        Tried whole = width.isPresent() ? Tried.on(sample, in -> width.get().rejoined(raw(in))) : raw;
        boolean mayHavePrefix = width.isPresent() ? hasEntriesInside(whole.lines()) : rawHasEntriesInside;
        Optional<Prefix> prefix = mayHavePrefix ? Prefix.learn(whole.lines()) : Optional.empty();
        if (prefix.isPresent()) {
            return Optional.of(whole.unwrapped(prefix.get()::remove));
        }
        boolean hasColours = raw.lines().stream().anyMatch(line -> line.text().indexOf('\u001b') >= 0);
        if (width.isEmpty() && !hasColours) {
            return Optional.empty();
        }
        return Optional.of(whole.unwrapped(line -> Wrapped.of(Wrapped.withoutColours(line))));
    }

    /** Whether most entries are still inside other text once the known wrappers are gone. */
    private static boolean hasEntriesInside(List<Line> raw) {
        int inside = 0;
        int plain = 0;
        for (Line line : raw) {
            Line unwrapped = new Line(0, Wrapped.of(Wrapped.withoutColours(line.text())));
            if (Prefix.entryInside(unwrapped.text().stripLeading()) > 0) {
                inside++;
            } else if (unwrapped.head().filter(head -> !head.logger().isEmpty()).isPresent()) {
                plain++;
            }
        }
        return inside > plain;
    }

    private static Line.Source raw(InputStream in) throws IOException {
        Lines lines = new Lines(in);
        return () -> {
            String text = lines.next();
            return text == null ? null : Line.raw(lines.number(), text);
        };
    }

    private static List<Line> lines(Unpacking unpacking, byte[] sample) {
        List<Line> lines = new ArrayList<>();
        try {
            Line.Source source = unpacking.open(new ByteArrayInputStream(sample));
            for (Line line = source.next(); line != null; line = source.next()) {
                lines.add(line);
            }
            return lines;
        } catch (IOException endsInRecord) {
            return lines;
        }
    }

    /** Empty for the layouts that need not be learnt. */
    Optional<Layout> layout() {
        return layout;
    }

    boolean isNewestFirst() {
        return newestFirst;
    }

    /** Kafka's lines, oldest first. */
    Line.Source open(InputStream in) throws IOException {
        return newestFirst ? new NewestFirst(unpacking.open(in), this::stamp) : unpacking.open(in);
    }
}
