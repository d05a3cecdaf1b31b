package kraftaudit.audit.drill;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import org.apache.kafka.common.config.ConfigResource;

/**
 * Injects faults into real clusters, and captures them before, during and after the trouble. {@link FaultScore} and
 * {@link CauseScore} judge the answers. {@code samples/harness/cause-benchmark} runs all three.
 */
public final class CauseBenchmark {
    /** Trouble is captured twice, because some signs take time to appear. */
    private static final int LATER_MS = 3_000;
    /** How often a seed is tried if its cluster is in trouble before the first fault. */
    private static final int ATTEMPTS = 3;

    private final Testbed bed;
    private final String release;
    private final Path prefix;
    private final List<Truth.Injected> injected = new ArrayList<>();
    private int captures;

    private CauseBenchmark(Testbed bed, String release, Path prefix) {
        this.bed = bed;
        this.release = release;
        this.prefix = prefix;
    }

    /** Takes a folder, the first port, the kind of campaign, two releases with their class paths, and the seeds. */
    public static void main(String[] args) throws Exception {
        Path folder = Path.of(args[0]).toAbsolutePath();
        List<Installation> releases = List.of(Installation.of(args[3], args[4], folder.resolve("work/" + args[3])),
            Installation.of(args[5], args[6], folder.resolve("work/" + args[5])));
        for (String number : List.of(args).subList(7, args.length)) {
            int seed = Integer.parseInt(number);
            Script script = Script.of(args[2], seed);
            for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
                if (play(releases.get(seed % 2), script, seed, folder, Integer.parseInt(args[1]))) {
                    break;
                }
            }
        }
        System.exit(0);
    }

    /** Returns false if the run was dropped, or the cluster never came up. */
    private static boolean play(Installation kafka, Script script, int seed, Path folder, int port) throws IOException {
        Instant begun = Instant.now();
        Set<Testbed.Need> needs = script.faults().stream().flatMap(fault -> fault.needs.stream())
            .collect(Collectors.toSet());
        Path work = Files.createTempDirectory(folder.resolve("work"), seed + "-");
        String outcome;
        Path prefix = folder.resolve("%04d".formatted(seed));
        boolean kept;
        try (Testbed bed = new Testbed(kafka, needs, new Random(new SplittableRandom(seed).nextLong()), work, port)) {
            kept = new CauseBenchmark(bed, kafka.version(), prefix).run(script);
            outcome = kept ? "done" : "dropped, because the cluster was in trouble before the first fault";
        } catch (Exception failure) {
            kept = Files.exists(Path.of(prefix + "-0"));
            outcome = "broken off: " + failure;
        }
        System.out.printf("seed %d, %s, %s, %d s: %s%n", seed, kafka.version(), script.acts(),
            Duration.between(begun, Instant.now()).toSeconds(), outcome);
        return kept;
    }

    private boolean run(Script script) throws Exception {
        bed.begin();
        capture();
        routine();
        capture();
        if (!bed.hasBeenCalm()) {
            dropFrom(0);
            return false;
        }
        for (List<Injection> act : script.acts()) {
            if (script.repeats() && Injection.REPEATABLE.contains(act.get(0)) && bed.random().nextInt(5) == 0) {
                cure(List.of(inject(act.get(0))));
                bed.clients.awaitWrites(Clients.partitions().get(0));
            }
            int trusted = captures;
            try {
                perform(act);
            } catch (Exception failure) {
                // The cluster was not in the state that the truth of this act describes.
                dropFrom(trusted);
                throw failure;
            }
        }
        return true;
    }

    private void dropFrom(int first) throws IOException {
        for (int i = first; i < captures; i++) {
            Files.move(Path.of(prefix + "-" + i), bed.machines.work().resolve("dropped-" + i));
        }
    }

    private void perform(List<Injection> act) throws Exception {
        List<Saboteur.Cure> cures = new ArrayList<>();
        for (Injection fault : act) {
            cures.add(inject(fault));
        }
        capture();
        Thread.sleep(LATER_MS);
        capture();
        if (!Injection.LASTING.contains(act.get(0))) {
            cure(cures);
            bed.electPreferredLeaders();
            bed.clients.awaitWrites(Clients.partitions().get(0));
            bed.clients.awaitInSync();
            capture();
        }
    }

    /** Each cure waits until the cluster is whole, which takes the others. */
    private void cure(List<Saboteur.Cure> cures) throws Exception {
        List<FutureTask<Void>> running = new ArrayList<>();
        for (Saboteur.Cure cure : cures) {
            FutureTask<Void> task = new FutureTask<>(() -> {
                cure.apply();
                return null;
            });
            new Thread(task).start();
            running.add(task);
        }
        for (FutureTask<Void> task : running) {
            task.get();
        }
        injected.replaceAll(Truth.Injected::cured);
    }

    /** It spares the brokers that have a fault already. */
    private Saboteur.Cure inject(Injection fault) throws Exception {
        List<Integer> spared = injected.stream().filter(Truth.Injected::lasts).flatMap(one -> one.nodes().stream()).toList();
        long begun = System.currentTimeMillis();
        Saboteur.Damage damage = fault.method.inject(new Saboteur(bed, spared));
        long shown = System.currentTimeMillis();
        for (Saboteur.Round round : damage.rounds()) {
            boolean lasts = round == damage.rounds().get(damage.rounds().size() - 1);
            injected.add(new Truth.Injected(fault.name(), fault.kind, round.nodes(), fault.isSudden() ? round.at() : begun,
                fault.isSudden() ? round.at() : shown, lasts));
        }
        return damage.cure();
    }

    /** Work that must raise no alarm. */
    private void routine() throws Exception {
        int broker = bed.anyBroker();
        switch (bed.random().nextInt(6)) {
            case 0 -> restart(List.of(bed.any(bed.nodes())));
            case 1 -> restart(bed.machines.layout().isCombined() ? bed.nodes() : List.of(broker));
            case 2, 3 -> bed.reassign(bed.brokers().indexOf(broker), broker);
            case 4 -> bed.clients.createScratchAgain(() -> true);
            default -> bed.store(new ConfigResource(ConfigResource.Type.TOPIC, Clients.ORDERS), "retention.ms", "86400000");
        }
        bed.clients.awaitWrites(Clients.partitions().get(0));
        bed.clients.awaitInSync();
        bed.electPreferredLeaders();
    }

    private void restart(List<Integer> nodes) throws Exception {
        for (int node : nodes) {
            bed.stop(node);
            bed.start(List.of(node));
        }
    }

    private void capture() throws Exception {
        bed.capture(Path.of(prefix + "-" + captures), release, List.copyOf(injected));
        captures++;
    }
}
