package kraftaudit.audit.answers;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.audit.analysis.Analysis;
import kraftaudit.audit.history.EndState;
import kraftaudit.audit.history.QuorumSigns;
import kraftaudit.audit.nodes.Nodes;
import kraftaudit.audit.words.IncidentWords;
import kraftaudit.audit.words.Names;
import kraftaudit.replay.nodes.QuorumAtEnd;
import kraftaudit.replay.state.ClusterState;
import kraftaudit.replay.state.Kind;

/** What a cluster is at the end of its log. A screen without trouble says what it could not decide. */
final class ClusterFacts {
    private ClusterFacts() {
    }

    static List<Answer> of(Analysis analysis) {
        if (analysis.end().isEmpty() || analysis.last().offset() < 0) {
            return List.of();
        }
        return Stream.<Answer>concat(size(analysis).stream(), open(analysis).stream().map(NodeAnswer::doubt)).toList();
    }

    private static Optional<NodeAnswer> size(Analysis analysis) {
        ClusterState end = analysis.end().orElseThrow();
        String size = (end.isPartial() ? "at least " : "") + Names.count(end.count(Kind.BROKER), "broker") + ", "
            + Names.count(end.count(Kind.TOPIC), "topic") + ", " + Names.count(end.count(Kind.PARTITION), "partition");
        return Optional.of(new NodeAnswer("Size", size, ""));
    }

    static List<String> open(Analysis analysis) {
        if (analysis.end().isEmpty() || analysis.last().offset() < 0) {
            return List.of();
        }
        EndState end = EndState.of(analysis);
        QuorumAtEnd quorum = QuorumSigns.atEnd(analysis);
        List<String> open = new ArrayList<>();
        if (quorum.voters().isEmpty()) {
            open.add("The voters are unknown, so the audit cannot tell whether the quorum still has a leader.");
        }
        Nodes nodes = Nodes.of(analysis);
        List<Integer> stopped = nodes.shutDown().stream()
            .filter(id -> nodes.brokers().contains(id) && !nodes.examined().contains(id)).toList();
        if (!stopped.isEmpty()) {
            open.add(IncidentWords.sentence(nodes.brief(stopped) + Names.verb(stopped.size(), "was", "were") + " shut down")
                + " The audit needs the partition folders to tell whether restarting is safe.");
        }
        if (end.orphans().isEmpty()) {
            open.add("The files do not list all brokers, so a replica may be on a broker that no longer exists.");
        }
        if (end.outOfSync() > 0 && !quorum.hasNoLeader()) {
            open.add(Names.count(end.outOfSync(), "partition") + Names.verb(end.outOfSync(), "has", "have")
                + " a replica out of sync. The files do not show whether all replicas will catch up.");
        }
        if (!end.unchecked().isEmpty()) {
            open.add("No text log shows the last start of " + nodes.brief(end.unchecked())
                + ", so the audit cannot tell whether the dynamic broker settings were applied.");
        }
        return open;
    }
}
