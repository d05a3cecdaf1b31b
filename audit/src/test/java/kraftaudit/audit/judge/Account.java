package kraftaudit.audit.judge;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import kraftaudit.audit.cli.Ran;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The facts in {@code incidents --format json}, read as any other program would read them, so that the judge shares no type with
 * the model. A state that the judge does not know is an error, and not a fact that passes unchecked.
 */
record Account(List<NodeFact> nodes, List<LinkFact> links, List<QuorumFact> quorum, List<PartitionFact> partitions,
    List<LossFact> losses, List<Incident> incidents) {

    private static final JsonMapper JSON = JsonMapper.builder().disable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
        .withConfigOverride(List.class, list -> list.setNullHandling(JsonSetter.Value.forValueNulls(Nulls.AS_EMPTY)))
        .withConfigOverride(Set.class, set -> set.setNullHandling(JsonSetter.Value.forValueNulls(Nulls.AS_EMPTY))).build();

    enum NodeState { STOPPED, DEAD, FROZEN, CUT_OFF, SLOW, SLOW_DISK, DIRECTORY_FAILED }

    enum QuorumState { NO_COMMITS, LATE_COMMITS, NONE_TO_SPARE }

    enum PartitionState { NO_LEADER, LEADER_DOWN, WAITS, REFUSES }

    record NodeFact(int node, Set<NodeState> states, List<Integer> peers, When from, When until) implements Lasting {}

    record LinkFact(List<Integer> nodes, When from, When until) implements Lasting {}

    record QuorumFact(QuorumState state, When from, When until) implements Lasting {}

    record PartitionFact(List<String> partitions, PartitionState state, boolean certain, When from, When until)
        implements Lasting {}

    record LossFact(String partition, String kind, boolean certain, Long firstOffset, Long lastOffset, Long count,
        Integer leader, When written) {}

    record Incident(int number, When from, When until, Cause cause, List<Cause> factors) implements Lasting {}

    record Cause(String kind, List<Integer> nodes, Set<NodeState> states) {}

    static Account of(Path capture) throws Exception {
        Ran ran = Ran.run("incidents", "--format", "json", capture.toString());
        if (ran.code() != 0 || ran.json().path("clusters").size() != 1) {
            throw new IllegalStateException("incidents found no single cluster in " + capture + ": " + ran.err());
        }
        JsonNode account = ran.json().path("clusters").get(0).path("account");
        return parse(account.isObject() ? account.toString() : "{}");
    }

    static Account parse(String json) {
        ObjectNode account = (ObjectNode) JSON.readTree(json);
        ArrayNode losses = JSON.createArrayNode();
        // One row can name several partitions, and none for the metadata log.
        account.path("losses").forEach(loss -> loss.path("partitions")
            .forEach(name -> losses.add(((ObjectNode) loss).deepCopy().set("partition", name))));
        return JSON.treeToValue(account.set("losses", losses), Account.class);
    }

    List<PartitionFact> about(String partition) {
        return partitions.stream().filter(fact -> fact.partitions().contains(partition)).toList();
    }
}
