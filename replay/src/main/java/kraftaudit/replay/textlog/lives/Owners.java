package kraftaudit.replay.textlog.lives;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.reader.collect.Months;
import kraftaudit.reader.text.Entry;
import kraftaudit.reader.text.Writer;
import kraftaudit.replay.textlog.Field;
import kraftaudit.replay.textlog.RaftState;

/**
 * Finds the node and the cluster of runs that do not name them, such as a start that failed early or the log of the authorizer.
 * A run takes them from its neighbours, but only if those are all of one node, or else from the folder that it is in.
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

    /** One node's log: what it wrote to Kafka's files in one folder, or to one other file and its rotations. */
    private record Timeline(int node, Scope scope) {
        static Timeline of(Run run) {
            return new Timeline(run.node, new Scope(place(run), run.writer));
        }
    }

    /** The runs of each node's log in the order of time, whichever clusters they are of. */
    static Collection<List<Run>> timelines(List<Run> runs) {
        return inOrder(runs, Timeline::of);
    }

    private static Collection<List<Run>> inOrder(List<Run> runs, Function<Run, Timeline> timeline) {
        return runs.stream().filter(run -> run.node != Context.NO_NODE && run.origin != Entry.Origin.SYSTEM)
            .sorted(Comparator.comparingLong(Run::inClusterSince))
            .collect(Collectors.groupingBy(timeline, LinkedHashMap::new, Collectors.toList())).values();
    }

    static void assign(List<Run> runs, NodeFolders folders) {
        List<Run> ofProcesses = runs.stream().filter(run -> run.origin != Entry.Origin.SYSTEM && !run.ambiguous).toList();
        for (List<Run> ofFile : grouped(ofProcesses, run -> new Scope(run.line.file(), run.writer))) {
            adoptMistakenStarts(ofFile);
            adoptRetriedStarts(ofFile, folders.nodeOf(ofFile.get(0).line.file()).map(NodeFolders.Node::id));
        }
        for (List<Run> ofLog : grouped(ofProcesses, run -> new Scope(place(run), run.writer))) {
            folders.nodeOf(ofLog.get(0).line.file()).ifPresent(owner -> adoptStartsUnderFormerId(ofLog, owner.id()));
        }
        inherit(ofProcesses, run -> new Scope(run.line.file(), run.writer), false);
        inherit(ofProcesses, run -> new Scope(ownFolder(run) + family(run), run.writer), false);
        inherit(ofProcesses, run -> new Scope(ownFolder(run), run.writer), true);
        ofProcesses.stream().collect(Collectors.groupingBy(run -> folders.writerOf(run.line.file())))
            .forEach((node, inFolder) -> node.ifPresent(owner -> adoptFolder(inFolder, owner.id())));
        inherit(ofProcesses.stream().filter(run -> !folder(run).equals(ownFolder(run))).toList(),
            run -> new Scope(folder(run), run.writer), true);
        for (List<Run> timeline : timelines(ofProcesses)) {
            nameStarts(timeline);
            inheritCluster(timeline);
        }
        inOrder(ofProcesses, run -> new Timeline(run.node, new Scope(folder(run), run.writer))).forEach(Owners::inheritCluster);
        for (Run run : runs) {
            if (run.origin == Entry.Origin.SYSTEM && run.has(Life.OOM_KILLED)) {
                assignKill(run, ofProcesses);
            }
        }
    }

    /**
     * A KRaft node that is started with the settings for ZooKeeper fails under another id, and is still that node, unless it was
     * running then.
     */
    private static void adoptMistakenStarts(List<Run> ofFile) {
        if (ofFile.stream().noneMatch(run -> run.failedWithZooKeeper && ofFile.stream().noneMatch(other -> other.has(Life.READY)
            && other.line.number() < run.line.number() && run.line.number() < other.lastLine))) {
            return;
        }
        List<Run> started = ofFile.stream().filter(run -> run.node != Context.NO_NODE)
            .filter(run -> Stream.of(Life.CONTROLLER_STARTS, Life.BROKER_STARTS, Life.RELEASE).anyMatch(run::has)).toList();
        boolean isOneNode = started.stream().map(run -> run.node).distinct().count() == 1;
        if (isOneNode && started.stream().anyMatch(run -> run.has(Life.IDENTITY))) {
            ofFile.forEach(run -> run.node = started.get(0).node);
        }
    }

    /**
     * In a file that has several node ids, a start without one between two starts of one node is that node's too. So is one
     * before a start of the node whose folder the file is in, because that machine can have had another id.
     */
    private static void adoptRetriedStarts(List<Run> ofFile, Optional<Integer> ofFolder) {
        int previous = Context.NO_NODE;
        List<Run> between = new ArrayList<>();
        for (Run start : ofFile.stream().filter(run -> run.hasStart).toList()) {
            if (start.node == Context.NO_NODE) {
                between.add(start);
                continue;
            }
            if (start.node == previous || ofFolder.equals(Optional.of(start.node))) {
                between.forEach(run -> run.node = start.node);
            }
            between.clear();
            previous = start.node;
        }
    }

    /**
     * A node that could not start with one id, and was then given another, is still that node. The first id can be that of a
     * healthy node elsewhere, which has nothing to do with those starts.
     */
    private static void adoptStartsUnderFormerId(List<Run> ofLog, int node) {
        Comparator<Run> byBeginning = Comparator.comparingLong(run -> run.first.written());
        List<Run> former = ofLog.stream().filter(run -> run.node != Context.NO_NODE && run.node != node).toList();
        boolean showsStart = former.stream().min(byBeginning)
            .filter(first -> first.hasStart || first.has(Life.NO_HIGH_WATERMARK)).isPresent();
        boolean neverRan = (showsStart || neverKnewLeader(former)) && former.stream().noneMatch(run -> run.has(Life.READY));
        boolean wasRenumbered = ofLog.stream().filter(run -> run.node == node)
            .filter(run -> run.hasStart || run.raft.transitions().anyMatch(Transition::isStart))
            .anyMatch(start -> former.stream().allMatch(run -> run.last.written() < start.first.written()));
        if (neverRan && wasRenumbered) {
            former.forEach(run -> run.node = node);
        }
    }

    /** A filter can remove the lines of a start, and leave the transitions of the Raft client. */
    private static boolean neverKnewLeader(List<Run> runs) {
        List<Transition> transitions = runs.stream().flatMap(run -> run.raft.transitions()).toList();
        return transitions.stream().anyMatch(Transition::isStart)
            && transitions.stream().allMatch(transition -> transition.to().role() == RaftState.Role.WITHOUT_LEADER);
    }

    /** The only log in a node's folder is that node's, unless a line or a number in the file's name points to another. */
    private static void adoptFolder(List<Run> inFolder, int node) {
        boolean isOneLog = inFolder.stream().map(Timeline::of).distinct().count() == 1;
        Run first = inFolder.get(0);
        String number = (family(first) + first.writer.name()).replaceAll("[^0-9]", "");
        boolean isOfKafka = inFolder.stream().anyMatch(run -> isOfNode(run) || run.fatalBursts > 0 && !run.ofOtherProgram);
        boolean pointsElsewhere = first.node != Context.NO_NODE || !Set.of("", Integer.toString(node)).contains(number)
            || inFolder.stream().anyMatch(Run::refusedNodeId);
        if (isOneLog && isOfKafka && !pointsElsewhere) {
            inFolder.forEach(run -> run.node = node);
        }
    }

    private static Collection<List<Run>> grouped(List<Run> runs, Function<Run, Scope> scope) {
        return runs.stream().collect(Collectors.groupingBy(scope)).values();
    }

    private static void inherit(List<Run> runs, Function<Run, Scope> scope, boolean acrossFiles) {
        for (List<Run> neighbours : grouped(runs, scope)) {
            Set<Integer> nodes = neighbours.stream().map(run -> run.node).filter(node -> node != Context.NO_NODE)
                .collect(Collectors.toSet());
            for (Run run : neighbours) {
                if (run.node == Context.NO_NODE && nodes.size() == 1 && (!acrossFiles || isOfNode(run))) {
                    run.node = nodes.iterator().next();
                }
            }
        }
    }

    private static boolean isOfNode(Run run) {
        return run.hasStart || run.origin == Entry.Origin.GC || isOfServer(run);
    }

    /** A dedicated controller logs its start in server.log, and a moment later its cluster id in controller.log. */
    private static void nameStarts(List<Run> timeline) {
        List<Run> latestStart = new ArrayList<>();
        for (Run run : timeline) {
            if (run.hasStart) {
                // The console output has the same start again.
                if (!latestStart.isEmpty() && latestStart.get(0).first.written() < run.first.written()) {
                    latestStart.clear();
                }
                latestStart.add(run);
            } else if (run.cluster != null) {
                latestStart.stream().filter(start -> start.cluster == null && start.last.written() >= run.inClusterSince())
                    .forEach(start -> start.cluster = run.cluster);
            }
        }
    }

    /** A node stays in its cluster until a line names another one. Files such as state-change.log go on across that line. */
    private static void inheritCluster(List<Run> ofNode) {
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
            if ((run.inheritsCluster || isOfServer(run)) && !run.hasStart) {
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
    private static boolean isOfServer(Run run) {
        return OF_SERVER.matcher(family(run)).matches();
    }

    /** The same for all files of one log. The console output repeats server.log. */
    static String place(Run run) {
        return folder(run) + (isOfServer(run) ? "" : family(run));
    }

    /** The months of one collector count as one folder. */
    static String folder(Run run) {
        return Months.commonFolder(run.line.file()).orElseGet(() -> ownFolder(run));
    }

    private static String ownFolder(Run run) {
        return run.line.file().substring(0, run.line.file().lastIndexOf('/') + 1);
    }

    /** The name of its file without the ending and what rotation adds. */
    static String family(Run run) {
        return ROTATION.matcher(run.line.file().substring(ownFolder(run).length())).replaceFirst("");
    }
}
