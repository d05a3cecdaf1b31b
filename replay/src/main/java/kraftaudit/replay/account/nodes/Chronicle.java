package kraftaudit.replay.account.nodes;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The one list of a cluster's faults, from which all commands select. A fault is an {@link Absence} with a cause that nobody
 * wanted. Several detectors can notice the same one, and then the first of them counts.
 */
public final class Chronicle {
    private final List<Absence> atEnd;
    private final List<Absence> faults;
    private final List<Absence> unrecorded;

    /**
     * @param recorded the absences in the incidents of the metadata log
     * @param routine  those that pass for routine there
     * @param nodes    the histories of the nodes that have text logs
     */
    public Chronicle(List<Absence> recorded, List<Absence> routine, Absences detected, List<NodeHistory> nodes) {
        atEnd = nodes.stream().flatMap(node -> node.fault().stream()).toList();
        List<Absence> all = new ArrayList<>(recorded);
        TimeIndex<Absence> known = new TimeIndex<>();
        recorded.stream().filter(Absence::isFault).forEach(fault -> known.add(fault, fault.extent()));
        for (List<Absence> noticed : List.of(routine, detected.retirements(), detected.lostLeads(), atEnd, detected.restarts(),
            detected.standstills(), detected.slowLinks(), detected.isolations())) {
            for (Absence absence : noticed) {
                if (absence.isFault() && known.near(absence.extent()).noneMatch(absence::isSameAs)) {
                    all.add(absence);
                    known.add(absence, absence.extent());
                }
            }
        }
        unrecorded = Absence.withPowerLoss(all).stream().skip(recorded.size()).sorted(Comparator.comparingLong(Absence::from))
            .toList();
        faults = Stream.concat(completed(recorded).stream(), unrecorded.stream())
            .filter(absence -> absence.isFault() && !absence.isCausedByLeader()).toList();
    }

    /** The absences of an incident, with what only the partition folders of their nodes show. */
    public List<Absence> completed(List<Absence> recorded) {
        List<Absence> powerless = atEnd.stream().filter(fault -> fault.cause() == CauseKind.POWER_LOSS).toList();
        return recorded.stream().map(absence -> absence.cause() == CauseKind.KILLED && absence.lasts()
            && powerless.stream().anyMatch(absence::isSameAs) ? absence.as(CauseKind.POWER_LOSS) : absence).toList();
    }

    /** A broker that lost contact with a failed leader has no fault of its own. */
    public List<Absence> faults() {
        return faults;
    }

    /** The faults that are in no incident, in the order of time. */
    public List<Absence> unrecorded() {
        return unrecorded;
    }

    /** The fault for which a node is away at the end. */
    public Optional<Absence> lasting(int node) {
        return faults().stream().filter(fault -> fault.node() == node && fault.lasts()).findFirst();
    }

    /** Why a node is down at the end. The other nodes can show that what looks like a kill was a power loss. */
    public Blame blame(NodeHistory node) {
        Blame own = node.blame();
        return own.kind() == CauseKind.KILLED ? lasting(node.id()).map(Absence::blame).orElse(own) : own;
    }
}
