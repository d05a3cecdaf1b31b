package kraftaudit.audit.facts.account;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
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

    /** What the records of the metadata log show. */
    public boolean recorded(Incident incident) {
        Interval time = new Interval(incident.began(), incident.lasts() ? When.NEVER : incident.until().timestamp());
        return OF_FAULTS.contains(incident.type()) && account.time().overlaps(time) && (!incident.lasts() || lasts())
            && incident.absences().stream().filter(Absence::isFault).allMatch(absence -> hasFaultOf(absence.culprit()));
    }

    /** A fault of some nodes. One whose error is known is not included, because the account lacks the words of that error. */
    public boolean fault(Blame blame, List<Integer> nodes, Interval time, boolean isOngoing) {
        return STATES.contains(blame.kind()) && account.time().overlaps(time) && (!isOngoing || lasts())
            && nodes.stream().allMatch(node -> account.faults().stream()
                .anyMatch(own -> own.nodes().contains(node) && own.reason().isEmpty()));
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
