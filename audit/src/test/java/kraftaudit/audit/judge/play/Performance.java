package kraftaudit.audit.judge.play;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import kraftaudit.audit.judge.Truth;
import kraftaudit.audit.judge.Truth.Fault;
import kraftaudit.audit.judge.Truth.Life;
import kraftaudit.audit.judge.Truth.Term;
import kraftaudit.audit.judge.When;
import kraftaudit.audit.judge.play.Plot.Theme;
import kraftaudit.audit.judge.play.QuorumWatch.Sample;

/**
 * One attempt to play a seed.
 *
 * @param first the release that formats and starts the nodes
 * @param later the release that starts them again
 */
record Performance(long seed, Release first, Release later, int firstPort, Path work) {
    private static final int WARM_UP_MS = 3000;
    /** A session, so that the captures show a healthy cluster before the first fault. */
    private static final int CALM_MS = 9000;
    private static final int AFTERMATH_MS = 4000;

    /** Writes the captures, the truth and the story into the folder. */
    void playInto(Path history) throws IOException, InterruptedException, ExecutionException {
        Plot plot = new Plot(seed);
        try (Network network = new Network(firstPort);
            Cluster cluster = new Cluster(work, network, Plot.CONTROLLERS, plot.brokers())) {
            for (int node : plot.nodes()) {
                cluster.format(node, first);
            }
            for (int node : plot.nodes()) {
                cluster.start(node, first);
            }
            Director.await("the cluster did not start", cluster::hasStarted);
            Administrator administrator = new Administrator(plot, cluster, network);
            administrator.createTopics();
            try (Starvation starvation = new Starvation(cluster, work.resolve("probe"));
                Observer observer = new Observer(plot, network, starvation)) {
                Truth truth = play(administrator, observer, starvation, history);
                truth.write(history);
                Files.writeString(history.resolve("story.txt"), truth.story() + "\n");
            }
        }
    }

    private Truth play(Administrator administrator, Observer observer, Starvation starvation, Path history)
        throws IOException, InterruptedException, ExecutionException {
        Plot plot = administrator.plot();
        Cluster cluster = administrator.cluster();
        Director director = new Director(administrator, observer, later);
        director.awaitHealth();
        observer.setWriting(true);
        Thread.sleep(WARM_UP_MS);
        long start = System.currentTimeMillis();
        starvation.forget();
        Thread.sleep(CALM_MS);
        requireCalm(observer, start);
        strike(director, administrator, observer);
        long copiedFrom = System.currentTimeMillis();
        for (int node : plot.nodes()) {
            new Captures(history).add(cluster.folderOf(node));
        }
        // The last writes get their answers before anything is repaired.
        observer.setWriting(false);
        long end = System.currentTimeMillis();
        List<Sample> samples = observer.quorum().samples().stream().filter(sample -> sample.sent() >= start).toList();
        List<Fault> faults = director.faults();
        List<Life> lives = cluster.lives();
        Thread.sleep(2L * Writers.TIMEOUT_MS);
        starvation.close();
        starvation.requireNone();
        if (cluster.hasCrashed()) {
            throw new Spoiled("a node exited by itself");
        }
        director.endAll();
        director.awaitHealth();
        Map<String, Set<Long>> kept = administrator.readBack();
        List<WriteHistory> writes = observer.histories(start);
        return new Truth(later.version(), seed, story(plot, faults), plot.isHealthy(), Plot.CONTROLLERS, plot.brokers(),
            plot.partitions(), When.between(start, end), When.between(copiedFrom, end), faults, lives, director.voterChanges(),
            QuorumWatch.terms(samples), QuorumWatch.stalls(samples, end), QuorumWatch.lateCommits(samples, end),
            QuorumWatch.noneToSpare(samples, end), writes.stream().flatMap(one -> one.stretches().stream()).toList(),
            writes.stream().flatMap(one -> one.losses(kept.get(one.partition())).stream()).toList());
    }

    private static void requireCalm(Observer observer, long start) {
        long answered = System.currentTimeMillis() - Writers.TIMEOUT_MS;
        observer.histories(start).stream().flatMap(one -> one.stretches().stream())
            .filter(stretch -> stretch.from().last() < answered).findFirst().ifPresent(stretch -> {
                throw new Spoiled("a write failed before the first fault: " + stretch);
            });
        List<Term> terms = QuorumWatch.terms(observer.quorum().samples());
        if (terms.size() > 1) {
            throw new Spoiled("there was an election before the first fault: " + terms);
        }
    }

    private static void strike(Director director, Administrator administrator, Observer observer)
        throws IOException, InterruptedException, ExecutionException {
        Plot plot = administrator.plot();
        if (plot.isHealthy()) {
            director.roll();
        }
        if (plot.theme() == Theme.HEALTHY_UPGRADE) {
            administrator.raiseMetadataVersion();
        }
        director.play(plot.steps(observer.quorum().leader()));
        if (!plot.endsInFault()) {
            director.awaitHealth();
            Thread.sleep(AFTERMATH_MS);
        }
    }

    private String story(Plot plot, List<Fault> faults) {
        long zero = faults.getFirst().from().first();
        String played = faults.stream().map(fault -> "%s %d%s at %d s %s".formatted(words(fault.kind()), fault.node(),
            fault.delayMs() > 0 ? " (" + fault.delayMs() + " ms each way)" : "", (fault.from().first() - zero) / 1000,
            fault.until() == null ? "to the end" : "until " + (fault.until().last() - zero) / 1000 + " s"))
            .collect(Collectors.joining(", "));
        return "%s, Kafka %s, %s: %s".formatted(words(plot.theme()),
            first.equals(later) ? first.version() : first.version() + " to " + later.version(),
            plot.brokers().equals(Plot.CONTROLLERS) ? "3 combined nodes"
                : "3 controllers and " + plot.brokers().size() + " brokers", played);
    }

    private static String words(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
