package kraftaudit.replay.textlog.lives;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import kraftaudit.reader.directory.DirectoryScan;
import kraftaudit.reader.identity.FileReading;
import kraftaudit.reader.identity.MetaProperties;
import kraftaudit.replay.cluster.TextLogs;
import kraftaudit.replay.textlog.NodeLog;

/** Finds the node in whose folder a text log lies, such as {@code broker-0/logs/pod.log} beside {@code broker-0/data}. */
public final class NodeFolders {
    /** A folder with any other name can be that of a node whose log directory was not copied. */
    private static final Pattern PART_OF_NODE = Pattern.compile("(?i)(.*/)?((text-|kafka-)?logs?|kafka|var|opt)/");

    /** The nodes whose log directories are in each folder, at any depth. */
    private final Map<String, Set<Node>> below = new HashMap<>();
    private final Predicate<String> ofSecondMachine;
    private final Function<String, Optional<Integer>> configuredId;

    /** What meta.properties says. */
    public record Node(int id, Optional<String> clusterId) {
    }

    private NodeFolders(Predicate<String> ofSecondMachine, Function<String, Optional<Integer>> configuredId) {
        this.configuredId = configuredId;
        this.ofSecondMachine = ofSecondMachine;
    }

    public static NodeFolders of(List<DirectoryScan> scans) {
        return of(scans, _ -> false, _ -> Optional.empty());
    }

    /**
     * @param ofSecondMachine accepts the files of a machine that runs with the id of another
     * @param configuredId    for a file of a machine with a cloned disk, the node id in its settings
     */
    public static NodeFolders of(List<DirectoryScan> scans, Predicate<String> ofSecondMachine,
        Function<String, Optional<Integer>> configuredId) {
        NodeFolders folders = new NodeFolders(ofSecondMachine, configuredId);
        for (FileReading<MetaProperties> file : scans.stream().flatMap(scan -> scan.metaProperties().stream()).toList()) {
            file.value().filter(meta -> meta.nodeId().isPresent())
                .ifPresent(meta -> folders.add(file.file().name(), new Node(meta.nodeId().getAsInt(), meta.clusterId())));
        }
        return folders;
    }

    private void add(String file, Node node) {
        String folder = file;
        while (!folder.isEmpty()) {
            folder = parent(folder);
            below.computeIfAbsent(folder, any -> new HashSet<>()).add(node);
        }
    }

    boolean isOfSecondMachine(String file) {
        return ofSecondMachine.test(file);
    }

    /** Like {@link #nodeOf}, but a process on a cloned disk has the id of its settings. */
    Optional<Node> writerOf(String file) {
        return nodeOf(file).map(disk -> new Node(configuredId.apply(file).orElse(disk.id()), disk.clusterId()));
    }

    Set<Node> all() {
        return below.getOrDefault("", Set.of());
    }

    /** Empty unless the nearest log directories are all of one node. */
    public Optional<Node> nodeOf(String file) {
        String folder = parent(file);
        while (!below.containsKey(folder) && PART_OF_NODE.matcher(folder).matches()) {
            folder = parent(folder);
        }
        Set<Node> nodes = below.getOrDefault(folder, Set.of());
        return nodes.size() == 1 ? nodes.stream().findFirst() : Optional.empty();
    }

    /** Whether the machine that ran a node last has since started as the node in whose folder that log is. */
    public boolean wasRenumbered(NodeLog log, TextLogs all) {
        Optional<Node> owner = log.current().flatMap(last -> nodeOf(last.line().file()))
            .filter(node -> node.id() != log.nodeId().orElse(node.id()));
        return owner.stream().flatMap(node -> all.ofNode(node.id()).stream()).flatMap(own -> own.processes().stream())
            .anyMatch(later -> later.first().compareTo(log.last()) > 0 && nodeOf(later.line().file()).equals(owner));
    }

    /** Ends with a slash, unless it is the top of the capture. */
    private static String parent(String path) {
        return path.substring(0, path.lastIndexOf('/', path.length() - 2) + 1);
    }
}
