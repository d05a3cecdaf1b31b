package kraftaudit.audit.judge.play;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import kraftaudit.audit.judge.Truth;
import kraftaudit.audit.judge.play.Plot.Theme;

/**
 * {@code Player FOLDER FIRST_PORT JARS RELEASE SEED...} plays each seed on real Kafka into {@code FOLDER/RELEASE-SEED}, unless
 * that exists. For each release, JARS has the file {@code RELEASE.classpath}.
 */
public final class Player {
    private static final String UPGRADE_FROM = "3.9.1";
    private static final String UPGRADE_TO = "4.4.0";
    private static final int ATTEMPTS = 3;

    private final Path folder;
    private final int firstPort;
    private final Path jars;

    private Player(Path folder, int firstPort, Path jars) {
        this.folder = folder;
        this.firstPort = firstPort;
        this.jars = jars;
    }

    public static void main(String[] arguments) throws Exception {
        Player player = new Player(Files.createDirectories(Path.of(arguments[0])), Integer.parseInt(arguments[1]),
            Path.of(arguments[2]).toAbsolutePath());
        boolean playedAll = true;
        for (String seed : List.of(arguments).subList(4, arguments.length)) {
            playedAll &= player.play(arguments[3], Long.parseLong(seed));
        }
        System.exit(playedAll ? 0 : 1);
    }

    private boolean play(String version, long seed) throws IOException, InterruptedException {
        String name = version + "-" + seed;
        Path history = folder.resolve(name);
        boolean upgrades = new Plot(seed).theme() == Theme.HEALTHY_UPGRADE;
        for (int attempt = 0; attempt < ATTEMPTS && !Files.exists(history); attempt++) {
            Path work = Files.createTempDirectory("kafka");
            Path unfinished = folder.resolve("." + name);
            try {
                new Performance(seed, release(upgrades ? UPGRADE_FROM : version), release(upgrades ? UPGRADE_TO : version),
                    firstPort, work).playInto(unfinished);
                Files.move(unfinished, history);
                System.out.println(name + ": " + Truth.read(history).story());
                delete(work);
            } catch (Spoiled | ExecutionException failure) {
                System.out.println(name + " is discarded: " + failure.getMessage() + ". Its nodes are in " + work);
                delete(unfinished);
            }
        }
        return Files.exists(history);
    }

    private Release release(String version) throws IOException, InterruptedException {
        Release release = new Release(version, Files.readString(jars.resolve(version + ".classpath")).strip(),
            jars.resolve(version + ".jsa"));
        if (!Files.exists(release.classes())) {
            archiveClasses(release);
        }
        return release;
    }

    /** Starts and stops one node, which writes the classes that it has used. */
    private void archiveClasses(Release release) throws IOException, InterruptedException {
        Path work = Files.createTempDirectory("kafka");
        Path archive = jars.resolve(work.getFileName() + ".jsa");
        try (Network network = new Network(firstPort); Cluster cluster = new Cluster(work, network, List.of(1), List.of(1))) {
            cluster.format(1, release);
            cluster.start(1, release, "-XX:ArchiveClassesAtExit=" + archive);
            Director.await("the node in " + work + " did not start", cluster::hasStarted);
            cluster.process(1).stop();
        }
        Files.move(archive, release.classes(), StandardCopyOption.ATOMIC_MOVE);
        delete(work);
    }

    static void delete(Path tree) throws IOException {
        if (Files.exists(tree)) {
            try (Stream<Path> paths = Files.walk(tree)) {
                for (Path path : paths.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(path);
                }
            }
        }
    }
}
