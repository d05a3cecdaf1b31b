package kraftaudit.audit.verdict.compliance;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Advice;
import kraftaudit.audit.facts.voters.Split;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.verdict.table.Extent;
import kraftaudit.audit.verdict.table.HistoryCoverage;
import kraftaudit.audit.verdict.table.PeriodEdge;
import kraftaudit.audit.verdict.table.QuorumRow;
import kraftaudit.audit.verdict.table.QuorumTable;
import kraftaudit.audit.verdict.table.QuorumWords;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.VoterSource;
import kraftaudit.replay.VoterSpan;
import kraftaudit.replay.copy.Cause;
import kraftaudit.replay.copy.traces.StaticList;
import kraftaudit.replay.quorum.watermark.ChangeVerdict;
import kraftaudit.replay.quorum.watermark.ChangeVerdicts;
import kraftaudit.replay.quorum.watermark.VoterAnswer;
import kraftaudit.replay.quorum.watermark.Watermarks;

/** The control {@code voters-known}: a record, a checkpoint or a static quorum's leader names the voters of every stretch. */
final class VotersKnown implements PeriodControl {
    private final QuorumTable whole;
    private final CaptureHistory cluster;
    private final Optional<Watermarks> watermarks;

    VotersKnown(QuorumTable whole) {
        this.whole = whole;
        cluster = whole.cluster().cluster();
        watermarks = cluster.main().map(main -> Watermarks.of(whole.cluster().analysis().quorum(), main));
    }

    @Override
    public List<Ruling> objections() {
        if (whole.hasNoSegment()) {
            return List.of();
        }
        List<Ruling> objections = new ArrayList<>();
        if (isStatementContradicted()) {
            objections.add(Judgement.incomplete("The files contradict the voters " + English.list(stated())
                + " that the operator stated.", NextStep.of(Advice.Input.CORRECT_STATIC_VOTERS).by()).during(Extent.ALWAYS));
        }
        Split.all(cluster).forEach(split -> objections.add(Judgement.incomplete("There are two histories from offset "
            + Names.number(split.offset()) + " on, so there is no single set of voters.", RuleControls.AUDIT)
            .during(OtherHistories.extentOf(split.other().branch(), cluster))));
        if (cluster.provenEnd() == 0) {
            objections.add(Judgement.incomplete("The copies do not prove that any metadata record was committed.",
                MissingEvidence.proof(whole.cluster().analysis(), stopped -> stopped.provenEnd() > 0)).during(Extent.ALWAYS));
        }
        return objections;
    }

    private List<Integer> stated() {
        return cluster.options().staticVoters().stream().distinct().sorted().toList();
    }

    /** The statement is about the static epochs without an election record. If there are none, it has to fit an election. */
    boolean isStatementContradicted() {
        List<VoterAnswer> all = whole.rows().stream().filter(row -> row.facts().isPresent())
            .filter(row -> cluster.main().orElseThrow().held().epochAt(row.last().orElseThrow() - 1).isPresent())
            .map(row -> row.facts().get().voters()).filter(answer -> answer.span().source() == VoterSource.STATIC).toList();
        List<VoterAnswer> unrecorded = all.stream().filter(answer -> !answer.restsOn(StaticList.Basis.ELECTION)).toList();
        return !stated().isEmpty() && !all.isEmpty()
            && (unrecorded.isEmpty() ? all : unrecorded).stream().noneMatch(answer -> answer.ids().equals(Optional.of(stated())));
    }

    @Override
    public Ruling judge(QuorumRow stretch, HistoryCoverage period) {
        return MissingEvidence.votersOf(stretch, whole).map(answer -> judge(stretch, answer, period).during(Extent.of(stretch)))
            .orElseGet(() -> MissingEvidence.voters(stretch, period, cluster));
    }

    private Judgement judge(QuorumRow stretch, VoterAnswer answer, HistoryCoverage period) {
        if (stretch.facts().isEmpty()) {
            return Judgement.supportedBy("the same leader epoch on both sides of a gap");
        }
        if (answer.bootstrap()) {
            return Judgement.supportedBy("the first batch of the log");
        }
        if (answer.stalled() && !stretch.facts().get().nodesAreKnown()) {
            return OpenChanges.stalled(answer.verdict().stall().orElseThrow());
        }
        if (!stretch.facts().get().nodesAreKnown()) {
            String when = answer.span().record().filter(record -> record.kind() == Cause.Kind.RECORD)
                .map(record -> "were committed after they were written" + Times.ifKnown(" at ", record.timestamp()))
                .orElseGet(() -> "were committed " + MissingEvidence.during(stretch, period));
            return Judgement.incomplete("Nothing proves that the voters " + QuorumWords.voters(answer.span()) + " " + when + ".",
                MissingEvidence.proof(whole.cluster().analysis(), stopped -> isDecidedIn(stopped, answer.span())));
        }
        return Judgement.supportedBy(QuorumWords.source(stretch, watermarks.orElseThrow()));
    }

    private static boolean isDecidedIn(CaptureHistory stopped, VoterSpan span) {
        return ChangeVerdicts.ofMain(stopped).filter(verdicts -> verdicts.of(span).state() == ChangeVerdict.State.OPEN).isEmpty();
    }

    @Override
    public String passed(QuorumTable period) {
        List<VoterAnswer> answers = answers(period).toList();
        VoterAnswer last = answers.getLast();
        Optional<String> beginning = PeriodEdge.beginning(period).flatMap(VotersKnown::qualified);
        boolean constant = beginning.isEmpty()
            && answers.stream().allMatch(answer -> answer.bootstrap() || answer.ids().equals(last.ids()));
        String end = PeriodEdge.end(period).flatMap(VotersKnown::qualified)
            .orElse("The voters were " + QuorumWords.voters(last.span()) + (constant ? "." : " at the end."));
        return beginning.map(first -> first + " " + end).orElse(end);
    }

    private static Optional<String> qualified(PeriodEdge edge) {
        return edge.isUnsettled() ? Optional.of(edge.sentence()) : Optional.empty();
    }

    @Override
    public List<String> statements(QuorumTable period) {
        List<String> statements = new ArrayList<>();
        if (answers(period).anyMatch(answer -> answer.restsOn(StaticList.Basis.OPERATOR))) {
            statements.add("The operator stated that the static voters were " + English.list(stated())
                + " where the files do not show them.");
        }
        if (cluster.options().stopped()) {
            statements.add("The operator stated that every node was stopped when it was copied.");
        }
        cluster.options().highWatermark().ifPresent(given -> statements.add("The operator stated that the high watermark reached "
            + Names.number(given.highWatermark()) + "."));
        return statements;
    }

    private Stream<VoterAnswer> answers(QuorumTable period) {
        return period.coverage().rows().stream().flatMap(row -> MissingEvidence.votersOf(row, whole).stream());
    }
}
