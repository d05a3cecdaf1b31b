package kraftaudit.audit.start;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.quote.Quote;
import kraftaudit.replay.state.Entity;

/** Commands for Kafka's own tools. Each checks first that the cluster is as the capture shows it. */
final class ClusterCommands {
    static final String BEGIN = "( set -eu; no() { echo \"STOPPED: $*\" >&2; exit 1; }";
    private static final String TOOL = """
        k() { tool=$1 option=$2; shift 2; [ -z "${CLIENT:-}" ] || set -- "$@" "$option" "$CLIENT"
          "${KAFKA:?}/bin/kafka-$tool.sh" "$@" --bootstrap-server "${BROKER:?}"; }""";
    private static final String DESCRIBE = """
        describe() { now=$(k topics --command-config --describe --topic="$1")
          case $now in *"TopicId: $2"*) ;; *) no "$1 is another topic here" ;; esac; }""";
    private static final String ASSIGN = """
        assign() { f=$(mktemp)
          printf '{"version":1,"partitions":[{"topic":"%s","partition":%s,"replicas":[%s]}]}' "$1" "$3" "$4" >>"$f"
          k reassign-partitions --command-config --execute --additional --reassignment-json-file "$f"; }""";
    /** A running broker that is taken off the replicas deletes its folder; one that is down keeps it. */
    private static final String ELECT = """
        elect() { describe "$@"
          row=$(echo "$now" | tr '\\t' ' ' | grep -F " $1 Partition: $3 Leader: none") || { echo "$1-$3 has a leader"; return; }
          up=$(k broker-api-versions --command-config); runs() { case $up in *"(id: $1 "*) ;; *) return 1 ;; esac; }
          runs "${4%%,*}" || no "broker ${4%%,*} is not running"
          for b in $(echo "${row#*Replicas: }" | sed 's/ .*//; s/,/ /g'); do
            case ,$4, in *,"$b",*) ;; *) ! runs "$b" || no "broker $b is running, and would delete its $1-$3" ;; esac; done
          assign "$@"; k leader-election --admin.config --election-type unclean --topic="$1" --partition "$3"; }""";

    private ClusterCommands() {
    }

    private static String block(List<String> functions, Stream<String> calls) {
        return Stream.of(Stream.of(BEGIN, TOOL), functions.stream(), calls).flatMap(parts -> parts).flatMap(String::lines)
            .collect(Collectors.joining("\n  ", "", "\n)"));
    }

    private static String topic(Entity topic) {
        return Quote.shell(topic.topic().name()) + " " + topic.id().orElseThrow();
    }

    private static String replicas(Entity partition, Stream<Integer> brokers) {
        return topic(partition) + " " + partition.partition() + " "
            + brokers.map(String::valueOf).collect(Collectors.joining(","));
    }

    /** An unclean election takes the first running replica, and the tool refuses a list with a broker that is down. */
    static String elect(Map<Entity, List<Integer>> orders) {
        return block(List.of(DESCRIBE, ASSIGN, ELECT), orders.entrySet().stream()
            .map(order -> "elect " + replicas(order.getKey(), order.getValue().stream())));
    }

    /** Gives partitions the replicas that they have in the capture. */
    static String assignAgain(Collection<Entity> partitions) {
        return block(List.of(DESCRIBE, ASSIGN, "again() { describe \"$@\"; assign \"$@\"; }"), partitions.stream()
            .map(partition -> "again " + replicas(partition, partition.partitionState().replicas().stream().boxed())));
    }

    static String set(List<Entity> topics, String setting) {
        return block(List.of(DESCRIBE), topics.stream().map(topic -> "describe " + topic(topic)
            + "; k configs --command-config --alter --topic=" + Quote.shell(topic.name()) + " --add-config " + setting));
    }

    static String unregister(String clusterId, int broker) {
        return block(List.of(), Stream.of("k cluster --config cluster-id | grep -qF -e " + Quote.shell(clusterId)
            + " || no 'another cluster'", "topics=$(k topics --command-config --describe)",
            "case $(echo \"$topics\" | grep -Ec 'Replicas: ([0-9]+,)*" + broker
                + "[^0-9]') in 0) ;; *) no 'it has replicas' ;; esac",
            "k cluster --config unregister --id " + broker));
    }
}
