package kraftaudit.audit.drill;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.config.ConfigResource;

/**
 * Injects faults into real clusters, and captures them before, during and after the trouble. {@link CauseScore} judges the
 * answers. {@code samples/harness/cause-benchmark} runs both.
 */
public final class CauseBenchmark {
    /** That many seeds, from a multiple of it on, have every fault once. */
    private static final int ROUND = (Injection.CURABLE.size() + Injection.LASTING.size() + 1) / 2;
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

    /** Takes a folder, the first port, {@code capture} or {@code further}, two releases with their class paths, and the seeds. */
    public static void main(String[] args) throws Exception {
        Path folder = Path.of(args[0]).toAbsolutePath();
        List<Installation> releases = List.of(Installation.of(args[3], args[4], folder.resolve("work/" + args[3])),
            Installation.of(args[5], args[6], folder.resolve("work/" + args[5])));
        for (String number : List.of(args).subList(7, args.length)) {
            int seed = Integer.parseInt(number);
            List<Injection> faults = args[2].equals("further") ? furtherFault(seed) : faults(seed);
            for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
                if (play(releases.get(seed % 2), faults, seed, folder, Integer.parseInt(args[1]))) {
                    break;
                }
            }
        }
        System.exit(0);
    }

    /** Two seeds in a row have the same fault, one for each release. */
    private static List<Injection> furtherFault(int seed) {
        return List.of(Injection.FURTHER.get(seed / 2 % Injection.FURTHER.size()));
    }

    private static List<Injection> faults(int seed) {
        List<Injection> all = new ArrayList<>(Injection.CURABLE);
        Collections.shuffle(all, new Random(new SplittableRandom(seed / ROUND).nextLong()));
        all.addAll(Injection.LASTING);
        return IntStream.of(seed % ROUND, seed % ROUND + ROUND).filter(i -> i < all.size()).mapToObj(all::get).toList();
    }

    /** Returns false if the run was dropped. */
    private static boolean play(Installation kafka, List<Injection> faults, int seed, Path folder, int port) throws IOException {
        Instant begun = Instant.now();
        Set<Testbed.Need> needs = faults.stream().flatMap(fault -> fault.needs.stream()).collect(Collectors.toSet());
        Path work = Files.createTempDirectory(folder.resolve("work"), seed + "-");
        String outcome;
        boolean kept = true;
        try (Testbed bed = new Testbed(kafka, needs, new Random(new SplittableRandom(seed).nextLong()), work, port)) {
            kept = new CauseBenchmark(bed, kafka.version(), folder.resolve("%04d".formatted(seed))).run(faults);
            outcome = kept ? "done" : "dropped, because the cluster was in trouble before the first fault";
        } catch (Exception failure) {
            outcome = "broken off: " + failure;
        }
        System.out.printf("seed %d, %s, %s, %d s: %s%n", seed, kafka.version(), faults,
            Duration.between(begun, Instant.now()).toSeconds(), outcome);
        return kept;
    }

    private boolean run(List<Injection> faults) throws Exception {
        bed.begin();
        capture(Truth.Phase.HEALTHY);
        routine();
        capture(Truth.Phase.HEALTHY);
        if (!bed.hasBeenCalm()) {
            for (int i = 0; i < captures; i++) {
                Files.move(Path.of(prefix + "-" + i), bed.machines.work().resolve("dropped-" + i));
            }
            return false;
        }
        for (Injection fault : faults) {
            if (Injection.REPEATABLE.contains(fault) && bed.random().nextInt(5) == 0) {
                inject(fault).cure().apply();
                bed.clients.awaitWrites(Clients.partitions().get(0));
            }
            Saboteur.Damage damage = inject(fault);
            capture(Truth.Phase.DURING);
            Thread.sleep(LATER_MS);
            capture(Truth.Phase.DURING);
            if (!Injection.LASTING.contains(fault)) {
                damage.cure().apply();
                bed.electPreferredLeaders();
                bed.clients.awaitWrites(Clients.partitions().get(0));
                bed.clients.awaitInSync();
                capture(Truth.Phase.AFTER);
            }
        }
        return true;
    }

    private Saboteur.Damage inject(Injection fault) throws Exception {
        String time = Instant.now().toString();
        Saboteur.Damage damage = fault.method.inject(new Saboteur(bed));
        for (List<Integer> nodes : damage.rounds()) {
            injected.add(new Truth.Injected(fault.name(), fault.kind, nodes, time));
        }
        return damage;
    }

    /** Work that must raise no alarm. */
    private void routine() throws Exception {
        int broker = bed.anyBroker();
        switch (bed.random().nextInt(6)) {
            case 0 -> restart(List.of(bed.any(bed.nodes())));
            case 1 -> restart(bed.machines.layout().isCombined() ? bed.nodes() : List.of(broker));
            case 2, 3 -> bed.reassign(bed.brokers().indexOf(broker), broker);
            case 4 -> bed.clients.createScratchAgain();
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

    private void capture(Truth.Phase phase) throws Exception {
        bed.capture(Path.of(prefix + "-" + captures++), release, phase, List.copyOf(injected));
    }
}
