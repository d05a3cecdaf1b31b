package kraftaudit.reader.collect;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Whether a collector has the text log to which a node writes its elections.
 *
 * @param lack why it has none, as a clause; empty if it has one
 * @param last the log that it had most recently
 */
public record TextLogStatus(Optional<String> lack, Optional<Log> last) {
    /** Kafka logs each change of its quorum-state at once. This leaves room for a file system with another clock. */
    private static final Duration LOGGED_WITHIN = Duration.ofMinutes(1);

    public record Log(Path file, Instant written) {
    }

    public boolean isCollected() {
        return lack.isEmpty();
    }

    /** Whether it had one, and has none now. */
    public boolean isLost() {
        return lack.isPresent() && last.isPresent();
    }

    /**
     * @param folders   those from which the node's text logs were collected in this round
     * @param directory Kafka's log directory
     */
    static TextLogStatus of(Collection<Path> folders, Path directory, Optional<Log> before, Instant now) {
        try {
            Optional<Log> newest = newest(folders);
            if (newest.isEmpty() || before.filter(old -> isGone(old, newest.get())).isPresent()) {
                return new TextLogStatus(Optional.of(whyNone(before)), before);
            }
            Files.newInputStream(newest.get().file()).close();
            if (hasMissedElection(newest.get(), directory, now)) {
                return new TextLogStatus(Optional.of("Kafka has not logged its last election to " + newest.get().file()), before);
            }
            return new TextLogStatus(Optional.empty(), newest);
        } catch (IOException failure) {
            return new TextLogStatus(Optional.of(Notice.failure(directory, failure).text()), before);
        }
    }

    private static Optional<Log> newest(Collection<Path> folders) throws IOException {
        List<Log> logs = new ArrayList<>();
        for (Path folder : folders) {
            for (Path file : TextLogFollower.ofElections(folder)) {
                try {
                    logs.add(new Log(file.toAbsolutePath(), Files.getLastModifiedTime(file).toInstant()));
                } catch (NoSuchFileException _) {
                    // It was rotated just now, so its folder has to be listed again.
                    return newest(folders);
                }
            }
        }
        return logs.stream().max(Comparator.comparing(Log::written));
    }

    /** Rotation leaves a file that is at least as new. If only older ones are left, the active log was deleted. */
    private static boolean isGone(Log old, Log newest) {
        return newest.written().isBefore(old.written()) && Files.notExists(old.file());
    }

    private static String whyNone(Optional<Log> before) throws IOException {
        if (before.isEmpty()) {
            return "the collector has found no server.log of this node that it can read";
        }
        Path file = before.get().file();
        if (Files.notExists(file)) {
            return file + " is gone";
        }
        // If the file cannot be read, the system says why.
        Files.newInputStream(file).close();
        return file + " is no longer collected";
    }

    private static boolean hasMissedElection(Log log, Path directory, Instant now) {
        Instant changed = Instant.ofEpochMilli(directory.resolve(NodeState.QUORUM_STATE).toFile().lastModified());
        return log.written().plus(LOGGED_WITHIN).isBefore(changed) && changed.plus(LOGGED_WITHIN).isBefore(now);
    }
}
