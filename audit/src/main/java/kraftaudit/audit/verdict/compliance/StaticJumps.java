package kraftaudit.audit.verdict.compliance;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.verdict.compliance.NextStep.Way;
import kraftaudit.audit.verdict.table.Extent;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.copy.HeldOffsets;
import kraftaudit.replay.copy.traces.StaticList;
import kraftaudit.replay.quorum.changes.Effect;
import kraftaudit.replay.quorum.changes.QuorumChange;
import kraftaudit.replay.quorum.changes.QuorumChanges;

/** Kafka does not check a change of a static list. After a large one, the earlier voters can go on as a quorum of their own. */
final class StaticJumps {
    private StaticJumps() {
    }

    /** The changes that a majority of the earlier voters is not shown to have followed. */
    static Stream<Ruling> of(Analysis analysis) {
        return QuorumChanges.of(analysis.quorum()).all().stream()
            .filter(change -> change.kind() == Effect.Kind.STATIC_LIST && change.isProven())
            .filter(change -> StaticList.canElectApart(change.before(), change.after()))
            .flatMap(change -> judge(change, analysis.cluster()).stream());
    }

    private static Optional<Ruling> judge(QuorumChange change, CaptureHistory cluster) {
        long offset = change.offset().orElseThrow();
        HeldOffsets main = cluster.main().orElseThrow().held();
        List<Integer> unseen = change.before().stream()
            .filter(node -> cluster.series().of(node).stream().noneMatch(copy -> copy.held().sharedEnd(main) > offset)).toList();
        if (unseen.size() <= change.before().size() / 2) {
            return Optional.empty();
        }
        String nodes = Names.controllers(unseen);
        return Optional.of(Judgement.incomplete("The static voters changed so much at once that " + nodes + " may have gone on "
            + "as a second quorum.", NextStep.of("Copy " + nodes + " again. If they no longer exist, begin the period after that "
            + "change.")
            .by(Way.CHANGE_FILES, Way.CHOOSE_PERIOD)).shownBy(OpenChanges.describe(change))
                    .during(Extent.of(offset + 1, offset + 1)));
    }
}
