package kraftaudit.replay.lineage;

import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.reader.event.Event;
import kraftaudit.reader.event.VoterKey;
import kraftaudit.reader.identity.CopyNotes;
import kraftaudit.reader.identity.FileReading;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.cluster.NodeLog;
import kraftaudit.replay.cluster.TextLogs;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.LogState;
import kraftaudit.replay.order.CopyDates;
import kraftaudit.replay.traces.RaftMessage;

/**
 * The log that a cluster has used since its last restore or wipe, and the nodes that have been seen since. Any other node may
 * still have the lost log on its disk.
 *
 * @param start the break with which it began
 * @param seen  the nodes that have run on it, or whose disks were copied since
 */
public record LaterLog(Break start, Set<Integer> seen) {
    public LaterLog {
        seen = Set.copyOf(seen);
    }

    /** Empty if no log has replaced another one, or if the files do not show when. */
    public static Optional<LaterLog> of(Lineage lineage) {
        return lineage.breaks().stream().filter(LaterLog::replacedLog)
            .max(Comparator.comparingLong(event -> event.during().last())).map(event -> since(event, lineage.present()));
    }

    private static boolean replacedLog(Break event) {
        return event.cause().isSuccession() && event.during().hasEnd() && event.doubt() != Break.Doubt.NOT_STARTED;
    }

    private static LaterLog since(Break start, Generation present) {
        long time = start.during().last();
        return new LaterLog(start, Stream.of(copied(present.history(), time), inRecords(present.history(), time),
            inTextLogs(present.logs(), time)).flatMap(nodes -> nodes).collect(Collectors.toSet()));
    }

    private static Stream<Integer> copied(CaptureHistory history, long time) {
        Stream<Integer> withLog = history.series().current().stream().filter(copy -> showsDiskSince(copy, time))
            .flatMap(copy -> copy.id().nodeId().stream().boxed());
        Stream<Integer> withoutLog = history.others().stream()
            .filter(disk -> !isNotedBefore(disk.scan().copyNotes().flatMap(FileReading::value), time))
            .flatMap(disk -> disk.id().nodeId().stream().boxed());
        return Stream.concat(withLog, withoutLog);
    }

    private static boolean showsDiskSince(CopyHistory copy, long time) {
        return CopyDates.lastWritten(copy).orElse(-1) >= time || !isNotedBefore(CopyDates.of(copy).notes(), time);
    }

    /** A plain copy has no date, and counts as one of the present. */
    private static boolean isNotedBefore(Optional<CopyNotes> notes, long time) {
        return notes.filter(noted -> noted.from().toEpochMilli() < time).isPresent();
    }

    private static Stream<Integer> inRecords(CaptureHistory history, long time) {
        return history.main().stream().flatMap(main -> main.state().events().from(0).stream()).map(LogState.Sourced::event)
            .filter(event -> event.at().timestamp() >= time).flatMap(LaterLog::participants);
    }

    /** A controller registers once it has loaded the log, and a broker is unfenced once it has caught up. */
    private static Stream<Integer> participants(Event event) {
        if (event instanceof Event.LeaderChange election) {
            return election.grantingVoters().stream().map(VoterKey::id);
        }
        return Side.followerIn(event, 0).stream().boxed();
    }

    private static Stream<Integer> inTextLogs(TextLogs logs, long time) {
        return logs.nodes().stream().filter(log -> log.raftLines().stream().anyMatch(line -> isCommitSince(line, time)))
            .flatMap(log -> log.nodeId().stream().boxed());
    }

    private static boolean isCommitSince(NodeLog.RaftLine line, long time) {
        return line.message() instanceof RaftMessage.Committed && !line.mayBeForged() && line.time().utc().orElse(-1) >= time;
    }
}
