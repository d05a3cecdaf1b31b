package kraftaudit.audit.verdict.compliance;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kraftaudit.audit.answers.ComplianceRequest;
import kraftaudit.audit.facts.Advice;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.voters.FateWords;
import kraftaudit.audit.facts.words.SignWords;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.verdict.table.Extent;
import kraftaudit.audit.verdict.table.Extents;
import kraftaudit.audit.verdict.table.HistoryCoverage;
import kraftaudit.audit.verdict.table.QuorumRow;
import kraftaudit.audit.verdict.table.QuorumTable;
import kraftaudit.audit.verdict.table.QuorumWords;
import kraftaudit.replay.quorum.changes.Effect;
import kraftaudit.replay.quorum.changes.QuorumChange;
import kraftaudit.replay.quorum.changes.QuorumChange.Outcome;
import kraftaudit.replay.quorum.changes.QuorumChanges;

/** The control {@code changes-completed}: no change is open, and each lost one was repeated or accepted. */
final class ChangesCompleted implements PeriodControl {
    private final QuorumTable whole;
    private final Analysis analysis;
    private final ComplianceRequest request;
    private final Extents log;
    private final List<Extent> places;
    private final List<Ruling> open;

    ChangesCompleted(QuorumTable whole, ComplianceRequest request, Extents log) throws IOException {
        this.whole = whole;
        this.request = request;
        this.log = log;
        analysis = whole.cluster().analysis();
        places = log.of(whole.voterChanges());
        open = OpenChanges.of(whole, places, log);
    }

    List<Ruling> open() {
        return open;
    }

    @Override
    public List<Ruling> objections() throws IOException {
        List<Ruling> objections = new ArrayList<>(open);
        for (int i = 0; i < places.size(); i++) {
            Extent place = places.get(i);
            unrepaired(whole.voterChanges().get(i)).ifPresent(judgement -> objections.add(judgement.during(place)));
        }
        objections.addAll(UnreadableText.in(whole.cluster().textLogs(), analysis, log));
        return objections;
    }

    private Optional<Judgement> unrepaired(QuorumChange change) {
        if (change.outcome() != Outcome.LOST || isUpgrade(change) || LostChanges.acceptance(change, request).isPresent()) {
            return Optional.empty();
        }
        Optional<QuorumChange> retry = QuorumChanges.of(analysis.quorum()).retryOf(change);
        if (retry.isPresent()) {
            return retry.filter(one -> one.outcome().isPending()).map(one -> OpenChanges.undecided(one, analysis));
        }
        return Optional.of(Judgement.fail("A voter change was lost, and the copies show no successful retry: "
            + OpenChanges.describe(change) + ".", NextStep.of("Repeat the change, and copy the controllers again.",
                new Advice.AcceptLoss(LostChanges.id(change))))
            .shownBy(FateWords.reason(change), FateWords.evidence(change)));
    }

    /** It changes no voter. That is also why the elections of a static quorum need no witness. */
    private static boolean isUpgrade(QuorumChange change) {
        return change.kind() == Effect.Kind.TO_DYNAMIC;
    }

    /** A dynamic quorum records each change. A static one does not, so unknown voters mean that a change is possible. */
    @Override
    public Ruling judge(QuorumRow stretch, HistoryCoverage period) {
        if (MissingEvidence.votersOf(stretch, whole).isEmpty()) {
            return MissingEvidence.voters(stretch, period, analysis.cluster());
        }
        return Judgement.supportedBy("the history of the quorum, which has the evidence for each change")
            .during(Extent.of(stretch));
    }

    @Override
    public String passed(QuorumTable period) {
        List<String> sentences = new ArrayList<>(List.of(QuorumWords.outcomes(period)));
        LostChanges.of(period).forEach(lost -> QuorumChanges.of(analysis.quorum()).retryOf(lost)
            .filter(retry -> retry.outcome() == Outcome.COMMITTED).ifPresent(retry -> sentences.add("The lost change ("
                + FateWords.summary(lost) + ") was repeated successfully" + Times.ifKnown(" at ", retry.timestamp().orElse(-1))
                + (period.allChanges().contains(retry) ? "." : ", outside the period."))));
        if (LostChanges.of(period).anyMatch(ChangesCompleted::isUpgrade)) {
            sentences.add("The lost upgrade to a dynamic quorum changed no voter.");
        }
        UnfinishedChange.of(period).ifPresent(change -> sentences.add(change.sentence()));
        period.coverage().last().facts().flatMap(facts -> SignWords.sentence(facts.voters().verdict())).ifPresent(sentences::add);
        return String.join(" ", sentences);
    }

    @Override
    public List<String> statements(QuorumTable period) {
        return LostChanges.of(period).flatMap(lost -> LostChanges.acceptance(lost, request).stream()
            .map(reason -> "The operator stated that the lost change " + LostChanges.id(lost) + " (" + OpenChanges.describe(lost)
                + ") was given up: \"" + reason + "\".")).toList();
    }
}
