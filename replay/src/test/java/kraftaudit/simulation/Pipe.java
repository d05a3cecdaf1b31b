package kraftaudit.simulation;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import kraftaudit.reader.NothingFound;
import kraftaudit.reader.capture.CaptureFinder;
import kraftaudit.reader.directory.DirectoryScan;
import kraftaudit.reader.directory.Reader;
import kraftaudit.reader.record.Profile;
import kraftaudit.reader.record.Schemas;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.Replay;
import kraftaudit.replay.branch.ReplayOptions;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.ObjectMapper;

/** Runs the product on a simulated capture: writes its files, then finds, reads and replays them. */
final class Pipe implements AutoCloseable {
    final Path folder;
    private final Schemas schemas;
    private final Profile profile;

    Pipe() {
        try {
            // There are thousands of small captures, so use a folder in memory if the system has one.
            Path memory = Path.of("/dev/shm");
            folder = Files.isWritable(memory) ? Files.createTempDirectory(memory, "simulation")
                : Files.createTempDirectory("simulation");
            profile = new Profile("kip-1262", 30, new ObjectMapper().readTree("""
                    {"apiKey": 30, "type": "metadata", "name": "ClusterIdRecord", "validVersions": "0", "flexibleVersions": "0+",
                     "fields": [{"name": "ClusterId", "type": "string", "versions": "0+"}]}"""), 34, true);
            schemas = Schemas.builtIn().with(profile);
        } catch (JacksonException e) {
            throw new IllegalStateException(e);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * What the product says about a capture. There are several histories if it considers the copies to be of several
     * clusters.
     */
    List<CaptureHistory> replay(List<DirectoryScan> scans, boolean stopped) {
        return Replay.replay(scans, profile, new ReplayOptions(stopped, Optional.empty(), List.of()));
    }

    /** Reads a capture of one time, in a folder named after that time. */
    List<DirectoryScan> read(Copies capture) {
        return read(capture, prefix(capture));
    }

    private static String prefix(Copies capture) {
        return "step" + capture.taken + "/";
    }

    /** Puts the files of captures back that were read earlier, because a replay reads some of them again. */
    void restore(List<Copies> times) {
        times.stream().filter(time -> !Files.exists(folder.resolve(prefix(time)))).forEach(time -> add(time, prefix(time)));
    }

    List<DirectoryScan> read(Copies capture, String prefix) {
        return read(write(capture, prefix));
    }

    List<DirectoryScan> read(Path copies) {
        try {
            return Reader.read(CaptureFinder.find(List.of(copies)), schemas, profile, 1, Optional.empty(), Optional.empty());
        } catch (NothingFound nothing) {
            throw new IllegalStateException(nothing);
        }
    }

    /** Replaces the files of the previous capture, and returns their folder. */
    Path write(Copies capture) {
        return write(capture, "");
    }

    private Path write(Copies capture, String prefix) {
        clean();
        add(capture, prefix);
        return folder;
    }

    private void add(Copies capture, String prefix) {
        for (int i = 0; i < capture.nodes.size(); i++) {
            capture.nodes.get(i).directory().write(folder.resolve(prefix + capture.label(i)));
        }
    }

    private void clean() {
        for (File copy : folder.toFile().listFiles()) {
            delete(copy);
        }
    }

    /** Most are files: asking first would take longer than trying. */
    private static void delete(File file) {
        if (!file.delete()) {
            for (File inside : Objects.requireNonNull(file.listFiles(), file::toString)) {
                delete(inside);
            }
            if (!file.delete()) {
                throw new IllegalStateException("cannot delete " + file);
            }
        }
    }

    @Override
    public void close() {
        clean();
        try {
            Files.delete(folder);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
