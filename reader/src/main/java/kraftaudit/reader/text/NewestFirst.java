package kraftaudit.reader.text;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Turns a log around that has its newest entry first. That needs all of it in memory, so a huge one loses its oldest part. */
final class NewestFirst implements Line.Source {
    private static final int MOST_BYTES = 64 << 20;
    private static final int BYTES_PER_LINE = 128;

    private final Function<Line, Stamp> stamps;
    private final Iterator<Line> lines;
    private IOException failure;

    /** @param stamps give the time of the entry that begins in a line */
    NewestFirst(Line.Source source, Function<Line, Stamp> stamps) {
        this.stamps = stamps;
        List<Line> all = new ArrayList<>();
        try {
            long bytes = 0;
            for (Line line = source.next(); line != null; line = source.next()) {
                all.add(line);
                bytes += line.text().length() + BYTES_PER_LINE;
                if (bytes > MOST_BYTES) {
                    throw new IOException("it has its newest line first, and is too long to turn around; export it oldest first");
                }
            }
        } catch (IOException unreadable) {
            failure = unreadable;
        }
        lines = turned(all).iterator();
    }

    /** Whether the time goes back from most entries to the next. */
    static boolean isOrderOf(List<Line> sample, Function<Line, Stamp> stamps) {
        Map<Writer, Long> latest = new HashMap<>();
        int back = 0;
        int forward = 0;
        for (Line line : sample) {
            Stamp stamp = stamps.apply(line);
            Long before = stamp.isKnown() ? latest.put(line.wrapped().writer(), stamp.written()) : null;
            back += before != null && stamp.written() < before ? 1 : 0;
            forward += before != null && stamp.written() > before ? 1 : 0;
        }
        return back > 2 * forward;
    }

    /** Some systems reverse the lines, and others the entries, each of which keeps its stack trace below it. */
    private List<Line> turned(List<Line> all) {
        List<List<Line>> entries = new ArrayList<>();
        for (Line line : all) {
            if (entries.isEmpty() || stamps.apply(line).isKnown()) {
                entries.add(new ArrayList<>());
            }
            entries.getLast().add(line);
        }
        if (entries.stream().mapToInt(this::upsideDown).sum() > 0) {
            entries.forEach(Collections::reverse);
        }
        Collections.reverse(entries);
        return entries.stream().flatMap(List::stream).toList();
    }

    /** Positive if the lines below a time are the reversed end of another entry, and negative if they are its own. */
    private int upsideDown(List<Line> entry) {
        if (!stamps.apply(entry.get(0)).isKnown()) {
            return 1;
        }
        if (entry.size() == 1) {
            return 0;
        }
        boolean endComesFirst = isEnd(entry.get(1));
        boolean endComesLast = isEnd(entry.getLast());
        return Boolean.compare(endComesFirst, endComesLast);
    }

    private static boolean isEnd(Line line) {
        return line.isFrame() || Heads.loggerAtEnd(line.text()) >= 0;
    }

    @Override
    public Line next() throws IOException {
        if (!lines.hasNext() && failure != null) {
            throw failure;
        }
        return lines.hasNext() ? lines.next() : null;
    }
}
