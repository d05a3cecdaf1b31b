package kraftaudit.audit.aged;

import static kraftaudit.audit.aged.Truth.Expected.FAULT_HIDDEN;
import static kraftaudit.audit.aged.Truth.Expected.FAULT_SHOWN;
import static kraftaudit.audit.aged.Truth.Expected.HEALTHY;

import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.Random;
import java.util.stream.Collectors;
import kraftaudit.audit.aged.Scenario.Fault;
import kraftaudit.audit.aged.Truth.Expected;
import org.apache.kafka.common.record.internal.RecordBatch;
import tools.jackson.databind.ObjectMapper;

/** Copies running nodes one after another, as {@code cp -a} would, and writes the {@link Truth} of each capture. */
final class Captures {
    private static final int BLOCK = 1 << 16;

    private final Path folder;
    private final Random random;
    private int count;
    private Fault fault = Fault.NONE;
    private long faultTime;
    private boolean lostRecordOnDisk;

    Captures(Path folder, long seed) {
        this.folder = folder;
        random = new Random(seed);
    }

    int count() {
        return count;
    }

    void faultBegins(Fault begun) {
        fault = begun;
        faultTime = System.currentTimeMillis();
        lostRecordOnDisk = begun == Fault.LOST;
    }

    void lostRecordTruncated() {
        lostRecordOnDisk = false;
    }

    void take(Collection<Controller> nodes, List<Integer> voters, String situation) throws IOException, InterruptedException {
        String name = String.format(Locale.ROOT, "capture%02d", ++count);
        List<Controller> order = new ArrayList<>(nodes);
        Collections.shuffle(order, random);
        // The minute for which a .deleted file stays does not scale, so a real capture has one far less often.
        boolean withDeleted = random.nextInt(10) == 0;
        for (Controller node : order) {
            for (String part : List.of("data", "logs", "server.properties")) {
                copy(node.home.resolve(part), folder.resolve(name).resolve("node" + node.id).resolve(part), withDeleted);
            }
            Thread.sleep(random.nextInt(2500));
        }
        Files.writeString(folder.resolve("truth.jsonl"), new ObjectMapper().writeValueAsString(truth(name, voters, situation))
            + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    private Truth truth(String name, List<Integer> voters, String situation) throws IOException {
        List<RecordBatch> batches = Segments.batchesBelow(folder.resolve(name));
        LongSummaryStatistics times = batches.stream().mapToLong(RecordBatch::maxTimestamp).summaryStatistics();
        // Every second capture of a wiped cluster is asked about a period that began before the wipe.
        boolean asksBeforeWipe = fault == Fault.WIPED && count % 2 == 0;
        List<String> options = List.of();
        if (asksBeforeWipe) {
            options = List.of("--since", Instant.ofEpochMilli(faultTime - AgedHistory.WEEK_MS).toString());
        } else if (fault == Fault.DISK) {
            options = List.of("--expect-voters", voters.stream().map(String::valueOf).collect(Collectors.joining(",")));
        }
        Expected withoutLogs = switch (fault) {
            case NONE -> HEALTHY;
            case LOST -> shownIf(lostRecordOnDisk);
            case WIPED -> shownIf(asksBeforeWipe);
            case DAMAGED -> shownIf(!batches.stream().allMatch(RecordBatch::isValid));
            case SPLIT, DISK -> FAULT_SHOWN;
        };
        Expected withLogs = switch (fault) {
            case LOST -> shownIf(times.getMin() < faultTime);
            case WIPED -> shownIf(asksBeforeWipe || batches.stream().anyMatch(batch -> batch.baseOffset() == 0));
            default -> withoutLogs;
        };
        return new Truth(name, situation, withLogs, withoutLogs, options, voters, times.getMin(), times.getMax());
    }

    private static Expected shownIf(boolean shown) {
        return shown ? FAULT_SHOWN : FAULT_HIDDEN;
    }

    static void copy(Path from, Path to, boolean withDeleted) throws IOException {
        File[] children = from.toFile().listFiles();
        if (children != null) {
            for (File child : children) {
                copy(child.toPath(), to.resolve(child.getName()), withDeleted);
            }
        } else if (withDeleted || !from.toString().endsWith(".deleted")) {
            try {
                FileTime modified = Files.getLastModifiedTime(from);
                writeSparse(Files.readAllBytes(from), to);
                Files.setLastModifiedTime(to, modified);
            } catch (NoSuchFileException renamed) {
                // Kafka renamed it after the listing, and cp would leave it out too.
            }
        }
    }

    /** The indexes of an active segment are 10 MB of zeros each. */
    private static void writeSparse(byte[] bytes, Path to) throws IOException {
        byte[] zeros = new byte[BLOCK];
        int end = bytes.length;
        while (end >= BLOCK && Arrays.equals(bytes, end - BLOCK, end, zeros, 0, BLOCK)) {
            end -= BLOCK;
        }
        Files.createDirectories(to.getParent());
        try (RandomAccessFile file = new RandomAccessFile(to.toFile(), "rw")) {
            file.write(bytes, 0, end);
            file.setLength(bytes.length);
        }
    }
}
