package kraftaudit.audit.output.recover;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import kraftaudit.audit.PlanStep;
import kraftaudit.audit.print.Product;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.verdict.diagnosis.DiagnosisEntry;
import kraftaudit.audit.views.audit.TriageTables;
import kraftaudit.reader.event.Endpoint;
import kraftaudit.reader.event.Voter;
import kraftaudit.replay.Status;

/**
 * The plan as data, for those who recover with a tool of their own.
 *
 * @param summary         what the new quorum starts from, in a sentence
 * @param dynamic         whether the log has the voters; otherwise {@code controller.quorum.voters} has them
 * @param metadataVersion null if it is not known
 * @param added           null for a static quorum, whose settings name the voters
 * @param guide           what to do; the same steps as in PLAN.md
 * @param diagnoses       what is still wrong after the recovery, and has steps in the plan
 * @param plan            the same steps, in the form that {@code audit} has
 * @param script          the text of the script that the steps call
 */
public record PlanDocument(int schemaVersion, Product tool, String clusterId, String summary, boolean dynamic,
                           OptionalInt metadataVersion, Source source, Optional<Added> added, List<NewVoter> voters, Lost loss,
                           Guide guide, List<DiagnosisEntry> diagnoses, List<PlanStep> plan, String script) {
    /** Version of this document. */
    public static final int SCHEMA_VERSION = 1;

    /**
     * The copy that the new log begins with.
     *
     * @param endOffset exclusive end of what is kept
     * @param time      of the last batch kept; null if it has none
     * @param brokenAt  first offset that is dropped because of damage
     * @param openFrom  where a metadata transaction begins that the new leader will abort
     */
    public record Source(String copy, boolean chosen, int lastEpoch, long endOffset, Optional<String> time,
                         OptionalLong brokenAt, OptionalLong openFrom) {
    }

    /** NoOp records at offsets {@code [fromOffset, votersOffset)}, then the voters. */
    public record Added(int epoch, long fromOffset, long votersOffset) {
    }

    /**
     * A voter of the new quorum.
     *
     * @param copy       the copy whose directory is kept; null for a new directory
     * @param alsoBroker whether its log directory holds partitions too
     */
    public record NewVoter(int nodeId, String directoryId, List<String> endpoints, Optional<String> copy, boolean alsoBroker) {
    }

    /**
     * What the new quorum will not have.
     *
     * @param none     whether nothing is lost, so that {@code recover} writes without {@code --accept-loss}
     * @param proven   number of committed records that are lost
     * @param unproven number of records that may have been committed
     * @param unseen   node ids of voters that nobody copied and that may hold more
     * @param changes  what these records changed
     * @param more     number of changes beyond these
     * @param words    the same in sentences
     */
    public record Lost(boolean none, long proven, long unproven, List<Integer> unseen, List<Change> changes, long more,
                       List<String> words) {
    }

    /** A change that is lost; {@code committed} is false if the copies do not show it. */
    public record Change(long offset, Optional<String> time, boolean committed, String what) {
    }

    /** The document of a plan. */
    public static PlanDocument of(RecoveryPlan plan) {
        RecoveryPlan.Source from = plan.source();
        RecoveryPlan.Addition addition = plan.addition();
        GuideBuilder steps = new GuideBuilder(plan);
        return new PlanDocument(SCHEMA_VERSION, Product.THIS, plan.clusterId(), Sentences.result(plan, text -> text),
                plan.dynamic(),
            plan.metadataVersion(),
            new Source(from.copy(), from.chosen(), from.lastEpoch(), from.endOffset(), Times.iso(from.timestamp()),
                from.brokenAt(), from.openFrom()),
            !plan.dynamic() ? Optional.empty()
                : Optional.of(new Added(addition.epoch(), addition.from(), addition.votersOffset())),
            plan.voters().stream().map(PlanDocument::voter).toList(), loss(plan), steps.build(),
            TriageTables.entriesOf(plan.preparation().obstacles().diagnoses()), steps.steps(), steps.script());
    }

    private static NewVoter voter(RecoveryPlan.NewVoter voter) {
        return new NewVoter(voter.voter().id(), voter.voter().directoryId().toString(),
            voter.voter().endpoints().stream().map(Endpoint::toString).toList(), voter.copy(), voter.alsoBroker());
    }

    private static Lost loss(RecoveryPlan plan) {
        Loss loss = plan.loss();
        return new Lost(loss.none(), loss.proven(), loss.unproven(), loss.unseen().stream().map(Voter::id).toList(),
            loss.changes().stream().map(change -> new Change(change.offset(), Times.iso(change.timestamp()),
                change.status() == Status.PROVEN, change.what())).toList(),
            loss.more(), Sentences.loss(plan, text -> text));
    }
}
