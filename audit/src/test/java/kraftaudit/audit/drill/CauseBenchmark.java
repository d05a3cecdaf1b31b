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
import java.util.concurrent.FutureTask;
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

    /** @param together whether the second fault strikes while the first one lasts */
    private record Script(List<Injection> faults, boolean together) {
    }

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
            Script script = switch (args[2]) {
                case "further" -> new Script(furtherFault(seed), false);
                case "together" -> new Script(pair(seed), true);
                default -> new Script(faults(seed), false);
            };
            for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
                if (play(releases.get(seed % 2), script, seed, folder, Integer.parseInt(args[1]))) {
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

    /** Any 72 seeds in a row have every pair once, and fewer seeds have a mixture. */
    private static List<Injection> pair(int seed) {
        int first = seed % Injection.SURVIVABLE.size();
        int second = (seed + 2 * first + first / 4) % Injection.ON_TOP.size();
        return List.of(Injection.SURVIVABLE.get(first), Injection.ON_TOP.get(second));
    }

    private static List<Injection> faults(int seed) {
        List<Injection> all = new ArrayList<>(Injection.CURABLE);
        Collections.shuffle(all, new Random(new SplittableRandom(seed / ROUND).nextLong()));
        all.addAll(Injection.LASTING);
        return IntStream.of(seed % ROUND, seed % ROUND + ROUND).filter(i -> i < all.size()).mapToObj(all::get).toList();
    }

    /** Returns false if the run was dropped. */
    private static boolean play(Installation kafka, Script script, int seed, Path folder, int port) throws IOException {
        List<Injection> faults = script.faults();
        Instant begun = Instant.now();
        Set<Testbed.Need> needs = faults.stream().flatMap(fault -> fault.needs.stream()).collect(Collectors.toSet());
        Path work = Files.createTempDirectory(folder.resolve("work"), seed + "-");
        String outcome;
        boolean kept = true;
        try (Testbed bed = new Testbed(kafka, needs, new Random(new SplittableRandom(seed).nextLong()), work, port)) {
            kept = new CauseBenchmark(bed, kafka.version(), folder.resolve("%04d".formatted(seed))).run(script);
            outcome = kept ? "done" : "dropped, because the cluster was in trouble before the first fault";
        } catch (Exception failure) {
            outcome = "broken off: " + failure;
        }
        System.out.printf("seed %d, %s, %s, %d s: %s%n", seed, kafka.version(), faults,
            Duration.between(begun, Instant.now()).toSeconds(), outcome);
        return kept;
    }

    private boolean run(Script script) throws Exception {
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
        if (script.together()) {
            together(script.faults().get(0), script.faults().get(1));
        } else {
            inTurn(script.faults());
        }
        return true;
    }

    private void inTurn(List<Injection> faults) throws Exception {
        for (Injection fault : faults) {
            if (Injection.REPEATABLE.contains(fault) && bed.random().nextInt(5) == 0) {
                inject(fault, List.of()).cure().apply();
                bed.clients.awaitWrites(Clients.partitions().get(0));
            }
            Saboteur.Damage damage = inject(fault, List.of());
            capture(Truth.Phase.DURING);
            Thread.sleep(LATER_MS);
            capture(Truth.Phase.DURING);
            if (!Injection.LASTING.contains(fault)) {
                damage.cure().apply();
                captureCured();
            }
        }
    }

    private void together(Injection first, Injection second) throws Exception {
        Saboteur.Damage earlier = inject(first, List.of());
        Saboteur.Damage later = inject(second, earlier.rounds().get(0));
        capture(Truth.Phase.DURING_BOTH);
        Thread.sleep(LATER_MS);
        capture(Truth.Phase.DURING_BOTH);
        // Each cure waits until the cluster is whole, which takes the other one.
        FutureTask<Void> beside = new FutureTask<>(() -> {
            later.cure().apply();
            return null;
        });
        new Thread(beside).start();
        earlier.cure().apply();
        beside.get();
        captureCured();
    }

    private void captureCured() throws Exception {
        bed.electPreferredLeaders();
        bed.clients.awaitWrites(Clients.partitions().get(0));
        bed.clients.awaitInSync();
        capture(Truth.Phase.AFTER);
    }

    private Saboteur.Damage inject(Injection fault, List<Integer> spared) throws Exception {
        String time = Instant.now().toString();
        Saboteur.Damage damage = fault.method.inject(new Saboteur(bed, spared));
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

    private void capture(Truth.Phase phase) throws Exception {
        bed.capture(Path.of(prefix + "-" + captures++), release, phase, List.copyOf(injected));
    }
}
