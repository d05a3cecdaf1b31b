package kraftaudit.audit.verdict.compliance;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.audit.answers.Compliance.Result;
import kraftaudit.audit.answers.ComplianceRequest;
import kraftaudit.audit.answers.Moment;
import kraftaudit.audit.facts.Advice;
import kraftaudit.audit.verdict.table.Extent;
import kraftaudit.audit.verdict.table.Extents;
import kraftaudit.audit.verdict.table.HistoryCoverage;
import kraftaudit.audit.verdict.table.QuorumRow;

/** Finds the longest parts of an incomplete period that pass. Each is checked with exactly the options that are offered. */
record PassingPeriods(ComplianceCheck check, Extents log, ComplianceRequest request) {
    private static final int OFFERED = 2;
    private static final long SECOND = 1000;

    List<NextStep> within(Rulings rulings) throws IOException {
        HistoryCoverage coverage = rulings.period().coverage();
        if (coverage.examined().isEmpty()) {
            return List.of();
        }
        List<Extent> blocked = rulings.preventingPass().stream().map(Ruling::extent)
            .sorted(Comparator.comparingLong(Extent::first)).toList();
        List<Extent> longest = free(coverage.examined(), blocked).stream()
            .sorted(Comparator.comparingLong(part -> part.first() - part.last())).limit(OFFERED)
            .sorted(Comparator.comparingLong(Extent::first)).toList();
        List<NextStep> steps = new ArrayList<>();
        for (Extent part : longest) {
            Optional<Long> first = Optional.of(part.first()).filter(bound -> blocked.getFirst().first() < bound);
            Optional<Long> last = Optional.of(part.last()).filter(bound -> blocked.stream().anyMatch(one -> one.last() > bound));
            String since = firstSecond(part.first());
            String until = lastSecond(part.last());
            Optional<NextStep> byTime = tried(first.map(any -> since), last.map(any -> until));
            // The voters at an offset say nothing about the time at which that offset was written.
            boolean needsTime = last.isPresent() && !request.expectedVoters().isEmpty();
            (byTime.isPresent() || needsTime ? byTime : tried(first.map(String::valueOf), last.map(String::valueOf)))
                .ifPresent(steps::add);
        }
        return steps;
    }

    private static List<Extent> free(List<QuorumRow> examined, List<Extent> blocked) {
        List<Extent> free = new ArrayList<>();
        long next = examined.getFirst().first().orElseThrow();
        long end = examined.getLast().last().orElseThrow();
        for (Extent obstacle : Stream.concat(blocked.stream(), Stream.of(Extent.from(end + 1))).toList()) {
            if (obstacle.first() > next + 1 && next < end) {
                free.add(Extent.of(next, Math.min(end, obstacle.first() - 1)));
            }
            next = Math.max(next, Math.min(end, obstacle.last()) + 1);
        }
        return free;
    }

    /** The first whole second in which the log had reached a high watermark. */
    private String firstSecond(long highWatermark) throws IOException {
        long second = Extents.startOfSecond(log.timeOf(log.holds(highWatermark - 1) ? highWatermark - 1 : highWatermark));
        return Instant.ofEpochMilli(log.at(second).first() >= highWatermark ? second : second + SECOND).toString();
    }

    /** The last whole second in which the log had not passed a high watermark. */
    private String lastSecond(long highWatermark) throws IOException {
        long second = Extents.startOfSecond(log.timeOf(log.holds(highWatermark) ? highWatermark : highWatermark - 1));
        return Instant.ofEpochMilli(log.at(second + SECOND - 1).last() <= highWatermark ? second : second - SECOND).toString();
    }

    private Optional<NextStep> tried(Optional<String> since, Optional<String> until) throws IOException {
        ComplianceRequest later = since.map(Moment::parse).map(request::withSince).orElse(request);
        Rulings trial = check.decide(until.map(Moment::parse).map(later::withUntil).orElse(later));
        if (trial.period().period().isReversed() || trial.verdict() != Result.PASS) {
            return Optional.empty();
        }
        return Optional.of(NextStep.of(new Advice.ShorterPeriod(since, until)).by());
    }
}
