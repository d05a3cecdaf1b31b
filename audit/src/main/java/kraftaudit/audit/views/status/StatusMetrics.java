package kraftaudit.audit.views.status;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import kraftaudit.reader.collect.LastRound;
import kraftaudit.reader.collect.NewestRecord;
import kraftaudit.reader.collect.RedactedCopy;

/** The status in Prometheus' text format. An unknown value has no sample. */
public final class StatusMetrics {
    private static final String PREFIX = "kraft_audit_collector_";
    private static final List<Gauge> GAUGES = List.of(
        new Gauge("up", "1 if collecting works, and otherwise 0.", status -> Optional.of(status.state().works() ? 1L : 0L)),
        new Gauge("last_good_round_timestamp_seconds", "When the collector last had all of the node's records.",
            status -> status.node().goodRound().map(Instant::getEpochSecond)),
        new Gauge("max_age_seconds", "How old the last round may be.", status -> Optional.of(status.maxAge().toSeconds())),
        new Gauge("newest_record_timestamp_seconds", "When the newest collected record was written.",
            status -> status.node().newest().map(record -> record.time().getEpochSecond())),
        new Gauge("newest_record_offset", "The offset of the newest collected record.",
            status -> status.node().newest().map(NewestRecord::offset)),
        new Gauge("gaps", "The gaps that are recorded in the folder.", status -> Optional.of((long) status.gaps().size())),
        new Gauge("deleted_copies", "The copies that the journals list, and that are gone.",
            status -> Optional.of((long) status.deletedCopies().size())),
        new Gauge("damaged_files", "How often one of Kafka's files was damaged when it was collected.",
            status -> Optional.of((long) status.damage().size())),
        new Gauge("text_log", "1 if the node's server.log is collected, and 0 if the collector has none.",
            status -> status.node().textLog().map(log -> log.isCollected() ? 1L : 0L)),
        new Gauge("free_bytes", "The free space at the last round.", status -> status.disk().map(LastRound.Disk::free)),
        new Gauge("reserve_bytes", "The free space at which collecting pauses.",
            status -> status.disk().map(LastRound.Disk::reserve)));

    private record Gauge(String name, String help, Function<NodeStatus, Optional<Long>> value) {
    }

    private StatusMetrics() {
    }

    public static String of(List<NodeStatus> nodes) {
        StringBuilder text = new StringBuilder();
        for (Gauge gauge : GAUGES) {
            text.append(header(gauge.name(), gauge.help()));
            for (NodeStatus node : nodes) {
                gauge.value().apply(node).ifPresent(value -> text.append(sample(gauge.name(), labels(node), value)));
            }
        }
        nodes.stream().filter(NodeStatus::isOfRedactedCopy).findFirst()
            .ifPresent(any -> text.append("# " + RedactedCopy.NOTICE + "\n"));
        text.append(header("state", "1 for the current state, and 0 for the others."));
        for (NodeStatus node : nodes) {
            for (NodeStatus.State state : NodeStatus.State.values()) {
                text.append(sample("state", labels(node) + ",state=\"" + state + "\"", state == node.state() ? 1 : 0));
            }
        }
        return text.toString();
    }

    private static String header(String name, String help) {
        return "# HELP " + PREFIX + name + " " + help + "\n# TYPE " + PREFIX + name + " gauge\n";
    }

    private static String sample(String name, String labels, long value) {
        return PREFIX + name + "{" + labels + "} " + value + "\n";
    }

    private static String labels(NodeStatus node) {
        String folder = node.folder().folder().toString().replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
        return "folder=\"" + folder + "\",node_id=\"" + node.nodeId().map(String::valueOf).orElse("") + "\"";
    }
}
