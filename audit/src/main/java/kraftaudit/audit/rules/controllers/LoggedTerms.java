package kraftaudit.audit.rules.controllers;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import kraftaudit.replay.cluster.TextLogs;
import kraftaudit.replay.copy.traces.RaftMessage;
import kraftaudit.replay.textlog.NodeLog;

/** The leaders of a time that a restore took back. The log has no record of it, so only the text logs show them. */
final class LoggedTerms {
    private LoggedTerms() {
    }

    /** Divides a pause in the log into the terms that nodes logged, and the times between them whose leader is unknown. */
    static List<Leadership> within(Leadership pause, TextLogs logs) {
        List<Leadership> logged = logs.nodes().stream().filter(log -> log.nodeId().isPresent()).flatMap(log -> of(log).stream())
            .sorted(Comparator.comparingLong(Leadership::from)).toList();
        List<Leadership> parts = new ArrayList<>();
        long from = pause.from();
        for (Leadership term : logged) {
            long begins = Math.max(from, term.from());
            if (begins < term.until() && term.until() <= pause.until()) {
                addUnknown(parts, from, begins, pause);
                parts.add(term.between(begins, term.until()));
                from = term.until();
            }
        }
        addUnknown(parts, from, pause.until(), pause);
        return parts;
    }

    private static void addUnknown(List<Leadership> parts, long from, long until, Leadership pause) {
        if (from < until) {
            parts.add(new Leadership(from, until, OptionalInt.empty(), pause.epoch(), false));
        }
    }

    /** A term lasts from the line of its election to the last line that shows the node as its leader. */
    private static List<Leadership> of(NodeLog log) {
        Map<Long, Leadership> byElection = new TreeMap<>();
        Optional<Leadership> open = Optional.empty();
        for (NodeLog.RaftLine line : log.raftLines()) {
            long time = line.time().utc().orElse(-1);
            if (line.mayBeForged() || time < 0) {
                open = Optional.empty();
                continue;
            }
            switch (line.message()) {
                case RaftMessage.Break _ -> open = Optional.empty();
                case RaftMessage.Entered entered -> open = entered.leads()
                    ? Optional.of(new Leadership(time, time, log.nodeId(), entered.epoch(), false)) : Optional.empty();
                case RaftMessage.Committed _ -> {
                    open.ifPresent(term -> byElection.put(term.from(), term.between(term.from(), time)));
                }
                case RaftMessage.Left _ -> {
                    open.ifPresent(term -> byElection.put(term.from(), term.between(term.from(), time)));
                    open = Optional.empty();
                }
                case RaftMessage.OfLog _, RaftMessage.OfRole _, RaftMessage.Waits _, RaftMessage.OfFollowers _,
                    RaftMessage.OfController _, RaftMessage.Configured _, RaftMessage.LastLine _ -> { }
            }
        }
        return List.copyOf(byElection.values());
    }
}
