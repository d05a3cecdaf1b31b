package kraftaudit.audit.views.status;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Page;
import kraftaudit.audit.print.Style;
import kraftaudit.audit.print.Times;
import kraftaudit.reader.collect.Journal;
import kraftaudit.reader.collect.LastRound;
import kraftaudit.reader.collect.RedactedCopy;
import kraftaudit.reader.collect.TextLogStatus;

/** The status for people. */
public final class StatusText {
    private static final int MOST_GAPS = 3;

    private StatusText() {
    }

    public static String of(List<NodeStatus> nodes, Instant now) {
        long failing = nodes.stream().filter(node -> !node.state().works()).count();
        long lacking = nodes.stream().filter(node -> node.node().textLog().flatMap(TextLogStatus::lack).isPresent()).count();
        String all = Names.count(nodes.size(), "node") + "."
            + (lacking == 0 ? "" : " No text log is collected for " + Names.count(lacking, "node") + ".");
        Page page = new Page(Style.PLAIN).line(0, 2,
            failing == 0 ? "Collecting works for " + all : "Collecting needs attention for " + failing + " of " + all);
        for (NodeStatus node : nodes) {
            page.blank().line(0, 2, node.state() + "  " + node.nodeId().map(id -> "node " + id + " in ").orElse("")
                + node.folder().folder());
            if (node.isOfRedactedCopy()) {
                page.line(2, 2, RedactedCopy.NOTICE);
            }
            explanation(node, now).ifPresent(sentence -> page.line(2, 2, sentence));
            page.table(2, rows(node, now));
            node.node().textLog().filter(log -> !log.isCollected()).ifPresent(log -> page.line(2, 2, advice(log, node)));
        }
        return page.toString();
    }

    private static Optional<String> explanation(NodeStatus node, Instant now) {
        return switch (node.state()) {
            case OK -> Optional.empty();
            case KAFKA_SILENT -> Optional.of("The collector works, but Kafka adds no records: it is stopped or has no leader.");
            case PARTIAL -> Optional.of("The metadata records are collected, but something else is not.");
            case STUCK -> Optional.of("No records are collected. Fix the problem before Kafka deletes them.");
            case STALE -> Optional.of(node.lastRound().isAfter(now) ? "The last round is in the future, so a clock is wrong."
                : "There was no round in the last " + Times.lasted(node.maxAge().toMillis()) + " (--max-age). "
                    + (node.isSealedToTheEnd() ? "Its last month is sealed. If the controller is gone for good, keep this "
                        + "folder for `check`, and leave it out of --status. Otherwise start the collector again."
                        : "Check that the collector runs, and that it can write to this folder."));
        };
    }

    private static String advice(TextLogStatus log, NodeStatus node) {
        return "Without a text log, `kraft-audit check` can be INCOMPLETE after an election, so fix this before Kafka deletes "
            + "its old logs. Give the collector the folder of server.log as a further PATH, and let its account read the files. "
            + "If Kafka logs only to its console, or not at INFO, add a file appender for server.log."
            + (log.isLost() ? " If you removed the log on purpose, stop the collector and delete " + node.folder().statusFile()
                + "." : "");
    }

    private static String textLog(TextLogStatus status, Instant now) {
        Optional<String> written = status.last().map(log -> "last written at " + withAge(log.written(), now));
        return status.lack().map(lack -> "none: " + lack + written.map(words -> ". The one before was " + words).orElse(""))
            .orElseGet(() -> status.last().orElseThrow().file() + ", " + written.orElseThrow());
    }

    private static List<List<String>> rows(NodeStatus status, Instant now) {
        LastRound.Node node = status.node();
        List<List<String>> rows = new ArrayList<>();
        node.currentProblem().ifPresent(problem -> rows.add(List.of("problem", problem.text()
            + (status.disk().isPresent() ? " (since " + time(problem.since()) + ")" : ""))));
        rows.add(List.of("last good round", node.goodRound().map(round -> withAge(round, now)).orElse("none")));
        rows.add(List.of("newest record", node.newest()
            .map(record -> withAge(record.time(), now) + ", offset " + Names.number(record.offset())).orElse("unknown")));
        rows.add(List.of("text log", node.textLog().map(log -> textLog(log, now)).orElse("unknown")));
        rows.add(List.of("gaps", gaps(status.gaps())));
        if (!status.deletedCopies().isEmpty()) {
            rows.add(List.of("deleted", Names.some(status.deletedCopies().stream()) + ". Restore that from a backup, or "
                + "`kraft-audit check` is INCOMPLETE for its time."));
        }
        if (!status.damage().isEmpty()) {
            rows.add(List.of("damage", Names.some(status.damage().stream().map(damage -> damage.file() + " at byte "
                + damage.position() + ", noticed at " + time(damage.noticed()))) + ". Audit Kafka's own log directory."));
        }
        rows.add(List.of("free space", status.disk().map(disk -> Names.bytes(disk.free()) + ", with a reserve of "
            + Names.bytes(disk.reserve()) + (disk.isShared() ? "; shared with Kafka" : "")).orElse("unknown")));
        status.folder().lastSeal().ifPresent(seal -> rows.add(List.of("last seal", seal.month() + " " + seal.sha256())));
        node.problem().ifPresent(problem -> problem.until().ifPresent(until -> rows.add(List.of("resolved problem",
            problem.text() + " (from " + time(problem.since()) + " to " + time(until) + ")"))));
        return rows;
    }

    private static String gaps(List<Journal.Gap> gaps) {
        if (gaps.isEmpty()) {
            return "none recorded";
        }
        int earlier = Math.max(0, gaps.size() - MOST_GAPS);
        return gaps.stream().skip(earlier)
            .map(gap -> "offsets " + Names.range(gap.firstOffset(), gap.lastOffset()) + ", noticed at " + time(gap.noticed()))
            .collect(Collectors.joining("; ")) + (earlier > 0 ? "; and " + earlier + " earlier" : "")
            + ". Other nodes may have these records.";
    }

    private static String withAge(Instant time, Instant now) {
        return time(time) + (time.isAfter(now) ? "" : " (" + Times.lasted(Duration.between(time, now).toMillis()) + " ago)");
    }

    private static String time(Instant time) {
        return Times.second(time.toEpochMilli());
    }
}
