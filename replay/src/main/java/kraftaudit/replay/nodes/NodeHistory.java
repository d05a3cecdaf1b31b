package kraftaudit.replay.nodes;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import kraftaudit.replay.cluster.TextLogs;
import kraftaudit.replay.crash.Liveness;
import kraftaudit.replay.nodes.NodeSigns.Sign;

/**
 * What happened to one node, and its state at the end.
 *
 * @param absences   in the order of the log
 * @param liveness   what its log directories and the metadata show about its process
 * @param unanswered what only the text logs show about it
 * @param disk       what happened to its disk; {@link CauseKind#NOT_SHOWN} if nothing is known to
 */
public record NodeHistory(int id, List<Absence> absences, Liveness liveness, Optional<Unanswered> unanswered, CauseKind disk) {
    public NodeHistory {
        absences = List.copyOf(absences);
    }

    /** @param absences those of all nodes */
    public static NodeHistory of(int id, List<Absence> absences, NodeStates states, TextLogs logs) {
        List<Absence> own = absences.stream().filter(absence -> absence.node() == id)
            .sorted(Comparator.comparingLong(absence -> absence.notice().at().offset())).toList();
        Liveness liveness = states.liveness(id);
        Optional<NodeSigns> signs = states.signs(id);
        Optional<Unanswered> unanswered = Unanswered.of(id, logs)
            .filter(silence -> signs.filter(copy -> wasAliveAfter(copy, silence.since().millis())).isEmpty());
        boolean down = liveness.mayBeDown() || unanswered.isPresent();
        CauseKind disk = signs.filter(any -> down).map(copy -> disk(copy, liveness, logs)).orElse(CauseKind.NOT_SHOWN);
        return new NodeHistory(id, own, liveness, unanswered, disk);
    }

    private static boolean wasAliveAfter(NodeSigns copy, long time) {
        return copy.has(Sign.SEEN_RUNNING) || copy.lastRecord() - time > Unanswered.RETRY_MS;
    }

    private static CauseKind disk(NodeSigns copy, Liveness liveness, TextLogs logs) {
        if (copy.has(Sign.NEW_DISKS)) {
            return CauseKind.DISK_REPLACED;
        }
        boolean loggedLater = logs.ofNode(copy.id()).stream().flatMapToLong(log -> log.last().utc().stream())
            .anyMatch(last -> last - copy.lastRecord() > Absences.SLACK_MS);
        if (copy.has(Sign.REGISTERED_LATER) && loggedLater) {
            return CauseKind.DISK_RESTORED;
        }
        boolean lostWrites = liveness.mayHaveLostWrites() && liveness != Liveness.OLDER_DISK && copy.lostWrites().getAsBoolean();
        return lostWrites ? CauseKind.POWER_LOSS : CauseKind.NOT_SHOWN;
    }

    /** Why it is down at the end. */
    public Blame blame() {
        List<Absence> lasting = absences.stream().filter(Absence::lasts).toList();
        return new Blame(disk.isShown() ? disk : Blame.of(lasting).kind(), List.of(id));
    }
}
