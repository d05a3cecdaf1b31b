package kraftaudit.audit.verdict.table;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kraftaudit.audit.answers.BranchName;
import kraftaudit.audit.answers.ClusterIdSpan;
import kraftaudit.audit.answers.CommittedSpan;
import kraftaudit.audit.answers.QuorumSpan;
import kraftaudit.audit.facts.history.StallOutages;
import kraftaudit.audit.facts.lineage.Generations;
import kraftaudit.audit.facts.voters.Split;
import kraftaudit.audit.rules.ClusterReport;
import kraftaudit.audit.rules.Family;
import kraftaudit.audit.rules.Finding;
import kraftaudit.audit.rules.Need;
import kraftaudit.audit.rules.RuleId;
import kraftaudit.audit.rules.controllers.Controllers;
import kraftaudit.audit.verdict.table.QuorumRow.Place;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.Status;
import kraftaudit.replay.account.nodes.Interval;
import kraftaudit.replay.lineage.Break;
import kraftaudit.replay.quorum.Committed;
import kraftaudit.replay.quorum.QuorumHistory;
import kraftaudit.replay.quorum.changes.QuorumChange;
import kraftaudit.replay.quorum.changes.QuorumChanges;
import kraftaudit.replay.quorum.changes.Transition;
import kraftaudit.replay.quorum.timing.SilentEnd;
import kraftaudit.replay.quorum.timing.Stalls;
import kraftaudit.replay.quorum.timing.TookEffect;
import kraftaudit.replay.quorum.watermark.EpochVoters;
import kraftaudit.replay.quorum.watermark.Stall;
import kraftaudit.replay.quorum.watermark.VoterAnswer;
import kraftaudit.replay.quorum.watermark.Watermarks;

/**
 * The history of one cluster's quorum. The text, the tables, the window, the picture and the compliance check all print this.
 *
 * @param rows   along the main branch, without overlap or hole; at least one
 * @param others the rows of the other branches from their forks on, as far as they are examined and not lost
 * @param lost   the changes of the voters that were written and never committed, as far as the copies show both
 * @param voterChanges every change of the voters, from all sources
 * @param earlier the tables of the earlier generations in the same period, the oldest first
 * @param breaks  those of the period
 */
public record QuorumTable(ClusterReport cluster, List<QuorumRow> rows, List<QuorumRow> others, List<Transition> lost,
    List<QuorumChange> voterChanges, AskedPeriod period, List<QuorumTable> earlier, List<Break> breaks)
    implements CheckedLog {

    public QuorumTable {
        rows = CheckedLog.atLeastOne(rows);
        others = List.copyOf(others);
        lost = List.copyOf(lost);
        voterChanges = List.copyOf(voterChanges);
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
        QuorumChanges changes = QuorumChanges.of(cluster.analysis().quorum());
        List<Transition> lost = changes.records().stream().filter(record -> record.status() == Status.LOST)
            .filter(record -> changes.changeOf(record).flatMap(QuorumChange::line).isEmpty()).toList();
        return new QuorumTable(cluster, rows, others, lost, changes.all(), AskedPeriod.UNBOUNDED, List.of(), List.of());
    }

    /** The tables of successive generations as one history. What is about a single log is then about the last of them. */
    public static QuorumTable joined(List<QuorumTable> parts, List<Break> breaks) {
        QuorumTable last = parts.getLast();
        return new QuorumTable(last.cluster, last.rows, last.others, last.lost, last.voterChanges, last.period,
            List.copyOf(parts.subList(0, parts.size() - 1)), List.copyOf(breaks));
    }

    /** The table of each generation by itself. */
    public List<QuorumTable> parts() {
        return Stream.concat(earlier.stream(), Stream.of(joined(List.of(this), List.of()))).toList();
    }

    /** The part that a row, or a piece of it, is from. */
    public QuorumTable partWith(QuorumRow row) {
        return earlier.stream().filter(part -> row.facts()
            .map(facts -> part.cluster.cluster().branches().contains(facts.voters().branch()))
            .orElseGet(() -> row.from() < part.period.lastTime().orElse(-1))).findFirst().orElse(this);
    }

    /** The changes of all generations. */
    public List<QuorumChange> allChanges() {
        return parts().stream().flatMap(part -> part.voterChanges.stream()).toList();
    }

    /** The break that took back a committed change. */
    public Optional<Break> undoing(QuorumChange change) {
        if (!change.isCommitted() || cluster.analysis().lineage().breaks().isEmpty()) {
            return Optional.empty();
        }
        return parts().stream().filter(part -> part.voterChanges.contains(change)).findFirst()
            .flatMap(part -> QuorumChanges.undoing(change, part.cluster.analysis().quorum()))
            .filter(event -> event.fork().isPresent());
    }

    /** When a change of any generation took effect; empty unless it was committed. */
    public Optional<TookEffect> effectOf(QuorumChange change) {
        QuorumTable own = earlier.stream().filter(part -> part.voterChanges.contains(change)).findFirst().orElse(this);
        return QuorumChanges.effectOf(change, own.cluster.analysis().quorum());
    }

    /** Whether a change was committed, but is not shown to have taken effect by the end of the period. */
    public boolean outlastsPeriod(QuorumChange change) {
        boolean changesNodes = !change.before().equals(change.after()) && !change.before().isEmpty();
        return changesNodes && period.lastTime().stream().anyMatch(end -> effectOf(change)
            .filter(effect -> effect.until().orElse(end) > end).isPresent());
    }

    /** The stalls of the changes of all generations that count as outages. */
    public List<Stall> stalls() {
        return parts().stream().flatMap(part -> StallOutages.of(part.cluster.analysis().whole()).stream()
            .filter(stall -> part.voterChanges.stream()
                .anyMatch(change -> stall.isOf(change.offset().orElse(-1), change.epoch().orElse(-1))))).toList();
    }

    /** The stall of a change of any generation, if it had one or is still in it. */
    public Optional<Stall> stallOf(QuorumChange change) {
        QuorumTable own = earlier.stream().filter(part -> part.voterChanges.contains(change)).findFirst().orElse(this);
        return Stalls.of(own.cluster.analysis().quorum()).of(change.offset(), change.epoch());
    }

    /** The cluster id check of nodes that were only formatted. No row has it, because there is no record yet. */
    public Optional<ClusterIdNow> formatted() {
        boolean examined = rows.stream().anyMatch(row -> row.facts().isPresent());
        return examined ? Optional.empty() : Optional.of(ClusterIdNow.of(this)).filter(now -> now.bootstrap().isPresent());
    }

    /** The voters that such nodes were given. Empty once a node has run, and if the files do not name them. */
    public Optional<VoterAnswer> formattedVoters() {
        return formatted().flatMap(now -> Watermarks.at(cluster.analysis().quorum(), 0).stream().findFirst())
            .filter(answer -> answer.ids().isPresent());
    }

    /** Whether some change shows only in the text logs. */
    public boolean hasLoggedChanges() {
        return allChanges().stream().anyMatch(change -> change.line().isPresent());
    }

    /** A sentence if changes can be missing for want of text logs. */
    public Optional<String> blindSpot() {
        return CoverageSentences.blindSpots(this);
    }

    public HistoryCoverage coverage() {
        return earlier.isEmpty() ? HistoryCoverage.of(this)
            : HistoryCoverage.joined(parts().stream().map(HistoryCoverage::of).toList());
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

    /** The rows and changes of a period. A part of the period outside the log is a row too. */
    public QuorumTable within(AskedPeriod asked) throws IOException {
        if (asked.equals(AskedPeriod.UNBOUNDED)) {
            return this;
        }
        Extents log = new Extents(cluster.cluster());
        Extent extent = asked.extent();
        List<Extent> places = log.of(voterChanges);
        List<QuorumChange> chosen = IntStream.range(0, voterChanges.size())
            .filter(i -> places.get(i).overlaps(extent) || stallsAtBeginning(voterChanges.get(i), asked))
            .mapToObj(voterChanges::get).toList();
        List<Transition> lostThen = new ArrayList<>();
        for (Transition change : lost) {
            if (log.at(change.appended().timestamp()).overlaps(extent)) {
                lostThen.add(change);
            }
        }
        // Another branch has other offsets at the same time, so its rows are placed by their times.
        List<QuorumRow> beside = new ArrayList<>();
        for (QuorumRow row : others) {
            if (row.until() < 0 || log.at(row.from()).through(log.at(row.until())).overlaps(extent)) {
                beside.add(row);
            }
        }
        Optional<Break.Fork> restoredTo = Generations.of(cluster.analysis()).endedBy().flatMap(Break::fork);
        List<QuorumRow> cut = new PeriodRows(rows, asked, log, restoredTo).all();
        return new QuorumTable(cluster, cut, beside, lostThen, chosen, asked, earlier, breaks);
    }

    private boolean stallsAtBeginning(QuorumChange change, AskedPeriod asked) {
        return asked.firstTime().stream().anyMatch(first -> stallOf(change)
            .filter(stall -> StallOutages.during(stall).overlaps(new Interval(first, first))).isPresent());
    }

    /** The voters during a gap, if the quorum is static and one leader wrote the records on both sides of it. */
    public Optional<VoterAnswer> votersAcross(QuorumRow gap) {
        if (gap.place() != Place.GAP) {
            return Optional.empty();
        }
        if (partWith(gap) != this) {
            return partWith(gap).votersAcross(gap);
        }
        Branch main = cluster.cluster().main().orElseThrow();
        long missing = gap.first().orElseThrow() - 1;
        if (EpochVoters.epochAcrossGap(main.held(), missing).isEmpty()) {
            return Optional.empty();
        }
        // kraft.version never falls, so a quorum that is static after the gap was static within it.
        return Watermarks.of(cluster.analysis().quorum(), main).at(main.held().atOrAbove(missing).baseOffset() + 1)
            .filter(VoterAnswer::isElected);
    }

    /** The same, or the last committed voters for a time after the log in which nothing was committed. */
    public Optional<VoterAnswer> votersWithoutRecords(QuorumRow row) {
        if (row.place() != Place.AFTER_LOG || row.until() <= 0 || row.until() - 1 > SilentEnd.until(cluster.analysis()
            .quorum())) {
            return votersAcross(row);
        }
        Committed last = QuorumHistory.of(cluster.analysis().quorum()).present().committed();
        return last.source().filter(any -> last.certainty().isCommitted());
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
                QuorumAnswers.of(row.clusterIdResult()), QuorumWords.note(row));
        }).toList();
    }

    /** The cluster id check at every high watermark of the rows. */
    public List<ClusterIdSpan> clusterIdCheck() {
        Optional<ClusterIdNow> formatted = formatted();
        if (formatted.isPresent()) {
            return List.of(new ClusterIdSpan(0, 0, QuorumAnswers.of(formatted.get().result())));
        }
        return stretches().stream().map(one -> new ClusterIdSpan(one.first(), one.last(), QuorumAnswers.of(one.result())))
            .toList();
    }

    /** The findings about the voters and the cluster id; for one high watermark, only of the rules that are broken there. */
    public Stream<Finding> findings(AskedFor asked) {
        Set<RuleId> inRows = allRows().stream().filter(asked::includes).flatMap(row -> row.brokenRules().stream())
            .collect(Collectors.toSet());
        return cluster.findings().stream().filter(finding -> inRows.contains(finding.key()) || asked.highWatermark().isEmpty()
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
