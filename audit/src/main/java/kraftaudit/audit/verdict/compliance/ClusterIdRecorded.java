package kraftaudit.audit.verdict.compliance;

import java.util.List;
import java.util.Optional;
import kraftaudit.audit.facts.Advice;
import kraftaudit.audit.facts.JarWords;
import kraftaudit.audit.facts.Passage;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.rules.Family;
import kraftaudit.audit.rules.RuleId;
import kraftaudit.audit.verdict.compliance.NextStep.Way;
import kraftaudit.audit.verdict.table.ClusterIdSentences;
import kraftaudit.audit.verdict.table.ClusterIdWords;
import kraftaudit.audit.verdict.table.Extent;
import kraftaudit.audit.verdict.table.HistoryCoverage;
import kraftaudit.audit.verdict.table.QuorumRow;
import kraftaudit.audit.verdict.table.QuorumTable;
import kraftaudit.reader.record.Profile;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.quorum.clusterid.ClusterIdCheck;
import kraftaudit.replay.quorum.clusterid.ClusterIdProblem;
import kraftaudit.replay.quorum.clusterid.ClusterIdRequirement;
import kraftaudit.replay.quorum.clusterid.ClusterIdSpans;

/** The control {@code cluster-id-recorded}, which folds the cluster id check of the rows. */
final class ClusterIdRecorded implements PeriodControl {
    private final QuorumTable whole;
    private final CaptureHistory cluster;
    private final Profile profile;

    ClusterIdRecorded(QuorumTable whole) {
        this.whole = whole;
        cluster = whole.cluster().cluster();
        profile = whole.cluster().analysis().profile();
    }

    /** A failure also counts on another branch, and before the default period. */
    @Override
    public List<Ruling> objections() {
        return whole.allRows().stream().filter(QuorumRow::failsByProfile)
            .map(row -> failure(row).during(Extent.of(row))).toList();
    }

    private Judgement failure(QuorumRow row) {
        Optional<RuleId> rule = row.brokenRules(Family.M).stream().filter(id -> id != RuleId.M16)
                .findFirst();
        return row.facts().flatMap(QuorumRow.Facts::problem).filter(problem -> row.facts().get().check().fails())
            .or(() -> ClusterIdSentences.ofRule(rule.orElseThrow(), whole)).map(ClusterIdRecorded::judgement)
            .orElseGet(() -> Judgement.fail(ClusterIdWords.sentence(rule.orElseThrow()), RuleControls.AUDIT));
    }

    static Judgement judgement(ClusterIdProblem problem) {
        String sentence = ClusterIdSentences.sentence(problem);
        Passage step = ClusterIdSentences.step(problem);
        return switch (problem.kind()) {
            case UNSETTLED -> Judgement.incomplete(sentence, askForJars(problem.profile()));
            case UNCONFIRMED -> Judgement.incomplete(sentence, new NextStep(step, List.of(), List.of(Way.ADD_JARS)));
            case NOT_COMPARED -> Judgement.incomplete(sentence, NextStep.of(step));
            default -> Judgement.fail(sentence, NextStep.of(step).by(Way.FOLLOW_PLAN));
        };
    }

    private static String reason(QuorumRow row) {
        return "At high watermark " + Names.number(row.first().orElseThrow()) + ", " + ClusterIdWords.why(row).orElseThrow()
            + ".";
    }

    @Override
    public Ruling judge(QuorumRow stretch, HistoryCoverage period) {
        if (stretch.facts().isEmpty() || whole.hasNoSegment()) {
            return withoutRecords(stretch).map(judgement -> judgement.during(Extent.of(stretch)))
                .orElseGet(() -> MissingEvidence.records(stretch, period, cluster));
        }
        QuorumRow.Facts facts = stretch.facts().get();
        // Ids that only differ between the nodes have a control of their own.
        ClusterIdCheck.Result result = stretch.failsByProfile() ? ClusterIdCheck.Result.FAIL : facts.check().result();
        Judgement judgement = switch (result) {
            case PASS -> Judgement.supportedBy("the recorded id " + facts.clusterId().orElseThrow() + " and meta.properties"
                + profile.decidedBy().map(build -> ", read with " + English.and(build.files())).orElse(""));
            case NOT_APPLICABLE -> Judgement.notApplicable(notNeeded(facts));
            case FAIL -> failure(stretch);
            case UNDECIDED -> facts.problem().map(ClusterIdRecorded::judgement)
                .orElseGet(() -> Judgement.incomplete(reason(stretch), stepWithoutLevel()));
        };
        return (result == ClusterIdCheck.Result.PASS ? judgement : withJars(judgement)).during(Extent.of(stretch));
    }

    private static Passage notNeeded(QuorumRow.Facts facts) {
        return ClusterIdRequirement.isWaived(facts.profile()) ? Passage.of(Advice.Input.NO_RECORD_AS_STATED)
            : Passage.of("No record is needed " + ClusterIdWords.whereNotNeeded(facts) + ".");
    }

    private Judgement withJars(Judgement judgement) {
        return profile.decidedBy().map(build -> judgement.shownBy(English.and(build.files()))).orElse(judgement);
    }

    private NextStep stepWithoutLevel() {
        if (ClusterIdRequirement.isRecordedIn(cluster)) {
            return MissingEvidence.ADD_OLDER_COPY;
        }
        return profile.decidedBy().isPresent() ? MissingEvidence.ADD_OLDER_COPY : askForJars(profile);
    }

    private static NextStep askForJars(Profile profile) {
        NextStep step = NextStep.of(JarWords.step(profile));
        return profile.fitsJars() ? step : step.by(Way.ADD_JARS);
    }

    private Optional<Judgement> withoutRecords(QuorumRow stretch) {
        if (ClusterIdRequirement.isNeverNeeded(profile)) {
            return Optional.of(withJars(Judgement.notApplicable("No record is needed"
                + profile.decidedBy().map(build -> " " + JarWords.whereAbsent(build)).orElse("") + ".")));
        }
        if (stretch.first().isEmpty() || whole.hasNoSegment()) {
            return Optional.empty();
        }
        // The period can begin or end within the gap.
        long first = whole.at(stretch.first().getAsLong()).get(0).first().orElseThrow();
        long last = whole.at(stretch.last().orElseThrow()).get(0).last().orElseThrow();
        ClusterIdSpans spans = new ClusterIdSpans(cluster, cluster.main().orElseThrow(), ClusterIdRequirement.of(profile,
                cluster));
        return switch (spans.across(first, last).result()) {
            case PASS -> Optional.of(Judgement.supportedBy("the same recorded id on both sides of a gap"));
            case NOT_APPLICABLE -> Optional.of(Judgement.notApplicable("No record is needed even at a later metadata.version."));
            case FAIL, UNDECIDED -> Optional.empty();
        };
    }

    @Override
    public String passed(QuorumTable period) {
        return "The log has a matching ClusterIdRecord wherever its metadata.version needs one"
            + JarWords.accordingTo(profile) + ".";
    }

    @Override
    public List<String> statements(QuorumTable period) {
        return ClusterIdRequirement.isWaived(profile)
            ? List.of("The operator stated that this Kafka does not implement KIP-1262.") : List.of();
    }
}
