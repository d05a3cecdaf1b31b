package kraftaudit.audit.rules.catalogue;

import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.history.Histories;
import kraftaudit.audit.facts.nodes.ClusterEnd;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.audit.facts.nodes.QuorumEnd;
import kraftaudit.audit.facts.trouble.LogTrouble;
import kraftaudit.audit.facts.trouble.Symptoms;
import kraftaudit.audit.remedy.Assessment;
import kraftaudit.audit.remedy.RootCause;
import kraftaudit.audit.remedy.RootCause.Shared;
import kraftaudit.audit.remedy.members.Members;
import kraftaudit.audit.rules.AwayAtEnd;
import kraftaudit.audit.rules.ClusterInput;
import kraftaudit.audit.rules.RuleId;
import kraftaudit.audit.rules.Subject;
import kraftaudit.audit.rules.nodefacts.NodeFacts;
import kraftaudit.audit.rules.start.NextStart;
import kraftaudit.audit.rules.start.Problem;
import kraftaudit.audit.rules.start.StartRules;
import kraftaudit.reader.capture.FileKind;
import kraftaudit.replay.account.nodes.Absences;
import kraftaudit.replay.account.nodes.CauseKind;
import kraftaudit.replay.account.nodes.Meaning;
import kraftaudit.replay.account.nodes.Meaning.Trait;
import kraftaudit.replay.account.nodes.NodeEnd;
import kraftaudit.replay.account.nodes.QuorumAtEnd;
import kraftaudit.replay.account.nodes.Reachability;
import kraftaudit.replay.account.nodes.Unanswered;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.health.Episode;
import kraftaudit.replay.health.Incident;
import kraftaudit.replay.lineage.Break;
import kraftaudit.replay.plan.crash.Liveness;
import kraftaudit.replay.textlog.Ending;
import kraftaudit.replay.textlog.Field;
import kraftaudit.replay.textlog.LogEvent;
import kraftaudit.replay.textlog.NodeLog;

/** Finds what other rules report about the same event as a text log, so that it makes one diagnosis. */
final class SameEvent {
    /** An error that is still repeated this long after an incident is trouble of its own. */
    private static final long AFTERMATH_MS = 10_000;

    private final Analysis analysis;
    private final Nodes nodes;
    private final Symptoms symptoms;

    SameEvent(ClusterInput input, Nodes nodes, List<LogTrouble> troubles) {
        analysis = input.analysis();
        this.nodes = nodes;
        symptoms = new Symptoms(away(input, nodes, troubles));
    }

    /** The nodes that any source shows to be down or out of reach at the end. */
    private static Set<Integer> away(ClusterInput input, Nodes nodes, List<LogTrouble> troubles) {
        Histories histories = Histories.of(input.analysis());
        QuorumAtEnd quorum = nodes.quorum();
        Set<Integer> away = new HashSet<>(quorum.electionsFail() || quorum.isDeserted() ? quorum.voters() : quorum.down());
        nodes.all().stream().filter(id -> histories.node(id).isAway() || nodes.liveness(id).isKnownDown()).forEach(away::add);
        input.analysis().absences().wrongAddresses().stream().filter(wrong -> wrong.corrected().isEmpty())
            .forEach(wrong -> away.add(wrong.node()));
        histories.chronicle().unrecorded().stream()
            .filter(fault -> input.analysis().absences().reach(fault) == Reachability.BROKEN)
            .forEach(fault -> away.add(fault.node()));
        troubles.stream().filter(trouble -> trouble.kind() == LogTrouble.Kind.DOWN).map(LogTrouble::node)
            .filter(log -> !LogTrouble.isOutdated(input.cluster(), log)).flatMapToInt(log -> log.nodeId().stream())
            .filter(id -> nodes.liveness(id) != Liveness.RUNNING).forEach(away::add);
        return away;
    }

    /** The root causes under which the other rules report it. */
    List<RootCause> rootCauses(LogTrouble trouble, Urgency urgency) {
        AwayAtEnd away = new AwayAtEnd(analysis);
        boolean isPartOfLoss = trouble.kind() == LogTrouble.Kind.FAILED_EARLIER
            && away.faultsInLoss().stream().anyMatch(trouble::tells);
        boolean stands = trouble.lasts() || isPartOfLoss;
        // What a process survived again and again must not join all the incidents in which it did.
        List<RootCause> roots = analysis.unplanned().stream()
            .filter(incident -> incident.absences().stream().anyMatch(trouble::tells))
            .filter(incident -> incident.lasts() || !stands || incident.absences().stream().allMatch(trouble::tells))
            .limit(trouble.kind() == LogTrouble.Kind.SURVIVED ? 1 : Long.MAX_VALUE).map(RootCause::of)
            .collect(Collectors.toList());
        problems(trouble).forEach(problem -> roots.addAll(problem.rootCauses()));
        int node = trouble.node().nodeId().orElse(-1);
        if (urgency == Urgency.DOWN && node >= 0) {
            if (nodes.quorum().electionsFail() && nodes.quorum().campaigning().contains(node)) {
                roots.add(Shared.FAILED_ELECTIONS);
            }
            roots.addAll(away.of(node));
        } else if (isPartOfLoss) {
            roots.addAll(away.of(node));
        } else if (trouble.kind() == LogTrouble.Kind.ONGOING && Trait.ABOUT_PEER.isIn(trouble.events().getFirst())) {
            stillOutOfSync(node).forEach(one -> roots.add(RootCause.of(one)));
        }
        return roots.stream().distinct().toList();
    }

    /** Whether a rule has found the cause in the node's files, and knows the repair better than the catalogue. */
    boolean hasRepair(LogTrouble trouble) {
        return problems(trouble).stream().anyMatch(problem -> !problem.actions().isEmpty());
    }

    /** Whether the node's files are here, and the rule that looks for this cause of a failed start does not find it. */
    boolean isNotInFiles(LogTrouble trouble) {
        Optional<RuleId> rule = trouble.cause().flatMap(LogEvent::known).flatMap(RuleId::of)
            .filter(Subject.DIRECTORIES::includes);
        boolean copied = trouble.node().nodeId().stream().anyMatch(id -> analysis.replicas().node(id).isPresent());
        // The cluster id that a start expects can come from an installer, which the node's files do not show.
        boolean hasRefusedId = trouble.cause().flatMap(cause -> cause.field(Field.CLUSTER))
            .filter(analysis.cluster().clusterIds()::contains).isPresent();
        return trouble.kind() == LogTrouble.Kind.DOWN && rule.isPresent() && copied && !hasRefusedId
            && problems(trouble).isEmpty() && !NodeFacts.failsSinceChange(analysis, trouble.node().nodeId().getAsInt());
    }

    /** Both sides log that their cluster ids differ. Whether the files show that only other nodes have or had the wrong one. */
    boolean isFaultOfPeer(LogTrouble trouble) {
        if (!isAboutClusterId(trouble) || trouble.node().nodeId().isEmpty()) {
            return false;
        }
        Stream<Integer> corrected = analysis.textLogs().nodes().stream().flatMap(log -> log.continuedIn().stream())
            .filter(this::hasCorrectedClusterId).flatMap(log -> log.nodeId().stream().boxed());
        List<Integer> strangers = Stream.concat(Members.of(analysis).otherIds().nodes().stream(), corrected).toList();
        return !strangers.isEmpty() && !strangers.contains(trouble.node().nodeId().getAsInt());
    }

    /** Whether a node gave up because of a cluster id that it no longer has. */
    boolean failedOnFormerClusterId(LogTrouble trouble) {
        return trouble.kind() == LogTrouble.Kind.DOWN && isAboutClusterId(trouble) && hasCorrectedClusterId(trouble.node());
    }

    private static boolean isAboutClusterId(LogTrouble trouble) {
        return trouble.cause().filter(cause -> cause.is("CLUSTER_ID_REJECTED")).isPresent();
    }

    /** Whether a log names another cluster id, and the directories of its node have the quorum's by now. */
    private boolean hasCorrectedClusterId(NodeLog log) {
        Optional<String> ofQuorum = Members.of(analysis).otherIds().ofQuorum();
        return ofQuorum.isPresent() && log.clusterId().isPresent() && !log.clusterId().equals(ofQuorum)
            && analysis.replicas().node(log.nodeId().orElse(-1))
                .filter(copy -> copy.node().disks().stream().allMatch(disk -> disk.clusterId().equals(ofQuorum))).isPresent();
    }

    /** Whether a voter only logs that it waits for a leader, while the files show that it fails to fetch from one. */
    boolean isOfStuckVoter(LogTrouble trouble) {
        return trouble.cause().filter(cause -> cause.is("NO_HIGH_WATERMARK")).isPresent()
            && hasVote(trouble.node().nodeId().orElse(-1), NodeEnd.Vote.STUCK);
    }

    private boolean hasVote(int node, NodeEnd.Vote... votes) {
        return ClusterEnd.of(analysis).voters().stream().anyMatch(end -> end.id() == node && List.of(votes).contains(end.vote()));
    }

    /** The break after which a node halted, because its metadata log was no longer that of the quorum. */
    Optional<Break> breakBehind(LogTrouble trouble) {
        Optional<Ending> halt = trouble.endings().stream().findFirst()
            .filter(first -> first.at().utc().isPresent() && first.cause().filter(SameEvent::isAboutOtherLog).isPresent());
        return halt.flatMap(first -> analysis.lineage().breaks().stream().filter(event -> explains(event, first.at().millis()))
            .reduce((earlier, later) -> later));
    }

    /** A node can keep the log from before a restore or a wipe for a long time. Other breaks end with the second log. */
    private static boolean explains(Break event, long halted) {
        boolean isInTime = event.kind().isSuccession() || halted <= event.during().last();
        return event.isCertain() && event.during().hasEnd() && event.during().first() <= halted + Absences.SLACK_MS && isInTime;
    }

    static boolean isAboutOtherLog(LogEvent error) {
        return error.known().flatMap(RuleId::of).filter(Subject.LINEAGE::includes).isPresent();
    }

    /** Whether a node failed on a metadata log that a recovery replaces, or that has been formatted again and not used since. */
    boolean isOfFormerLog(LogTrouble trouble) {
        boolean isOfLog = trouble.cause().filter(SameEvent::isAboutOtherLog).isPresent();
        if (analysis.recovery().isPresent() && (isOfLog || isAboutClusterId(trouble) && Members.of(analysis)
                .isOfOtherCluster())) {
            return true;
        }
        List<CopyHistory> own = analysis.cluster().series().current().stream()
            .filter(copy -> trouble.node().nodeId().isPresent() && copy.id().nodeId().equals(trouble.node().nodeId())).toList();
        return trouble.kind() == LogTrouble.Kind.DOWN && isOfLog && !own.isEmpty() && own.stream().allMatch(SameEvent::isUnused);
    }

    /** Kafka writes quorum-state at its first start, so a copy that only lacks its segments has that file. */
    private static boolean isUnused(CopyHistory copy) {
        return copy.scan().segments().isEmpty() && copy.scan().directory().all(FileKind.QUORUM_STATE).isEmpty();
    }

    /** Whether repeated errors are what one expects during an incident or an outage that other rules report. */
    boolean isSymptom(LogTrouble trouble) {
        LogEvent event = trouble.events().getLast();
        if (!Symptoms.canBe(trouble)) {
            return false;
        }
        if (event.is("BROKER_FENCED") && analysis.last().timestamp() >= event.last().millis()) {
            // The metadata log has the same event, and what became of the broker.
            return true;
        }
        if (symptoms.include(trouble) || isCallToFormerController(trouble, event)) {
            return true;
        }
        return rootCauses(trouble, Urgency.AT_RISK).isEmpty() && (endsWithReplacement(event)
            || analysis.unplanned().stream().anyMatch(incident -> endsDuring(event, incident, AFTERMATH_MS)));
    }

    /** The other nodes look for a controller that was removed, until they have learnt of the new voters. */
    private boolean endsWithReplacement(LogEvent event) {
        return analysis.absences().removals().entrySet().stream()
            .filter(removal -> event.peer().map(removal.getKey().toString()::equals).orElse(true))
            .anyMatch(removal -> Math.abs(event.last().millis() - removal.getValue()) <= AFTERMATH_MS);
    }

    /** A voter tries the last controller that it knew once more, although that node is now only a broker. */
    private boolean isCallToFormerController(LogTrouble trouble, LogEvent call) {
        int caller = trouble.node().nodeId().orElse(-1);
        if (!call.is("NODE_UNREACHABLE") || !hasVote(caller, NodeEnd.Vote.LEADS, NodeEnd.Vote.FOLLOWS)) {
            return false;
        }
        return nodes.all().stream().filter(id -> call.field(Field.NODE).equals(Optional.of(id.toString())))
            .filter(id -> !nodes.quorum().voters().contains(id)).flatMap(id -> analysis.textLogs().ofNode(id).stream())
            .anyMatch(called -> Unanswered.wentToFormerController(call.last(), trouble.node(), called));
    }

    /** If a start only waits for nodes that are gone, what reports the lost quorum or the first of them. */
    List<RootCause> ofAbsentPeer(LogTrouble trouble) {
        List<Integer> peers = trouble.events().stream().filter(Trait.ABOUT_PEER::isIn)
            .flatMap(event -> nodes.all().stream().filter(id -> isAboutAbsent(event, id))).toList();
        if (trouble.kind() != LogTrouble.Kind.BLOCKED || peers.size() < trouble.events().size()) {
            return List.of();
        }
        QuorumEnd end = QuorumEnd.of(analysis);
        if (end == QuorumEnd.VOTERS_DOWN || end == QuorumEnd.DESERTED) {
            return List.of(Shared.NODES_DOWN);
        }
        return new AwayAtEnd(analysis).of(peers.getFirst()).stream().limit(1).toList();
    }

    /** A node that only went down together with the caller does not explain why the calls failed until then. */
    private boolean isAboutAbsent(LogEvent event, int peer) {
        return event.peer().equals(Optional.of(Integer.toString(peer))) && Histories.of(analysis).node(peer).last()
            .filter(absence -> event.last().millis() - absence.from() > Histories.OUTLIVED_MS).isPresent();
    }

    /** Whether its truncations are all part of what unclean elections cost. */
    boolean followsElections(LogTrouble tailsCut) {
        return analysis.unplanned().stream().flatMap(incident -> incident.of(Episode.Type.UNCLEAN_ELECTION).stream())
            .flatMap(election -> analysis.replicas().tailsCut(election).stream()).toList().containsAll(tailsCut.events());
    }

    /** Whether its errors were all logged during incidents that are over. */
    boolean passedWithIncidents(LogTrouble trouble) {
        return trouble.events().stream().allMatch(event -> analysis.unplanned().stream()
            .anyMatch(incident -> !incident.lasts() && endsDuring(event, incident, Absences.SLACK_MS)));
    }

    private static boolean endsDuring(LogEvent event, Incident incident, long aftermath) {
        long last = event.last().millis();
        return incident.from().timestamp() - Absences.SLACK_MS <= last
            && (incident.lasts() || last <= incident.until().timestamp() + aftermath);
    }

    /** Whether the log only says that the node gave up, is waiting or cannot log in, and the files show why. */
    boolean isExplainedByFiles(LogTrouble trouble) {
        if (trouble.kind() == LogTrouble.Kind.BLOCKED && isVague(trouble)
            && trouble.node().nodeId().stream().anyMatch(id -> Histories.of(analysis).chronicle().lasting(id).isPresent())) {
            return true;
        }
        boolean isAmbiguous = trouble.cause().filter(Trait.AMBIGUOUS::isIn).isPresent();
        return problems(trouble).stream().anyMatch(problem -> isVague(trouble) || isAmbiguous || isAboutCredentials(problem));
    }

    private static boolean isAboutCredentials(Assessment problem) {
        return problem.blame().filter(blame -> blame.kind() == CauseKind.CREDENTIAL).isPresent();
    }

    private static boolean isVague(LogTrouble trouble) {
        return trouble.cause().filter(cause -> Meaning.of(cause).is(Trait.VAGUE)).isPresent();
    }

    /**
     * What the rule that the catalogue names has found on the node. For a vague error, whatever keeps the node from working, or
     * else the quorum.
     */
    private List<Assessment> problems(LogTrouble trouble) {
        List<Integer> node = trouble.node().nodeId().stream().boxed().toList();
        NextStart start = NextStart.of(analysis);
        if (trouble.kind() == LogTrouble.Kind.ONGOING && trouble.events().getFirst().is("CLIENT_LOGIN_FAILED")) {
            return on(node, start.of(StartRules.CONNECTIONS).stream()).stream().filter(SameEvent::isAboutCredentials).toList();
        }
        if (trouble.kind() != LogTrouble.Kind.DOWN && trouble.kind() != LogTrouble.Kind.BLOCKED) {
            return List.of();
        }
        List<Assessment> ofLevels = on(node, Stream.of(RuleId.C07, RuleId.N14).flatMap(rule -> start.of(rule).stream()));
        if (!ofLevels.isEmpty() && trouble.cause().filter(cause -> cause.is("UNSUPPORTED_LEVEL")).isPresent()) {
            return ofLevels;
        }
        if (!isVague(trouble)) {
            Optional<RuleId> named = trouble.cause().flatMap(LogEvent::known).flatMap(RuleId::of);
            boolean onSettings = named.filter(Subject.SETTINGS::includes).isPresent() || trouble.blame()
                .kind() == CauseKind.SETTING;
            return on(node, Stream.concat(named.stream(), onSettings ? Subject.SETTINGS.rules()
                : Stream.empty()).distinct()
                .flatMap(rule -> start.of(rule).stream()));
        }
        List<Problem> obstacles = StartRules.ROWS.stream().flatMap(rule -> start.of(rule.key()).stream())
            .filter(problem -> problem.effect() == Problem.Effect.REFUSES || problem.effect() == Problem.Effect.BROKEN).toList();
        List<Assessment> own = on(node, obstacles.stream());
        List<Integer> hindered = obstacles.stream().map(Problem::node).filter(nodes.quorum().voters()::contains).toList();
        return own.isEmpty() && !nodes.quorum().worksWithout(hindered) ? on(hindered, obstacles.stream()) : own;
    }

    private static List<Assessment> on(List<Integer> ids, Stream<Problem> problems) {
        return problems.flatMap(problem -> problem.assessment().stream())
            .filter(problem -> !Collections.disjoint(problem.nodes(), ids)).toList();
    }

    private List<Incident> stillOutOfSync(int node) {
        return analysis.unplanned().stream().filter(incident -> incident.episodes().stream()
            .anyMatch(episode -> episode.node() == node && episode.lasts() && episode.type() == Episode.Type.OUT_OF_SYNC))
            .toList();
    }
}
