package kraftaudit.replay.cluster;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.replay.textlog.Ending;
import kraftaudit.replay.textlog.KafkaProcess;
import kraftaudit.replay.textlog.LogEvent;
import kraftaudit.replay.textlog.NodeLog;

/**
 * What all text logs of a capture say.
 *
 * @param nodes by cluster id and node id; lines of no known node come last
 * @param files every file that was read, by name
 */
public record TextLogs(List<NodeLog> nodes, List<FileRead> files) {
    /** A capture without text logs. */
    public static final TextLogs NONE = new TextLogs(List.of(), List.of());

    public TextLogs {
        nodes = List.copyOf(nodes);
        files = List.copyOf(files);
    }

    /**
     * How much of a file was understood.
     *
     * @param notUnderstood lines that neither begin nor continue an entry
     * @param shortened     lines that were too long to keep whole
     * @param overLimit     entries that were only counted, or left out, because the file has too many different ones
     * @param failure       why it could not be read to its end
     * @param unreadOfQuorum those of the lines that were not understood which the Raft client or the controller wrote
     * @param quietLogger   a logger whose INFO lines about the quorum are missing from it
     * @param missedRecord  the first record that its controller took part in, and about which no line was found although the
     *                      file covers that time
     * @param isShort       whether {@code collect} kept only its lines about the quorum, starts and stops
     */
    public record FileRead(String name, long lines, long notUnderstood, long shortened, long overLimit,
        Optional<String> failure, long unreadOfQuorum, Optional<String> quietLogger, Optional<MissedRecord> missedRecord,
        boolean isShort) {

        /** Whether the lines that were not understood could hide trouble: they are more than a tenth, or about the quorum. */
        public boolean hasMuchUnread() {
            return notUnderstood * 10 > lines || unreadOfQuorum > 0 || missedRecord.isPresent();
        }
    }

    /**
     * Something that a controller took part in, and that Kafka always logs.
     *
     * @param time in milliseconds since 1970; empty unless the metadata log has a record of it
     */
    public record MissedRecord(Kind kind, OptionalLong time) {
        /** What the lines would be about. */
        public enum Kind { ELECTION, VOTER_CHANGE, VOTERS_AT_START, END_OF_LEADERSHIP, ENDS_OF_LINES }
    }

    /** Without the nodes that have short logs. Those lack the errors that tell one cause of a failure from another. */
    public TextLogs whole() {
        Set<String> shortened = files.stream().filter(FileRead::isShort).map(FileRead::name).collect(Collectors.toSet());
        return shortened.isEmpty() ? this
            : new TextLogs(nodes.stream().filter(node -> node.files().stream().noneMatch(shortened::contains)).toList(), files);
    }

    /** The logs that name a node id, of whichever cluster. */
    public List<NodeLog> ofNode(int nodeId) {
        return nodes.stream().filter(node -> node.nodeId().equals(OptionalInt.of(nodeId))).toList();
    }

    public Stream<LogEvent> events(int nodeId) {
        return ofNode(nodeId).stream().flatMap(log -> log.events().stream());
    }

    public Stream<KafkaProcess> processes(int nodeId) {
        return ofNode(nodeId).stream().flatMap(log -> log.processes().stream());
    }

    /** The {@link NodeLog#current} process in each log of a node. */
    public Stream<KafkaProcess> lastProcesses(int nodeId) {
        return ofNode(nodeId).stream().flatMap(log -> log.current().stream());
    }

    /** How the {@link #lastProcesses} ended, if they did. */
    public Stream<Ending> lastEndings(int nodeId) {
        return lastProcesses(nodeId).flatMap(process -> process.ending().stream());
    }
}
