package kraftaudit.audit.quorum;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kraftaudit.audit.ClusterReport;
import kraftaudit.audit.Family;
import kraftaudit.audit.Finding;
import kraftaudit.audit.Need;
import kraftaudit.audit.answers.BranchName;
import kraftaudit.audit.answers.ClusterIdSpan;
import kraftaudit.audit.answers.CommittedSpan;
import kraftaudit.audit.answers.Period;
import kraftaudit.audit.answers.QuorumSpan;
import kraftaudit.audit.answers.Reconfiguration;
import kraftaudit.audit.answers.Transition;
import kraftaudit.audit.answers.Transitions;
import kraftaudit.audit.controllers.Controllers;
import kraftaudit.audit.quorum.rows.CheckedLog;
import kraftaudit.audit.quorum.rows.ClusterIdNow;
import kraftaudit.audit.quorum.rows.QuorumRow;
import kraftaudit.audit.quorum.rows.QuorumRow.Place;
import kraftaudit.audit.quorum.rows.QuorumRows;
import kraftaudit.audit.reconfiguration.Reconfigurations;
import kraftaudit.audit.watermarks.VoterAnswer;
import kraftaudit.audit.watermarks.Watermarks;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.LogClock;
import kraftaudit.replay.Status;
import kraftaudit.replay.clusterid.ClusterIdCheck;
import kraftaudit.replay.nodes.Interval;

/**
 * The history of one cluster's quorum. The text, the tables, the window, the picture and the compliance check all print this.
 *
 * @param rows   along the main branch, without overlap or hole; at least one
 * @param others the rows of the other branches from their forks on, as far as they are examined and not lost
 * @param lost   the changes of the voters that were written and never committed, as far as copies hold them
 * @param changes every change of the voters, from all sources
 * @param period  empty for all of the log
 */
public record QuorumTable(ClusterReport cluster, List<QuorumRow> rows, List<QuorumRow> others, List<Transition> lost,
    List<Reconfiguration> changes, Optional<Period> period) implements CheckedLog {
    /** People give the ends of the log in whole seconds. */
    private static final long SECOND = 1000;

    public QuorumTable {
        rows = CheckedLog.atLeastOne(rows);
        others = List.copyOf(others);
        lost = List.copyOf(lost);
        changes = List.copyOf(changes);
    }

    /**
     * The table for all of the log.
     *
     * @throws IOException if a file can no longer be read
     */
    public static QuorumTable of(ClusterReport cluster) throws IOException {
        CaptureHistory history = cluster.cluster();
        List<QuorumRow> rows = new ArrayList<>();
        List<QuorumRow> others = new ArrayList<>();
        for (Branch branch : history.branches()) {
            (branch.isMain() ? rows : others).addAll(new QuorumRows(cluster, branch).all());
        }
        others.removeIf(row -> row.facts().isEmpty());
        List<Transition> lost = history.branches().stream().flatMap(branch -> Transitions.of(history, branch).stream())
            .filter(change -> change.status() == Status.LOST).toList();
        return new QuorumTable(cluster, rows, others, lost, Reconfigurations.of(cluster.analysis()).all(), Optional.empty());
    }

    /** The cluster id check of nodes that were only formatted. No row has it, because there is no record yet. */
    public Optional<ClusterIdNow> formatted() {
        boolean examined = rows.stream().anyMatch(row -> row.facts().isPresent());
        return examined ? Optional.empty() : Optional.of(ClusterIdNow.of(this)).filter(now -> now.bootstrap().isPresent());
    }

    /** The voters that such nodes were given. Empty once a node has run, and if the files do not name them. */
    public Optional<VoterAnswer> formattedVoters() {
        return formatted().flatMap(now -> Watermarks.at(cluster.cluster(), 0).stream().findFirst())
            .filter(answer -> answer.ids().isPresent());
    }

    /** Whether some change shows only in the text logs. */
    public boolean hasLoggedChanges() {
        return changes.stream().anyMatch(change -> change.line().isPresent());
    }

    /** A sentence if changes can be missing for want of text logs. */
    public Optional<String> blindSpot() {
        return CoverageSentences.blindSpots(this);
    }

    public HistoryCoverage coverage() {
        return HistoryCoverage.of(this);
    }

    boolean hasGivenStart() {
        return period.filter(given -> given.timeFrom().orElse(given.from()) > 0).isPresent();
    }

    /** Whether the copies have at most checkpoints. */
    public boolean hasNoSegment() {
        return cluster.cluster().branches().stream().allMatch(branch -> branch.held().isEmpty());
    }

    /** The rows of all branches, the main branch first. */
    public List<QuorumRow> allRows() {
        return Stream.concat(rows.stream(), others.stream()).toList();
    }

    /** The rows of one high watermark: one for each branch that reaches it. */
    public List<QuorumRow> at(long highWatermark) {
        return allRows().stream().filter(row -> row.holds(highWatermark)).toList();
    }

    /**
     * The rows of a period, cut to its bounds. A part of the period outside the log is a row too.
     *
     * @param period its offsets must include the whole of a gap in which it begins or ends
     */
    public QuorumTable within(Period period) throws IOException {
        long since = period.timeFrom().orElse(0);
        long until = period.timeTo().orElse(Long.MAX_VALUE);
        QuorumRow oldest = rows.get(0);
        QuorumRow newest = rows.get(rows.size() - 1);
        if (oldest.place() == Place.NO_LOG) {
            return new QuorumTable(cluster, List.of(QuorumRow.outsideLog(Place.NO_LOG, since > 0 ? since : -1,
                until < Long.MAX_VALUE ? until : -1)), others, lost, changes, Optional.of(period));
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
        boolean byOffsets = period.timeFrom().isEmpty();
        if (chosen.isEmpty() || byOffsets && period.to() < Long.MAX_VALUE && period.to() > newest.last().orElseThrow()) {
            chosen.add(QuorumRow.outsideLog(Place.AFTER_LOG, -1, -1));
        }
        return new QuorumTable(cluster, chosen, others.stream().filter(row -> isIn(row, period)).toList(),
            lost.stream().filter(change -> isIn(change.appended().timestamp(), change.offset(), period)).toList(),
            changesIn(period, chosen), Optional.of(period));
    }

    /** The offset of a change that failed belongs to another record, so its time decides even in a period of offsets. */
    private List<Reconfiguration> changesIn(Period period, List<QuorumRow> chosen) {
        List<Reconfiguration> inPeriod = changesIn(period);
        if (period.timeFrom().isPresent()) {
            return inPeriod;
        }
        long until = chosen.get(chosen.size() - 1).until();
        Interval times = new Interval(chosen.get(0).from(), until < 0 ? Long.MAX_VALUE : until);
        Set<Reconfiguration> byOffset = Set.copyOf(inPeriod);
        return changes.stream().filter(change -> hasFailed(change) && change.timestamp().isPresent()
            ? times.overlaps(Interval.at(change.timestamp().getAsLong())) : byOffset.contains(change)).toList();
    }

    private static boolean hasFailed(Reconfiguration change) {
        return change.outcome() == Reconfiguration.Outcome.LOST || change.outcome() == Reconfiguration.Outcome.ABORTED;
    }

    /** A logged change without a time can lie anywhere between its neighbours. */
    private List<Reconfiguration> changesIn(Period period) {
        long since = period.timeFrom().orElse(Long.MAX_VALUE);
        long until = period.timeTo().orElse(Long.MAX_VALUE);
        int lastBefore = IntStream.range(0, changes.size()).filter(i -> changes.get(i).timestamp().orElse(since) < since).max()
            .orElse(-1);
        List<Reconfiguration> chosen = new ArrayList<>();
        boolean isPast = period.timeFrom().isEmpty();
        for (int i = 0; i < changes.size(); i++) {
            Reconfiguration change = changes.get(i);
            long time = change.timestamp().orElse(-1);
            isPast |= time >= until;
            boolean mayBeIn = time < 0 && change.line().isPresent() && i > lastBefore && !isPast;
            if (mayBeIn || isIn(time, change.offset().orElse(period.from()), period)) {
                chosen.add(change);
            }
        }
        return chosen;
    }

    private static boolean isInTime(QuorumRow row, long since, long until) {
        long slack = row.place() == Place.BEFORE_LOG ? SECOND : 0;
        boolean endsBefore = since > 0 && row.until() >= 0 && row.until() - slack < since;
        return !endsBefore && row.from() < until;
    }

    private void addCut(List<QuorumRow> chosen, QuorumRow row, Period period) throws IOException {
        long since = period.timeFrom().orElse(0);
        long until = period.timeTo().orElse(Long.MAX_VALUE);
        // The high watermarks of a time before the log are not known, so such a row is only cut by time.
        boolean byOffset = row.place() != Place.BEFORE_LOG || period.timeFrom().isEmpty();
        long first = byOffset ? Math.max(row.first().orElseThrow(), period.from()) : row.first().orElseThrow();
        long last = byOffset ? Math.min(row.last().orElseThrow(), period.to()) : row.last().orElseThrow();
        if (first <= last) {
            if (period.timeFrom().isEmpty() && row.place() == Place.IN_LOG) {
                LogClock clock = new LogClock(cluster.cluster(), cluster.cluster().main().orElseThrow());
                since = first > row.first().orElseThrow() ? clock.timeAt(first - 1) : since;
                until = last < row.last().orElseThrow() ? Math.max(row.from(), clock.timeAt(last - 1)) : until;
            }
            chosen.add(new QuorumRow(since > 0 ? Math.max(since, row.from()) : row.from(), Math.min(until, row.until()),
                OptionalLong.of(first), OptionalLong.of(last), row.place(), row.facts(), row.brokenRules()));
        }
    }

    /** Another branch has other offsets at the same time, so the time decides if there is one. */
    private static boolean isIn(QuorumRow row, Period period) {
        return period.timeFrom().isPresent()
            ? isInTime(row, period.timeFrom().getAsLong(), period.timeTo().orElse(Long.MAX_VALUE))
            : row.last().orElseThrow() >= period.from() && row.first().orElseThrow() <= period.to();
    }

    private static boolean isIn(long time, long offset, Period period) {
        if (period.timeFrom().isPresent() && time >= 0) {
            return time >= period.timeFrom().getAsLong() && time < period.timeTo().orElse(Long.MAX_VALUE);
        }
        return offset >= period.from() && offset < period.to();
    }

    /** Where the voters are known and the log is proven. High watermarks that two quorums dispute are left out. */
    public List<CommittedSpan> committed() {
        List<CommittedSpan> spans = new ArrayList<>();
        for (QuorumRow row : rows) {
            row.facts().map(QuorumRow.Facts::voters).filter(VoterAnswer::isProven).ifPresent(voters -> append(spans,
                new CommittedSpan(row.first().orElseThrow(), row.last().orElseThrow(), voters.ids().orElseThrow())));
        }
        return spans;
    }

    private static void append(List<CommittedSpan> spans, CommittedSpan next) {
        int end = spans.size() - 1;
        boolean goesOn = end >= 0 && spans.get(end).last() + 1 == next.first() && spans.get(end).voters().equals(next.voters());
        spans.add(goesOn ? new CommittedSpan(spans.remove(end).first(), next.last(), next.voters()) : next);
    }

    /** The voters of the {@link #committed} span that has a high watermark. */
    public Optional<List<Integer>> committedAt(long highWatermark) {
        return committed().stream().filter(span -> span.first() <= highWatermark && highWatermark <= span.last()).findFirst()
            .map(CommittedSpan::voters);
    }

    /** The examined rows of all branches, for the library. */
    public List<QuorumSpan> spans() {
        return allRows().stream().filter(row -> row.facts().isPresent()).map(row -> {
            VoterAnswer voters = row.facts().orElseThrow().voters();
            return new QuorumSpan(BranchName.of(voters.branch()), row.first().orElseThrow(), row.last().orElseThrow(),
                voters.ids(), voters.status(), voters.reached(), voters.disputed(), row.appended(), voters.actedOn(),
                released(row.clusterIdResult()), QuorumWords.note(row));
        }).toList();
    }

    /** The cluster id check at every high watermark of the rows. */
    public List<ClusterIdSpan> clusterIdCheck() {
        Optional<ClusterIdNow> formatted = formatted();
        if (formatted.isPresent()) {
            return List.of(new ClusterIdSpan(0, 0, released(formatted.get().result())));
        }
        return stretches().stream().map(one -> new ClusterIdSpan(one.first(), one.last(), released(one.result()))).toList();
    }

    private static ClusterIdSpan.Result released(ClusterIdCheck.Result result) {
        return ClusterIdSpan.Result.valueOf(result.name());
    }

    /** The findings about the voters and the cluster id; for one high watermark, only of the rules that are broken there. */
    public Stream<Finding> findings(AskedFor asked) {
        Set<String> inRows = allRows().stream().filter(asked::includes).flatMap(row -> row.brokenRules().stream())
            .collect(Collectors.toSet());
        return cluster.findings().stream().filter(finding -> inRows.contains(finding.ruleId()) || asked.highWatermark().isEmpty()
            && (finding.rule().family() == Family.V || finding.rule().needs().contains(Need.PROFILE)));
    }

    /**
     * The state of each controller over the whole log. Only pictures need it, so it is computed on request.
     *
     * @throws IOException if a file can no longer be read
     */
    public Controllers controllers() throws IOException {
        return Controllers.of(cluster.analysis(), Split.all(cluster.cluster()).stream().map(split -> Map.entry(
            split.other().branch(),
            split.other().controllers().stream().filter(node -> !split.main().controllers().contains(node)).toList())).toList());
    }
}
