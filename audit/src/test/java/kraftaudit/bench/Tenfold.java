package kraftaudit.bench;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryType;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.concurrent.atomic.LongAdder;
import java.util.regex.Pattern;
import kraftaudit.KraftAudit;
import kraftaudit.audit.answers.Moment;
import kraftaudit.audit.cli.CommandLineTool;
import kraftaudit.audit.cli.Ran;
import kraftaudit.audit.cli.Terminal;
import kraftaudit.reader.archive.TemporaryFolder;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.access.AccessQuery;
import kraftaudit.replay.access.Authorizer;
import kraftaudit.written.WrittenLog;

/**
 * Runs every command and every method of the library on a capture, and on one with ten times the text logs, nodes or events.
 * Everything runs in this process, so that Java's start does not hide any growth.
 */
public final class Tenfold {
    private static final double LIMIT = 15;
    /** Below these, the figures of the small capture are mostly noise. */
    private static final double FEWEST_SECONDS = 0.1;
    private static final double FEWEST_MIB = 8;
    private static final int MEMORY_SAMPLES = 20;
    private static final Set<String> WITHOUT_CAPTURE = Set.of("gui", "explain", "rules", "schema", "completion", "man");

    private Tenfold() {
    }

    /** Something that a user asks about a capture. */
    public interface Question {
        /** @param scratch an empty folder */
        void ask(Path capture, Path scratch) throws Exception;
    }

    private interface Generator {
        Path capture(int count) throws IOException;
    }

    private record Input(String name, int count, Generator generator) {
    }

    /** The processor time, and the most memory that was in use after a full collection. */
    private record Cost(double seconds, double mib) {
    }

    private interface Method {
        Object call(KraftAudit audit, CaptureHistory cluster) throws IOException;
    }

    /**
     * Prints a row for each input and question, and returns whether all of them keep the limit.
     *
     * @param only   finds the rows to measure, such as {@code nodes, audit}
     * @param others further questions, by their names
     */
    public static boolean run(Path folder, Pattern only, Map<String, Question> others) throws Exception {
        Map<String, Question> questions = commands();
        methods().forEach((name, method) -> questions.put(name + "()", (capture, scratch) -> {
            try (KraftAudit audit = KraftAudit.read(capture)) {
                method.call(audit, audit.clusters().get(0));
            }
        }));
        questions.putAll(others);
        System.out.println("| input, question | seconds | times as long | MiB | times as much |\n|---|---|---|---|---|");
        boolean holds = true;
        for (Input input : inputs(new Captures(folder))) {
            for (String name : questions.keySet()) {
                String row = input.name() + ", " + name;
                boolean isWanted = only.matcher(row).find() && (!name.equals("logs") || input.name().equals("text logs"));
                holds &= !isWanted || compare(row, input, questions.get(name));
            }
        }
        return holds;
    }

    private static List<Input> inputs(Captures captures) {
        List<Input> inputs = new ArrayList<>(List.of(new Input("text logs", 2000, captures::textLogs),
            new Input("nodes", 100, captures::nodes)));
        for (Repeated kind : Repeated.values()) {
            inputs.add(new Input(kind.toString(), 2000, count -> captures.events(kind, count)));
        }
        return inputs;
    }

    private static boolean compare(String row, Input input, Question question) throws Exception {
        Path small = input.generator().capture(input.count());
        Path large = input.generator().capture(10 * input.count());
        // The first run loads and compiles the classes.
        ask(question, small);
        Cost few = costOf(question, small);
        Cost many = costOf(question, large);
        double longer = many.seconds() / Math.max(FEWEST_SECONDS, few.seconds());
        double more = many.mib() / Math.max(FEWEST_MIB, few.mib());
        System.out.printf(Locale.ROOT, "| %s | %.1f | %.1f | %.0f | %.1f |%n", row, many.seconds(), longer, many.mib(), more);
        return longer <= LIMIT && more <= LIMIT;
    }

    /** The memory has a run of its own, because the collections would count as processor time. */
    private static Cost costOf(Question question, Path capture) throws Exception {
        long usedBefore = usedAfterCollection();
        Duration before = processorTime();
        ask(question, capture);
        long millis = processorTime().minus(before).toMillis();
        LongAccumulator most = new LongAccumulator(Math::max, usedBefore);
        ScheduledExecutorService sampler = Executors.newSingleThreadScheduledExecutor();
        try {
            sampler.scheduleWithFixedDelay(() -> most.accumulate(usedAfterCollection()), 0, 1 + millis / MEMORY_SAMPLES,
                TimeUnit.MILLISECONDS);
            ask(question, capture);
        } finally {
            sampler.shutdown();
            sampler.awaitTermination(1, TimeUnit.MINUTES);
        }
        return new Cost(millis / 1000.0, most.get() - usedBefore >> 20);
    }

    private static void ask(Question question, Path capture) throws Exception {
        try (TemporaryFolder scratch = TemporaryFolder.ofOwner(capture.getParent(), "scratch")) {
            question.ask(capture, scratch.path());
        }
    }

    private static long usedAfterCollection() {
        System.gc();
        return ManagementFactory.getMemoryPoolMXBeans().stream().filter(pool -> pool.getType() == MemoryType.HEAP)
            .mapToLong(pool -> pool.getCollectionUsage().getUsed()).sum();
    }

    private static Duration processorTime() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow();
    }

    /** A new command is measured with a capture as its only argument, unless it is named here. */
    private static Map<String, Question> commands() {
        Map<String, Question> questions = new LinkedHashMap<>();
        for (String name : Ran.commands()) {
            if (!WITHOUT_CAPTURE.contains(name)) {
                questions.put(name, (capture, scratch) -> command(name, capture.toString(), scratch.resolve("out").toString()));
            }
        }
        return questions;
    }

    private static void command(String name, String capture, String output) {
        switch (name) {
            case "recover" -> execute(name, "--voters", "1", "--plan", capture);
            case "redact" -> execute(name, "--output", output, capture);
            // An archive is written by a shell, whose processor time would not count.
            case "collect" -> execute(name, "--into", output, capture + "/node1");
            case "verify" -> {
                execute("audit", "--output", output, capture);
                execute(name, output, capture);
            }
            default -> execute(name, capture);
        }
    }

    private static void execute(String... arguments) {
        StringWriter errors = new StringWriter();
        int code = CommandLineTool.run(arguments, OutputStream.nullOutputStream(), new PrintWriter(errors), Terminal.NONE);
        if (code > 1) {
            throw new IllegalStateException(List.of(arguments) + " ended with " + code + ": " + errors);
        }
    }

    private static Map<String, Method> methods() {
        Moment end = new Moment.End();
        Map<String, Method> methods = new LinkedHashMap<>();
        methods.put("committedVoters", KraftAudit::committedVoters);
        methods.put("clusterIdCheck", KraftAudit::clusterIdCheck);
        methods.put("quorum", KraftAudit::quorum);
        methods.put("quorumAt", (audit, cluster) -> audit.quorumAt(cluster, Instant.ofEpochMilli(WrittenLog.START + 10_000)));
        methods.put("voterChanges", KraftAudit::voterChanges);
        methods.put("check", (audit, cluster) -> audit.check());
        methods.put("triage", (audit, cluster) -> audit.triage());
        methods.put("answers", (audit, cluster) -> audit.answers().headline());
        methods.put("incidents", KraftAudit::incidents);
        methods.put("coverage", KraftAudit::coverage);
        methods.put("state", (audit, cluster) -> audit.state(cluster, end));
        methods.put("changes", (audit, cluster) -> {
            LongAdder changes = new LongAdder();
            audit.changes(cluster, new Moment.Offset(0), end, change -> changes.increment());
            return changes;
        });
        methods.put("access", (audit, cluster) -> audit.access(cluster, AccessQuery.ALL, Authorizer.UNKNOWN, end));
        methods.put("disk", KraftAudit::disk);
        methods.put("textLogs", (audit, cluster) -> audit.textLogs());
        return methods;
    }
}
