package kraftaudit.reader.collect;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kraftaudit.reader.capture.FileNames;
import kraftaudit.reader.record.KafkaJar;
import kraftaudit.reader.settings.Release;

/** Finds the jars of a node's Kafka, by the same rules as the function {@code jars} of collect's script. */
public final class Installation {
    /** Where packages and images put the jars. */
    public static final List<String> USUAL = List.of("/opt/kafka/libs", "/usr/share/java/kafka", "/opt/bitnami/kafka/libs",
        "/usr/local/kafka/libs", "/home/kafka/kafka/libs");
    /** The releases of Apache Kafka whose records and levels are built in, as patterns of the shell. */
    public static final String KNOWN = "[0-" + (Release.NEWEST.major() - 1) + "].[0-9].[0-9]|" + Release.NEWEST.major()
        + ".[0-" + Release.NEWEST.minor() + "].[0-9]";
    private static final String RECORDS = "kafka-metadata-";
    private static final Pattern ON_CLASS_PATH =
        Pattern.compile("(?<![^\\x00:])([^\\x00:]*/)(" + RECORDS + "[^\\x00:/]*|\\*)(?=[\\x00:])");

    private Installation() {
    }

    /** Stores what the audit reads of the jars in a folder, unless it is there already, or the release is a known one. */
    static void collect(Path directory, List<Path> paths, Destination destination, Path folder) throws IOException {
        for (File jar : jars(directory, paths)) {
            if (!FileNames.jarVersion(jar.getName()).orElseThrow().matches(KNOWN.replace(".", "\\."))) {
                byte[] excerpt = excerpt(jar);
                Path copy = folder.resolve(jar.getName());
                if (!Files.exists(copy) || !Arrays.equals(excerpt, Files.readAllBytes(copy))) {
                    destination.replace(copy, excerpt, Optional.empty());
                }
            }
        }
    }

    private static byte[] excerpt(File jar) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try {
            (jar.getName().startsWith(RECORDS) ? KafkaJar.ofRecords(jar.toPath()) : KafkaJar.ofLevels(jar.toPath()))
                .writeExcerpt(out);
        } catch (KafkaJar.Unusable refused) {
            throw new IOException(jar + ": " + refused.getMessage(), refused);
        }
        return out.toByteArray();
    }

    /** Those of the first folder that has any. A machine can have several installations, so Kafka's process is asked first. */
    private static List<File> jars(Path directory, List<Path> paths) {
        Stream<Path> near = Stream.concat(paths.stream(), Stream.of(directory.resolve(".."), directory.resolve("../..")))
            .flatMap(folder -> Stream.of(folder, folder.resolve("libs")));
        Stream<Path> usual = Stream.concat(Stream.ofNullable(System.getenv("KAFKA_HOME")).map(home -> home + "/libs"),
            USUAL.stream()).map(Path::of);
        return Stream.of(LockHolder.of(directory).map(Installation::classPath).orElse(List.of()).stream(), near, usual)
            .flatMap(folders -> folders).map(Installation::jarsIn).filter(jars -> !jars.isEmpty()).findFirst().orElse(List.of());
    }

    private static List<File> jarsIn(Path folder) {
        File[] jars = folder.toFile().listFiles(file -> FileNames.jarVersion(file.getName()).isPresent() && file.isFile());
        return jars == null ? List.of() : Stream.of(jars).sorted().toList();
    }

    /** Java's own access to a command line cuts it off long before the end of Kafka's class path. */
    private static List<Path> classPath(ProcessHandle process) {
        Path base = Path.of("/proc", Long.toString(process.pid()));
        try {
            return ON_CLASS_PATH.matcher(new String(Files.readAllBytes(base.resolve("cmdline")), StandardCharsets.UTF_8))
                .results().map(entry -> base.resolve("cwd").resolve(entry.group(1))).toList();
        } catch (IOException | InvalidPathException _) {
            return List.of();
        }
    }
}
