package kraftaudit.replay.account.nodes;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import kraftaudit.replay.account.nodes.NodeSigns.Sign;
import kraftaudit.replay.cluster.Broker;
import kraftaudit.replay.cluster.TextLogs;
import kraftaudit.replay.plan.crash.Liveness;
import kraftaudit.replay.textlog.Ending;
import kraftaudit.replay.textlog.KafkaProcess;

/**
 * What happened to one node, and its state at the end.
 *
 * @param absences   in the order of the log
 * @param last       why it is away at the end, if the files show that
 * @param liveness   what its log directories and the metadata show about its process
 * @param unanswered what only the text logs show about it
 * @param process    its last process, if its text log shows the start and no end
 * @param disk       what happened to its disk; {@link CauseKind#NOT_SHOWN} if nothing is known to
 */
public record NodeHistory(int id, List<Absence> absences, Optional<Absence> last, Liveness liveness,
                          Optional<Unanswered> unanswered, Optional<KafkaProcess> process, CauseKind disk) {
    /** @param noticed the absences of all nodes that the metadata log shows */
    public static NodeHistory of(int id, List<Absence> noticed, Absences absences, NodeStates states, TextLogs logs) {
        List<Absence> own = noticed.stream().filter(absence -> absence.node() == id)
            .sorted(Comparator.comparingLong(absence -> absence.notice().at().offset())).toList();
        Liveness liveness = states.liveness(id);
        if (absences.isRetired(id)) {
            return new NodeHistory(id, own, Optional.empty(), liveness, Optional.empty(), Optional.empty(), CauseKind.NOT_SHOWN);
        }
        Optional<NodeSigns> signs = states.signs(id);
        long back = lastReturn(id, own, absences);
        Optional<Unanswered> unanswered = Unanswered.of(id, logs)
            .filter(silence -> signs.filter(copy -> wasAliveAfter(copy, silence.missed())).isEmpty())
            .filter(silence -> back - silence.missed() <= Unanswered.RETRY_MS);
        boolean down = liveness.mayBeDown() || unanswered.isPresent();
        CauseKind disk = signs.filter(any -> down).map(copy -> disk(copy, liveness, logs)).orElse(CauseKind.NOT_SHOWN);
        Optional<Absence> last = own.stream().filter(absence -> absence.lasts() && absence.cause().isShown()).findFirst()
            .or(() -> absences.atEnd(id).filter(absence -> liveness != Liveness.STOPPED_CLEANLY || absence.ending().isPresent())
                .filter(absence -> !absence.isSilent() || back - absence.from() <= Unanswered.RETRY_MS)
                .filter(absence -> own.stream().noneMatch(recorded -> cameBackFrom(absence, recorded))));
        Optional<KafkaProcess> process = logs.lastProcesses(id)
            .filter(current -> current.startSeen() && current.ending().isEmpty()).findFirst();
        return new NodeHistory(id, own, last, liveness, unanswered, process, disk);
    }

    /** When a controller last registered again or was elected. Its own files can have been copied before that. */
    private static long lastReturn(int id, List<Absence> own, Absences absences) {
        LongStream registered = own.stream().map(Absence::notice).filter(notice -> notice.type() == Notice.Type.NEW_CONTROLLER)
            .flatMapToLong(notice -> notice.back().stream());
        LongStream elected = absences.terms().stream().filter(term -> term.leader() == id).mapToLong(Term::elected);
        return LongStream.concat(registered, elected).max().orElse(-1);
    }

    /** A process can serve before its text log says that it has finished starting. */
    private static boolean cameBackFrom(Absence absence, Absence recorded) {
        return absence.notice().type() == Notice.Type.NEW_PROCESS && !recorded.lasts() && recorded.isSameAs(absence);
    }

    /** Its last process, if that has neither finished starting nor ended. */
    public Optional<KafkaProcess> starting() {
        return process.filter(current -> current.ready().isEmpty());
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
        if (copy.has(Sign.REGISTERED_LATER) && loggedLater || copy.has(Sign.ACTIVE_LATER) && stoppedLater(copy, logs)) {
            return CauseKind.DISK_RESTORED;
        }
        // After a controlled shutdown, lost writes are those of an earlier crash, in a directory that has been offline since.
        boolean wasShutDown = copy.phase() == Broker.Phase.SHUT_DOWN && copy.has(Sign.SOME_DISK_CLOSED);
        boolean lostWrites = liveness.mayHaveLostWrites() && liveness != Liveness.OLDER_DISK && copy.lostWrites().getAsBoolean();
        return lostWrites && !wasShutDown ? CauseKind.POWER_LOSS : CauseKind.NOT_SHOWN;
    }

    /** Whether it shut down in order well after its files end, and {@code collect} copied them after that. */
    private static boolean stoppedLater(NodeSigns copy, TextLogs logs) {
        return logs.lastEndings(copy.id())
            .filter(ending -> ending.kind() == Ending.Kind.STOPPED).flatMapToLong(ending -> ending.at().utc().stream())
            .anyMatch(stop -> stop - copy.lastRecord() > NodeStates.SAME_MOMENT_MS && copy.lastNote() > stop
                && !copy.has(Sign.SOME_DISK_CLOSED));
    }

    /** Why it is down at the end. A shutdown is the cause only if its text log shows that no start has been tried since. */
    public Blame blame() {
        if (disk.isShown()) {
            return new Blame(disk, List.of(id));
        }
        return last.map(Absence::blame).filter(blame -> blame.kind() != CauseKind.STOPPED || isLeftStopped())
            .orElse(new Blame(CauseKind.NOT_SHOWN, List.of(id)));
    }

    /** Whether this voter is reported as still behind, because its metadata log ends before those of the others. */
    boolean isMissedAsVoter() {
        return absences.stream().anyMatch(absence -> absence.lasts() && absence.notice().type() == Notice.Type.VOTER_BEHIND);
    }

    /** Whether it is fenced at the end, or some source shows that it has failed. */
    public boolean isAway() {
        return last.filter(absence -> absence.cause() != CauseKind.STOPPED).isPresent() || unanswered.isPresent()
            || absences.stream().anyMatch(absence -> absence.lasts() && absence.notice().isOfFencing());
    }

    /**
     * Its absence at the end, if other nodes or its own process show that it has failed. A process that is merely gone may have
     * been ended to take the copy.
     */
    public Optional<Absence> failure() {
        return last.filter(absence -> !disk.isShown() && absence.isSilent());
    }

    /** Its absence at the end, if it was killed, froze or was cut off. No line of its own text log says so. */
    public Optional<Absence> unstated() {
        return failure().or(() -> last.filter(any -> blame().kind() == CauseKind.KILLED));
    }

    /** The fault for which it is away at the end. The files of another disk do not date one, but a recorded shutdown does. */
    Optional<Absence> fault() {
        if (disk == CauseKind.POWER_LOSS) {
            return last.map(absence -> absence.cause() == CauseKind.KILLED ? absence.as(disk) : absence);
        }
        if (disk.isShown()) {
            return last.filter(absence -> absence.notice().isOfFencing() && absence.cause() == CauseKind.STOPPED)
                .filter(absence -> !absence.isFault()).map(absence -> absence.as(disk));
        }
        return last;
    }

    /** Whether its text log ends with a shutdown. */
    public boolean isLeftStopped() {
        return process.isEmpty() && last.filter(absence -> absence.cause() == CauseKind.STOPPED)
            .filter(absence -> absence.ending().isPresent() && !absence.isFault()).isPresent();
    }
}
