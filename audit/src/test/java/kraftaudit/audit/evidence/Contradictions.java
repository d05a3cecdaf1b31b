package kraftaudit.audit.evidence;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Finds what a reduced capture claims, although the whole capture contradicts it. */
final class Contradictions {
    private static final Set<String> DEFINITE = Set.of("COMMITTED", "LOST", "ABORTED");
    private static final Set<String> WITH_WITNESSES = Set.of("one-history", "changes-completed");
    /** The rules that a node id has one copy, that an epoch has one leader, and that an offset has one committed record. */
    private static final Set<String> OF_SECOND_MACHINE = Set.of("R04", "E02", "R01");
    private static final Set<String> OF_LOSSES = Set.of("ACT_NOW", "LOST", "UNCERTAIN");
    private static final String STATIC_LIST = "controller.quorum.voters";

    private final TypedAnswers whole;
    private final JsonNode wholeLogs;
    private final TypedAnswers part;
    private final Reduction reduction;
    private final List<String> found = new ArrayList<>();

    private Contradictions(TypedAnswers whole, JsonNode wholeLogs, TypedAnswers part, Reduction reduction) {
        this.whole = whole;
        this.wholeLogs = wholeLogs;
        this.part = part;
        this.reduction = reduction;
    }

    /** @param wholeLogs the JSON of {@code logs} for the whole capture */
    static List<String> of(TypedAnswers whole, JsonNode wholeLogs, TypedAnswers part, Reduction reduction) {
        Contradictions all = new Contradictions(whole, wholeLogs, part, reduction);
        all.passes();
        all.outcomes();
        part.quorums().forEach(all::quorum);
        all.commits();
        new CauseContradictions(whole, wholeLogs, reduction).in(part).forEach(all.found::add);
        all.losses();
        all.droppedLosses();
        return all.found;
    }

    private void passes() {
        for (JsonNode cluster : part.check().path("clusters")) {
            whole.check().path("clusters").valueStream().filter(other -> same(cluster, other, "clusterId", "capture"))
                .filter(other -> includes(cluster, other) && is(cluster, "verdict", "PASS") && !hasFaultWithoutWitness(cluster))
                .flatMap(other -> other.path("controls").valueStream())
                .filter(control -> WITH_WITNESSES.contains(control.path("control").asString()))
                .filter(control -> is(control, "result", "FAIL") || is(control, "result", "INCOMPLETE"))
                // Only its own settings show that a node has another list of static voters, or an unreadable one.
                .filter(control -> reduction.keepsCopies() || !control.path("details").asString().contains(STATIC_LIST))
                .forEach(control -> found.add("PASS, but " + control.path("result").asString() + " " + control.path("details")));
        }
    }

    /**
     * A period may begin with the first record after a wipe or a lost change, and end before a restore. And a machine that led a
     * second log beside a working majority, or had another's id, leaves no trace on the other nodes. So there is no moment at
     * which to ask for a witness.
     */
    private boolean hasFaultWithoutWitness(JsonNode period) {
        List<JsonNode> lost = whole.changes().path("changes").valueStream().filter(change -> is(change, "outcome", "LOST"))
            .toList();
        boolean wasLostBefore = !lost.isEmpty() && whole.ofIncidents("breaks").findAny().isEmpty() && lost.stream()
            .allMatch(change -> change.hasNonNull("timestamp") && time(change, "timestamp").isBefore(time(period, "from")));
        return isSecondMachineGone() || wasLostBefore || whole.ofIncidents("breaks")
            .anyMatch(event -> is(event, "kind", "SPLIT") || is(event, "kind", "CLONE") || event.hasNonNull("time")
                && (!time(event, "time").isAfter(time(period, "from")) || time(event, "time").isAfter(time(period, "until"))));
    }

    private boolean isSecondMachineGone() {
        return !reduction.keepsCopies() && diagnoses(whole).anyMatch(
            one -> one.path("rules").valueStream().anyMatch(rule -> OF_SECOND_MACHINE.contains(rule.asString()))
                || one.path("summary").asString().startsWith("Two machines have acted as"));
    }

    private static boolean includes(JsonNode period, JsonNode other) {
        return Stream.of(period, other).allMatch(one -> one.hasNonNull("from") && one.hasNonNull("until"))
            && !time(period, "from").isAfter(time(other, "from")) && !time(period, "until").isBefore(time(other, "until"));
    }

    private void outcomes() {
        part.changes().path("changes").valueStream().filter(change -> DEFINITE.contains(change.path("outcome").asString()))
            .forEach(change -> {
                List<String> outcomes = whole.changes().path("changes").valueStream()
                    .filter(other -> same(change, other, "clusterId", "offset", "change", "voterId"))
                    .map(other -> other.path("outcome").asString()).toList();
                boolean wasInDoubt = outcomes.contains("UNDECIDED") && isSecondMachineGone();
                if (!outcomes.isEmpty() && !wasInDoubt && !outcomes.contains(change.path("outcome").asString())) {
                    found.add("change " + change.path("outcome") + " at " + change.path("offset") + ", but " + outcomes);
                }
            });
    }

    /** The present of fewer copies can be an earlier one. */
    private void quorum(String question, JsonNode answer) {
        JsonNode full = whole.quorums().get(question);
        if (full == null || !reduction.keepsCopies() && (question.startsWith(TypedAnswers.PRESENT)
            || answer.hasNonNull("asOf"))) {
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
        if (reduction.keepsCopies()) {
            part.committed().stream().filter(record -> !whole.committed().contains(record)).sorted().limit(1)
                .forEach(record -> found.add("committed " + record));
        }
    }

    private void losses() {
        diagnoses(part).filter(one -> is(one, "urgency", "LOST") || is(one, "urgency", "DOWN"))
            .filter(claim -> diagnoses(whole).noneMatch(other -> agree(claim, other)))
            // A controller that was formatted for another cluster was wiped, even if no line names the new id.
            .filter(claim -> !claim.path("rules").toString().equals("[\"R03\"]") || !whole.hadOtherLog(wholeLogs))
            .filter(claim -> !isOfStoppedNodes(claim))
            // Without the real node, its twin is taken for it.
            .filter(claim -> !isSecondMachineGone() || !is(claim, "causeKind", "SETTING"))
            .forEach(claim -> found.add(claim.path("urgency").asString() + " " + claim.path("summary")));
        part.ofIncidents("breaks").filter(event -> event.path("certain").asBoolean())
            .filter(_ -> !whole.hadOtherLog(wholeLogs))
            .forEach(event -> found.add("break " + event.path("summary")));
    }

    /**
     * The writes that a replaced leader lost must stay in the report, at least as a possible loss. Only after an orderly change
     * of leader is that left to the account, because every rolling restart without text logs could have cost some.
     */
    private void droppedLosses() {
        Set<String> missing = partitions(diagnoses(whole).filter(one -> is(one, "urgency", "LOST")));
        missing.retainAll(partitions(whole.losses().filter(loss -> is(loss, "kind", "UNREPLICATED"))));
        missing.removeAll(partitions(part.losses().filter(loss -> is(loss, "kind", "HANDED_OVER"))));
        missing.removeAll(partitions(diagnoses(part).filter(one -> OF_LOSSES.contains(one.path("urgency").asString()))));
        if (reduction.keepsCopies() && !missing.isEmpty()) {
            found.add("no word of the messages that " + missing + " lost");
        }
    }

    private static Set<String> partitions(Stream<JsonNode> objects) {
        return objects.flatMap(one -> one.path("partitions").valueStream()).map(JsonNode::asString)
            .collect(Collectors.toCollection(TreeSet::new));
    }

    /** The whole capture has no diagnosis for an orderly stop at the end. It confirms a claim that only says "down". */
    private boolean isOfStoppedNodes(JsonNode claim) {
        return is(claim, "urgency", "DOWN") && is(claim, "causeKind", "NOT_SHOWN") && !claim.path("nodes").isEmpty()
            && claim.path("nodes").valueStream().allMatch(id -> wholeLogs.path("nodes").valueStream()
                .anyMatch(node -> node.path("node").equals(id) && endsWithStop(node)));
    }

    private static boolean endsWithStop(JsonNode node) {
        return node.path("events").valueStream().filter(event -> event.path("kind").asString().startsWith("PROCESS_"))
            .reduce((_, later) -> later).filter(last -> is(last, "ending", "STOPPED")).isPresent();
    }

    /** A loss stays one after it was made good, and a node that may be down does not contradict one that is. */
    private static boolean agree(JsonNode claim, JsonNode other) {
        boolean isSameNode = claim.path("nodes").valueStream().anyMatch(node -> other.path("nodes").valueStream()
            .anyMatch(node::equals));
        return same(claim, other, "urgency") || is(other, "urgency", "ACT_NOW")
            || (is(claim, "urgency", "LOST") ? same(claim, other, "rules") : isSameNode && !is(other, "urgency", "OVER"));
    }

    private static Stream<JsonNode> diagnoses(TypedAnswers answers) {
        return answers.audit().path("diagnoses").valueStream();
    }

    private static boolean same(JsonNode one, JsonNode other, String... fields) {
        return Stream.of(fields).allMatch(field -> one.path(field).equals(other.path(field)));
    }

    static boolean is(JsonNode object, String field, String value) {
        return object.path(field).asString().equals(value);
    }

    static Instant time(JsonNode object, String field) {
        return Instant.parse(object.path(field).asString());
    }
}
