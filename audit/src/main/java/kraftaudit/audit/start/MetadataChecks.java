package kraftaudit.audit.start;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import kraftaudit.audit.advice.Action;
import kraftaudit.audit.advice.Action.Type;
import kraftaudit.audit.analysis.Analysis;
import kraftaudit.audit.replicas.BrokerCopy;
import kraftaudit.audit.replicas.Outlook;
import kraftaudit.audit.replicas.Replica;
import kraftaudit.audit.replicas.Why;
import kraftaudit.audit.start.Problem.Effect;
import kraftaudit.audit.upgrades.Migration;
import kraftaudit.audit.words.IncidentWords;
import kraftaudit.audit.words.Names;
import kraftaudit.audit.words.TimeWords;
import kraftaudit.replay.crash.AssumedRecovery;
import kraftaudit.replay.state.Origin;

/** N07: messages on disk whose topics the metadata never had. */
final class MetadataChecks {
    private static final Action KEEP = Action.of(Type.HOLD, "Start no broker that is down, and do not create the topics again. "
        + "Keep the folders, also those named *-stray: they hold the messages. Look for the old __cluster_metadata-0 on any "
        + "broker, controller or backup, and give it to `kraft-audit recover --plan`. Without an old log the topics cannot "
        + "come back as they were, but kafka-dump-log.sh --print-data-log reads the messages, so that they can be produced "
        + "again. In that case, move those folders out of the log directories and repeat the audit.");

    private MetadataChecks() {
    }

    static Optional<Problem> of(Analysis analysis, BrokerRows rows) {
        BrokerCopy node = rows.node();
        List<Replica> held = rows.where(one -> one.log().hasRecords() && one.folder().orElseThrow().topicId().isPresent()
            && one.why() != Why.MARKED_DELETED);
        if (held.isEmpty() || Migration.hasZooKeeper(node.node()) || analysis.migration().filter(Migration::isBeforeImport)
            .isPresent()) {
            return Optional.empty();
        } else if (analysis.last().offset() < 0) {
            return gone(analysis, node, held);
        } else if (analysis.recovery().filter(AssumedRecovery::wentBack).isPresent()) {
            return lostByRecovery(node, held);
        }
        List<Replica> unknown = held.stream().filter(one -> !analysis.end().orElseThrow().isPartial()
            && (one.why() == Why.UNKNOWN_TOPIC || one.why() == Why.ALREADY_STRAY)
            && !analysis.replicas().hasHeardOf(one.folder().orElseThrow().topicId().orElseThrow())).toList();
        if (unknown.isEmpty()) {
            return Optional.empty();
        }
        boolean coming = unknown.stream().anyMatch(one -> one.why() == Why.UNKNOWN_TOPIC);
        StrayFolders strays = StrayFolders.of(analysis, node.id());
        String folders = coming ? "it would " + strays.fateOf(withMessages(unknown))
            : "it has renamed " + withMessages(unknown) + " to *-stray";
        Optional<Origin> birth = analysis.coverage().from().filter(from -> from.offset() == 0 && analysis.migration().isEmpty());
        if (birth.isEmpty() && unknown.size() < held.size()) {
            return Optional.of(Problem.of("N07", Effect.NOTE, node, folders + ", whose topics may have been deleted before the "
                + "log begins", Action.of(Type.FOLLOW_UP,
                "If those topics were deleted, nothing is wrong. " + (coming ? strays : StrayFolders.RENAMED).advice())));
        }
        boolean most = unknown.size() * 2 > held.size();
        String cause = "the metadata does not have their topic ids";
        Effect effect = coming ? Effect.ENDANGERS : Effect.AT_RISK;
        if (most && birth.isPresent()) {
            cause = "the controller was formatted again (its log begins at " + TimeWords.second(birth.get().timestamp())
                + "), so it does not know these topics";
            effect = coming ? Effect.ENDANGERS : Effect.LOST;
        }
        // Folders of earlier topics with today's names do not mean that the metadata is lost.
        Set<String> today = analysis.replicas().outlooks().stream().filter(outlook -> outlook.partition().isPresent())
            .map(Outlook::name).collect(Collectors.toSet());
        boolean namesakes = coming && !most && unknown.stream().allMatch(one -> today.contains(one.partition()));
        Action action = namesakes ? save(node, unknown, "whose topic ids the metadata does not have") : KEEP;
        Problem problem = Problem.of("N07", effect, node, folders + ", because " + cause, action).affecting(unknown);
        String summary = IncidentWords.sentence(cause + ": broker " + node.id() + " has renamed "
            + Names.count(unknown.size(), "partition folder") + " with messages to *-stray");
        return Optional.of(coming ? problem : problem.assessed(one -> one.saying(summary)));
    }

    private static Action save(BrokerCopy node, List<Replica> folders, String which) {
        return DiskCommands.forEach(Type.SAVE, node, folders, "Save the folders " + which
            + ". kafka-dump-log.sh --print-data-log reads their messages", (to, one) -> to.copyOut(one.folderName()));
    }

    private static String withMessages(List<Replica> replicas) {
        return Names.count(replicas.size(), "partition folder") + " with messages (" + BrokerRows.names(replicas) + ")";
    }

    /** Partitions that were created or moved after the end of a recovered log. Up to 3.6, Kafka deletes their folders. */
    private static Optional<Problem> lostByRecovery(BrokerCopy node, List<Replica> held) {
        Set<Why> unwanted = Set.of(Why.UNKNOWN_TOPIC, Why.TOPIC_DELETED, Why.UNKNOWN_PARTITION, Why.NOT_ASSIGNED);
        List<Replica> lost = held.stream().filter(one -> unwanted.contains(one.why())).toList();
        if (lost.isEmpty()) {
            return Optional.empty();
        }
        Action save = save(node, lost, "of partitions that the recovered log does not assign there");
        return Optional.of(Problem.of("N07", Effect.ENDANGERS, node, "the recovered log does not assign "
            + BrokerRows.names(lost) + " to it, so it would give up those messages", save).affecting(lost));
    }

    private static Optional<Problem> gone(Analysis analysis, BrokerCopy node, List<Replica> held) {
        boolean mayBeElsewhere = node.node().settings().isPresent() && !node.whole()
            || node.node().settings().filter(one -> !one.isController()).isPresent() && analysis.nodes().size() == 1
            || analysis.neighbours().stream().anyMatch(other -> other.last().offset() >= 0);
        return mayBeElsewhere ? Optional.empty()
            : Optional.of(Problem.of("N07", Effect.ENDANGERS, node, "the metadata log is gone "
            + "or was not copied, and with a new one the broker would "
                + StrayFolders.of(analysis, node.id()).fateOf(withMessages(held)), KEEP).affecting(held));
    }
}
