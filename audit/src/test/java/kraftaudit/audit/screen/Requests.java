package kraftaudit.audit.screen;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kraftaudit.audit.Examined;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.audit.rules.ClusterReport;
import kraftaudit.reader.identity.ServerSettings;
import kraftaudit.reader.node.Disk;
import kraftaudit.reader.node.NodeCopy;
import kraftaudit.replay.state.Kind;

/** Compares what a screen asks for, or calls missing, with the files of one cluster. */
record Requests(Screen screen, ClusterReport cluster) {
    private static final Pattern NUMBER = Pattern.compile("(?<![-:\\d])\\d+(?![-:\\d])");

    /** The requests for files that are there. */
    List<String> needless() {
        List<String> needless = new ArrayList<>();
        Analysis analysis = cluster.analysis();
        for (Examined source : screen.answers().triage().examined()) {
            boolean isOwn = screen.report().clusters().size() == 1;
            if (isOwn && !source.toAdd().isEmpty() && askedOf(source).anyMatch(node -> wasGiven(source, node))) {
                needless.add(source.toAdd());
            }
        }
        List<Integer> voters = Nodes.of(analysis).quorum().voters();
        boolean hasControllers = !voters.isEmpty() && voters.stream()
            .allMatch(id -> wasGiven(Examined.Source.METADATA_LOG, id) && wasGiven(Examined.Source.SETTINGS, id));
        boolean hasMarks = analysis.nodes().stream().filter(NodeCopy::hasFolders).flatMap(node -> node.disks().stream())
            .filter(Disk::servedBroker).allMatch(Disk::stoppedInOrder);
        screen.plan().stream().filter(step -> step.clusterId().equals(cluster.clusterId())).map(step -> step.text())
            .filter(text -> hasControllers && text.matches(".*server.properties of (every controller|all controllers).*")
                || hasMarks && text.contains(".kafka_cleanshutdown is missing")).forEach(needless::add);
        return needless;
    }

    private Stream<Integer> askedOf(Examined source) {
        Nodes nodes = Nodes.of(cluster.analysis());
        if (source.toAdd().startsWith("each ")) {
            return (source.toAdd().startsWith("each broker") ? nodes.brokers() : nodes.all()).stream();
        }
        // Of many nodes, only the number is given.
        return source.toAdd().matches(".* of \\d+ \\w+") ? Stream.empty()
            : NUMBER.matcher(source.toAdd()).results().map(MatchResult::group).map(Integer::valueOf);
    }

    /** A short log is not the whole one. */
    private boolean wasGiven(Examined asked, int id) {
        return asked.toAdd().contains("whole server.log") ? !cluster.analysis().textLogs().whole().ofNode(id).isEmpty()
            : wasGiven(asked.source(), id);
    }

    private boolean wasGiven(Examined.Source source, int id) {
        Analysis analysis = cluster.analysis();
        List<NodeCopy> copies = analysis.nodes().stream().filter(node -> node.id() == id).toList();
        return switch (source) {
            case METADATA_LOG -> copies.stream().anyMatch(node -> node.lastTime() > 0);
            case SETTINGS -> copies.stream().flatMap(node -> node.settings().stream())
                .anyMatch(settings -> settings.form() != ServerSettings.Form.TEXT_LOG);
            case TEXT_LOGS -> !analysis.textLogs().ofNode(id).isEmpty();
            case PARTITION_FOLDERS -> copies.stream().anyMatch(node -> hasAllFolders(node, analysis));
            default -> false;
        };
    }

    /** Whether a broker's directory was copied, with the segments of every partition that is assigned to it. */
    private static boolean hasAllFolders(NodeCopy node, Analysis analysis) {
        boolean isWhole = node.disks().stream().anyMatch(Disk::servedBroker) && node.configured().size() <= node.disks().size()
            && node.disks().stream().noneMatch(disk -> disk.contents().listed());
        List<String> folders = node.disks().stream().flatMap(disk -> disk.contents().folders().stream())
            .map(folder -> folder.name().toString()).toList();
        return isWhole && analysis.end().filter(end -> !end.isPartial() && analysis.last().offset() >= 0)
            .filter(end -> end.entities(Kind.PARTITION).filter(partition -> end.certain(partition).replicas().has(node.id()))
                .allMatch(partition -> folders.contains(partition.name()))).isPresent();
    }
}
