package kraftaudit.audit.start;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import kraftaudit.audit.quote.Quote;
import kraftaudit.audit.replicas.BrokerCopy;
import kraftaudit.audit.replicas.Replica;
import kraftaudit.reader.node.Disk;

/**
 * Commands for one log directory of a stopped node. They check that it is the directory that was copied, and refuse to run
 * twice. What they replace goes to a new folder in {@code $OLD}.
 */
final class DiskCommands {
    private final BrokerCopy node;
    private final Disk disk;
    private final List<String> checks = new ArrayList<>();
    private final List<String> lines = new ArrayList<>();

    DiskCommands(BrokerCopy node, Disk disk) {
        this.node = node;
        this.disk = disk;
    }

    /** One step for each log directory that some replicas lie in. */
    static Problem.Step[] forEach(BrokerCopy node, List<Replica> replicas, String words, BiConsumer<DiskCommands, Replica> how) {
        Map<Disk, DiskCommands> blocks = new LinkedHashMap<>();
        replicas.forEach(replica -> how.accept(blocks.computeIfAbsent(replica.disk().orElseThrow(),
            disk -> new DiskCommands(node, disk)), replica));
        return blocks.values().stream().map(block -> block.step(words)).toArray(Problem.Step[]::new);
    }

    private static String here(String name) {
        return Quote.shell("./" + name);
    }

    DiskCommands moveOut(String name) {
        lines.add("mv " + here(name) + " " + folderFor(name));
        return this;
    }

    /** The folder may have taken messages since it was copied. */
    DiskCommands moveEmptyOut(String folder) {
        checks.add("[ -z \"$(find " + here(folder) + " -name '*.log' -size +0)\" ] || no "
            + Quote.shell(folder + " is not empty"));
        return moveOut(folder);
    }

    /** Kafka's own error tells people to delete one of two folders, so the other may be the last by now. */
    DiskCommands moveDoubleOut(String folder, Replica kept) {
        path(kept.disk().orElseThrow()).map(other -> other + "/" + kept.folderName())
            .ifPresent(other -> checks.add("[ -d " + Quote.shell(other) + " ] || no " + Quote.shell(other + " is gone")));
        return moveOut(folder);
    }

    /** The log start goes by name, so it may be that of another folder. Kafka deletes what lies below it. */
    DiskCommands checkLogStart(Replica renamed) {
        checks.add("f=log-start-offset-checkpoint; [ ! -e $f ] || P=" + Quote.shell(renamed.partition())
            + " awk '$1 \"-\" $2 == ENVIRON[\"P\"] && $3 > " + renamed.log().start() + " { exit 1 }' $f ||");
        checks.add("  no " + Quote.shell("Kafka would cut " + renamed.partition() + " at its log start")
            + "\": set that to 0 in $f\"");
        return this;
    }

    private Optional<String> path(Disk of) {
        return node.node().path(of).filter(known -> known.startsWith("/"));
    }

    private String folderFor(String name) {
        if (!name.contains("/")) {
            return "\"$keep\"/";
        }
        String folder = "\"$keep\"/" + Quote.shell(name.substring(0, name.lastIndexOf('/')));
        lines.add("mkdir -p " + folder);
        return folder + "/";
    }

    DiskCommands copyOut(String name) {
        lines.add("cp -Rp " + here(name) + " \"$keep\"/");
        return this;
    }

    /** Kafka builds them again. */
    DiskCommands moveIndexesOut(String folder) {
        lines.add("find " + here(folder) + " -name '*index' ! -name '*.txnindex' -exec mv {} " + folderFor(folder + "/")
            + " ';'");
        return this;
    }

    DiskCommands rename(String from, String to) {
        lines.add("[ ! -e " + here(to) + " ] || no " + Quote.shell(to + " exists") + "; mv " + here(from) + " " + here(to));
        return this;
    }

    /** Writes a file that does not exist. It holds only ids, so everybody may read it. */
    DiskCommands write(String name, List<String> content) {
        lines.add("(umask 022; set -C; printf '%s\\n' " + content.stream().map(Quote::shell).collect(Collectors.joining(" "))
            + " >" + here(name) + ")");
        return this;
    }

    /** Nothing but the settings tells whose a directory without meta.properties is. */
    private String identity() {
        if (disk.meta().isEmpty()) {
            return "grep -Eq '^(node|broker).id *= *" + node.id() + "[^0-9]*$' \"${CONFIG:?}\" && grep -qF \"$PWD\" \"$CONFIG\"";
        }
        return disk.id().map(id -> "grep -qF directory.id=" + id + " meta.properties").orElse("grep -Eq '^(node|broker).id="
            + disk.nodeId().orElse(node.id()) + "$' meta.properties && grep -qF "
            + Quote.shell("cluster.id=" + disk.clusterId().orElse("")) + " meta.properties");
    }

    /** @param words a sentence without its full stop */
    Problem.Step step(String words) {
        Optional<String> path = path(disk);
        String body = String.join("\n  ", lines);
        String mark = Integer.toHexString((body + identity() + path + node.metadataEnd()).hashCode());
        return new Problem.Step(words + ". On node " + node.id() + (path.isPresent() ? ":"
            : ", with DATA set to the log directory that was copied as " + disk.label() + ":"), String.join("\n  ",
            ClusterCommands.BEGIN + "; cd " + path.map(Quote::shell).orElse("\"${DATA:?}\""),
            identity() + " || no 'another log directory'",
            "for f in /proc/[0-9]*/fd/*; do [ ! \"$f\" -ef .lock ] || no 'Kafka is running'; done",
            "case ${OLD:?} in /*) ;; *) no 'OLD must be a full path' ;; esac; d=$OLD; while [ -n \"$d\" ]; do",
            "  [ ! \"$d\" -ef . ] && [ ! -e \"$d/meta.properties\" ] || no 'OLD is inside a log directory'; d=${d%/*}; done",
            checks.stream().map(check -> check + "\n  ").collect(Collectors.joining())
                + "keep=$OLD/node" + node.id() + "-" + mark + "; mkdir -p \"$OLD\"; mkdir -m 700 \"$keep\" || no 'done before'",
            body) + "\n)");
    }
}
