package kraftaudit.audit.fix;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * Adds the repair to the metadata log of one controller, in two steps. The first keeps the controller from starting, and the
 * second lets it start again with the repair. Between the two, no majority can form without it.
 */
public final class MetadataRepair {
    /** Kafka cannot parse this as the name of a segment. It stops before it opens another one, and names this file. */
    public static final String BLOCK = "0-REPAIR-IN-PROGRESS.log";
    static final String FOLDER = "__cluster_metadata-0";
    private static final int CHUNK = 1 << 16;

    private final LogFolder log;
    private final Writes writes;
    private final Patch patch;

    /**
     * What one controller gets, and what its log looked like.
     *
     * @param file       the end of the best log and then the batch, for all controllers
     * @param from       where the part for this one begins in that file
     * @param base       the offset there
     * @param kept       the last segment that stays, with {@code keptLength} bytes; -1 if none does
     * @param last       the last segment that had any bytes in the copy, with {@code lastLength} of them
     */
    record Patch(Path file, String checksum, long from, long base, long kept, long keptLength, long last, long lastLength) {
        static Patch of(List<String> words) {
            long[] numbers = words.stream().skip(2).mapToLong(Long::parseLong).toArray();
            return new Patch(Path.of(words.get(0)), words.get(1), numbers[0], numbers[1], numbers[2], numbers[3], numbers[4],
                numbers[5]);
        }
    }

    MetadataRepair(LogDirectory directory, Writes writes, Patch patch) throws IOException, Refusal {
        log = new LogFolder(directory.path().resolve(FOLDER));
        this.writes = writes;
        this.patch = patch;
        if (!Files.isRegularFile(patch.file()) || !checksum(patch.file()).equals(patch.checksum())) {
            throw new Refusal(patch.file() + " is missing, or is not the file of this plan: copy the folder again");
        }
    }

    private static String checksum(Path file) throws IOException {
        CRC32C checksum = new CRC32C();
        try (InputStream in = Files.newInputStream(file)) {
            for (byte[] chunk = in.readNBytes(CHUNK); chunk.length > 0; chunk = in.readNBytes(CHUNK)) {
                checksum.update(chunk);
            }
        }
        return HexFormat.of().toHexDigits((int) checksum.getValue());
    }

    private Path block() {
        return log.path().resolve(BLOCK);
    }

    private String notice() {
        return "kraft-audit is repairing this cluster (" + patch.checksum() + "). This file keeps the controller from starting.\n"
            + "Go on with PLAN.md, and a later step takes it away. To give the repair up, move it out of this folder, but only\n"
            + "if no controller has got the repair yet.\n";
    }

    private boolean isBlocked() throws IOException {
        return Files.exists(block()) && Files.readString(block()).equals(notice());
    }

    private long length() throws IOException {
        return Files.size(patch.file()) - patch.from();
    }

    /** Kafka may have appended to the new segment since. A controller that has the whole patch needs no new one. */
    private boolean hasPatch() throws IOException {
        if (length() == 0 || !Files.exists(log.segment(patch.base()))) {
            return length() == 0;
        }
        try (InputStream wanted = Files.newInputStream(patch.file());
            InputStream found = Files.newInputStream(log.segment(patch.base()))) {
            wanted.skipNBytes(patch.from());
            for (byte[] chunk = wanted.readNBytes(CHUNK); chunk.length > 0; chunk = wanted.readNBytes(CHUNK)) {
                if (!Arrays.equals(chunk, found.readNBytes(chunk.length))) {
                    return false;
                }
            }
            return true;
        }
    }

    /** Whether this controller has the repair, and can start. */
    boolean isDone() throws IOException {
        return hasPatch() && !Files.exists(block());
    }

    /** Returns what it did, or would do. */
    String block(boolean dryRun) throws IOException, Refusal {
        if (isBlocked()) {
            return "done before";
        }
        mustBeUnchanged();
        Writes.needRoom(log.path(), length());
        if (dryRun) {
            return "would keep this controller from starting";
        }
        writes.text(block(), notice());
        return "this controller cannot start until it has the repair";
    }

    private void mustBeUnchanged() throws IOException, Refusal {
        if (!log.endsWith(patch.last(), patch.lastLength())) {
            throw Refusal.changed("the metadata log");
        }
    }

    /** @param keep the folder for the records of this controller that the best log does not have */
    String install(Path keep, boolean dryRun) throws IOException, Refusal {
        if (!isBlocked()) {
            mustBeUnchanged();
            if (!dryRun) {
                throw new Refusal("first run the step that keeps the controllers from starting, on every one of them");
            }
        }
        if (!hasPatch()) {
            Writes.needRoom(log.path(), length());
            Writes.needRoom(keep, surplus());
        }
        if (dryRun) {
            return "would add " + length() + " bytes to the metadata log at offset " + patch.base();
        }
        if (!hasPatch()) {
            makeWay(keep);
            writes.copy(patch.file(), patch.from(), Files.size(patch.file()), log.segment(patch.base()));
        }
        writes.text(log.path().resolve(EpochHistory.FILE), EpochHistory.of(log));
        writes.remove(block());
        return "this controller has the repair";
    }

    private long surplus() throws IOException {
        long bytes = patch.kept() < 0 ? 0 : Files.size(log.segment(patch.kept())) - patch.keptLength();
        for (Path file : log.filesFrom(patch.kept() + 1)) {
            bytes += Files.size(file);
        }
        return bytes;
    }

    /** Kafka builds the indexes of the metadata log again at every start. */
    private void makeWay(Path keep) throws IOException {
        for (Path file : log.filesFrom(patch.kept() + 1)) {
            writes.setAside(file, keep);
        }
        Path last = log.segment(Math.max(0, patch.kept()));
        if (patch.kept() >= 0 && Files.size(last) > patch.keptLength()) {
            writes.copy(last, patch.keptLength(), Files.size(last),
                keep.resolve(last.getFileName() + ".from-" + patch.keptLength()));
            writes.truncate(last, patch.keptLength());
        }
        Path epochs = log.path().resolve(EpochHistory.FILE);
        if (Files.exists(epochs)) {
            writes.setAside(epochs, keep);
        }
    }
}
