package kraftaudit.audit.verdict.compliance;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import kraftaudit.audit.answers.Compliance;
import kraftaudit.audit.facts.Advice;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.Passage;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.verdict.table.CoverageSentences;
import kraftaudit.audit.verdict.table.Extent;
import kraftaudit.audit.verdict.table.HistoryCoverage;
import kraftaudit.audit.verdict.table.QuorumRow;
import kraftaudit.audit.verdict.table.QuorumTable;
import kraftaudit.reader.batch.Scan;
import kraftaudit.reader.collect.Months;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.Replay;
import kraftaudit.replay.VoterSource;
import kraftaudit.replay.VoterSpan;
import kraftaudit.replay.branch.ReplayOptions;
import kraftaudit.replay.quorum.watermark.Leader;
import kraftaudit.replay.quorum.watermark.Leaders;
import kraftaudit.replay.quorum.watermark.VoterAnswer;

/** The results for stretches that lack their records or their voters. Several controls need both. */
final class MissingEvidence {
    static final NextStep ADD_OLDER_COPY = NextStep.of("Add an older copy of a controller, with a checkpoint from that time.");
    private static final NextStep COPY_ALL = NextStep.of("Copy the whole metadata log directory of each controller, after the "
        + "quorum has started.");

    private MissingEvidence() {
    }

    /** The voters of a stretch, from its records or from Kafka's rules across a gap. */
    static Optional<VoterAnswer> votersOf(QuorumRow stretch, QuorumTable table) {
        return stretch.facts().filter(facts -> facts.namesVoters() && !table.hasNoSegment()).map(QuorumRow.Facts::voters)
            .or(() -> table.votersAcross(stretch));
    }

    static boolean areAllFilesEmpty(CaptureHistory cluster) {
        List<Scan> files = cluster.copies().stream().flatMap(copy -> copy.scan().scans().stream()).toList();
        return files.size() > 1 && files.stream().allMatch(file -> file.length() == 0);
    }

    /** Why {@link #votersOf} is empty. */
    static Ruling voters(QuorumRow stretch, HistoryCoverage period, CaptureHistory cluster) {
        if (areAllFilesEmpty(cluster) && !neverWrote(cluster)) {
            return Judgement.incomplete("Every copied segment and checkpoint is empty.", COPY_ALL).during(Extent.ALWAYS);
        }
        if (stretch.facts().isEmpty() || period.examined().isEmpty()) {
            return records(stretch, period, cluster);
        }
        VoterAnswer answer = stretch.facts().get().voters();
        String unknown = "The voters are unknown " + during(withSameVoters(stretch, period), period) + ", because ";
        if (answer.span().source() != VoterSource.STATIC) {
            return Judgement.incomplete(unknown + answer.span().why() + ".", ADD_OLDER_COPY).during(Extent.of(stretch));
        }
        int epoch = answer.branch().held().epochAt(stretch.last().orElseThrow() - 1).orElse(-1);
        Optional<Integer> id = Leaders.of(cluster, answer.branch(), epoch).map(Leader::id);
        String leader = id.map(known -> "controller " + known + ", the leader then")
            .orElse("each controller that may have led then");
        String why = answer.ids().isEmpty() ? answer.span().why() : "a restart may have rewritten the leader's quorum-state";
        boolean isOver = epoch < answer.branch().held().lastEpoch().orElse(-1);
        String directory = isOver ? "" : ", or its log directory with the times of its files (cp -a)";
        Passage add = Passage.of("Add the server.log of " + leader + directory + ". Include the rotated text logs.");
        return Judgement.incomplete(unknown + why + ".",
            NextStep.of(cluster.options().staticVoters().isEmpty() ? add.then(Advice.Input.STATE_STATIC_VOTERS) : add))
            .during(Extent.of(stretch));
    }

    /** The history also has a new row where only the proof changes. A reason names the whole time for which it holds. */
    private static QuorumRow withSameVoters(QuorumRow stretch, HistoryCoverage period) {
        VoterSpan own = stretch.facts().orElseThrow().voters().span();
        Predicate<QuorumRow> isSame = row -> row.facts().filter(facts -> !facts.namesVoters())
            .map(facts -> facts.voters().span()).filter(span -> span.from() == own.from()).isPresent();
        List<QuorumRow> same = period.rows().stream().filter(row -> row == stretch || isSame.test(row)).toList();
        QuorumRow first = same.getFirst();
        QuorumRow last = same.getLast();
        return stretch.during(first.from(), last.until()).covering(first.first().orElseThrow(), last.last().orElseThrow());
    }

    /** A new copy cannot show the end of a log that was replaced. */
    static Ruling beforeBreak(Ruling ruling) {
        if (ruling.extent().first() < Long.MAX_VALUE || ruling.judgement().result() != Compliance.Result.INCOMPLETE) {
            return ruling;
        }
        return Judgement.incomplete(ruling.judgement().details(), NextStep.of("If you have a later copy of the log that was "
            + "replaced, add it.")).during(ruling.extent());
    }

    /** A quorum without a first leader has empty first segments, beside a quorum-state that was copied whole. */
    private static boolean neverWrote(CaptureHistory cluster) {
        return !cluster.copies().isEmpty() && cluster.copies().stream().allMatch(copy -> copy.checkpoints().isEmpty()
            && copy.scan().segments().size() == 1 && copy.scan().segments().getFirst().length() == 0
            && copy.scan().segments().getFirst().file().offset().equals(OptionalLong.of(0))
            && copy.quorumState().filter(state -> state.leaderId().isEmpty()).isPresent());
    }

    static Ruling records(QuorumRow stretch, HistoryCoverage period, CaptureHistory cluster) {
        if (neverWrote(cluster)) {
            return Judgement.incomplete("The quorum has never written a record.", RuleControls.AUDIT).during(Extent.of(stretch));
        }
        String missing = "No copy has the metadata log " + during(stretch, period) + ".";
        Judgement judgement = switch (stretch.place()) {
            case BEFORE_CLUSTER -> Judgement.incomplete(missing + " The files cannot tell a new cluster from one that was wiped.",
                NextStep.of("If the cluster is older than this log, add the earlier copies."));
            case BEFORE_LOG -> Judgement.incomplete(missing, NextStep.of("Add copies of the controllers that were taken"
                + (Times.isTime(stretch.until()) ? " before " + Times.ifKnown(stretch.until()) : " earlier") + "."));
            case AFTER_LOG -> Judgement.incomplete(missing, NextStep.of("Copy the controllers after the end of the period."
                + (Months.isNearEnd(stretch.from()) ? " For folders of the collector, add the following month." : "")));
            case GAP, DIVERGED -> Judgement.incomplete(missing, NextStep.of("Add a copy of a controller that was taken"
                + (Times.isTime(stretch.until()) ? " around " + Times.ifKnown(stretch.until()) : " at that time") + "."));
            case NO_LOG, IN_LOG -> Judgement.incomplete("The copies contain no metadata records.", COPY_ALL);
        };
        return judgement.during(Extent.of(stretch));
    }

    /** Such as {@code from 2026-11-09 02:00:00Z to 12:00:00Z}. */
    static String during(QuorumRow stretch, HistoryCoverage period) {
        long until = period.inclusive(stretch.until());
        if (Times.isTime(stretch.from()) && Times.isTime(until)) {
            return "from " + Times.ifKnown(stretch.from()) + " to " + Times.second(until, stretch.from());
        }
        if (stretch.first().isPresent()) {
            return "at high watermarks " + Names.range(stretch.first().getAsLong(), stretch.last().orElseThrow());
        }
        return "for " + CoverageSentences.times(stretch.from(), until);
    }

    /** For something that is not proven. It offers --stopped only if that would decide it. */
    static NextStep proof(Analysis analysis, Predicate<CaptureHistory> isDecided) {
        record IfStopped(CaptureHistory cluster) {
        }
        ReplayOptions given = analysis.cluster().options();
        boolean mayBeStopped = !given.stopped() && !given.running() && given.runningNodes().isEmpty();
        if (mayBeStopped && isDecided.test(analysis.derived(IfStopped.class, self -> new IfStopped(Replay.again(self.cluster(),
            new ReplayOptions(true, given.highWatermark(), given.staticVoters())))).cluster())) {
            return NextStep.of(Passage.of(Advice.Input.STATE_STOPPED)
                .then("Otherwise, copy all controllers again while the quorum has a leader."));
        }
        return NextStep.of("Copy all controllers again while the quorum has a leader, with their server.log or at least a minute "
            + "after the last voter change.");
    }

    static NextStep addClusterId(String copies) {
        return NextStep.of("Add the meta.properties of " + copies + " to the copies, once it has a cluster.id.");
    }
}
