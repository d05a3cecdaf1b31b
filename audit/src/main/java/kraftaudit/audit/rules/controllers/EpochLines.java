package kraftaudit.audit.rules.controllers;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import kraftaudit.replay.cluster.TextLogs;
import kraftaudit.replay.copy.traces.RaftMessage;
import kraftaudit.replay.textlog.LogLine;
import kraftaudit.replay.textlog.NodeLog;
import kraftaudit.replay.textlog.NodeLog.RaftLine;

/** What one node logged about its metadata log, from its entry into an epoch until it saw a commit in a later one. */
record EpochLines(int node, int epoch, List<RaftLine> lines) {
    /** One for each node that is shown to have entered the epoch. */
    static List<EpochLines> of(TextLogs logs, int epoch) {
        List<EpochLines> all = new ArrayList<>();
        for (NodeLog log : logs.nodes()) {
            List<RaftLine> lines = log.raftLines().stream().filter(line -> !line.mayBeForged())
                .dropWhile(line -> entered(line) != epoch)
                .takeWhile(line -> !(line.message() instanceof RaftMessage.Committed commit && commit.epoch() > epoch)).toList();
            if (!lines.isEmpty() && log.nodeId().isPresent()) {
                all.add(new EpochLines(log.nodeId().getAsInt(), epoch, lines));
            }
        }
        return all;
    }

    /** The epoch in which a node fetched the record that it logged in a line; empty if it read the record at a start. */
    static OptionalInt epochAt(TextLogs logs, LogLine place) {
        return logs.nodes().stream().flatMap(log -> log.raftLines().stream())
            .filter(line -> line.line().equals(place) && line.state().hasLeader()).mapToInt(line -> line.state().epoch())
            .findFirst();
    }

    private static int entered(RaftLine line) {
        return line.message() instanceof RaftMessage.Entered entered ? entered.epoch() : -1;
    }

    /** Whether it read a voters record in this epoch. A later one can repeat the change at the same offset. */
    boolean readVotersAt(long offset) {
        return lines.stream().takeWhile(line -> entered(line) <= epoch && line.message() != RaftMessage.Break.GAP)
            .anyMatch(line -> line.message() instanceof RaftMessage.Voters voters && voters.offset() == offset);
    }

    boolean truncatedAt(long offset) {
        return lines.stream().map(RaftLine::message).anyMatch(new RaftMessage.Truncated(offset)::equals);
    }

    /** Whether no line is missing, and it joined the next leader without dropping a record from an offset on. */
    boolean hadNothingFrom(long offset) {
        return lines.stream().noneMatch(line -> switch (line.message()) {
            case RaftMessage.Break _, RaftMessage.LastLine _, RaftMessage.Truncated _ -> true;
            case RaftMessage.LoadsCheckpoint checkpoint -> checkpoint.endOffset() > offset;
            case RaftMessage.OfLog _, RaftMessage.OfRole _, RaftMessage.OfWatermark _, RaftMessage.OfFollowers _,
                RaftMessage.OfController _, RaftMessage.Configured _ -> false;
        });
    }
}
