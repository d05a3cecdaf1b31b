package kraftaudit.audit.evidence;

import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.cli.Ran;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * What the commands answer for a capture, as a program would read it.
 *
 * @param quorums   the answers of {@code voters} and {@code describe} about the main branch, by the question and the cluster
 * @param committed the cluster, offset and epoch of each record that {@code state} calls committed
 */
record TypedAnswers(JsonNode check, JsonNode audit, JsonNode incidents, JsonNode changes, Map<String, JsonNode> quorums,
    Set<String> committed) {
    static final String PRESENT = "describe";

    /** @param times those to ask about */
    static TypedAnswers of(Path capture, List<Instant> times) throws Exception {
        Map<String, JsonNode> quorums = new LinkedHashMap<>();
        for (JsonNode cluster : json(capture, PRESENT).path("clusters")) {
            cluster.path("answers").valueStream().filter(answer -> answer.path("main").asBoolean())
                .forEach(answer -> quorums.put(PRESENT + " " + cluster.path("clusterId").asString(), answer.path("quorum")));
        }
        for (Instant time : times) {
            JsonNode voters = json(capture, "voters", "--at", time.toString());
            if (voters.path("quorum").size() == 1) {
                quorums.put("voters --at " + time + " " + voters.at("/clusters/0/clusterId").asString(), voters.at("/quorum/0"));
            }
        }
        Set<String> committed = run(capture, "state", "--format", "csv").csv().stream()
            .filter(row -> row.get("committed").equals("true"))
            .map(row -> row.get("cluster_id") + " " + row.get("offset") + " " + row.get("epoch")).collect(Collectors.toSet());
        return new TypedAnswers(json(capture, "check"), json(capture, "audit"), json(capture, "incidents"),
            json(capture, "voters", "--changes"), quorums, committed);
    }

    /** Only the text says so if no diagnosis does. */
    static boolean endsWithoutLeader(Path capture) {
        return run(capture, "audit").flat().contains(" Quorum without a leader");
    }

    static JsonNode json(Path capture, String... command) throws Exception {
        Ran ran = run(capture, Stream.concat(Stream.of(command), Stream.of("--format", "json")).toArray(String[]::new));
        return ran.out().isBlank() ? MissingNode.getInstance() : ran.json();
    }

    private static Ran run(Path capture, String... command) {
        List<String> arguments = new ArrayList<>(List.of(command));
        arguments.add(capture.toString());
        Ran ran = Ran.onLoaded(arguments.toArray(String[]::new));
        if (ran.code() == 70) {
            throw new AssertionError(arguments + " crashed: " + ran.err());
        }
        return ran;
    }

    /**
     * A log with another cluster id is a cluster of its own, as long as a line names that id.
     *
     * @param logs the JSON of {@code logs} for the same capture
     */
    boolean hadOtherLog(JsonNode logs) {
        return ofIncidents("breaks").findAny().isPresent() || logs.path("nodes").valueStream()
            .filter(node -> node.hasNonNull("clusterId")).map(node -> node.path("clusterId")).distinct().count() > 1;
    }

    Stream<JsonNode> losses() {
        return incidents.path("clusters").valueStream().flatMap(cluster -> cluster.at("/account/losses").valueStream());
    }

    /** The members of a list that each cluster has in the JSON of {@code incidents}. */
    Stream<JsonNode> ofIncidents(String list) {
        return incidents.path("clusters").valueStream().flatMap(cluster -> cluster.path(list).valueStream());
    }
}
