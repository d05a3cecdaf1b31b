package kraftaudit.written;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Finds the repository's samples, whatever module a test runs in. */
public final class Samples {
    private Samples() {
    }

    /** The folder of one sample, such as {@code reconfiguration}. */
    public static Path folder(String sample) {
        Path folder = all().resolve(sample);
        if (!Files.isDirectory(folder)) {
            throw new IllegalStateException("no sample " + sample + " in " + all());
        }
        return folder;
    }

    /** Copies a folder with all that is in it, so that a test can change it. */
    public static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Path target = to.resolve(from.relativize(file).toString());
                if (Files.isDirectory(file)) {
                    Files.createDirectories(target);
                } else {
                    Files.copy(file, target);
                }
            }
        }
    }

    /** The name of every sample, such as {@code made/never}. */
    public static List<String> names() throws IOException {
        Path all = all();
        try (Stream<Path> files = Files.walk(all, 3)) {
            List<String> names = files.filter(file -> file.endsWith("about.md"))
                .map(file -> all.relativize(file.getParent()).toString().replace('\\', '/')).sorted().toList();
            if (names.isEmpty()) {
                throw new IllegalStateException("no samples in " + all);
            }
            return names;
        }
    }

    /** This tier's share of the names, for a {@link Sampled} test. */
    public static Stream<String> share() throws IOException {
        return Sweep.share(names().stream());
    }

    /** Whether Kafka's own classes can decode a file of a sample. No release knows the ClusterIdRecord. */
    public static boolean isOfReleasedKafka(Path file) {
        String name = file.toString().replace('\\', '/');
        return !name.contains("/made/") && !name.contains("/cluster-id-");
    }

    /** Whether a file has its ClusterIdRecord under a key that Kafka's own classes take for another record. */
    public static boolean hasOtherNumbers(Path file) {
        return file.toString().contains("cluster-id-other-numbers");
    }

    /** The folder of all samples. */
    public static Path all() {
        for (Path at = Path.of("").toAbsolutePath(); at != null; at = at.getParent()) {
            if (Files.isRegularFile(at.resolve("pom.xml")) && Files.isDirectory(at.resolve("samples"))) {
                return at.resolve("samples");
            }
        }
        throw new IllegalStateException("no samples folder beside a pom.xml above " + Path.of("").toAbsolutePath());
    }
}
