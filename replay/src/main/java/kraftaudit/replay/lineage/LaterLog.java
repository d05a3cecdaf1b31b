package kraftaudit.replay.lineage;

import java.util.Comparator;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.reader.event.Event;
import kraftaudit.reader.event.VoterKey;
import kraftaudit.reader.identity.CopyNotes;
import kraftaudit.reader.identity.FileReading;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.cluster.TextLogs;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.EpochSpan;
import kraftaudit.replay.copy.LogState;
import kraftaudit.replay.copy.order.CopyDates;
import kraftaudit.replay.copy.traces.RaftMessage;
import kraftaudit.replay.textlog.NodeLog;

/**
 * The log that a cluster has used since its last restore or wipe, and the nodes that have been seen since. Any other node may
 * still have the lost log on its disk.
 *
 * @param start the break with which it began
 * @param time  by when it was in use
 * @param seen  the nodes that have run on it, whose disks were copied since, or that are known to have the lost log
 */
public record LaterLog(Break start, long time, Set<Integer> seen) {
    public LaterLog {
        seen = Set.copyOf(seen);
    }

    /** Empty if no log has replaced another one. */
    public static Optional<LaterLog> of(Lineage lineage) {
        return lineage.breaks().stream().filter(LaterLog::replacedLog)
            .max(Comparator.comparingLong(event -> event.during().last())).map(event -> since(event, lineage.present()));
    }

    private static boolean replacedLog(Break event) {
        return event.cause().isSuccession() && event.doubt() != Break.Doubt.NOT_STARTED;
    }

    private static LaterLog since(Break start, Generation present) {
        long time = start.during().hasEnd() ? start.during().last() : beginningOfLastEpoch(present.history());
        return new LaterLog(start, time, Stream.of(copied(present.history(), start, time), inRecords(present.history(), time),
            inTextLogs(present.logs(), time)).flatMap(nodes -> nodes).collect(Collectors.toSet()));
    }

    /** A later log begins with an election, so a break without a date was no later than the last one. */
    private static long beginningOfLastEpoch(CaptureHistory history) {
        OptionalInt last = history.main().map(main -> main.held().lastEpoch()).orElse(OptionalInt.empty());
        return history.series().current().stream().flatMap(copy -> copy.epochs().stream())
            .filter(span -> last.equals(OptionalInt.of(span.epoch()))).mapToLong(EpochSpan::firstTimestamp).min().orElse(0);
    }

    private static Stream<Integer> copied(CaptureHistory history, Break start, long time) {
        Stream<Integer> withLog = history.series().current().stream().filter(copy -> showsDiskSince(copy, time))
            .flatMap(copy -> copy.id().nodeId().stream().boxed());
        Stream<Integer> withoutLog = history.others().stream()
            .filter(disk -> !isNotedBefore(disk.scan().copyNotes().flatMap(FileReading::value), time))
            .flatMap(disk -> disk.id().nodeId().stream().boxed());
        return Stream.of(withLog, withoutLog, start.holders().stream()).flatMap(nodes -> nodes);
    }

    /** A plain copy without a later record can be of any time. It can even be the backup. */
    private static boolean showsDiskSince(CopyHistory copy, long time) {
        return CopyDates.lastWritten(copy).orElse(-1) >= time
            || CopyDates.of(copy).noted().filter(noted -> noted.toEpochMilli() >= time).isPresent();
    }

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
