package kraftaudit.replay.textlog.lives;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import kraftaudit.replay.copy.traces.RaftMessage;
import kraftaudit.replay.textlog.LogCoverage;
import kraftaudit.replay.textlog.LogCoverage.Lines;
import kraftaudit.replay.textlog.LogCoverage.Stretch;
import kraftaudit.replay.textlog.NodeLog.RaftLine;
import kraftaudit.replay.textlog.RaftState;

/**
 * Puts the Raft lines of one node in order, and marks their {@link LogCoverage} among them. Code that follows the lines one by
 * one so meets a {@link RaftMessage.Break#GAP} wherever some may be missing.
 */
final class QuorumLines {
    private QuorumLines() {
    }

    static List<RaftLine> of(List<RaftLine> logged, LogCoverage coverage, Comparator<Mark> order) {
        // The console output repeats server.log.
        Comparator<RaftLine> byPlace = Comparator.comparing(line -> new Mark.Edge(line.time(), line.line()), order);
        Map<List<Object>, String> firstFile = new HashMap<>();
        List<RaftLine> own = logged.stream().sorted(byPlace).filter(line -> line.line().file()
            .equals(firstFile.computeIfAbsent(List.of(line.time().millis(), line.message()), _ -> line.line().file()))).toList();

        List<RaftLine> lines = new ArrayList<>();
        for (Stretch stretch : coverage.of(Lines.QUORUM)) {
            lines.add(new RaftLine(stretch.from(), stretch.first(), RaftMessage.Break.GAP, false, RaftState.UNKNOWN));
        }
        own.stream().filter(line -> !coverage.covers(Lines.QUORUM, line.time().millis(), line.time().millis()))
            .map(line -> new RaftLine(line.time(), line.line(), RaftMessage.Break.GAP, false, RaftState.UNKNOWN)).distinct()
            .forEach(lines::add);
        lines.addAll(own);
        for (Stretch stretch : coverage.of(Lines.QUORUM)) {
            lines.add(new RaftLine(stretch.until(), stretch.last(), new RaftMessage.LastLine(), false, RaftState.UNKNOWN));
        }
        lines.sort(byPlace);
        return lines;
    }
}
