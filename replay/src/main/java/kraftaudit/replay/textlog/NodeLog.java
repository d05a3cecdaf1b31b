package kraftaudit.replay.textlog;

import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import kraftaudit.reader.identity.ServerSettings;
import kraftaudit.replay.copy.traces.RaftMessage;

/**
 * Everything that the text logs say about one node of one cluster.
 *
 * @param nodeId    empty if the lines do not show which node wrote them
 * @param clusterId empty if no line names it; Kafka only does so at a start
 * @param files     names of the files that hold its lines
 * @param offsets   the offsets from UTC that its clock had, in order
 * @param processes in the order of their starts
 * @param events    by their first time; without those whose role is {@link Role#LIFE}
 * @param failedCalls its latest calls to other nodes that failed, by their first time
 * @param delays    what it logged about followers that fell behind, and about a slow disk, in the order of time
 * @param raftLines what it logged about its voters and its metadata log, in order
 * @param controllerLines what it logged as the active controller about the time that its events took, and about its last writes
 * @param coverage  the times in which a missing line means something
 * @param continuedIn the part with which the same log ends, if the node went on under another cluster id
 */
public record NodeLog(OptionalInt nodeId, Optional<String> clusterId, List<String> files, ZoneSource zoneSource,
    List<ZoneOffset> offsets, List<KafkaProcess> processes, List<LogEvent> events, List<FailedCalls> failedCalls,
    List<Delay> delays, List<RaftLine> raftLines, List<RaftLine> controllerLines, LogCoverage coverage,
    Optional<NodeLog> continuedIn) {
    public NodeLog {
        files = List.copyOf(files);
        offsets = List.copyOf(offsets);
        processes = List.copyOf(processes);
        events = List.copyOf(events);
        failedCalls = List.copyOf(failedCalls);
        delays = List.copyOf(delays);
        raftLines = List.copyOf(raftLines);
        controllerLines = List.copyOf(controllerLines);
    }

    /** What shows the time zone of a node's lines. */
    public enum ZoneSource {
        /** The lines, or their wrappers, name it. */
        LINES,
        /** A start prints the time in UTC as well. */
        START_LINES,
        /** The log of the garbage collector names it. */
        GC_LOG,
        /** A registration or another record is both in the text log and in the metadata log. */
        METADATA_LOG,
        /** The user gave it. */
        OPTION,
        /** Nothing does, so times are as written. */
        UNKNOWN
    }

    /**
     * A replica dropped messages that had been committed.
     *
     * @param offset        the new end of its log
     * @param highWatermark what it had known to be committed
     */
    public record Truncation(String partition, long offset, long highWatermark, LogTime time, LogLine line) {
    }

    /**
     * @param mayBeForged whether it stands where a client's group id could have put it
     * @param state       that of the Raft client after this line
     */
    @SuppressWarnings("exports")
    public record RaftLine(LogTime time, LogLine line, RaftMessage message, boolean mayBeForged, RaftState state) {
        /** Whether it shows that the node read a voters record. The ids are in ascending order. */
        public boolean showsVoters(long offset, List<Integer> ids) {
            return !mayBeForged && message instanceof RaftMessage.Voters read && read.offset() == offset
                && List.copyOf(read.voters().ids()).equals(ids);
        }
    }

    /**
     * The process that shows the state of the node at the end of its logs. That is the last one, unless it failed to start
     * beside an earlier one that never ended. It is empty if the log is {@link #continuedIn continued in} another cluster.
     */
    public Optional<KafkaProcess> current() {
        if (continuedIn.isPresent()) {
            return Optional.empty();
        }
        return processes.stream().filter(process -> process.ending().isEmpty()).reduce((earlier, later) -> later)
            .or(() -> processes.stream().max(Comparator.comparing(KafkaProcess::last).thenComparing(KafkaProcess::first)));
    }

    /** The release of the last process that names one. */
    public Optional<String> release() {
        return processes.stream().flatMap(process -> process.release().stream()).reduce((earlier, later) -> later);
    }

    /** The settings of the last process that printed them. */
    public Optional<ServerSettings> settings() {
        return processes.stream().flatMap(process -> process.settings().stream()).reduce((earlier, later) -> later);
    }

    /** The time of its last line. */
    public LogTime last() {
        LogTime ofEvents = events.stream().map(LogEvent::last).max(Comparator.naturalOrder()).orElse(LogTime.UNKNOWN);
        return processes.stream().map(KafkaProcess::last).filter(time -> time.compareTo(ofEvents) > 0)
            .max(Comparator.naturalOrder()).orElse(ofEvents);
    }

    /** Truncations below the high watermark. Kafka does not log every loss, so an empty list shows nothing. */
    public List<Truncation> truncations() {
        return events.stream().filter(event -> event.is("TRUNCATED_BELOW_HIGH_WATERMARK") && !event.fields().isEmpty())
            .map(event -> new Truncation(event.fields().get(Field.PARTITION), Long.parseLong(event.fields().get(Field.OFFSET)),
                Long.parseLong(event.fields().get(Field.HIGH_WATERMARK)), event.first(), event.line())).toList();
    }
}
