package kraftaudit.audit;

import java.nio.file.Files;
import java.nio.file.Path;
import kraftaudit.written.Samples;

/** Captures in {@code audit/src/test/captures}. Unlike samples, they may hold topic data and logs that Kafka cannot replay. */
public final class Captures {
    private Captures() {
    }

    /** The capture with this name, or else the sample. */
    public static Path folder(String name) {
        Path own = Samples.all().resolveSibling("audit/src/test/captures").resolve(name);
        return Files.isDirectory(own) ? own : Samples.folder(name);
    }
}
