package kraftaudit.audit.drill;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a power loss does to the files of one log directory. Only what Kafka had not synced can be lost. */
final class LostWrites {
    private final Path directory;
    private final Random random;

    /** How the logs of a drill lose their ends. */
    enum Kind {
        /** Some end in a torn batch, and some lose a page from the middle. */
        CUT_TAILS,
        /** The files keep their lengths. */
        ZERO_TAILS,
        /** The segment before the last also ends short, on the border of a batch. Sometimes both are empty. */
        SHORT_SEGMENTS,
        /** No log ends below its own high watermark, so nothing shows the crash. */
        ABOVE_HIGH_WATERMARK,
        /** The first segment is caught in the swap of a compaction, too. */
        SWAP_FILES
    }

    LostWrites(Path directory, Random random) {
        this.directory = directory;
        this.random = random;
    }

    /** About half of the partitions lose 2 to 50 batches. */
    void inPartitions(Kind kind) throws IOException {
        Map<Path, List<Path>> byFolder = Segments.below(directory).stream()
            .collect(Collectors.groupingBy(Path::getParent, TreeMap::new, Collectors.toList()));
        for (Map.Entry<Path, List<Path>> folder : byFolder.entrySet()) {
            List<Path> segments = folder.getValue();
            Path last = segments.get(segments.size() - 1);
            int lost = 2 + random.nextInt(49);
            if (random.nextBoolean()) {
                loseTail(kind, last, lost);
            }
            if (kind == Kind.CUT_TAILS && random.nextInt(6) == 0) {
                Segments.losePage(last, random.nextInt(3));
            }
            if (kind == Kind.SWAP_FILES && segments.size() > 1 && random.nextBoolean()) {
                Files.move(segments.get(0), Path.of(segments.get(0) + ".swap"));
            }
            if (kind == Kind.SHORT_SEGMENTS && segments.size() > 1 && random.nextInt(3) == 0) {
                boolean neverWritten = random.nextInt(3) == 0;
                Segments.cut(segments.get(segments.size() - 2), neverWritten ? Integer.MAX_VALUE : 1 + random.nextInt(5), false);
                if (neverWritten) {
                    Files.write(last, new byte[0]);
                }
            }
        }
    }

    private void loseTail(Kind kind, Path segment, int lost) throws IOException {
        switch (kind) {
            case ZERO_TAILS -> Segments.zeroTail(segment, lost);
            case ABOVE_HIGH_WATERMARK -> Segments.cut(segment,
                Math.min(lost, Segments.batchesAbove(segment, highWatermark(segment.getParent()))), false);
            default -> Segments.cut(segment, lost, random.nextInt(8) == 0);
        }
    }

    private long highWatermark(Path folder) throws IOException {
        String start = folder.getFileName().toString().replaceFirst("-([0-9]+)$", " $1 ");
        Path file = directory.resolve("replication-offset-checkpoint");
        return !Files.exists(file) ? 0 : Files.readAllLines(file).stream()
            .filter(line -> line.startsWith(start))
            .mapToLong(line -> Long.parseLong(line.substring(start.length()))).findFirst().orElse(0);
    }

    /** Only voters sync the metadata log. */
    void inMetadataLog() throws IOException {
        Path last;
        try (Stream<Path> files = Files.list(directory.resolve("__cluster_metadata-0"))) {
            last = files.filter(file -> file.toString().endsWith(".log")).max(Comparator.naturalOrder()).orElseThrow();
        }
        Segments.cut(last, random.nextInt(12), false);
    }

    /** One partition has a second defect: its folder is gone, or its file of leader epochs is all zeros. */
    String secondDefect(String partition) throws IOException {
        Path epochs = directory.resolve(partition).resolve("leader-epoch-checkpoint");
        int defect = random.nextInt(3);
        if (defect == 0) {
            Files.writeString(directory.resolve(".kafka_cleanshutdown"), "{\"version\":0,\"brokerEpoch\":-1}");
            return "CLEAN_FILE_OF_NO_EPOCH";
        }
        if (defect == 1) {
            Files.write(epochs, new byte[(int) Files.size(epochs)]);
            return "ZEROED_EPOCHS";
        }
        try (Stream<Path> files = Files.walk(directory.resolve(partition))) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
        return "MISSING_FOLDER";
    }
}
