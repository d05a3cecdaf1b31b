package kraftaudit.audit.drill;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import kraftaudit.audit.drill.Machines.Layout;
import kraftaudit.audit.drill.Scenario.Mishap;
import kraftaudit.audit.screen.CampaignScreens;
import org.apache.commons.csv.CSVFormat;

/**
 * Breaks a real cluster while producers write, follows the product's plan, and lets a judge that knows only the clients decide.
 * {@code samples/harness/crash-drill} runs it.
 */
public final class Drill {

    private static final Duration OPEN_TRANSACTIONS_END = Duration.ofSeconds(25);

    private final Machines machines;
    private final Clients clients;
    private final Random random;
    private final Faults faults;
    private final List<String> report = new ArrayList<>();

    private Drill(Machines machines, Clients clients, Random random) {
        this.machines = machines;
        this.clients = clients;
        this.random = random;
        faults = new Faults(machines, clients, random);
    }

    /** Takes the release, its class path, a folder, the first port, the mode (follow, ignore or paired), and the seeds. */
    public static void main(String[] args) throws Exception {
        Path folder = Path.of(args[2]).toAbsolutePath();
        Installation kafka = Installation.of(args[0], args[1], folder.resolve("kafka-" + args[0] + "-" + args[3]));
        boolean passed = true;
        for (String seed : List.of(args).subList(5, args.length)) {
            Path work = Files.createTempDirectory(folder, args[0] + "-" + args[4] + "-" + seed + "-");
            int port = Integer.parseInt(args[3]);
            passed &= args[4].equals("paired") ? PairedDrill.play(kafka, work, port, Integer.parseInt(seed))
                : play(kafka, work, port, args[4].equals("follow"), Integer.parseInt(seed));
        }
        System.exit(CampaignScreens.exitCode(passed ? 0 : 1));
    }

    private static boolean play(Installation kafka, Path work, int port, boolean follow, int seed) throws Exception {
        Random random = new Random(new SplittableRandom(seed).nextLong());
        Scenario scenario = Scenario.of(seed);
        Layout layout = scenario.layout(seed, kafka, random);
        Instant begun = Instant.now();
        List<String> wrong = new ArrayList<>();
        String told;
        try (Machines machines = new Machines(kafka, layout, work, port);
            Clients clients = new Clients(machines.bootstrap(), layout.brokers())) {
            Drill drill = new Drill(machines, clients, random);
            try {
                wrong.addAll(drill.run(scenario, follow));
            } catch (Exception | AssertionError failure) {
                wrong.add(failure.toString());
            }
            machines.kill(layout.nodes());
            try {
                wrong.addAll(MetadataJudge.faults(machines.folder(1).getParent(), layout.nodes()));
            } catch (NoSuchFileException neverRecovered) {
                wrong.add(neverRecovered.toString());
            }
            told = String.join(", ", drill.faults.story()) + "; " + String.join("; ", drill.report);
        }
        System.out.printf("%s %s seed %d, %s %s, %d s: %s%n", wrong.isEmpty() ? "passed" : "FAILED", kafka.version(), seed,
            "voters " + layout.controllers() + " brokers " + layout.brokers(), (layout.dynamic() ? "dynamic" : "static")
                + (layout.unclean() ? " unclean" : "") + (layout.twoDisks() ? " two disks" : ""),
            Duration.between(begun, Instant.now()).toSeconds(), told);
        wrong.forEach(fault -> System.out.println("    " + fault + " (see " + work + ")"));
        return wrong.isEmpty();
    }

    private List<String> run(Scenario scenario, boolean follow) throws Exception {
        begin();
        if (Operator.HAS_COLLECTORS) {
            Operator.runCollectors(machines);
        }
        faults.strike(scenario.disaster());
        Operator operator = new Operator(machines, clients, random, machines.capture("before"), scenario.mishap());
        if (follow) {
            report.add("plan " + String.join(" ", operator.followPlan()));
        }
        if (follow && scenario.mishap() == Mishap.SECOND_CRASH) {
            operator = crashAgain(operator);
        }
        Path before = operator.capture();
        operator.start(machines.layout().nodes());
        clients.awaitInSync();
        Set<String> fresh = clients.writeAnew();
        Judge judge = new Judge(clients.acknowledged(), Segments.messages(before), Segments.messages(machines.old()),
            clients.readable());
        report.add(judge.acknowledged().size() + " acknowledged, " + judge.destroyed()
            + " of those on a disk unreadable, losses in "
            + judge.losing().size() + " partitions");
        List<String> wrong = new ArrayList<>(follow ? judge.ofPlan(operator.diagnoses()) : List.of());
        if (!judge.readable().containsAll(fresh)) {
            wrong.add("new messages were acknowledged and dropped");
        }
        if (!clients.areCommitted(fresh, OPEN_TRANSACTIONS_END)) {
            report.add("a transaction hangs");
            operator.endHangingTransactions();
            if (!clients.areCommitted(fresh, OPEN_TRANSACTIONS_END)) {
                report.add("find-hanging misses it");
                operator.endOpenTransactions();
            }
            if (!clients.areCommitted(fresh, OPEN_TRANSACTIONS_END)) {
                wrong.add("new messages do not reach a consumer with read_committed");
            }
        }
        clients.awaitInSync();
        machines.kill(machines.layout().nodes());
        Path after = machines.capture("after");
        wrong.addAll(judge.ofAfterwards(Operator.ask("audit", before.toString(), after.toString()).get("diagnoses")));
        wrong.addAll(judge.ofReplicas(after));
        wrong.addAll(processes(after));
        return wrong;
    }

    /** The followers lose what they have just fetched. The old plan has to refuse, and a new one to work. */
    private Operator crashAgain(Operator first) throws Exception {
        first.start(machines.layout().nodes());
        clients.awaitInSync();
        if (!clients.areCommitted(clients.writeAnew(), OPEN_TRANSACTIONS_END)) {
            first.endHangingTransactions();
        }
        faults.powerLoss(machines.layout().nodes());
        if (!first.refusesOldPlan()) {
            throw new IllegalStateException("the old plan still runs after the second crash");
        }
        Operator second = new Operator(machines, clients, random, machines.capture("second"), Mishap.NONE);
        report.add("second plan " + String.join(" ", second.followPlan()));
        return second;
    }

    private void begin() throws Exception {
        machines.install();
        for (int node : machines.layout().nodes()) {
            machines.start(node);
        }
        clients.awaitInSync();
        for (String topic : List.of(Clients.ORDERS, Clients.CLICKS, Clients.SCRATCH)) {
            clients.create(topic);
        }
        clients.beginWriting();
    }

    /** The text logs have to tell every start, stop and kill. Only the next start shows that a process has vanished. */
    private List<String> processes(Path capture) throws IOException {
        List<String> wrong = new ArrayList<>();
        for (int node : machines.layout().nodes()) {
            String csv = Operator.product(Stream.of("logs", "--format=csv", capture.resolve("node" + node + "/logs").toString()));
            List<String> told = CSVFormat.RFC4180.builder().setHeader().get().parse(new StringReader(csv)).stream()
                .filter(row -> row.get("kind").startsWith("PROCESS_"))
                .map(row -> row.get("kind").equals("PROCESS_START") ? "start" : row.get("ending")).toList();
            List<String> real = machines.endings(node).stream().flatMap(ending -> Stream.of("start", ending))
                .limit(2L * machines.starts(node) - 1).toList();
            if (!told.equals(real)) {
                wrong.add("the text log of node " + node + " is told as " + told + ", but it was " + real);
            }
        }
        return wrong;
    }
}
