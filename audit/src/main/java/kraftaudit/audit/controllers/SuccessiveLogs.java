package kraftaudit.audit.controllers;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import kraftaudit.audit.analysis.Analysis;
import kraftaudit.audit.words.TimeWords;
import kraftaudit.reader.batch.Run;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.Status;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.HeldOffsets;

/**
 * Sorts the copies of a cluster by when their records were written. In one log, a committed record is never followed by one with
 * a lower offset. So where that happens, the log was wiped and begun again, unless a clock was set back by that much.
 */
public final class SuccessiveLogs {
    private final CaptureHistory cluster;
    /** The copies that have records, by the time of the oldest. */
    private final List<Dated> copies;

    /** A copy, with the earliest and the latest time of its records. */
    public record Dated(CopyHistory copy, long first, long last) {
    }

    /** Two copies, of which the one with the later records has the lower offsets. */
    public record Restart(Dated earlier, Dated later) {
        /** The beginning of a sentence. */
        public String summary() {
            return "The metadata log begins again at a lower offset at " + TimeWords.second(later.first());
        }

        /** For the answers that do not tell the two logs apart. */
        public String warning() {
            return summary() + ". If it was wiped, this answer mixes two logs: give the earlier and the later copies separately.";
        }

        public String evidence() {
            return later.copy().id().name() + " has later records than " + earlier.copy().id().name() + ", at lower offsets";
        }
    }

    /** The copies from the time between two wipes. */
    public record Log(List<Dated> copies) {
        public long first() {
            return copies.get(0).first();
        }

        public long last() {
            return copies.stream().mapToLong(Dated::last).max().orElseThrow();
        }

        public boolean hasAnyOf(Set<String> names) {
            return copies.stream().anyMatch(dated -> names.contains(dated.copy().id().name()));
        }

        public Set<OptionalInt> nodes() {
            return copies.stream().map(dated -> dated.copy().id().nodeId()).collect(Collectors.toSet());
        }
    }

    private SuccessiveLogs(CaptureHistory cluster) {
        this.cluster = cluster;
        copies = cluster.copies().stream().filter(copy -> !copy.held().isEmpty()).map(SuccessiveLogs::dated)
            .filter(dated -> dated.first() <= dated.last()).sorted(Comparator.comparingLong(Dated::first)).toList();
    }

    /** Worked out once for each analysis. */
    public static SuccessiveLogs of(Analysis analysis) {
        return analysis.derived(SuccessiveLogs.class, self -> new SuccessiveLogs(self.cluster()));
    }

    private static Dated dated(CopyHistory copy) {
        LongSummaryStatistics times = copy.scan().segments().stream().flatMap(segment -> segment.regions().stream())
            .filter(Run.class::isInstance).map(Run.class::cast)
            .flatMapToLong(run -> LongStream.of(run.firstBatch().timestamp(), run.lastTimestamp())).filter(TimeWords::isTime)
            .summaryStatistics();
        return new Dated(copy, times.getMin(), times.getMax());
    }

    /** The first sign of a second log, even if the first one went on beside it. */
    public Optional<Restart> restart() {
        return copies.stream().flatMap(later -> copies.stream().filter(earlier -> goesBack(earlier, later))
            .map(earlier -> new Restart(earlier, later))).findFirst();
    }

    /** A second log that does not show as a split, so that the replay takes the two for one. */
    public Optional<Restart> restartWithoutConflict() {
        return cluster.conflict() ? Optional.empty() : restart();
    }

    /** The logs that follow each other in time, the oldest first. A healthy cluster has one. */
    public List<Log> all() {
        List<Log> logs = new ArrayList<>();
        int first = 0;
        for (int next = 1; next <= copies.size(); next++) {
            Log log = new Log(copies.subList(first, next));
            if (next == copies.size() || replaces(log, copies.get(next))) {
                logs.add(log);
                first = next;
            }
        }
        return logs;
    }

    private boolean replaces(Log log, Dated next) {
        return log.last() < next.first() && log.copies().stream().anyMatch(earlier -> goesBack(earlier, next));
    }

    private boolean goesBack(Dated earlier, Dated later) {
        HeldOffsets before = earlier.copy().held();
        HeldOffsets after = later.copy().held();
        boolean isLater = after.endOffset() <= before.startOffset() ? later.first() > earlier.first()
            : later.first() > earlier.last();
        if (!isLater || after.startOffset() >= before.endOffset() || areConnected(earlier.copy(), later.copy())) {
            return false;
        }
        // A leader that was cut off writes records out of this order too, but cannot commit them.
        return isCommitted(before, Math.max(before.startOffset(), after.startOffset()))
            && isCommitted(after, after.startOffset());
    }

    private boolean isCommitted(HeldOffsets log, long offset) {
        return log.epochAt(offset).stream().anyMatch(epoch -> cluster.status(offset, epoch) == Status.PROVEN);
    }

    /** If the copies have every record between the two, they are one log, whatever the clocks said. */
    private boolean areConnected(CopyHistory higher, CopyHistory lower) {
        return cluster.branches().stream()
            .filter(branch -> branch.copies().containsAll(List.of(higher.id().name(), lower.id().name())))
            .anyMatch(branch -> branch.held().gaps().stream().noneMatch(gap -> gap.baseOffset() >= lower.held().startOffset()
                && gap.endOffset() <= higher.held().startOffset()));
    }
}
