package kraftaudit.audit.verdict.diagnosis;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.Locator;
import kraftaudit.audit.facts.nodes.ClusterEnd;
import kraftaudit.audit.facts.replicas.BrokerCopy;
import kraftaudit.audit.print.Times;
import kraftaudit.reader.node.NodeCopy;
import kraftaudit.replay.account.nodes.NodeEnd;

/** The evidence and the time of a diagnosis that follows from the state of some nodes, and not from one record or line. */
record Grounds(Analysis analysis, List<Integer> nodes) {
    private static final int MOST_NODES = 5;

    /** The ends of the nodes' metadata logs, and their other files. If they were not copied, the other nodes show their state. */
    List<String> evidence(boolean isAboutSettings) {
        List<NodeCopy> own = analysis.nodes().stream().filter(copy -> nodes.contains(copy.id())).toList();
        List<String> places = new ArrayList<>();
        for (NodeCopy copy : (own.isEmpty() ? analysis.nodes() : own).stream().limit(MOST_NODES).toList()) {
            if (isAboutSettings && copy.settingsFile().isPresent()) {
                places.add(copy.settingsFile().get().file().name());
            } else {
                places.add(endOfLog(copy));
                analysis.textLogs().lastProcesses(copy.id()).forEach(process -> places.add(process.line().file()));
            }
        }
        return places.stream().distinct().toList();
    }

    private String endOfLog(NodeCopy copy) {
        return BrokerCopy.history(copy, analysis.cluster()).filter(log -> !log.held().isEmpty())
            .map(log -> Locator.offset(log.id().name(), log.held().endOffset() - 1).text()).orElse(copy.disks().get(0).label());
    }

    /** When each of the nodes that are not up got into that state. */
    LongStream downSince() {
        return ClusterEnd.of(analysis).nodes().stream().filter(node -> nodes.contains(node.id())
            && node.state() != NodeEnd.State.UP)
            .mapToLong(NodeEnd::since).filter(Times::isTime);
    }
}
