package kraftaudit.audit.drill;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * The faults that a seed gives one cluster of the benchmark of causes.
 *
 * @param acts    in order. The faults of one act overlap, and are cured before the next act
 * @param repeats whether a fault may strike once more before it is captured
 */
record Script(List<List<Injection>> acts, boolean repeats) {
    private static final int MOST_FAULTS = 4;
    /** That many seeds, from a multiple of it on, have every fault once. */
    private static final int ROUND = (Injection.CURABLE.size() + Injection.LASTING.size() + 1) / 2;

    static Script of(String campaign, int seed) {
        return switch (campaign) {
            case "further" -> further(seed);
            case "together" -> pair(seed);
            case "mixed" -> mixed(seed);
            default -> inTurn(seed);
        };
    }

    List<Injection> faults() {
        return acts.stream().flatMap(List::stream).toList();
    }

    private static Random random(int seed) {
        return new Random(new SplittableRandom(seed).nextLong());
    }

    /** Two seeds in a row have the same fault, one for each release. */
    private static Script further(int seed) {
        return new Script(List.of(List.of(Injection.FURTHER.get(seed / 2 % Injection.FURTHER.size()))), true);
    }

    /** Any 72 seeds in a row have every pair once, and fewer seeds have a mixture. */
    private static Script pair(int seed) {
        int first = seed % Injection.SURVIVABLE.size();
        int second = (seed + 2 * first + first / 4) % Injection.ON_TOP.size();
        return new Script(List.of(List.of(Injection.SURVIVABLE.get(first), Injection.ON_TOP.get(second))), false);
    }

    private static Script inTurn(int seed) {
        List<Injection> all = new ArrayList<>(Injection.CURABLE);
        Collections.shuffle(all, random(seed / ROUND));
        all.addAll(Injection.LASTING);
        return new Script(IntStream.of(seed % ROUND, seed % ROUND + ROUND).filter(i -> i < all.size())
            .mapToObj(i -> List.of(all.get(i))).toList(), true);
    }

    /** Eight seeds in a row have one to four faults on each release. One act in four begins with a fault that logs no error. */
    private static Script mixed(int seed) {
        Random random = random(~seed);
        List<List<Injection>> acts = new ArrayList<>();
        // A fault in two rounds would count twice.
        Set<Injection> spent = EnumSet.of(Injection.KILLED_IN_TURN);
        int left = 1 + seed / 2 % MOST_FAULTS;
        while (left > 0) {
            boolean overlaps = left > 1 && random.nextInt(5) < 2;
            List<Injection> choices = new ArrayList<>(overlaps ? Injection.SURVIVABLE : Injection.CURABLE);
            if (left == 1) {
                choices.addAll(Injection.LASTING);
            }
            boolean silent = random.nextInt(4) == 0 && !spent.containsAll(Injection.SILENT);
            Injection first = draw(silent ? Injection.SILENT : choices, spent, random);
            List<Injection> act = overlaps ? List.of(first, draw(Injection.ON_TOP, spent, random)) : List.of(first);
            acts.add(act);
            left -= act.size();
        }
        return new Script(acts, false);
    }

    /** Only kills, freezes and cuts can come again. */
    private static Injection draw(List<Injection> choices, Set<Injection> spent, Random random) {
        List<Injection> open = choices.stream().filter(fault -> !spent.contains(fault)).toList();
        Injection fault = open.get(random.nextInt(open.size()));
        if (!Injection.REPEATABLE.contains(fault)) {
            spent.add(fault);
        }
        return fault;
    }
}
