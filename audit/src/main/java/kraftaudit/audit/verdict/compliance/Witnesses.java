package kraftaudit.audit.verdict.compliance;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.answers.ComplianceRequest;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.verdict.table.Extent;
import kraftaudit.audit.verdict.table.QuorumTable;
import kraftaudit.replay.account.nodes.Interval;
import kraftaudit.replay.quorum.changes.QuorumChanges;
import kraftaudit.replay.quorum.witness.Blackouts;
import kraftaudit.replay.quorum.witness.Elections;
import kraftaudit.replay.quorum.witness.Handover;
import kraftaudit.replay.quorum.witness.RiskyMoment;

/**
 * The part of a control that asks for a witness of each moment that can hide a fault. Without one, the control is INCOMPLETE,
 * unless the operator states that nothing happened then.
 */
final class Witnesses {
    /** The id with which {@code --accept} covers every moment without a witness. */
    static final String ALL = "unwitnessed";

    private final List<? extends RiskyMoment> moments;
    private final ComplianceRequest request;
    private final WitnessWords words;

    private Witnesses(List<? extends RiskyMoment> moments, Analysis analysis, ComplianceRequest request) {
        this.moments = moments;
        this.request = request;
        words = new WitnessWords(analysis.textLogs());
    }

    static Witnesses ofElections(Analysis analysis, ComplianceRequest request) {
        return new Witnesses(elections(analysis), analysis, request);
    }

    static Witnesses ofBlackouts(Analysis analysis, ComplianceRequest request) {
        return new Witnesses(Blackouts.of(analysis.quorum()), analysis, request);
    }

    /** The moments without a witness in all generations of a cluster. */
    static Stream<RiskyMoment> unwitnessed(QuorumTable table) {
        return all(table).filter(moment -> moment.witness().isEmpty());
    }

    /** All moments of a period, the oldest first. */
    static List<CheckedMoment> checked(QuorumTable period, ComplianceRequest request) {
        return all(period).map(moment -> new CheckedMoment(moment,
            moment.witness().isEmpty() ? acceptance(moment, request) : Optional.empty())).toList();
    }

    private static Stream<RiskyMoment> all(QuorumTable table) {
        return table.parts().stream().flatMap(part -> Stream.<RiskyMoment>concat(
                Blackouts.of(part.cluster().analysis().quorum()).stream(), elections(part.cluster().analysis()).stream())
            .filter(moment -> isIn(moment, part)).sorted(Comparator.comparingLong(moment -> moment.handover().offset())));
    }

    private static List<RiskyMoment.Election> elections(Analysis analysis) {
        record Found(List<RiskyMoment.Election> all) {
        }
        return analysis.derived(Found.class, whole -> new Found(Elections.of(whole.quorum(),
            QuorumChanges.of(whole.quorum()).blindSpots(), QuorumChanges.of(whole.quorum()).all().stream()
                .flatMap(change -> change.offset().stream().boxed()).collect(Collectors.toSet()))))
            .all();
    }

    /** The operator's reason for a moment. */
    static Optional<String> acceptance(RiskyMoment moment, ComplianceRequest request) {
        return Optional.ofNullable(request.accepted().get(moment.id()))
            .or(() -> Optional.ofNullable(request.accepted().get(ALL)));
    }

    /** One for each moment of the period. Those that lack a witness share a reason and a next step, if a file can supply it. */
    List<Ruling> rulings(QuorumTable period) {
        List<RiskyMoment> open = new ArrayList<>();
        List<Ruling> rulings = new ArrayList<>();
        for (RiskyMoment moment : in(period)) {
            if (moment.witness().isPresent()) {
                rulings.add(Judgement.supportedBy(WitnessWords.evidence(moment.witness().get())).during(extentOf(moment)));
            } else if (acceptance(moment, request).isPresent()) {
                rulings.add(Judgement.supportedBy(WitnessWords.stated(moment)).during(extentOf(moment)));
            } else {
                open.add(moment);
            }
        }
        for (List<RiskyMoment> alike : open.stream().collect(Collectors.partitioningBy(RiskyMoment::mayHaveWitness)).values()) {
            if (!alike.isEmpty()) {
                Judgement missing = words.missing(alike);
                alike.forEach(moment -> rulings.add(new Ruling(extentOf(moment), missing, true)));
            }
        }
        return rulings;
    }

    private List<RiskyMoment> in(QuorumTable period) {
        return moments.stream().filter(moment -> isIn(moment, period)).map(RiskyMoment.class::cast).toList();
    }

    private static boolean isIn(RiskyMoment moment, QuorumTable period) {
        return extentOf(moment).overlaps(period.period().extent());
    }

    /**
     * What the moment hides was written after the last record of the old epoch, and was open until the next record. A gap is a
     * stretch of its own, so the periods before and after it do not need its witness.
     */
    private static Extent extentOf(RiskyMoment moment) {
        Handover at = moment.handover();
        if (at.isGap()) {
            return new Extent(at.oldEnd() + 1, at.offset(), new Interval(at.pause().first() + 1, at.pause().last() - 1));
        }
        return Extent.of(at.offset(), at.offset() + 1);
    }
}
