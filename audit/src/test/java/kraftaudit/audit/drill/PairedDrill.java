package kraftaudit.audit.drill;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import kraftaudit.audit.drill.Machines.Layout;

/**
 * Crashes a real cluster that has a stale broker, and starts it twice from the same disks: plainly, and with the plan.
 * {@code samples/harness/crash-drill --paired} runs it.
 */
final class PairedDrill {
    private final Machines machines;
    private final Clients clients;
    private final Random random;
    private final TrimmedTopics topics;
    private final List<String> report = new ArrayList<>();

    private PairedDrill(Machines machines, Clients clients, Random random) {
        this.machines = machines;
        this.clients = clients;
        this.random = random;
        topics = new TrimmedTopics(machines, clients);
    }

    static boolean play(Installation kafka, Path work, int port, int seed) {
        Random random = new Random(new SplittableRandom(seed).nextLong());
        List<Integer> brokers = List.of(1, 2, 3);
        Layout layout = new Layout(brokers, brokers, random.nextBoolean() && !kafka.isBefore39(), random.nextInt(4) == 0, false);
        List<String> wrong = new ArrayList<>();
        try (Machines machines = new Machines(kafka, layout, work, port);
            Clients clients = new Clients(machines.bootstrap(), brokers)) {
            PairedDrill drill = new PairedDrill(machines, clients, random);
            try {
                drill.crash(seed);
                wrong.addAll(drill.startTwice(seed % 3 == 0));
            } catch (Exception | AssertionError failure) {
                wrong.add(failure.toString());
            }
            System.out.printf("%s %s seed %d%s: %s%n", wrong.isEmpty() ? "passed" : "FAILED", kafka.version(), seed,
                layout.unclean() ? ", unclean" : "", String.join("; ", drill.report));
        }
        wrong.forEach(fault -> System.out.println("    " + fault + " (see " + work + ")"));
        return wrong.isEmpty();
    }

    /** Of three seeds in a row, one only kills the processes, and two also lose writes. */
    private void crash(int seed) throws Exception {
        List<Integer> nodes = machines.layout().nodes();
        machines.install();
        for (int node : nodes) {
            Properties settings = machines.settings(node);
            settings.putAll(TrimmedTopics.BROKER_SETTINGS);
            machines.write(node, settings);
            machines.start(node);
        }
        clients.awaitInSync();
        topics.create();
        topics.write(20 + random.nextInt(20));
        int stale = nodes.get(random.nextInt(nodes.size()));
        machines.shutDown(stale);
        List<Integer> others = nodes.stream().filter(node -> node != stale).toList();
        topics.trim(others);
        topics.write(12 + random.nextInt(8));
        machines.kill(nodes);
        report.add("stale " + stale + ", " + List.of("kill", "cut tails", "short segments").get(seed % 3));
        for (int node : others) {
            // The cleaner writes this file only after a pass, so this is what a crash during its first one leaves.
            Files.writeString(machines.data(node).resolve("cleaner-offset-checkpoint"), "");
            if (seed % 3 > 0) {
                new LostWrites(machines.data(node), new Random(random.nextLong()))
                    .inPartitions(seed % 3 == 1 ? LostWrites.Kind.CUT_TAILS : LostWrites.Kind.SHORT_SEGMENTS);
            }
        }
    }

    private List<String> startTwice(boolean onlyKilled) throws Exception {
        Path before = machines.capture("before");
        Set<String> plain = startAndRead();
        for (int node : machines.layout().nodes()) {
            machines.undoLastStart(node, before);
        }
        Operator operator = new Operator(machines, clients, random, before, Scenario.Mishap.NONE);
        operator.nameStoppedNodes();
        report.add("plan " + String.join(" ", operator.followPlan()));
        Set<String> planned = startAndRead();
        Set<String> saved = Segments.messages(machines.old());
        List<String> wrong = new ArrayList<>(MetadataJudge.faults(machines.folder(1).getParent(), machines.layout().nodes()));
        report.add(topics.wanted().size() + " acknowledged, " + plain.size() + " read without the plan, " + planned.size()
            + " with it");
        if (onlyKilled && !planned.containsAll(topics.wanted().keySet())) {
            wrong.add("no write was lost, and yet acknowledged messages have left their topics");
        }
        Map<String, List<String>> missing = plain.stream().filter(message -> !planned.contains(message))
            .collect(Collectors.groupingBy(topics.wanted()::get, TreeMap::new, Collectors.toList()));
        for (Map.Entry<String, List<String>> lost : missing.entrySet()) {
            String partition = lost.getKey();
            if (!anyHasAll(before, partition) && operator.wasOfferedChoice(partition) && saved.containsAll(lost.getValue())) {
                report.add(lost.getValue().size() + " of " + partition + " named and saved");
            } else {
                wrong.add(lost.getValue().size() + " messages of " + partition + " are only read without the plan");
            }
        }
        return wrong;
    }

    private Set<String> startAndRead() throws Exception {
        for (int node : machines.layout().nodes()) {
            machines.start(node);
        }
        clients.awaitInSync();
        topics.writeEndMarks();
        Set<String> read = clients.readable(TrimmedTopics.PARTITIONS);
        machines.kill(machines.layout().nodes());
        read.retainAll(topics.wanted().keySet());
        return read;
    }

    /** Whether one replica had every wanted message that was on a disk. */
    private boolean anyHasAll(Path capture, String partition) throws IOException {
        List<Set<String>> replicas = new ArrayList<>();
        for (int node : machines.layout().nodes()) {
            Set<String> held = Segments.messages(capture.resolve("node" + node + "/data/" + partition));
            held.retainAll(topics.wanted().keySet());
            replicas.add(held);
        }
        return replicas.stream().anyMatch(own -> replicas.stream().allMatch(own::containsAll));
    }
}
