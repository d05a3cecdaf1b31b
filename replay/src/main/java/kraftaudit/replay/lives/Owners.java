package kraftaudit.replay.lives;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.reader.text.Entry;
import kraftaudit.reader.text.Writer;
import kraftaudit.replay.cluster.Field;

/**
 * Finds the node and the cluster of runs that do not name them, such as a start that failed early or the log of the authorizer.
 * A run takes them from its neighbours, but only if those are all of one node.
 */
final class Owners {
    /** Other files in the same folder can be those of Connect or of a client. */
    private static final Pattern OF_SERVER = Pattern.compile("(?i)server|controller|sta[tg]e-change|log-cleaner"
        + "|kafka-(authorizer|request)|kafkaServer(-gc)?|gc");
    private static final Pattern ROTATION = Pattern.compile("\\.(log|out|txt|json).*");

    private Owners() {
    }

    /** The neighbours of a run: the same container or program, in the same files. */
    private record Scope(String files, String host, String name) {
        Scope(String files, Writer writer) {
            this(files, writer.host(), writer.name());
        }
    }

    static void assign(List<Run> runs) {
        List<Run> ofProcesses = runs.stream().filter(run -> run.origin != Entry.Origin.SYSTEM && !run.ambiguous).toList();
        ofProcesses.stream().collect(Collectors.groupingBy(run -> new Scope(run.line.file(), run.writer))).values()
            .forEach(Owners::adoptMistakenStarts);
        inherit(ofProcesses, run -> new Scope(run.line.file(), run.writer), false);
        inherit(ofProcesses, run -> new Scope(folder(run) + family(run), run.writer), false);
        inherit(ofProcesses, run -> new Scope(folder(run), run.writer), true);
        for (Run run : runs) {
            if (run.origin == Entry.Origin.SYSTEM && run.has(Life.OOM_KILLED)) {
                assignKill(run, ofProcesses);
            }
        }
    }

    /** A KRaft node that is started with the settings for ZooKeeper fails under another id, and is still that node. */
    private static void adoptMistakenStarts(List<Run> ofFile) {
        if (ofFile.stream().noneMatch(run -> run.failedWithZooKeeper)) {
            return;
        }
        List<Run> started = ofFile.stream().filter(run -> run.node != Context.NO_NODE)
            .filter(run -> Stream.of(Life.CONTROLLER_STARTS, Life.BROKER_STARTS, Life.RELEASE).anyMatch(run::has)).toList();
        boolean isOneNode = started.stream().map(run -> run.node).distinct().count() == 1;
        if (isOneNode && started.stream().anyMatch(run -> run.has(Life.IDENTITY))) {
            ofFile.forEach(run -> run.node = started.get(0).node);
        }
    }

    private static void inherit(List<Run> runs, Function<Run, Scope> scope, boolean acrossFiles) {
        for (List<Run> neighbours : runs.stream().collect(Collectors.groupingBy(scope)).values()) {
            Set<Integer> nodes = neighbours.stream().map(run -> run.node).filter(node -> node != Context.NO_NODE)
                .collect(Collectors.toSet());
            Map<Integer, List<Run>> byNode = new LinkedHashMap<>();
            for (Run run : neighbours) {
                if (run.node == Context.NO_NODE && nodes.size() == 1 && (!acrossFiles || isOfNode(run))) {
                    run.node = nodes.iterator().next();
                }
                if (run.node != Context.NO_NODE) {
                    byNode.computeIfAbsent(run.node, node -> new ArrayList<>()).add(run);
                }
            }
            byNode.values().forEach(Owners::inheritCluster);
        }
    }

    private static boolean isOfNode(Run run) {
        return run.hasStart || run.origin == Entry.Origin.GC || isOfServer(run);
    }

    /** A node stays in its cluster until a line names another one. Files such as state-change.log go on across that line. */
    private static void inheritCluster(List<Run> ofNode) {
        ofNode.sort(Comparator.comparingLong(run -> run.first.written()));
        String cluster = ofNode.stream().filter(run -> run.cluster != null).map(run -> run.cluster).findFirst().orElse(null);
        List<Run> heirs = new ArrayList<>();
        for (Run run : ofNode) {
            if (run.cluster == null) {
                run.cluster = cluster;
                run.inheritsCluster = cluster != null;
            } else if (!run.cluster.equals(cluster)) {
                heirs.stream().filter(heir -> heir.last.written() >= run.first.written()).forEach(heir -> heir.endAt(run));
                heirs.clear();
                cluster = run.cluster;
            }
            if (run.inheritsCluster && !run.hasStart) {
                heirs.add(run);
            }
        }
    }

    /** The kernel names a process id, and only a journal shows which node had it. */
    private static void assignKill(Run kill, List<Run> runs) {
        Burst line = kill.bursts.get(0);
        String pid = line.field(Field.PID);
        runs.stream().filter(run -> run.writer.pid() > 0 && Long.toString(run.writer.pid()).equals(pid))
            .filter(run -> run.writer.host().equals(kill.writer.host()) && run.line.file().equals(kill.line.file()))
            .filter(run -> run.node != Context.NO_NODE && run.line.number() < kill.line.number())
            .reduce((earlier, later) -> later).ifPresent(victim -> {
                kill.node = victim.node;
                kill.cluster = victim.cluster;
                line.notBefore(victim.last);
            });
    }

    /** Whether its file has one of the names that Kafka's server gives to its logs. */
    static boolean isOfServer(Run run) {
        return OF_SERVER.matcher(family(run)).matches();
    }

    static String folder(Run run) {
        return run.line.file().substring(0, run.line.file().lastIndexOf('/') + 1);
    }

    /** The name of its file without the ending and what rotation adds. */
    static String family(Run run) {
        return ROTATION.matcher(run.line.file().substring(folder(run).length())).replaceFirst("");
    }
}
