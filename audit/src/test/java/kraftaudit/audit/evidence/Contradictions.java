package kraftaudit.audit.evidence;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Finds what a reduced capture claims, although the whole capture contradicts it. */
final class Contradictions {
    private static final Set<String> DEFINITE = Set.of("COMMITTED", "LOST", "ABORTED");
    private static final Set<String> WITH_WITNESSES = Set.of("one-history", "changes-completed");
    /** The causes that a process's own end shows, by the kind of that end. */
    private static final Map<String, String> CAUSE_OF_END = Map.of("STOPPED", "STOPPED", "SHUTDOWN_UNFINISHED", "STOPPED",
        "VANISHED", "KILLED");

    private final TypedAnswers whole;
    private final JsonNode wholeLogs;
    private final TypedAnswers part;
    private final boolean hasAllCopies;
    private final List<String> found = new ArrayList<>();

    private Contradictions(TypedAnswers whole, JsonNode wholeLogs, TypedAnswers part, boolean hasAllCopies) {
        this.whole = whole;
        this.wholeLogs = wholeLogs;
        this.part = part;
        this.hasAllCopies = hasAllCopies;
    }

    /**
     * @param wholeLogs    the JSON of {@code logs} for the whole capture
     * @param hasAllCopies whether only text logs were reduced. Otherwise, the log can end earlier, and a damaged copy can be gone
     */
    static List<String> of(TypedAnswers whole, JsonNode wholeLogs, TypedAnswers part, boolean hasAllCopies) {
        Contradictions all = new Contradictions(whole, wholeLogs, part, hasAllCopies);
        all.passes();
        all.outcomes();
        part.quorums().forEach(all::quorum);
        all.commits();
        all.causes();
        all.losses();
        all.routine();
        return all.found;
    }

    private void passes() {
        for (JsonNode cluster : part.check().path("clusters")) {
            whole.check().path("clusters").valueStream().filter(other -> same(cluster, other, "clusterId", "capture"))
                .filter(other -> includes(cluster, other) && is(cluster, "verdict", "PASS") && !hasFaultWithoutWitness(cluster))
                .flatMap(other -> other.path("controls").valueStream())
                .filter(control -> WITH_WITNESSES.contains(control.path("control").asText()))
                .filter(control -> is(control, "result", "FAIL") || is(control, "result", "INCOMPLETE"))
                .forEach(control -> found.add("PASS, but " + control.path("result").asText() + " " + control.path("details")));
        }
    }

    /**
     * A period may begin with the first record after a wipe, and end before a restore. And a controller that led a second log
     * beside a working majority leaves no trace on the other nodes, so there is no moment at which to ask for a witness.
     */
    private boolean hasFaultWithoutWitness(JsonNode period) {
        return whole.ofIncidents("breaks").anyMatch(event -> is(event, "kind", "SPLIT") || is(event, "kind", "CLONE")
            || event.hasNonNull("time") && (!time(event, "time").isAfter(time(period, "from"))
                || time(event, "time").isAfter(time(period, "until"))));
    }

    private static boolean includes(JsonNode period, JsonNode other) {
        return Stream.of(period, other).allMatch(one -> one.hasNonNull("from") && one.hasNonNull("until"))
            && !time(period, "from").isAfter(time(other, "from")) && !time(period, "until").isBefore(time(other, "until"));
    }

    private void outcomes() {
        part.changes().path("changes").valueStream().filter(change -> DEFINITE.contains(change.path("outcome").asText()))
            .forEach(change -> {
                List<String> outcomes = whole.changes().path("changes").valueStream()
                    .filter(other -> same(change, other, "clusterId", "offset", "change", "voterId"))
                    .map(other -> other.path("outcome").asText()).toList();
                if (!outcomes.isEmpty() && !outcomes.contains(change.path("outcome").asText())) {
                    found.add("change " + change.path("outcome") + " at " + change.path("offset") + ", but " + outcomes);
                }
            });
    }

    /** The present of fewer copies can be an earlier one. */
    private void quorum(String question, JsonNode answer) {
        JsonNode full = whole.quorums().get(question);
        if (full == null || !hasAllCopies && (question.startsWith(TypedAnswers.PRESENT) || answer.hasNonNull("asOf"))) {
            return;
        }
        long atLeast = answer.path("highWatermarkAtLeast").asLong(0);
        long atMost = answer.path("highWatermarkAtMost").asLong(Long.MAX_VALUE);
        if (atLeast > full.path("highWatermarkAtMost").asLong(Long.MAX_VALUE)
            || atMost < full.path("highWatermarkAtLeast").asLong(0)) {
            found.add("range " + range(answer) + ", but " + range(full) + " for " + question);
        }
        if (answer.hasNonNull("committedIds") && full.hasNonNull("committedIds") && !same(answer, full, "committedIds")) {
            found.add("voters " + answer.path("committedIds") + ", but " + full.path("committedIds") + " for " + question);
        }
    }

    private static String range(JsonNode quorum) {
        return quorum.path("highWatermarkAtLeast") + " to " + quorum.path("highWatermarkAtMost");
    }

    private void commits() {
        if (hasAllCopies) {
            part.committed().stream().filter(record -> !whole.committed().contains(record)).sorted().limit(1)
                .forEach(record -> found.add("committed " + record));
        }
    }

    private void causes() {
        Set<String> known = causesIn(whole);
        for (JsonNode node : wholeLogs.path("nodes")) {
            node.path("events").valueStream().map(event -> CAUSE_OF_END.get(event.path("ending").asText()))
                .forEach(cause -> known.add(cause + " " + node.path("node")));
        }
        // A node that took part in a wipe or a split had another disk.
        causesIn(part).stream().filter(cause -> !known.contains(cause) && !(hadOtherLog() && cause.startsWith("DISK_REPLACED")))
            .forEach(cause -> found.add("cause " + cause + ", but " + causesIn(whole)));
    }

    /** A power loss is a kill that also lost data, so a kill is the wider answer. */
    private static Set<String> causesIn(TypedAnswers answers) {
        Set<String> causes = new TreeSet<>();
        Stream.concat(answers.audit().path("diagnoses").valueStream(), answers.ofIncidents("unrecorded"))
            .filter(fault -> !is(fault, "causeKind", "NOT_SHOWN")).forEach(fault -> fault.path("causeNodes").forEach(node -> {
                causes.add(fault.path("causeKind").asText() + " " + node);
                if (is(fault, "causeKind", "POWER_LOSS")) {
                    causes.add("KILLED " + node);
                }
            }));
        return causes;
    }

    private void losses() {
        for (String urgency : List.of("LOST", "DOWN")) {
            Optional<JsonNode> claim = diagnoses(part).filter(one -> is(one, "urgency", urgency)).findFirst();
            boolean isShown = diagnoses(whole).anyMatch(one -> is(one, "urgency", urgency) || is(one, "urgency", "ACT_NOW"));
            claim.filter(_ -> !isShown).ifPresent(one -> found.add(urgency + " " + one.path("summary")));
        }
        part.ofIncidents("breaks").filter(event -> event.path("certain").asBoolean())
            .filter(_ -> !hadOtherLog())
            .forEach(event -> found.add("break " + event.path("summary")));
    }

    /** A log with another cluster id is a cluster of its own, as long as a line names that id. */
    private boolean hadOtherLog() {
        return whole.ofIncidents("breaks").findAny().isPresent() || wholeLogs.path("nodes").valueStream()
            .filter(node -> node.hasNonNull("clusterId")).map(node -> node.path("clusterId")).distinct().count() > 1;
    }

    private static Stream<JsonNode> diagnoses(TypedAnswers answers) {
        return answers.audit().path("diagnoses").valueStream();
    }

    /** A restart without any effect counts as routine, but no line may make a fault look planned. */
    private void routine() {
        part.ofIncidents("incidents")
            .filter(incident -> incident.path("planned").asBoolean() && !incident.path("causes").isEmpty())
            .forEach(planned -> whole.ofIncidents("incidents")
                .filter(other -> same(planned, other, "fromOffset") && !other.path("planned").asBoolean())
                .forEach(other -> found.add("planned " + planned.path("summary") + ", but " + other.path("summary"))));
    }

    private static boolean same(JsonNode one, JsonNode other, String... fields) {
        return Stream.of(fields).allMatch(field -> one.path(field).equals(other.path(field)));
    }

    private static boolean is(JsonNode object, String field, String value) {
        return object.path(field).asText().equals(value);
    }

    static Instant time(JsonNode object, String field) {
        return Instant.parse(object.path(field).asText());
    }
}
