package kraftaudit.audit.views.status;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import kraftaudit.audit.print.Product;
import kraftaudit.audit.print.Times;
import kraftaudit.reader.collect.LastRound;
import kraftaudit.reader.collect.NewestRecord;

/** The JSON of {@code collect --status}. */
public record StatusDocument(int schemaVersion, boolean works, List<Node> nodes) {
    /**
     * @param state       the name of a {@link NodeStatus.State}; later releases can add others
     * @param lastProblem the one that was resolved last; null while there is a current one
     * @param textLog     null if that is unknown, as it is for a collector before 0.9.0
     */
    public record Node(String folder, Optional<Integer> nodeId, String state, boolean works, Optional<String> lastGoodRound,
        Optional<Long> newestOffset, Optional<String> newestRecordTime, List<Gap> gaps, Optional<Long> freeBytes,
        Optional<Long> reserveBytes, Optional<Boolean> sharedWithKafka, Optional<Sealed> lastSeal, Optional<Problem> problem,
        Optional<Problem> lastProblem, Optional<List<String>> deletedCopies, Optional<List<Damage>> damage,
        Optional<TextLog> textLog) {
    }

    /**
     * @param file    the log that was collected most recently; null if there never was one
     * @param problem why none is collected
     */
    public record TextLog(boolean collected, Optional<String> file, Optional<String> lastWritten, Optional<String> problem) {
    }

    /** A file of Kafka that was damaged when it was collected. */
    public record Damage(String file, long position, Optional<String> noticed) {
    }

    /** Both offsets are inclusive. */
    public record Gap(long firstOffset, long lastOffset, Optional<String> noticed) {
    }

    public record Sealed(String month, String sha256) {
    }

    public record Problem(String text, Optional<String> since, Optional<String> until) {
    }

    public static StatusDocument of(List<NodeStatus> nodes) {
        return new StatusDocument(Product.SCHEMA_VERSION, NodeStatus.allWork(nodes),
            nodes.stream().map(StatusDocument::node).toList());
    }

    private static Node node(NodeStatus status) {
        LastRound.Node node = status.node();
        Optional<Problem> problem = node.problem()
            .map(own -> new Problem(own.text(), iso(own.since()), own.until().flatMap(StatusDocument::iso)));
        return new Node(status.folder().folder().toString(), status.nodeId(), status.state().name(), status.state().works(),
            node.goodRound().flatMap(StatusDocument::iso), node.newest().map(NewestRecord::offset),
            node.newest().flatMap(record -> iso(record.time())),
            status.gaps().stream().map(gap -> new Gap(gap.firstOffset(), gap.lastOffset(), iso(gap.noticed()))).toList(),
            status.disk().map(LastRound.Disk::free), status.disk().map(LastRound.Disk::reserve),
            status.disk().map(LastRound.Disk::isShared),
            status.folder().lastSeal().map(seal -> new Sealed(seal.month().toString(), seal.sha256())),
            problem.filter(own -> own.until().isEmpty()), problem.filter(own -> own.until().isPresent()),
            Optional.of(status.deletedCopies()), Optional.of(status.damage().stream()
                .map(damage -> new Damage(damage.file(), damage.position(), iso(damage.noticed()))).toList()),
            node.textLog().map(own -> new TextLog(own.isCollected(), own.last().map(log -> log.file().toString()),
                own.last().flatMap(log -> iso(log.written())), own.lack())));
    }

    private static Optional<String> iso(Instant time) {
        return Times.iso(time.toEpochMilli());
    }
}
