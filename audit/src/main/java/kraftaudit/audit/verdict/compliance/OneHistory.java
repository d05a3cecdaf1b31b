package kraftaudit.audit.verdict.compliance;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.verdict.compliance.Majorities.Majority;
import kraftaudit.audit.verdict.table.Extent;
import kraftaudit.audit.verdict.table.Extents;
import kraftaudit.audit.verdict.table.HistoryCoverage;
import kraftaudit.audit.verdict.table.PeriodEdge;
import kraftaudit.audit.verdict.table.QuorumRow;
import kraftaudit.audit.verdict.table.QuorumTable;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.LogPieces;
import kraftaudit.replay.copy.order.CopyDates;
import kraftaudit.replay.copy.order.CopyOrder;
import kraftaudit.replay.copy.traces.Silences;
import kraftaudit.replay.quorum.changes.QuorumChange;
import kraftaudit.replay.quorum.watermark.VoterAnswer;

/** The control {@code one-history}: a majority of the voters has every stretch, and nothing shows a second history. */
record OneHistory(QuorumTable whole, Majorities majorities, Extents log) implements PeriodControl {
    /** Running nodes are copied one after another, so the records of this long after a majority's last one need no majority. */
    private static final Duration TOLERANCE = Duration.ofMinutes(10);

    @Override
    public List<Ruling> objections() throws IOException {
        Analysis analysis = whole.cluster().analysis();
        return Stream.concat(BreakRulings.inLog(analysis, log).stream(), new OtherHistories(analysis).all().stream()).toList();
    }

    @Override
    public Ruling judge(QuorumRow stretch, HistoryCoverage period) throws IOException {
        Optional<VoterAnswer> answer = MissingEvidence.votersOf(stretch, whole);
        if (answer.isEmpty()) {
            return MissingEvidence.voters(stretch, period, whole.cluster().cluster());
        }
        Majority majority = majorities.in(stretch);
        long last = stretch.last().orElseThrow();
        long accepted = majority.reach() >= last ? last : tolerated(majority, answer.get());
        if (accepted >= last) {
            List<String> copies = majorities.copiesWith(majority.voters(), Math.min(last, majority.reach()));
            return Judgement.supportedBy(new Source("the metadata log", copies)).during(Extent.of(stretch));
        }
        long first = Math.max(stretch.first().orElseThrow(), accepted + 1);
        return withoutMajority(majority, answer.get(), recent(majority, answer.get(), last), period.last())
            .during(Extent.of(first, last));
    }

    private Judgement withoutMajority(Majority majority, VoterAnswer answer, long needed, QuorumRow end) throws IOException {
        List<Integer> missing = majorities.votersWithout(majority.voters(), needed);
        int voters = majority.voters().voters().size();
        String tooFew = (voters - missing.size()) + " of " + Names.count(voters, "voter") + ", which is not a majority.";
        Optional<QuorumChange> open = whole.voterChanges().stream()
            .filter(change -> change.outcome().isPending())
            .filter(change -> change.offset().equals(OptionalLong.of(answer.span().from() - 1))).findFirst();
        if (open.isPresent() && majorities.votersWithout(majority.voters(), 0).isEmpty()) {
            return OpenChanges.undecided(open.get(), whole.cluster().analysis());
        }
        return Judgement.incomplete("The log" + Times.ifKnown(" after ", log.timeOf(majority.reach() - 1)) + " was copied from "
            + tooFew, NextStep.of("Add a current copy of " + Names.controllers(toCopy(missing, end)) + "."));
    }

    /** The voters at the end come first: they can stand for the earlier ones, which may no longer exist. */
    private List<Integer> toCopy(List<Integer> missing, QuorumRow end) throws IOException {
        Optional<VoterAnswer> answer = MissingEvidence.votersOf(end, whole);
        if (answer.isEmpty()) {
            return missing;
        }
        Majority latest = majorities.in(end);
        boolean lacksMajority = latest.reach() < end.first().orElseThrow() && !latest.voters().voters().isEmpty();
        long needed = recent(latest, answer.get(), end.last().orElseThrow());
        return lacksMajority ? majorities.votersWithout(latest.voters(), needed) : missing;
    }

    /** The high watermark from which a copy is within the tolerance, and so need not be taken again. */
    private long recent(Majority majority, VoterAnswer answer, long last) throws IOException {
        long first = Math.max(majority.reach() + 1, answer.span().from());
        long time = log.timeOf(last - 1);
        return time < 0 ? last : Math.min(last, Math.max(first, log.at(time - tolerance(majority).toMillis()).last()));
    }

    /** The tolerance never covers a voter change, so the majority must have the record that set these voters. */
    private long tolerated(Majority majority, VoterAnswer answer) throws IOException {
        long time = log.timeOf(majority.reach() - 1);
        if (time < 0 || majority.reach() < answer.span().from()) {
            return majority.reach();
        }
        long end = Math.max(majority.reach(), log.at(time + tolerance(majority).toMillis()).first());
        return Math.min(end, firstSilence(majority.reach(), end));
    }

    /** The order of the copies explains nothing if a majority was copied after the last record, and yet lacks much. */
    private Duration tolerance(Majority majority) throws IOException {
        CaptureHistory cluster = whole.cluster().cluster();
        long last = log.timeOf(cluster.main().orElseThrow().held().endOffset() - 1);
        long later = majority.voters().voters().stream().map(cluster.series()::copiesOf)
            .filter(copies -> copies.stream().allMatch(copy -> copy.held().endOffset() <= majority.reach()))
            .filter(copies -> copies.stream().filter(CopyDates::isDisk).flatMap(copy -> CopyDates.of(copy).noted().stream())
                .anyMatch(noted -> last >= 0 && noted.toEpochMilli() > last))
            .count();
        return later >= majority.voters().majority() ? CopyOrder.UNSYNCED_ON_BROKER : TOLERANCE;
    }

    /** Nor does it reach across a silence, where a node can have gone on with a log that was wiped or restored. */
    private long firstSilence(long from, long to) throws IOException {
        CaptureHistory cluster = whole.cluster().cluster();
        List<LogPieces.Piece> pieces = LogPieces.of(cluster, cluster.main().orElseThrow());
        if (pieces.stream().map(LogPieces.Piece::scan).noneMatch(Silences::hasNoOps)) {
            return to;
        }
        long silence = Silences.shortest(pieces.stream().map(LogPieces.Piece::run).toList());
        long reached = from;
        while (reached < to && log.holds(reached)) {
            long next = log.at(log.timeOf(reached - 1) + silence).last();
            if (next <= reached) {
                return reached;
            }
            reached = next;
        }
        return to;
    }

    @Override
    public String passed(QuorumTable period) {
        QuorumRow end = period.coverage().last();
        Majority majority = majorities.in(end);
        long last = end.last().orElseThrow();
        List<Integer> missing = majorities.votersWithout(majority.voters(), 0);
        int voters = majority.voters().voters().size();
        if (voters == 1) {
            return "The only voter was copied.";
        }
        String tail = majority.reach() >= last ? "" : ", except for its last " + Names.count(last - majority.reach(), "record")
            + " (" + TOLERANCE.toMinutes() + " minutes without a voter change are tolerated)";
        String which = PeriodEdge.end(period).filter(PeriodEdge::isUnsettled).isPresent() ? " new" : "";
        return "A majority of the " + voters + which + " voters has the same log" + tail + "."
            + (missing.isEmpty() ? "" : " No copied log is from the disk of " + Names.nodes("voter", missing) + ".");
    }
}
