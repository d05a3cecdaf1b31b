package kraftaudit.simulation;

import java.io.PrintStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import kraftaudit.reader.directory.DirectoryScan;
import kraftaudit.replay.CaptureHistory;

/**
 * Runs histories with consecutive seeds, audits their captures and compares the answers with the truth.
 *
 * <pre>
 * Campaign HISTORIES [FIRST_SEED]      prints the figures, even if interrupted; exits with 1 if a claim was false
 * Campaign tell SEED                   describes one history, its captures, and what is wrong with the answers
 * </pre>
 */
public final class Campaign {
    /** The figures so far are printed after this many histories. */
    private static final int PROGRESS = 10_000;

    private Campaign() {
    }

    /** See the class. */
    public static void main(String[] args) {
        PrintStream out = System.out;
        if (args.length == 2 && args[0].equals("tell")) {
            out.print(account(Long.parseLong(args[1])));
            return;
        }
        long histories = Long.parseLong(args[0]);
        long first = args.length > 1 ? Long.parseLong(args[1]) : 1;
        Figures figures = new Figures();
        // Printed at the end, even if Ctrl-C ends it.
        Runtime.getRuntime().addShutdownHook(new Thread(() -> out.printf("histories %d of %d, from seed %d on%n%s",
                figures.count("histories"), histories, first, figures.text())));
        run(first, histories, figures);
        System.exit(figures.faults().isEmpty() ? 0 : 1);
    }

    static Figures run(long firstSeed, long histories) {
        Figures figures = new Figures();
        run(firstSeed, histories, figures);
        return figures;
    }

    private static void run(long firstSeed, long histories, Figures figures) {
        try (Pipe pipe = new Pipe()) {
            for (long seed = firstSeed; seed < firstSeed + histories; seed++) {
                one(new Simulation(seed, false), pipe, figures);
                if ((seed - firstSeed + 1) % PROGRESS == 0) {
                    System.err.println(seed - firstSeed + 1 + " histories, " + figures.faults().size() + " false claims\n"
                        + figures.text());
                }
            }
        }
    }

    private static void one(Simulation history, Pipe pipe, Figures figures) {
        try {
            history.run();
        } catch (RuntimeException thrown) {
            figures.fault(history.seed, "seed " + history.seed + ": the simulation itself fails: " + thrown);
            return;
        }
        figures.note("histories");
        history.cluster.counts.forEach((what, count) -> figures.happened(what, count));
        String broken = history.cluster.truth.broken();
        if (!broken.isEmpty()) {
            if (history.strained() || history.cluster.truth.isApart() || history.cluster.truth.isMisread()) {
                figures.note("strained: histories whose quorum broke");
            } else if (history.cluster.truth.isForgotten()) {
                figures.note("strained: histories whose quorum broke after quorum-state was deleted");
            } else {
                figures.fault(history.seed, "seed " + history.seed + ": the simulation itself is unsafe: " + broken);
            }
        }
        Map<Copies, List<DirectoryScan>> read = new HashMap<>();
        for (Copies capture : history.captures) {
            try {
                List<DirectoryScan> scans = capture.times.isEmpty() ? read.computeIfAbsent(capture, pipe::read)
                    : capture.times.stream().flatMap(time -> read.get(time).stream()).toList();
                pipe.restore(capture.times);
                List<CaptureHistory> answers = pipe.replay(scans, capture.stopped());
                new Verdict(history, capture, figures).on(answers);
                new MoreEvidence(history, capture, figures, answers.get(0)).check(pipe, scans, read);
            } catch (RuntimeException thrown) {
                figures.fault(history.seed, "seed " + history.seed + ", capture " + history.captures.indexOf(capture) + ": "
                    + thrown);
            }
        }
    }

    /** Runs histories until an unsound rule makes a false claim. Returns the seed, or -1 if there was none. */
    static long caught(Unsound inference, long firstSeed, long histories) {
        for (long seed = firstSeed; seed < firstSeed + histories; seed++) {
            Simulation history = new Simulation(seed, false);
            history.run();
            for (Copies capture : history.captures.stream().filter(c -> !c.patched()).toList()) {
                Judge judge = new Judge(history, capture);
                if (inference.claims(capture).stream().anyMatch(c -> judge.fault(c).isPresent() && judge.excuse(c).isEmpty())) {
                    return seed;
                }
            }
        }
        return -1;
    }

    /** A description of a history, line by line, and the faults found in the answers about it. */
    static String account(long seed) {
        Simulation history = new Simulation(seed, true);
        Figures figures = new Figures();
        try (Pipe pipe = new Pipe()) {
            one(history, pipe, figures);
        }
        StringBuilder text = new StringBuilder();
        history.cluster.account.orElseThrow().forEach(line -> text.append(line).append('\n'));
        text.append("committed: ").append(history.cluster.truth.committed()).append('\n');
        history.cluster.nodes.forEach(node -> text.append(node).append('\n'));
        return text.append(figures.text()).toString();
    }
}
