package kraftaudit.replay.quorum.timing;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.Stream;
import kraftaudit.reader.event.RecordAt;
import kraftaudit.reader.settings.Release;
import kraftaudit.replay.Branch;
import kraftaudit.replay.copy.traces.RaftMessage;
import kraftaudit.replay.quorum.evidence.QuorumEvidence;
import kraftaudit.replay.quorum.watermark.Bounds;
import kraftaudit.replay.quorum.watermark.Leaders;
import kraftaudit.replay.textlog.KafkaProcess;
import kraftaudit.replay.textlog.LogCoverage;
import kraftaudit.replay.textlog.NodeLog;

/** Applies the {@link LogCoverage} of the leaders to their terms: in which parts did a wait that is not logged not happen? */
record WaitCoverage(QuorumEvidence quorum, Branch branch, TimedEvidence evidence) {
    /** The line of releases whose controllers time their writes, and its first metadata.version. */
    private static final Release FIRST_THAT_TIMES = Release.parse("4.0").orElseThrow();
    private static final int FIRST_LEVEL_THAT_TIMES = 22;

    /**
     * Every wait that ended in this time is logged. It can reach beyond the term.
     *
     * @param committedBefore the leader's lines show that its writes before then were committed in this time; -1 if none does
     */
    record Covered(long from, long until, long committedBefore) {
    }

    /** The parts that overlap a time within a term, as long as the leader misses no report. */
    List<Covered> of(int epoch, long from, long until) {
        long ended = endOfProcess(epoch);
        List<LogCoverage.Stretch> stretches = logsOf(epoch).flatMap(log -> log.coverage().of(LogCoverage.Lines.WAITS).stream())
            .toList();
        List<LoggedWaits.Activity> logged = evidence.waits().logOf(epoch).activities(from, until);
        // A log that begins in the last minute of a term has neither its beginning nor a report.
        Stream<LoggedWaits.Activity> activities = !logged.isEmpty() ? logged.stream() : stretches.stream()
            .map(stretch -> stretch.from().millis()).filter(first -> first > from)
            .map(first -> new LoggedWaits.Activity(first, first, 0));
        return activities.flatMap(active -> {
            long end = Math.min(ended, active.nextReport() >= until ? Bounds.END : active.until());
            return stretches.stream().map(stretch -> covered(epoch, Math.max(Math.max(from, active.from()),
                stretch.from().millis()), Math.min(end, stretch.until().millis())));
        }).filter(part -> part.from() <= Math.min(until, part.until())).toList();
    }

    private Covered covered(int epoch, long from, long until) {
        long lastWrite = evidence.lastRecordOf(epoch);
        long over = Math.min(until, nextElection(epoch));
        return new Covered(from, until, evidence.waits().logOf(epoch).commits().stream()
            .filter(commit -> commit.since() <= lastWrite && from <= commit.time() && commit.time() <= over)
            .mapToLong(LoggedWaits.Committed::writtenBefore).max().orElse(-1));
    }

    /**
     * A leader that never stepped down can have lost its last lines with the power. Its controller.log then goes on with those of
     * the next process, and does not show a start.
     */
    private long endOfProcess(int epoch) {
        long lastWrite = evidence.lastRecordOf(epoch);
        long replaced = logsOf(epoch).flatMap(log -> log.raftLines().stream())
            .filter(line -> line.message() == RaftMessage.Break.START).mapToLong(line -> line.time().millis())
            .filter(start -> start > lastWrite).reduce(nextElection(epoch), Math::min);
        return replaced == Bounds.END || evidence.hasResigned(epoch) ? Bounds.END
            : evidence.waits().logOf(epoch).lastLineBy(replaced);
    }

    private long nextElection(int epoch) {
        return Leaders.nextElection(branch, epoch).map(RecordAt::timestamp).orElse(Bounds.END);
    }

    /** Whether the leader that wrote a record is shown to time its writes. */
    boolean isTimed(int epoch, long offset) {
        long time = evidence.records().at(offset).orElse(-1);
        return branch.state().metadataVersion().at(offset).value().orElse(0) >= FIRST_LEVEL_THAT_TIMES
            || evidence.waits().logOf(epoch).activities(time - LoggedWaits.USUAL_PERIOD_MS - RaftMessage.Active.SLACK_MS, time)
                .stream().anyMatch(active -> active.period() > 0)
            || logsOf(epoch).flatMap(log -> log.processes().stream()).filter(process -> process.first().millis() <= time)
                .max(Comparator.comparing(KafkaProcess::first)).flatMap(KafkaProcess::release).flatMap(Release::parse)
                .filter(release -> release.isAtLeast(FIRST_THAT_TIMES)).isPresent();
    }

    /**
     * Whether the leader's log would have the waits behind a change. They are only logged when they end, so it has to reach to
     * the commit, or to the end of the term.
     *
     * @param committed by when other evidence shows that the change was committed
     */
    boolean hasWaitsBehind(WrittenChange change, long committed) {
        int epoch = change.epoch().orElse(-1);
        long due = change.time().orElseThrow() + Bounds.NEXT_FETCH_MS;
        long lastWrite = evidence.lastRecordOf(epoch);
        return of(epoch, evidence.records().electionOf(epoch).orElse(0), lastWrite).stream().anyMatch(part -> part.from() <= due
            && (part.until() >= Math.min(committed, lastWrite) || part.committedBefore() > due));
    }

    private Stream<NodeLog> logsOf(int epoch) {
        return evidence.leaderOf(OptionalInt.of(epoch)).stream().mapToObj(quorum.textLogs()::ofNode).flatMap(Collection::stream);
    }
}
