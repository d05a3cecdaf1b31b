package kraftaudit.audit.views.logs;

import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import kraftaudit.audit.facts.Severity;
import kraftaudit.audit.facts.trouble.LogTrouble;
import kraftaudit.audit.facts.trouble.Stories;
import kraftaudit.audit.print.CsvForm;
import kraftaudit.audit.print.Means;
import kraftaudit.audit.print.Product;
import kraftaudit.audit.print.Table;
import kraftaudit.audit.print.Table.Within;
import kraftaudit.audit.print.Times;
import kraftaudit.replay.textlog.Ending;
import kraftaudit.replay.textlog.KafkaProcess;
import kraftaudit.replay.textlog.KnownMessage;
import kraftaudit.replay.textlog.LogEvent;
import kraftaudit.replay.textlog.LogLevel;
import kraftaudit.replay.textlog.LogTime;
import kraftaudit.replay.textlog.NodeLog;
import kraftaudit.replay.textlog.RootException;

/** The JSON and the CSV of {@code logs}. */
public record LogsDocument(int schemaVersion, List<TroubleEntry> trouble, List<NodeEntry> nodes, List<FileEntry> files) {
    public static final Table<Within<NodeEntry, EventEntry>> TABLE = Table.<Within<NodeEntry, EventEntry>>empty()
        .with("cluster_id", line -> line.parent().clusterId())
        .with("node", line -> line.parent().node(), "The node that logged it.")
        .with(Table.of(EventEntry.class), Within::row);

    /**
     * Something that an operator has to know.
     *
     * @param cause       the id of its entry in the catalogue
     * @param mayBeForged whether a client could have written its lines; then there is no advice
     * @param causeKind   as in a diagnosis
     * @param lasts       whether it still stands when the node's log ends
     */
    public record TroubleEntry(Optional<String> clusterId, OptionalInt node, LogTrouble.Kind kind, Severity severity,
        String summary, Optional<String> cause, Optional<String> meaning, Optional<String> advice, boolean mayBeForged,
        String causeKind, List<Integer> causeNodes, boolean lasts) {
    }

    /** @param settings the harmless ones of its last dump */
    public record NodeEntry(Optional<String> clusterId, OptionalInt node, Optional<String> release, NodeLog.ZoneSource zoneSource,
        List<String> files, List<SettingEntry> settings, List<EventEntry> events) {
    }

    /** A setting of a node. */
    public record SettingEntry(String name, String value) {
    }

    /**
     * A start, an end or an event.
     *
     * @param timestamp in UTC; as written and without Z if the zone is unknown
     * @param zone      the offset of the node's clock from UTC
     * @param cause     for an end: the id of its cause in the catalogue
     */
    public record EventEntry(
        @Means("When it was first logged.") Optional<String> timestamp,
        @Means("When it was last logged.") Optional<String> lastTimestamp,
        @Means("How often it was logged.") long count,
        @Means("The level of the line, such as INFO or ERROR.") LogLevel level,
        @Means("PROCESS_START, PROCESS_END, UNRECOGNIZED, or the name of a known message such as DISK_FULL.") String kind,
        @Means("What it says.") String summary,
        @Means("The text log that has it.") String file,
        @Means("The number of its first line in that file.") long line,
        @Means("The time zone of the text log. If it is empty, the zone is unknown and the times are as written.")
        Optional<String> zone,
        @Means("For the end of a process, how it ended.") Optional<Ending.Kind> ending,
        @Means("For the end of a process, the known message that caused it.") Optional<String> cause,
        @Means("The Java exception that was logged.") Optional<String> exception,
        @Means("The release of Kafka that started.") Optional<String> release) {
    }

    /** How much of a file was understood. */
    public record FileEntry(String name, long lines, long notUnderstood, long shortened, long overLimit,
        Optional<String> failure) {
    }

    public static LogsDocument of(ChosenLogs logs) {
        return new LogsDocument(Product.SCHEMA_VERSION, logs.trouble().stream().map(LogsDocument::entry).toList(),
            logs.nodes().stream().map(LogsDocument::entry).toList(), logs.files().stream().map(file -> new FileEntry(file.name(),
                file.lines(), file.notUnderstood(), file.shortened(), file.overLimit(), file.failure())).toList());
    }

    private static TroubleEntry entry(LogTrouble trouble) {
        Optional<KnownMessage> known = trouble.cause().flatMap(LogEvent::known);
        return new TroubleEntry(trouble.node().clusterId(), trouble.node().nodeId(), trouble.kind(), trouble.severity(),
            Stories.of(trouble).sentences(), trouble.cause().map(LogEvent::kind),
            known.map(KnownMessage::means), known.map(KnownMessage::advice).filter(any -> !trouble.mayBeForged()),
            trouble.mayBeForged(), trouble.blame().kind().name(), trouble.blame().nodes(), trouble.lasts());
    }

    private static NodeEntry entry(ChosenLogs.Node node) {
        NodeLog log = node.log();
        List<SettingEntry> settings = log.settings().<Map<String, String>>map(found -> found.values()).orElse(Map.of()).entrySet()
            .stream().map(setting -> new SettingEntry(setting.getKey(), setting.getValue())).toList();
        return new NodeEntry(log.clusterId(), log.nodeId(), log.release(), log.zoneSource(), log.files(), settings,
            node.rows().stream().map(LogsDocument::entry).toList());
    }

    private static EventEntry entry(LogRow row) {
        Optional<Ending> ending = row.ending();
        return new EventEntry(iso(row.first()), iso(row.last()), row.count(), row.level(), row.kind(), row.summary(),
            row.line().file(), row.line().number(), row.first().offset().map(LogsDocument::zone), ending.map(Ending::kind),
            ending.flatMap(Ending::cause).map(LogEvent::kind), row.event().flatMap(LogEvent::exception).map(RootException::type),
            row.process().flatMap(KafkaProcess::release));
    }

    /** Without a sign in front, which a spreadsheet would take for a formula. */
    private static String zone(ZoneOffset offset) {
        return offset.getTotalSeconds() == 0 ? "UTC" : "UTC" + offset.getId();
    }

    private static Optional<String> iso(LogTime time) {
        Optional<String> text = time.isKnown() ? Times.iso(time.millis()) : Optional.empty();
        return time.offset().isPresent() ? text : text.map(utc -> utc.substring(0, utc.length() - 1));
    }

    /** The events as a table, node by node. */
    public String csv(CsvForm form) {
        return TABLE.csv(form, nodes.stream().flatMap(node -> Within.each(node, node.events())));
    }
}
