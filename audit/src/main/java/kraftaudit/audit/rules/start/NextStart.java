package kraftaudit.audit.rules.start;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import kraftaudit.audit.PlanStep;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.Where;
import kraftaudit.audit.facts.history.QuorumSigns;
import kraftaudit.audit.facts.lineage.SecondLogs;
import kraftaudit.audit.facts.replicas.BrokerCopy;
import kraftaudit.audit.facts.replicas.Fate;
import kraftaudit.audit.facts.replicas.Migration;
import kraftaudit.audit.facts.settings.BorrowedDirectory;
import kraftaudit.audit.facts.settings.ClusterSettings;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.Action.Type;
import kraftaudit.audit.rules.RuleId;
import kraftaudit.audit.rules.start.Problem.Effect;
import kraftaudit.reader.batch.Damage;
import kraftaudit.reader.identity.FileReading;
import kraftaudit.reader.identity.ServerSettings;
import kraftaudit.reader.node.Disk;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.account.nodes.QuorumAtEnd;
import kraftaudit.replay.cluster.Broker;
import kraftaudit.replay.copy.CheckpointFacts;
import kraftaudit.replay.copy.CopyHistory;

/**
 * What happens when the copied nodes of a cluster start.
 *
 * @param problems worst first
 */
public record NextStart(List<NodeStart> nodes, List<Problem> problems) {
    public NextStart {
        nodes = List.copyOf(nodes);
        problems = List.copyOf(problems);
    }

    /** What a start leads to, the worst first. */
    public enum Result { DO_NOT_START, REFUSES, IMPAIRED, UNKNOWN, STARTS }

    /** What a result does not cover. */
    public enum Unexamined { FOLDERS, SOME_FOLDERS, SEGMENTS, SETTINGS, CHANGES_UNDER_WAY, METADATA, CONTROLLERS, SOME_SETTINGS }

    /**
     * One node.
     *
     * @param name  such as {@code broker 13}
     * @param fates how many of its replicas have each
     */
    public record NodeStart(int id, String name, Result result, Set<Unexamined> unexamined, Map<Fate, Long> fates) {
    }

    /** Worked out once for each analysis. */
    public static NextStart of(Analysis analysis) {
        return analysis.derived(NextStart.class, NextStart::examine);
    }

    private static NextStart examine(Analysis analysis) {
        List<Problem> problems = new ArrayList<>();
        List<NodeStart> nodes = new ArrayList<>();
        List<Problem> betweenNodes = new ArrayList<>(ConnectionChecks.of(analysis));
        betweenNodes.addAll(MembershipChecks.of(analysis));
        // Such a node fails before it looks at its voters.
        List<Integer> borrowers = BorrowedDirectory.of(analysis).stream().map(BorrowedDirectory::borrower).toList();
        Map<BrokerCopy, List<Problem>> byNode = new IdentityHashMap<>();
        Map<BrokerCopy, Map<Fate, Long>> fatesByNode = new IdentityHashMap<>();
        for (BrokerCopy node : analysis.replicas().nodes()) {
            Optional<CopyHistory> copy = BrokerCopy.history(node.node(), analysis.cluster());
            List<Problem> own = new ArrayList<>(IdentityChecks.of(analysis, node));
            if (!borrowers.contains(node.id())) {
                node.node().settings().flatMap(settings -> QuorumChecks.settings(analysis, node, settings)).ifPresent(own::add);
            }
            own.addAll(SettingsChecks.of(analysis, node));
            own.addAll(AdmissionChecks.of(analysis, node));
            betweenNodes.stream().filter(problem -> problem.node() >= 0 && problem.node() == node.id()).forEach(own::add);
            node.node().settingsFile().filter(NextStart::isRefused).ifPresent(file -> own.add(unread(file)));
            copy.ifPresent(log -> own.addAll(QuorumChecks.log(analysis, node, log)));
            Map<Fate, Long> fates = new EnumMap<>(Fate.class);
            if (node.node().hasFolders() || node.blank() && analysis.replicas().areExamined()) {
                BrokerRows rows = new BrokerRows(node, analysis.replicas().outlooks());
                own.addAll(FolderChecks.of(analysis, rows));
                own.addAll(MessageChecks.of(analysis, rows));
                MetadataChecks.of(analysis, rows).ifPresent(own::add);
                rows.where(any -> true).forEach(replica -> fates.merge(replica.why().fate(), 1L, Long::sum));
            }
            own.addAll(DirectoryChecks.of(analysis, node, own));
            byNode.put(node, own);
            fatesByNode.put(node, Collections.unmodifiableMap(fates));
        }
        List<Problem> ofRestart = new ArrayList<>(CrashChecks.of(analysis,
            analysis.replicas().nodes().stream().flatMap(node -> byNode.get(node).stream()).toList()));
        ofRestart.addAll(EarlierRepairs.of(analysis));
        ofRestart.addAll(RepairDamage.of(analysis));
        for (BrokerCopy node : analysis.replicas().nodes()) {
            Optional<CopyHistory> copy = BrokerCopy.history(node.node(), analysis.cluster());
            Predicate<Problem> isOwn = problem -> problem.node() >= 0 && problem.node() == node.id();
            List<Problem> own = Stream.concat(ofRestart.stream().filter(isOwn), byNode.get(node).stream()).toList();
            ofRestart.removeIf(isOwn);
            own.forEach(problem -> problems.add(copy.filter(log -> problem.where().offset().isEmpty() && problem.node() >= 0)
                .map(log -> problem.at(Where.copy(log.id().name()))).orElse(problem)));
            Set<Unexamined> unexamined = unexamined(analysis, node, copy);
            nodes.add(new NodeStart(node.id(), name(node), result(own, unexamined), unexamined, fatesByNode.get(node)));
        }
        problems.addAll(ofRestart);
        problems.addAll(MissingMessages.of(analysis));
        problems.addAll(LostMessages.of(analysis));
        problems.addAll(SettingsChecks.withoutCopy(analysis));
        problems.addAll(WorkChecks.of(analysis));
        problems.addAll(PeerChecks.of(analysis));
        problems.addAll(ContainerChecks.of(ClusterSettings.of(analysis).byId().values(), analysis.last().offset() >= 0));
        betweenNodes.stream().filter(problem -> problem.node() < 0).forEach(problems::add);
        QuorumChecks.withoutVoters(analysis).ifPresent(problems::add);
        analysis.looseSettings().stream().filter(NextStart::isRefused).forEach(file -> problems.add(unread(file)));
        analysis.end().filter(end -> analysis.last().offset() >= 0).ifPresent(end -> {
            problems.addAll(AddressChecks.registered(analysis, end));
            problems.addAll(MisdirectedListeners.of(analysis));
            problems.addAll(UpgradeChecks.of(analysis, end));
        });
        problems.sort(Comparator.comparing(Problem::effect));
        return new NextStart(nodes, problems);
    }

    /** A copy that cannot be opened says nothing about the node, and F01 reports it. */
    private static boolean isRefused(FileReading<ServerSettings> file) {
        return file.value().isEmpty() && !file.isDenied();
    }

    private static Problem unread(FileReading<ServerSettings> file) {
        return Problem.ofCluster(RuleId.N08, Effect.AT_RISK, file.file().name() + " could not be read: "
            + file.oddities().get(0).found() + (file.notRead() ? ", expected " + file.oddities().get(0).expected() : ""),
            Action.of(Type.FOLLOW_UP, "Check the file on the node."
                + (file.notRead() ? "" : " A backslash in a path has to be doubled.")));
    }

    private static boolean isBroker(BrokerCopy node) {
        return node.phase() != Broker.Phase.UNREGISTERED || node.node().disks().stream().anyMatch(Disk::servedBroker);
    }

    private static String name(BrokerCopy node) {
        return node.id() < 0 ? node.node().disks().get(0).label() : (isBroker(node) ? "broker " : "node ") + node.id();
    }

    private static Result result(List<Problem> problems, Set<Unexamined> unexamined) {
        List<Effect> effects = problems.stream().map(Problem::effect).toList();
        boolean held = problems.stream().filter(problem -> problem.effect() != Effect.REFUSES)
            .flatMap(problem -> problem.assessment().stream()).flatMap(assessment -> assessment.actions().stream())
            .anyMatch(action -> action.type().holdsBack());
        if (held && !effects.contains(Effect.BROKEN) || effects.stream().anyMatch(Effect::forbidsStart)) {
            return Result.DO_NOT_START;
        } else if (effects.contains(Effect.REFUSES)) {
            return Result.REFUSES;
        }
        return effects.contains(Effect.BROKEN) ? Result.IMPAIRED : unexamined.contains(Unexamined.METADATA)
            || unexamined.contains(Unexamined.CONTROLLERS) ? Result.UNKNOWN : Result.STARTS;
    }

    private static Set<Unexamined> unexamined(Analysis analysis, BrokerCopy node, Optional<CopyHistory> copy) {
        Set<Unexamined> left = EnumSet.noneOf(Unexamined.class);
        if (node.node().hasFolders()) {
            if (!node.whole() || analysis.replicas().isExcerpt(node.id())) {
                left.add(Unexamined.SOME_FOLDERS);
            }
            if (node.node().disks().stream().anyMatch(disk -> disk.contents().listed())) {
                left.add(Unexamined.SEGMENTS);
            }
            if (!hasLatestMetadata(analysis)) {
                left.add(Unexamined.CONTROLLERS);
            }
            if (node.changing()) {
                left.add(Unexamined.CHANGES_UNDER_WAY);
            }
        } else if (isBroker(node) && !node.blank()) {
            left.add(Unexamined.FOLDERS);
        }
        if (node.node().settings().isEmpty()) {
            left.add(Unexamined.SETTINGS);
        } else if (ClusterSettings.of(analysis).isInDoubt(node.id())) {
            left.add(Unexamined.SOME_SETTINGS);
        }
        boolean disputed = analysis.cluster().conflict() || analysis.cluster().clusterIds().size() > 1
            || SecondLogs.family(analysis).count() > 1;
        boolean lacksLog = analysis.last().offset() < 0 && !QuorumChecks.isNewCluster(analysis);
        if (disputed || lacksLog || node.node().disks().get(0).meta().isEmpty()
            || Migration.hasZooKeeper(node.node()) || copy.filter(NextStart::isDamaged).isPresent()) {
            left.add(Unexamined.METADATA);
        }
        return Collections.unmodifiableSet(left);
    }

    /** A node that is down does not know what was decided since, such as an unclean election. */
    private static boolean hasLatestMetadata(Analysis analysis) {
        QuorumAtEnd quorum = QuorumSigns.atEnd(analysis);
        List<BrokerCopy> nodes = analysis.replicas().nodes();
        return nodes.stream().anyMatch(node -> node.metadataEnd() > 0 && quorum.voters().contains(node.id()))
            && (quorum.voters().size() == 1 || nodes.size() > 1);
    }

    /** Other rules report the damage. Whether Kafka gets past it depends on its release and on where it lies. */
    private static boolean isDamaged(CopyHistory copy) {
        return !copy.scan().readWholeLog() || !copy.held().gaps().isEmpty() || copy.held().firstBreak().isPresent()
            || copy.scan().lacksLog() || copy.scan().leaderEpochs().filter(file -> file.value().isEmpty()).isPresent()
            || copy.scan().partitionMetadata().filter(file -> !file.oddities().isEmpty()).isPresent()
            || copy.scan().scans().stream().flatMap(scan -> scan.regions().stream()).anyMatch(Damage.class::isInstance)
            || copy.held().startOffset() > copy.checkpoints().stream().filter(CheckpointFacts::usable)
                .mapToLong(one -> one.id().endOffset()).max().orElse(0);
    }

    /** The same, but no node counts as starting that the plan holds back, perhaps because of trouble on other nodes. */
    public NextStart under(List<PlanStep> plan, CaptureHistory cluster) {
        String clusterId = String.join(";", cluster.clusterIds());
        List<PlanStep> holds = plan.stream()
            .filter(step -> step.clusterId().equals(clusterId) && Type.of(step).holdsBack()).toList();
        return new NextStart(nodes.stream().map(node -> isHeld(node, holds)
            ? new NodeStart(node.id(), node.name(), Result.DO_NOT_START, node.unexamined(), node.fates()) : node).toList(),
            problems);
    }

    private static boolean isHeld(NodeStart node, List<PlanStep> holds) {
        return node.result() == Result.STARTS
            && holds.stream().anyMatch(step -> step.nodes().isEmpty() || step.nodes().contains(node.id()));
    }

    /** A problem with its node, as a clause: {@code do not start broker 13: it would ...}. */
    public String words(Problem problem) {
        return words(problem, NodeStart::name);
    }

    /** @param names says what to call the node */
    String words(Problem problem, Function<NodeStart, String> names) {
        if (problem.node() < 0 && !problem.effect().forbidsStart() && problem.effect() != Effect.REFUSES) {
            return problem.what();
        }
        String node = nodes.stream().filter(one -> one.id() >= 0 && one.id() == problem.node()).map(names).findFirst()
            .orElse(problem.node() >= 0 ? "node " + problem.node() : "the node of " + problem.where().copy());
        if (problem.effect().forbidsStart()) {
            return "do not start " + node + ": " + problem.what();
        }
        return problem.effect() == Effect.REFUSES ? node + " refuses to start: " + problem.what()
            : problem.clause().naming(node);
    }

    /** The problems that one rule reports. */
    public List<Problem> of(RuleId rule) {
        return problems.stream().filter(problem -> problem.rule().equals(rule)).toList();
    }
}
