package kraftaudit.audit.timeline;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kraftaudit.audit.analysis.Analysis;
import kraftaudit.audit.quorum.QuorumTable;
import kraftaudit.audit.timeline.LogChart.Place;
import kraftaudit.audit.timeline.LogChart.Reached;
import kraftaudit.audit.timing.Commit;
import kraftaudit.audit.timing.CommitTimes;
import kraftaudit.audit.timing.DatedProofs;
import kraftaudit.audit.timing.TimeBasis;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.Proof;
import kraftaudit.replay.traces.RaftMessage;

/** The lower bounds of the high watermark on the main branch, in the order in which they rose. */
final class LowerBounds {
    /** Dating a line takes a search of all lines. Leaving one out only makes the bound lower for a while. */
    private static final int MOST_LINES = 400;

    private LowerBounds() {
    }

    /** What the records prove. */
    static List<Reached> proven(CaptureHistory history, Clock clock) {
        List<Reached> all = new ArrayList<>();
        for (Branch branch : history.branches()) {
            long fork = branch.forkOffset().orElse(Long.MAX_VALUE);
            for (Proof proof : (branch.isMain() ? DatedProofs.of(branch) : DatedProofs.beforeFork(branch)).toList()) {
                if (Clock.isUsable(proof.timestamp())) {
                    long shownAt = Math.min(proof.shownAt(), fork - 1);
                    all.add(new Reached(new Place(Math.max(proof.timestamp(), clock.timeAt(shownAt)), shownAt + 1),
                        proof.endOffset()));
                }
            }
        }
        return rising(all.stream());
    }

    /** The same with what the text logs show, as in the answer for a time. */
    static List<Reached> withLogged(List<Reached> proven, QuorumTable table, Clock clock) {
        Analysis analysis = table.cluster().analysis();
        Branch main = analysis.cluster().main().orElseThrow();
        CommitTimes times = CommitTimes.of(analysis, main);
        Stream<Commit> ofChanges = table.changes().stream()
            .filter(change -> change.isProven() && main.held().epochAt(change.offset().orElseThrow()).equals(change.epoch()))
            .flatMap(change -> table.effectOf(change).stream()).flatMap(effect -> effect.by().stream())
            .filter(commit -> commit.basis() == TimeBasis.TEXT_LOGS);
        Stream<Commit> ofLines = timesOfLines(analysis).flatMap(time -> times.loggedBy(time, logEnd(clock, time)).stream());
        return rising(Stream.concat(proven.stream(), Stream.concat(ofChanges, ofLines).map(commit -> {
            long time = commit.time() + times.skewAt(commit.time()).behind();
            return new Reached(new Place(time, Math.max(commit.highWatermark(), logEnd(clock, time))), commit.highWatermark());
        })));
    }

    private static long logEnd(Clock clock, long time) {
        return (long) clock.offsetAt(time) + 1;
    }

    /** When the nodes logged a high watermark. */
    private static Stream<Long> timesOfLines(Analysis analysis) {
        long[] all = analysis.textLogs().nodes().stream().flatMap(log -> log.raftLines().stream())
            .filter(line -> line.message() instanceof RaftMessage.Committed || line.message() instanceof RaftMessage.Left)
            .flatMapToLong(line -> line.time().utc().stream()).sorted().toArray();
        int step = all.length / MOST_LINES + 1;
        return IntStream.iterate(all.length - 1, i -> i >= 0, i -> i - step).mapToObj(i -> all[i]);
    }

    private static List<Reached> rising(Stream<Reached> all) {
        List<Reached> rising = new ArrayList<>();
        Comparator<Reached> byOffset = Comparator.comparingDouble(one -> one.from().offset());
        for (Reached next : all.sorted(byOffset.thenComparingDouble(one -> one.from().time())).toList()) {
            Optional<Reached> last = rising.isEmpty() ? Optional.empty() : Optional.of(rising.get(rising.size() - 1));
            if (next.highWatermark() > last.map(Reached::highWatermark).orElse(0L)) {
                double time = Math.max(next.from().time(), last.map(one -> one.from().time()).orElse(0.0));
                rising.add(new Reached(new Place(time, next.from().offset()), next.highWatermark()));
            }
        }
        return rising;
    }
}
