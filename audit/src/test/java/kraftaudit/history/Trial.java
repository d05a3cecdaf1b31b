package kraftaudit.history;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import kraftaudit.audit.Pipe;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.facts.CaptureLoader;
import kraftaudit.production.DirectoryWriter;
import kraftaudit.production.SharedLog;
import kraftaudit.reader.NothingFound;
import kraftaudit.replay.state.Entity;
import kraftaudit.written.Batches;
import org.apache.kafka.image.MetadataImage;

/** One history, cut as retention cuts it, and what the product makes of it. */
record Trial(RandomHistory history, int first, int gapFrom, int gapTo, CaptureInput capture) {
    /** The batches that found the cluster. */
    private static final int FOUNDING = 20;

    /** Most logs begin before their oldest checkpoint. Some are whole, lack every checkpoint, or have a gap. */
    static Trial of(long seed, Canary canary, Path folder) throws IOException, NothingFound {
        RandomHistory history = new RandomHistory(seed);
        Random random = history.random;
        int size = history.batches.size();
        int first = random.nextInt(8) == 0 ? 0 : random.nextInt(FOUNDING, size - 15);
        int gapFrom = random.nextInt(5) == 0 ? random.nextInt(first + 1, size - 10) : size;
        int gapTo = gapFrom == size ? size : gapFrom + 1 + random.nextInt(9);
        for (int node = 1 + random.nextInt(2); node > 0; node--) {
            Path log = DirectoryWriter.logFolder(folder, node);
            segment(history, log, first, gapFrom);
            segment(history, log, gapTo, size);
            for (int index : random.ints(random.nextInt(12) == 0 ? 0 : 1 + random.nextInt(2), Math.max(FOUNDING, first - 1), size)
                .distinct().toArray()) {
                SharedLog.Moment moment = history.moments.get(index);
                history.writer.checkpoint(canary != Canary.CHECKPOINT_OF_THE_FUTURE ? moment
                    : new SharedLog.Moment(moment.id(), moment.time(), history.moments.get(size - 1).image()), log);
            }
            history.writer.smallFiles(node, log, base(history, first));
        }
        Pipe.Settings usual = Pipe.Settings.defaults();
        return new Trial(history, first, gapFrom, gapTo, CaptureLoader.load(List.of(folder), new Pipe.Settings(usual.profile(),
            usual.schemas(), usual.options(), 1)));
    }

    private static void segment(RandomHistory history, Path log, int from, int to) throws IOException {
        if (from < to) {
            Files.write(DirectoryWriter.segment(log, base(history, from)),
                Batches.join(history.batches.subList(from, to).toArray(byte[][]::new)));
        }
    }

    private static long base(RandomHistory history, int batch) {
        return batch == 0 ? 0 : history.moments.get(batch - 1).id().offset();
    }

    /** The indexes of the batches that the copies hold. */
    int[] held() {
        return IntStream.range(first, history.batches.size()).filter(batch -> batch < gapFrom || batch >= gapTo).toArray();
    }

    long endOffset(int batch) {
        return base(history, batch + 1);
    }

    /** The truth after a batch. */
    MetadataImage image(int batch) {
        return batch < 0 ? MetadataImage.EMPTY : history.moments.get(batch).image();
    }

    Analysis analysis() {
        return capture.analyses().get(0);
    }

    /** As {@link Naive} names it. */
    static String key(Entity entity) {
        return entity.kind() + " " + entity.id().map(Object::toString).orElse(entity.name()) + (entity.partition() < 0 ? "" : "-"
            + entity.partition());
    }
}
