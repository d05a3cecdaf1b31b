package kraftaudit.replay.quorum;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.Status;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.EpochRange;
import kraftaudit.replay.copy.HeldOffsets;
import kraftaudit.replay.proof.Proof;
import kraftaudit.replay.proof.ProofKind;
import kraftaudit.replay.quorum.evidence.QuorumEvidence;
import kraftaudit.replay.quorum.watermark.ChangeVerdicts;
import kraftaudit.replay.quorum.watermark.Stall;

/** Divides a log into the parts that are committed, final, or neither. */
public final class LogParts {
    private LogParts() {
    }

    /** Some offsets of the main branch. */
    public sealed interface Part {
        long from();

        /** Exclusive. */
        long to();
    }

    /** @param knownEnd the end of what is committed there, which a checkpoint can put beyond these records */
    public record CommittedPart(long from, long to, long knownEnd) implements Part {
    }

    /** The leader changed in the gap that follows, so no later proof covers these records. */
    public record BeforeGap(long from, long to) implements Part {
    }

    /** They can no longer be lost, but are not known to be committed. */
    public record OnlyFinal(long from, long to, Optional<Stall> stall) implements Part {
    }

    /** These kinds of proof cover the offsets, but do not show that the copies have the committed records there. */
    public record Unmatched(long from, long to, List<ProofKind> provenBy) implements Part {
    }

    public record Unproven(long from, long to) implements Part {
    }

    /** The parts of the main branch, which must exist, by their offsets. */
    public static List<Part> ofMain(QuorumEvidence quorum) {
        Branch main = quorum.cluster().main().orElseThrow();
        List<Part> parts = new ArrayList<>();
        long start = main.held().startOffset();
        for (EpochRange loose : main.undecidedBeforeGaps()) {
            if (loose.baseOffset() > start) {
                parts.add(new CommittedPart(start, loose.baseOffset(), loose.baseOffset()));
            }
            parts.add(new BeforeGap(loose.baseOffset(), loose.endOffset()));
            start = loose.endOffset();
        }
        parts.addAll(afterGaps(quorum, main, start));
        return parts;
    }

    private static List<Part> afterGaps(QuorumEvidence quorum, Branch main, long start) {
        List<Part> parts = new ArrayList<>();
        long end = main.held().endOffset();
        long proven = Math.min(main.provenEnd(), end);
        long committed = new HighWatermarks(quorum, main).present().atLeast();
        // A checkpoint may prove what is above a gap but nothing about the records held below it.
        long matched = main.held().ranges().stream()
            .filter(range -> range.endOffset() > main.provenHeldEnd() && range.baseOffset() < proven)
            .mapToLong(range -> Math.max(range.baseOffset(), main.provenHeldEnd())).findFirst().orElse(proven);
        long onlyFinal = Math.max(start, Math.min(matched, committed));
        if (onlyFinal > start) {
            parts.add(new CommittedPart(start, onlyFinal, Math.min(proven, committed)));
        }
        if (matched > onlyFinal) {
            parts.add(new OnlyFinal(onlyFinal, matched, ChangeVerdicts.ongoingStall(quorum)));
        }
        if (matched < proven) {
            parts.add(new Unmatched(Math.max(matched, start), proven, main.proofs().stream()
                .filter(proof -> proof.endOffset() == main.provenEnd()).map(Proof::kind).distinct().toList()));
        }
        if (end > Math.max(proven, start)) {
            parts.add(new Unproven(Math.max(proven, start), end));
        }
        return parts;
    }

    /** The status of the records that a branch has of one epoch, from an offset on. */
    public static Status ofEpoch(CaptureHistory cluster, Branch branch, EpochRange epoch, long from) {
        if (!branch.isMain() || cluster.conflict()) {
            return cluster.statusOfAll(from, epoch.endOffset(), epoch.epoch());
        }
        return branch.isProven(from) ? Status.PROVEN : Status.UNPROVEN;
    }

    /**
     * The end of the final records of a copy, as far as it agrees with the main branch.
     *
     * @param own the branch of the copy, which counts if nothing ties the copy to the main one
     */
    public static long finalEndOf(CaptureHistory cluster, CopyHistory copy, Optional<Branch> own) {
        return cluster.main()
            .filter(main -> main.held().divergence(copy.held()).isPresent() || main.copies().contains(copy.id().name()))
            .or(() -> own).map(Branch::provenHeldEnd).orElse(0L);
    }

    /** The status of records with which a copy leaves the main branch. They are only proven if the last of them is. */
    public static Status ofTail(CaptureHistory cluster, HeldOffsets copy, long from, long to) {
        Status first = copy.epochAt(from).isEmpty() ? Status.UNPROVEN : cluster.status(from, copy.epochAt(from).getAsInt());
        boolean endsUnproven = first == Status.PROVEN && cluster.status(to - 1, copy.epochAt(to - 1).orElse(-1)) != Status.PROVEN;
        return endsUnproven ? Status.UNPROVEN : first;
    }
}
