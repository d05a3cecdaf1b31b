package kraftaudit.audit.verdict.answers;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.history.ChangeSummary;
import kraftaudit.audit.facts.history.EmptyClusterId;
import kraftaudit.audit.facts.history.EndState;
import kraftaudit.audit.facts.history.QuorumSigns;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.audit.facts.nodes.UnreplicatedTail;
import kraftaudit.audit.facts.words.ChangeSentences;
import kraftaudit.audit.facts.words.IncidentWords;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Times;
import kraftaudit.replay.account.nodes.QuorumAtEnd;
import kraftaudit.replay.account.nodes.Term;
import kraftaudit.replay.quorum.watermark.Leaders;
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
        return Stream.<Answer>concat(Stream.of(leader(analysis), size(analysis), history(analysis.whole()),
            CalmFacts.settings(analysis.whole(), true), ChangesAnswer.of(ChangeSummary.of(analysis))).flatMap(Optional::stream),
            open(analysis).stream().map(NodeAnswer::doubt)).toList();
    }

    private static Optional<NodeAnswer> size(Analysis analysis) {
        ClusterState end = analysis.end().orElseThrow();
        String size = (end.isPartial() ? "at least " : "") + Names.count(end.count(Kind.BROKER), "broker") + ", "
            + Names.count(end.count(Kind.TOPIC), "topic") + ", " + Names.count(end.count(Kind.PARTITION), "partition");
        return Optional.of(new NodeAnswer("Size", size, ""));
    }

    private static Optional<NodeAnswer> leader(Analysis analysis) {
        Nodes nodes = Nodes.of(analysis);
        List<Term> terms = analysis.absences().terms();
        if (terms.isEmpty() || terms.getLast().epoch() != analysis.last().epoch()) {
            return analysis.cluster().main().flatMap(main -> Leaders.of(analysis.cluster(), main, analysis.last().epoch()))
                .map(leader -> new NodeAnswer("Last leader", nodes.name(List.of(leader.id())), "elected before the oldest "
                    + "record in the files"));
        }
        Term last = terms.getLast();
        boolean fromStart = analysis.coverage().from().filter(from -> from.offset() == 0).isPresent();
        String reason = terms.size() == 1 && fromStart ? "the only leader so far, elected at " + Times.second(last.elected())
            : "elected at " + Times.second(last.elected())
                + (terms.size() == 1 ? "" : "; the log has " + Names.count(terms.size(), "election"));
        return Optional.of(new NodeAnswer("Last leader", nodes.name(List.of(last.leader())), reason));
    }

    private static Optional<NodeAnswer> history(Analysis analysis) {
        return analysis.coverage().from().filter(from -> Times.isTime(from.timestamp())).map(from -> {
            String age = Times.lasted(Math.max(0, analysis.last().timestamp() - from.timestamp()));
            return new NodeAnswer("History", "The metadata log covers the " + (from.offset() == 0 ? "cluster's first " : "last ")
                + age + ". Run `kraft-audit changes` to see what happened.", "");
        });
    }

    /** Somebody who misses their topics has to learn that this log never had them. */
    static Optional<NodeAnswer> withoutTopics(Analysis analysis) {
        boolean isEmpty = analysis.end().filter(end -> end.count(Kind.BROKER) > 0 && end.count(Kind.TOPIC) == 0).isPresent();
        boolean isWhole = analysis.coverage().isComplete() && analysis.coverage().from().orElseThrow().offset() == 0;
        if (!isEmpty || !isWhole || !analysis.acls().topics().isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new NodeAnswer("Topics", "This log has never had a topic.", ""));
    }

    /** A cluster that was formatted before Kafka 3.3 keeps working without that record, but only up to 3.9. */
    static Optional<NodeAnswer> withoutVersion(Analysis analysis) {
        boolean hasRun = analysis.coverage().isComplete() && analysis.end().filter(end -> !end.isPartial()
            && end.count(Kind.BROKER) > 0).isPresent();
        if (!hasRun || analysis.end().orElseThrow().count(Kind.FEATURE) > 0) {
            return Optional.empty();
        }
        return Optional.of(new NodeAnswer("Metadata log", "It has no metadata.version record. Set that version with "
            + "kafka-features.sh before you upgrade to Kafka 4, which does not start without it.", ""));
    }

    static Optional<NodeAnswer> emptyClusterId(Analysis analysis) {
        return Optional.of(new NodeAnswer("Cluster id", "It is empty in meta.properties. Kafka runs with an empty id.", ""))
            .filter(any -> EmptyClusterId.isInUse(analysis.cluster()));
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
            .filter(id -> nodes.brokers().contains(id) && !nodes.examined().contains(id))
            .filter(id -> !EndState.hasNoFolders(analysis, id)).toList();
        if (!stopped.isEmpty()) {
            open.add(IncidentWords.sentence(nodes.brief(stopped) + Names.verb(stopped.size(), "was", "were") + " shut down")
                + " The audit needs the partition folders to tell whether restarting is safe.");
        }
        UnreplicatedTail.of(analysis).ifPresent(tail -> open.add(unreplicated(tail, nodes)));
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

    private static String unreplicated(UnreplicatedTail tail, Nodes nodes) {
        int count = tail.changes().size();
        String what = count == 1 ? "the last change (" : "the last " + count + " changes (first: ";
        return IncidentWords.sentence(what + ChangeSentences.of(tail.changes().getFirst()) + ") had not reached "
            + nodes.brief(List.copyOf(tail.lacking().keySet())) + ", and may not be committed");
    }
}
