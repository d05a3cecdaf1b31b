package kraftaudit.audit.remedy.fix;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Gives a node another metadata log, or none. A controller would start from half a log, so the node is blocked from the first
 * write to the last.
 *
 * @param former gets the log that the node has; it stays empty if there is none
 * @param source the folder with the new log
 * @param staysBlocked whether the block outlasts the swap, until the recovery's script lifts it
 */
record LogSwap(Path log, Path former, Optional<Path> source, boolean staysBlocked) implements Edit {
    private static final String REPLACING = "kraft-audit is replacing this metadata log";
    /** The script knows this block by its first words. */
    private static final String AWAITS_RELEASE = "kraft-audit keeps this voter from starting until the recovery is verified. "
        + "A later step of the plan takes this file away.\n";

    /** Whether a file that blocks a node says that only a part of its log is there. */
    static boolean isUnderWay(Path block) throws IOException {
        return Files.exists(block) && Files.readString(block, StandardCharsets.ISO_8859_1).startsWith(REPLACING);
    }

    /** Whether such a file is that of a recovery, and not that of a repair. */
    static boolean hasWritten(Path block) throws IOException {
        return isUnderWay(block) || Files.readString(block, StandardCharsets.ISO_8859_1).equals(AWAITS_RELEASE);
    }

    private Path block() {
        return log.resolve(MetadataRepair.BLOCK);
    }

    private String notice() {
        return REPLACING + ", and moves the old one to\n" + former + "\n"
            + "This file keeps the node from starting. Run the same step again, which takes it away.\n";
    }

    private boolean isBegun() throws IOException {
        return Files.exists(block()) && Arrays.equals(Files.readAllBytes(block()), notice().getBytes(StandardCharsets.UTF_8));
    }

    private List<Path> newFiles() throws IOException {
        return source.isEmpty() ? List.of() : Trees.entries(source.get());
    }

    private List<Path> oldFiles() throws IOException {
        boolean begun = isBegun();
        return Trees.entries(log).stream()
            .filter(file -> !(begun && file.equals(block())) && !file.equals(Writes.unfinished(block()))).toList();
    }

    @Override
    public boolean isDone(Preview disk) throws IOException {
        if (!Files.isDirectory(former) || isBegun()) {
            return false;
        }
        for (Path file : newFiles()) {
            Path placed = log.resolve(file.getFileName());
            if (!Files.exists(placed) || Files.isRegularFile(file) && Files.mismatch(file, placed) >= 0) {
                return false;
            }
        }
        return newFiles().isEmpty() ? oldFiles().isEmpty() : Content.ofLog(log).equals(Content.ofLog(source.orElseThrow()));
    }

    @Override
    public void check(Preview disk) throws IOException, Refusal {
        if (!isBegun() && Files.exists(former)) {
            throw new Refusal("this was done before, and the metadata log has changed since; the old one is in " + former);
        }
        for (Path file : Files.exists(former) ? List.<Path>of() : oldFiles()) {
            disk.move(file, former);
        }
        disk.write(block(), source.isEmpty() ? 0 : Trees.bytes(source.get()));
    }

    @Override
    public void apply(Writes writes) throws IOException {
        Path leaving = Writes.unfinished(former);
        if (!isBegun()) {
            writes.folderForKafka(log);
            writes.text(block(), notice());
        }
        if (!Files.exists(former)) {
            writes.folder(leaving);
            for (Path file : oldFiles()) {
                writes.setAside(file, leaving);
            }
            writes.move(leaving, former);
        }
        for (Path file : newFiles()) {
            Trees.copy(file, log.resolve(file.getFileName()), writes);
        }
        if (staysBlocked) {
            writes.text(block(), AWAITS_RELEASE);
        } else {
            writes.remove(block());
        }
        if (Trees.entries(log).isEmpty()) {
            writes.remove(log);
        }
    }

    @Override
    public String intention() {
        return "move " + log + " to " + former + source.map(folder -> ", and put " + folder + " in its place").orElse("");
    }
}
