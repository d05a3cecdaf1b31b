package kraftaudit.production;

import static kraftaudit.production.Agenda.DAY;
import static kraftaudit.production.Agenda.HOUR;
import static kraftaudit.production.SharedLog.MIB;

import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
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
    private long updatedPosition;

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
        writeSegments(folder, whole);
        Deque<SharedLog.Moment> kept = new ArrayDeque<>(checkpoints);
        if (kept.isEmpty() || keepFirst && segments.getFirst().position() == 0) {
            kept.addFirst(first);
        }
        kept.forEach(checkpoint -> writer.checkpoint(checkpoint, folder));
        writer.smallFiles(id, folder, kept.getFirst().id().offset());
    }

    boolean rolledSinceUpdate() {
        return segments.size() > 1 && segments.getLast().position() >= updatedPosition;
    }

    /** Updates a directory in place. It gets only the newest checkpoint, because a collector takes no other after its start. */
    void update(int id, Path capture, FileChannel whole, DirectoryWriter writer) throws IOException {
        Path folder = DirectoryWriter.logFolder(capture, id);
        for (File file : folder.toFile().listFiles()) {
            if (segments.stream().noneMatch(segment -> DirectoryWriter.segment(folder, segment.offset()).equals(file.toPath()))) {
                Files.delete(file.toPath());
            }
        }
        Files.deleteIfExists(folder.resolveSibling(".lock"));
        writeSegments(folder, whole);
        SharedLog.Moment newest = checkpoints.getLast();
        Files.setLastModifiedTime(writer.checkpoint(newest, folder), FileTime.fromMillis(newest.time()));
        writer.smallFiles(id, folder, newest.id().offset());
        updatedPosition = position;
    }

    private void writeSegments(Path folder, FileChannel whole) throws IOException {
        long end = position;
        for (Iterator<Segment> newestFirst = segments.descendingIterator(); newestFirst.hasNext();) {
            Segment segment = newestFirst.next();
            try (FileChannel out = FileChannel.open(DirectoryWriter.segment(folder, segment.offset()),
                StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
                for (long from = segment.position() + out.size(); from < end;) {
                    from += whole.transferTo(from, end - from, out);
                }
            }
            end = segment.position();
        }
    }
}
