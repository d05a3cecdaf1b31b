package kraftaudit.audit.recover;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.quote.Quote;

/**
 * A block of commands to paste into sh, bash or zsh, with the checks that blocks share. It runs in a subshell that ends at the
 * first failure, and needs nothing from other blocks. It has no comments, because an interactive zsh would run them.
 */
final class Block {
    /** Prints the ids of the processes that were started with {@code $CONFIG}. */
    static final String PIDS = """
        pids() { ps axww -o pid= -o args= | C=" kafka.Kafka $CONFIG " awk 'index($0 " ", ENVIRON["C"]) { print $1 }'; }""";
    /** Finds a node however it was started, on Linux. */
    static final String UNLOCKED = """
        [ ! -d /proc/self ] || for f in /proc/[0-9]*/fd/*; do [ ! "$f" -ef "$DATA/.lock" ] || no "Kafka runs on $DATA"; done""";
    /** The epoch that the node knows. */
    static final String EPOCH = """
        f=$DATA/__cluster_metadata-0/quorum-state; epoch=0
        [ ! -e "$f" ] || epoch=$(sed -En 's/.*"leaderEpoch": *([0-9]+).*/\\1/p' "$f")""";
    private static final int LONGEST_NAME = 40;

    private final RecoveryPlan plan;
    private final List<String> lines = new ArrayList<>();

    /** Begins a block that sets {@code $id} to the node of {@code $CONFIG}. */
    Block(RecoveryPlan plan) {
        this.plan = plan;
        add("""
            value() { tr -d '\\\\ \\t\\r' <"$2" | sed -En "s/^$1[=:]//p" | tail -n 1; }
            id=$(value '(node|broker).id' "$CONFIG"); [ -n "$id" ] || no "$CONFIG has no node.id\"""");
    }

    /** Adds lines. Each value becomes one quoted word at a {@code %s}. */
    Block add(String text, Object... values) {
        lines.addAll((values.length == 0 ? text : String.format(Locale.ROOT, text,
            Stream.of(values).map(value -> Quote.shell(value.toString())).toArray())).lines().toList());
        return this;
    }

    Block onlyOn(List<Integer> nodes) {
        return add("case $id in " + pattern(nodes) + ") ;; *) no \"this is not for node $id\" ;; esac");
    }

    Block notOn(List<Integer> nodes) {
        return add("case $id in " + pattern(nodes) + ") no \"this is not for node $id\" ;; esac");
    }

    private static String pattern(List<Integer> nodes) {
        return nodes.stream().distinct().sorted().map(String::valueOf).collect(Collectors.joining("|"));
    }

    /** The cluster id as {@code value} reads it from meta.properties. */
    String clusterId() {
        return Quote.property(plan.clusterId()).replaceAll("[\\\\ ]", "");
    }

    /** Checks that {@code $DATA} belongs to this node and this cluster. */
    Block ownDirectory() {
        return add("""
            meta=$DATA/meta.properties; [ "$(value cluster.id "$meta")/$(value '(node|broker).id' "$meta")" = %s/"$id" ] ||
              no "$DATA is not a log directory of node $id of this cluster\"""", clusterId());
    }

    /** Checks that {@code $DATA} is new, and that the node will use it. */
    Block emptyDirectory() {
        return add("""
            grep -qF -e "${DATA%/}" "$CONFIG" || no "$CONFIG does not name $DATA"
            [ ! -e "$DATA" ] || [ -z "$(ls -A "$DATA/" 2>&1 | grep -vx lost+found)" ] || no "$DATA is not empty\"""");
    }

    Block stopped() {
        return add(PIDS).add("[ -z \"$(pids)\" ] || no \"node $id is running\"").add(UNLOCKED);
    }

    /** Sets {@code $keep} to the folder for what this recovery replaces on this node. Nodes can share {@code $OLD}. */
    Block keep() {
        if (lines.stream().anyMatch(line -> line.startsWith("keep="))) {
            return this;
        }
        String cluster = plan.clusterId().replaceAll("[^A-Za-z0-9_-]", "_");
        return add("keep=$OLD/node$id-%s-%s", cluster.substring(0, Math.min(LONGEST_NAME, cluster.length())),
            plan.addition().epoch());
    }

    /** Kafka refuses to start with a foreign folder in a log directory, and deletes one in a partition's folder with it. */
    Block oldIsOutside() {
        return add("""
            d=$OLD/; while [ "$d" != "${d%/*}" ]; do d=${d%/*}
              [ "$d" != "${DATA%/}" ] && [ ! -e "$d/meta.properties" ] || no "$OLD is inside a log directory"; done""");
    }

    /** The block. It first checks that every variable that it uses has a value. */
    String text() {
        String body = String.join("\n  ", lines);
        return "( set -eu; no() { echo \"STOPPED: $*\" >&2; exit 1; }; :"
            + Stream.of("KAFKA", "CONFIG", "DATA", "RECOVERED", "OLD").filter(name -> body.contains("$" + name))
                .map(name -> " \"${" + name + ":?}\"").collect(Collectors.joining()) + "\n  " + body + "\n)";
    }
}
