package kraftaudit.audit.answers;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.audit.analysis.Analysis;
import kraftaudit.audit.history.EndState;
import kraftaudit.audit.history.Histories;
import kraftaudit.audit.history.QuorumSigns;
import kraftaudit.audit.nodes.Nodes;
import kraftaudit.audit.words.Names;
import kraftaudit.audit.words.TimeWords;
import kraftaudit.replay.nodes.QuorumAtEnd;
import kraftaudit.replay.nodes.Term;
import kraftaudit.replay.state.ClusterState;
import kraftaudit.replay.state.Kind;

/** What a cluster is at the end of its log. A screen without trouble says this, and what it could not decide. */
final class ClusterFacts {
    private ClusterFacts() {
    }

    static List<Answer> of(Analysis analysis) {
        if (analysis.end().isEmpty() || analysis.last().offset() < 0) {
            return List.of();
        }
        return Stream.of(leader(analysis), size(analysis), open(analysis)).<Answer>flatMap(Optional::stream).toList();
    }

    private static Optional<NodeAnswer> leader(Analysis analysis) {
        Nodes nodes = Nodes.of(analysis);
        List<Term> terms = Histories.of(analysis).terms();
        if (terms.isEmpty() || terms.get(terms.size() - 1).epoch() != analysis.last().epoch()) {
            return analysis.cluster().main().flatMap(main -> Leader.of(analysis.cluster(), main, analysis.last().epoch()))
                .map(leader -> new NodeAnswer("Last leader", nodes.name(List.of(leader.id())), "elected before the log begins"));
        }
        Term last = terms.get(terms.size() - 1);
        boolean fromStart = analysis.coverage().from().filter(from -> from.offset() == 0).isPresent();
        String reason = terms.size() == 1 && fromStart ? "the only leader so far, elected at " + TimeWords.second(last.elected())
            : "elected at " + TimeWords.second(last.elected()) + "; the log shows " + Names.count(terms.size(), "election");
        return Optional.of(new NodeAnswer("Last leader", nodes.name(List.of(last.leader())), reason));
    }

    private static Optional<NodeAnswer> size(Analysis analysis) {
        ClusterState end = analysis.end().orElseThrow();
        String size = (end.isPartial() ? "at least " : "") + Names.count(end.count(Kind.BROKER), "broker") + ", "
            + Names.count(end.count(Kind.TOPIC), "topic") + ", " + Names.count(end.count(Kind.PARTITION), "partition");
        return analysis.coverage().from().filter(from -> TimeWords.isTime(from.timestamp())).map(from -> {
            String age = TimeWords.lasted(Math.max(0, analysis.last().timestamp() - from.timestamp()));
            return new NodeAnswer("Size", size, "the log covers the " + (from.offset() == 0 ? "cluster's first " : "last ") + age
                + "; `kraft-audit changes` lists what happened");
        });
    }

    private static Optional<NodeAnswer> open(Analysis analysis) {
        EndState end = EndState.of(analysis);
        QuorumAtEnd quorum = QuorumSigns.atEnd(analysis);
        Map<String, String> open = new LinkedHashMap<>();
        if (quorum.voters().isEmpty()) {
            open.put("the quorum still has a leader", "the voters are unknown");
        } else if (quorum.hasNoLeader()) {
            open.put("the quorum will elect a leader again", "too few voters were running when the copies were taken");
        }
        if (!quorum.hasNoLeader() && !Histories.of(analysis).isAnySeenRunning()) {
            open.put("the nodes are still running", "only `kraft-audit collect` records which processes are running");
        }
        if (end.orphans().isEmpty()) {
            open.put("every replica is on a registered broker", "the copies do not show all brokers");
        }
        if (end.outOfSync() > 0) {
            open.put("all replicas will catch up", Names.count(end.outOfSync(), "partition")
                + Names.verb(end.outOfSync(), "has", "have") + " a replica out of sync");
        }
        if (!end.unchecked().isEmpty()) {
            open.put("the stored broker settings are in force", "no text log shows the last start of "
                + Nodes.of(analysis).brief(end.unchecked()));
        }
        // Each question is followed by its own reason. That of the last one is the reason of the answer.
        return open.entrySet().stream()
            .map(question -> new NodeAnswer("Undecided", "whether " + question.getKey(), question.getValue()))
            .reduce((earlier, next) -> new NodeAnswer("Undecided",
                earlier.answer() + " (" + earlier.reason() + "); " + next.answer(), next.reason()));
    }
}
