package kraftaudit.audit.faults;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.reader.NothingFound;

/**
 * {@code FaultCampaign FIRST COUNT} judges histories, and prints each failure and how many histories break each invariant.
 * {@code FaultCampaign SEED keep FOLDER} writes the files of one history.
 */
public final class FaultCampaign {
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
        Map<String, Integer> totals = new TreeMap<>();
        Path folder = Files.createTempDirectory("faults");
        for (long seed = first; seed < first + Long.parseLong(args[1]); seed++) {
            History history = new History(seed);
            List<Judge.Breach> breaches = judge(history, less(seed), folder, UnaryOperator.identity());
            Stream<String> broken = breaches.stream().map(breach -> breach.invariant() + " " + breach.command()).distinct();
            Stream.concat(broken, Stream.of(breaches.isEmpty() ? "passed" : "failed"))
                .forEach(mark -> totals.merge(mark, 1, Integer::sum));
            if (!breaches.isEmpty()) {
                System.out.println(seed + " " + less(seed) + " " + history);
                breaches.forEach(breach -> System.out.println("    " + breach.invariant() + " " + breach.command() + " "
                    + breach.what()));
            }
        }
        Files.delete(folder);
        totals.forEach((mark, count) -> System.out.println(count + "\t" + mark));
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
