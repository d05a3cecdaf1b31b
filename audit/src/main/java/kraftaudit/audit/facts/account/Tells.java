package kraftaudit.audit.facts.account;

import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.replay.account.facts.Fault;
import kraftaudit.replay.account.facts.IncidentAccount;
import kraftaudit.replay.account.facts.When;
import kraftaudit.replay.account.nodes.Absence;
import kraftaudit.replay.account.nodes.Blame;
import kraftaudit.replay.account.nodes.CauseKind;
import kraftaudit.replay.account.nodes.Interval;
import kraftaudit.replay.health.Incident;

/** Whether an incident of the account includes something that one source shows by itself. */
public record Tells(IncidentAccount account) {
    private static final Set<Incident.Type> OF_FAULTS = EnumSet.of(Incident.Type.UNCLEAN_ELECTION,
        Incident.Type.LOG_DIRECTORY_FAILED, Incident.Type.BROKER_FLAPPING, Incident.Type.PARTITIONS_OFFLINE,
        Incident.Type.BELOW_MIN_ISR, Incident.Type.NO_QUORUM_LEADER, Incident.Type.BROKERS_DOWN, Incident.Type.VOTERS_BEHIND,
        Incident.Type.REPLICAS_OUT_OF_SYNC, Incident.Type.UNEXPLAINED_RESTART);
    private static final Set<CauseKind> STATES =
        EnumSet.of(CauseKind.KILLED, CauseKind.FROZEN, CauseKind.CUT_OFF, CauseKind.SLOW_NETWORK, CauseKind.NOT_SHOWN);

    public static Interval during(Incident incident) {
        return new Interval(incident.began(), incident.lasts() ? When.NEVER : incident.until().timestamp());
    }

    /** When the first node of an incident that it tells went away, as the chronology lists that. */
    public long began(Incident incident, Analysis analysis) {
        Stream<Fault> away = account.faults().stream()
            .filter(fault -> incident.absences().stream().anyMatch(absence -> Unnoticed.isSame(fault, absence)));
        Stream<Fault> dropped = Unnoticed.of(incident, analysis).spells().stream().map(Unnoticed::fault);
        return Stream.concat(away, dropped).mapToLong(fault -> SpanWords.listed(fault.span().from())).min()
            .orElseGet(incident::began);
    }

    /** What the records of the metadata log show. */
    public boolean recorded(Incident incident) {
        if (incident.type() == Incident.Type.LOST_CHANGES) {
            return delay(during(incident));
        }
        return account.time().overlaps(during(incident)) && tell(List.of(this), incident);
    }

    /** The first of those that overlap an incident of the records, if they tell all of it between them. */
    public static Optional<IncidentAccount> together(List<IncidentAccount> accounts, Incident incident) {
        List<Tells> parts =
            accounts.stream().filter(account -> account.time().overlaps(during(incident))).map(Tells::new).toList();
        return parts.stream().map(Tells::account).min(Comparator.comparingLong(one -> one.time().first()))
            .filter(_ -> tell(parts, incident));
    }

    private static boolean tell(List<Tells> parts, Incident incident) {
        return OF_FAULTS.contains(incident.type()) && (!incident.lasts() || parts.stream().anyMatch(Tells::lasts))
            && incident.absences().stream().filter(Absence::isFault)
                .allMatch(absence -> parts.stream().anyMatch(part -> part.hasFaultOf(absence.culprit())));
    }

    /** A fault of some nodes. */
    public boolean fault(List<Integer> nodes, Interval time, boolean isOngoing) {
        return account.time().overlaps(time) && (!isOngoing || lasts()) && nodes.stream().allMatch(this::hasFaultOf);
    }

    /** Whether the account's states are all that is known of a fault. It lacks the words of an error. */
    public static boolean isOnlyState(Blame blame) {
        return STATES.contains(blame.kind());
    }

    /** Whether a line or a disk says why one of its nodes failed. */
    public boolean hasStatedReason() {
        return account.faults().stream().anyMatch(own -> own.reason().isPresent());
    }

    /** A time in which commits were late or absent. */
    public boolean delay(Interval time) {
        return account.heldUp().stream().anyMatch(spell -> spell.span().possible().overlaps(time));
    }

    public boolean lasts() {
        return account.span().lasts() || account.faults().stream().anyMatch(fault -> fault.span().lasts());
    }

    private boolean hasFaultOf(int node) {
        return account.faults().stream().anyMatch(fault -> fault.nodes().contains(node));
    }
}
