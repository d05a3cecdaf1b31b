package kraftaudit.audit.quorum;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import kraftaudit.audit.ClusterReport;
import kraftaudit.audit.answers.ClusterIdSpan;
import kraftaudit.audit.answers.CommittedSpan;
import kraftaudit.audit.answers.Period;
import kraftaudit.audit.answers.Transition;
import kraftaudit.audit.answers.Transitions;
import kraftaudit.audit.quorum.QuorumRow.Place;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.Status;
import kraftaudit.replay.copy.EpochRange;

/**
 * The central table of one cluster.
 *
 * @param rows  along the main branch, without overlap or hole; at least one
 * @param aside changes of the voters that were lost, or that only another branch has
 */
public record QuorumTable(ClusterReport cluster, List<QuorumRow> rows, List<Transition> aside) {
    /** People give the ends of the log in whole seconds. */
    private static final long SECOND = 1000;

    public QuorumTable {
        rows = List.copyOf(rows);
        aside = List.copyOf(aside);
    }

    /**
     * The table for all of the log.
     *
     * @throws IOException if a file can no longer be read
     */
    public static QuorumTable of(ClusterReport cluster) throws IOException {
        List<QuorumRow> rows = cluster.cluster().main().isEmpty() ? List.of() : new QuorumRows(cluster).all();
        CaptureHistory history = cluster.cluster();
        List<Transition> aside = history.branches().stream().flatMap(branch -> Transitions.of(history, branch).stream()
            .filter(change -> change.status() == Status.LOST || !branch.isMain())).toList();
        return new QuorumTable(cluster, rows.isEmpty() ? List.of(QuorumRow.outsideLog(Place.NO_LOG, -1, -1)) : rows, aside);
    }

    /** The changes of the voters that were written and never committed. */
    public List<Transition> lost() {
        return aside.stream().filter(change -> change.status() == Status.LOST).toList();
    }

    /** With only the row of one high watermark. */
    public QuorumTable at(long highWatermark) {
        return new QuorumTable(cluster, rows.stream().filter(row -> row.holds(highWatermark)).toList(), aside);
    }

    /**
     * The rows of a period, cut to its bounds. A part of the period outside the log is a row too.
     *
     * @param period its offsets must include the whole of a gap in which it begins or ends
     */
    public QuorumTable within(Period period) {
        long since = period.timeFrom().orElse(0);
        long until = period.timeTo().orElse(Long.MAX_VALUE);
        QuorumRow oldest = rows.get(0);
        QuorumRow newest = rows.get(rows.size() - 1);
        if (oldest.place() == Place.NO_LOG) {
            return new QuorumTable(cluster, List.of(QuorumRow.outsideLog(Place.NO_LOG, since > 0 ? since : -1,
                until < Long.MAX_VALUE ? until : -1)), aside);
        }
        List<QuorumRow> chosen = new ArrayList<>();
        if (oldest.place() == Place.IN_LOG && (since > 0 && since + SECOND < oldest.from() || until <= oldest.from())) {
            chosen.add(QuorumRow.outsideLog(Place.BEFORE_CLUSTER, since > 0 ? since : -1, Math.min(until, oldest.from())));
        }
        for (QuorumRow row : rows) {
            if (isInTime(row, since, until)) {
                addCut(chosen, row, period);
            }
        }
        if (until < Long.MAX_VALUE && until - SECOND > newest.until() || since > newest.until() && since > 0) {
            chosen.add(QuorumRow.outsideLog(Place.AFTER_LOG, Math.max(since, newest.until()),
                until < Long.MAX_VALUE ? until : -1));
        }
        if (chosen.isEmpty()) {
            chosen.add(QuorumRow.outsideLog(Place.AFTER_LOG, -1, -1));
        }
        return new QuorumTable(cluster, chosen, aside.stream().filter(change -> isIn(change, period)).toList());
    }

    private static boolean isInTime(QuorumRow row, long since, long until) {
        long slack = row.place() == Place.BEFORE_LOG ? SECOND : 0;
        boolean endsBefore = since > 0 && row.until() >= 0 && row.until() - slack < since;
        return !endsBefore && row.from() < until;
    }

    private static void addCut(List<QuorumRow> chosen, QuorumRow row, Period period) {
        long since = period.timeFrom().orElse(0);
        long until = period.timeTo().orElse(Long.MAX_VALUE);
        // The high watermarks of a time before the log are not known, so such a row is only cut by time.
        boolean byOffset = row.place() != Place.BEFORE_LOG || period.timeFrom().isEmpty();
        long first = byOffset ? Math.max(row.first().orElseThrow(), period.from()) : row.first().orElseThrow();
        long last = byOffset ? Math.min(row.last().orElseThrow(), period.to()) : row.last().orElseThrow();
        if (first <= last) {
            chosen.add(new QuorumRow(since > 0 ? Math.max(since, row.from()) : row.from(), Math.min(until, row.until()),
                OptionalLong.of(first), OptionalLong.of(last), row.place(), row.facts(), row.brokenRules()));
        }
    }

    /** A lost change is on another branch, which has other offsets at the same time. */
    private static boolean isIn(Transition change, Period period) {
        long time = change.appended().timestamp();
        if (period.timeFrom().isPresent() && time >= 0) {
            return time >= period.timeFrom().getAsLong() && time < period.timeTo().orElse(Long.MAX_VALUE);
        }
        return change.offset() >= period.from() && change.offset() < period.to();
    }

    /** Where the voters are known and the log is proven. High watermarks that two quorums dispute are left out. */
    public List<CommittedSpan> committed() {
        List<CommittedSpan> spans = new ArrayList<>();
        for (QuorumRow row : rows) {
            row.facts().filter(facts -> facts.votersAreKnown() && !facts.disputed()).ifPresent(facts -> {
                Branch main = cluster.cluster().main().orElseThrow();
                List<Integer> voters = List.copyOf(facts.voters().voters().orElseThrow().ids());
                long first = row.first().orElseThrow();
                long last = Math.min(row.last().orElseThrow(), main.provenEnd());
                for (EpochRange open : main.undecidedBeforeGaps()) {
                    append(spans, new CommittedSpan(first, Math.min(last, open.baseOffset()), voters));
                    first = Math.max(first, open.endOffset() + 1);
                }
                append(spans, new CommittedSpan(first, last, voters));
            });
        }
        return spans;
    }

    private static void append(List<CommittedSpan> spans, CommittedSpan next) {
        if (next.first() > next.last()) {
            return;
        }
        int end = spans.size() - 1;
        boolean goesOn = end >= 0 && spans.get(end).last() + 1 == next.first() && spans.get(end).voters().equals(next.voters());
        spans.add(goesOn ? new CommittedSpan(spans.remove(end).first(), next.last(), next.voters()) : next);
    }

    /** The voters of the {@link #committed} span that has a high watermark. */
    public Optional<List<Integer>> committedAt(long highWatermark) {
        return committed().stream().filter(span -> span.first() <= highWatermark && highWatermark <= span.last()).findFirst()
            .map(CommittedSpan::voters);
    }

    /** The cluster id check at every high watermark of the rows. */
    public List<ClusterIdSpan> clusterIdCheck() {
        List<ClusterIdSpan> spans = new ArrayList<>();
        for (QuorumRow row : rows.stream().filter(inLog -> inLog.first().isPresent()).toList()) {
            int end = spans.size() - 1;
            boolean goesOn = end >= 0 && spans.get(end).result() == row.clusterIdResult();
            spans.add(new ClusterIdSpan(goesOn ? spans.remove(end).first() : row.first().orElseThrow(), row.last().orElseThrow(),
                row.clusterIdResult()));
        }
        return spans;
    }

    /** The rows with a result. */
    public List<QuorumRow> rows(QuorumRow.Result result) {
        return rows.stream().filter(row -> row.result() == result).toList();
    }
}
