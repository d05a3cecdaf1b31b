package kraftaudit.audit.remedy.repair;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import kraftaudit.reader.batch.Batches;
import kraftaudit.reader.batch.Region;
import kraftaudit.reader.batch.Run;
import kraftaudit.reader.batch.Scan;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.capture.FileKind;
import kraftaudit.replay.copy.CheckpointFacts;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.Transaction;

/**
 * The part of a copy that a new log begins with: its batches up to the first that does not continue the one before it, and the
 * checkpoints up to there. Later checkpoints are left out: Kafka would start from them instead of the log, with the voters that
 * they hold.
 *
 * @param endOffset exclusive end
 * @param lastEpoch epoch of the last record
 * @param timestamp of the last batch, -1 is none
 */
public record KeptLog(List<Part> files, long endOffset, int lastEpoch, long timestamp) {
    public KeptLog {
        files = List.copyOf(files);
    }

    /** A file of the copy. Its first {@code length} bytes are kept. */
    public record Part(CapturedFile file, long length) {
    }

    /** @param before no record at or after this offset is kept */
    public static KeptLog of(CopyHistory copy, long before) throws IOException {
        KeptLog log = segments(copy, before);
        // If a log ends below its newest checkpoint, Kafka empties it at the next start and continues from the checkpoint.
        Optional<CheckpointFacts> ahead = copy.checkpoints().stream().filter(CheckpointFacts::startable)
            .filter(checkpoint -> checkpoint.id().endOffset() <= before).max(Comparator.comparing(CheckpointFacts::id))
            .filter(newest -> newest.id().epoch() > log.lastEpoch
                || newest.id().epoch() == log.lastEpoch && newest.id().endOffset() > log.endOffset);
        if (ahead.isPresent()) {
            CheckpointFacts newest = ahead.get();
            return new KeptLog(List.of(whole(newest)), newest.id().endOffset(), newest.id().epoch(), newest.timestamp());
        }
        List<Part> files = new ArrayList<>(log.files);
        copy.checkpoints().stream().filter(checkpoint -> checkpoint.startable() && checkpoint.id().endOffset() <= log.endOffset)
            .forEach(checkpoint -> files.add(whole(checkpoint)));
        files.sort(Comparator.comparing(part -> part.file().ownName()));
        return new KeptLog(files, log.endOffset, log.lastEpoch, log.timestamp);
    }

    private static Part whole(CheckpointFacts checkpoint) {
        return new Part(checkpoint.file(), checkpoint.file().length());
    }

    private static KeptLog segments(CopyHistory copy, long before) throws IOException {
        List<Part> files = new ArrayList<>();
        Optional<Run> last = Optional.empty();
        for (Scan segment : copy.scan().keptSegments()) {
            long length = 0;
            for (Region region : segment.regions()) {
                if (!(region instanceof Run run) || last.isPresent() && !follows(run, last.get())) {
                    break;
                }
                if (run.firstBatchEnd() > before) {
                    break;
                }
                if (run.endOffset() > before) {
                    return cut(files, segment, run, before);
                }
                last = Optional.of(run);
                length = run.position() + run.length();
            }
            if (length > 0) {
                files.add(new Part(segment.file(), length));
            }
            if (length < segment.length()) {
                break;
            }
        }
        return new KeptLog(files, last.map(Run::endOffset).orElse(0L), last.map(Run::epoch).orElse(-1),
            last.map(Run::lastTimestamp).orElse(-1L));
    }

    /** Ends the log within a run. A batch is kept whole or not at all. */
    private static KeptLog cut(List<Part> earlier, Scan segment, Run run, long before) throws IOException {
        Batches batches = Batches.open(segment.file());
        batches.seek(List.of(run), run.baseOffset(), run.endOffset());
        long length = run.position();
        long end = run.baseOffset();
        long timestamp = -1;
        while (batches.nextBatch() && batches.endOffset() <= before) {
            length = (long) batches.batchPosition() + batches.batchLength();
            end = batches.endOffset();
            timestamp = batches.maxTimestamp();
        }
        return new KeptLog(Stream.concat(earlier.stream(), Stream.of(new Part(segment.file(), length))).toList(), end,
            run.epoch(), timestamp);
    }

    /** The end of the newest checkpoint that is kept, where Kafka begins to replay the log; 0 if there is none. */
    public long replayFrom(CopyHistory copy) {
        return copy.checkpoints().stream().filter(CheckpointFacts::startable).mapToLong(facts -> facts.id().endOffset())
            .filter(end -> end <= endOffset).max().orElse(0);
    }

    private static boolean follows(Run run, Run before) {
        return run.baseOffset() == before.endOffset() && run.epoch() >= before.epoch();
    }

    List<Part> segments() {
        return files.stream().filter(part -> part.file().kind() == FileKind.SEGMENT).toList();
    }

    /** Where a metadata transaction begins that is still open at an end offset. */
    public static OptionalLong openTransaction(CopyHistory copy, long end) {
        return copy.state().transactions().stream().filter(transaction -> transaction.begin().at().offset() < end)
            .filter(transaction -> transaction.end().map(at -> at.offset() >= end)
                .orElse(transaction.outcome() == Transaction.Outcome.OPEN_AT_LOG_END))
            .mapToLong(transaction -> transaction.begin().at().offset()).findFirst();
    }
}
