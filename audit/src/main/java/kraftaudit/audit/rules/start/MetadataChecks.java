package kraftaudit.audit.rules.start;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.history.WipedMetadata;
import kraftaudit.audit.facts.lineage.Generations;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.audit.facts.replicas.BrokerCopy;
import kraftaudit.audit.facts.replicas.Migration;
import kraftaudit.audit.facts.replicas.Outlook;
import kraftaudit.audit.facts.replicas.Replica;
import kraftaudit.audit.facts.replicas.Why;
import kraftaudit.audit.facts.words.IncidentWords;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.Action.Type;
import kraftaudit.audit.remedy.Assessment;
import kraftaudit.audit.remedy.RootCause;
import kraftaudit.audit.remedy.repair.Traces;
import kraftaudit.audit.rules.RuleId;
import kraftaudit.audit.rules.start.Problem.Effect;
import kraftaudit.reader.identity.DirectoryId;
import kraftaudit.reader.space.DirectoryFiles;
import kraftaudit.reader.space.FolderFiles;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.lineage.Break;
import kraftaudit.replay.plan.crash.AssumedRecovery;
import kraftaudit.replay.state.Origin;

/** N07: messages on disk whose topics the metadata never had. */
final class MetadataChecks {
    private static final Action[] KEEP = {
        Action.of(Type.HOLD, "Do not start any broker that is down, and do not create the topics again. The partition folders "
            + "hold the "
            + "messages, so keep them all, including those named *-stray."),
        Action.of(Type.CHECK, "Look for the old __cluster_metadata-0 on every node and in backups. With it, "
            + "`kraft-audit recover --plan` shows how to bring the topics back."),
        Action.of(Type.CHECK, "If you find no old log anywhere, or have given it up on purpose, move the folders of these "
            + "topics out of the log directories and repeat the audit. "
            + "You cannot restore the topics in that case, but you can read their messages with `kafka-dump-log.sh` "
            + "and produce them again.")};

    private MetadataChecks() {
    }

    static Optional<Problem> of(Analysis analysis, BrokerRows rows) {
        BrokerCopy node = rows.node();
        List<Replica> held = rows.where(WipedMetadata::hasMessages);
        if (held.isEmpty() || Migration.hasZooKeeper(node.node()) || analysis.precedesImport()) {
            return Optional.empty();
        } else if (analysis.last().offset() < 0) {
            return gone(analysis, node, held);
        } else if (analysis.recovery().filter(AssumedRecovery::wentBack).isPresent()) {
            return lostByRecovery(node, held, MessageChecks.namesakes(analysis, rows));
        }
        WipedMetadata wipe = WipedMetadata.of(analysis, held);
        return wipe.unknown().isEmpty() ? Optional.empty()
            : givenUp(analysis, node, wipe.unknown()).or(() -> unknownTopics(analysis, node, wipe));
    }

    /** A topic that had messages before a recovery, and that the recovered log has never heard of, was given up with it. */
    private static Optional<Problem> givenUp(Analysis analysis, BrokerCopy node, List<Replica> unknown) {
        long recovered = Traces.lastLossyRecovery(analysis.cluster()).orElse(-1);
        if (recovered < 0 || !unknown.stream().allMatch(one -> one.why() == Why.ALREADY_STRAY && isOlder(one, recovered))) {
            return Optional.empty();
        }
        String what = Nodes.of(analysis).name(List.of(node.id())) + " still has " + withMessages(unknown)
            + " of topics that were given up in the recovery of " + Times.second(recovered);
        return Optional.of(Problem.diagnosed(RuleId.N07, Effect.NOTE, node.id(), what,
            Assessment.of(Urgency.OVER, RootCause.own(MetadataChecks.class), IncidentWords.sentence(what))
                .about(List.of(node.id())).at(recovered).needs(Action.of(Type.FOLLOW_UP, List.of(node.id()), "Once you no longer "
                    + "need the messages that the recovery gave up, move the *-stray folders out of the log directories."))));
    }

    private static boolean isOlder(Replica replica, long time) {
        FolderFiles files = new DirectoryFiles(replica.disk().orElseThrow()).of(replica.folder().orElseThrow());
        return IntStream.range(0, files.segments().size()).mapToLong(segment -> files.largestTimestamp(segment).atLeast())
            .anyMatch(written -> 0 <= written && written < time);
    }

    private static Optional<Problem> unknownTopics(Analysis analysis, BrokerCopy node, WipedMetadata wipe) {
        List<Replica> unknown = wipe.unknown();
        boolean coming = unknown.stream().anyMatch(one -> one.why() == Why.UNKNOWN_TOPIC);
        StrayFolders strays = StrayFolders.of(analysis, node.id());
        Clause folders = Clause.it(coming ? "would " + strays.fateOf(withMessages(unknown))
            : "has renamed " + withMessages(unknown) + " to *-stray");
        Optional<Origin> birth = wipe.birth();
        boolean hasGoneBack = analysis.lineage().breaks().stream()
            .anyMatch(event -> event.isCertain() && event.kind().isSuccession());
        if (birth.isEmpty() && unknown.size() < wipe.held().size() && !hasGoneBack) {
            return Optional.of(Problem.of(RuleId.N07, Effect.NOTE, node,
                    folders.plus(", whose topics may have been deleted before "
                + "the log begins"), Action.of(Type.FOLLOW_UP,
                "If those topics were deleted, nothing is wrong. " + (coming ? strays : StrayFolders.RENAMED).advice())));
        }
        boolean most = wipe.areMostUnknown();
        String cause = "the metadata does not have " + (unknown.size() == 1 ? "that topic id" : "those topic ids");
        Effect effect = coming ? Effect.ENDANGERS : Effect.AT_RISK;
        if (wipe.isShown()) {
            String how = WipedMetadata.wasRestored(analysis, node.id()) ? "the metadata log went back to an earlier state"
                : "the controller was formatted again (its log begins at " + Times.second(birth.get().timestamp()) + ")";
            cause = how + ", so it does not know these topics";
            effect = coming ? Effect.ENDANGERS : Effect.LOST;
        }
        // Folders of earlier topics with today's names do not mean that the metadata is lost.
        Set<String> today = analysis.replicas().outlooks().stream().filter(outlook -> outlook.partition().isPresent())
            .map(Outlook::name).collect(Collectors.toSet());
        boolean namesakes = coming && !most && unknown.stream().allMatch(one -> today.contains(one.partition()));
        Action[] fix = namesakes ? new Action[] {save(node, unknown, "that have an unknown topic id")}
            : keep(analysis, unknown);
        Problem problem = Problem.of(RuleId.N07, effect, node, folders.plus(", because " + cause), fix).affecting(unknown);
        String name = Nodes.of(analysis).name(List.of(node.id()));
        String summary = coming ? "Do not start " + name + ": " + folders.withPronoun() + "."
            : IncidentWords.sentence(name + " has renamed " + Names.count(unknown.size(), "partition folder") + " with messages "
                + "to *-stray");
        String why = IncidentWords.sentence(cause);
        return Optional.of(problem.assessed(one -> one.saying(summary).because(why)));
    }

    /** Nobody has to look for the old log if a copy has it. */
    private static Action[] keep(Analysis analysis, List<Replica> unknown) {
        if (analysis.keptCopy().isPresent() && !Generations.lostTails(analysis).isEmpty()) {
            // The plan has the recovery from the chosen side.
            return new Action[] {KEEP[0]};
        }
        List<DirectoryId> topics = unknown.stream().map(one -> one.folder().orElseThrow().topicId().orElseThrow()).toList();
        Stream<String> earlier = analysis.generations().stream()
            .filter(lost -> topics.stream().allMatch(topic -> lost.end().flatMap(end -> end.topicWithId(topic)).isPresent()))
            .flatMap(lost -> Generations.of(lost).endedBy().stream()).map(end -> end.sources().get(0));
        Stream<String> kept = analysis.lineage().breaks().stream().filter(Break::isUnfinished)
            .flatMap(event -> event.holders().stream()).flatMap(holder -> analysis.cluster().series().of(holder).stream())
            .filter(copy -> idsIn(copy, analysis).containsAll(topics)).map(copy -> copy.id().name());
        return Stream.concat(earlier, kept).reduce((first, last) -> last)
            .map(old -> new Action[] {KEEP[0], Action.of(Type.CHECK, "The old metadata log is in the copy " + old
                + ". With that copy as --from and the controllers as --voters, `kraft-audit recover --plan` shows how to "
                + "bring the topics back. A recovery only works on controllers that have not run since they were copied.")})
            .orElse(KEEP);
    }

    /** The ids that the changes in the log of a copy name. */
    private static List<DirectoryId> idsIn(CopyHistory copy, Analysis analysis) {
        return analysis.cluster().branches().stream().filter(branch -> branch.copies().contains(copy.id().name()))
            .flatMap(branch -> analysis.journalOf(branch).stream()).flatMap(journal -> journal.changes().stream())
            .filter(change -> change.at().offset() < copy.endOffset()).flatMap(change -> change.entity().id().stream()).toList();
    }

    private static Action save(BrokerCopy node, List<Replica> folders, String which) {
        return DiskCommands.forEach(Type.SAVE, node, folders, "Save the folders " + which
            + ". `kafka-dump-log.sh` reads their messages", (to, one) -> to.copyOut(one.folderName()));
    }

    private static String withMessages(List<Replica> replicas) {
        return Names.count(replicas.size(), "partition folder") + " with messages (" + BrokerRows.names(replicas) + ")";
    }

    /** Partitions that were created or moved after the end of a recovered log. Up to 3.6, Kafka deletes their folders. */
    private static Optional<Problem> lostByRecovery(BrokerCopy node, List<Replica> held, List<Replica> movedOut) {
        Set<String> saved = movedOut.stream().map(Replica::place).collect(Collectors.toSet());
        Set<Why> unwanted = Set.of(Why.UNKNOWN_TOPIC, Why.TOPIC_DELETED, Why.UNKNOWN_PARTITION, Why.NOT_ASSIGNED);
        List<Replica> lost = held.stream().filter(one -> unwanted.contains(one.why()) && !saved.contains(one.place())).toList();
        if (lost.isEmpty()) {
            return Optional.empty();
        }
        Action save = save(node, lost, "of partitions that the recovered log does not assign there");
        return Optional.of(Problem.of(RuleId.N07, Effect.ENDANGERS, node, "the recovered log does not assign "
            + BrokerRows.names(lost) + " to it, so it would give up those messages", save).affecting(lost));
    }

    private static Optional<Problem> gone(Analysis analysis, BrokerCopy node, List<Replica> held) {
        boolean mayBeElsewhere = node.node().settings().isPresent() && !node.whole()
            || node.node().settings().filter(one -> !one.isController()).isPresent() && analysis.nodes().size() == 1
            || analysis.neighbours().stream().anyMatch(other -> other.last().offset() >= 0);
        return mayBeElsewhere ? Optional.empty()
            : Optional.of(Problem.of(RuleId.N07, Effect.ENDANGERS, node, "without its metadata log, which is gone or was not "
                + "copied, it would " + StrayFolders.of(analysis, node.id()).fateOf(withMessages(held)), KEEP).affecting(held));
    }
}
