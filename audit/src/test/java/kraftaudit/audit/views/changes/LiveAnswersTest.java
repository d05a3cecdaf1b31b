package kraftaudit.audit.views.changes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kraftaudit.audit.Pipe;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.facts.CaptureLoader;
import kraftaudit.replay.state.ClusterState;
import kraftaudit.replay.state.Entity;
import kraftaudit.replay.state.Kind;
import kraftaudit.replay.state.Partitions;
import kraftaudit.replay.state.Value;
import kraftaudit.written.Samples;
import org.apache.kafka.server.common.MetadataVersion;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** For several moments of an outage, the log gives the same answers as Kafka's own tools gave while the cluster ran. */
class LiveAnswersTest {
    private static final Path SAMPLE = Samples.folder("night-of-trouble");
    private static CaptureInput capture;

    /** When the tools were asked; only NoOps lie between the two high watermarks. */
    record Moment(String number, long before, long after) {
    }

    @BeforeAll
    static void load() throws Exception {
        capture = CaptureLoader.load(List.of(SAMPLE), Pipe.Settings.defaults());
    }

    static List<Moment> moments() throws IOException {
        List<Moment> moments = Files.readAllLines(SAMPLE.resolve("live/moments.csv")).stream().skip(1)
            .map(line -> line.split(","))
            .map(cell -> new Moment(cell[0], Long.parseLong(cell[2]), Long.parseLong(cell[3]))).toList();
        assertTrue(moments.size() > 3);
        return moments;
    }

    private static void assertSaid(Moment moment, String file, Function<List<String>, Stream<String>> said,
        Function<ClusterState, Stream<String>> folded)
        throws IOException {
        TreeSet<String> expected = new TreeSet<>(
            said.apply(Files.readAllLines(SAMPLE.resolve("live").resolve(moment.number()).resolve(file))).toList());
        for (long highWatermark : new long[] {moment.before(), moment.after()}) {
            try (StateAt states = new StateAt(capture, capture.clusters().get(0))) {
                assertEquals(String.join("\n", expected),
                    String.join("\n", new TreeSet<>(folded.apply(states.at(highWatermark).orElseThrow()).toList())));
            }
        }
        assertTrue(!expected.isEmpty() || file.equals("reassignments.txt"), file);
    }

    /** The attributes of an entity that have a value, as {@code name=value}. */
    private static Stream<String> attributes(Entity entity) {
        return IntStream.range(0, entity.size()).filter(i -> entity.value(i).isGiven())
            .mapToObj(i -> entity.attribute(i) + "=" + entity.value(i));
    }

    private static String ids(Entity partition, String attribute) {
        Value value = partition.value(attribute);
        return value instanceof Value.Ids ids && ids.count() > 0 ? value.toString().replace(" ", "") : "";
    }

    @ParameterizedTest
    @MethodSource("moments")
    void topics(Moment moment) throws IOException {
        assertSaid(moment, "topics.txt", lines -> lines.stream().filter(line -> line.startsWith("\t"))
            .map(line -> line.strip().replaceAll("\\s+", " ")),
            state -> state.entities(Kind.PARTITION)
            .map(partition -> ("Topic: " + partition.topic().name() + " Partition: " + partition.partition()
                + " Leader: " + partition.value(Partitions.LEADER) + " Replicas: " + ids(partition, Partitions.REPLICAS)
                + " Isr: " + ids(partition, Partitions.ISR)
                + part(" Adding Replicas: ", ids(partition, Partitions.ADDING_REPLICAS), "")
                + part(" Removing Replicas: ", ids(partition, Partitions.REMOVING_REPLICAS), "")
                + " Elr: " + ids(partition, Partitions.ELIGIBLE_LEADER_REPLICAS) + " LastKnownElr: "
                + ids(partition, Partitions.LAST_KNOWN_ELR))
                .replaceAll("\\s+", " ").strip()));
    }

    /** Kafka's tool asks the brokers themselves for their settings, so those that were down are left out. */
    @ParameterizedTest
    @MethodSource("moments")
    void configs(Moment moment) throws IOException {
        String[] resource = {""};
        assertSaid(moment, "configs.txt", lines -> lines.stream().flatMap(line -> {
            Matcher head = Pattern.compile("(?:Dynamic|Default) configs for (.+) are:").matcher(line);
            if (head.matches()) {
                resource[0] = head.group(1).replace("brokers in the cluster", "broker")
                    .replace("client-metric ", "client-metrics ");
                return Stream.of();
            }
            return resource[0].matches("broker \\d+") || line.isBlank() ? Stream.of()
                : Stream.of(resource[0] + " " + line.strip().replaceAll(" sensitive=.*", ""));
        }), state -> state.entities(Kind.CONFIG).filter(config -> !config.name().matches("broker \\d+"))
            .flatMap(config -> attributes(config).map(setting -> config.name() + " " + setting)));
    }

    @ParameterizedTest
    @MethodSource("moments")
    void usersAndQuotas(Moment moment) throws IOException {
        assertSaid(moment, "users-and-quotas.txt", lines -> lines.stream().flatMap(line -> {
            Matcher said = Pattern.compile("(Quota|SCRAM credential) configs for (.*) are (.*)").matcher(line);
            assertTrue(said.matches(), line);
            String name = Stream.of(said.group(2).split(", "))
                .map(part -> part.replace("the default user-principal", "user <default>")
                .replace("user-principal", "user").replace("'", "")).sorted().reduce((a, b) -> a + ", " + b).orElseThrow();
            return Stream.of(said.group(3).split(", ")).map(value -> name + " " + value);
        }), state -> Stream.concat(state.entities(Kind.QUOTA)
            .flatMap(quota -> attributes(quota).map(value -> quota.name() + " " + value)),
            state.entities(Kind.USER).flatMap(user -> attributes(user).map(value -> "user " + user.name() + " " + value))));
    }

    @ParameterizedTest
    @MethodSource("moments")
    void acls(Moment moment) throws IOException {
        String[] resource = {""};
        assertSaid(moment, "acls.txt", lines -> lines.stream().flatMap(line -> {
            Matcher head = Pattern.compile(".*resourceType=(.*), name=(.*), patternType=(.*)\\).*").matcher(line);
            if (head.matches()) {
                resource[0] = head.group(1).toLowerCase(Locale.ROOT) + " " + head.group(2)
                    + (head.group(3).equals("PREFIXED") ? " (prefixed)" : "");
                return Stream.of();
            }
            Matcher rule = Pattern.compile("\\s+\\(principal=(.*), host=(.*), operation=(.*), permissionType=(.*)\\)")
                .matcher(line);
            return rule.matches() ? Stream.of(resource[0] + " " + rule.group(1) + "=" + rule.group(4) + " " + rule.group(3)
                + " from " + rule.group(2)) : Stream.of();
        }), state -> state.entities(Kind.ACL).flatMap(acl -> attributes(acl).map(rule -> acl.name() + " " + rule)));
    }

    @ParameterizedTest
    @MethodSource("moments")
    void features(Moment moment) throws IOException {
        assertSaid(moment, "features.txt", lines -> lines.stream()
            .map(line -> line.replaceAll("Feature: (\\S+) .*FinalizedVersionLevel: (\\S+).*", "$1 $2"))
            .filter(line -> !line.endsWith(" 0")), state -> state.entities(Kind.FEATURE).map(feature -> feature.name() + " "
                + (feature.name().equals("metadata.version")
                ? MetadataVersion.fromFeatureLevel(Short.parseShort(feature.value("level").toString())).version()
                : feature.value("level").toString())));
    }

    @ParameterizedTest
    @MethodSource("moments")
    void brokers(Moment moment) throws IOException {
        assertSaid(moment, "brokers.txt", lines -> lines.stream().skip(1).map(line -> line.split("\\s+"))
            .map(cell -> cell[0] + " " + cell[3] + " " + cell[4]),
            state -> state.entities(Kind.BROKER).map(broker -> broker.name() + " " + broker.value("rack") + " "
                + (broker.value("fenced").toString().equals("true") ? "fenced" : "unfenced")));
    }

    @ParameterizedTest
    @MethodSource("moments")
    void reassignments(Moment moment) throws IOException {
        assertSaid(moment, "reassignments.txt", lines -> lines.stream().filter(line -> line.contains(": replicas: ")),
            state -> state.entities(Kind.PARTITION).filter(partition -> partition.value(Partitions.ADDING_REPLICAS).isGiven()
                || partition.value(Partitions.REMOVING_REPLICAS).isGiven())
                .map(partition -> partition.name() + ": replicas: " + ids(partition, Partitions.REPLICAS)
                + "." + part(" adding: ", ids(partition, Partitions.ADDING_REPLICAS), ".")
                + part(" removing: ", ids(partition, Partitions.REMOVING_REPLICAS), ".")));
    }

    private static String part(String name, String ids, String end) {
        return ids.isEmpty() ? "" : name + ids + end;
    }
}
