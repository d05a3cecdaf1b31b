package kraftaudit.bench;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Locale;
import kraftaudit.audit.WrittenCapture;
import kraftaudit.written.Checkpoints;
import kraftaudit.written.DataValues;
import kraftaudit.written.NodeDirectory;
import kraftaudit.written.WrittenLog;
import kraftaudit.written.WrittenVoter;

/**
 * Times {@code check} on 100 and on 1,000 collected copies, in a heap of 1 GB. Three controllers get a new copy in each round,
 * and each of two elections in a round leaves a truncated tail. Ten times the copies may take at most 15 times as long.
 */
public final class ManyCopies {
    private static final int COPIES_PER_ROUND = 5;
    private static final double LIMIT = 15;

    private ManyCopies() {
    }

    public static void main(String[] args) throws Exception {
        Path few = write(Path.of(args[1], "copies-100"), 100);
        Path many = write(Path.of(args[1], "copies-1000"), 1000);
        CollectedQuarter.seconds(args[0], "check", few.toString());
        double small = CollectedQuarter.seconds(args[0], "check", few.toString());
        double large = CollectedQuarter.seconds(args[0], "check", many.toString());
        System.out.printf(Locale.ROOT, "100 copies %.1f s; 1,000 copies %.1f s (%.1f times)%n", small, large, large / small);
        System.exit(large <= LIMIT * small ? 0 : 1);
    }

    private static Path write(Path folder, int copies) {
        WrittenLog log = WrittenLog.of("static 1 2 3; lead 1 + kraft 1 + voters 1 2 3; mv 21; noop 10");
        long start = 0;
        int leader = 1;
        for (int round = 0; round < copies / COPIES_PER_ROUND; round++) {
            for (int election = 0; election < 2; election++) {
                copy(folder, log.then("noop"), log.endOffset() - 3, leader, leader, "-truncated");
                leader = leader % 3 + 1;
                log = log.then("lead " + leader + "; noop 30");
            }
            for (int node = 1; node <= 3; node++) {
                copy(folder, log, start, node, leader, "");
            }
            start = log.endOffset() - 5;
        }
        return folder;
    }

    private static void copy(Path folder, WrittenLog log, long start, int node, int leader, String suffix) {
        long begun = WrittenLog.START + 1000 * start;
        String look = " at " + Instant.ofEpochMilli(WrittenLog.START + 1000 * log.endOffset()) + "\n lock unknown\n";
        String notes = "kraft-audit collect 1\nhost kafka" + node + "\ndirectory /var/lib/kafka\n" + look + look
            + " followed-since " + Instant.ofEpochMilli(begun) + "\n";
        NodeDirectory copy = new NodeDirectory().identity(WrittenCapture.ID, node, WrittenVoter.directory(node, 1))
            .segment(start, log.bytes(start, log.endOffset())).quorumState(leader, log.lastEpoch())
            .file("kraft-audit-collect.txt", notes.getBytes(StandardCharsets.UTF_8));
        if (start > 0) {
            int epoch = log.upTo(start).lastEpoch();
            copy.checkpoint(start, epoch, Checkpoints.dynamic(epoch, begun - 1000, begun, WrittenVoter.upTo(3),
                DataValues.metadataVersion(21)));
        }
        copy.write(folder.resolve("node" + node).resolve(Instant.ofEpochMilli(begun).toString().replace(":", "") + suffix));
    }
}
