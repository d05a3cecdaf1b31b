package kraftaudit.replay.textlog.lives;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import kraftaudit.replay.cluster.TextLogs;

/**
 * Decides which files were understood well enough that a missing line means something. The others still show their errors, but
 * they cover no time of the quorum, and show no kill.
 */
final class Trust {
    private final MissedRecords missed;
    private final Map<String, String> quietLoggers = new HashMap<>();
    private final Set<Run> quietRuns = new HashSet<>();
    private final Set<String> misread = new HashSet<>();

    Trust(RecordedTimes records) {
        missed = new MissedRecords(records.participations());
    }

    /** @param runs all of one node */
    void add(List<Run> runs, NodeClock clock) {
        for (Run run : runs) {
            QuietLoggers.in(run, runs).ifPresent(logger -> {
                quietLoggers.put(run.line.file(), logger);
                quietRuns.add(run);
            });
        }
        missed.add(runs, clock);
    }

    /** Call it after all runs were added. A quiet logger explains missing lines, unless some are there in another form. */
    TextLogs.FileRead judge(ScannedFile file) {
        TextLogs.FileRead read = file.read;
        boolean hasUnread = read.unreadOfQuorum() > 0;
        Optional<String> quiet = Optional.ofNullable(quietLoggers.get(read.name())).filter(logger -> !hasUnread);
        boolean isExplained = quiet.isPresent() || read.failure().isPresent() || hasUnread && read.overLimit() > 0;
        Optional<TextLogs.MissedRecord> record = isExplained ? Optional.empty() : missed.firstIn(read.name());
        if (record.isPresent() || hasUnread && file.runs.stream().allMatch(run -> run.lastTransition == null)) {
            misread.add(read.name());
        }
        return new TextLogs.FileRead(read.name(), read.lines(), read.notUnderstood(), read.shortened(), read.overLimit(),
            read.failure(), read.unreadOfQuorum(), quiet, record, read.isShort());
    }

    /** Whether its lines about the quorum count. Those of a quiet run would seem to cover its time. */
    boolean accepts(Run run) {
        return understood(run) && !quietRuns.contains(run);
    }

    boolean understood(Run run) {
        return !misread.contains(run.line.file());
    }
}
