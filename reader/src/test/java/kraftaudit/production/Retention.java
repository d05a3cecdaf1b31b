package kraftaudit.production;

import static kraftaudit.production.Agenda.DAY;
import static kraftaudit.production.Agenda.HOUR;
import static kraftaudit.production.SharedLog.MIB;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;

/** The segments and checkpoints that one node keeps under Kafka's defaults. Its segments are stretches of the shared log. */
final class Retention {
    private final Deque<Segment> segments = new ArrayDeque<>();
    private final Deque<SharedLog.Moment> checkpoints = new ArrayDeque<>();
    private final SharedLog.Moment first;
    private long checkpointTime;
    private long checkpointPosition;
    private long rollTime;
    private long position;

    private record Segment(long offset, long position) {
    }

    /** @param first the state at the start of the log */
    Retention(SharedLog.Moment first, long rollTime, long checkpointTime) {
        this.first = first;
        this.rollTime = rollTime;
        this.checkpointTime = checkpointTime;
        segments.add(new Segment(first.id().offset(), 0));
    }

    void appended(long baseOffset, int length, SharedLog.Moment after, boolean running, long started) {
        if (after.time() > rollTime || position + length - segments.getLast().position() > 1024 * MIB) {
            segments.add(new Segment(baseOffset, position));
            rollTime = after.time() + 7 * DAY;
        }
        position += length;
        if (running && (after.time() - Math.max(checkpointTime, started) >= HOUR || position - checkpointPosition >= 20 * MIB)) {
            checkpoints.add(after);
            checkpointTime = after.time();
            checkpointPosition = position;
        }
    }

    /** The oldest checkpoint goes, and with it the segments that lie wholly below the next one. */
    void clean(long now, long mostBytes, long checkpointBytes) {
        while (checkpoints.size() > 1 && (now - checkpoints.getFirst().time() > 7 * DAY
            || position - segments.getFirst().position() + checkpoints.size() * checkpointBytes > mostBytes)) {
            checkpoints.removeFirst();
            long start = checkpoints.getFirst().id().offset();
            while (segments.stream().filter(segment -> segment.offset() <= start).count() > 1) {
                segments.removeFirst();
            }
        }
    }

    /** @param keepFirst whether to add a checkpoint at the start of the log, which Kafka would have deleted */
    void copy(int id, Path capture, FileChannel whole, DirectoryWriter writer, boolean keepFirst) throws IOException {
        Path folder = DirectoryWriter.logFolder(capture, id);
        long end = position;
        for (Iterator<Segment> newestFirst = segments.descendingIterator(); newestFirst.hasNext();) {
            Segment segment = newestFirst.next();
            try (FileChannel out = FileChannel.open(DirectoryWriter.segment(folder, segment.offset()),
                StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
                for (long from = segment.position(); from < end;) {
                    from += whole.transferTo(from, end - from, out);
                }
            }
            end = segment.position();
        }
        Deque<SharedLog.Moment> kept = new ArrayDeque<>(checkpoints);
        if (kept.isEmpty() || keepFirst && segments.getFirst().position() == 0) {
            kept.addFirst(first);
        }
        kept.forEach(checkpoint -> writer.checkpoint(checkpoint, folder));
        writer.smallFiles(id, folder, kept.getFirst().id().offset());
    }
}
