package kraftaudit.audit.rules.catalogue;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.account.Accounts;
import kraftaudit.audit.facts.history.CommonClock;
import kraftaudit.audit.facts.history.Histories;
import kraftaudit.audit.facts.lineage.BreakIncidents;
import kraftaudit.audit.facts.nodes.ClusterEnd;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.audit.facts.nodes.QuorumEnd;
import kraftaudit.audit.facts.words.AbsenceWords;
import kraftaudit.audit.facts.words.CauseWords;
import kraftaudit.audit.facts.words.IncidentWords;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.Action.Type;
import kraftaudit.audit.remedy.Assessment;
import kraftaudit.audit.remedy.Purpose;
import kraftaudit.audit.remedy.RootCause;
import kraftaudit.audit.remedy.members.Members;
import kraftaudit.audit.remedy.tools.KafkaTools;
import kraftaudit.audit.rules.controllers.MajorityWords;
import kraftaudit.audit.rules.controllers.MissedFetches;
import kraftaudit.audit.rules.controllers.Replacements;
import kraftaudit.replay.account.nodes.Absence;
import kraftaudit.replay.account.nodes.Blame;
import kraftaudit.replay.account.nodes.CauseKind;
import kraftaudit.replay.account.nodes.NodeEnd;
import kraftaudit.replay.account.nodes.Notice;
import kraftaudit.replay.cluster.Broker;
import kraftaudit.replay.health.Cause;
import kraftaudit.replay.health.Episode;
import kraftaudit.replay.health.Incident;
import kraftaudit.replay.health.Reach;
import kraftaudit.replay.plan.crash.Liveness;
import kraftaudit.replay.state.Change;
import kraftaudit.replay.state.ConfigResource;
import kraftaudit.replay.state.Difference;
import kraftaudit.replay.state.Entity;
import kraftaudit.replay.state.Origin;

/** How urgent an incident is, and what it needs. All findings about one incident share it as their root cause. */
record IncidentAssessments(Analysis analysis, Incident incident) {
    private static final Set<CauseKind> CAN_RECUR = Set.of(CauseKind.KILLED, CauseKind.POWER_LOSS, CauseKind.DISK_FULL);

    /** The incident as a whole, without what its unclean elections cost. */
    static Assessment of(Analysis analysis, Incident incident) {
        return new IncidentAssessments(analysis, incident).whole();
    }

    private Assessment whole() {
        List<Integer> nodes = Stream.concat(incident.brokers().stream(), incident.episodes().stream()
            .filter(episode -> episode.partition().isEmpty()).map(Episode::node)).distinct().sorted().toList();
        List<String> partitions = incident.episodes().stream()
            .filter(episode -> episode.lasts() || !incident.lasts()).flatMap(episode -> episode.partition().stream())
            .distinct().map(Entity::name).toList();
        List<String> story = story();
        List<String> rest = story.size() == 1 ? List.of() : List.of(String.join(" ", story.subList(1, story.size())));
        Assessment whole = Assessment.of(urgency(), RootCause.of(incident), story.get(0)).at(incident.began()).about(nodes)
            .affecting(partitions).because(rest).because(why()).inShort(cause()).needs(actions()).needs(precautions());
        if (analysis.lineage().breaks().stream().anyMatch(event -> BreakIncidents.isReturnFrom(event, incident))) {
            return whole.as(Assessment.Role.DETAIL);
        }
        if (Accounts.incidents(analysis).stream().anyMatch(account -> Accounts.replaces(account, incident))) {
            return Assessment.of(whole.urgency(), RootCause.of(incident), whole.summary()).as(Assessment.Role.DETAIL);
        }
        List<RootCause> same = ofOwnBrokers();
        if (incident.type() == Incident.Type.ELECTION_STORM) {
            return hasKnownCause() ? whole.as(Assessment.Role.CONSEQUENCE) : whole;
        }
        if (!same.isEmpty()) {
            return whole.joining(same).as(Assessment.Role.DETAIL);
        }
        Optional<Absence> leader = failedLeader();
        if (leader.isPresent()) {
            return whole.joining(List.of(rootOf(leader.get()))).as(Assessment.Role.CONSEQUENCE);
        }
        List<Absence> behind = Histories.of(analysis).faultsBehind(incident);
        if (!behind.isEmpty()) {
            return causedBy(behind, whole).noting(Replacements.ending(behind, analysis));
        }
        Optional<MissedFetches> missed = MissedFetches.before(incident, analysis);
        if (missed.isPresent()) {
            MajorityWords words = new MajorityWords(analysis);
            return whole.inShort(List.of()).noting(words.why(missed.get())).about(missed.get().bothSides())
                .needs(words.steps(missed.get()));
        }
        if (onlyRepeatsAnError() || onlyStoppedQuorum()) {
            return whole.as(Assessment.Role.DETAIL);
        }
        return onlyWaitsForStarts() ? whole.as(Assessment.Role.CONSEQUENCE) : whole;
    }

    /** A time without a leader names the faults behind it. It stands under them if they are part of a series. */
    private Assessment causedBy(List<Absence> faults, Assessment silence) {
        List<RootCause> roots = faults.stream().map(this::rootOf).distinct().toList();
        Assessment joined = silence.joining(roots).blaming(Blame.of(faults));
        if (roots.stream().flatMap(root -> RepeatedTrouble.of(analysis, root).stream())
            .anyMatch(series -> series.role() == Assessment.Role.CAUSE)) {
            return joined.as(Assessment.Role.CONSEQUENCE);
        }
        String summary = IncidentWords.sentence(English.and(AbsenceWords.clauses(faults, this::name)) + ", and "
            + IncidentWords.summary(incident) + ", starting at "
            + Times.second(CommonClock.at(analysis, incident.began()).of(incident)));
        return joined.saying(summary).as(Assessment.Role.CAUSE).inShort(List.of())
            .noting(AbsenceWords.evidence(faults.get(0), this::name).stream().toList());
    }

    /** Whether its faults cost no partition, and are named by the time without a leader that they caused. */
    private boolean onlyStoppedQuorum() {
        return !incident.absences().isEmpty() && incident.absences().stream().allMatch(Histories.of(analysis)::stoppedQuorum)
            && !incident.lasts() && incident.episodes().stream().noneMatch(Episode::isOutage);
    }

    /** Whether some faults explain a storm of elections. */
    private boolean hasKnownCause() {
        Histories histories = Histories.of(analysis);
        return histories.losesLeaderForKnownCause(incident)
            || histories.chronicle().faults().stream().anyMatch(fault -> histories.stormsOf(fault).contains(incident));
    }

    /** Whether all that happened is one halt or failed restart, which the node's text log tells better. */
    private boolean onlyRepeatsAnError() {
        if (incident.absences().size() != 1 || incident.episodes().stream().anyMatch(Episode::isOutage)) {
            return false;
        }
        Absence only = incident.absences().get(0);
        return only.isStated() && incident.of(Episode.Type.NO_QUORUM_LEADER).isEmpty()
            && incident.brokers().equals(List.of(only.node()));
    }

    /** Whether the nodes that are still away were all shut down. Whatever keeps them from starting is then the cause. */
    private boolean onlyWaitsForStarts() {
        List<Absence> away = incident.absences().stream().filter(Absence::lasts).toList();
        return !away.isEmpty() && away.stream().allMatch(absence -> absence.cause() == CauseKind.STOPPED);
    }

    /** The fault of a leader, if the brokers of this incident were only missed because of that. */
    private Optional<Absence> failedLeader() {
        List<Absence> own = incident.absences();
        if (own.isEmpty() || !own.stream().allMatch(Absence::isCausedByLeader)) {
            return Optional.empty();
        }
        return Histories.of(analysis).chronicle().faults().stream()
            .filter(fault -> fault.node() == own.get(0).culprit() && fault.covers(own.get(0).from())).findFirst();
    }

    /** What tells a fault. */
    private RootCause rootOf(Absence fault) {
        return analysis.unplanned().stream().filter(other -> other.absences().contains(fault)).map(RootCause::of).findFirst()
            .orElseGet(() -> new RootCause.OfFault(fault));
    }

    /** A combined node whose copy is old is missed twice, at different times. */
    private List<RootCause> ofOwnBrokers() {
        List<Integer> voters = incident.nodes(Episode.Type.VOTER_DOWN);
        if (voters.isEmpty()) {
            return List.of();
        }
        return analysis.unplanned().stream().filter(other -> other != incident)
            .filter(other -> nodes(other.of(Episode.Type.BROKER_DOWN).stream().filter(Episode::lasts).toList())
                .containsAll(voters))
            .map(RootCause::of).toList();
    }

    private String name(List<Integer> ids) {
        return Nodes.of(analysis).name(ids);
    }

    /** A headline, and the sentences that go with it. */
    private List<String> story() {
        List<Integer> fenced = onlyFenced();
        if (!fenced.isEmpty() && fenced.equals(nodes(lasting(Episode.Type.BROKER_DOWN)))) {
            String outage = incident.outageLasts() ? " " + IncidentWords.sentence(IncidentWords.outage(incident)) : "";
            return List.of(IncidentWords.sentence(name(fenced) + Names.verb(fenced.size(), "is", "are")
                + " running, but fenced") + outage);
        }
        List<Absence> replaced = incident.absences().stream().filter(absence -> !absence.isStall() && !absence.lasts())
            .filter(absence -> absence.notice().type() != Notice.Type.DIRECTORY_FAILED).toList();
        List<Episode> silences = incident.of(Episode.Type.NO_QUORUM_LEADER);
        if (incident.lasts() || silences.size() != 1 || !isEveryNode(replaced, silences.get(0))) {
            return IncidentWords.course(incident, this::name, analysis);
        }
        long from = silences.get(0).began().time();
        long until = replaced.stream().mapToLong(absence -> absence.notice().back().orElseThrow()).max().orElseThrow();
        String how = "restarted, and the metadata log shows no controlled shutdown";
        if (replaced.stream().allMatch(absence -> absence.family() == CauseKind.KILLED)) {
            boolean powerless = replaced.stream().anyMatch(absence -> absence.cause() == CauseKind.POWER_LOSS);
            how = powerless ? "lost power" : "was killed or lost power";
        }
        String headline = "The whole cluster was down for up to " + Times.lasted(until - from) + ", starting at "
            + Times.second(from) + ": every node " + how + ".";
        return incident.offline().isEmpty() ? List.of(headline)
            : List.of(headline, IncidentWords.sentence(IncidentWords.outage(incident)));
    }

    /** Whether each of several nodes came back as a new process after a time without a leader, and none had shut down. */
    private boolean isEveryNode(List<Absence> replaced, Episode silence) {
        List<Integer> all = Nodes.of(analysis).all();
        return all.size() > 1 && replaced.stream().map(Absence::node).toList().containsAll(all)
            && replaced.stream().allMatch(absence -> absence.cause() != CauseKind.STOPPED
                && absence.notice().at().offset() > silence.from().offset());
    }

    private Urgency urgency() {
        if (!incident.lasts()) {
            return Urgency.OVER;
        }
        boolean allBack = !incident.absences().isEmpty() && incident.absences().stream().noneMatch(Absence::lasts);
        if (allBack && !incident.mayLoseData() && QuorumEnd.of(analysis).isLeaderless()) {
            // Nobody is left to record that their replicas have caught up.
            return Urgency.UNCERTAIN;
        }
        boolean isDown = incident.outageLasts() || !lasting(Episode.Type.BROKER_DOWN).isEmpty();
        return switch (incident.type()) {
            case SPLIT -> Urgency.ACT_NOW;
            case UNCLEAN_ELECTION, LOG_DIRECTORY_FAILED, BROKER_FLAPPING, PARTITIONS_OFFLINE, BELOW_MIN_ISR,
                BROKERS_DOWN -> isDown ? Urgency.DOWN : Urgency.AT_RISK;
            case NO_QUORUM_LEADER -> Urgency.DOWN;
            case REPLICAS_OUT_OF_SYNC, STUCK_REASSIGNMENT, LOST_CHANGES -> Urgency.AT_RISK;
            // Faults that each cost an election say themselves whether they are over. A stopped quorum elects nobody.
            case ELECTION_STORM -> hasKnownCause() || Nodes.of(analysis).quorum().hasNoLeader()
                ? Urgency.UNCERTAIN : Urgency.AT_RISK;
            case VOTERS_BEHIND -> incident.of(Episode.Type.VOTER_DOWN).isEmpty() ? Urgency.UNCERTAIN : Urgency.AT_RISK;
            case UNEXPLAINED_RESTART -> isLeftDown() ? Urgency.AT_RISK : Urgency.UNCERTAIN;
            case ROLLING_RESTART, RESTART, FULL_SHUTDOWN, UPGRADE, REASSIGNMENT, BROKER_ADDED, BROKER_REMOVED, CATCH_UP ->
                throw new IllegalArgumentException("routine is no finding: " + incident.type());
        };
    }

    /** Whether or not somebody wanted it, a broker that is down while others serve leaves their partitions at risk. */
    private boolean isLeftDown() {
        List<Integer> down = nodes(lasting(Episode.Type.BROKER_DOWN));
        return !down.isEmpty() && Nodes.of(analysis).othersServe(down);
    }

    /** The brokers that are out of service at the end, although their nodes still fetch the metadata log. */
    private List<Integer> onlyFenced() {
        return nodes(lasting(Episode.Type.BROKER_DOWN)).stream()
            .filter(id -> ClusterEnd.of(analysis).nodes().stream().anyMatch(node -> node.id() == id
                && node.state() == NodeEnd.State.UP && node.broker() == Broker.Phase.FENCED)).toList();
    }

    private List<Episode> lasting(Episode.Type type) {
        return incident.of(type).stream().filter(Episode::lasts).toList();
    }

    private static List<Integer> nodes(List<Episode> episodes) {
        return episodes.stream().map(Episode::node).filter(node -> node >= 0).distinct().sorted().toList();
    }

    private List<String> cause() {
        if (incident.earlyLeader().isPresent()) {
            return List.of("Controller " + incident.earlyLeader().get().node()
                    + " went on leading, so it was only copied earlier. "
                + "The files do not show whether " + name(incident.nodes(Episode.Type.VOTER_ENDS_EARLY)) + " kept running too.");
        }
        List<String> evidence = evidence();
        boolean isStated = incident.absences().stream().anyMatch(Absence::isStated);
        if (!evidence.isEmpty() || isStated || Histories.of(analysis).blame(incident).kind().isShown()) {
            return evidence;
        }
        List<Integer> stopped = absent(absence -> absence.cause() == CauseKind.STOPPED);
        if (!stopped.isEmpty()) {
            return Stream.concat(Stream.of(IncidentWords.sentence(name(stopped) + Names.verb(stopped.size(), "was", "were")
                + " shut down")), unexplained().stream()).toList();
        }
        Optional<Absence> unheard = analysis.absences().lostLeads().stream().filter(lost -> !lost.cause().isShown()
            && incident.began() <= lost.notice().at().timestamp()
            && lost.notice().at().timestamp() <= incident.until().timestamp()).findFirst();
        if (unheard.flatMap(Absence::calls).isPresent()) {
            return List.of("The leader, " + name(List.of(unheard.get().node())) + ", froze or was cut off: requests to it timed "
                + "out (" + unheard.get().calls().get().line() + ").");
        }
        boolean stalled = !incident.absences().isEmpty() && incident.absences().stream().allMatch(Absence::isStall);
        String what = stalled ? "Kafka kept running, and the files do not show why its heartbeats stopped."
            : "The files do not show the cause.";
        return Stream.concat(Stream.of(what), changeBefore().stream()).toList();
    }

    private List<Integer> absent(Predicate<Absence> wanted) {
        return incident.absences().stream().filter(wanted).map(Absence::node).distinct().sorted().toList();
    }

    /** The part of the incident that its shutdowns do not explain. */
    private Optional<String> unexplained() {
        List<Integer> unknown = absent(absence -> !absence.cause().isShown());
        if (!unknown.isEmpty()) {
            return Optional.of("The files do not show why " + name(unknown) + " became unavailable.");
        }
        Cause first = incident.episodes().get(0).trigger();
        if (first.type() == Cause.Type.ISR_SHRANK) {
            return Optional.of("The files do not show why " + CauseWords.of(first) + " before that.");
        }
        return Optional.empty();
    }

    /** How we know what struck its nodes. */
    private List<String> evidence() {
        List<String> why = new ArrayList<>();
        Set<Origin> harmful = incident.episodes().stream().filter(Episode::isOutage).map(outage -> outage.trigger().at())
            .collect(Collectors.toSet());
        incident.absences().stream().sorted(Comparator.comparing((Absence absence) -> !absence.lasts())
                .thenComparing(absence -> !harmful.contains(absence.notice().at())))
            .flatMap(absence -> AbsenceWords.evidence(absence, this::name).stream()).findFirst().ifPresent(why::add);
        incident.absences().stream().filter(Absence::lasts).map(absence -> Histories.of(analysis).node(absence.node()))
            .flatMap(node -> AbsenceWords.disk(node, this::name).stream()).distinct().forEach(why::add);
        return why;
    }

    private List<String> why() {
        List<String> why = new ArrayList<>(evidence());
        why.addAll(partitionsByTopic());
        boolean dated = !incident.of(Episode.Type.NO_QUORUM_LEADER).isEmpty()
            || !incident.of(Episode.Type.VOTER_DOWN).isEmpty() || incident.began() < incident.from().timestamp();
        if (!dated && incident.episodes().stream().anyMatch(episode -> episode.trigger().type() == Cause.Type.FENCED)) {
            why.add("Kafka notices missing heartbeats only after a timeout (9 s by default).");
        }
        if (!incident.lasts() && !incident.offline().isEmpty()) {
            why.add(IncidentWords.backOnline(incident, this::name));
        }
        changeBefore().ifPresent(why::add);
        return why;
    }

    private Optional<String> changeBefore() {
        return incident.before().stream().findFirst().filter(this::isRelated).map(change -> "Someone changed "
            + Names.some(change.differences().stream().map(Difference::attribute)) + " on " + change.entity().ownerName() + " at "
            + Times.second(change.at().timestamp()) + ", shortly before the incident began. That may be a coincidence.");
    }

    /** If the worst outage has a single partition, the story has already named it. */
    private List<String> partitionsByTopic() {
        Reach offline = present(incident.offline(), Episode.Type.OFFLINE);
        Reach below = present(incident.belowMinIsr(), Episode.Type.BELOW_MIN_ISR);
        List<String> sentences = new ArrayList<>();
        if (offline.partitions() > 1) {
            sentences.add("Offline partitions by topic: " + Names.byTopic(offline, 3) + ".");
        }
        if (below.partitions() > (offline.isEmpty() ? 1 : 0)) {
            sentences.add("Partitions below min ISR by topic: " + Names.byTopic(below, 3) + ".");
        }
        return sentences;
    }

    /** While an outage lasts, the partitions that are back do not count. */
    private Reach present(Reach all, Episode.Type type) {
        return incident.outageLasts() ? Reach.of(lasting(type), incident.until()) : all;
    }

    /** Whether it changes a setting of the brokers, or of a topic that the incident reached. */
    private boolean isRelated(Change change) {
        return change.entity().resource().filter(resource -> resource.type() == ConfigResource.ALL_BROKERS.type()
            || incident.episodes().stream()
            .flatMap(episode -> episode.partition().stream())
            .anyMatch(partition -> partition.topic().name().equals(resource.name()))).isPresent();
    }

    private List<Action> actions() {
        List<Action> actions = new ArrayList<>();
        List<Episode> down = lasting(Episode.Type.BROKER_DOWN);
        if (incident.type() == Incident.Type.UNEXPLAINED_RESTART && !isLeftDown()) {
            return actions;
        }
        List<Absence> away = incident.absences().stream().filter(Absence::lasts).toList();
        List<Integer> fenced = onlyFenced();
        findCauses(actions, nodes(down.stream().filter(Episode::isFailure)
            .filter(failure -> !fenced.contains(failure.node())).toList()), away);
        add(actions, Type.CHECK, fenced.stream().filter(node -> !isExplained(node)).toList(),
            "Search server.log for failed heartbeats to the controller.");
        List<Integer> running = away.stream().filter(Absence::isUnheard).map(Absence::node).toList();
        List<Integer> voters = nodes(incident.of(Episode.Type.VOTER_DOWN));
        List<Integer> needed = Stream.of(nodes(down).stream(), awaited(), voters.stream()).flatMap(ids -> ids).distinct()
            .toList();
        List<Integer> stopped = needed.stream().filter(node -> !running.contains(node) && !fenced.contains(node)).toList();
        add(actions, Type.START, stopped, lasting(Episode.Type.OFFLINE).isEmpty() ? ""
            : "Kafka then elects a leader for each offline partition by itself, so do not force an unclean election.");
        List<Integer> withoutDirectory = incident.episodes().stream()
            .filter(episode -> episode.lasts() && episode.trigger().type() == Cause.Type.DIRECTORY_FAILED)
            .map(episode -> episode.trigger().node()).toList();
        add(actions, Type.CHECK, withoutDirectory, "Repair the failed log directory without deleting its data. If you move it, "
            + "update log.dirs.");
        List<Integer> toRestart = withoutDirectory.stream()
            .filter(node -> !needed.contains(node) && !analysis.replicas().liveness(node).isKnownDown()).toList();
        if (!toRestart.isEmpty()) {
            actions.add(Action.of(Type.RESTART, toRestart, "Restart Kafka, so that it uses that log directory again.")
                .about(Purpose.Simple.FAILED_DIRECTORY));
        }
        List<Integer> behind = laggards().filter(node -> !needed.contains(node) && !withoutDirectory.contains(node)).toList();
        add(actions, Type.FOLLOW_UP, behind, "Find out why replication is behind.");
        if (lasting(Episode.Type.BELOW_MIN_ISR).stream().anyMatch(episode -> episode.state().replicaCount() > 0
            && episode.state().isrCount() == episode.state().replicaCount())) {
            actions.add(Action.of(Type.ADMINISTER, "Lower min.insync.replicas to the number of replicas with kafka-configs.sh, "
                + "or add replicas. Before 3.7, Kafka refuses every write with acks=all while that setting exceeds the number "
                + "of replicas."));
        }
        if (incident.type() == Incident.Type.STUCK_REASSIGNMENT && needed.isEmpty()) {
            actions.add(Action.of(Type.ADMINISTER, "List the partitions that are still being reassigned.")
                .run(new KafkaTools(analysis).viaBroker("kafka-reassign-partitions.sh").then("--list")));
        }
        List<Integer> early = nodes(incident.of(Episode.Type.VOTER_ENDS_EARLY));
        if (!early.isEmpty()) {
            actions.add(Action.of(Type.ADMINISTER, early, "Check that Kafka is running and has caught up with the quorum's "
                + "leader.")
                .run(new KafkaTools(analysis).viaQuorum(KafkaTools.QUORUM).then("describe --replication")));
        }
        return actions;
    }

    private boolean isExplained(int node) {
        return LoggedTrouble.explainedNodes(analysis).contains(node) || Members.of(analysis).explainedOutages().contains(node);
    }

    /** The brokers that are out of sync at the end, unless the address of their leader explains that. */
    private Stream<Integer> laggards() {
        Predicate<Episode> unexplained = episode -> analysis.absences().wrongAddresses().stream()
            .noneMatch(wrong -> wrong.blocks(episode.state().leader()));
        Stream<Integer> dropped = lasting(Episode.Type.BELOW_MIN_ISR).stream().filter(unexplained).map(Episode::trigger)
            .filter(cause -> cause.type() == Cause.Type.ISR_SHRANK).map(Cause::node);
        return Stream.concat(lasting(Episode.Type.OUT_OF_SYNC).stream().filter(unexplained).map(Episode::node), dropped);
    }

    /** A node is back, but nothing shows that what struck it has been fixed. */
    private List<Action> precautions() {
        return incident.absences().stream().filter(absence -> !absence.lasts())
            .filter(absence -> absence.isUnheard() || CAN_RECUR.contains(absence.cause()) || absence.isCutRestart())
            .filter(absence -> Histories.of(analysis).node(absence.node()).unstated()
                .filter(present -> present.cause() == absence.cause()).isEmpty())
            .map(AbsenceSteps::afterwards).toList();
    }

    /** @param away the absences that last */
    private void findCauses(List<Action> actions, List<Integer> failed, List<Absence> away) {
        Set<Integer> stated = new HashSet<>(failed.isEmpty() ? Set.of() : LoggedTrouble.explainedNodes(analysis));
        for (Absence absence : away) {
            if (absence.isUnheard() || absence.cause() == CauseKind.KILLED) {
                actions.addAll(AbsenceSteps.whileAway(absence, analysis));
                stated.add(absence.node());
            } else if (absence.cause() == CauseKind.STOPPED) {
                stated.add(absence.node());
            }
        }
        stated.addAll(Members.of(analysis).explainedOutages());
        Predicate<Integer> mayHaveLoggedWhy = node -> analysis.textLogs().whole().ofNode(node).isEmpty()
            && analysis.replicas().liveness(node) != Liveness.RUNNING && away.stream().noneMatch(
                absence -> absence.node() == node && absence.cause() == CauseKind.KILLED && absence.ending().isPresent());
        add(actions, Type.CHECK, failed.stream().filter(mayHaveLoggedWhy).toList(),
            "Read the end of server.log to learn why Kafka stopped, and fix that first.");
        add(actions, Type.CHECK, failed.stream().filter(mayHaveLoggedWhy.or(stated::contains).negate()).toList(),
            AbsenceWords.advice(CauseKind.NOT_SHOWN));
    }

    /** The brokers that are down, and that its partitions are waiting for. */
    private Stream<Integer> awaited() {
        Stream<Integer> replicas = incident.episodes().stream().filter(episode -> episode.lasts() && episode.isOutage())
            .flatMap(episode -> episode.state().replicas().stream().boxed());
        return Stream.concat(replicas, nodes(lasting(Episode.Type.REASSIGNMENT)).stream()).distinct()
            .filter(node -> analysis.replicas().liveness(node).isKnownDown());
    }

    private static void add(List<Action> actions, Type type, List<Integer> nodes, String text) {
        if (nodes.stream().anyMatch(node -> node >= 0)) {
            actions.add(Action.of(type, nodes, text));
        }
    }
}
