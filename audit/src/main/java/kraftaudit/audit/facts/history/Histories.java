package kraftaudit.audit.facts.history;

import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.reader.batch.Sorted;
import kraftaudit.reader.event.VoterKey;
import kraftaudit.reader.identity.ServerSettings;
import kraftaudit.replay.account.nodes.Absence;
import kraftaudit.replay.account.nodes.Absences;
import kraftaudit.replay.account.nodes.Blame;
import kraftaudit.replay.account.nodes.CauseKind;
import kraftaudit.replay.account.nodes.Chronicle;
import kraftaudit.replay.account.nodes.Interval;
import kraftaudit.replay.account.nodes.NodeHistory;
import kraftaudit.replay.account.nodes.NodeSigns;
import kraftaudit.replay.account.nodes.NodeStates;
import kraftaudit.replay.account.nodes.Reachability;
import kraftaudit.replay.account.nodes.Remedies;
import kraftaudit.replay.account.nodes.Term;
import kraftaudit.replay.copy.LogState;
import kraftaudit.replay.health.Cause;
import kraftaudit.replay.health.Episode;
import kraftaudit.replay.health.Incident;
import kraftaudit.replay.plan.crash.Liveness;
import kraftaudit.replay.state.Action;
import kraftaudit.replay.state.Entity;
import kraftaudit.replay.state.Kind;
import kraftaudit.replay.state.Origin;
import kraftaudit.replay.state.Value;
import kraftaudit.replay.textlog.Ending;

/** The history of each node of a cluster, and the terms of its leaders. */
public final class Histories {
    /** A node whose files end this much earlier than the metadata log went away before the others. */
    public static final long OUTLIVED_MS = 5_000;

    private static final String UNCLEAN = "unclean.leader.election.enable";

    private final Analysis analysis;
    private final List<Absence> noticed;
    private final Absences absences;
    private final Remedies remedies;
    private final Map<Integer, NodeHistory> nodes = new ConcurrentHashMap<>();
    private final Chronicle chronicle;
    /** The faults behind each time without a leader, by the last record before it. */
    private final Map<Origin, List<Absence>> bySilence = new ConcurrentHashMap<>();
    private final Set<Absence> behindSilences = new HashSet<>();

    private Histories(Analysis analysis) {
        this.analysis = analysis;
        noticed = analysis.incidents().stream().flatMap(incident -> incident.absences().stream()).toList();
        absences = analysis.absences();
        remedies = new Remedies(analysis.textLogs(), credentialStored(analysis));
        List<Absence> recorded = analysis.unplanned().stream().flatMap(incident -> incident.absences().stream()).toList();
        chronicle = new Chronicle(recorded, noticed.subList(recorded.size(), noticed.size()), absences,
            analysis.textLogs().nodes().stream().flatMapToInt(log -> log.nodeId().stream()).distinct().mapToObj(this::node)
            .toList());
        analysis.unplanned().forEach(incident -> behindSilences.addAll(faultsBehind(incident)));
    }

    private static OptionalLong credentialStored(Analysis analysis) {
        return analysis.journal().changes().stream().filter(change -> change.entity().kind() == Kind.USER)
            .reduce((earlier, later) -> later).filter(change -> change.action() != Action.DELETED).stream()
            .mapToLong(change -> change.at().timestamp()).findFirst();
    }

    /** Worked out once for each analysis. */
    public static Histories of(Analysis analysis) {
        return analysis.derived(Histories.class, Histories::new);
    }

    public NodeHistory node(int id) {
        NodeStates states = analysis.replicas().states();
        return nodes.computeIfAbsent(id, any -> NodeHistory.of(id, noticed, absences, states, analysis.textLogs()));
    }

    public Chronicle chronicle() {
        return chronicle;
    }

    /** When a fault was present. A leader that was cut off can stay out of reach after its absence. */
    public Interval interval(Absence fault) {
        if (fault.lasts() || absences.reach(fault) != Reachability.RESTORED) {
            return Interval.since(fault.from());
        }
        return Interval.at(fault.from()).with(Interval.at(fault.notice().back().orElseThrow()));
    }

    /** An incident with all that the chronicle knows about its faults. */
    public Incident completed(Incident incident) {
        List<Absence> known = chronicle.completed(incident.absences());
        return known.equals(incident.absences()) ? incident : new Incident(incident.type(), incident.episodes(), incident.until(),
            incident.lasts(), incident.status(), incident.offline(), incident.belowMinIsr(), incident.unclean(),
            incident.alreadyDown(), incident.before(), incident.lost(), known);
    }

    /** Whether some of these starts failed while the metadata log shows their node away, be it for planned work. */
    public boolean failedWhileAway(List<Ending> starts) {
        return noticed.stream().anyMatch(absence -> !Collections.disjoint(absence.failedStarts(), starts));
    }

    /** Whether {@code collect} or the user saw some node running. Without that, all may have died when the log ends. */
    public boolean isAnySeenRunning() {
        // A recovery has stopped them all.
        if (analysis.recovery().isPresent()) {
            return false;
        }
        return analysis.cluster().options().running() || analysis.nodes().stream()
            .flatMap(node -> analysis.replicas().states().signs(node.id()).stream())
            .anyMatch(signs -> signs.has(NodeSigns.Sign.SEEN_RUNNING));
    }

    public Remedies remedies() {
        return remedies;
    }

    /** Whether the files show why a leader was lost during an incident: it failed, or a voter that it needed did. */
    public boolean losesLeaderForKnownCause(Incident incident) {
        List<Integer> voters = QuorumSigns.atEnd(analysis).voters();
        List<Term> lost = absences.terms().stream()
            .filter(term -> term.last() >= incident.began() && term.last() <= incident.until().timestamp()).toList();
        return chronicle.faults().stream().filter(fault -> voters.contains(fault.node()))
            .anyMatch(fault -> lost.stream().anyMatch(fault::canHaveEnded));
    }

    /** The faults of the leader, or of a majority, behind an incident that is only a past time without a leader. */
    public List<Absence> faultsBehind(Incident incident) {
        List<Episode> silences = incident.of(Episode.Type.NO_QUORUM_LEADER);
        if (incident.lasts() || !incident.absences().isEmpty() || silences.size() != 1 || incident.episodes().size() != 1
            || chronicle.faults().isEmpty()) {
            return List.of();
        }
        return bySilence.computeIfAbsent(silences.getFirst().from(), this::faultsThatEndedTerm);
    }

    private List<Absence> faultsThatEndedTerm(Origin last) {
        List<Term> terms = absences.terms();
        int index = Sorted.first(terms.size(), i -> terms.get(i).epoch() >= last.epoch());
        if (index == terms.size() || terms.get(index).epoch() != last.epoch()) {
            return List.of();
        }
        Term lost = terms.get(index);
        List<Integer> voters = votersAt(last);
        List<Absence> faults = chronicle.faults().stream().filter(fault -> !fault.lasts() && fault.canHaveEnded(lost))
            .filter(fault -> fault.node() == lost.leader() || voters.contains(fault.node())).toList();
        List<Integer> struck = faults.stream().map(Absence::node).distinct().toList();
        boolean tookMajority = !voters.isEmpty() && voters.size() - struck.size() <= voters.size() / 2;
        return struck.contains(lost.leader()) || tookMajority ? faults : List.of();
    }

    /** Whether a fault is among the {@link #faultsBehind} an incident. */
    public boolean stoppedQuorum(Absence fault) {
        return behindSilences.contains(fault);
    }

    /** Those of a static quorum are only in the record with which its leader began. */
    private List<Integer> votersAt(Origin record) {
        LogState state = analysis.cluster().main().orElseThrow().state();
        return state.voters().at(record.offset()).value().map(voters -> List.copyOf(voters.ids()))
            .orElseGet(() -> state.elections().filter(change -> change.at().epoch() == record.epoch())
                .limit(1).flatMap(change -> change.voters().stream()).map(VoterKey::id).toList());
    }

    /** The elections that a voter caused while it could not catch up. Without pre-vote, each of its campaigns ends a term. */
    public List<Incident> stormsOf(Absence fault) {
        return analysis.unplanned().stream().filter(incident -> incident.type() == Incident.Type.ELECTION_STORM)
            .filter(storm -> fault.isHeldBack() && storm.episodes().stream().allMatch(elections -> isWithin(elections, fault)))
            .toList();
    }

    /** Whether the last election of a storm was held during a fault, or came of its last timeout. */
    private boolean isWithin(Episode storm, Absence fault) {
        List<Term> terms = absences.terms();
        long last = storm.ended().map(Cause::time).orElse(terms.getLast().elected());
        return fault.from() <= last && last - fault.notice().back().orElse(last) <= OUTLIVED_MS;
    }

    /** Why some nodes are down at the end. Those that only wait for the others are not blamed. */
    public Blame blame(List<Integer> ids) {
        List<NodeHistory> all = ids.stream().map(this::node).toList();
        List<NodeHistory> gone = all.stream().filter(node -> node.liveness() != Liveness.WAITING
            || chronicle.lasting(node.id()).isPresent()).toList();
        return Blame.worst((gone.isEmpty() ? all : gone).stream().map(chronicle::blame).toList());
    }

    /**
     * Who is to blame for an unclean election of some partitions. Empty if they had none, or a setting allows it, so that Kafka
     * only followed the failure of a broker.
     */
    public Optional<Blame> election(List<String> partitions) {
        Set<String> names = new HashSet<>(partitions);
        List<Entity> elected = analysis.health().episodes().stream()
            .filter(episode -> episode.type() == Episode.Type.UNCLEAN_ELECTION).flatMap(episode -> episode.partition().stream())
            .filter(partition -> names.contains(partition.name())).toList();
        Stream<Value> changed = analysis.journal().changes().stream().filter(change -> change.has(UNCLEAN))
            .flatMap(change -> Stream.of(change.of(UNCLEAN).before(), change.of(UNCLEAN).after()));
        Stream<Value> kept = analysis.entitiesAtEnd(Kind.CONFIG).map(config -> config.value(UNCLEAN));
        boolean everStored = Stream.concat(changed, kept).anyMatch(value -> value.toString().strip().equalsIgnoreCase("true"));
        List<ServerSettings> controllers = analysis.settings().values().stream().filter(ServerSettings::isController).toList();
        if (elected.isEmpty() || everStored
            || controllers.stream().anyMatch(file -> file.value(UNCLEAN).filter("true"::equalsIgnoreCase).isPresent())) {
            return Optional.empty();
        }
        return Optional.of(controllers.isEmpty() ? Blame.NONE : new Blame(CauseKind.ADMIN_ACTION, List.of()));
    }

    /** What keeps an incident going, or else what it was about. */
    public Blame blame(Incident incident) {
        List<Integer> away = incident.absences().stream().filter(Absence::lasts).map(Absence::node).distinct().toList();
        Blame blame = Blame.of(incident.absences().isEmpty() ? faultsBehind(incident) : incident.absences());
        if (!away.isEmpty()) {
            blame = blame(away).with(blame);
        }
        // A shutdown does not explain why replicas had fallen behind before it.
        boolean laggedFirst = incident.episodes().getFirst().trigger().type() == Cause.Type.ISR_SHRANK;
        return laggedFirst && away.isEmpty() && blame.kind() == CauseKind.STOPPED ? Blame.NONE : blame;
    }
}
