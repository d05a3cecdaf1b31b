package kraftaudit.audit.drill;

import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Properties;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Restarts one node of a healthy cluster after each {@link RandomEdit}, and copies the cluster if the node fails. */
public final class EditCampaign {

    private static final int NODE = 3;
    private static final int FAILURES = 10;
    private static final String STARTED = "Kafka Server started";
    private static final Duration PATIENCE = Duration.ofSeconds(35);
    private static final Pattern PRINTED = Pattern.compile("(?m)^\t([a-z0-9.]+) = (?:class )?\\[?(.*?)]?$");

    private final Machines machines;
    private final Path log;

    private EditCampaign(Machines machines) {
        this.machines = machines;
        log = machines.folder(NODE).resolve("logs/server.log");
    }

    /** Takes a folder, the first port, a release, its class path and a seed. An even seed gives three combined nodes. */
    public static void main(String[] args) throws Exception {
        long seed = Long.parseLong(args[4]);
        Path work = Files.createDirectories(Path.of(args[0], args[2] + "-" + seed).toAbsolutePath());
        Installation kafka = Installation.of(args[2], args[3], work.resolve("kafka"));
        boolean dynamic = !args[2].startsWith("3.");
        Machines.Layout layout = seed % 2 == 0 ? new Machines.Layout(List.of(1, 2, 3), List.of(1, 2, 3), dynamic, false, false)
            : new Machines.Layout(List.of(1), List.of(2, 3), dynamic, false, false);
        try (Machines machines = new Machines(kafka, layout, work, Integer.parseInt(args[1]))) {
            EditCampaign campaign = new EditCampaign(machines);
            campaign.begin();
            campaign.run(new Random(seed));
        }
    }

    private void begin() throws Exception {
        machines.install();
        for (int node : machines.layout().nodes()) {
            Files.writeString(machines.config(node), Files.readString(machines.config(node)).replace("=600000", "=20000"));
        }
        machines.start(1);
        machines.start(2);
        // The archive of its classes makes the many starts cheaper.
        requireStart("-XX:ArchiveClassesAtExit=classes.jsa");
    }

    private void run(Random random) throws Exception {
        SortedMap<String, String> ids = properties(machines.data(NODE).resolve("meta.properties"));
        SortedMap<String, String> set = properties(machines.config(NODE));
        SortedMap<String, String> all = new TreeMap<>();
        PRINTED.matcher(Files.readString(log).split("KafkaConfig values:")[1].split("\n\\[")[0]).results()
            .forEach(line -> all.put(line.group(1), line.group(2).replace(", ", ",")));
        // No key comes twice, so that an earlier failure cannot give the answer away.
        Set<String> used = new HashSet<>();
        for (int failures = 0; failures < FAILURES;) {
            RandomEdit edit = RandomEdit.draw(random, ids, set, all);
            if (used.add(edit.key()) && fails(edit, "case" + failures)) {
                failures++;
            }
        }
        System.out.println(FAILURES + " of " + used.size() + " edits made the node fail");
    }

    private boolean fails(RandomEdit edit, String name) throws Exception {
        String options = "-XX:SharedArchiveFile=classes.jsa";
        machines.shutDown(NODE);
        Path file = machines.folder(NODE).resolve(edit.file());
        String before = Files.readString(file);
        Files.writeString(file, edit.applyTo(before));
        boolean fails = !starts(options);
        if (fails) {
            Files.write(Path.of(machines.capture(name) + ".edit"), List.of(edit.key(), edit.value().orElse(""), edit.file()));
        }
        machines.shutDown(NODE);
        Files.writeString(file, before);
        if (fails) {
            requireStart(options);
        }
        return fails;
    }

    private void requireStart(String options) throws Exception {
        if (!starts(options)) {
            throw new IllegalStateException("the node does not start without an edit; see " + log);
        }
    }

    private boolean starts(String options) throws Exception {
        int from = logged().length();
        machines.run(NODE, "KAFKA_OPTS=" + options + " $KAFKA/bin/kafka-server-start.sh -daemon $CONFIG");
        Instant end = Instant.now().plus(PATIENCE);
        while (machines.isRunning(NODE) && Instant.now().isBefore(end)) {
            boolean hasStarted = logged().indexOf(STARTED, from) >= 0;
            Thread.sleep(500);
            if (hasStarted) {
                return machines.isRunning(NODE);
            }
        }
        return false;
    }

    private String logged() throws IOException {
        return Files.exists(log) ? Files.readString(log, StandardCharsets.ISO_8859_1) : "";
    }

    private static SortedMap<String, String> properties(Path file) throws IOException {
        Properties read = new Properties();
        read.load(new StringReader(Files.readString(file)));
        SortedMap<String, String> values = new TreeMap<>();
        read.stringPropertyNames().forEach(key -> values.put(key, read.getProperty(key)));
        return values;
    }
}
