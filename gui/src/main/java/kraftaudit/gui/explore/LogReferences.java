package kraftaudit.gui.explore;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kraftaudit.audit.facts.trouble.LogWords;
import kraftaudit.audit.facts.voters.FateWords;
import kraftaudit.audit.print.English;
import kraftaudit.audit.verdict.diagnosis.Diagnosis;
import kraftaudit.audit.views.logs.LogRow;
import kraftaudit.replay.cluster.TextLogs;
import kraftaudit.replay.copy.traces.RaftMessage;
import kraftaudit.replay.quorum.changes.QuorumChange;
import kraftaudit.replay.textlog.LogEvent;
import kraftaudit.replay.textlog.LogLevel;
import kraftaudit.replay.textlog.NodeLog;

/** Finds the parsed events behind a reference such as {@code server.log:574}. */
public final class LogReferences {
    private static final Pattern NUMBER = Pattern.compile(":([0-9]{1,18})\\b");

    private final Map<Long, List<LogEntry>> byNumber = new HashMap<>();
    private final NodeNames names;
    private final TextLogs logs;

    /** The evidence for a voter change also cites lines of the Raft client, which are not rows of {@code logs}. */
    LogReferences(TextLogs logs, List<LogEntry> rows, NodeNames names) {
        this.names = names;
        this.logs = logs;
        for (NodeLog node : logs.nodes()) {
            for (NodeLog.RaftLine line : node.raftLines()) {
                summary(line.message()).ifPresent(summary -> add(node, new LogRow(line.time(), line.time(), 1,
                    LogLevel.INFO, "RAFT", summary, line.line(), Optional.empty(), Optional.empty(), true)));
            }
        }
        rows.forEach(this::add);
        logs.nodes().forEach(node -> node.current().ifPresent(last -> last.reported().forEach(event -> addOwn(node, event))));
    }

    /** A row of {@code logs} folds the repeats of several processes, while a fact cites the line of the last one. */
    private void addOwn(NodeLog node, LogEvent event) {
        if (byNumber.getOrDefault(event.line().number(), List.of()).stream()
                .noneMatch(entry -> entry.row().line().equals(event.line()))) {
            add(node, new LogRow(event.first(), event.last(), event.count(), event.level(), event.kind(),
                LogWords.complaint(event), event.line(), Optional.empty(), Optional.of(event), true));
        }
    }

    private void add(NodeLog node, LogRow row) {
        add(new LogEntry(node, names.of(node), row, Optional.empty()));
    }

    private void add(LogEntry entry) {
        byNumber.computeIfAbsent(entry.row().line().number(), any -> new ArrayList<>()).add(entry);
    }

    /** The events that a text cites with the whole name of their file, one for each line. */
    public List<LogEntry> citedIn(String text) {
        return NUMBER.matcher(text).results().flatMap(number -> at(number)
            .filter(entry -> text.substring(0, number.start()).endsWith(entry.row().line().file())).limit(1)).distinct().toList();
    }

    /** The events at the lines that are among the evidence of a diagnosis, in the order of time. */
    public List<LogEntry> evidenceOf(Diagnosis diagnosis) {
        return diagnosis.evidence().stream().flatMap(place -> NUMBER.matcher(place).results().flatMap(number -> at(number)
                .filter(entry -> entry.row().line().file().equals(place.substring(0, number.start())))))
            .distinct().sorted(Comparator.comparing(entry -> entry.row().first())).toList();
    }

    /**
     * The lines that show a voter change: those that its evidence cites. If a copy still holds a lost change, the evidence needs
     * none. These are then the lines in which a node read its record and later truncated it.
     */
    public List<LogEntry> showing(QuorumChange change) {
        if (!change.isLost() || change.line().isPresent()) {
            return citedIn(FateWords.evidence(change));
        }
        return logs.nodes().stream().flatMap(node -> readAndTruncated(change, node).stream())
            .flatMap(line -> citedIn(line.line().toString()).stream()).toList();
    }

    /** Without the truncation, the first line could be about a later change with the same offset and voters. */
    private static List<NodeLog.RaftLine> readAndTruncated(QuorumChange change, NodeLog node) {
        long offset = change.offset().orElse(-1);
        List<NodeLog.RaftLine> sinceRead = node.raftLines().stream().filter(line -> !line.mayBeForged())
            .dropWhile(line -> !line.showsVoters(offset, change.after())).toList();
        return sinceRead.stream().filter(line -> line.message() instanceof RaftMessage.Truncated cut && cut.endOffset() <= offset)
            .findFirst().map(truncation -> List.of(sinceRead.get(0), truncation)).orElse(List.of());
    }

    /** The events for what a user typed, which may leave out the folders. */
    public List<LogEntry> named(String typed) {
        return NUMBER.matcher(typed).results().flatMap(this::at)
            .filter(entry -> ("/" + entry.row().line()).endsWith("/" + typed.strip())).toList();
    }

    private Stream<LogEntry> at(MatchResult number) {
        return byNumber.getOrDefault(Long.parseLong(number.group(1)), List.of()).stream();
    }

    private static Optional<String> summary(RaftMessage message) {
        switch (message) {
            case RaftMessage.Voters voters -> {
                return Optional.of("read the voters " + English.list(List.copyOf(voters.voters().ids())) + " at offset "
                    + voters.offset());
            }
            case RaftMessage.Truncated truncated -> {
                return Optional.of("truncated its metadata log to offset " + truncated.endOffset());
            }
            case RaftMessage.Committed committed -> {
                return Optional.of("saw the high watermark " + committed.endOffset() + " in epoch " + committed.epoch());
            }
            case RaftMessage.Entered entered -> {
                return Optional.of("became " + (entered.leads() ? "the leader" : "a follower") + " in epoch " + entered.epoch());
            }
            case RaftMessage.Led led -> {
                return Optional.of("led epoch " + led.epoch() + " with the voters " + English.list(led.voters()));
            }
            case RaftMessage.Aborted aborted -> {
                return Optional.of("aborted adding controller " + aborted.voter());
            }
            case RaftMessage.Left left -> {
                return Optional.of("left epoch " + left.epoch() + " with high watermark " + left.highWatermark());
            }
            case RaftMessage.WentBack back -> {
                return Optional.of("saw node " + back.node() + " come back with a shorter log");
            }
            case RaftMessage.Dynamic _, RaftMessage.LoadsCheckpoint _, RaftMessage.FailedAppend _, RaftMessage.Loads _,
                RaftMessage.Initialized _, RaftMessage.Followed _, RaftMessage.Wrote _, RaftMessage.Waits _,
                RaftMessage.LacksMajority _, RaftMessage.OfController _, RaftMessage.Configured _, RaftMessage.LastLine _,
                RaftMessage.Break _ -> { }
        }
        return Optional.empty();
    }
}
