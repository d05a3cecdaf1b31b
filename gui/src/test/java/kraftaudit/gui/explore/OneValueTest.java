package kraftaudit.gui.explore;

import static kraftaudit.audit.verdict.diagnosis.Audits.assertHas;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.answers.ComplianceRequest;
import kraftaudit.audit.cli.Ran;
import kraftaudit.audit.facts.account.PostMortem;
import kraftaudit.audit.screen.AuditedFixtures;
import kraftaudit.written.Captures;
import kraftaudit.written.Sampled;
import kraftaudit.written.Samples;
import kraftaudit.written.Sweep;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.MissingNode;

/** A fact has the same value in every command, in the case folder and in the window, for every capture and sample. */
class OneValueTest {
    static Stream<String> captures() throws IOException {
        List<String> captures = new ArrayList<>();
        Stream.concat(Samples.names().stream(), Captures.names().stream())
            .forEach(name -> captures.add(Captures.folder(name).toString()));
        for (Path folder : List.of(Path.of("../audit/src/test/causes"), Path.of("../audit/src/test/crashes"), Samples.all()
            .resolve("emergencies"))) {
            try (Stream<Path> files = Files.list(folder)) {
                files.map(Path::toString).filter(name -> name.endsWith(".tar.xz")).sorted().forEach(captures::add);
            }
        }
        return Sweep.share(captures.stream(), path -> Path.of(path).getFileName().toString())
            .filter(Sweep.quarter(OneValueTest.class)).filter(path -> path.matches(System.getProperty("capture", ".*")));
    }

    private static JsonNode ask(String command, String capture) throws Exception {
        Ran ran = Ran.onLoaded(command, "--format=json", capture);
        return ran.out().startsWith("{") ? ran.json() : MissingNode.getInstance();
    }

    private static List<JsonNode> all(JsonNode answer, String outer, String inner) {
        return answer.path(outer).valueStream().flatMap(part -> part.path(inner).valueStream()).toList();
    }

    private static List<String> texts(JsonNode list) {
        return list.valueStream().map(JsonNode::asString).toList();
    }

    /** Such a fault, or a break in the history, is no incident of one log. Only these rows name nodes in the last column. */
    private static boolean isUnrecorded(Map<String, String> row) {
        return Set.of("UNRECORDED", "STALLED_VOTER_CHANGE").contains(row.getOrDefault("kind", ""))
            || !row.getOrDefault("unrecorded_nodes", "").isEmpty();
    }

    /** The CSV has the faults by their rank, and the JSON has a list for each kind. */
    private static List<String> column(Path csv, String name, boolean unrecorded) throws IOException {
        try (CSVParser rows = CSVFormat.RFC4180.builder().setHeader().get().parse(Files.newBufferedReader(csv))) {
            return rows.stream().map(CSVRecord::toMap).filter(row -> isUnrecorded(row) == unrecorded).map(row -> row.get(name))
                .toList();
        }
    }

    @Sampled
    @ParameterizedTest
    @MethodSource("captures")
    void allOutputsAgree(String given, @TempDir Path work) throws Exception {
        String capture = given.endsWith(".tar.xz") ? Captures.unpacked(Path.of(given)).toString() : given;
        Path folder = work.resolve("case");
        Ran audited = Ran.onLoaded("audit", "--output", folder.toString(), capture);
        if (!Files.exists(folder)) {
            assertHas(audited.out() + audited.err(), "text logs");
            return;
        }
        JsonNode audit = new ObjectMapper().readTree(folder.resolve("report.json").toFile());
        List<JsonNode> diagnoses = audit.get("diagnoses").valueStream().toList();
        JsonNode faults = ask("incidents", capture);
        List<JsonNode> incidents = all(faults, "clusters", "incidents");
        assertEquals(faults.path("clusters").valueStream()
                .flatMap(cluster -> Stream.of("unrecorded", "breaks", "stalls", "lateCommits", "discarded")
                        .flatMap(list -> cluster.path(list)
                        .valueStream()))
                .map(fault -> fault.get("summary").asString()).sorted().toList(),
            column(folder.resolve("incidents.csv"), "summary", true).stream().sorted().toList());
        JsonNode partitions = ask("partitions", capture);
        JsonNode logs = ask("logs", capture);
        assertSameInCaseFolder(folder, diagnoses, incidents);
        List<Excerpt> window = window(capture);
        assertSameInWindow(window, diagnoses, incidents, logs);
        assertSameLossesInWindow(window, partitions);
        assertSameLosses(diagnoses, incidents, partitions, logs);
        assertSameEndings(diagnoses, incidents, logs);
        for (JsonNode diagnosis : diagnoses) {
            assertSameOutage(diagnosis.get("summary").asString(), incidents);
            assertSameDisk(diagnosis, incidents);
        }
        assertSameStates(diagnoses, logs);
        assertSameFailures(diagnoses, capture);
        if (!logs.isMissingNode()) {
            assertSameDroppedOffsets(audit.get("diagnoses") + " " + incidents + Ran.onLoaded("partitions", capture).flat(), logs);
        }
    }

    private static void assertSameInCaseFolder(Path folder, List<JsonNode> diagnoses,
        List<JsonNode> incidents) throws IOException {
        Map.of("urgency", "urgency", "summary", "summary", "cause_kind", "causeKind")
            .forEach((column, field) -> assertSameColumn(folder.resolve("diagnoses.csv"), column, diagnoses, field));
        Map.of("kind", "kind", "planned", "planned", "from", "from", "until", "until", "summary", "summary", "partitions_offline",
                "partitionsOffline")
            .forEach((column, field) -> assertSameColumn(folder.resolve("incidents.csv"), column, incidents, field));
    }

    private static void assertSameColumn(Path csv, String column, List<JsonNode> entries, String field) {
        assertEquals(entries.stream().map(entry -> entry.get(field).asString("")).toList(),
            assertDoesNotThrow(() -> column(csv, column, false)), column);
    }

    /** What the window prints of each cluster. */
    private static List<Excerpt> window(String path) throws Exception {
        return AuditedFixtures.of(Path.of(path)).stream().flatMap(audit -> audit.report().clusters().stream()
            .map(cluster -> new Explorer(audit.input(), audit.report(), cluster, audit.answers().triage(),
            ComplianceRequest.DEFAULT)))
            .map(explorer -> explorer.excerpt(Scope.ALL, Optional.empty())).toList();
    }

    private static void assertSameInWindow(List<Excerpt> window, List<JsonNode> diagnoses, List<JsonNode> incidents,
        JsonNode logs) {
        assertEquals(diagnoses.stream().map(diagnosis -> fields(diagnosis, "urgency", "causeKind", "summary"))
            .collect(Collectors.toSet()),
            window.stream().flatMap(view -> view.explorer().diagnoses().stream())
                .map(shown -> values(shown.urgency(), shown.causeKind().name(), shown.summary())).collect(Collectors.toSet()));
        assertEquals(incidents.stream().filter(incident -> !incident.get("planned").asBoolean())
            .map(incident -> fields(incident, "kind", "fromOffset", "partitionsOffline", "summary")).collect(Collectors.toSet()),
            window.stream().flatMap(view -> view.explorer().analysis().unplanned().stream().map(shown -> values(shown.type(),
                shown.from().offset(), shown.offline().partitions(), PostMortem.summary(shown, view.explorer().analysis()))))
                .collect(Collectors.toSet()));
        Set<List<String>> events = all(logs, "nodes", "events").stream().map(event -> fields(event, "line", "count", "summary"))
            .collect(Collectors.toSet());
        window.stream().flatMap(view -> view.logs().stream()).map(LogEntry::row).forEach(
            row -> assertTrue(events.contains(values(row.line().number(), row.count(), row.summary())), row::toString));
    }

    /** No partition in the window has lost fewer messages than {@code partitions} counts on one of its replicas. */
    private static void assertSameLossesInWindow(List<Excerpt> window, JsonNode partitions) {
        Map<String, Long> shown = window.stream().flatMap(view -> view.partitions(Story.NONE, Span.ALL).stream())
            .collect(Collectors.toMap(PartitionEntry::name, PartitionEntry::messagesAtLeast, Math::max));
        for (JsonNode replica : all(partitions, "clusters", "replicas")) {
            assertTrue(replica.get("lostAtLeast").asLong() <= shown.getOrDefault(replica.get("partition").asString(), 0L),
                replica::toString);
        }
    }

    private static List<String> fields(JsonNode entry, String... names) {
        return Stream.of(names).map(name -> entry.get(name).asString()).toList();
    }

    private static List<String> values(Object... values) {
        return Stream.of(values).map(Object::toString).toList();
    }

    private static void assertSameLosses(List<JsonNode> diagnoses, List<JsonNode> incidents, JsonNode partitions, JsonNode logs) {
        List<JsonNode> grave = diagnoses.stream()
            .filter(diagnosis -> List.of("ACT_NOW", "LOST").contains(diagnosis.get("urgency").asString())).toList();
        List<String> named = grave.stream().flatMap(diagnosis -> texts(diagnosis.get("partitions")).stream()).toList();
        for (JsonNode replica : all(partitions, "clusters", "replicas")) {
            assertTrue(replica.get("lostAtLeast").asLong() == 0 || named.contains(replica.get("partition").asString()),
                replica::toString);
        }
        partitions.path("diagnoses").forEach(diagnosis -> assertTrue(diagnoses.contains(diagnosis), diagnosis::toString));
        boolean logged = logs.path("trouble").valueStream().anyMatch(trouble -> trouble.get("kind").asString()
            .equals("TRUNCATED"));
        if (logged && grave.stream().anyMatch(diagnosis -> diagnosis.get("urgency").asString().equals("LOST"))) {
            incidents.forEach(incident -> assertFalse(incident.get("messages").asString("").contains("no longer tell"),
                incident::toString));
        }
    }

    /** An incident cites only what {@code logs} shows at the same line and time, and a kill is neither planned nor a shutdown. */
    private static void assertSameEndings(List<JsonNode> diagnoses, List<JsonNode> incidents, JsonNode logs) {
        List<JsonNode> events = all(logs, "nodes", "events");
        for (JsonNode incident : incidents) {
            for (JsonNode cause : incident.get("causes")) {
                List<JsonNode> same = events.stream().filter(event -> event.get("file").equals(cause.get("file")))
                    .filter(event -> event.get("timestamp").equals(cause.get("timestamp"))).toList();
                assertFalse(same.isEmpty(), cause::toString);
                assertFalse(incident.get("planned").asBoolean()
                    && same.stream().anyMatch(event -> event.get("ending").asString().equals("VANISHED")), incident::toString);
            }
        }
        diagnoses.stream().filter(diagnosis -> diagnosis.get("causeKind").asString().equals("KILLED"))
            .flatMap(diagnosis -> diagnosis.get("causeNodes").valueStream())
            .forEach(node -> assertTrue(hasProcessWithoutEnding(logs, node), "node " + node + " was not killed"));
    }

    private static boolean hasProcessWithoutEnding(JsonNode logs, JsonNode node) {
        List<JsonNode> events = logs.get("nodes").valueStream().filter(log -> log.get("node").equals(node))
            .flatMap(log -> log.get("events").valueStream()).filter(event -> event.get("kind").asString().startsWith("PROCESS_"))
            .toList();
        return events.isEmpty() || events.get(events.size() - 1).get("ending").isNull()
            || events.stream().anyMatch(event -> event.get("ending").asString().equals("VANISHED"));
    }

    /** A kill, a freeze or a cut that a diagnosis dates has the same time in {@code incidents}, or lies within its bounds. */
    private static void assertSameFailures(List<JsonNode> diagnoses, String capture) throws Exception {
        Pattern dated = Pattern.compile("At (\\S+ \\S+), \\w+ \\d+ (?:was killed|froze|was cut off)"
            + "|(?:(?:was|were) killed|froze(?: for [^,.]+)?|was cut off) at (\\S+ \\S+Z)");
        List<String> times = diagnoses.stream()
            .flatMap(one -> dated.matcher(one.get("summary").asString() + " " + one.get("cause").asString()).results())
            .map(found -> Objects.requireNonNullElse(found.group(1), found.group(2))).toList();
        if (!times.isEmpty()) {
            String incidents = Ran.onLoaded("incidents", capture).flat();
            List<JsonNode> starts = ask("incidents", capture).path("clusters").valueStream()
                .flatMap(cluster -> cluster.at("/account/nodes").valueStream()).map(fault -> fault.get("from")).toList();
            times.stream().filter(time -> starts.stream().noneMatch(from -> holds(from, time)))
                .forEach(time -> assertHas(incidents, time));
        }
    }

    /** A printed time stands for a whole second. */
    private static boolean holds(JsonNode bounds, String printed) {
        Instant second = Instant.parse(printed.replace(' ', 'T'));
        return bounds.hasNonNull("earliest") && bounds.hasNonNull("latest")
            && Instant.parse(bounds.get("earliest").asString()).isBefore(second.plusSeconds(1))
            && !Instant.parse(bounds.get("latest").asString()).isBefore(second);
    }

    /** A broker that came back with another disk is part of an incident, and of no planned work. */
    private static void assertSameDisk(JsonNode diagnosis, List<JsonNode> incidents) {
        Matcher disk = Pattern.compile("came back with [a-z ]+disk").matcher(diagnosis.get("summary").asString());
        if (disk.find()) {
            assertTrue(incidents.stream().filter(incident -> !incident.get("planned").asBoolean())
                .anyMatch(incident -> incident.get("summary").asString().contains(disk.group())), diagnosis::toString);
        }
    }

    /** What a diagnosis says that a text log still reports also lasts for {@code logs}, with the same times and counts. */
    private static void assertSameStates(List<JsonNode> diagnoses, JsonNode logs) {
        for (JsonNode diagnosis : diagnoses) {
            String summary = diagnosis.get("summary").asString();
            if (summary.contains(" keeps reporting a problem: ") || summary.contains(" has an unresolved problem: ")) {
                String told = summary + " " + diagnosis.get("cause").asString();
                // Only the audit knows whether to call the node a broker or a controller.
                assertTrue(logs.get("trouble").valueStream().filter(trouble -> trouble.get("lasts").asBoolean())
                    .map(trouble -> trouble.get("summary").asString().replaceFirst("^Node", ""))
                    .anyMatch(sentences -> Stream.of(sentences.split("(?<=\\.) ")).allMatch(told::contains)), told);
            }
        }
    }

    /** Every range of offsets that an answer takes from the text logs is that of a truncation which {@code logs} lists. */
    private static void assertSameDroppedOffsets(String answers, JsonNode logs) {
        List<String> truncations = all(logs, "nodes", "events").stream()
            .filter(event -> event.get("kind").asString().equals("TRUNCATED_BELOW_HIGH_WATERMARK"))
            .map(event -> event.get("summary").asString()).toList();
        Pattern.compile("(?:The dropped messages are |were lost: |committed messages: )(\\S+) offsets (\\d+) to (\\d+)")
            .matcher(answers).results()
            .forEach(range -> assertTrue(truncations.stream().map(summary -> List.of(summary.split("[ ,]+")))
                .anyMatch(words -> words.containsAll(List.of(range.group(1), range.group(2),
                    Long.toString(Long.parseLong(range.group(3)) + 1)))), () -> range.group() + " in " + truncations));
    }

    /** The number of offline partitions in a diagnosis is that of an incident. */
    private static void assertSameOutage(String summary, List<JsonNode> incidents) {
        Matcher outage = Pattern.compile("(\\d+) partitions? (?:was|were) offline").matcher(summary);
        if (outage.find()) {
            assertTrue(incidents.stream().anyMatch(incident -> incident.get("partitionsOffline").asString()
                .equals(outage.group(1))),
                summary);
        }
    }
}
