package kraftaudit.audit.faults;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import kraftaudit.reader.NothingFound;

/**
 * {@code FaultCampaign FIRST COUNT} judges histories on all cores, and prints the failures and their number by invariant.
 * {@code FaultCampaign SEED keep FOLDER} writes the files of one history.
 */
public final class FaultCampaign {
    private static final Path MEMORY = Path.of("/dev/shm");

    private FaultCampaign() {
    }

    public static void main(String[] args) throws IOException, NothingFound {
        long first = Long.parseLong(args[0]);
        if (args[1].equals("keep")) {
            History history = new History(first);
            history.playToEnd();
            Sources.ALL.write(history, Path.of(args[2], "all"));
            less(first).write(history, Path.of(args[2], "less"));
            System.out.println(history);
            return;
        }
        Map<String, Integer> totals = new ConcurrentSkipListMap<>();
        AtomicLong next = new AtomicLong(first);
        long count = Long.parseLong(args[1]);
        LongStream.range(0, count).parallel().forEach(any -> marks(next.getAndIncrement())
            .forEach(mark -> totals.merge(mark, 1, Integer::sum)));
        totals.forEach((mark, times) -> System.out.println(times + "\t" + mark));
        System.exit(totals.containsKey("failed") ? 1 : 0);
    }

    /** Judges one history, prints its failures, and returns what to count. */
    private static List<String> marks(long seed) {
        History history = new History(seed);
        List<Judge.Breach> breaches;
        try {
            Path folder = Files.isWritable(MEMORY) ? Files.createTempDirectory(MEMORY, "faults")
                : Files.createTempDirectory("faults");
            breaches = judge(history, less(seed), folder, UnaryOperator.identity());
            Files.delete(folder);
        } catch (IOException | NothingFound failed) {
            throw new IllegalStateException("seed " + seed, failed);
        }
        if (!breaches.isEmpty()) {
            System.out.println(seed + " " + less(seed) + " " + history + breaches.stream().map(breach -> "\n    "
                + breach.invariant() + " " + breach.command() + " " + breach.what()).collect(Collectors.joining()));
        }
        Stream<String> broken = breaches.stream().map(breach -> breach.invariant() + " " + breach.command()).distinct();
        return Stream.concat(broken, Stream.of(breaches.isEmpty() ? "passed" : "failed")).toList();
    }

    /** Each history is also judged without one source. */
    static Sources less(long seed) {
        return Sources.values()[1 + Math.floorMod(seed, Sources.values().length - 1)];
    }

    /** @param mistake changes the answers before the judge sees them */
    static List<Judge.Breach> judge(History history, Sources less, Path folder, UnaryOperator<Heard> mistake)
        throws IOException, NothingFound {
        history.playEarlierFaults();
        int known = history.faults.size();
        Optional<Heard> earlier = Optional.empty();
        if (known > 0 && history.isCalm()) {
            earlier = Optional.of(mistake.apply(ask(history, Sources.ALL, folder)));
        }
        history.playToEnd();
        Judge judge = new Judge(history.faults);
        Heard answers = mistake.apply(ask(history, Sources.ALL, folder));
        judge.withAllSources(answers);
        judge.ofAdvice(answers, history.cluster);
        judge.withLess(mistake.apply(ask(history, less, folder)));
        Set<Integer> later = history.faults.stream().skip(known).map(fault -> fault.node.id).collect(Collectors.toSet());
        earlier.ifPresent(past -> judge.afterMoreFaults(past, answers, later));
        return judge.breaches;
    }

    private static Heard ask(History history, Sources sources, Path folder) throws IOException, NothingFound {
        Path copies = sources.write(history, folder.resolve("copies"));
        Heard answers = Heard.of(copies);
        try (Stream<Path> files = Files.walk(copies)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
        return answers;
    }
}
