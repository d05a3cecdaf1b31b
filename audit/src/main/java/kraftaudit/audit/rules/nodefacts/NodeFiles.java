package kraftaudit.audit.rules.nodefacts;

import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.trouble.LogTrouble;
import kraftaudit.reader.directory.DirectoryScan;
import kraftaudit.reader.identity.ServerSettings;
import kraftaudit.reader.node.Disk;
import kraftaudit.reader.node.NodeCopy;
import kraftaudit.replay.state.Entity;
import kraftaudit.replay.state.Kind;
import kraftaudit.replay.textlog.Ending;
import kraftaudit.replay.textlog.KafkaProcess;
import kraftaudit.replay.textlog.LogCoverage;
import kraftaudit.replay.textlog.NodeLog;

/**
 * The files of one node.
 *
 * @param id  negative for a text log that names no node
 * @param log empty if it has none that reaches the present
 */
record NodeFiles(Analysis analysis, int id, Optional<NodeCopy> copy, Optional<NodeLog> log) {

    /** A process that fails this soon after its start has not started well. */
    private static final long SETTLED_MS = 60_000;
    private static final long RESET_TIME_MS = Instant.parse("2000-01-02T00:00:00Z").toEpochMilli();

    /** Settings, and the file or the start that they come from. */
    record Source(ServerSettings settings, String place) {
    }

    static List<NodeFiles> of(Analysis analysis) {
        List<NodeLog> logs = analysis.textLogs().nodes().stream()
            .filter(log -> log.current().isPresent() && !LogTrouble.isOutdated(analysis.cluster(), log)).toList();
        // A node logs under the id of its settings, also if it has the wrong disk.
        Map<Integer, NodeCopy> copies = new HashMap<>();
        analysis.nodes().forEach(copy -> copies.putIfAbsent(copy.id(), copy));
        Map<Integer, NodeCopy> configured = new HashMap<>();
        analysis.nodes().forEach(copy -> copy.settings().ifPresent(own -> own.nodeId()
            .ifPresent(id -> configured.merge(id, copy, (first, later) -> later.id() == id ? later : first))));
        copies.putAll(configured);
        Stream<NodeFiles> named = Stream.concat(analysis.nodes().stream().map(NodeCopy::id),
                logs.stream().map(log -> log.nodeId().orElse(-1))).filter(id -> id >= 0).distinct().sorted()
            .map(id -> new NodeFiles(analysis, id, Optional.ofNullable(copies.get(id)),
                logs.stream().filter(log -> log.nodeId().orElse(-1) == id).max(Comparator.comparing(NodeLog::last))));
        return Stream.concat(named, logs.stream().filter(log -> log.nodeId().isEmpty())
            .map(log -> new NodeFiles(analysis, -1, Optional.empty(), Optional.of(log)))).toList();
    }

    Optional<KafkaProcess> process() {
        return log.flatMap(NodeLog::current);
    }

    Optional<Ending> failure() {
        return process().flatMap(KafkaProcess::ending).filter(Ending::isFailure);
    }

    /** Whether its last process ended with a fatal error, or never finished starting. */
    boolean hasFailed() {
        return failure().isPresent() || process().flatMap(KafkaProcess::startup).isPresent();
    }

    /** The last process before the present one that started well. */
    Optional<KafkaProcess> lastGoodStart() {
        return process().flatMap(now -> parts().flatMap(part -> part.processes().stream()).takeWhile(process -> process != now)
            .filter(process -> process.ready().isPresent() && !failedAtOnce(process))
            .filter(process -> analysis.absences().wrongAddresses().stream().noneMatch(wrong -> wrong.process() == process))
            .reduce((earlier, later) -> later));
    }

    /** Its text log has a part for each cluster id that the node has had. The present one comes last. */
    Stream<NodeLog> parts() {
        return Stream.concat(analysis.textLogs().ofNode(id).stream().filter(part -> part.continuedIn().isPresent())
            .sorted(Comparator.comparing(NodeLog::last)), log.stream());
    }

    private static boolean failedAtOnce(KafkaProcess process) {
        return process.ending().filter(Ending::isFailure)
            .filter(end -> end.at().millis() - process.ready().orElseThrow().millis() < SETTLED_MS).isPresent();
    }

    Optional<Source> file() {
        return copy.flatMap(NodeCopy::settingsFile).flatMap(file -> file.value().map(all -> new Source(all, file.file().name())));
    }

    /** Whether its settings file was last written before a process started. Some archives reset all times. */
    boolean isFileOlderThan(KafkaProcess process) {
        long written = copy.flatMap(NodeCopy::settingsFile).filter(file -> file.value().filter(NodeFiles::isPlain).isPresent())
            .map(file -> file.file().path().toFile().lastModified()).orElse(0L);
        return written > RESET_TIME_MS && written < process.first().utc().orElse(0);
    }

    private static boolean isPlain(ServerSettings settings) {
        return settings.overriddenIn().isEmpty() && settings.launch().isEmpty();
    }

    static Optional<Source> printedBy(KafkaProcess process) {
        return process.settings().map(settings -> new Source(settings, process.line().toString()));
    }

    /** Its file, or else what it printed last. */
    Optional<Source> settings() {
        return file().or(() -> lastStart().flatMap(NodeFiles::printedBy));
    }

    Optional<String> release() {
        return lastStart().flatMap(KafkaProcess::release);
    }

    /** Empty if a gap in its log can hide a later start, with another release or other settings. */
    private Optional<KafkaProcess> lastStart() {
        return process().filter(last -> last.ready().stream().noneMatch(ready ->
            log.orElseThrow().coverage().hasGap(LogCoverage.Lines.LIFE, ready.millis(), last.last().millis())));
    }

    Optional<String> clusterId() {
        return copy.flatMap(own -> own.disks().get(0).clusterId());
    }

    String metaProperties() {
        Disk disk = copy.orElseThrow().disks().get(0);
        return disk.scan().flatMap(DirectoryScan::metaProperties).map(read -> read.file().name()).orElse(disk.label());
    }

    /** Kafka prints the values that were set with kafka-configs.sh in place of those of the file. */
    boolean isDynamic(String key) {
        Stream<Entity> now = analysis.entitiesAtEnd(Kind.CONFIG);
        return now.anyMatch(config -> config.resource().filter(resource -> !resource.isTopic()).isPresent()
            && config.origin(key).isPresent());
    }

    NodeFact fact(NodeFact.Kind kind, String subject, String text, long count, List<String> evidence) {
        return new NodeFact(String.join(";", analysis.cluster().clusterIds()), id < 0 ? List.of() : List.of(id), kind, subject,
            text, count, evidence);
    }
}
